import CheckPipeline
import ClusterModel
import FaultTolerance
import Rules
import Testing

/// A standby polls every 1 to 2.2 retry periods. At worst it needs one poll to read the last renewal, then
/// waits for the stored lease, and needs another poll to notice its end. A read blocks while etcd has no
/// leader, and fails after half the renew deadline, or a second if that is longer.
@Suite struct TakeoverTests {
  private static let etcd = Scheduler.etcd(heartbeat: 100, election: 1000)

  private func seconds(_ value: Double?) -> Double? { value.map { ($0 * 1000).rounded() / 1000 } }

  @Test(arguments: [
    ("15s 10s 2s", 13.0, 23.8, 3.0), ("15900ms 10s 2s", 13, 23.8, 3),
    ("137s 107s 26s", 111, 251.4, 4),
    // etcd's election takes 1.9 s, which is longer than one of these polls.
    ("6s 4s 800ms", 5.2, 9.66, 1.2),
    // Here it also outlasts the first read, which is repeated one poll later.
    ("5s 3s 250ms", 4.75, 8, 1.75),
  ])
  func `a takeover takes the lease and two polls`(
    flags: String, earliest: Double, latest: Double, margin: Double
  ) throws {
    let takeover = try Checked(Scheduler.shared(flags), Self.etcd).assessment.takeover(
      of: .scheduler)
    #expect(seconds(takeover.earliestSeconds) == earliest)
    #expect(seconds(takeover.latestSeconds) == latest)
    #expect(seconds(takeover.marginSeconds) == margin)
  }

  /// A follower starts an election after E to 2E − 1 heartbeat intervals (raft `tickElection`).
  @Test(arguments: [
    (100, 1000, 0.8, 1.9, 23.8), (100, 500, 0.3, 0.9, 23.8), (100, 2500, 2.3, 4.9, 24.3),
    (200, 2600, 2.2, 5, 28.8), (250, 5000, 4.5, 9.75, 33.55), (1000, 50000, 48, 99, 122.8),
  ])
  func `an etcd election delays the first read`(
    heartbeat: Int, timeout: Int, earliest: Double, latest: Double, takeover: Double
  ) throws {
    let etcd = Scheduler.etcd(heartbeat: heartbeat, election: timeout)
    let assessment = try Checked(Scheduler.shared("-"), etcd).assessment
    #expect(seconds(assessment.timing(.etcdElection).earliestSeconds) == earliest)
    #expect(seconds(assessment.timing(.etcdElection).latestSeconds) == latest)
    #expect(seconds(assessment.takeover(of: .scheduler).latestSeconds) == takeover)
  }

  @Test(arguments: [
    ("count: 3", "count: 3", 23.8), ("zones: {a: 3}", "zones: {b: 3}", 23.8),
    // A stated zone also holds a listed member, which adds 10 s and a poll.
    ("zones: {a: 2, b: 1}", "zones: {a: 1, b: 2}", 47.95),
    ("zones: {a: 2, b: 1}", "count: 3", 33.55),
    // No standby outlives a zone that holds every replica.
    ("zones: {a: 3}", "zones: {a: 1, b: 2}", 23.8), ("zones: {a: 3}", "count: 3", 23.8),
  ])
  func `an external etcd delays it only if one failure can take down both leaders`(
    nodes: String, members: String, latest: Double
  ) throws {
    let checked = try Checked(
      "controlPlane: {\(nodes)}",
      "etcd: {topology: external, \(members), flags: {heartbeat-interval: 250, election-timeout: 5000}}"
    )
    #expect(seconds(checked.assessment.takeover(of: .scheduler).latestSeconds) == latest)
  }

  private static let replicas: [(flags: [String], earliest: Double?, latest: Double?)] = [
    (["30s", "-", "-"], 13, 38.8),
    (["- - 1s", "-", "-"], 13, 23.8),
    (["- - 1s", "- - 1s", "-"], 13, 19.4),
    // There is no standby, no election, or a replica that does not start.
    (["-"], nil, nil), (["off", "-", "-"], nil, nil), (["5s", "-", "-"], nil, nil),
  ]

  @Test(arguments: replicas)
  func `the longest lease and the quickest standby decide`(
    flags: [String], earliest: Double?, latest: Double?
  ) throws {
    let takeover = try Checked(Scheduler.each(flags), Self.etcd).assessment.takeover(of: .scheduler)
    #expect(seconds(takeover.earliestSeconds) == earliest)
    #expect(seconds(takeover.latestSeconds) == latest)
    #expect(takeover.meanSeconds == nil)
  }

  @Test(arguments: [
    ("23800ms", nil), ("23700ms", "unsafe: 14s 9s 1800ms"), ("10s", "unsafe: 6s 4s 800ms"),
    ("9540ms", "unsafe: 5s 3s 600ms"), ("9100ms", "unsafe: 5s 3s 500ms"),
    ("8s", "unsafe: 5s 3s 250ms"),
    ("7900ms", "none"),
  ])
  func `a limit gets the longest timings that meet it`(limit: String, fix: String?) throws {
    let checked = try Checked(
      Scheduler.shared("15s"), Self.etcd, "requirements: {controllerTakeover: \(limit)}")
    #expect(checked.assessment.requirements.map(\.status) == [fix == nil ? .met : .notMet])
    if let fix { #expect(try checked.leaseFix(in: .requirements) == fix) }
  }

  /// The renew deadline is a second longer than two election timeouts, and at least 3 seconds.
  @Test(arguments: [
    (100, 500, "6.5s", "a slow request"), (100, 1000, "8s", "an etcd election"),
    (250, 5000, "27.9s", "an etcd election"),
  ])
  func `the shortest limit outlasts an etcd election`(
    heartbeat: Int, election: Int, limit: String, stall: String
  )
    throws
  {
    let checked = try Checked(
      Scheduler.shared("-"), Scheduler.etcd(heartbeat: heartbeat, election: election),
      "requirements: {controllerTakeover: 1s}")
    checked.findings(in: .requirements).expect(
      "error[requirement-unmet]",
      text: "limit is \(limit), because the renew deadline must outlast \(stall)")
  }

  @Test(arguments: [
    ("controllerTakeover: 10s", DomainRisk.singleDomain), ("survive: [2 nodes]", .assumed),
  ])
  func `another unmet requirement does not make a single zone a fault`(
    requirement: String, risk: DomainRisk
  )
    throws
  {
    let checked = try Checked(
      "controlPlane: {zones: {a: 3}}", Self.etcd, "requirements: {\(requirement)}")
    #expect(checked.assessment.requirements.map(\.status) == [.notMet])
    #expect(checked.assessment.domainRisk(at: "zone") == risk)
  }

  /// On average, the last renewal is half a retry period old, and each of the two polls is 0.8375 periods away.
  @Test func `the mean counts the time that is left of each poll`() throws {
    let takeover = try Checked(Scheduler.each(["-", "-"]), Self.etcd).assessment.takeover(
      of: .scheduler)
    #expect(seconds(takeover.meanSeconds) == 17.35)
  }

  /// With an election timeout of 2.5 s, the renew deadline is at least 6 s, and an election takes 4.9 s.
  @Test(arguments: [
    ("19200ms", "unsafe: 9s 6s 1200ms"), ("18300ms", "unsafe: 9s 6s 1s"),
    ("17300ms", "unsafe: 9s 6s 500ms"),
    ("15100ms", "unsafe: 9s 6s 250ms"), ("1000s", "unsafe: 600s 400s 80s"),
  ])
  func `the timings shrink in the upstream ratio for as long as possible`(
    limit: String, fix: String
  ) throws {
    let checked = try Checked(
      Scheduler.shared("2000s"), Scheduler.etcd(heartbeat: 100, election: 2500),
      "requirements: {controllerTakeover: \(limit)}")
    #expect(try checked.leaseFix(in: .requirements) == fix)
  }

  @Test func `below the shortest safe timings, the fix starts with etcd`() throws {
    let checked = try Checked(
      Scheduler.shared("2000s"), Scheduler.etcd(heartbeat: 100, election: 2500),
      "requirements: {controllerTakeover: 14900ms}")
    let finding = try #require(checked.findings(in: .requirements).first)
    #expect(
      finding.fixes.map(\.title) == ["set etcd's election timeout to 1000 ms (needs fast disks)"])
  }

  @Test func `timings that meet a limit exactly are kept`() throws {
    let assessment = try Checked(Scheduler.shared("-"), Self.etcd).assessment
    #expect(assessment.failover.leaseChoice(within: 23_800_000_000) == .keep)
    #expect(assessment.failover.leaseChoice(within: 23_799_999_999) != .keep)
  }

  /// etcd rejects a timeout below five heartbeats or above 50 seconds, so the defaults then apply.
  @Test(arguments: [
    (1, 5, 5), (1000, 5000, 5000), (1000, 4999, 1000), (1000, 50000, 50000), (1000, 50001, 1000),
    (0, 5000, 1000),
  ])
  func `only timings that etcd accepts count`(heartbeat: Int, election: Int, counted: Int64) throws
  {
    let checked = try Checked(
      Scheduler.shared("-"), Scheduler.etcd(heartbeat: heartbeat, election: election))
    #expect(checked.cluster.longestElectionTimeout == counted)
  }

  /// With a timeout of 5 ticks, each of two followers waits 5 to 9 ticks. The shorter wait has a mean of
  /// 6.2 ticks, less one tick for the age of the last heartbeat and of the current tick.
  @Test func `the mean election ends with the first follower's timeout`() throws {
    let checked = try Checked(
      Scheduler.shared("-"), Scheduler.etcd(heartbeat: 1000, election: 5000))
    #expect(seconds(checked.assessment.timing(.etcdElection).meanSeconds) == 5.2)
  }

  private static let slowFlags = "flags: {heartbeat-interval: 250, election-timeout: 5000}"

  @Test(arguments: [
    ("count: 3", "datastore: postgres", 0.0),
    ("count: 3", "etcd: {topology: stacked, \(slowFlags)}", 9.75),
    ("count: 3", "etcd: {topology: external, \(slowFlags)}", 0),
    // The members are unknown, so they may be in a node's zone.
    ("zones: {a: 2, b: 1}", "etcd: {topology: external, \(slowFlags)}", 9.75),
    // No standby outlives a zone that holds them all.
    ("zones: {a: 3}", "etcd: {topology: external, \(slowFlags)}", 0),
    ("count: 3", "etcd: {topology: stacked, flags: {election-timeout: $TIMEOUT}}", nil),
  ])
  func `a standby waits for an election only if it may lose etcd's leader too`(
    nodes: String, datastore: String, wait: Double?
  ) throws {
    let checked = try Checked("controlPlane: {\(nodes)}", datastore)
    #expect(checked.assessment.failover.waits(of: .scheduler).etcdElection == wait ?? 0)
    #expect(checked.assessment.lacksOnlyEtcdTimings(forTakeoverOf: .scheduler) == (wait == nil))
  }

  @Test func `a single replica lacks more than etcd's timings`() throws {
    let checked = try Checked(
      Scheduler.each(["-"]), "etcd: {topology: stacked, flags: {election-timeout: $TIMEOUT}}")
    #expect(!checked.assessment.lacksOnlyEtcdTimings(forTakeoverOf: .scheduler))
  }

  @Test func `an API server elects no leader`() throws {
    #expect(
      try Checked(Scheduler.shared("-"), Self.etcd).assessment.takeover(of: .apiServer) == .unknown)
  }

  /// With `--control-planes 3`, the nodes whose units are missing are assumed to have the same flags.
  @Test(arguments: [
    (["--leader-elect-lease-duration=30s", ""], 38.8, true),
    (["--leader-elect", "--leader-elect", "--leader-elect"], 23.8, false),
  ])
  func `the nodes that are seen stand for the others`(
    flags: [String], latest: Double, isAssumed: Bool
  )
    throws
  {
    let units = zip(1..., flags).map {
      ("m\($0)/kube-scheduler.service", Unit.text("kube-scheduler", $1))
    }
    let assessment = try Checked(files: Dictionary(uniqueKeysWithValues: units)) {
      $0.controlPlanes = AssumedMachines(count: 3)
    }.assessment
    #expect(seconds(assessment.takeover(of: .scheduler).latestSeconds) == latest)
    #expect(
      assessment.representativeInvocations(of: .scheduler)?.count == (isAssumed ? flags.count : nil)
    )
  }

  @Test func `a member on a control-plane node can fail with that node's leader`() throws {
    let checked = try Checked(
      "partial: [members]", Scheduler.each(["-", "-"]),
      "etcd: {topology: external, members: [{node: m1}], \(Self.slowFlags)}")
    #expect(checked.assessment.failover.waits(of: .scheduler).etcdElection == 9.75)
  }

  @Test func `the flags of one listed node do not stand for another`() throws {
    let assessment = try Checked(files: [
      "m1/kube-scheduler.service": Unit.text("kube-scheduler", "--leader-elect"),
      "m2/kube-apiserver.service": Unit.text(
        "kube-apiserver", "--etcd-servers=https://10.7.1.1:2379"),
    ]).assessment
    #expect(assessment.representativeInvocations(of: .scheduler) == nil)
  }

  /// The member with the longest timeout may be the only one that can win the election.
  @Test func `the slowest member sets the time of an election`() throws {
    let slow = "heartbeat-interval=250 election-timeout=5000"
    var files = Unit.etcdFiles(changing: [2: slow])
    files["shop.yaml"] = "name: shop\ncontrolPlane: {nodes: [{name: e1}, {name: e2}, {name: e3}]}\n"
    let checked = try Checked(files: files)
    #expect(checked.cluster.longestElectionTimeout == 5000)
    #expect(seconds(checked.assessment.takeover(of: .scheduler).latestSeconds) == 33.55)
  }

  /// The margin is the lease minus the renew deadline and a retry period: 18, 3 and 8 seconds.
  @Test func `the replica with the smallest margin sets the margin`() throws {
    let checked = try Checked(Scheduler.each(["30s", "15s", "20s"]), Self.etcd)
    #expect(seconds(checked.assessment.takeover(of: .scheduler).marginSeconds) == 3)
  }
}
