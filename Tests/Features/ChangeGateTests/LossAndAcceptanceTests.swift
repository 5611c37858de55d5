import OutputSupport
import Reports
import Testing

/// What `diff` takes for the same finding, whose loss a comment accepts, and how short a harmless change is.
@Suite struct LossAndAcceptanceTests {
  private typealias Files = GateRow.Files

  private static func electing(off component: String) -> Files {
    .spec("controlPlane: {count: 3, \(component): {flags: {leader-elect: false}}}", "etcd: stacked")
  }

  @Test func `a fault that moves to another component is new`() throws {
    try GateRow(
      "leader election", Self.electing(off: "scheduler"), Self.electing(off: "controllerManager"),
      fails: true,
      says: ["new error[leader-elect-disabled]"]
    ).check()
  }

  private static func scripts(lab: Int, prod: Int, comments: String...) -> Files {
    let specs = ["lab", "prod"].map {
      ["\($0)/cluster.yaml": "name: \($0)\ncontrolPlane: {count: 3}\netcd: stacked\n"]
    }
    return specs[0] + specs[1] + [
      "lab/up.sh": "MASTERS=\(lab)\n", "prod/up.sh": "MASTERS=\(prod)\n",
    ]
      + .policy(
        (["fail-on: error"] + comments.map { "# haplan: ignore[\($0)] planned" }).joined(
          separator: "\n"))
  }

  private static func fleet(lab: Int, prod: Int, comments: String...) -> Files {
    let clusters =
      "clusters:\n  - {name: lab, masters: \(lab), etcd: stacked}\n  - {name: prod, masters: \(prod), etcd: stacked}\n"
    return ["fleet.yaml": comments.map { "# haplan: ignore-file\($0)\n" }.joined() + clusters]
  }

  private static let (scripts, fleet) = (scripts(lab: 3, prod: 3), fleet(lab: 5, prod: 5))

  @Test(arguments: [
    GateRow("one script", scripts, scripts(lab: 1, prod: 3, comments: "regression"), fails: false),
    GateRow(
      "two scripts", scripts, scripts(lab: 1, prod: 1, comments: "regression"), fails: true,
      says: ["ignore[regression(cluster=lab)] REASON", "ignore[regression(cluster=prod)] REASON"]),
    GateRow(
      "the other cluster's name", scripts,
      scripts(lab: 3, prod: 1, comments: "regression(cluster=lab)"), fails: true),
    GateRow(
      "both names", scripts,
      scripts(lab: 1, prod: 1, comments: "regression(cluster=lab)", "regression(cluster=prod)"),
      fails: false),
    GateRow(
      "one cluster of a file", fleet, fleet(lab: 3, prod: 5, comments: "[regression] planned"),
      fails: false),
    GateRow(
      "two clusters of a file", fleet, fleet(lab: 3, prod: 3, comments: "[regression] planned"),
      fails: true,
      says: ["ignore[regression(cluster=prod)] REASON"]),
    GateRow(
      "one name for two clusters of a file", fleet,
      fleet(lab: 3, prod: 3, comments: "[regression(cluster=lab)] planned"),
      fails: true, says: ["prod (worse)"], omits: ["lab (worse)"]),
    GateRow(
      "a rule's comment for two clusters", fleet,
      fleet(lab: 2, prod: 2, comments: "[etcd-two-members] planned"), fails: true),
    GateRow(
      "an expired comment in a file with two clusters", fleet,
      fleet(lab: 3, prod: 5, comments: "[regression(cluster=lab)] until=2020-01-01 planned"),
      fails: true, says: ["lab (worse)"]),
  ])
  func `one comment accepts one cluster's loss`(_ row: GateRow) throws { try row.check() }

  private static let vault = "$ANSIBLE_VAULT;1.1;AES256\n6162\n"

  @Test(arguments: [
    GateRow(
      "only the base is encrypted", ["hosts.ini": vault], .inventory(nodes: 2),
      fails: false,
      says: ["not compared: hosts.ini"], omits: ["(new)"]),
    GateRow("only the head is encrypted", .inventory(nodes: 3), ["hosts.ini": vault], fails: true),
    GateRow(
      "a cut beside decrypted variables", .inventory(nodes: 3) + ["group_vars/all.yml": vault],
      .inventory(nodes: 1) + ["group_vars/all.yml": "kube_version: v1.33.2\n"], fails: true),
  ])
  func `a file that only the base has encrypted is not compared`(_ row: GateRow) throws {
    try row.check()
  }

  private static func regions(version: String, zone: String) -> Files {
    func spec(_ name: String, _ version: String, _ zones: [String]) -> String {
      let nodes = zones.enumerated().map {
        "{name: \(name.suffix(2))-m\($0 + 1), domains: {zone: \($1)}}"
      }
      return
        "name: \(name)\nkubernetesVersion: \(version)\ncontrolPlane: {nodes: [\(nodes.joined(separator: ", "))]}\netcd: stacked\n"
    }
    return [
      "eu.yaml": spec("prod-eu", version, ["a", "b", "c"]),
      "us.yaml": spec("prod-us", "1.32.4", ["a", zone, "d"]),
      "ap.yaml": spec("prod-ap", "1.32.4", ["a", "b", "c"]),
    ]
  }

  @Test func `a harmless change is a line for each cluster that it touches`() throws {
    let report = try GateRow.report(
      from: Self.regions(version: "1.32.4", zone: "b"),
      to: Self.regions(version: "1.33.2", zone: "c"))
    let lines = [
      "prod-eu: Kubernetes 1.32.4 → 1.33.2", "prod-us: us-m2 moved from zone b to zone c",
    ]

    let text = String(decoding: DiffText.render(report, on: Terminal(theme: .plain)), as: UTF8.self)
    #expect(text == lines.map { $0 + "\n" }.joined() + "passed: no regressions\n")

    let markdown = String(decoding: DiffMarkdown.render(report), as: UTF8.self)
    #expect(markdown == "## haplan: no regressions\n\n" + lines.map { "- \($0)\n" }.joined())
  }
}
