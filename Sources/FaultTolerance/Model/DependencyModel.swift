internal import ClusterModel
internal import Reliability

extension SystemModel {
  /// Returns the condition under which a dependency is down.
  func down(dependency index: Int) -> Formula {
    let dependency = cluster.dependencies[index]
    if dependency.hasFailed { return .always }
    let own = failed(inventory.dependencies[index])
    guard !dependency.replicas.isEmpty else { return own }
    let replicas = dependency.replicas.map { replica in
      let node = cluster.nodes.firstIndex { $0.name == replica.machine }
      let worker = replica.machine.flatMap { workersDown[$0] } ?? .never
      return formulas.any(of: [down(node: node), worker, down(replica.domains)])
    }
    return formulas.any(of: [own, formulas.all(of: replicas)])
  }

  /// Returns the condition under which a component lacks one of its dependencies.
  func lacksDependency(_ component: Component, name: String, node: Int?) -> Formula {
    guard !dependenciesDown.isEmpty else { return .never }
    let names = [name] + (node.map { [cluster.nodes[$0].name] } ?? [])
    return anyDependency { $0.isNeeded(by: component, named: names) }
  }

  /// Returns the condition under which a service lacks one of its own dependencies.
  func lacksDependency(_ service: Service) -> Formula {
    dependenciesDown.isEmpty ? .never : anyDependency { $0.dependents.contains(.service(service)) }
  }

  private func anyDependency(where isNeeded: (Dependency) -> Bool) -> Formula {
    formulas.any(of: zip(cluster.dependencies, dependenciesDown).filter { isNeeded($0.0) }.map(\.1))
  }
}

extension Cluster {
  /// The workers that run a dependency, each with its failure domains and the first such dependency.
  var dependencyHosts: [(name: String, domains: [FailureDomain], dependency: Int)] {
    guard !dependencies.isEmpty else { return [] }
    var seen = Set(nodes.map(\.name))
    return dependencies.enumerated().flatMap { index, dependency in
      dependency.replicas.compactMap { replica in
        guard let name = replica.machine, seen.insert(name).inserted else { return nil }
        return (name, replica.domains, index)
      }
    }
  }

  /// The failure domains of all dependencies, for the types that the control plane uses too.
  var dependencyDomains: [FailureDomain] {
    dependencies.flatMap(\.replicas).flatMap(\.domains).filter { levels.contains($0.level) }
  }
}
