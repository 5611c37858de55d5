internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// Sets the dependencies of all documents in `stated`. Of several with one kind and name, the first counts.
  mutating func resolveDependencies(_ stated: inout StatedFacts, balancers: [LoadBalancer]) {
    stated.presence.workersOfBalancers = workers(of: balancers, among: stated.workerNames)
    let hasAny = documents.contains {
      !$0.part.stated.dependencies.isEmpty || !$0.part.stated.webhooks.isEmpty
        || !$0.part.stated.objects.isEmpty
    }
    guard hasAny else { return }
    var all: [Dependency] = []
    for document in documents {
      let machine = node(of: document)
      all += document.part.stated.dependencies.map { resolved($0, ownMachine: machine) }
    }
    for document in documents { stated.objects.merge(document.part.stated.objects) }
    let providers = stated.objects.kmsProviders
    stated.objects.kmsProviders = providers.isEmpty || isUnencrypted ? [] : providers
    let (known, possible) = buildWebhooks(in: stated.objects)
    stated.webhooks = (documents.flatMap(\.part.stated.webhooks) + known).uniqued(by: \.name)
    stated.presence.possibleWebhooks = possible.compactMap(\.dependency).map {
      resolved($0, ownMachine: nil)
    }
    all += stated.webhooks.compactMap(\.dependency).map { resolved($0, ownMachine: nil) }
    all += keyServices(in: stated, balancers: balancers)
    stated.dependencies = all.uniqued { [$0.kind.rawValue, $0.name] }
    let machines = (stated.dependencies + stated.presence.possibleWebhooks).flatMap(\.replicas)
      .compactMap(\.machine)
    stated.workerNames.formUnion(Set(machines).subtracting(nodes.map(\.name)))
  }

  /// Returns the worker that has the name or address of each load balancer, by the load balancer's name.
  private func workers(of balancers: [LoadBalancer], among names: Set<String>) -> [String: String] {
    var workers: [String: String] = [:]
    for balancer in balancers where !names.isEmpty && balancer.node == nil {
      let name = balancer.machineName
      let hosts = [name, balancer.address?.value].compactMap(\.self)
      workers[name] = names.contains(name) ? name : hosts.firstResult(documents.worker(at:))
    }
    return workers
  }

  /// Returns the dependency with its machines under the names that the cluster uses.
  func resolved(_ dependency: Dependency, ownMachine: String?) -> Dependency {
    func resolve(_ machine: String) -> String {
      let name = machine.isEmpty ? ownMachine ?? machine : machine
      return machines[name].map { nodes[$0].name } ?? name
    }
    var dependency = dependency
    dependency.replicas = dependency.replicas.map {
      Dependency.Replica(machine: $0.machine.map(resolve), domains: $0.domains)
    }
    dependency.dependents = dependency.dependents.map { dependent in
      guard case .component(let component, let machine?) = dependent else { return dependent }
      return .component(component, machine: resolve(machine))
    }
    return dependency
  }
}
