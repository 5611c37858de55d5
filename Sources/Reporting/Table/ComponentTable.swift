internal import ClusterModel
internal import FaultTolerance
internal import Rules
internal import Syntax

/// The table of components: how many instances there are, how many the control plane needs, and how long
/// a failover takes.
struct ComponentTable {
  struct Row {
    let failureClass: FailureClass
    let state: ComponentState
    let title: String
    /// `nil` if no failover can happen.
    let failover: Failover?
  }

  /// The event that ends a component's failover.
  struct Failover {
    let kind: TimelineEvent.Kind
    let time: String
    let label: String?
    let isDefault: Bool
    let isKnown: Bool

    var text: String { text(markingDefault: true) }

    func text(markingDefault: Bool) -> String {
      let remarks = [label, isDefault && markingDefault ? "default" : nil].compactMap(\.self)
      return time + (remarks.isEmpty ? "" : " (\(remarks.joined(separator: ", ")))")
    }
  }

  let rows: [Row]
  /// The sentences that say how to read the figures.
  let notes: [String]
  private let cluster: Cluster
  private let entryPoint: EntryPoint
  private let errors: [Finding]

  init(_ assessment: Assessment, errors: [Finding] = []) {
    self.errors = errors
    self.cluster = assessment.cluster
    entryPoint = assessment.entryPoint
    let cluster = assessment.cluster
    let events = assessment.timelineEvents
    /// The events are sorted, so the last one that a power loss causes is the bound.
    func failover(_ kinds: TimelineEvent.Kind..., label: String? = nil) -> Failover? {
      guard
        let event = events.last(where: {
          kinds.contains($0.kind) && $0.triggers.contains(where: \.unless.isEmpty)
        })
      else { return nil }
      return Failover(
        kind: event.kind, time: event.time.spoken ?? "unknown", label: label,
        isDefault: event.isDefault, isKnown: event.time != .unknown)
    }
    let topology =
      ["unknown": "", "mixed": " (partly stacked)"][EtcdFacts(cluster).topology]
      ?? " (\(EtcdFacts(cluster).topology))"
    let hasProxy = events.contains { [.backendDropped, .backendKept].contains($0.kind) }
    let components: [(String, FailureClass, Failover?)] = [
      ("etcd\(topology)", .etcdMember, failover(.etcdElection, .memberDropped)),
      (
        "API servers", .apiServer,
        hasProxy
          ? failover(.backendDropped, .backendKept, .connectionsTimeOut)
          : failover(.vipMoves, label: "VIP")
      ),
      ("controller manager", .controllerManager, failover(.controllerManagerTakeover)),
      ("scheduler", .scheduler, failover(.schedulerTakeover)),
      (Self.title(ofBalancersIn: cluster), .loadBalancer, failover(.vipMoves, label: "VIP")),
    ]
    let working = assessment.ofWorkingServices
    let hasManaged = cluster.balancers.contains { $0.kind != .nodeLocal }
    rows = components.compactMap { title, failureClass, failover in
      let state = assessment.state(of: failureClass, in: working)
      guard state.total > 0 || failureClass == .loadBalancer && hasManaged else { return nil }
      return Row(
        failureClass: failureClass, state: state, title: title,
        failover: state.canFailOver ? failover : nil)
    }
    let cause =
      assessment.holdersKeepingVIP.isEmpty
      ? "some components depend on particular instances of others"
      : "the VIP stays on a node whose API server has stopped"
    let worstCase = "\"Needed\" is the worst case, because \(cause)."
    notes =
      (working.gone.isEmpty ? [] : ["The figures are for the machines that are still up."])
      + (rows.contains(where: \.state.needsParticularInstances) ? [worstCase] : [])
  }

  /// Whether every known time follows from defaults, which the page then says only once.
  var hasOnlyDefaultTimes: Bool {
    let known = rows.compactMap(\.failover).filter { $0.isKnown && $0.kind != .memberDropped }
    return !known.isEmpty && known.allSatisfy(\.isDefault)
  }

  /// The grid, in which the controller manager and the scheduler share a row if their figures agree.
  var grid: ReviewGrid {
    var cells = rows.map(cells)
    if let index = rows.firstIndex(where: { $0.failureClass == .scheduler }), index > 0,
      rows[index - 1].failureClass == .controllerManager,
      cells[index - 1].dropFirst().map(\.text) == cells[index].dropFirst().map(\.text),
      (cells[index - 1] + cells[index]).allSatisfy({ $0.detail.isEmpty })
    {
      cells.remove(at: index)
      cells[index - 1][0] = .init("controller manager, scheduler")
    }
    return ReviewGrid(
      kind: .components, headings: ["Component", "Instances", "Needed", "Can lose", "Failover"],
      rows: cells.map { .init(cells: $0) })
  }

  private func cells(of row: Row) -> [ReviewGrid.Cell] {
    let state = row.state
    let none = ReviewGrid.Cell("–")
    guard state.total > 0 else {
      let count = cluster.balancers.count { $0.kind != .nodeLocal }
      return [.init(row.title), .init("\(count)"), none, .init("assumed up"), none]
    }
    let members = row.failureClass == .etcdMember ? cluster.etcdClusters.flatMap(\.members) : []
    let learners = members.count(where: \.isLearner)
    var instances = "\(state.total)"
    if case .amongFound = state.tolerance { instances += " found" }
    if (1..<state.total).contains(state.up) { instances += " (\(state.up) up)" }
    if row.failureClass == .loadBalancer, entryPoint.isUncounted { instances = "unknown" }
    if learners > 0 { instances += " + \(Words.counted(learners, "learner"))" }
    var figures: [ReviewGrid.Cell] =
      switch state.tolerance {
      case .down(let fault): [none, .init("down", detail: fault.text, .alarm)]
      case .unknown: [none, .init("unknown")]
      case .exact(let spare), .atMost(let spare), .amongFound(let spare):
        [
          .init("\(state.up - spare)"),
          spare == 0 ? .init("none", .alarm) : .init(state.tolerance.text),
        ]
      }
    figures.append(failoverCell(of: row))
    let looksHealthy = !figures.contains { $0.tone == .alarm }
    let hasError = errors.contains { cluster.component(atFaultIn: $0) == row.failureClass }
    let title: ReviewGrid.Cell =
      looksHealthy && hasError ? .init(row.title, detail: "has an error", .alarm) : .init(row.title)
    return [title, .init(instances)] + figures
  }

  private func failoverCell(of row: Row) -> ReviewGrid.Cell {
    let invocations = Component.electing.filter { $0.failureClass == row.failureClass }
      .flatMap(cluster.invocations)
    if row.state.up > 1, invocations.contains(where: { LeaderElection($0).elect.value == false }) {
      return .init("no election", detail: "replicas conflict", .alarm)
    }
    guard let failover = row.failover, failover.isKnown else { return .init("–") }
    return .init(
      failover.text(markingDefault: !hasOnlyDefaultTimes)
        + (failover.kind == .memberDropped ? " to drop a dead member" : ""))
  }

  private static func title(ofBalancersIn cluster: Cluster) -> String {
    let shared = cluster.balancers.filter { $0.kind != .nodeLocal }
    let noun = Words.noun("load balancer", for: shared.count)
    if !shared.contains(where: \.kind.isSelfHosted) { return "managed \(noun)" }
    let vips = shared.compactMap(\.vip?.value).uniqued
    return (shared.allSatisfy { $0.kind == .kubeVIP } ? "kube-vip" : noun)
      + (vips.count == 1 ? " (VIP \(vips[0]))" : "")
  }

  private static func machineAndDomainRows(_ assessment: Assessment) -> [ToleranceRow] {
    let classes =
      [FailureClass.machine] + assessment.cluster.levelsWidestFirst.map(FailureClass.domain)
    return classes.compactMap { assessment.tolerance(of: .controlPlane, against: $0) }
  }

  /// Returns the fewest machines or failure domains whose loss causes an outage. In a tie, machines come first.
  static func smallestOutage(_ assessment: Assessment) -> [Element]? {
    machineAndDomainRows(assessment).compactMap(\.figures?.weakestCut).min { $0.count < $1.count }
  }
}

extension ComponentState.Tolerance {
  /// The tolerance as a table cell.
  var text: String {
    switch self {
    case .exact(let count), .amongFound(let count): "\(count)"
    case .atMost(let count): "≤ \(count)"
    case .unknown: "unknown"
    case .down: "down"
    }
  }
}

extension ComponentState.Fault {
  fileprivate var text: String {
    switch self {
    case .willNotStart: "will not start"
    case .notRunning: "not running"
    case .noQuorum: "no quorum"
    case .rejectsWrites: "rejects writes"
    case .cannotReachEtcd: "cannot reach etcd"
    case .noRouteToAPI: "no route to the API"
    case .lostDependency(let dependency): dependency.failure
    }
  }
}

extension Cluster {
  /// Returns the component that a finding is about: the one whose flag it marks, or else that of its category.
  fileprivate func component(atFaultIn finding: Finding) -> FailureClass? {
    let owner = flagSets.first { set in
      set.flags.contains { $0.nameSpan.union($0.valueSpan).overlaps(finding.span) }
    }
    let byCategory: [Category: FailureClass] = [
      .quorum: .etcdMember, .etcdTiming: .etcdMember, .etcdEndpoints: .apiServer,
      .apiServer: .apiServer, .pki: .apiServer, .loadBalancer: .loadBalancer,
    ]
    return owner?.component.failureClass ?? byCategory[finding.category]
  }
}
