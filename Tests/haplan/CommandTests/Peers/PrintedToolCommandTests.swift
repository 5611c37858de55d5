import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Each command that haplan prints for another tool gives the true answer if it is run as printed.
@Suite(
  .slow, .requires("network namespaces", (try? Haplan.shell("unshare -rn true", []))?.status == 0))
struct PrintedToolCommandTests {
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  /// Runs a script without a network, and returns all of its output.
  @discardableResult private func run(_ script: String) throws -> String {
    try Haplan.shell(
      #"unshare -rn sh -c "$1" "$0" 2>&1"#,
      [Haplan.binary.path, #"haplan() { "$0" "$@"; }; "# + script],
      env: ["COLUMNS": "1000", "LC_ALL": "C.UTF-8"], cwd: directory.url, usesRealClients: true
    ).stdout
  }

  /// Checks the directory, and runs the command that is printed.
  private func followAdvice() throws -> String {
    let output = try run("haplan check .")
    let match = try #require(output.firstMatch(of: /`([^`\n]+\| haplan check -\)?)`/), "\(output)")
    return try run(String(match.1))
  }

  // MARK: Talos

  /// Writes the base configs, and patches for a control-plane node in each zone and for two workers.
  private func writeTalos(
    version: String = "v1.12", zones: [String], workerPrefix: String = "worker"
  ) throws {
    try run("talosctl gen config lab https://10.2.0.9:6443 --talos-version \(version)")

    let nodes =
      zones.enumerated().map { ("cp\($0 + 1)", $1) }
      + (1...2).map { ("\(workerPrefix)\($0)", "w\($0)") }
    for (name, zone) in nodes {
      var patch = "machine:\n  nodeLabels: {topology.kubernetes.io/zone: \(zone)}\n"
      let hasVIP = name.hasPrefix("cp")
      if version == "v1.11" {
        patch += "  network:\n    hostname: \(name)\n"
        if hasVIP { patch += "    interfaces: [{interface: eth0, vip: {ip: 10.2.0.9}}]\n" }
      } else {
        patch += "---\napiVersion: v1alpha1\nkind: HostnameConfig\nauto: 'off'\nhostname: \(name)\n"
        if hasVIP {
          patch += "---\napiVersion: v1alpha1\nkind: Layer2VIPConfig\nname: 10.2.0.9\nlink: eth0\n"
        }
      }
      try directory.write("patches/\(name).yaml", patch)
    }
  }

  @Test(.requires("talosctl"), arguments: ["v1.11", "v1.12"])
  func `the patches of talosctl's configs need no command`(version: String) throws {
    try writeTalos(version: version, zones: ["a", "a", "b"])
    let output = try run("haplan check .")
    #expect(output.contains("lab: survives the loss of any 1 machine, but not of zone a"))
    #expect(output.contains("(a: 2, b: 1)") && !output.contains("| haplan check -"))
  }

  @Test(.requires("talosctl")) func `the patches give the answer of the patched configs`() throws {
    try writeTalos(zones: ["a", "b", "c"], workerPrefix: "nuc")
    #expect(
      try run("haplan check .").contains("lab: survives the loss of any 1 machine or any 1 zone"))

    // talhelper and topf also write one such file for each node.
    try run(
      "mkdir output; cp worker.yaml output; for n in cp1 cp2 cp3; do "
        + "talosctl machineconfig patch controlplane.yaml -p @patches/$n.yaml -o output/$n.yaml; done"
    )
    for option in ["", "--merge"] {
      #expect(
        try run("haplan check \(option) output/*.yaml").contains(
          "lab: survives the loss of any 1 machine or any 1 zone"))
    }
  }

  // MARK: Ansible

  @Test(
    .requires("ansible-inventory"), arguments: ["kube_control_plane", "masters", "server"],
    [false, true])
  func `ansible-inventory lists the hosts of a plugin`(group: String, hasStaticHosts: Bool) throws {
    try directory.write(
      "my site/inventory/generator.yml",
      """
      plugin: ansible.builtin.generator
      hosts:
        name: "n{{ number }}"
        parents: [{name: \(group), vars: {k3s_version: v1.33.1+k3s1}}, {name: etcd}]
      layers: {number: ["1", "2", "3"]}

      """)
    if hasStaticHosts {
      try directory.write(
        "my site/inventory/hosts",
        "[\(group)]\nn4\nn5\n[etcd]\nn4\nn5\n[agent]\nw1\n[all:vars]\nk3s_token=x\n")
    }
    let output = try followAdvice()
    #expect(output.contains(hasStaticHosts ? "any 2 machines" : "any 1 machine"))
    #expect(!output.contains("warning["))
  }

  // MARK: Kustomize

  @Test(.requires("kustomize")) func `kustomize builds the overlay`() throws {
    try directory.write("base/kustomization.yaml", "resources: [elm.yaml]\n")
    try directory.write(
      "base/elm.yaml",
      """
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      metadata: {name: elm}
      spec: {replicas: 1, version: v1.32.2, machineTemplate: {infrastructureRef: {name: elm}}}

      """)
    try directory.write(
      "eu west/kustomization.yaml",
      "resources: [../base]\npatches: [{path: size.yaml, target: {kind: KubeadmControlPlane}}]\n")
    try directory.write("eu west/size.yaml", "- {op: replace, path: /spec/replicas, value: 5}\n")
    #expect(try followAdvice().contains("any 2 machines"))
  }

  // MARK: OpenTofu

  private static let provider = "terraform-provider-digitalocean_v1.20.0_x4"

  @Test(.requires("tofu"), .requires(PrintedToolCommandTests.provider))
  func `OpenTofu plans the config as it is now, before any apply`() throws {
    try directory.write(
      "infra/main.tf",
      """
      terraform {
        required_providers { digitalocean = { source = "digitalocean/digitalocean" } }
      }
      provider "digitalocean" { api_endpoint = "http://127.0.0.1:1" }
      locals { regions = jsondecode(file("regions.json")) }
      resource "digitalocean_droplet" "control_plane" {
        count  = length(local.regions)
        name   = "k8s-cp${count.index}"
        region = local.regions[count.index]
        image  = "debian-12-x64"
        size   = "s-2vcpu-4gb"
      }

      """)
    try directory.write("infra/regions.json", #"["ams3", "fra1", "lon1"]"#)
    try run(
      """
      mirror=$PWD/.terraform/mirror
      platform=$(tofu version | sed -n 's/^on //p')
      target=$mirror/registry.opentofu.org/digitalocean/digitalocean/1.20.0/$platform
      mkdir -p "$target" && cp "$(command -v \(Self.provider))" "$target"
      tofu -chdir=infra init -plugin-dir="$mirror"
      """)
    #expect(try followAdvice().contains("any 1 machine or any 1 region"))

    try directory.write("infra/regions.json", #"["ams3", "ams3", "lon1"]"#)
    #expect(try followAdvice().contains("but not of region ams3"))
  }
}
