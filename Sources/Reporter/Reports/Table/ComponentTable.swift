internal import ClusterModel
internal import FaultTolerance
internal import Rules
internal import Syntax

/// The table of components: how many instances there are, how many the control plane needs, and how many
/// it can lose.
struct ComponentTable {
  struct Row {
    let failureClass: FailureClass
    let state: ComponentState
    let title: String
    let canFailOver: Bool
    /// The time that a failover takes; `nil` if none can happen, or if it is unknown.
    let failover: String?
    var learners = 0
    /// Whether this is a separate etcd, such as one for events, whose failover is not modeled.
    var isSecondaryEtcd = false

    /// Whether a failover can happen, and the input does not give its time.
    var lacksTime: Bool { canFailOver && failover == nil && !isSecondaryEtcd }
  }

  let rows: [Row]
  /// The time that an API server may need to leave a dead etcd member, if it lists several.
  let reconnection: String?
  /// Whether a VIP stays on a node whose API server has stopped.
  private let keepsVIP: Bool
  private let hasFailedMachines: Bool
  private let cluster: Cluster
  private let entryPoint: EntryPoint
  private let errors: [Finding]

  init(_ assessment: Assessment, errors: [Finding] = []) {
    self.errors = errors
    self.cluster = assessment.cluster
    entryPoint = assessment.entryPoint
    keepsVIP = !assessment.holdersKeepingVIP.isEmpty

    let times = FailoverTimes(events: assessment.timelineEvents)
    let working = assessment.ofWorkingServices
    let stores = Self.etcdRows(assessment, in: working, times: times)
    rows = stores + Self.otherRows(assessment, in: working, times: times)
    reconnection = times.reconnection
    hasFailedMachines = !working.gone.isEmpty
  }

  /// The paragraph below the table, on how to read the figures and on the known failover times.
  var note: String {
    let hasStackedMember = cluster.etcd.voters.compactMap(\.node).contains(
      where: cluster.isControlPlaneNode)
    var sentences = [
      hasStackedMember
        ? "These figures count processes: a lost node also takes its etcd member with it."
        : "These figures count processes, not machines."
    ]
    if hasFailedMachines { sentences.append("They are for the machines that are still up.") }
    return (sentences + failover.sentences).joined(separator: " ")
  }

  var failover: FailoverWords {
    FailoverWords(rows: rows, cluster: cluster, reconnection: reconnection)
  }

  /// Returns a row for the main etcd, and for each separate one, such as that for events. `working`
  /// is the assessment without the machines and services that are already down.
  private static func etcdRows(
    _ assessment: Assessment, in working: Assessment, times: FailoverTimes
  ) -> [Row] {
    let stores = assessment.etcdStates(in: working).filter { $0.state.total > 0 }
    return stores.map { etcd, state in
      let canFailOver =
        switch state.tolerance {
        case .down, .exact(0), .atMost(0): false
        default: state.up > state.minimum
        }
      let name = stores.count > 1 ? "etcd \(etcd.name ?? "main")" : "etcd"
      let suffix =
        switch assessment.cluster.placement(of: etcd) {
        case .unknown: ""
        case .mixed: " (partly stacked)"
        case let placement: " (\(placement.rawValue))"
        }

      let isMainEtcd = etcd.name == nil
      return Row(
        failureClass: .etcdMember, state: state, title: name + suffix, canFailOver: canFailOver,
        failover: isMainEtcd && canFailOver ? times.durationText(for: .etcdMember) : nil,
        learners: etcd.members.count(where: \.isLearner), isSecondaryEtcd: !isMainEtcd)
    }
  }

  /// Returns the rows for the components other than etcd.
  private static func otherRows(
    _ assessment: Assessment, in working: Assessment, times: FailoverTimes
  ) -> [Row] {
    let components: [(String, FailureClass)] = [
      ("API servers", .apiServer), ("controller manager", .controllerManager),
      ("scheduler", .scheduler), (title(ofBalancersIn: assessment.cluster), .loadBalancer),
    ]
    let hasSharedBalancer = assessment.cluster.balancers.contains { $0.kind != .nodeLocal }
    return components.compactMap { title, failureClass in
      let state = assessment.state(of: failureClass, in: working)
      // A managed load balancer has a row, although it has no instances that can fail.
      let isBalancer = failureClass == .loadBalancer
      guard state.total > 0 || (isBalancer && hasSharedBalancer) else { return nil }

      // If the input mentions a load balancer without a count, a standby cannot be ruled out.
      let mayHaveMore = isBalancer && assessment.entryPoint.isUncounted
      let hasStandby = state.up > 1 && !assessment.cluster.lacksElection(failureClass)
      let canFailOver =
        mayHaveMore
        || (state.canFailOver && hasStandby && !assessment.entryPoint.usesOnlyOne(failureClass))
      return Row(
        failureClass: failureClass, state: state, title: title, canFailOver: canFailOver,
        failover: canFailOver ? times.durationText(for: failureClass) : nil)
    }
  }

  /// The grid, in which the controller manager and the scheduler share a row if their figures agree.
  var grid: ReviewGrid {
    var cells = rows.map(cells)
    if let index = rows.firstIndex(where: { $0.failureClass == .scheduler }), index > 0,
      rows[index - 1].failureClass == .controllerManager,
      Self.canShareRow(cells[index - 1], cells[index])
    {
      cells.remove(at: index)
      cells[index - 1][0] = .init("controller manager, scheduler")
    }
    return ReviewGrid(
      kind: .components, headings: ["Component", "Instances", "Needed", "Can lose"],
      rows: cells.map { .init(cells: $0) })
  }

  /// Returns whether two rows differ only in their titles, and no cell has an explanation.
  private static func canShareRow(_ first: [ReviewGrid.Cell], _ second: [ReviewGrid.Cell]) -> Bool {
    let haveSameFigures = first.dropFirst().map(\.text) == second.dropFirst().map(\.text)
    return haveSameFigures && (first + second).allSatisfy(\.detail.isEmpty)
  }

  /// Returns the cells under "Component", "Instances", "Needed" and "Can lose".
  private func cells(of row: Row) -> [ReviewGrid.Cell] {
    let state = row.state
    // Only a load balancer that is assumed to stay up has a row without instances.
    guard state.total > 0 else {
      let count = cluster.balancers.count { $0.kind != .nodeLocal }
      return [.init(row.title), .init("\(count)"), .init("1"), .init("assumed up")]
    }
    var instances = "\(state.total)"
    if case .amongFound = state.tolerance { instances += " found" }
    if (1..<state.total).contains(state.up) { instances += " (\(state.up) up)" }
    if row.failureClass == .loadBalancer, entryPoint.isUncounted { instances = "unknown" }
    if row.learners > 0 { instances += " + \(Words.counted(row.learners, "learner"))" }

    let tolerance = toleranceCell(of: row)
    let title = titleCell(of: row, looksHealthy: tolerance.tone != .alarm)
    return [title, .init(instances), .init("\(state.minimum)"), tolerance]
  }

  /// Returns the component's name, highlighted for a fault that the figures do not show.
  /// `looksHealthy` is false if the "Can lose" cell is already highlighted.
  private func titleCell(of row: Row, looksHealthy: Bool) -> ReviewGrid.Cell {
    if cluster.lacksElection(row.failureClass) {
      return .init(row.title, detail: "no leader election, so the replicas conflict", .alarm)
    }
    if looksHealthy,
      errors.contains(where: { cluster.component(atFaultIn: $0) == row.failureClass })
    {
      return .init(row.title, detail: "see the error above", .alarm)
    }
    return .init(row.title)
  }

  private func toleranceCell(of row: Row) -> ReviewGrid.Cell {
    let state = row.state
    func count(_ spare: Int, because cause: String? = nil) -> ReviewGrid.Cell {
      .init("\(spare)", detail: cause, spare == 0 ? .alarm : .plain)
    }
    switch state.tolerance {
    case .down(let fault): return .init(fault.text, .alarm)
    case .unknown: return .init("unknown")
    case .atMost(let spare): return spare == 0 ? count(0) : .init(state.tolerance.text)
    case .exact(let spare) where state.needsParticularInstances:
      return count(spare, because: limitation(of: row.failureClass))
    case .exact(let spare), .amongFound(let spare): return count(spare)
    }
  }

  /// Returns the reason why a component can lose fewer instances than it has to spare.
  private func limitation(of component: FailureClass) -> String? {
    switch component {
    case .etcdMember: etcdLimitation
    case .apiServer where keepsVIP: "the VIP stays on a node whose API server has stopped"
    case _ where entryPoint.usesOnlyOne(component): "clients connect to only one of them"
    case .apiServer: "clients or controllers reach only some of them"
    case .loadBalancer: balancerLimitation
    default: "only some of them reach an API server"
    }
  }

  /// The reason why the control plane can lose fewer etcd members than the quorum allows.
  private var etcdLimitation: String {
    let listed = Set(cluster.apiServers.flatMap(\.servers.members)).sorted()
    guard listed.count < cluster.etcd.voters.count else {
      // Together, the API servers list enough members, so the cause is in how clients reach them.
      if entryPoint.usesOnlyOne(.apiServer), cluster.isEtcdAssumedLocal {
        return "clients connect to only one API server, which needs its local member"
      }
      return keepsVIP
        ? "the VIP stays on a node whose etcd member has stopped"
        : "the API servers that clients reach use only some members"
    }

    let names = listed.compactMap { cluster.statedName(of: cluster.etcd.members[$0]) }
    let members =
      names.count == listed.count ? Words.few(names) : Words.counted(listed.count, "member")
    let subject = cluster.apiServers.count == 1 ? "the API server lists" : "the API servers list"
    return "\(subject) only \(members)"
  }

  /// The reason why one load balancer cannot always replace another, if it is known.
  private var balancerLimitation: String? {
    let used = entryPoint.balancers
    if used.count < cluster.balancers.count(where: { $0.kind != .nodeLocal }) {
      return "clients connect to only some of them"
    }
    if used.contains(where: { cluster.apiServers(behind: $0).count < cluster.apiServers.count }) {
      return "not all of them route to every API server"
    }
    let mayKeepVIP = used.contains { balancer in
      guard let reaction = cluster.vrrpCandidate(of: balancer)?.instance.onProxyFailure else {
        return false
      }
      return reaction != .releases
    }
    return mayKeepVIP ? "the VIP stays on a machine whose proxy has stopped" : nil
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

extension EntryPoint {
  /// Returns whether clients use the address of one instance of a component, and so cannot fail over.
  fileprivate func usesOnlyOne(_ component: FailureClass) -> Bool {
    // The one machine is a load balancer if the path has any, and otherwise an API server.
    kind == .oneMachine && component == (balancers.isEmpty ? .apiServer : .loadBalancer)
  }
}

extension ComponentState.Tolerance {
  /// The tolerance as a table cell.
  var text: String {
    switch self {
    case .exact(let count), .amongFound(let count): "\(count)"
    case .atMost(let count): count == 0 ? "0" : "at most \(count)"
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
  fileprivate func lacksElection(_ component: FailureClass) -> Bool {
    componentsWithoutElection.contains { $0.failureClass == component }
  }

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
