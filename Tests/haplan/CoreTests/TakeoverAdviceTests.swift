import CheckPipeline
import ClusterModel
import FaultTolerance
import Rules
import Testing

/// A leader exits if it cannot renew within its renew deadline. A limit on the takeover time can therefore be
/// met only with a deadline that outlasts every stall of a healthy cluster.
@Suite struct TakeoverAdviceTests {
  private static let unmet = "error[requirement-unmet]"

  private func findings(limit: String, _ lines: String...) throws -> [Finding] {
    try Checked(lines.joined(separator: "\n"), "requirements: {controllerTakeover: \(limit)}")
      .findings(in: .requirements)
  }

  @Test(arguments: [
    (100, 1000, "7s", "and a retry period of 250ms\n"),
    (100, 1100, "8s", "set etcd's election timeout to 1000 ms"),
    (250, 5000, "8s", "`--heartbeat-interval=100` and `--election-timeout=1000`"),
    (250, 5000, "1s", "an etcd election takes up to 9.75s"),
  ])
  func `only a long election timeout is worth lowering`(
    heartbeat: Int, election: Int, limit: String, text: String
  ) throws {
    try findings(
      limit: limit, Scheduler.shared("-"), Scheduler.etcd(heartbeat: heartbeat, election: election)
    )
    .expect(Self.unmet, text: text)
  }

  /// An election takes up to 1.9 seconds, and the controller manager keeps its retry period of 2 seconds.
  @Test(arguments: [("-", false), ("30s 10s 500ms", true)])
  func `an election is a cause only if it outlasts the first poll of a component`(
    timings: String, isCause: Bool
  ) throws {
    let found = try findings(limit: "20s", Scheduler.shared(timings), "etcd: stacked")
    found.expect(Self.unmet)
    #expect(found.text.contains("etcd election") == isCause)
    #expect(found.text.contains("an etcd election takes up to") == isCause)
  }

  /// With several members in three zones, a zone's loss leaves the API servers with a dead member.
  @Test(arguments: [("20s", false), ("32s", true)])
  func `the timings in a fix suit the topology that it advises`(limit: String, isPossible: Bool)
    throws
  {
    let assessment = try Checked(
      "controlPlane: {zones: {a: 3}, \(Scheduler.flags("40s 30s 2s"))}",
      "etcd: {topology: external, zones: {a: 1}}",
      "requirements: {survive: [1 zone], controllerTakeover: \(limit)}"
    ).assessment
    let outcome = try #require(assessment.requirements.first { assessment.remedy(for: $0) != nil })
    let advised = try #require(assessment.fixAdvice?.cluster)

    let remedy = assessment.remedyAfterAdvice(for: outcome)
    #expect((remedy != nil) == isPossible)
    let after = Assessment(remedy?.applied(to: advised) ?? advised)
    #expect(after.requirements.contains { $0.status == .notMet } != isPossible)
  }

  @Test func `one quick component does not shorten the shortest limit`() throws {
    try findings(limit: "1s", Scheduler.shared("2s 1s 250ms"), "etcd: stacked")
      .expect(Self.unmet, text: "raise `controllerTakeover` to 8s and set")
  }

  /// A renewal times out after half the deadline. Mutating webhooks run in turn, and the others together.
  @Test(arguments: [
    (["failurePolicy: Ignore, timeoutSeconds: 3"], "leases", "the 3s timeout of webhook w1"),
    (["failurePolicy: Ignore, timeoutSeconds: 3"], "heartbeats", "an etcd election"),
    (["failurePolicy: Fail, timeoutSeconds: 3"], "leases", "an etcd election"),
    (
      ["failurePolicy: Ignore, timeoutSeconds: 3", "failurePolicy: Ignore, timeoutSeconds: 4"],
      "leases", "the 4s timeout of webhook w2"
    ),
    (
      [
        "failurePolicy: Ignore, timeoutSeconds: 3, mutating: true",
        "failurePolicy: Ignore, timeoutSeconds: 4",
      ], "leases", "the 7s timeout of webhooks w1 and w2"
    ),
  ])
  func `the deadline outlasts the webhooks that fail open`(
    webhooks: [String], block: String, stall: String
  )
    throws
  {
    let entries = zip(1..., webhooks).map { "{name: w\($0), blocks: [\(block)], \($1)}" }
    try findings(
      limit: "1s", Scheduler.shared("-"), "etcd: stacked",
      "webhooks: [\(entries.joined(separator: ", "))]"
    ).expect(Self.unmet, text: "must outlast \(stall)")
  }

  @Test(arguments: [
    ("endpoint", "the load balancer's health check"), ("local", "an etcd election"),
  ])
  func `the deadline outlasts a health check that it depends on`(path: String, stall: String) throws
  {
    let servers = (1...3).map { "  server m\($0) 10.7.0.\($0):6443 check inter 2s fall 3\n" }
    let nodes = (1...3).map { "{name: m\($0), address: 10.7.0.\($0)}" }.joined(separator: ", ")
    try Checked(files: [
      "haproxy.cfg":
        "defaults\n  mode tcp\n  timeout connect 1s\n  timeout check 1s\nlisten api\n  bind *:6443\n"
        + servers.joined(),
      "shop.yaml": """
      name: shop
      controlPlane: {nodes: [\(nodes)], scheduler: {connectsTo: \(path)}}
      etcd: stacked
      requirements: {controllerTakeover: 1s}

      """,
    ]).findings(in: .requirements).expect(Self.unmet, text: "must outlast \(stall)")
  }

  /// Checks the unit of a scheduler with a long lease, and the value of `--failover`.
  private func checkScheduler(failover seconds: Int64) throws -> [Finding] {
    let unit = Unit.text("kube-scheduler", "--leader-elect --leader-elect-lease-duration=60s")
    return try Checked(files: ["kube-scheduler.service": unit]) {
      $0.takeoverLimit = seconds * LeaseTimings.second
    }
    .findings(in: .requirements)
  }

  @Test func `the help names the option that sets the limit`() throws {
    try checkScheduler(failover: 1).expect(Self.unmet, text: "raise --failover to 8s")
  }

  /// The defaults take 23.8 seconds.
  @Test(arguments: [(23, true), (24, false)])
  func `a component that the input lacks needs the timings if its defaults are too slow`(
    limit: Int64, isMentioned: Bool
  ) throws {
    let found = try checkScheduler(failover: limit)
    #expect(found.text.contains("the timings of kube-controller-manager") == isMentioned)
    #expect(found.flatMap(\.fixes).map(\.safety) == [.unsafe])
  }

  @Test func `a spec gets no timings for a component that runs from a unit`() throws {
    let found = try Checked(files: [
      "kube-scheduler.service": Unit.text("kube-scheduler", "--leader-elect"),
      "shop.yaml":
        "name: shop\ncontrolPlane: {count: 3}\nrequirements: {controllerTakeover: 10s}\n",
    ]).findings(in: .requirements)
    found.expect(Self.unmet)
    #expect(found.flatMap(\.fixes).isEmpty)
  }

  @Test func `an inventory gets no timings`() throws {
    let inventory = "masters: {hosts: {m1: {}, m2: {}, m3: {}}}\netcd: {children: {masters: {}}}\n"
    let found = try Checked(files: ["hosts.yaml": inventory]) {
      $0.takeoverLimit = 10 * LeaseTimings.second
    }
    .findings(in: .requirements)
    found.expect(Self.unmet)
    #expect(found.flatMap(\.fixes).isEmpty)
  }

  @Test func `a spec without timings gets them for both components`() throws {
    let checked = try Checked(
      "controlPlane: {count: 3}", "etcd: stacked", "requirements: {controllerTakeover: 10s}")
    let finding = try #require(checked.findings(in: .requirements).first)
    try #require(try checked.applyingFix(of: finding)).result.findings(in: .requirements).expect("")
  }

  /// etcd reads no flags if it has a config file, and a variable may expand to any flags. The unit also
  /// has an environment, which sets no timings.
  @Test(arguments: [
    ("--name=e1", RequirementOutcome.Status.met), ("--name=e1 $OPTIONS", .notProven),
    ("--election-timeout=1000 $OPTIONS", .met), ("--config-file=/etc/etcd.yaml", .notProven),
    ("--election-timeout=${TIMEOUT}", .notProven),
  ])
  func `a limit is proven only if etcd's timings are known`(
    flags: String, status: RequirementOutcome.Status
  ) throws {
    let checked = try Checked(files: [
      "etcd.service": Unit.text("etcd", flags) + "Environment=ETCD_DATA_DIR=/var/lib/etcd\n",
      "shop.yaml":
        "name: shop\ncontrolPlane: {count: 3}\netcd: stacked\nrequirements: {controllerTakeover: 40s}\n",
    ])
    #expect(checked.assessment.requirements.map(\.status) == [status])
  }
}
