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

  private static let unresolvedEtcdHelp =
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
      guard let wayOut else { return violation.help = instruction(raisingLimitTo: shortest) }
      add(wayOut, insteadOf: shortest, to: &violation)
    case .set(let timings, _) where isLeaseDeclared:
      violation.help =
        "set \(timings.phrase) in the file that sets the lease now, and then update `flags` in .haplan.yaml"
      violation.notes += tradeOffs(of: timings)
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

  /// Whether `.haplan.yaml` states a slow component's lease. Its real place is then one that haplan cannot read.
  private var isLeaseDeclared: Bool {
    view.cluster.stated.declaration?.flags.contains { set in
      slow.contains(set.component) && set.flag(DecidingSetting.lease.flag) != nil
    } == true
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
    return shortensDeadline ? view.cluster.manager.effectOfLostLease : nil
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
    if waits.contains(where: \.isCoordinated) {
      violation.notes.append(TakeoverWaits.reasonOfCoordination)
    }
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

  private func instruction(raisingLimitTo shortest: ShortestTakeover) -> String {
    let raise = instruction(raisingLimitTo: shortest.text)
    guard case .set(let timings, _) = view.failover.leaseChoice(within: shortest.limit) else {
      return raise
    }
    return "\(raise) and set \(timings.phrase)"
  }

  /// Lists the changes that an impossible limit needs, and offers the first that is a setting as the fix. The lease
  /// timings become the fix once the others are made, because a leader would keep restarting until then.
  private func add(
    _ wayOut: WayOut, insteadOf shortest: ShortestTakeover, to violation: inout Violation
  ) {
    func item(for step: WayOut.Step, hasFix: Bool) -> Checklist.Item {
      var settings = FlagPlacement(step.flags, on: step.components, in: view).configLines
      if settings.isEmpty, !step.flags.isEmpty {
        settings = [ConfigLines(setting: step.flags, on: step.components)]
      }
      return Checklist.Item(imperative: step.imperative, settings: settings, hasFix: hasFix)
    }

    let prerequisites = wayOut.prerequisites.map { (step: $0, fix: fix(for: $0)) }
    var items = prerequisites.map { item(for: $0.step, hasFix: $0.fix != nil) }
    if let step = wayOut.retimingStep, let (timings, components) = wayOut.retiming {
      items.append(
        item(for: step, hasFix: LeaseFix(setting: timings, on: components, in: view).fix != nil))
    }

    let checklist = Checklist(
      introduction:
        "lease timings alone reach \(shortest.text). For \(GoDuration.format(limit.value)), make "
        + (items.count == 1 ? "this change" : "all of these changes"),
      items: items, alternative: instruction(raisingLimitTo: shortest))
    (violation.help, violation.checklist) = (checklist.text, checklist)

    let fixable = prerequisites.filter { $0.fix != nil }
    violation.fix = fixable.first?.fix
    violation.fixRisk =
      fixable.isEmpty ? nil : fixable.compactMap(\.step.risk).joined(separator: "; ")
  }

  private func fix(for step: WayOut.Step) -> Fix? {
    guard step.risk != nil,
      let changes = FlagPlacement(step.flags, on: step.components, in: view).changes
    else { return nil }

    var fix = Fix(step.imperative, safety: .unsafe, changes)
    fix.isPrerequisite = true
    return fix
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
