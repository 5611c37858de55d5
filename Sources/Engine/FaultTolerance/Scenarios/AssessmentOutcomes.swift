internal import ClusterModel
internal import Syntax

extension Assessment {
  /// Returns the outcome of every service after the elements fail, in report order. Unknown
  /// elements are ignored.
  package func outcomes(afterFailing elements: [Element]) -> [Outcome] {
    Service.allCases.map(ScenarioState(model, failed: events(of: elements)).outcome)
  }

  /// Returns the outcomes, with a service unknown rather than up if it depends on a voting member
  /// whose machine is unknown.
  package func certainOutcomes(afterFailing elements: [Element]) -> [Outcome] {
    let outcomes = outcomes(afterFailing: elements)
    guard let unknownMachinesReason,
      let possiblyFailedElements = possiblyFailedElements(withFailing: elements)
    else {
      return outcomes
    }
    return outcomes.map { outcome in
      let isSure =
        outcome.status != .works
        || possiblyFailedElements.remaining.status(of: outcome.service) != .down
      return isSure
        ? outcome
        : Outcome(
          service: outcome.service, status: .unknown(unknownMachinesReason),
          reasons: outcome.reasons.prefix(1).map(\.atBest) + outcome.reasons.dropFirst())
    }
  }

  /// Returns a clause that says that every load balancer is down, if that is so. An outcome names
  /// only its first cause, which may be another.
  package func lostBalancersClause(afterFailing elements: [Element]) -> String? {
    let state = ScenarioState(model, failed: events(of: elements))
    guard case .balancers(let balancers) = model.clientPath, !balancers.isEmpty,
      !balancers.contains(where: state.isUp(balancer:))
    else { return nil }
    return state.noBalancerExplanation(balancers)
  }

  /// Returns the API servers that keep running but stop serving, because they lose every etcd member that
  /// they list. It is empty after an outage, whose cause says more.
  package func apiServersWithoutEtcd(afterFailing elements: [Element]) -> [String] {
    let state = ScenarioState(model, failed: events(of: elements))
    guard state.status(of: .apiWrite) != .down else { return [] }
    return ScenarioState(model, failed: []).serving.filter { index in
      let members = cluster.apiServers[index].servers.members.map { cluster.etcd.members[$0].name }
      return !state.serving.contains(index) && state.isListening(server: index) && !members.isEmpty
        && !members.contains(where: state.votersUp(of: 0).contains)
    }.map { cluster.apiServers[$0].name }
  }

  /// Returns the outcomes on each side of a network partition. Each side is evaluated as if the
  /// other sides and `elements` had failed. An element on no side is reachable from all.
  package func sides(of partition: [[Element]], afterFailing elements: [Element]) -> [[Outcome]] {
    partition.indices.map { outcomes(afterFailing: elements + elementsOutside($0, partition)) }
  }

  /// Returns the names of the voting members that several sides can reach. If there are none, at
  /// most one side can have quorum.
  package func votersOnSeveralSides(
    of partition: [[Element]], afterFailing elements: [Element]
  ) -> [String] {
    var sides: [String: Int] = [:]
    for index in partition.indices {
      let failed = events(of: elements + elementsOutside(index, partition))
      for name in ScenarioState(model, failed: failed).votersUp(of: 0) {
        sides[name, default: 0] += 1
      }
    }
    return sides.filter { $0.value > 1 }.map(\.key).sorted(by: Element.precedes)
  }

  private func elementsOutside(_ side: Int, _ partition: [[Element]]) -> [Element] {
    partition.indices.filter { $0 != side }.flatMap { partition[$0] }
  }

  /// Every element that can fail, once each, ordered by class and name.
  package var allElements: [Element] {
    model.classes.flatMap(\.elements).uniqued(by: \.event).map(\.element)
  }

  /// Returns the number of an element's event in the exported formulas, if the cluster has it.
  package func event(of element: Element) -> Int? { eventsByElement[element] }

  /// Whether the cluster has this element.
  package func has(_ element: Element) -> Bool { !events(of: [element]).isEmpty }
}
