import CommandTestSupport
import TestSupport
import Testing

/// The rarer branches that decide an exit status or write a file.
@Suite struct StatusBranchTests {
  /// A command on some files, its status, and a phrase of its output. It changes only the files in `writes`.
  struct Row: Sendable, CustomTestStringConvertible {
    let command: String
    let files: [String: String]
    let status: Int
    let phrase: String
    var writes: [String: String] = [:]

    var testDescription: String { "\(command): \(phrase)" }
  }

  private static func spec(_ controlPlane: String, name: String = "shop") -> String {
    "name: \(name)\ncontrolPlane: {\(controlPlane)}\netcd: stacked\n"
  }

  private static let shortLease = "--leader-elect-lease-duration=5s"
  private static let json = #"{"name": "shop", "controlPlane": {"count": 2}, "etcd": "stacked"}"#
  private static let inventory =
    "[kube_control_plane]\ncp1\ncp2\ncp3\n[etcd:children]\nkube_control_plane\n"

  private static func pod(_ name: String, _ rest: String) -> String {
    "apiVersion: v1\nkind: Pod\nmetadata: {name: \(name)}\nspec:\n  containers:\n  - {name: \(name), \(rest)}\n"
  }

  @Test(arguments: [
    Row(
      command: "check --fix pod-manifests/s.yaml",
      files: [
        "pod-manifests/s.yaml": pod("kube-scheduler", "command: [kube-scheduler, \(shortLease)]")
      ],
      status: 2, phrase: "the kubelet watches this directory"),
    Row(
      command: "check --add-ignore --select etcd-two-members a.yaml",
      files: ["a.yaml": spec("count: 2, scheduler: {flags: {leader-elect-lease-duration: 5s}}")],
      status: 1, phrase: "not suppressed: leader-elect-lease",
      writes: ["a.yaml": "ignore[etcd-two-members(cluster=shop)]\ncontrolPlane"]),
    Row(
      command: "check --add-ignore a.json", files: ["a.json": json], status: 1,
      phrase: "a comment cannot be added here; use --write-baseline"),
    Row(
      command: "check --add-ignore s.sh",
      files: ["s.sh": "#!/bin/sh\nkube-scheduler \\\n  \(shortLease)\n"],
      status: 0, phrase: "1 suppressed", writes: ["s.sh": "renew]\nkube-scheduler \\\n"]),
    Row(
      command: "check s.sh",
      files: [
        "s.sh":
          "# haplan: ignore-file[leader-elect-lease-not-greater-than-renew] until=2020-01-01\n"
          + "kube-scheduler \(shortLease)\n"
      ], status: 1, phrase: "failed: 2 errors"),
    Row(
      command: "check --kubernetes-version 1.33 a.yaml",
      files: ["a.yaml": spec("count: 3, apiServer: {flags: {insecure-port: 0}}")], status: 1,
      phrase: "1.33 no longer supports --insecure-port"),
    Row(
      command: "check .",
      files: [
        ".haplan.yaml": "clusters: [{name: shop, paths: [up.sh], control-planes: 2}]\n",
        "up.sh": "launch\n",
      ],
      status: 1, phrase: "error[etcd-two-members]"),
    Row(
      command: "check .",
      files: [".haplan.yaml": "clusters: [{name: shop, paths: [up.sh]}]\n", "up.sh": "launch\n"],
      status: 2, phrase: "contain no control-plane config"),
    Row(
      command: "check .",
      files: [
        "hosts.ini": inventory,
        "kubeadm.yaml":
          "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: 10.5.0.9:6443\n",
        "kube-vip.yaml": pod(
          "kube-vip",
          "image: ghcr.io/kube-vip/kube-vip:v0.9.0, args: [manager], "
            + "env: [{name: address, value: 10.5.0.9}, {name: cp_enable, value: 'false'}]"),
      ], status: 2, phrase: "because cp_enable is false"),
    Row(
      command: "table --update b.yaml a.yaml",
      files: ["a.yaml": spec("count: 3"), "b.yaml": spec("count: 5")],
      status: 2, phrase: "neither a Markdown or HTML page"),
    Row(
      command: "improve --diff a.yaml", files: ["a.yaml": spec("count: 2")], status: 1,
      phrase: "+controlPlane: {count: 3}"),
    Row(
      command: "improve --write a.yaml",
      files: [
        "a.yaml": spec("nodes: [{name: m1}, {name: m2}]") + "loadBalancers:\n"
          + ["lb1", "lb2"].map {
            "- {name: \($0), kind: haproxy, vip: 10.5.0.9, backends: [m1, m2]}\n"
          }.joined()
      ], status: 0, phrase: "updated the load balancer backends",
      writes: ["a.yaml": "lb2, kind: haproxy, vip: 10.5.0.9, backends: [m1, m2, m3]"]),
    Row(
      command: "improve --write a.yaml",
      files: [
        "a.yaml": "name: shop\ncontrolPlane: {count: 3}\netcd:\n  topology: external\n"
          + "  members: [{name: e1}, {name: e2}, {name: e3, learner: true}]\n"
      ], status: 0, phrase: "etcdctl member promote", writes: ["a.yaml": "{name: e3}]"]),
  ])
  func `a command has its status, and writes only what it says`(_ row: Row) throws {
    let directory = try TemporaryDirectory(files: row.files)
    let result = try directory.haplan(row.command)

    #expect(Int(result.status) == row.status, "\(result)")
    #expect((result.stderr + result.stdout).inOneLine.contains(row.phrase), "\(result)")
    for (path, original) in row.files {
      let text = try directory.read(path)
      #expect(row.writes[path].map { text.contains($0) } ?? (text == original), "\(path): \(text)")
    }
  }

  private func page(withTablesOf names: String...) throws -> TemporaryDirectory {
    let directory = try TemporaryDirectory(files: ["d.md": "# Design\n"])
    for name in names { try directory.write("\(name).yaml", Self.spec("count: 3", name: name)) }
    try directory.haplan("table --update d.md .")
    return directory
  }

  @Test func `an update rewrites the overview with the table`() throws {
    let directory = try page(withTablesOf: "edge", "shop")
    try directory.replace("3", with: "5", in: "edge.yaml")
    try directory.haplan("table --update d.md .")

    let text = try directory.read("d.md")
    #expect(text.contains("| edge | 5 |") && text.contains("| shop | 3 |"), "\(text)")
  }

  @Test func `a table that has lost its first comment is not updated`() throws {
    let directory = try page(withTablesOf: "shop")
    let damaged = try directory.read("d.md").replacing(/<!-- haplan table v.*/, with: "")
    try directory.write("d.md", damaged)

    #expect(try directory.haplan("table --update d.md .").status == 2)
    #expect(try directory.read("d.md") == damaged)
  }

  @Test func `a new table does not replace a page with other text`() throws {
    let directory = try page(withTablesOf: "shop")

    #expect(try directory.haplan("table -o markdown --output-file d.md shop.yaml").status == 2)
    #expect(try directory.read("d.md").hasPrefix("# Design"))
  }

  @Test func `an update regenerates a report`() throws {
    let directory = try TemporaryDirectory(files: ["a.yaml": Self.spec("count: 3")])
    try directory.haplan("report --output-file r.html a.yaml")
    try directory.replace("3", with: "5", in: "a.yaml")

    #expect(try directory.haplan("table --update r.html a.yaml").status == 0)
    #expect(try directory.read("r.html").contains("parts nodes 5"))
  }

  @Test func `the last fix that is verified does not fail because of its neighbor`() throws {
    let comments = String(repeating: "# haplan: ignore[etcd-two-members]\n", count: 502)
    let directory = try TemporaryDirectory(files: ["a.yaml": Self.spec("count: 3") + comments])

    let findings = try directory.haplan("check -o json a.yaml").findings()
    #expect(findings.count { ($0["fixes"] as? [Any])?.isEmpty == false } == 500)
  }
}
