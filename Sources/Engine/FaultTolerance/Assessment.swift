package import ClusterModel
internal import Reliability

/// The fault tolerance analysis of one cluster. Results are computed lazily and cached, so an
/// assessment must not be shared between tasks.
///
/// Each element that can fail, such as a node or a zone, has a numbered *event*: its failure. Each
/// service has a Boolean *formula* over the events, which is true when the service is down. A *cut
/// set* is a set of events that makes it true. Queries compile a formula to a decision diagram, and
/// give up if that exceeds a size limit, the *budget*.
///
/// A *class* is a kind of element. A *level* is a failure-domain type, such as `zone`, and a
/// machine is *unplaced* if the input does not give its domain at that level.
package final class Assessment {
  /// The cluster under analysis.
  package let cluster: Cluster

  /// The elements that are treated as already down.
  package let gone: Set<Element>

  /// The services that do not count as part of `Service.controlPlane`. See `ofWorkingServices`.
  package let excludedServices: [Service]

  /// The rules that verify advice; `nil` if only fault tolerance is evaluated.
  package let rules: RuleCheck?

  private(set) lazy var model = SystemModel(cluster, gone: gone, excluding: excludedServices)
  private(set) lazy var eventsByElement = indexEventsByElement()
  private var rows = ServiceMap<[ToleranceRow]>()
  private var toleranceCaches: [ClassToleranceCache] = []
  /// The cached results of the worst-case model for each failure domain level.
  private var worstCaseToleranceCaches: [FailureClass: ClassToleranceCache] = [:]
  private var worstCaseModels: [Set<String>: SystemModel] = [:]
  private var singlePoints: [Service: SinglePointsOfFailure] = [:]
  /// The probability of each base event. See `chances(for:)`.
  private(set) lazy var chances = assumedProbabilities
  private var probabilities: [FormulaProbability] = []
  /// The assessment after the startup failures are fixed; `nil` if the control plane is not down,
  /// or would still not be up.
  package private(set) lazy var onceStarted = findOnceStarted()
  /// The assessment in which every component starts, whatever its status is then.
  package var withoutStartupFailures: Assessment {
    guard cluster.hasStartupFailure else { return self }
    return onceStarted ?? Assessment(cluster.withoutStartupFailures, rules: rules)
  }
  /// The assessment of `Cluster.corrected`; `nil` if there is nothing to correct.
  package private(set) lazy var corrected = cluster.corrected.map { Assessment($0, rules: rules) }
  /// The assessment under default assumptions for the missing facts; `nil` if none are needed.
  package private(set) lazy var supposed = cluster.supposed().map {
    Assessment($0, without: gone, rules: rules)
  }
  /// The machine tolerance of `supposed`, from a cache that similar clusters share. If this is `nil`, use
  /// `supposed` itself.
  package private(set) lazy var typicalTolerance = findTypicalTolerance()
  /// Every event that some failure can cause, with its time after the worst single failure. They are sorted as in
  /// a timeline: earliest first, then those of unknown time, and unbounded ones last.
  package private(set) lazy var timelineEvents = findTimelineEvents()
  /// Whether the rules report an error for an outage, before any is suppressed. If they do not, the
  /// evidence is too weak for the verdict too. Ask only about a cluster that is down.
  package private(set) lazy var isOutageProven = rules?.provesOutage(self) ?? true
  /// Every doubt about the cluster. The mark, the requirements, the table and `diff` ask this list.
  package private(set) lazy var doubts = findDoubts()
  /// The part of `doubts` that can reach a finding. The rules ask this part, because the rest depends on them.
  package private(set) lazy var doubtsInFiles = cluster.findDoubts()
  /// The grade that corresponds to the verdict.
  package private(set) lazy var standing = findStanding()
  /// The smallest change that meets the requirements, or else removes the single points of failure;
  /// `nil` if none is needed or the cluster is not known well enough.
  package private(set) lazy var improvement = findImprovement()
  /// The verified changes that do the same, including those to dependencies.
  package private(set) lazy var advice = findAdvice()
  /// The result for each stated requirement.
  package private(set) lazy var requirements = findRequirements()
  private(set) lazy var verifier = ChangeVerifier(self)

  /// The assessment with the current outages applied; `nil` if the input has no live state.
  package private(set) lazy var now = cluster.stated.outages.map { applying($0) }

  /// Creates an assessment in which the `gone` elements are already down.
  package init(
    _ cluster: Cluster, without gone: Set<Element> = [], excluding excludedServices: [Service] = [],
    rules: RuleCheck? = nil
  ) {
    self.rules = rules
    self.cluster = cluster
    self.gone = gone
    self.excludedServices = excludedServices
  }

  /// The classes that have elements, in the order of reports: `node`, `etcd-member`, `api-server`,
  /// `controller-manager`, `scheduler`, `load-balancer`, `machine`, then the domain levels.
  package var classes: [FailureClass] { model.classes.map(\.failureClass) }

  /// Returns the elements of a class in name order, or none if the cluster has no such class.
  package func elements(of failureClass: FailureClass) -> [Element] {
    model.elementClass(failureClass)?.elements.map(\.element) ?? []
  }

  /// Returns the base events of the elements, and ignores unknown elements. The failure of a proxy
  /// process is dropped if its machine fails too.
  func events(of elements: [Element]) -> Set<Int> {
    model.droppingMaskedProxyFailures(Set(elements.compactMap { eventsByElement[$0] }))
  }

  /// Precomputes the results that tables print, and frees the intermediate data. With `advises`,
  /// this includes `advice`.
  package func precomputeTables(advises: Bool) {
    if advises { _ = advice }
    for service in Service.allCases {
      _ = tolerance(of: service)
      _ = singlePointsOfFailure(of: service)
      _ = availability(of: service)
    }

    toleranceCaches = []
    worstCaseToleranceCaches = [:]
    worstCaseModels = [:]
  }

  /// Returns the status of a service with no additional failures.
  package func status(of service: Service) -> ServiceStatus {
    model.status(of: service, in: model.initialStates)
  }

  /// Returns one row for each of `classes`.
  package func tolerance(of service: Service) -> [ToleranceRow] {
    model.classes.map { tolerance(of: service, against: $0) }
  }

  /// Returns the row for one class, or `nil` if the cluster has no such class.
  package func tolerance(
    of service: Service, against failureClass: FailureClass
  ) -> ToleranceRow? {
    model.elementClass(failureClass).map { tolerance(of: service, against: $0) }
  }

  private func tolerance(of service: Service, against elements: ElementClass) -> ToleranceRow {
    let known = rows[service]?.first { $0.failureClass == elements.failureClass }
    if let known { return known }

    let row = findTolerance(of: service, against: elements)
    rows[service] = (rows[service] ?? []) + [row]
    return row
  }

  /// Returns a formula's tolerance for the given events while all others stay up, or `nil` if that
  /// exceeds the budget. The events must be in name order.
  func classTolerance(to formula: Formula, failing events: [Int]) -> ClassTolerance? {
    func compute() -> ClassTolerance? { findClassTolerance(to: formula, failing: events) }
    guard let sharedAnswers = model.sharedAnswers else { return compute() }
    return sharedAnswers.tolerance(to: formula, failing: events, compute: compute)
  }

  private func findClassTolerance(to formula: Formula, failing events: [Int]) -> ClassTolerance? {
    if events.count <= Self.maxQueryElements {
      return toleranceCache(for: events).cachedTolerance(to: formula)
    }

    // There are too many events for one query, so drop those that the formula does not use. Their failure
    // has no effect, so each only adds one to the best case.
    let support = Set(model.formulas.events(under: formula))
    let relevant = events.filter(support.contains)
    guard relevant.count <= Self.maxQueryElements else { return nil }
    guard var tolerance = toleranceCache(for: relevant).cachedTolerance(to: formula) else {
      return nil
    }

    if let bestCase = tolerance.bestCase {
      let irrelevantCount = events.count - relevant.count
      tolerance.bestCase = bestCase + irrelevantCount
    }
    return tolerance
  }

  private func toleranceCache(for events: [Int]) -> ClassToleranceCache {
    if let known = toleranceCaches.first(where: { $0.events == events }) { return known }
    let new = ClassToleranceCache(model, events)
    toleranceCaches.append(new)
    return new
  }

  /// Returns the decision diagram of a service's outage over the domains of one type, such as all
  /// zones. It assumes the worst: a machine without a zone is in whichever zone fails. The result
  /// is `nil` if the service has no formula, or the diagram exceeds the budget.
  func worstCaseDiagram(of service: Service, against elements: ElementClass) -> DecisionDiagram? {
    guard elements.elements.count <= Self.maxQueryElements else { return nil }
    let worst = model(suspecting: [elements.failureClass.name])
    guard case .when(let formula)? = worst.failing[service] else { return nil }

    let cache =
      worstCaseToleranceCaches[elements.failureClass] ?? ClassToleranceCache(worst, elements.events)
    worstCaseToleranceCaches[elements.failureClass] = cache
    return cache.diagram(of: formula)
  }

  /// Returns a service's single points of failure. If its status is unknown, there may be others.
  package func singlePointsOfFailure(of service: Service) -> SinglePointsOfFailure {
    if let known = singlePoints[service] { return known }

    let status = status(of: service)
    let causes =
      status == .down
      ? [] : model.formulas.singlePointsOfFailure(of: model.downCondition(of: service))
    let points = SinglePointsOfFailure(
      certain: causes.isEmpty ? [] : model.classes.flatMap { $0.elements(of: causes) },
      isComplete: status == .works)
    singlePoints[service] = points
    return points
  }

  /// Returns the cached probability model of a formula, or `nil` if it exceeds the budget.
  /// `chances` has the probability of each event, and must be the same in every call.
  func probability(of formula: Formula, chances: [Double]) -> FormulaProbability? {
    if let known = probabilities.first(where: { $0.formulas.contains(formula) }) { return known }

    let possibleEvents = model.order.filter { chances[$0] > 0 }
    guard let diagram = try? DecisionDiagram(model.formulas, root: formula, order: possibleEvents)
    else { return nil }

    // Equivalent formulas have the same diagram, so they share one result.
    if let same = probabilities.first(where: { $0.diagram.isSame(as: diagram) }) {
      same.formulas.insert(formula)
      return same
    }

    let new = FormulaProbability(formula, diagram, chances)
    probabilities.append(new)
    return new
  }

  /// Returns the worst-case model, in which every machine without a failure domain at these levels
  /// is in whichever domain fails.
  func model(suspecting levels: Set<String>) -> SystemModel {
    if let model = worstCaseModels[levels] { return model }
    let model = SystemModel(cluster, suspectLevels: levels, gone: gone, excluding: excludedServices)
    worstCaseModels[levels] = model
    return model
  }

  /// Maps each element to its failure event. Workers and load balancer hosts can be named as either a
  /// node or a machine.
  private func indexEventsByElement() -> [Element: Int] {
    var events = model.classes.flatMap(\.elements).map { ($0.element, $0.event) }

    let balancerHosts = model.inventory.balancerHosts(of: cluster)
    let otherMachines = model.inventory.workers.merging(balancerHosts) { _, balancerHost in
      balancerHost
    }
    for (name, event) in otherMachines {
      events += [(Element(.node, name), event), (Element(.machine, name), event)]
    }
    return Dictionary(events, uniquingKeysWith: { first, _ in first })
  }

  /// Returns an assessment of the cluster in which the elements with an outage are already down.
  private func applying(_ outages: [Outage]) -> Assessment {
    func element(_ outage: Outage) -> Element { Element(outage.failureClass, outage.name) }
    let failed = Set(outages.filter { $0.cause != .cordoned }.map(element))
    var current = Assessment(cluster, without: failed)

    // A cordoned node works until it is drained, so it counts as gone only if the cluster can spare it.
    for outage in outages where outage.cause == .cordoned {
      let drained = Assessment(cluster, without: current.gone.union([element(outage)]))
      if case .down = drained.margin { continue }
      current = drained
    }
    return current
  }

  /// Computes the value that `onceStarted` caches.
  private func findOnceStarted() -> Assessment? {
    guard cluster.hasStartupFailure, status(of: .controlPlane) == .down else { return nil }

    let onceStarted = Assessment(cluster.withoutStartupFailures, rules: rules)
    return onceStarted.status(of: .controlPlane) == .works ? onceStarted : nil
  }
}
