import ClusterModel
import FaultTolerance
import Syntax

struct EtcdElectionVsLeaderLease: Rule {
  private static let narrowMarginGrade = Grade.advice.only(
    "renew deadline within two election timeouts")

  static let about = RuleMetadata(
    name: "etcd-election-vs-leader-lease", category: .etcdTiming,
    grades: [
      .warningExceptInLab.only("renew deadline within one election timeout"), narrowMarginGrade,
    ],
    summary: "An etcd election can outlast a component's lease renew deadline.",
    rationale: """
      Leases cannot be renewed while etcd has no leader, and followers wait between one and two \
      election timeouts before starting an election. If the renew deadline expires in that time, \
      losing the etcd leader also restarts the active controller manager and scheduler.
      """,
    remedy: """
      Keep the renew deadline at least a second longer than two election timeouts. Either lower the \
      election timeout to 10 heartbeat intervals, or raise the lease duration, renew deadline and \
      retry period.
      """,
    sources: [
      "etcd raft: randomized election timeout in [T, 2T)",
      "client-go tools/leaderelection/leaderelection.go renew",
      "kube-vip/kube-vip#282, #1377",
    ],
    fixRisk: "it changes how long a failover takes",
    examples: [
      .bad(
        ExampleText.etcd("heartbeat-interval: 250", "election-timeout: ⟦5000⟧"), becomes: "2500"),
      .bad(
        ExampleCluster.spec(
          "controlPlane:", "  count: 3", "  controllerManager:", "    flags:",
          "      leader-elect-lease-duration: 5s", "      leader-elect-renew-deadline: ⟦3s⟧",
          "      leader-elect-retry-period: 500ms", "etcd:", "  topology: stacked",
          "  flags: {heartbeat-interval: 300, election-timeout: 3000}")),
      .good(ExampleText.etcd("heartbeat-interval: 250", "election-timeout: 2500")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    guard let elections = ElectionTimeouts(view.etcdProcesses, in: view) else { return [] }
    let limit = elections.longest.saturatingMultiply(2)
    let close = view.electingComponents.compactMap { elector in
      elector.election.renewDeadline.value.flatMap { $0 > 0 && $0 <= limit ? (elector, $0) : nil }
    }
    let stated = close.compactMap { elector, deadline -> Violation? in
      // kubespray sets the default deadline explicitly. Report nothing if both values are defaults.
      let isDefaultDeadline = deadline == LeaderElection.Timing.renewDeadline.standard
      if isDefaultDeadline, elections.areDefaults { return nil }

      return elector.place([.renewDeadline]).map {
        violation(
          title: elector.title([.renewDeadline]), elector: elector, deadline: deadline, at: $0,
          elections: elections)
      }
    }
    // Components with the default renew deadline share one finding, at the election timeout.
    let silent = close.filter { $0.0.place([.renewDeadline]) == nil }
    guard let (first, deadline) = silent.first, let span = elections.span,
      // k3s and RKE2 generate this file with their own defaults.
      view.file(span.file)?.path.hasSuffix("/server/db/etcd/config") != true
    else { return stated }
    let programs = Set(silent.map(\.0.invocation.component)).sorted().map(\.program)
    let title = programs.joined(separator: " and ")
    return stated + [
      violation(title: title, elector: first, deadline: deadline, at: span, elections: elections)
    ]
  }

  private func violation(
    title: String, elector: ElectingComponent, deadline: Int64, at span: Span,
    elections: ElectionTimeouts
  ) -> Violation {
    let isCertain = deadline <= elections.shortest
    let longest = GoDuration.format(elections.longest)
    var violation = Violation(
      "an etcd election \(isCertain ? "will" : "can") outlast \(elector.describe(.renewDeadline)) "
        + "and force a restart", of: title, at: span)
    violation.grade = isCertain ? nil : Self.narrowMarginGrade
    violation.notes = [
      "etcd's election timeout is \(longest)\(elections.span == nil ? " by default" : ""), and "
        + "followers wait up to twice that to start an election"
    ]
    if let place = elections.span, place != span {
      violation.related = [.init("election timeout \(longest)", at: place)]
    }
    violation.subject = elector.subject
    violation.help =
      "keep --leader-elect-renew-deadline above twice etcd's election timeout, and below the lease duration"
    violation.fixes = [
      elections.fix(renewDeadline: deadline), Self.longerLeaseFix(elector, elections),
    ].compactMap { $0 }
    return violation
  }

  /// Returns a fix that sets the durations common in large clusters, if those are long enough.
  private static func longerLeaseFix(_ elector: ElectingComponent, _ elections: ElectionTimeouts)
    -> Fix?
  {
    let second = LeaseTimings.second
    let long = LeaseTimings(lease: 60 * second, renewDeadline: 40 * second, retryPeriod: 5 * second)
    guard elections.longest.saturatingMultiply(2) < long.renewDeadline,
      elector.leaseChoice(proposing: long) == .keep
    else { return nil }
    let changes = LeaderElection.Timing.allCases.compactMap { timing in
      elector.change(timing, to: long[timing])
    }
    guard changes.count == 3 else { return nil }
    return Fix(
      "raise the lease duration to 60s, the renew deadline to 40s and the retry period to 5s",
      safety: .unsafe,
      changes)
  }
}

/// The election timeouts of the main etcd cluster, in nanoseconds.
private struct ElectionTimeouts {
  let longest: Int64
  /// The minimum wait before any member starts an election, or 0 if a timeout is unknown.
  let shortest: Int64
  /// The location of the longest timeout, if the user wrote it.
  let span: Span?
  /// Whether no file gives a timeout.
  var areDefaults: Bool { !processes.contains(where: \.timing.election.isStated) }
  private let processes: [EtcdProcess]
  private let mayBeLowered: Bool

  init?(_ processes: [EtcdProcess], in view: ClusterView) {
    let standard = view.cluster.defaultEtcdTiming.election * 1_000_000
    func nanoseconds(_ process: EtcdProcess) -> Int64? {
      if case .defaulted = process.timing.election { return standard }

      // etcd-election-timeout-range reports values that etcd rejects.
      guard let election = process.timing.election.value,
        (1...EtcdTiming.maximumElectionTimeout).contains(election)
      else { return nil }
      return election * 1_000_000
    }

    // A spec may have members, but none of their flags.
    let hasOnlyDefaults = processes.isEmpty && !view.cluster.etcd.members.isEmpty
    let known = hasOnlyDefaults ? [standard] : processes.compactMap(nanoseconds)
    guard let longest = known.max(), let shortest = known.min() else { return nil }
    self.longest = longest
    self.shortest = known.count >= processes.count ? shortest : 0
    // The command that meets a limit on the takeover time applies every unsafe fix, and must not
    // lower a timeout that may be there for a slow disk.
    mayBeLowered = view.cluster.stated.requirements?.controllerTakeover == nil
    span =
      processes.first {
        nanoseconds($0) == longest && view.isWritten(EtcdTiming.electionFlag, in: $0.invocation)
      }?.timing.election.span
    self.processes = processes
  }

  /// Returns a fix that lowers the election timeouts to ten heartbeats, if that is short enough.
  func fix(renewDeadline: Int64) -> Fix? {
    guard mayBeLowered else { return nil }

    var changes: [Change] = []
    var values: Set<Int64> = []
    for process in processes {
      guard let election = process.timing.election.value,
        let heartbeat = process.timing.heartbeat.value
      else { return nil }
      let lowered = max(
        heartbeat.saturatingMultiply(EtcdTiming.recommendedHeartbeatRatio),
        EtcdTiming.defaultElectionTimeout)
      let least = min(lowered, election)
      guard least.saturatingMultiply(2_000_000) < renewDeadline else { return nil }
      guard lowered < election else { continue }
      guard let change = process.change(EtcdTiming.electionFlag, to: lowered) else { return nil }
      if !changes.contains(change) { changes.append(change) }
      values.insert(lowered)
    }
    guard let value = values.max() else { return nil }
    return Fix("lower election-timeout to \(value)", safety: .unsafe, changes)
  }
}
