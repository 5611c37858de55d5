package import ClusterModel
internal import Reliability

extension ScenarioState {
  /// The dependencies that are down.
  var lostDependencies: [Dependency] {
    zip(cluster.dependencies, model.dependenciesDown).filter { states.holds($1) }.map(\.0)
  }

  /// Returns the lost dependencies that take a service down. There are none if the service would be down
  /// for its machines and components alone.
  func dependencies(stopping service: Service) -> [Dependency] {
    let lost = lostDependencies
    guard !lost.isEmpty, status(of: service) == .down else { return [] }
    if isDown(service, lacking: []) { return [] }
    let sufficient = lost.filter { isDown(service, lacking: [$0]) }
    return sufficient.isEmpty ? lost.filter { !$0.dependents.isEmpty } : sufficient
  }

  /// Returns whether a service would be down after the same failures if only `lost` were down of all
  /// dependencies.
  private func isDown(_ service: Service, lacking lost: [Dependency]) -> Bool {
    var stated = cluster.stated
    // The other dependencies stay without dependents, so that every event keeps its number.
    for (index, dependency) in stated.dependencies.enumerated()
    where !lost.contains(where: { $0.element == dependency.element }) {
      stated.dependencies[index].dependents = []
    }
    let other = SystemModel(
      cluster.with(stated: stated), gone: model.gone, excluding: model.excludedServices)
    return other.status(of: service, in: other.formulas.states(failed: failed)) == .down
  }
}

extension Assessment {
  /// Returns the dependencies whose loss is the cause if a service is down after these failures.
  package func dependencies(
    stopping service: Service, afterFailing elements: [Element] = []
  ) -> [Dependency] {
    cluster.dependencies.isEmpty
      ? [] : ScenarioState(model, failed: events(of: elements)).dependencies(stopping: service)
  }

  /// The workers that are machines of the model because they run a dependency.
  package var workers: [Element] { cluster.dependencyHosts.map { Element(.machine, $0.name) } }
}

extension Dependency {
  /// The dependency as something that can fail.
  package var element: Element { Element(.dependency(kind), name) }
}

extension [Dependency] {
  /// The failures as clauses, followed by the way out if the outage is stuck.
  package var outageSentence: String { outageReasons.text }

  /// The clauses of `outageSentence`.
  var outageReasons: [Outcome.Reason] {
    let failures = map(\.failure)
    let shown = count > 4 ? failures.prefix(3) + ["\(count - 3) more have failed"] : failures
    let stuck = recovery.map { "the outage is stuck until you \($0)" }
    return (shown + [stuck].compactMap(\.self)).map { .cause($0) }
  }

  /// The imperative that ends the outage; `nil` if it ends without an operator.
  package var recovery: String? { lazy.compactMap(\.recovery).first }
}
