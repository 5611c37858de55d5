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
    guard view.cluster.allowsRetiming else {
      addCauses(to: &violation, given: .keep)
      return addHelpForManagedTimings(to: &violation)
    }

    let choice = view.failover.leaseChoice(within: limit.value)
    addCauses(to: &violation, given: choice)

    switch choice {
    case .keep, .unknown: violation.help = Self.unresolvedEtcdHelp
    case .impossible(let shortest):
      violation.notes.append(shortest.reason)
      if view.failover.awaitsLongerLists {
        violation.notes.append("this assumes that --etcd-servers is corrected to list every member")
      }
      let wayOut = WayOut(toMeet: limit.value, in: view.failover)
      violation.notes +=
        (wayOut?.retiming?.timings).flatMap(effectOfShorterDeadline).map { [$0] } ?? []
      violation.help = help(for: shortest, or: wayOut)
    case .set(let timings, _):
      let retiming = LeaseFix(setting: timings, on: slow, in: view)
      violation.help = retiming.help
      violation.fix = retiming.fix
      violation.notes += unseenComponentNotes + tradeOffs(of: timings)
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
    var notes = [
      view.failover.reasonForLongLease(in: timings, of: slow), effectOfShorterDeadline(in: timings),
    ].compactMap(\.self)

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

  /// Returns the installer's own effect of a lost lease, if new timings make that more likely.
  private func effectOfShorterDeadline(in timings: LeaseTimings) -> String? {
    let shortensDeadline = electors.contains {
      ($0.election.renewDeadline.value ?? 0) > timings.renewDeadline
    }
    return shortensDeadline ? view.cluster.managingTool?.effectOfLostLease : nil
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

  // MARK: Help

  private func instruction(raisingLimitTo text: String) -> String {
    let setting = view.file(limit.span.file) == nil ? "--failover" : "`controllerTakeover`"
    return "raise \(setting) to \(text)"
  }

  /// Returns the two ways out of an impossible limit, each of which is enough: other changes, or a longer limit.
  private func help(for shortest: ShortestTakeover, or wayOut: WayOut?) -> String {
    var raise = instruction(raisingLimitTo: shortest.text)
    if case .set(let timings, _) = view.failover.leaseChoice(within: shortest.limit) {
      raise += " and set \(timings.phrase)"
    }
    return wayOut.map { "\($0.text); or else \(raise)" } ?? raise
  }

  /// Advises the limit that the current timings meet.
  private func addHelpForManagedTimings(to violation: inout Violation) {
    let seconds = slow.compactMap { view.assessment.takeover(of: $0).latestSeconds }.max() ?? 0
    let leases = slow.map { component in
      let lease = view.cluster.defaultLeaseTimings(of: component).lease / LeaseTimings.second
      return "\(lease)s for \(component.program)"
    }
    violation.notes.append(
      "OpenShift's operators manage the lease timings, and set a lease of \(Words.listed(leases))")
    violation.help = instruction(raisingLimitTo: "\(view.assessment.takeoverDigits(seconds))s")
  }
}
