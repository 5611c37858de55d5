import ClusterModel
import Testing

@testable import FaultTolerance

/// The control plane is up while etcd has quorum, and a load balancer, an API server, a controller manager
/// and a scheduler are left.
@Suite struct ToleranceTests {
  private static let cloud = "[{name: front, kind: cloud}]"

  private func assess(nodes: String, etcd: String, loadBalancers: String = cloud) throws
    -> Assessment
  {
    try Checked("controlPlane: {\(nodes)}", "etcd: \(etcd)", "loadBalancers: \(loadBalancers)")
      .assessment
  }

  private static func external(_ members: String) -> String { "{topology: external, \(members)}" }

  /// `guaranteed` machines can always be lost, and `bestCase` machines if they are the right ones.
  private static let machines:
    [(nodes: Int, etcd: String, loadBalancers: String, guaranteed: Int, bestCase: Int)] = [
      (1, "stacked", cloud, 0, 0), (2, "stacked", cloud, 0, 0), (3, "stacked", cloud, 1, 1),
      (4, "stacked", cloud, 1, 1), (5, "stacked", cloud, 2, 2),
      (1, external("count: 3"), cloud, 0, 1), (2, external("count: 3"), cloud, 1, 2),
      (2, external("count: 5"), cloud, 1, 3), (3, external("count: 5"), cloud, 2, 4),
      (5, "stacked", "{count: 1, vip: 10.7.0.9}", 0, 2),
      (5, "stacked", "{count: 2, vip: 10.7.0.9}", 1, 3),
      (5, "stacked", "{count: 3, vip: 10.7.0.9}", 2, 4),
    ]

  @Test(arguments: machines)
  func `the weakest tier decides how many machines can be lost`(
    nodes: Int, etcd: String, loadBalancers: String, guaranteed: Int, bestCase: Int
  ) throws {
    let assessment = try assess(nodes: "count: \(nodes)", etcd: etcd, loadBalancers: loadBalancers)
    let row = assessment.tolerance(of: .controlPlane, against: .machine)
    #expect(row?.tolerance == .exact(guaranteed))
    #expect(row?.figures?.bestCase == bestCase)
    #expect(assessment.standing == (guaranteed == 0 ? .fatal : .sound))

    let points = assessment.singlePointsOfFailure(of: .controlPlane)
    #expect(points.isComplete && points.certain.isEmpty == (guaranteed > 0))
  }

  @Test(arguments: [
    ("a: 3", 0, ["a"]), ("a: 2, b: 1", 0, ["a"]), ("a: 2, b: 2", 0, ["a", "b"]),
    ("a: 1, b: 1, c: 1", 1, []), ("a: 2, b: 1, c: 1", 0, ["a"]), ("a: 2, b: 2, c: 1", 1, []),
    ("a: 1, b: 1, c: 1, d: 1, e: 1", 2, []),
  ])
  func `a zone can be lost if the others keep a majority`(
    zones: String, tolerance: Int, fatal: [String]
  )
    throws
  {
    let assessment = try assess(nodes: "zones: {\(zones)}", etcd: "stacked")
    #expect(assessment.tolerance(against: .domain("zone")) == .exact(tolerance))
    #expect(assessment.singlePointsOfFailure(of: .controlPlane).certain.map(\.name) == fatal)
    // A cluster in one zone is the usual design, and gets no mark.
    #expect(assessment.standing == (fatal.isEmpty || zones == "a: 3" ? .sound : .fatal))
  }

  /// The load balancers may both be in the zone that fails. One spare node may be anywhere.
  @Test(arguments: [
    ("zones: {a: 1, b: 1, c: 1}", "{count: 2, vip: 10.7.0.9}", FailureTolerance.atMost(1)),
    (
      "nodes: [{name: m1, domains: {zone: a}}, {name: m2, domains: {zone: b}}, {name: m3}]", cloud,
      .exact(1)
    ),
    ("nodes: [{name: m1, domains: {zone: a}}, {name: m2}, {name: m3}]", cloud, .atMost(1)),
  ])
  func `a machine without a zone makes the figure a bound if it could lower it`(
    nodes: String, loadBalancers: String, tolerance: FailureTolerance
  ) throws {
    let etcd = Self.external("zones: {a: 1, b: 1, c: 1}")
    let assessment = try assess(nodes: nodes, etcd: etcd, loadBalancers: loadBalancers)
    #expect(assessment.tolerance(against: .domain("zone")) == tolerance)
    #expect(assessment.standing == (tolerance == .exact(1) ? .sound : .open))
  }

  @Test(arguments: [(1, VerdictLevel.fatal), (2, .open)])
  func `an unknown etcd leaves only the certain single points of failure`(
    nodes: Int, standing: VerdictLevel
  ) throws {
    let assessment = try assess(nodes: "count: \(nodes)", etcd: "external")
    let points = assessment.singlePointsOfFailure(of: .controlPlane)
    #expect(assessment.tolerance(against: .machine) == .unknown)
    #expect(!points.isComplete && points.certain.isEmpty == (nodes > 1))
    #expect(assessment.standing == standing)
  }

  @Test(arguments: [
    ("survive: [2 nodes]", RequirementOutcome.Status.met), ("survive: [3 nodes]", .notMet),
    ("survive: [1 zone]", .met), ("survive: [2 zones]", .notMet),
    ("survive: [1 zone + 1 node]", .notMet), ("survive: [1 rack]", .notProven),
    ("duringMaintenance: {node: 1}", .met), ("duringMaintenance: {node: 2}", .notMet),
  ])
  func `five nodes in three zones lose quorum with any third node`(
    requirement: String, status: RequirementOutcome.Status
  ) throws {
    let checked = try Checked(
      "controlPlane: {zones: {a: 2, b: 2, c: 1}}", "etcd: stacked", "loadBalancers: \(Self.cloud)",
      "requirements: {\(requirement)}")
    #expect(checked.assessment.requirements.map(\.status) == [status])
  }

  @Test(arguments: [(0, 2), (1, 1), (2, 0), (3, nil)])
  func `each lost node uses up one failure`(lost: Int, left: Int?) throws {
    let assessment = try assess(nodes: "count: 5", etcd: "stacked")
    let nodes = assessment.elements(of: .node)
    #expect(
      assessment.left(of: .controlPlane, among: nodes, afterFailing: Array(nodes.prefix(lost)))
        == left)
  }

  /// Three of the five nodes have to fail.
  @Test(arguments: [(2, 2, nil), (3, 2, 3), (5, 2, 3)])
  func `some nodes alone may be unable to cause an outage`(count: Int, guaranteed: Int, cut: Int?)
    throws
  {
    let assessment = try assess(nodes: "count: 5", etcd: "stacked")
    let nodes = Array(assessment.elements(of: .node).prefix(count))
    let figures = assessment.figures(of: .controlPlane, among: nodes)
    #expect(figures?.guaranteed == guaranteed && figures?.weakestCut?.count == cut)
    #expect(assessment.tolerance(among: nodes) == .exact(guaranteed))
  }

  @Test(arguments: [
    ("stacked", EtcdCluster.Placement.stacked), (external("count: 3"), .external),
    ("unknown", .unknown),
    (external("members: [{node: m1}, {node: m2}, {node: m3}]"), .stacked),
    (external("members: [{node: m1}, {node: m2}, {name: witness}]"), .mixed),
    // The last member may run on m3 or elsewhere.
    ("{topology: unknown, members: [{node: m1}, {node: m2}, {name: e3}]}", .unknown),
  ])
  func `the members' machines decide where etcd runs`(
    etcd: String, placement: EtcdCluster.Placement
  ) throws {
    let cluster = try assess(nodes: "nodes: [{name: m1}, {name: m2}, {name: m3}]", etcd: etcd)
      .cluster
    #expect(cluster.placement(of: cluster.etcd) == placement)
  }

  @Test func `etcd's own config does not show what else runs on its machines`() throws {
    let cluster = try Checked(files: ["members.txt": ("vvv" as Members).memberList]).cluster
    #expect(cluster.placement(of: cluster.etcd) == .unknown)
  }

  @Test(arguments: [
    ("controlPlane: {count: 3}\netcd: {members: [e1, e2, e3]}", EtcdCluster.Placement.external),
    (
      "partial: [members]\ncontrolPlane: {nodes: [{name: m1}]}\netcd: {topology: external, members: [{node: m1}]}",
      .external
    ),
  ])
  func `a partial list of members does not show where the others run`(
    spec: String, placement: EtcdCluster.Placement
  ) throws {
    let cluster = try Checked(spec).cluster
    #expect(cluster.placement(of: cluster.etcd) == placement)
  }

  /// A bound of 0 is exact, because no missing fact can lower it.
  @Test(arguments: [
    (FailureTolerance.exact(0), 0 as Int?, false), (.exact(1), 1, false), (.atMost(0), 0, false),
    (.atMost(1), nil, true), (.unknown, nil, false),
  ])
  func `only an exact figure proves that a failure is survived`(
    tolerance: FailureTolerance, proven: Int?, isInDoubt: Bool
  ) {
    #expect(tolerance.proven == proven)
    #expect(tolerance.isInDoubt == isInDoubt)
    #expect(tolerance.hasSinglePointOfFailure == (proven == 0))
    #expect(tolerance.provesSurvival(of: 1) == (proven == 1))
    #expect(!tolerance.provesSurvival(of: 2))
  }

  @Test(arguments: ["vuu", "vvv"] as [Members])
  func `a control plane that is down or partly unknown has no figures`(members: Members) throws {
    let isDown = members.description == "vuu"
    let assessment = try Checked(
      isDown ? "" : "partial: [loadBalancers]", "controlPlane: {count: 3}", members.spec(),
      "loadBalancers: {count: 2, vip: 10.7.0.9}"
    ).assessment
    let elements = assessment.elements(of: .loadBalancer)
    #expect(elements.count == 2)
    #expect(assessment.figures(of: .controlPlane, among: elements) == nil)
    #expect(assessment.left(of: .controlPlane, among: elements, afterFailing: []) == nil)
    #expect(assessment.tolerance(against: .loadBalancer) == .unknown)
  }

  /// A service that is down has no cut set, which would read as surviving every failure.
  @Test(arguments: [("vuu" as Members, nil as Int?), ("vvv", 2)])
  func `only a control plane that is not down has a best case`(members: Members, bestCase: Int?)
    throws
  {
    let assessment = try Checked("controlPlane: {count: 3}", members.spec()).assessment
    let servers = assessment.elements(of: .apiServer)
    #expect(assessment.bestCaseFigures(of: .controlPlane, among: servers)?.bestCase == bestCase)
  }

  /// Three members on machines of their own are external once the control plane is found elsewhere.
  @Test(arguments: [
    ([:], EtcdCluster.Placement.unknown),
    (
      [
        "m1/kube-apiserver.service": Unit.text(
          "kube-apiserver", "--etcd-servers=https://10.7.1.1:2379")
      ], .external
    ),
  ])
  func `units show that etcd is external only beside an API server`(
    others: [String: String], placement: EtcdCluster.Placement
  ) throws {
    let cluster = try Checked(files: Unit.etcdFiles().merging(others) { first, _ in first }).cluster
    #expect(cluster.placement(of: cluster.etcd) == placement)
  }

  @Test(arguments: [(0, 1), (1, 1), (2, 2)])
  func `an etcd of unknown size has at least one member`(found: Int, least: Int) throws {
    let place = try Checked("etcd: stacked").cluster.anchor
    #expect(EtcdCluster.Membership.all(.unknown, place, count: found) == .atLeast(least))
  }
}
