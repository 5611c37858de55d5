import Testing

/// New and worse findings, weaker policies and repaired files, with a row on each side of each decision.
@Suite struct GateFindingTests {
  private typealias Files = GateRow.Files

  private static func stacked(_ nodes: String, _ more: String = "") -> Files {
    .spec("controlPlane: {\(nodes)}\(more)", "etcd: stacked")
  }

  /// Returns three nodes, of which the first few have a scheduler with a lease that is not a whole number of seconds.
  private static func fractional(on count: Int, lease: String = "15.5s", comment: String = "")
    -> Files
  {
    let nodes = (1...3).map { number in
      let flags = ", scheduler: {flags: {leader-elect-lease-duration: \(lease)}}"
      return "    - {name: m\(number)\(number <= count ? flags : "")}\(number == 1 ? comment : "")"
    }
    return .spec("controlPlane:", "  nodes:", nodes.joined(separator: "\n"), "etcd: stacked")
  }

  private static func severity(_ level: String) -> Files {
    .policy("severity: {etcd-even-member-count: \(level)}")
  }
  private static let evenIsAccepted = "  # haplan: ignore[etcd-even-member-count] one leaves soon"

  @Test(arguments: [
    GateRow(
      "a new error", stacked("count: 3"), stacked("count: 4"), fails: true,
      says: ["new error[etcd-even-member-count]"]),
    GateRow(
      "a new warning", stacked("count: 3") + severity("warning"),
      stacked("count: 4") + severity("warning"), fails: true,
      says: ["new warning[etcd-even-member-count]", "shop.yaml:2"]),
    GateRow(
      "a new note", stacked("count: 3") + severity("note"), stacked("count: 4") + severity("note"),
      fails: false),
    GateRow(
      "an old warning", stacked("count: 4"), stacked("count: 4"), fails: false,
      says: ["passed: no regressions"]),
    GateRow(
      "an old warning in other words", stacked("count: 4"), stacked("count: 6"), fails: false,
      omits: ["gone"]),
    GateRow(
      "a resolved error", stacked("count: 4"), stacked("count: 5"), fails: false,
      says: ["gone error"]),
    GateRow(
      "a warning becomes an error", stacked("count: 4") + severity("warning"), stacked("count: 4"),
      fails: true,
      says: ["worse error[etcd-even-member-count]"]),
    GateRow(
      "an error becomes a warning", stacked("count: 4"), stacked("count: 4") + severity("warning"),
      fails: false),
    GateRow(
      "a new warning with its suppression", stacked("count: 3"),
      stacked("count: 4", evenIsAccepted), fails: false,
      says: ["(suppressed)", "reason one leaves soon"]),
    GateRow(
      "an old suppression does not accept a new warning", stacked("count: 3", evenIsAccepted),
      stacked("count: 4", evenIsAccepted), fails: true, says: ["hidden by an earlier suppression"]),
    GateRow(
      "a general comment accepts that", stacked("count: 3", evenIsAccepted),
      stacked("count: 4", evenIsAccepted + "\n# haplan: ignore[regression] planned"), fails: false),
    GateRow(
      "a general comment does not accept an unsuppressed warning", stacked("count: 3"),
      stacked("count: 4", "\n# haplan: ignore[regression] planned"), fails: true),
    GateRow(
      "a suppressed warning stays", stacked("count: 4", evenIsAccepted),
      stacked("count: 6", evenIsAccepted), fails: false),
    GateRow(
      "an old warning gets a suppression", stacked("count: 4"), stacked("count: 4", evenIsAccepted),
      fails: false),
    GateRow(
      "a warning loses its suppression", stacked("count: 4", evenIsAccepted), stacked("count: 4"),
      fails: true),
    GateRow("a fault spreads to another node", fractional(on: 1), fractional(on: 2), fails: true),
    GateRow("a fault leaves a node", fractional(on: 2), fractional(on: 1), fails: false),
    GateRow(
      "one zone becomes two", stacked("zones: {a: 3}") + .policy("profile: prod"),
      stacked("zones: {a: 2, b: 1}") + .policy("profile: prod"), fails: false),
    GateRow(
      "three zones become two", stacked("zones: {a: 1, b: 1, c: 1}"),
      stacked("zones: {a: 2, b: 1}"), fails: true),
    GateRow(
      "the fix comes before the way to accept the risk", stacked("count: 3"),
      stacked("count: 3, scheduler: {flags: {leader-elect-lease-duration: 14.5s}}"), fails: true,
      says: ["help raise --leader-elect-lease-duration to 15s If this is deliberate"]),
    GateRow(
      "a stricter profile", stacked("count: 1") + .policy("profile: lab"),
      stacked("count: 1") + .policy("profile: prod"),
      fails: true,
      says: ["(reported because the profile changes from lab to prod)"]),
    GateRow(
      "a stricter profile beside a real fault", stacked("count: 3"),
      stacked("count: 2") + .policy("profile: prod"),
      fails: true, omits: ["because the profile"]),
  ])
  func `a finding fails if it is new or worse`(_ row: GateRow) throws { try row.check() }

  // MARK: Hidden findings

  private static func withBalancer(nodes: Int, balancers: Int = 1) -> Files {
    .spec(
      "controlPlane: {count: \(nodes)}", "etcd: stacked",
      "loadBalancers: {count: \(balancers), vip: 10.5.0.9}")
  }

  private static func scheduler(_ flags: String) -> Files {
    stacked("count: 3, scheduler: {flags: {\(flags)}}")
  }

  private static func required(nodes: Int, _ requirement: String) -> Files {
    .spec("controlPlane: {count: \(nodes)}", "etcd: stacked", "requirements: {\(requirement)}")
  }

  @Test(arguments: [
    GateRow(
      "more nodes reveal the single load balancer", withBalancer(nodes: 1), withBalancer(nodes: 3),
      fails: false,
      says: ["still error[lb-single-instance]", "was hidden by a larger fault"]),
    GateRow(
      "more nodes, and a load balancer that is newly alone", withBalancer(nodes: 3, balancers: 2),
      withBalancer(nodes: 5),
      fails: true),
    GateRow(
      "more nodes reveal it beside the suppression of another rule",
      withBalancer(nodes: 1).mapValues {
        $0.replacing("1}\netcd", with: "1}  # haplan: ignore[etcd-single-member] a lab\netcd")
      },
      withBalancer(nodes: 3), fails: false),
    GateRow(
      "more nodes, and a single load balancer that loses its suppression",
      withBalancer(nodes: 3, balancers: 1).mapValues {
        "# haplan: ignore-file[lb-single-instance] for now\n" + $0
      },
      withBalancer(nodes: 5), fails: true),
    GateRow(
      "more nodes, and a single load balancer that is new", stacked("count: 1"),
      withBalancer(nodes: 3), fails: true),
    GateRow(
      "more nodes, and a fault that is not a single point of failure",
      withBalancer(nodes: 1, balancers: 2),
      withBalancer(nodes: 4, balancers: 2), fails: true),
    GateRow(
      "a started scheduler reveals its fractional lease",
      scheduler("leader-elect-lease-duration: 14.5s, leader-elect-renew-deadline: 15s"),
      scheduler("leader-elect-lease-duration: 14.5s, leader-elect-renew-deadline: 9s"),
      fails: false,
      says: ["was hidden by a larger fault"]),
    GateRow(
      "a started scheduler gets a fractional lease",
      scheduler("leader-elect-lease-duration: 14s, leader-elect-renew-deadline: 15s"),
      scheduler("leader-elect-lease-duration: 14.5s, leader-elect-renew-deadline: 9s"), fails: true),
    GateRow(
      "an open requirement stays open", required(nodes: 1, "controllerTakeover: 20s"),
      required(nodes: 3, "controllerTakeover: 20s"), fails: false),
    GateRow(
      "a new requirement is not met", required(nodes: 1, ""),
      required(nodes: 3, "controllerTakeover: 20s"), fails: true),
  ])
  func `a finding passes if a larger fault used to hide it`(_ row: GateRow) throws {
    try row.check()
  }

  // MARK: Policy

  /// Returns a cluster that meets every requirement of the table.
  private static func requiring(_ requirement: String, profile: String = "auto") -> Files {
    .spec(
      "controlPlane: {zones: {a: 1, b: 1, c: 1, d: 1, e: 1}}", "etcd: stacked",
      "loadBalancers: [{name: api, kind: cloud}]",
      "requirements: {\(requirement)}", "assumptions: {node: {unavailability: 0.001}}")
      + .policy("profile: \(profile)\nignore: [requirement-unproven]")
  }

  @Test(arguments: [
    ("survive: [1 zone]", "", true), ("", "survive: [1 zone]", false),
    ("survive: [2 zones]", "survive: [1 zone]", true),
    ("survive: [1 zone]", "survive: [2 zones]", false),
    ("survive: [1 machine]", "survive: [1 node]", true),
    ("survive: [1 node]", "survive: [1 machine]", false),
    ("survive: [2 nodes]", "survive: [1 machine]", true),
    ("survive: [1 zone]", "survive: [1 machine]", true),
    ("survive: [1 zone]", "survive: [{zone: 1, service: api-read}]", true),
    ("survive: [{zone: 1, service: api-read}]", "survive: [1 zone]", false),
    ("controllerTakeover: 30s", "controllerTakeover: 31s", true),
    ("controllerTakeover: 31s", "controllerTakeover: 30s", false),
    ("controllerTakeover: 30s", "", true), ("", "controllerTakeover: 30s", false),
    ("availability: 99.9%", "availability: 99%", true),
    ("availability: 99%", "availability: 99.9%", false),
    ("dataLoss: 1h", "dataLoss: 2h", true), ("dataLoss: 2h", "dataLoss: 1h", false),
    ("certificatesValidFor: 30d", "certificatesValidFor: 7d", true),
    ("certificatesValidFor: 7d", "certificatesValidFor: 30d", false),
  ])
  func `a weaker requirement fails`(before: String, after: String, fails: Bool) throws {
    let says = fails ? ["in shop.yaml"] : []
    try GateRow("", Self.requiring(before), Self.requiring(after), fails: fails, says: says).check()
  }

  @Test(arguments: [
    ("prod", "standard", true), ("standard", "lab", true), ("prod", "auto", true),
    ("standard", "prod", false),
    ("standard", "auto", false), ("auto", "lab", false),
  ])
  func `a laxer profile fails if the old one was chosen`(before: String, after: String, fails: Bool)
    throws
  {
    try GateRow(
      "", Self.requiring("", profile: before), Self.requiring("", profile: after), fails: fails,
      says: fails ? ["in .haplan.yaml"] : []
    ).check()
  }

  // MARK: Repaired files

  private static let broken: Files = ["group_vars/all.yml": "banner: 'hello\n"]
  private static let repaired: Files = ["group_vars/all.yml": "banner: 'hello'\n"]
  private static let brokenSpec: Files = [
    "lab/lab.yaml": "apiVersion: haplan.dev/v1alpha1\nkind: Cluster\nspec: [\n"
  ]
  private static let repairedSpec: Files = [
    "lab/lab.yaml": "name: lab\ncontrolPlane: {count: 4}\netcd: stacked\n"
  ]

  @Test(arguments: [
    GateRow(
      "a repair alone", .inventory(nodes: 3) + broken, .inventory(nodes: 3) + repaired,
      fails: false,
      says: ["not compared: group_vars/all.yml"]),
    GateRow(
      "a repair and a cut", .inventory(nodes: 5) + broken, .inventory(nodes: 3) + repaired,
      fails: true,
      says: ["control-plane nodes: 5 → 3 in hosts.ini"]),
    GateRow(
      "a repair and a cut that loses nothing", .inventory(nodes: 4) + broken,
      .inventory(nodes: 3) + repaired, fails: false),
    GateRow(
      "a cut in the repaired file itself",
      .inventory(nodes: 5).mapValues { $0 + "[web\n" } + ["group_vars/all.yml": "banner: a\n"],
      .inventory(nodes: 3) + ["group_vars/all.yml": "banner: b\n"], fails: false,
      says: ["not compared: hosts.ini"]),
    GateRow(
      "a repair and growth with a warning", .inventory(nodes: 3) + broken,
      .inventory(nodes: 4) + repaired, fails: false),
    GateRow(
      "a repair reveals a cluster with a warning", brokenSpec, repairedSpec, fails: false,
      says: ["not compared: lab/lab.yaml"]),
    GateRow(
      "a new cluster with a warning", stacked("count: 3"), stacked("count: 3") + repairedSpec,
      fails: true),
    GateRow(
      "a repair of another cluster excuses no warning", stacked("count: 3") + brokenSpec,
      stacked("count: 4") + repairedSpec,
      fails: true),
    GateRow(
      "a repair of another cluster excuses no removal",
      required(nodes: 3, "survive: [1 node]") + brokenSpec, repairedSpec,
      fails: true, says: ["cluster with requirements"]),
  ])
  func `a repaired file excuses only its own cluster, and no cut`(_ row: GateRow) throws {
    try row.check()
  }
}
