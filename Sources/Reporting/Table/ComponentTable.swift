internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The table of components: how many instances there are, how many the control plane needs, and how long
/// a failover takes.
struct ComponentTable {
  struct Row {
    let failureClass: FailureClass
    let state: ComponentState
    /// One cell for each of `headings`. If the component is down, the last one has the reason.
    let cells: [String]
    /// Whether the loss of one instance can cause an outage.
    let isFatal: Bool
    /// `nil` if no failover can happen.
    let failover: Failover?
  }

  /// The event that ends a component's failover.
  struct Failover {
    let kind: TimelineEvent.Kind
    let time: String
    let remarks: [String]

    var text: String { time + (remarks.isEmpty ? "" : " (\(remarks.joined(separator: ", ")))") }
  }

  static let headings = ["Component", "Instances", "Needed", "Can lose", "Failover"]
  /// The start of the totals. The checksum finds their line by it, so it must not change.
  static let machinesTitle = "Whole machines"

  private static let worstCaseNote =
    "\"Needed\" is the worst case, because some components depend on particular instances of others."

  let rows: [Row]
  /// The sentences on whole machines, failure domains and the smallest outage.
  let totals: [String]

  init(_ assessment: Assessment) {
    let cluster = assessment.cluster
    let events = assessment.timelineEvents
    /// The events are sorted, so the last one that a power loss causes is the bound.
    func failover(_ kinds: TimelineEvent.Kind..., label: String? = nil) -> Failover? {
      guard
        let event = events.last(where: {
          kinds.contains($0.kind) && $0.triggers.contains(where: \.unless.isEmpty)
        })
      else { return nil }
      let remarks = [label, event.isDefault ? "default" : nil].compactMap(\.self)
      return Failover(kind: event.kind, time: event.time.spoken ?? "unknown", remarks: remarks)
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
      ("load balancers", .loadBalancer, failover(.vipMoves, label: "VIP")),
    ]
    let working = assessment.ofWorkingServices
    rows = components.compactMap {
      Self.row($0, $1, state: assessment.state(of: $1, in: working), failover: $2, cluster)
    }
    totals =
      Self.scope(of: working) + Self.totals(working)
      + (rows.contains(where: \.state.needsParticularInstances) ? [Self.worstCaseNote] : [])
  }

  private static func row(
    _ title: String, _ failureClass: FailureClass, state: ComponentState, failover: Failover?,
    _ cluster: Cluster
  ) -> Row? {
    let failover = state.canFailOver ? failover : nil
    let time = failover?.text ?? "–"
    func row(_ cells: String..., isFatal: Bool = false) -> Row {
      Row(
        failureClass: failureClass, state: state, cells: [title] + cells, isFatal: isFatal,
        failover: failover)
    }
    guard state.total > 0 else {
      let managed =
        failureClass == .loadBalancer ? cluster.balancers.count { $0.kind != .nodeLocal } : 0
      return managed == 0 ? nil : row("\(managed)", "–", "assumed up", "–")
    }
    let members = failureClass == .etcdMember ? cluster.etcdClusters.flatMap(\.members) : []
    let learners = members.count(where: \.isLearner)
    var instances = "\(state.total)"
    if case .amongFound = state.tolerance { instances += " found" }
    if (1..<state.total).contains(state.up) { instances += " (\(state.up) up)" }
    if learners > 0 { instances += " + \(Words.counted(learners, "learner"))" }
    switch state.tolerance {
    case .down(let fault): return row(instances, "–", "down", "(\(fault.text))", isFatal: true)
    case .unknown: return row(instances, "–", "unknown", time)
    case .exact(let spare), .atMost(let spare), .amongFound(let spare):
      return row(
        instances, "\(state.up - spare)", spare == 0 ? "none" : state.tolerance.text,
        time, isFatal: spare == 0)
    }
  }

  /// Returns the sentences that say what the figures of a faulty cluster cover.
  private static func scope(of working: Assessment) -> [String] {
    let down = working.excludedServices.map(\.spoken)
    guard !working.workingServices.isEmpty else {
      return ["Every service is down, so the figures apply only once the cause is fixed."]
    }
    guard !down.isEmpty else {
      return working.gone.isEmpty ? [] : ["These figures are for the machines that are still up."]
    }
    let up = Words.listed(working.workingServices.map(\.spoken))
    return ["Already down: \(Words.listed(down)). The rest of this table covers only \(up)."]
  }

  private static func totals(_ assessment: Assessment) -> [String] {
    guard !assessment.workingServices.isEmpty else { return [] }
    if let reason = assessment.status(of: .controlPlane).reason {
      return ["The fault tolerance is unknown: \(reason)."]
    }
    let sentences = machineAndDomainRows(assessment).map { row in
      let title =
        row.failureClass == .machine
        ? machinesTitle : Words.plural(of: row.failureClass).capitalizedFirst
      guard let figures = row.figures, figures.weakestCut != nil || !row.isUpperBound else {
        return "\(title): unknown."
      }
      guard figures.weakestCut != nil else { return "\(title): any." }
      return
        "\(title): \(figures.guaranteed == 0 ? "none" : "\(row.isUpperBound ? "at most" : "any") \(figures.guaranteed)")."
    }
    guard let outage = smallestOutage(assessment) else { return sentences }
    let names = outage.map(Words.spoken).joined(separator: " plus ")
    return sentences + ["Losing \(names) is enough for an outage."]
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
