package import ClusterModel
internal import Reliability

/// What a cluster survives; each answer is computed when somebody first asks for it. An assessment
/// belongs to the task that asks it.
package final class Assessment {
  /// What is assessed.
  package let cluster: Cluster

  /// What is not there at the moment.
  package let gone: Set<Element>

  private(set) lazy var model = SystemModel(cluster, gone: gone)
  private(set) lazy var eventsByElement = Dictionary(
    model.classes.flatMap(\.elements).map { ($0.element, $0.event) }
      + model.inventory.workers.map { (Element(.node, $0.key), $0.value) },
    uniquingKeysWith: { first, _ in first })
  private var statuses: [Service: ServiceStatus] = [:]
  private var rows: [Service: [ToleranceRow]] = [:]
  private var answers: [ClassAnswers] = []
  /// By level, of the model that suspects it.
  private var suspectAnswers: [FailureClass: ClassAnswers] = [:]
  private var suspectModels: [Set<String>: SystemModel] = [:]
  private var singlePoints: [Service: [Element]] = [:]
  /// By base event; see `chances(for:)`.
  private(set) lazy var chances = assumedChances
  private var weighed: [WeighedFormula] = []
  /// What it would be if the programs started that refuse their flags; `nil` where it works as it is, or
  /// does not work then either.
  package private(set) lazy var mended = findMended()
  /// What is survived if what nothing tells is as it mostly is; `nil` where all that counts is told.
  package private(set) lazy var supposed = cluster.supposed.map {
    Assessment($0, without: gone)
  }
  /// The fewest changes after which what is promised is kept, else any one machine and any one domain is
  /// survived; `nil` where that is so already, or not known.
  package private(set) lazy var improvement = findImprovement()

  /// What is survived now, without what is not there at the moment; `nil` where nothing is said of the
  /// present.
  package private(set) lazy var now = cluster.stated.outages.map { outages in
    func element(_ outage: Outage) -> Element { Element(outage.failureClass, outage.name) }
    var present = Assessment(
      cluster, without: Set(outages.filter { $0.cause != .cordoned }.map(element)))
    // A cordoned machine works until it is drained: it counts as gone as far as the others do without.
    for outage in outages where outage.cause == .cordoned {
      let later = Assessment(cluster, without: present.gone.union([element(outage)]))
      if case .down = later.margin { continue }
      present = later
    }
    return present
  }

  /// Computes nothing yet.
  package init(_ cluster: Cluster, without gone: Set<Element> = []) {
    self.cluster = cluster
    self.gone = gone
  }

  /// The classes that have elements, in the order of reports: `node`, `etcd-member`, `api-server`,
  /// `controller-manager`, `scheduler`, `load-balancer`, `machine`, then the domain levels.
  package var classes: [FailureClass] { model.classes.map(\.failureClass) }

  /// A class's elements by name in Unicode scalars; none where the cluster has no such class.
  package func elements(of failureClass: FailureClass) -> [Element] {
    model.elementClass(failureClass)?.elements.map(\.element) ?? []
  }

  /// The base events of elements; of those that the cluster does not have, none.
  func events(of elements: [Element]) -> Set<Int> {
    model.settled(Set(elements.compactMap { eventsByElement[$0] }))
  }

  /// Answers now what every table asks, so that it is known when it is printed; what the answers
  /// came from is given back. `advises`: what would help, too.
  package func answerTables(advises: Bool) {
    if advises { _ = improvement }
    for service in Service.allCases {
      _ = tolerance(of: service)
      _ = singlePointsOfFailure(of: service)
      _ = availability(of: service)
    }
    (answers, suspectAnswers, suspectModels) = ([], [:], [:])
  }

  /// What is known of a service with nothing failed.
  package func status(of service: Service) -> ServiceStatus {
    if let status = statuses[service] { return status }
    let status = model.status(of: service, in: model.formulas.states(failed: []))
    statuses[service] = status
    return status
  }

  /// One row for each of `classes`.
  package func tolerance(of service: Service) -> [ToleranceRow] {
    model.classes.map { tolerance(of: service, against: $0) }
  }

  /// The row of one class; `nil` where the cluster has no such class.
  package func tolerance(
    of service: Service, against failureClass: FailureClass
  ) -> ToleranceRow? {
    model.elementClass(failureClass).map { tolerance(of: service, against: $0) }
  }

  private func tolerance(of service: Service, against elements: ElementClass) -> ToleranceRow {
    let known = rows[service]?.first { $0.failureClass == elements.failureClass }
    if let known { return known }
    let row = findTolerance(of: service, against: elements)
    rows[service, default: []].append(row)
    return row
  }

  /// How a formula takes the failures of some base events, given in name order, all others staying
  /// up; `nil` beyond the budget.
  func classAnswer(to formula: Formula, failing events: [Int]) -> ClassAnswer? {
    if events.count <= Self.mostElements { return answers(events).answer(to: formula) }
    // What a formula does not ask for changes nothing, and may fail as well.
    let support = Set(model.formulas.events(under: formula))
    let relevant = events.filter(support.contains)
    guard relevant.count <= Self.mostElements else { return nil }
    let others = events.count - relevant.count
    return answers(relevant).answer(to: formula).map { answer in
      ClassAnswer(
        weakestCut: answer.weakestCut, bestCase: answer.bestCase.map { $0 + others },
        cuts: answer.cuts)
    }
  }

  private func answers(_ events: [Int]) -> ClassAnswers {
    if let known = answers.first(where: { $0.events == events }) { return known }
    let new = ClassAnswers(model, events)
    answers.append(new)
    return new
  }

  /// What failures at a level come to where all that has no name there hangs on each domain; `nil`
  /// beyond the budget.
  func worstDiagram(of service: Service, against elements: ElementClass) -> DecisionDiagram? {
    guard elements.elements.count <= Self.mostElements else { return nil }
    let worst = model(suspecting: [elements.failureClass.name])
    guard case .when(let formula)? = worst.failing[service] else { return nil }
    if let known = suspectAnswers[elements.failureClass] { return known.diagram(of: formula) }
    let new = ClassAnswers(worst, elements.events)
    suspectAnswers[elements.failureClass] = new
    return new.diagram(of: formula)
  }

  /// Elements of any class whose failure alone stops the service, in class, then name order; `nil`
  /// where the status is not works.
  package func singlePointsOfFailure(of service: Service) -> [Element]? {
    guard status(of: service) == .works, case .when(let formula)? = model.failing[service] else {
      return nil
    }
    if let known = singlePoints[service] { return known }
    let causes = model.formulas.singleCauses(of: formula)
    let points = causes.isEmpty ? [] : model.classes.flatMap { $0.elements(of: causes) }
    singlePoints[service] = points
    return points
  }

  /// What the assumptions say of a formula; services often share it. `nil` beyond the budget.
  func weighed(_ formula: Formula, _ chances: [Double]) -> WeighedFormula? {
    if let known = weighed.first(where: { $0.formulas.contains(formula) }) { return known }
    guard
      let diagram = try? DecisionDiagram(
        model.formulas, root: formula, order: model.order.filter { chances[$0] > 0 })
    else { return nil }
    if let same = weighed.first(where: { $0.diagram.isSame(as: diagram) }) {
      same.formulas.insert(formula)
      return same
    }
    let new = WeighedFormula(formula, diagram, chances)
    weighed.append(new)
    return new
  }

  /// The model in which everything without a name at these levels is suspected to hang on the
  /// domain that happens to fail.
  func model(suspecting levels: Set<String>) -> SystemModel {
    if let model = suspectModels[levels] { return model }
    let model = SystemModel(cluster, suspectLevels: levels, gone: gone)
    suspectModels[levels] = model
    return model
  }

  private func findMended() -> Assessment? {
    guard status(of: .controlPlane) == .down,
      !cluster.refused.isEmpty || cluster.balancers.contains(where: \.isRefused)
    else { return nil }
    let mended = Assessment(
      cluster.with(
        apiServers: cluster.apiServers.map(cluster.afterEtcdStarts),
        balancers: cluster.balancers.map { $0.starting() }, refused: []))
    return mended.status(of: .controlPlane) == .works ? mended : nil
  }
}
