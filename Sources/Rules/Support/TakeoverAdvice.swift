import ClusterModel
import FaultTolerance
import Syntax

/// The causes, the help and the fix for a limit on the takeover time that is not met.
struct TakeoverAdvice {
  /// The limit in nanoseconds.
  let limit: Located<Int64>
  /// The components that exceed it.
  let slow: [Component]
  let view: ClusterView

  static let unresolvedEtcdHelp =
    "add the file that defines the values of etcd's --election-timeout and --heartbeat-interval"

  func add(to violation: inout Violation) {
    addCauses(to: &violation)

    switch view.assessment.leaseChoice(within: limit.value) {
    case .keep, .unknown: violation.help = Self.unresolvedEtcdHelp
    case .impossible(let shortest):
      violation.notes.append(shortest.reason)
      violation.help = help(for: shortest)
    case .set(let timings, _):
      let title = Remedy.retime(slow, timings).text
      violation.help = title
      violation.notes += unseenComponentNotes
      if let changes = changes(setting: timings) {
        violation.setFix(title, safety: .unsafe, changes)
      }
    }
  }

  private var electors: [ElectingComponent] {
    view.electingComponents.filter { slow.contains($0.invocation.component) }
  }

  /// A note for a component that the input does not show, if its default timings would miss the limit.
  private var unseenComponentNotes: [String] {
    guard view.assessment.leaseChoice(within: limit.value, proposing: .standard) != .keep else {
      return []
    }

    return Component.electing.filter { view.cluster.invocations(of: $0).isEmpty }.map {
      "the input does not show the timings of \($0.program); unless it sets its own, it needs these too"
    }
  }

  private func addCauses(to violation: inout Violation) {
    let leases = electors.compactMap { $0.place([.lease, .retryPeriod]) }.uniqued
    violation.related += leases.map { .init("this sets the takeover time", at: $0) }
    violation.causes = leases

    let assessment = view.assessment
    let isDelayedByEtcd = slow.contains {
      assessment.takeover(of: $0) != assessment.takeover(of: $0, afterElection: 0)
    }
    guard isDelayedByEtcd, let election = view.cluster.electionBeforeTakeover else { return }

    let duration = GoDuration.format(Int64((election * 1000).rounded()) * 1_000_000)
    violation.notes.append(
      "one failure can also take down etcd's leader, and an etcd election takes up to \(duration)")
    violation.causes +=
      view.etcdProcesses.filter {
        view.isWritten(EtcdTiming.electionFlag, in: $0.invocation)
      }.compactMap(\.timing.election.span).uniqued
  }

  private func help(for shortest: ShortestTakeover) -> String {
    let setting = view.file(limit.span.file) == nil ? "--failover" : "`controllerTakeover`"
    let raise = "raise \(setting) to \(GoDuration.format(shortest.limit))"

    switch shortest.obstacle {
    case .etcdElection(let timeout) where timeout > EtcdTiming.defaultElectionTimeout:
      // etcd rejects an election timeout below five heartbeats, so the two change together.
      return "\(raise), or, if etcd's disks and network are fast enough, set its "
        + "--\(EtcdTiming.heartbeatFlag)=\(EtcdTiming.defaultHeartbeat) and "
        + "--\(EtcdTiming.electionFlag)=\(EtcdTiming.defaultElectionTimeout)"
    case .healthCheck: return "\(raise), or shorten the health check"
    case .webhooks: return "\(raise), or exempt leases in kube-system from admission webhooks"
    case .etcdElection, .slowRequest: return raise
    }
  }

  /// Returns the changes that give every slow replica the timings, or `nil` if one has no place for them.
  private func changes(setting timings: LeaseTimings) -> [Change]? {
    var changes: [Change] = []
    var unplaced: [ElectingComponent] = []
    for elector in electors {
      if let own = elector.changes(setting: timings) {
        changes += own
      } else {
        unplaced.append(elector)
      }
    }
    if unplaced.isEmpty { return changes.isEmpty ? nil : changes.uniqued }

    // Flags in a spec would not change a component that runs from other config.
    let hasOtherConfig = unplaced.flatMap(\.invocation.layers).contains {
      view.cluster.flagSets[$0].format != .haplan
    }
    guard !hasOtherConfig, let document = view.cluster.documentsStatingMachines.first,
      document.isSpec
    else { return nil }

    let components = slow.filter(unplaced.map(\.invocation.component).contains)
    return changes.uniqued + [.addLeaseTimings(timings, on: components, in: document)]
  }
}
