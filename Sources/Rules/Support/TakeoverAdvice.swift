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
    "state the values of etcd's --election-timeout and --heartbeat-interval, or add the file that sets them"

  func add(to violation: inout Violation) {
    let choice = view.failover.leaseChoice(within: limit.value)
    addCauses(to: &violation, given: choice)

    switch choice {
    case .keep, .unknown: violation.help = Self.unresolvedEtcdHelp
    case .impossible(let shortest):
      violation.notes.append(shortest.reason)
      if view.failover.awaitsLongerLists {
        violation.notes.append("this assumes that --etcd-servers is corrected to list every member")
      }
      violation.help = help(for: shortest)
    case .set(let timings, _):
      let title = Remedy.retime(slow, timings).text
      violation.help = title
      violation.notes += unseenComponentNotes + tradeOffs(of: timings)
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
    let unseen = Component.electing.filter {
      view.cluster.invocations(of: $0).isEmpty && !slow.contains($0)
    }
    return unseen.filter { !view.failover.meets(limit.value, with: .standard, for: $0) }.map {
      "the input does not show the timings of \($0.program); unless it sets its own, it needs these too"
    }
  }

  /// Returns a note on each price of new timings that the finding does not make obvious.
  private func tradeOffs(of timings: LeaseTimings) -> [String] {
    var notes = [view.failover.reasonForLongLease(in: timings, of: slow)].compactMap(\.self)
    let shortensDeadline = electors.contains {
      ($0.election.renewDeadline.value ?? 0) > timings.renewDeadline
    }
    if shortensDeadline, let effect = view.cluster.managingTool?.effectOfLostLease {
      notes.append(effect)
    }

    if timings.retryPeriod < LeaseTimings.second {
      notes.append(
        "each leader then writes its lease every \(GoDuration.format(timings.retryPeriod)) (default: 2s)"
      )
    }
    if view.failover.memberLossMayRestartLeader(with: timings) {
      notes.append(Stall.restartAfterLeaderLoss)
    }
    return notes
  }

  private func addCauses(to violation: inout Violation, given choice: LeaseChoice) {
    let leases = electors.compactMap { $0.place([.lease, .retryPeriod]) }.uniqued
    violation.related += leases.map { .init("this sets the takeover time", at: $0) }
    violation.causes = leases

    let waits = slow.map(view.assessment.effectiveWaits)
    if let election = waits.map(\.etcdElection).max(), election > 0 {
      violation.notes.append(
        "one failure can also take down etcd's leader, and an etcd election takes up to "
          + Self.duration(seconds: election))
      violation.causes +=
        view.etcdProcesses.filter {
          view.isWritten(EtcdTiming.electionFlag, in: $0.invocation)
        }.compactMap(\.timing.election.span).uniqued
    }

    // The reason for an impossible limit names the other waits itself.
    if case .impossible = choice { return }
    if waits.contains(where: \.includesDeadMember) {
      violation.notes.append(Stall.deadMember.reason)
    }
    if let wait = waits.map(\.loadBalancer).max(), wait > 0 {
      violation.notes.append(
        "a standby waits up to \(Self.duration(seconds: wait)) for its load balancer")
    }
  }

  private static func duration(seconds: Double) -> String {
    GoDuration.format(Int64((seconds * 1000).rounded()) * 1_000_000)
  }

  private func help(for shortest: ShortestTakeover) -> String {
    let setting = view.file(limit.span.file) == nil ? "--failover" : "`controllerTakeover`"
    let raise = "raise \(setting) to \(shortest.text)"
    return shortest.wayOut(for: view.assessment).map { "\(raise), or \($0)" } ?? raise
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
