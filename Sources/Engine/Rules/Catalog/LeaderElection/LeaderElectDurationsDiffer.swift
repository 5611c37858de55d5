import ClusterModel
import FaultTolerance
import Syntax

struct LeaderElectDurationsDiffer: Rule {
  static let about = RuleMetadata(
    name: "leader-elect-durations-differ", category: .leaderElection, grades: [.weakness],
    summary: "Replicas of a component have different lease durations.",
    rationale: """
      Up to Kubernetes 1.26, a standby waits for its own lease duration, so a standby with a \
      shorter one can take over from a healthy leader. Since 1.27, it waits for the duration that \
      the leader stored, so failover time depends on which replica was the leader.
      """,
    remedy: "Set the same lease duration, renew deadline and retry period on all replicas.",
    sources: ["client-go tools/leaderelection/leaderelection.go v0.26.0 and v0.27.0"],
    fixRisk: "it changes how long a failover takes",
    examples: [
      .bad(
        ExampleCluster.spec(
          "controlPlane:", "  nodes:", "    - {name: master-1}",
          "    - {name: master-2, scheduler: {flags: {leader-elect-lease-duration: ⟦30s⟧}}}",
          "etcd: stacked")),
      .bad(
        ExampleText.nodes(
          "scheduler", "leader-elect-lease-duration: 60s", "leader-elect-lease-duration: ⟦30s⟧"),
        becomes: "60s"),
      .good(
        ExampleText.nodes(
          "scheduler", "leader-elect-lease-duration: 30s", "leader-elect-lease-duration: 30000ms",
          "leader-elect-lease-duration: 30s")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let replicasByComponent = [view.cluster.controllerManagers, view.cluster.schedulers]
    return replicasByComponent.compactMap { replicas in violation(among: replicas, view) }
  }

  private static let leaseFlag = LeaderElection.Timing.lease.flag

  /// Reports replicas of one component whose lease durations differ, such as 15s on m1 and 60s on
  /// m2.
  private func violation(among replicas: [ControllerInstance], _ view: ClusterView) -> Violation? {
    guard let firstInvocation = replicas.first?.invocation else { return nil }

    // Replicas that take their flags from the same flag sets cannot differ.
    let haveSameFlagSets = replicas.allSatisfy { $0.invocation.layers == firstInvocation.layers }
    if haveSameFlagSets { return nil }

    let candidates = replicas.filter { competesWithKnownLease($0, view) }
    let leaseFlags = candidates.map { candidate in
      let lease = view.election(of: candidate.invocation).lease
      return ReplicaFlag(
        name: candidate.name, invocation: candidate.invocation, flag: Self.leaseFlag,
        fact: lease.map(GoDuration.format))
    }
    // There is no drift if all durations agree. Otherwise `drift.usual` is a replica with the most
    // common duration, and `drift.other` is one with a different duration.
    guard let drift = ReplicaDrift(leaseFlags) else { return nil }

    let component = firstInvocation.component
    var violation = Violation(
      "lease duration is \(drift.other.text) on \(drift.other.name) but \(drift.usual.text) on "
        + "\(drift.usual.name), so failover time depends on the leader",
      of: component.program, at: drift.span)
    violation.related = drift.related { duration in "lease duration \(duration)" }
    violation.timedComponents = [component]
    violation.help = "set the same --\(Self.leaseFlag) on all replicas"
    violation.fix = fixAligningLeases(of: candidates.map { view.election(of: $0.invocation) }, view)
    return violation
  }

  /// Returns whether a replica starts, takes part in the election, and has a known, positive lease
  /// duration. Any other replica never holds the lease, or has no duration to compare.
  private func competesWithKnownLease(_ replica: ControllerInstance, _ view: ClusterView) -> Bool {
    let election = view.election(of: replica.invocation)
    guard view.cluster.starts(replica.invocation), election.elect.value == true,
      let lease = election.lease.value
    else { return false }
    return lease > 0
  }

  /// Returns a fix that applies the majority's lease duration to all replicas, or else the longest if that is less than
  /// 5s more.
  private func fixAligningLeases(of elections: [LeaderElection], _ view: ClusterView) -> Fix? {
    let leases = elections.compactMap(\.lease.value)
    guard let longest = leases.max() else { return nil }

    let usual = leases.majority ?? longest
    if let fix = fix(setting: usual, on: elections, view) { return fix }

    // One replica's needs must not slow down the failover of the others by much.
    let isSlightlyLonger = usual < longest && longest - usual < 5 * LeaseTimings.second
    return isSlightlyLonger ? fix(setting: longest, on: elections, view) : nil
  }

  /// Returns `nil` if a replica to change lacks the flag, has unknown timings, or needs a longer lease.
  private func fix(setting targetLease: Int64, on elections: [LeaderElection], _ view: ClusterView)
    -> Fix?
  {
    guard let reference = elections.first(where: { $0.lease.value == targetLease }) else {
      return nil
    }

    if let shared = reference.timings {
      let component = reference.invocation.component
      guard let chosen = view.failover.leaseChoice(matching: shared, of: component) else {
        return nil
      }
      if chosen != shared {
        return LeaseFix(setting: chosen, on: [component], in: view).fix
      }
    }

    // Keep the user's spelling of the duration, such as `60s` rather than `1m`.
    let writtenText = reference.invocation.flag(Self.leaseFlag)?.flag.text
    let leaseText = writtenText ?? GoDuration.format(targetLease)

    var changes: [Change] = []
    for election in elections where election.lease.value != targetLease {
      // The fix only edits a flag that the replica already has.
      guard let flagSet = election.invocation.flag(Self.leaseFlag)?.flagSet,
        let newTimings = election.timings?.with(lease: targetLease)
      else { return nil }

      // The lease must leave room for this replica's renew deadline and retry period, unless the
      // reference replica already runs with exactly these timings.
      let matchesReference = newTimings == reference.timings
      guard matchesReference || targetLease >= newTimings.shortestSafeLease else { return nil }

      changes.append(.setFlag(flagSet: flagSet, name: Self.leaseFlag, value: leaseText))
    }
    return Fix(
      "set the lease duration to \(leaseText) on all replicas", safety: .unsafe, changes.uniqued)
  }
}
