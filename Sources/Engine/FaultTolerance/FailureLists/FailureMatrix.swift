package import ClusterModel
internal import Syntax

/// The rows of a `FailureList` with the status of each service, and the failures that can still follow.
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

  /// One failure and its effect on the services.
  package struct Row: Sendable {
    package let listed: FailureList.Row
    /// The loss that the row stands for.
    package var failure: ReviewedFailure { listed.failure }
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

  package let list: FailureList
  /// The columns of the services that are not down already.
  package let columns: [Column]

  private var assessment: Assessment { list.assessment }
  private var groups: [ReviewGroup] {
    ReviewGroup.machines(of: assessment.cluster, without: assessment.gone)
  }

  package init(_ assessment: Assessment) {
    list = FailureList(working: assessment)
    let writes: [Column] = assessment.cluster.datastoreName == nil ? [.writes, .quorum] : [.writes]
    columns = [writes, [.controllers, .scheduling, .reconciliation], [.heartbeats]].compactMap {
      $0.first { !$0.services.contains(where: assessment.excludedServices.contains) }
    }
  }

  /// The rows; empty unless the control plane is known to be up.
  package var rows: [Row] {
    guard !columns.isEmpty, assessment.status(of: .controlPlane) == .works else { return [] }
    let domains = assessment.cluster.levelsWidestFirst.flatMap(domainRows)
    return (domains + list.singles(of: .machine) + list.harmfulComponents + list.multiples).map(row)
  }

  /// Returns the single failures of a level, and the fewest that cause an outage.
  private func domainRows(of level: String) -> [FailureList.Row] {
    let isShort = assessment.elements(of: .domain(level)).count <= Self.maxDomainRows
    let fatal = list.figures(of: .domain(level))?.weakestCut?.count ?? 0
    return (isShort ? list.singles(of: .domain(level)) : list.summary(of: .domain(level)))
      + list.rows(fatal > 1 ? [.any(fatal, .domain(level))] : [])
  }

  private func row(_ listed: FailureList.Row) -> Row {
    var outcomes: [Column: MatrixOutcome] = [:]
    for column in columns {
      outcomes[column] = column.services.compactMap { listed.effect.outcomes[$0] }
        .max { $0.rawValue < $1.rawValue }
    }

    let kinds = lostKinds(in: listed.failure)
    let isTakeoverKnown = Component.electing.contains {
      assessment.takeover(of: $0).latestSeconds != nil
    }
    return Row(
      listed: listed, outcomes: outcomes,
      movesLeader: kinds.contains(.controlPlaneNode) && isTakeoverKnown
        && outcomes.contains { $0.electsLeader && $1 == .works },
      movesVIP: kinds == [.balancer] && assessment.entryPoint.kind == .sharedAddress
        && outcomes[.writes] == .works,
      left: left(after: listed.failure))
  }

  /// Returns the kinds of machine that a failure can take down.
  private func lostKinds(in failure: ReviewedFailure) -> Set<ReviewGroup.Kind> {
    if case .any(_, let kind) = failure, [.controlPlaneNode, .balancer].contains(kind) {
      return [kind]
    }
    let lost = assessment.choices(for: failure).flatMap(\.among).flatMap {
      list.machines.contents[$0] ?? [$0.failureClass == .node ? Element(.machine, $0.name) : $0]
    }
    return Set(lost.compactMap { list.machines.kinds[$0] })
  }

  /// Returns the further failures that are survived after a failure domain or a combined requirement.
  private func left(after failure: ReviewedFailure) -> [ReviewGroup.Count] {
    if case .together(let failures) = failure { return left(after: failures) }
    guard failure.isOfDomains else { return [] }

    let balancers = assessment.entryPoint.isComplete ? assessment.elements(of: .loadBalancer) : []
    return (groups + [ReviewGroup(kind: .balancer, elements: balancers)]).compactMap { group in
      failure.namedElements.compactMap {
        assessment.left(of: .controlPlane, among: group.elements, afterFailing: [$0])
      }
      .min().map { .init(kind: group.kind, count: $0) }
    }
  }

  /// Returns the number of additional machines that can fail after these failures.
  private func left(after failures: [Requirements.Failures]) -> [ReviewGroup.Count] {
    let all =
      groups.count == 1
      ? groups[0] : ReviewGroup(kind: .machine, elements: assessment.elements(of: .machine))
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
