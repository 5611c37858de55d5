package import ClusterModel
internal import Syntax

/// A table of the failures that a design review covers, with the status of each service after each.
package struct FailureMatrix {
  /// A group of services.
  package enum Column: Sendable {
    case writes, controllers, heartbeats
    /// These replace `writes` or `controllers` if that column has a service that is down.
    case quorum, scheduling, reconciliation

    /// The services in the column.
    package var services: [Service] {
      switch self {
      case .writes: [.apiWrite]
      case .controllers: [.scheduling, .reconciliation]
      case .heartbeats: [.nodeHeartbeats]
      case .quorum: [.etcdQuorum]
      case .scheduling: [.scheduling]
      case .reconciliation: [.reconciliation]
      }
    }

    /// Whether the column's components elect a leader.
    package var electsLeader: Bool { [.controllers, .scheduling, .reconciliation].contains(self) }
  }

  /// The failure that a row describes.
  package enum Failure: Sendable {
    /// Any combination of this many elements of a group.
    case any(Int, of: ReviewGroup)
    /// Any one of these elements, which all have the same outcome and the same contents.
    case each([Element], contents: [ReviewGroup.Count])
    /// One machine of a kind is drained, and any other one fails.
    case maintenance(ReviewGroup.Kind)
    /// All of these failures at the same time.
    case together([Requirements.Failures])
  }

  /// One failure and its effect on the services.
  package struct Row: Sendable {
    /// The failure that the row describes.
    package internal(set) var failure: Failure
    /// The outcome for each of the matrix's columns.
    package let outcomes: [Column: MatrixOutcome]
    /// Whether controllers and schedulers stay up, but may have to elect a new leader.
    package let movesLeader: Bool
    /// Whether writes stay up after the VIP moves to another load balancer.
    package let movesVIP: Bool
    /// The additional failures that are tolerated; empty if the service is down or that is unknown.
    package let left: [ReviewGroup.Count]
  }

  /// The most failure domains that get individual rows. A larger level gets rows by count.
  package static let maxDomainRows = 12

  let assessment: Assessment
  let groups: [ReviewGroup]
  /// The load balancers that can fail; `nil` if there are none or the list may be incomplete.
  let balancers: ReviewGroup?
  /// The columns of the services that are not down already.
  package let columns: [Column]
  /// The rows; empty unless the control plane is known to be up.
  package internal(set) var rows: [Row] = []
  private let isTakeoverKnown: Bool

  var cluster: Cluster { assessment.cluster }
  /// All machines, or the only group of nodes if there is just one.
  private var all: ReviewGroup {
    groups.count == 1
      ? groups[0] : ReviewGroup(kind: .machine, elements: assessment.elements(of: .machine))
  }

  package init(_ assessment: Assessment) {
    self.assessment = assessment
    let writes: [Column] = assessment.cluster.datastoreName == nil ? [.writes, .quorum] : [.writes]
    columns = [writes, [.controllers, .scheduling, .reconciliation], [.heartbeats]].compactMap {
      $0.first { !$0.services.contains(where: assessment.excludedServices.contains) }
    }
    groups = ReviewGroup.machines(of: assessment.cluster, without: assessment.gone)
    let balancers = assessment.elements(of: .loadBalancer)
    self.balancers =
      !assessment.entryPoint.isComplete || balancers.isEmpty
      ? nil : ReviewGroup(kind: .balancer, elements: balancers)
    isTakeoverKnown = [Component.controllerManager, .scheduler].contains {
      assessment.takeover(of: $0).latestSeconds != nil
    }
    guard !columns.isEmpty, assessment.status(of: .controlPlane) == .works else { return }
    addMachines()
    if let balancers = self.balancers, columns != [.quorum] {
      addCounts(of: balancers, movesLeader: false)
    }
    for level in cluster.levels { addDomains(of: level) }
    addDependencies()
    addMaintenance()
    addRequirements()
  }

  /// Returns a row. Set `movesLeader` if the failure may include the active controller manager or
  /// scheduler.
  func row(
    _ failure: Failure, movesLeader: Bool = true, movesVIP: Bool = false,
    left: [ReviewGroup.Count], _ outcome: (Service) -> MatrixOutcome
  ) -> Row {
    var outcomes: [Column: MatrixOutcome] = [:]
    for column in columns {
      outcomes[column] = column.services.map(outcome).max { $0.rawValue < $1.rawValue } ?? .unknown
    }
    return Row(
      failure: failure, outcomes: outcomes,
      movesLeader: movesLeader && isTakeoverKnown
        && outcomes.contains { $0.electsLeader && $1 == .works },
      movesVIP: movesVIP && outcomes[.writes] == .works, left: left)
  }

  /// A number of elements that fail together, and the elements to choose them from.
  package typealias Choice = (count: Int, among: [Element])

  /// Returns the choices that together make up the scenarios of a row.
  package func choices(for failure: Failure) -> [Choice] {
    switch failure {
    case .any(let count, let group): [(count, group.elements)]
    case .each(let elements, _): [(1, elements)]
    case .maintenance: [(2, all.elements)]
    case .together(let failures):
      failures.map { ($0.count, assessment.elements(of: $0.failureClass)) }
    }
  }

  // MARK: Machines

  private mutating func addMachines() {
    guard groups.count > 1 else {
      if let group = groups.first { addCounts(of: group, movesLeader: true) }
      return
    }
    // Add a row for any machine first, then rows for each kind that tolerates more.
    let survived = min(
      assessment.figures(of: .controlPlane, among: all.elements)?.guaranteed ?? 0,
      assessment.knownBalancersTolerance(against: .machine) ?? 0)
    if survived > 0 { addCount(survived, of: all, movesLeader: true) }
    for group in groups {
      addCounts(of: group, movesLeader: group.kind == .controlPlaneNode, beyond: survived)
    }
  }

  /// Adds rows for the most failures that a group tolerates, and for one more. If the group has a
  /// single point of failure, its elements are listed by name.
  private mutating func addCounts(
    of group: ReviewGroup, movesLeader: Bool, beyond known: Int = 0
  ) {
    let total = group.elements.count
    let guaranteed = Set(
      columns.flatMap(\.services).compactMap { service -> Int? in
        let figures = assessment.figures(of: service, among: group.elements)
        return figures?.weakestCut == nil ? nil : figures?.guaranteed
      })
    var counts = Set(guaranteed.flatMap { [$0, $0 + 1] })
    if guaranteed.isEmpty { counts = [total] }
    counts.formIntersection((known + 1)...max(known + 1, total))
    for count in counts.sorted().prefix(4) where count <= total {
      if count == 1, guaranteed.contains(0), total > 1 {
        addElementRows(of: group.elements.map { ($0, contents: [], movesLeader) })
      } else {
        addCount(count, of: group, movesLeader: movesLeader)
      }
    }
  }

  private mutating func addCount(_ count: Int, of group: ReviewGroup, movesLeader: Bool) {
    rows.append(
      row(
        .any(count, of: group), movesLeader: movesLeader,
        movesVIP: group.kind == .balancer && assessment.entryPoint.kind == .sharedAddress,
        left: left(after: count, of: group)
      ) { MatrixOutcome(assessment.figures(of: $0, among: group.elements), after: count) })
  }

  private func left(after count: Int, of group: ReviewGroup) -> [ReviewGroup.Count] {
    guard let figures = assessment.figures(of: .controlPlane, among: group.elements),
      figures.weakestCut != nil, count <= figures.guaranteed
    else { return [] }
    return [.init(kind: group.kind, count: figures.guaranteed - count)]
  }

  /// Adds a row for each worker and dependency whose loss takes a service down. A dependency that expires
  /// fails on its date, and has no row here.
  private mutating func addDependencies() {
    let lasting = cluster.dependencies.filter { $0.expires == nil }.map(\.element)
    for element in assessment.workers + lasting
    where assessment.afterFailing([element])[.controlPlane] == .down {
      addElementRows(of: [(element, contents: [], movesLeader: false)])
    }
  }

  // MARK: Maintenance and requirements

  /// Adds the row for one failure while another machine is in maintenance.
  private mutating func addMaintenance() {
    let all = all
    guard let figures = assessment.figures(of: .controlPlane, among: all.elements),
      figures.guaranteed > 0, figures.weakestCut != nil
    else { return }
    rows.append(
      row(.maintenance(all.kind), left: left(after: 2, of: all)) {
        MatrixOutcome(assessment.figures(of: $0, among: all.elements), after: 2)
      })
  }

  /// Adds a row for each requirement that combines several classes.
  private mutating func addRequirements() {
    for failures in cluster.combinedFailures {
      rows.append(
        row(.together(failures), left: left(after: failures)) {
          MatrixOutcome(assessment.survives(failures, service: $0))
        })
    }
  }

  /// Returns the number of additional machines that can fail after these failures.
  private func left(after failures: [Requirements.Failures]) -> [ReviewGroup.Count] {
    let all = all
    guard let className = all.elements.first?.failureClass.name else { return [] }
    func survives(_ count: Int) -> Bool {
      let more = Requirements.Failures(className: className, count: count)
      return assessment.survives(failures.adding(more), service: .controlPlane) == .survives
    }
    guard survives(0), let count = (0..<all.elements.count).first(where: { !survives($0 + 1) })
    else { return [] }
    return [.init(kind: all.kind, count: count)]
  }
}

extension Cluster {
  /// The distinct requirements that combine failures of several classes.
  package var combinedFailures: [[Requirements.Failures]] {
    (stated.requirements?.survive ?? []).map(\.failures).filter { $0.count > 1 }.uniqued
  }
}

extension [Requirements.Failures] {
  /// Returns the failures with `more` added to the count of its class.
  func adding(_ more: Requirements.Failures) -> [Requirements.Failures] {
    let others = filter { $0.className != more.className }
    let count = filter { $0.className == more.className }.reduce(more.count) { $0 + $1.count }
    return count > 0 ? others + [.init(className: more.className, count: count)] : others
  }
}
