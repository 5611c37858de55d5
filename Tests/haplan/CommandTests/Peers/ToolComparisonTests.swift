import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// haplan's answer from the sources equals its answer from the real tool's output, or is unknown and names the file.
/// The tools only read and write local files here.
@Suite(.slow) struct ToolComparisonTests {
  /// The counts that docs/testing.md gives.
  private struct Tally: Equatable {
    var same = 0
    var unknown = 0
  }

  /// One cluster of `check -o json`.
  private struct Answer {
    let claim: [String]
    let text: String
    let isOpen: Bool

    init(_ result: Haplan.Result, choosing isWanted: ([String: Any]) -> Bool = { _ in true }) throws
    {
      let clusters = try #require(
        try result.json()["clusters"] as? [[String: Any]], "\(result.stderr)")
      let wanted = clusters.last(where: isWanted)
      let cluster = try #require(wanted, "\(result.stdout)")
      let summary = cluster["summary"] as? [String: Any] ?? [:]
      let rules = try result.findings().filter { $0["severity"] as? String != "note" }.compactMap {
        $0["rule"] as? String
      }
      claim = [cluster["verdict"] as? String ?? ""] + Set(rules).sorted()
      text = "\(cluster)"
      isOpen = summary["mark"] as? String == "?"
    }
  }

  /// Compares the two answers. `command` prints the tool's output, and `file` is the input that may be named.
  private func compare(
    _ files: [String: String], with command: String, naming file: String, into tally: inout Tally
  ) throws {
    let directory = try TemporaryDirectory()
    for (path, text) in files { try directory.write(path, text) }
    let output = try Haplan.shell(
      command, [], env: ["KUBECONFIG": "/dev/null"], cwd: directory.url, usesRealClients: true)
    try #require(output.status == 0, "\(output.stderr)")
    let truth = try Answer(
      Haplan.run(["check", "-o", "json", "-"], text: output.stdout, cwd: directory.url))
    let result = try Haplan.run(["check", "-o", "json", "."], cwd: directory.url)
    if let answer = try? Answer(result), answer.claim == truth.claim,
      !result.stdout.contains("| haplan check -")
    {
      tally.same += 1
      return
    }
    let answer = try Answer(result) {
      "\($0)".contains(file) && "\($0)".contains("| haplan check -")
    }
    #expect(answer.isOpen, "\(files)")
    tally.unknown += 1
  }

  private func expectDocumented(_ tally: Tally, of tool: String) throws {
    let page = try String(
      contentsOf: Haplan.root.appending(path: "docs/testing.md"), encoding: .utf8)
    #expect(
      page.contains(
        "| `\(tool)` | \(tally.same + tally.unknown) | \(tally.same) | \(tally.unknown) |"),
      "\(tally)")
  }

  // MARK: Kustomize

  private static func controlPlane(_ spec: String) -> String {
    "apiVersion: controlplane.cluster.x-k8s.io/v1beta1\nkind: KubeadmControlPlane\nmetadata: {name: elm}\nspec: \(spec)\n"
  }

  /// Returns the files of an overlay that sets the replicas, in one of the ways that Kustomize offers.
  private static func overlay(_ way: Int, replicas: Int) -> [String: String] {
    let target = "target: {kind: KubeadmControlPlane, name: elm}"
    let operation = #"[{"op": "replace", "path": "/spec/replicas", "value": \#(replicas)}]"#
    let merge = controlPlane("{replicas: \(replicas)}")
    let base = "resources: [../base]\n"
    let inline = "patches:\n- \(target)\n  patch: '\(operation)'\n"
    let ways: [[String: String]] = [
      ["prod/kustomization.yaml": base + inline],
      ["prod/kustomization.yaml": base + "namePrefix: eu-\n" + inline],
      [
        "prod/kustomization.yaml": base + "nameSuffix: -a\npatches: [{path: size.yaml}]",
        "prod/size.yaml": merge,
      ],
      [
        "prod/kustomization.yaml": base + "patchesStrategicMerge: [in/size.yaml]",
        "prod/in/size.yaml": merge,
      ],
      [
        "prod/kustomization.yaml": base + "patches: [{path: size.yaml, \(target)}]",
        "prod/size.yaml": operation,
      ],
      [
        "prod/kustomization.yaml": base + "components: [../size]",
        "size/kustomization.yaml": "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n"
          + inline,
      ],
      [
        "prod/kustomization.yaml": "resources: [../common]\npatches: [{path: version.yaml}]",
        "prod/version.yaml": controlPlane("{version: v1.33.4}"),
        "common/kustomization.yaml": base + inline,
      ],
      [
        "prod/kustomization.yaml": """
        resources: [../base, values.yaml]
        replacements:
        - source: {kind: Values, fieldPath: size}
          targets: [{select: {kind: KubeadmControlPlane}, fieldPaths: [spec.replicas]}]
        """,
        "prod/values.yaml":
          "apiVersion: example.com/v1\nkind: Values\nmetadata: {name: values}\nsize: \(replicas)\n",
      ],
    ]
    return ways[way % ways.count]
  }

  @Test(.requires("kubectl"))
  func `a Kustomize overlay is evaluated like kubectl kustomize, or named`() throws {
    var random = SeededRandom(1)
    var tally = Tally()
    for way in 0..<24 {
      var files = Self.overlay(way, replicas: random.number(1...5))
      files["base/kustomization.yaml"] = "resources: [elm.yaml]\n"
      files["base/elm.yaml"] = Self.controlPlane(
        "{replicas: \(random.number(1...5)), version: v1.32.2, machineTemplate: {infrastructureRef: {name: elm}}}"
      )
      try compare(
        files, with: "kubectl kustomize prod", naming: "prod/kustomization.yaml", into: &tally)
    }
    try expectDocumented(tally, of: "kubectl kustomize")
  }

  // MARK: Talos

  @Test(.requires("talosctl")) func `a Talos patch has the effect that talosctl gives it`() throws {
    let generate =
      "talosctl gen config lab https://127.0.0.1:6443 --talos-version v1.11 -t controlplane --with-docs=false --with-examples=false -o -"
    let config = try Haplan.shell(generate, [], usesRealClients: true).stdout
    var random = SeededRandom(2)
    var tally = Tally()
    for way in 0..<12 {
      let seconds = random.number(2...20)
      let patches = [
        "machine: {install: {disk: /dev/vd\(random.pick(["a", "b"]))}}",
        "cluster: {controlPlane: {endpoint: 'https://127.0.0.1:6443'}}",
        "cluster: {etcd: {extraArgs: {heartbeat-interval: '\(seconds * 50)'}}}",
        "cluster: {scheduler: {extraArgs: {leader-elect-lease-duration: \(seconds)s}}}",
        "[{op: add, path: /cluster/etcd/extraArgs, value: {election-timeout: '\(seconds * 50)'}}]",
        "machine: {network: {interfaces: [{interface: eth0, vip: {ip: 10.0.0.\(seconds)}}]}}",
      ]
      try compare(
        ["controlplane.yaml": config, "patches/one.yaml": patches[way % patches.count] + "\n"],
        with: "talosctl machineconfig patch controlplane.yaml --patch @patches/one.yaml",
        naming: "patches/one.yaml", into: &tally)
    }
    try expectDocumented(tally, of: "talosctl machineconfig patch")
  }

  // MARK: Ansible

  @Test(.requires("ansible-inventory")) func `an inventory has the answer of its listing`() throws {
    var random = SeededRandom(3)
    var tally = Tally()
    for _ in 0..<8 {
      let count = random.number(2...5)
      let hosts = (1...count).map {
        "cp\($0) ansible_host=10.0.0.\($0) rack=r\(random.number(1...3))\n"
      }
      let timings =
        "etcd_heartbeat_interval: \(random.pick([100, 250]))\netcd_election_timeout: 1000\n"
      let files = [
        "hosts.ini":
          "[all]\n\(hosts.joined())[kube_control_plane]\ncp[1:\(count)]\n[etcd:children]\nkube_control_plane\n",
        "group_vars/\(random.pick(["all", "etcd"])).yml": timings,
      ]
      try compare(
        files, with: "ansible-inventory -i hosts.ini --list", naming: "hosts.ini", into: &tally)
    }
    try expectDocumented(tally, of: "ansible-inventory --list")
  }
}
