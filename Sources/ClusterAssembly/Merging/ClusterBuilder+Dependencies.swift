internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// Sets the dependencies of all documents in `stated`. Of several with one kind and name, the first counts.
  mutating func resolveDependencies(_ stated: inout StatedFacts, balancers: [LoadBalancer]) {
    let hasAny = documents.contains {
      !$0.part.stated.dependencies.isEmpty || !$0.part.stated.webhooks.isEmpty
        || !$0.part.stated.objects.isEmpty
    }
    guard hasAny else { return }
    var all: [Dependency] = []
    for document in documents {
      let machine = node(of: document)
      for dependency in document.part.stated.dependencies {
        all.append(resolved(dependency, ownMachine: machine))
      }
    }
    for document in documents { stated.objects.merge(document.part.stated.objects) }
    let providers = stated.objects.kmsProviders
    stated.objects.kmsProviders = providers.isEmpty || isUnencrypted ? [] : providers
    stated.webhooks =
      (documents.flatMap(\.part.stated.webhooks) + buildWebhooks(in: stated.objects)).uniqued(
        by: \.name)
    for dependency in stated.webhooks.compactMap(\.dependency) {
      all.append(resolved(dependency, ownMachine: nil))
    }
    all += keyServices(in: stated, balancers: balancers)
    var seen: Set<[String]> = []
    stated.dependencies = all.filter { seen.insert([$0.kind.rawValue, $0.name]).inserted }
    let machines = stated.dependencies.flatMap(\.replicas).compactMap(\.machine)
    stated.workerNames.formUnion(Set(machines).subtracting(nodes.map(\.name)))
  }

  /// Returns the dependency with its machines under the names that the cluster uses.
  mutating func resolved(_ dependency: Dependency, ownMachine: String?) -> Dependency {
    let (hosts, nodes) = (hosts(), nodes)
    func resolve(_ machine: String) -> String {
      let name = machine.isEmpty ? ownMachine ?? machine : machine
      return hosts[name].map { nodes[$0].name } ?? name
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
