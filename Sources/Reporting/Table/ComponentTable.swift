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
  /// The sentences that say how to read the figures.
  let notes: [String]
  /// The time that an API server may need to leave a dead etcd member, if it lists several.
  let reconnection: String?
  /// Whether a VIP stays on a node whose API server has stopped.
  private let keepsVIP: Bool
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
    notes = [
      stores.first?.failover == nil ? nil : times.etcdNote,
      working.gone.isEmpty ? nil : "The figures are for the machines that are still up.",
    ].compactMap(\.self)
  }

  private static func etcdRows(
    _ assessment: Assessment, in working: Assessment, times: FailoverTimes
  ) -> [Row] {
    let stores = assessment.etcdStates(in: working).filter { $0.state.total > 0 }
    return stores.map { etcd, state in
      // etcd elects a leader even if the API servers or the clients depend on one member.
      let canFailOver = if case .down = state.tolerance { false } else { state.up > state.minimum }
      let topology = assessment.cluster.placement(of: etcd).rawValue
      let suffix = ["unknown": "", "mixed": " (partly stacked)"][topology] ?? " (\(topology))"
      return Row(
        failureClass: .etcdMember, state: state,
        title: (stores.count > 1 ? "etcd \(etcd.name ?? "main")" : "etcd") + suffix,
        canFailOver: canFailOver,
        failover: etcd.name == nil && canFailOver ? times.time(of: .etcdMember) : nil,
        learners: etcd.members.count(where: \.isLearner), isSecondaryEtcd: etcd.name != nil)
    }
  }

  private static func otherRows(
    _ assessment: Assessment, in working: Assessment, times: FailoverTimes
  ) -> [Row] {
    let components: [(String, FailureClass)] = [
      ("API servers", .apiServer), ("controller manager", .controllerManager),
      ("scheduler", .scheduler), (title(ofBalancersIn: assessment.cluster), .loadBalancer),
    ]
    let hasManaged = assessment.cluster.balancers.contains { $0.kind != .nodeLocal }
    return components.compactMap { title, failureClass in
      let state = assessment.state(of: failureClass, in: working)
      guard state.total > 0 || failureClass == .loadBalancer && hasManaged else { return nil }
      let mayHaveMore = failureClass == .loadBalancer && assessment.entryPoint.isUncounted
      let canFailOver =
        mayHaveMore
        || state.canFailOver && state.up > 1 && !assessment.entryPoint.bypasses(failureClass)
      return Row(
        failureClass: failureClass, state: state, title: title, canFailOver: canFailOver,
        failover: canFailOver ? times.time(of: failureClass) : nil)
    }
  }

  /// The failover times that the page lacks, as a phrase for its reviewer.
  var missingTimes: String? {
    let nouns = rows.filter(\.lacksTime).map { "the " + Words.plural(of: $0.failureClass) }.uniqued
    guard !nouns.isEmpty else { return nil }

    let subject = "the failover \(Words.noun("time", for: nouns.count)) of \(Words.listed(nouns))"
    let verb = nouns.count == 1 ? "depends" : "depend"
    let source = neededForTimes ?? (isManaged ? "the managed load balancer" : nil)
    return subject
      + (source.map { ", which \(verb) on \($0)" } ?? ", which the config does not determine")
  }

  /// The sentence that tells the page's author how to get those times.
  var hintOnMissingTimes: String? {
    neededForTimes.map {
      "for the other failover times, "
        + (cluster.formats == [.haplan] ? "list \($0) under `sources`" : "also pass \($0)")
    }
  }

  private var isManaged: Bool {
    let shared = cluster.balancers.filter { $0.kind != .nodeLocal }
    return !shared.isEmpty && !shared.contains(where: \.kind.isSelfHosted)
  }

  /// The inputs that would give the missing failover times.
  private var neededForTimes: String? {
    let inputs = rows.filter(\.lacksTime).compactMap { row -> String? in
      guard [.apiServer, .loadBalancer].contains(row.failureClass) else {
        return "the \(row.failureClass == .etcdMember ? "etcd" : "leader election") flags"
      }
      let formats: [FormatName] =
        row.failureClass == .apiServer ? [.haproxy, .nginx] : [.keepalived]
      return isManaged || formats.contains(where: cluster.formats.contains)
        ? nil : "the load balancers' config"
    }
    return inputs.isEmpty ? nil : Words.listed(inputs.uniqued)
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
    var instances = "\(state.total)"
    if case .amongFound = state.tolerance { instances += " found" }
    if (1..<state.total).contains(state.up) { instances += " (\(state.up) up)" }
    if row.failureClass == .loadBalancer, entryPoint.isUncounted { instances = "unknown" }
    if row.learners > 0 { instances += " + \(Words.counted(row.learners, "learner"))" }
    let figures = [.init("\(state.minimum)"), toleranceCell(of: row), failoverCell(of: row)]
    return [
      titleCell(of: row, looksHealthy: !figures.contains { $0.tone == .alarm }), .init(instances),
    ]
      + figures
  }

  /// Whether the API servers need particular etcd members, which is not etcd's fault.
  private var isEtcdUnderused: Bool {
    rows.contains { $0.failureClass == .etcdMember && $0.state.needsParticularInstances }
  }

  private func titleCell(of row: Row, looksHealthy: Bool) -> ReviewGrid.Cell {
    if row.failureClass == .apiServer, isEtcdUnderused {
      let used = Set(cluster.apiServers.flatMap(\.servers.members)).count
      let total = cluster.etcd.voters.count
      if used < total {
        return .init(row.title, detail: "use only \(used) of \(total) etcd members", .alarm)
      }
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
      spare == 0 ? .init("none", detail: cause, .alarm) : .init("\(spare)", detail: cause)
    }
    switch state.tolerance {
    case .down(let fault): return .init(fault.text, .alarm)
    case .unknown: return .init("unknown")
    case .atMost(let spare): return spare == 0 ? count(0) : .init(state.tolerance.text)
    case .exact where row.failureClass == .etcdMember && isEtcdUnderused:
      return count(state.up - state.minimum)
    case .exact(let spare) where state.needsParticularInstances:
      return count(spare, because: limitation(of: row.failureClass))
    case .exact(let spare), .amongFound(let spare): return count(spare)
    }
  }

  /// Returns the reason why a component can lose fewer instances than it has to spare.
  private func limitation(of component: FailureClass) -> String? {
    switch component {
    case .etcdMember: nil
    case .apiServer where keepsVIP: "the VIP stays on a node whose API server has stopped"
    case _ where entryPoint.bypasses(component): "clients connect to only one of them"
    case .apiServer: "clients or controllers reach only some of them"
    case .loadBalancer: balancerLimitation
    default: "only some of them reach an API server"
    }
  }

  private var balancerLimitation: String? {
    let used = entryPoint.balancers
    if used.count < cluster.balancers.count(where: { $0.kind != .nodeLocal }) {
      return "clients connect to only some of them"
    }
    if used.contains(where: { cluster.apiServers(behind: $0).count < cluster.apiServers.count }) {
      return "not all of them route to every API server"
    }
    let mayKeepVIP = used.contains {
      (cluster.vrrpHold(of: $0)?.onProxyFailure ?? .givesUp) != .givesUp
    }
    return mayKeepVIP ? "the VIP stays on a machine whose proxy has stopped" : nil
  }

  private func failoverCell(of row: Row) -> ReviewGrid.Cell {
    let invocations = Component.electing.filter { $0.failureClass == row.failureClass }
      .flatMap(cluster.invocations)
    if row.state.up > 1, invocations.contains(where: { LeaderElection($0).elect.value == false }) {
      return .init("no election", detail: "replicas conflict", .alarm)
    }
    guard row.canFailOver else { return .init("–") }
    return .init(row.isSecondaryEtcd ? "not modeled" : row.failover ?? "")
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
  fileprivate func bypasses(_ component: FailureClass) -> Bool {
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
