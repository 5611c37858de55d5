import ClusterModel
import FaultTolerance
import Syntax

struct EtcdElectionVsLeaderLease: Rule {
  private static let deadMemberGrade = Grade.warningExceptInLab.only(
    "renew deadline below 10 s, if an API server lists several members")
  private static let narrowMarginGrade = Grade.advice.only(
    "renew deadline within two election timeouts")

  static let about = RuleMetadata(
    name: "etcd-election-vs-leader-lease", category: .etcdTiming,
    grades: [
      .warningExceptInLab.only("renew deadline within one election timeout"), deadMemberGrade,
      narrowMarginGrade,
    ],
    summary: "The loss of an etcd member can outlast a component's lease renew deadline.",
    rationale: """
      Leases cannot be renewed while etcd has no leader, and followers wait between one and two \
      election timeouts before starting an election. An API server that lists several members also \
      keeps sending requests to one that has lost power, for 10 s. If the renew deadline expires in \
      that time, the active controller manager and scheduler restart.
      """,
    remedy: """
      Keep the renew deadline at least a second longer than two election timeouts, and than 10 s if \
      the API servers list several members. Either lower the election timeout to 10 heartbeat \
      intervals, or raise the renew deadline and keep the lease duration at 1.5 times that.
      """,
    sources: [
      "etcd raft: randomized election timeout in [T, 2T)",
      "client-go tools/leaderelection/leaderelection.go renew",
      "k8s.io/apiserver pkg/storage/storagebackend/factory/etcd3.go keepaliveTimeout",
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
      .bad(quickLease(etcdEndpoints: "all", renewDeadline: "⟦4s⟧")),
      .good(ExampleText.etcd("heartbeat-interval: 250", "election-timeout: 2500")),
      .good(quickLease(etcdEndpoints: "local", renewDeadline: "4s")),
    ])

  private static func quickLease(etcdEndpoints: String, renewDeadline: String) -> String {
    ExampleCluster.spec(
      "controlPlane:", "  count: 3", "  etcdEndpoints: \(etcdEndpoints)", "  scheduler:",
      "    flags:",
      "      leader-elect-lease-duration: 6s",
      "      leader-elect-renew-deadline: \(renewDeadline)",
      "      leader-elect-retry-period: 800ms", "etcd: stacked")
  }

  func violations(in view: ClusterView) -> [Violation] {
    let stalled = view.electingComponents.filter { !stalls(outlasting: $0, in: view).isEmpty }
    if stalled.isEmpty { return [] }
    let timeouts = StatedElectionTimeouts(in: view)

    var violations: [Violation] = []
    var withDefaultDeadline: [ElectingComponent] = []
    for elector in stalled {
      guard let span = elector.place([.renewDeadline]) else {
        withDefaultDeadline.append(elector)
        continue
      }

      // kubespray sets the default deadline explicitly. Report nothing if both values are defaults.
      let isDefault = elector.election.renewDeadline.value == LeaseTimings.standard.renewDeadline
      if isDefault, timeouts.areDefaults { continue }

      let title = elector.title([.renewDeadline])
      var own = violation(of: elector, titled: title.description, at: span, timeouts, in: view)
      own.machine = title.machine
      violations.append(own)
    }

    // Components with the default renew deadline share one finding, at the election timeout.
    guard let first = withDefaultDeadline.first, let span = timeouts.span,
      // k3s and RKE2 generate this file with their own defaults.
      view.file(span.file)?.path.hasSuffix("/server/db/etcd/config") != true
    else { return violations }

    let components = Set(withDefaultDeadline.map(\.invocation.component)).sorted()
    let title = components.map(\.program).joined(separator: " and ")
    var shared = violation(of: first, titled: title, at: span, timeouts, in: view)
    shared.timedComponents = components
    return violations + [shared]
  }

  /// Returns the stalls of etcd that outlast a component's renew deadline.
  private func stalls(outlasting elector: ElectingComponent, in view: ClusterView) -> [Stall] {
    guard let deadline = elector.election.renewDeadline.value, deadline > 0 else { return [] }

    // If the input has nothing about etcd, its election timeout is only a guess.
    let showsEtcd = !view.etcdProcesses.isEmpty || !view.cluster.etcd.members.isEmpty
    return view.failover.etcdStalls.filter { stall in
      stall.outlasts(renewDeadline: deadline) && (showsEtcd || stall == .deadMember)
    }
  }

  /// Returns one violation for the most likely of the stalls. Its fixes cover all of them.
  private func violation(
    of elector: ElectingComponent, titled title: String, at span: Span,
    _ timeouts: StatedElectionTimeouts, in view: ClusterView
  ) -> Violation {
    let deadline = elector.election.renewDeadline.value ?? 0
    let stalls = stalls(outlasting: elector, in: view)
    let includesDeadMember = stalls.contains(.deadMember)
    let isElectionCertain = deadline <= timeouts.shortest && stalls != [.deadMember]
    let effect = "outlast \(elector.describe(.renewDeadline)) and force a restart"

    var violation: Violation
    if includesDeadMember, !isElectionCertain {
      violation = Violation("the loss of any etcd member can \(effect)", of: title, at: span)
      violation.grade = Self.deadMemberGrade
      violation.notes = [Stall.deadMember.reason]
    } else {
      violation = Violation(
        "an etcd election \(isElectionCertain ? "will" : "can") \(effect)", of: title, at: span)
      violation.grade = isElectionCertain ? nil : Self.narrowMarginGrade
      timeouts.addCause(to: &violation)
    }
    violation.subject = elector.subject
    violation.timedComponents = elector.timedComponents

    // A shorter election does nothing for a dead member.
    let shorterElection = includesDeadMember ? nil : timeouts.fix(renewDeadline: deadline)
    violation.fixes =
      [shorterElection].compactMap(\.self) + elector.fixes(for: .stall, safety: .unsafe)

    let bound = includesDeadMember ? "\(Stall.deadMemberSeconds)s and " : ""
    violation.help =
      violation.fix?.title
      ?? "keep --leader-elect-renew-deadline above \(bound)twice etcd's election timeout, and below the lease duration"
    return violation
  }
}

/// The places where the user sets etcd's election timeouts, and the fix that lowers them.
private struct StatedElectionTimeouts {
  private let view: ClusterView
  private let longestMilliseconds: Int64
  /// The location of the longest timeout, if the user wrote it.
  let span: Span?

  init(in view: ClusterView) {
    let longest = view.cluster.longestElectionTimeout ?? 0
    self.view = view
    longestMilliseconds = longest
    span =
      view.etcdProcesses.first {
        $0.timing.election.value == longest
          && view.isWritten(EtcdTiming.electionFlag, in: $0.invocation)
      }?.timing.election.span
  }

  /// Whether no file gives a timeout.
  var areDefaults: Bool { !view.etcdProcesses.contains(where: \.timing.election.isStated) }

  /// The minimum wait in nanoseconds before any member starts an election.
  var shortest: Int64 { (view.cluster.shortestElectionTimeout ?? 0) * 1_000_000 }

  /// Adds the longest timeout to a violation, with its location.
  func addCause(to violation: inout Violation) {
    let longest = GoDuration.format(longestMilliseconds * 1_000_000)
    violation.notes = [
      "etcd's election timeout is \(longest)\(span == nil ? " by default" : ""), and "
        + "followers wait up to twice that to start an election"
    ]
    if let span, span != violation.span {
      violation.related = [.init("election timeout \(longest)", at: span)]
    }
  }

  /// Returns a fix that lowers the election timeouts to ten heartbeats, if that is short enough.
  func fix(renewDeadline: Int64) -> Fix? {
    // The command that meets a limit on the takeover time applies every unsafe fix, and must not
    // lower a timeout that may be there for a slow disk.
    guard view.cluster.stated.requirements?.controllerTakeover == nil else { return nil }

    var changes: [Change] = []
    var loweredTimeouts: [Int64] = []
    for process in view.etcdProcesses {
      guard let election = process.timing.election.value,
        let heartbeat = process.timing.heartbeat.value
      else { return nil }

      let tenHeartbeats = heartbeat.saturatingMultiply(EtcdTiming.recommendedHeartbeatRatio)
      let timeout = min(election, max(tenHeartbeats, EtcdTiming.defaultElectionTimeout))
      let stall = Stall.etcdElection(timeoutMilliseconds: timeout)
      guard !stall.outlasts(renewDeadline: renewDeadline) else { return nil }
      guard timeout < election else { continue }

      guard let change = process.change(EtcdTiming.electionFlag, to: timeout) else { return nil }
      changes.append(change)
      loweredTimeouts.append(timeout)
    }

    guard let timeout = loweredTimeouts.max() else { return nil }
    return Fix("lower election-timeout to \(timeout)", safety: .unsafe, changes.uniqued)
  }
}
