import ClusterModel
import Syntax

struct LeaderElectDurationsDiffer: Rule {
  static let about = RuleMetadata(
    name: "leader-elect-durations-differ", category: .leaderElection, grades: [.warning],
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
    [view.cluster.controllerManagers, view.cluster.schedulers].compactMap {
      violation(of: $0, view)
    }
  }

  private static let flag = LeaderElection.Timing.lease.flag

  /// Reports replicas of one component whose lease durations differ, such as 15s on m1 and 60s on
  /// m2.
  private func violation(of electors: [ControllerInstance], _ view: ClusterView) -> Violation? {
    // Replicas that take their flags from the same flag sets cannot differ.
    guard electors.contains(where: { $0.invocation.layers != electors[0].invocation.layers }) else {
      return nil
    }

    // Compare only the replicas that start and have a known lease duration.
    let replicas = electors.filter { elector in
      let election = view.election(of: elector.invocation)
      return view.cluster.starts(elector.invocation) && election.elect.value == true
        && (election.lease.value ?? 0) > 0
    }
    let leases = replicas.map { view.election(of: $0.invocation).lease }
    let flags = zip(replicas, leases).map { replica, lease in
      ReplicaFlag(
        name: replica.name, invocation: replica.invocation, flag: Self.flag,
        fact: lease.map(GoDuration.format))
    }
    guard let drift = ReplicaDrift(flags) else { return nil }

    var violation = Violation(
      "lease duration is \(drift.other.text) on \(drift.other.name) but \(drift.usual.text) on "
        + "\(drift.usual.name), so failover time depends on the leader",
      of: electors[0].invocation.component.program, at: drift.span)
    violation.related = drift.related { "lease duration \($0)" }
    violation.timedComponents = [electors[0].invocation.component]
    violation.help = "set the same --\(Self.flag) on all replicas"
    violation.fix = fix(replicas.map { view.election(of: $0.invocation) })
    return violation
  }

  /// Returns a fix that applies the majority's lease duration, or else the longest, to all
  /// replicas. Every differing replica must set the flag, and its other durations must fit that lease.
  private func fix(_ elections: [LeaderElection]) -> Fix? {
    let leases = elections.compactMap(\.lease.value)
    guard let lease = leases.majority ?? leases.max(),
      let reference = elections.first(where: { $0.lease.value == lease })
    else { return nil }

    let written = reference.invocation.flag(Self.flag)?.flag.text
    let text = written ?? GoDuration.format(lease)

    var changes: [Change] = []
    for election in elections where election.lease.value != lease {
      guard let (_, set) = election.invocation.flag(Self.flag),
        let timings = election.timings?.with(lease: lease),
        timings == reference.timings || lease >= timings.shortestSafeLease
      else { return nil }
      changes.append(.setFlag(flagSet: set, name: Self.flag, value: text))
    }
    return Fix(
      "set the lease duration to \(text) on all replicas", safety: .unsafe, changes.uniqued)
  }
}
