package import ClusterModel
internal import Reliability
internal import Syntax

extension Assessment {
  /// Returns the fraction of time that a service is down, assuming independent failures at the
  /// stated rates. The result is `nil` if there are no rates or the service's status is unknown.
  package func unavailability(of service: Service) -> Double? {
    outageProbability(of: service)?.unavailability
  }

  /// Returns the full availability analysis of a service. The result is `nil` if its unavailability
  /// is unknown, if it is already down, or if the analysis exceeds the budget.
  package func availability(of service: Service) -> Availability? {
    guard status(of: service) == .works, let outage = outageProbability(of: service) else {
      return nil
    }
    if let known = outage.details { return known }

    let details = details(of: outage)
    outage.details = .some(details)
    return details
  }

  /// Returns the classes that can take a service down, but have no failure rate.
  package func classesWithoutFailureRate(by service: Service) -> [FailureClass] {
    guard let chances, case .when(let formula)? = model.failing[service] else { return [] }

    let relevantEvents = Set(model.formulas.events(under: formula))
    let unrated = model.classes.filter { elementClass in
      let affectsService = !relevantEvents.isDisjoint(with: elementClass.events)
      return affectsService && elementClass.events.allSatisfy { chances[$0] == 0 }
    }
    return unrated.map(\.failureClass)
  }

  /// Returns the probability model of a service's outage, or `nil` if that cannot be computed.
  private func outageProbability(of service: Service) -> FormulaProbability? {
    guard case .when(let formula)? = model.failing[service], let chances = chances(for: service)
    else { return nil }
    return probability(of: formula, chances: chances)
  }

  /// Computes the cut sets, importance measures and outage frequency; `nil` if they exceed the budget.
  private func details(of outage: FormulaProbability) -> Availability? {
    let diagram = outage.diagram
    let unavailability = outage.unavailability
    let labels = model.events.map(\.label)
    let byName = labels.indices.sorted { Element.precedes(labels[$0], labels[$1]) }
    guard let cuts = try? diagram.minimalCutSets(),
      let smallest = try? cuts.smallest(limit: 20, inOrder: byName),
      let birnbaum = try? diagram.birnbaum(of: outage.chances)
    else { return nil }

    let frequency = outage.frequency(birnbaum) { event in
      failureRate(of: model.events[event])?.repairHours
    }
    var meanHoursUp: Double?
    var meanHoursDown: Double?
    if let frequency, frequency > 0 {
      meanHoursUp = (1 - unavailability) / frequency
      meanHoursDown = unavailability / frequency
    }

    return Availability(
      unavailability: unavailability, cutSets: cuts.count.description,
      cutSetsByOrder: cuts.countByOrder().mapValues(\.description),
      smallestCutSets: smallest.map { cut in cut.map { labels[$0] } },
      importance: outage.importance(birnbaum, named: labels),
      frequencyPerHour: frequency,
      meanHoursBetweenFailures: meanHoursUp, meanHoursDown: meanHoursDown)
  }

  /// Returns the probability of each event, with 0 for those without a failure rate. The result is
  /// `nil` if there are no rates. It is also `nil` if machines can fail but the effect on the
  /// service is unknown, as when the input does not say which machines run etcd.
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
    guard let rates = cluster.stated.failureRates,
      !rates.classes.isEmpty || !rates.elements.isEmpty
    else { return nil }

    let probabilities = model.events.map { failureRate(of: $0)?.unavailability }
    guard probabilities.contains(where: { $0 != nil }) else { return nil }
    return probabilities.map { $0 ?? 0 }
  }

  /// The elements that have a failure rate, grouped by class and rate.
  package var failureRates: [(rate: FailureRate, elements: [Element])] {
    let rated = model.events.compactMap { element in
      failureRate(of: element).map { (element: element, rate: $0) }
    }
    let firstOfEachGroup = rated.uniqued { "\($0.element.failureClass.name) \($0.rate)" }
    return firstOfEachGroup.map { first, rate in
      let group = rated.filter { $0.element.failureClass == first.failureClass && $0.rate == rate }
      return (rate, group.map(\.element))
    }
  }

  /// Returns an element's failure rate. For a node, the `node` rate overrides the `machine` rate.
  private func failureRate(of element: Element) -> FailureRate? {
    guard let rates = cluster.stated.failureRates else { return nil }
    if let rate = rates.failing(of: element.failureClass.name, element.name) { return rate }

    guard element.failureClass == .node else { return nil }
    return rates.failing(of: FailureClass.machine.name, element.name)
  }
}
