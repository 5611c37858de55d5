import ClusterModel
import FaultTolerance
import Rules
import Testing

/// client-go's `NewLeaderElector` requires lease > renew deadline > 1.2 × retry period > 0. A Lease stores
/// whole seconds, and a leader can stay active for the renew deadline plus one retry period.
@Suite struct LeaderElectionTests {
  private static let leaseTooShort = "error[leader-elect-lease-not-greater-than-renew]"
  private static let renewTooShort = "error[leader-elect-renew-not-greater-than-jittered-retry]"
  private static let nonpositive = "error[leader-elect-nonpositive]"
  private static let overlap = "error[leader-elect-overlap-possible]"
  private static let noMargin = "note[leader-elect-overlap-possible]"
  private static let fraction = "warning[leader-elect-fractional-lease]"
  private static let fewAttempts = "warning[leader-elect-too-few-renew-attempts]"

  private static let timings: [(flags: String, findings: String, text: String)] = [
    ("15s 10s 2s", "", ""),
    ("137s 107s 26s", "", ""),

    // The lease must exceed the renew deadline, and should leave room for one retry.
    ("9s 10s 2s", leaseTooShort, "9s is not greater than renew deadline 10s, so it will not start"),
    ("10s - -", leaseTooShort, "renew deadline 10s (default)"),
    ("- 15s -", leaseTooShort, "lease 15s (default)"),
    ("11s 10s 2s", overlap, "the old leader can stay active for 1s"),
    ("12s 10s 2s", noMargin, "leave no margin"),
    ("13s 10s 2s", "", ""),

    // A fraction of a second is dropped from the lease before that comparison.
    ("11900ms 10s 1500ms", "\(overlap) \(fraction)", "stay active for 500ms"),
    ("12900ms 10s 2s", "\(noMargin) \(fraction)", "truncated to 12s"),
    ("13500ms 10s 2s", fraction, "truncated to 13s"),
    ("9500ms 10s 2s", leaseTooShort, ""),
    ("999ms 600ms 100ms", "error[leader-elect-fractional-lease]", "which the API server rejects"),
    ("1s 600ms 100ms", "", ""),
    ("1001ms 600ms 100ms", fraction, "truncated to 1s"),
    ("1s 999ms 100ms", overlap, "stay active for 99ms"),
    ("1s 999999999ns 1ns", noMargin, "leave no margin"),
    ("1s 999999998ns 1ns", "", ""),

    // The renew deadline must exceed the retry period with its jitter, and should allow three attempts.
    ("30s 11s 10s", renewTooShort, "requires a renew deadline above 12s"),
    ("30s 12s 10s", renewTooShort, "1.2 times retry period 10s"),
    ("30s 12001ms 10s", fewAttempts, "allows only 1 retry period"),
    ("30s 8999ms 3s", fewAttempts, "allows only 2 retry periods"),
    ("30s 9s 3s", "", ""),

    // Every duration must be positive.
    ("0s 10s 2s", nonpositive, "lease 0s is not positive"),
    ("15s 0s 2s", nonpositive, "renew deadline 0s is not positive"),
    ("15s 10s 0s", nonpositive, "retry period 0s is not positive"),
    ("15s -1s -1s", nonpositive, "are not positive"),
    ("15s -1s 0s", nonpositive, "are not positive"),
    ("15s 10s 1ns", "", ""),
  ]

  @Test(arguments: timings)
  func `timings are an error if they are rejected or allow two leaders`(
    flags: String, findings: String, text: String
  ) throws {
    let checked = try Checked(Scheduler.shared(flags), "etcd: stacked")
    let found = checked.findings(in: .leaderElection)
    found.expect(findings, text: text)
    let isRejected = findings.hasPrefix("error") && !findings.hasPrefix(Self.overlap)
    #expect(checked.assessment.status(of: .scheduling) == (isRejected ? .down : .works))
  }

  @Test(arguments: [
    ("12s 10s 2s", "warning[leader-elect-overlap-possible]"),
    ("30s 9s 3s", "note[leader-elect-too-few-renew-attempts]"),
    ("15s 9999ms 2s", "note[leader-elect-too-few-renew-attempts]"), ("15s 10s 2s", ""),
  ])
  func `production also wants a margin and five attempts`(flags: String, findings: String) throws {
    let checked = try Checked(Scheduler.shared(flags), "etcd: stacked", profile: .prod)
    #expect(checked.findings(in: .leaderElection).summary == findings)
  }

  private static let replicas: [(flags: [String], findings: String, text: String)] = [
    // Without an election, every replica is active. Its timings are then unused.
    (["off"], "", ""),
    (["off", "-"], "error[leader-elect-disabled]", "the replica on m1 is active alongside"),
    (["5s off", "-", "-"], "error[leader-elect-disabled]", "the replica on m1"),
    (
      ["off", "off"], "error[leader-elect-disabled] error[leader-elect-disabled]",
      "both replicas are active at once"
    ),
    (
      ["off resource-name=other resource-lock=wrong", "-", "-"], "error[leader-elect-disabled]", ""
    ),

    // The replicas must use one lock, and should use one lease.
    (["resource-name=other", "-", "-"], "error[leader-elect-identity-split]", "other on m1"),
    (["-", "resource-namespace=other"], "error[leader-elect-identity-split]", "other on m2"),
    (["resource-name=other", "resource-name=other"], "", ""),
    (["resource-name=kube-scheduler", "-", "-"], "", ""),
    (["-", "30s", "-"], "error[leader-elect-durations-differ]", "30s on m2 but 15s on m1"),
    (["15000ms", "-", "15s"], "", ""),
    (["0s", "-", "-"], nonpositive, ""),
    (["5s", "-", "-"], leaseTooShort, "kube-scheduler on m1"),
  ]

  @Test(arguments: replicas)
  func `the replicas must take part in one election`(
    flags: [String], findings: String, text: String
  )
    throws
  {
    let found = try Checked(Scheduler.each(flags), "etcd: stacked").findings(in: .leaderElection)
    found.expect(findings, text: text)
  }

  @Test(arguments: [
    (1, 1, "", ""), (1, 3, "note[leader-elect-disabled]", "no second replica"),
    (2, 3, "error[leader-elect-disabled]", "both replicas"),
    (3, 3, "error[leader-elect-disabled]", "all 3 replicas"),
  ])
  func `only a single replica may go without an election`(
    nodes: Int, members: Int, findings: String, text: String
  ) throws {
    let checked = try Checked(
      "controlPlane: {count: \(nodes), \(Scheduler.flags("off"))}",
      "etcd: {topology: external, count: \(members)}")
    let found = checked.findings(in: .leaderElection)
    found.expect(findings, text: text)
  }

  /// Kubernetes 1.24 removed the first two lock types, and 1.27 the two that lead from them to `leases`.
  private static let locks: [(lock: String, version: String, severity: Severity?, fix: String?)] = [
    ("leases", "1.33", nil, nil),
    ("lease", "1.19", .error, "safe: leases"),
    ("endpoints", "1.19", nil, nil),
    ("endpoints", "1.20", .warning, "unsafe: endpointsleases"),
    ("endpoints", "1.23", .warning, "unsafe: endpointsleases"),
    ("endpoints", "1.24", .error, "safe: leases"),
    ("configmaps", "1.23", .warning, "unsafe: configmapsleases"),
    ("configmaps", "1.24", .error, "safe: leases"),
    ("endpointsleases", "1.26", .warning, "unsafe: leases"),
    ("endpointsleases", "1.27", .error, "safe: leases"),
    ("configmapsleases", "1.26", .warning, "unsafe: leases"),
    ("configmapsleases", "1.27", .error, "safe: leases"),
  ]

  @Test(arguments: locks)
  func `a removed lock type stops the component`(
    lock: String, version: String, severity: Severity?, fix: String?
  ) throws {
    let checked = try Checked(
      "kubernetesVersion: '\(version)'", Scheduler.shared("resource-lock=\(lock)"), "etcd: stacked")
    let found = checked.findings(in: .leaderElection)
    #expect(found.first?.severity == severity)
    #expect(checked.assessment.status(of: .scheduling) == (severity == .error ? .down : .works))

    let fixed = try found.first.flatMap(checked.applyingFix).map { safety, result in
      let flag = result.cluster.schedulers[0].invocation.flag("leader-elect-resource-lock")
      return "\(safety): \(flag?.flag.text ?? "")"
    }
    #expect(fixed == fix)
  }

  @Test(arguments: [
    ("", 2, "note[leader-elect-disabled]"),
    ("requirements: {survive: [1 node]}", 1, "note[leader-elect-disabled]"),
    // More nodes may exist, and haplan cannot tell whether they run the scheduler.
    ("partial: [nodes]", 3, "warning[leader-elect-disabled]"),
  ])
  func `a single replica needs a standby if the cluster is meant to have one`(
    header: String, members: Int, findings: String
  ) throws {
    try Checked(
      header, Scheduler.each(["off"]), "etcd: {topology: external, count: \(members)}"
    ).findings(in: .leaderElection).expect(findings)
  }

  /// The API server validates only a Lease, so another lock stores a duration of 0.
  @Test func `an old lock type accepts a lease below one second`() throws {
    try Checked(
      "kubernetesVersion: '1.19'", Scheduler.shared("999ms 600ms 100ms resource-lock=endpoints"),
      "etcd: stacked"
    ).findings(in: .leaderElection).expect(
      Self.fraction, text: "treat the lease as already expired")
  }

  @Test(arguments: [("1.19", false), ("1.19.16", false), ("1.20", true), ("1.20.0", true)])
  func `an old lock type is reported once leases are the default`(version: String, isReported: Bool)
    throws
  {
    let findings = try Checked(
      "kubernetesVersion: '\(version)'", Scheduler.shared("resource-lock=endpoints"),
      "etcd: stacked"
    ).findings(in: .leaderElection)
    findings.expect(isReported ? "warning[leader-elect-lock-type]" : "")
  }

  @Test(arguments: [
    ("endpoints", "switch all replicas to `endpointsleases` first"),
    ("endpointsleases", "set --leader-elect-resource-lock to `leases`"),
  ])
  func `a lock type that is still in use changes in steps`(lock: String, help: String) throws {
    try Checked(
      "kubernetesVersion: '1.23'", Scheduler.shared("resource-lock=\(lock)"), "etcd: stacked"
    )
    .findings(in: .leaderElection).expect("warning[leader-elect-lock-type]", text: help)
  }

  @Test(arguments: [("15s", ""), ("0s", "lease 0s is not positive")])
  func `an unresolved duration is not reported`(lease: String, text: String) throws {
    try Checked(Scheduler.shared("\(lease) '${DEADLINE}' 2s"), "etcd: stacked")
      .findings(in: .leaderElection).expect(text.isEmpty ? "" : Self.nonpositive, text: text)
  }

  @Test(arguments: [("10s 10s", ["renew deadline 10s"]), ("10s", [])])
  func `a finding points at the other durations that are set`(flags: String, related: [String])
    throws
  {
    let found = try Checked(Scheduler.shared(flags), "etcd: stacked").findings(in: .leaderElection)
    #expect(found.flatMap(\.related).map(\.message) == related)
  }

  @Test func `the replicas without an election are active beside the elected one`() throws {
    let nodes = "[{name: m1}, {name: m2}, {name: m3, scheduler: {flags: {leader-elect: true}}}]"
    try Checked("controlPlane: {nodes: \(nodes), \(Scheduler.flags("off"))}", "etcd: stacked")
      .findings(in: .leaderElection)
      .expect("error[leader-elect-disabled]", text: "all 3 replicas are active at once")
  }

  @Test func `a component on one of several nodes needs no election`() throws {
    let others = "runs: [kube-apiserver, kube-controller-manager, etcd]"
    let nodes = "[{name: m1}, {name: m2, \(others)}, {name: m3, \(others)}]"
    try Checked("controlPlane: {nodes: \(nodes), \(Scheduler.flags("off"))}", "etcd: stacked")
      .findings(of: "leader-elect-disabled").expect("")
  }

  @Test func `a fault on one replica does not hide another on the next`() throws {
    let checked = try Checked(Scheduler.each(["5s", "11s", "-"]), "etcd: stacked")
    checked.findings(of: "leader-elect-overlap-possible").expect(Self.overlap)
  }
}
