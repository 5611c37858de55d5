package import ClusterModel
internal import Reliability

extension Assessment {
  /// Returns the dependencies that can stop all API writes, and the fraction of time that at least one
  /// of them is down. More control-plane nodes cannot reduce that. The result is `nil` if it is zero.
  package func dependencyDowntime() -> (causes: [Dependency], unavailability: Double)? {
    guard let chances else { return nil }

    let neededForWrites: [Dependency.Dependent] = [
      .service(.apiWrite), .component(.apiServer, machine: nil), .component(.etcd, machine: nil),
    ]
    var causes: [Dependency] = []
    var downConditions: [Formula] = []
    for (dependency, isDown) in zip(cluster.dependencies, model.dependenciesDown) {
      guard dependency.dependents.contains(where: neededForWrites.contains),
        let outage = probability(of: isDown, chances: chances), outage.unavailability > 0
      else { continue }
      causes.append(dependency)
      downConditions.append(isDown)
    }
    guard !causes.isEmpty else { return nil }

    // A new formula would outdate the cached states of this model, so it goes into a copy.
    let copy = Assessment(cluster, without: gone)
    let anyDown = copy.model.formulas.any(of: downConditions)
    guard let anyOutage = copy.probability(of: anyDown, chances: chances) else { return nil }
    return (causes, anyOutage.unavailability)
  }
}
