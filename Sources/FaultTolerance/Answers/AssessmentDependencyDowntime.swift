package import ClusterModel
internal import Reliability

extension Assessment {
  /// Returns the dependencies that can stop all API writes, and the fraction of time that at least one
  /// of them is down. More control-plane nodes cannot reduce that. The result is `nil` if it is zero.
  package func dependencyDowntime() -> (causes: [Dependency], unavailability: Double)? {
    guard let chances else { return nil }
    let needs: [Dependency.Dependent] = [
      .service(.apiWrite), .component(.apiServer, machine: nil), .component(.etcd, machine: nil),
    ]
    let causes = zip(cluster.dependencies, model.dependenciesDown).filter { dependency, down in
      dependency.dependents.contains(where: needs.contains)
        && (weighed(down, chances)?.unavailability ?? 0) > 0
    }
    guard !causes.isEmpty else { return nil }
    // A new formula would outdate the cached states of this model, so it goes into a copy.
    let copy = Assessment(cluster, without: gone)
    let anyDown = copy.model.formulas.any(of: causes.map(\.1))
    return copy.weighed(anyDown, chances).map { (causes.map(\.0), $0.unavailability) }
  }
}
