package import ClusterModel
internal import Reliability
internal import Syntax

extension Assessment {
  /// Returns the fraction of time that a service is down, assuming independent failures at the
  /// stated rates. The result is `nil` if there are no rates or the service's status is unknown.
  package func unavailability(of service: Service) -> Double? {
    weighed(service)?.unavailability
  }

  /// Returns the full availability analysis of a service. The result is `nil` if its unavailability
  /// is unknown, if it is already down, or if the analysis exceeds the budget.
  package func availability(of service: Service) -> Availability? {
    guard status(of: service) == .works, let weighed = weighed(service) else { return nil }
    if let known = weighed.details { return known }
    let details = details(of: weighed)
    weighed.details = .some(details)
    return details
  }

  /// Returns the classes that can take a service down, but have no failure rate.
  package func classesWithoutFailureRate(by service: Service) -> [FailureClass] {
    guard let chances, case .when(let formula)? = model.failing[service] else { return [] }
    let support = Set(model.formulas.events(under: formula))
    return model.classes.filter { elements in
      !support.isDisjoint(with: elements.events) && elements.events.allSatisfy { chances[$0] == 0 }
    }.map(\.failureClass)
  }

  private func weighed(_ service: Service) -> FormulaProbability? {
    guard case .when(let formula)? = model.failing[service], let chances = chances(for: service)
    else { return nil }
    return weighed(formula, chances)
  }

  private func details(of weighed: FormulaProbability) -> Availability? {
    let (diagram, unavailability) = (weighed.diagram, weighed.unavailability)
    let labels = model.events.map(\.label)
    let byName = labels.indices.sorted { Element.precedes(labels[$0], labels[$1]) }
    guard let cuts = try? diagram.minimalCutSets(),
      let smallest = try? cuts.smallest(limit: 20, inOrder: byName),
      let birnbaum = try? diagram.birnbaum(of: weighed.chances)
    else { return nil }
    let frequency = weighed.frequency(birnbaum) { failing(of: model.events[$0])?.repairHours }
    let isMoving = (frequency ?? 0) > 0
    return Availability(
      unavailability: unavailability, cutSets: cuts.count.description,
      cutSetsByOrder: cuts.countByOrder().mapValues(\.description),
      smallestCutSets: smallest.map { $0.map { labels[$0] } },
      importance: weighed.importance(birnbaum, named: labels),
      frequencyPerHour: frequency,
      meanHoursBetweenFailures: frequency.flatMap { isMoving ? (1 - unavailability) / $0 : nil },
      meanHoursDown: frequency.flatMap { isMoving ? unavailability / $0 : nil })
  }

  /// Returns the probability of each event, with 0 for those without a rate. The result is `nil` if
  /// there are no rates, or if machines have one but their etcd members are unknown.
  func chances(for service: Service) -> [Double]? {
    guard let chances else { return nil }
    let machines = model.elementClass(.machine)?.events ?? []
    if model.unknownMachinesReasons[service] != nil, machines.contains(where: { chances[$0] > 0 }) {
      return nil
    }
    return chances
  }

  /// The probability of each event; `nil` if no rate applies to any element of the cluster.
  var assumedProbabilities: [Double]? {
    guard let assumptions = cluster.stated.assumptions,
      !assumptions.classes.isEmpty || !assumptions.elements.isEmpty
    else { return nil }
    let assumed = model.events.map { failing(of: $0)?.unavailability }
    return assumed.allSatisfy { $0 == nil } ? nil : assumed.map { $0 ?? 0 }
  }

  /// The failure rates that apply, each with the elements that have it.
  package var failureRates: [(rate: Assumptions.FailureRate, elements: [Element])] {
    let rated = model.events.compactMap { element in failing(of: element).map { (element, $0) } }
    return rated.uniqued { "\($0.0.failureClass.name) \($0.1)" }.map { first, rate in
      (rate, rated.filter { $0.0.failureClass == first.failureClass && $0.1 == rate }.map(\.0))
    }
  }

  /// Returns an element's failure rate. For a node, the `node` rate overrides the `machine` rate.
  private func failing(of element: Element) -> Assumptions.FailureRate? {
    let found = cluster.stated.assumptions?.failing(of: element.failureClass.name, element.name)
    guard found == nil, element.failureClass == .node else { return found }
    return cluster.stated.assumptions?.failing(of: FailureClass.machine.name, element.name)
  }
}
