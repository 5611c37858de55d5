internal import ClusterModel
internal import Reliability

extension SystemModel {
  /// Returns the condition under which a dependency is down: it fails as a whole, or every one of
  /// its replicas does.
  func down(dependency index: Int) -> Formula {
    let dependency = cluster.dependencies[index]
    if dependency.hasFailed { return .always }

    let failedAsWhole = failed(inventory.dependencies[index])
    guard !dependency.replicas.isEmpty else { return failedAsWhole }

    let replicasDown = dependency.replicas.map { replica in
      // A replica's machine is either one of the cluster's nodes or a worker.
      let node = cluster.nodes.firstIndex { $0.name == replica.machine }
      let workerDown = replica.machine.flatMap { workersDown[$0] } ?? .never
      return formulas.any(of: [down(node: node), workerDown, down(replica.domains)])
    }
    return formulas.any(of: [failedAsWhole, formulas.all(of: replicasDown)])
  }

  /// Returns the condition under which a component lacks one of its dependencies.
  func lacksDependency(_ component: Component, name: String, node: Int?) -> Formula {
    guard !dependenciesDown.isEmpty else { return .never }

    // A dependency can refer to an instance by its own name, or by that of its node.
    var names = [name]
    if let node { names.append(cluster.nodes[node].name) }
    return anyDependencyDown { $0.isNeeded(by: component, named: names) }
  }

  /// Returns the condition under which a service lacks one of its own dependencies.
  func lacksDependency(_ service: Service) -> Formula {
    guard !dependenciesDown.isEmpty else { return .never }
    return anyDependencyDown { $0.dependents.contains(.service(service)) }
  }

  /// Returns the condition that one of the dependencies that satisfy `isNeeded` is down.
  private func anyDependencyDown(where isNeeded: (Dependency) -> Bool) -> Formula {
    var neededDown: [Formula] = []
    for (dependency, isDown) in zip(cluster.dependencies, dependenciesDown) {
      if isNeeded(dependency) { neededDown.append(isDown) }
    }
    return formulas.any(of: neededDown)
  }
}

extension Cluster {
  /// The workers that run a dependency, each with its failure domains and the first such dependency.
  var dependencyHosts: [(name: String, domains: [FailureDomain], dependency: Int)] {
    guard !dependencies.isEmpty else { return [] }

    // A replica on one of `nodes` fails with that node, and needs no worker.
    var seenMachines = Set(nodes.map(\.name))
    var hosts: [(name: String, domains: [FailureDomain], dependency: Int)] = []
    for (index, dependency) in dependencies.enumerated() {
      for replica in dependency.replicas {
        guard let machine = replica.machine, seenMachines.insert(machine).inserted else { continue }
        hosts.append((name: machine, domains: replica.domains, dependency: index))
      }
    }
    return hosts
  }

  /// The failure domains of all dependencies, for the types that the control plane uses too.
  var dependencyDomains: [FailureDomain] {
    dependencies.flatMap(\.replicas).flatMap(\.domains).filter { levels.contains($0.level) }
  }
}
