internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension ClusterSpecReader {
  /// Reads `webhooks` and `dependencies`.
  mutating func readDependencies(in section: (String) -> DataNode?) {
    let webhooks = (section("webhooks")?.children ?? []).prefix(ClusterSchema.maxListCount)
    for item in webhooks { readWebhook(item) }
    checkUnique(part.stated.webhooks.map { Located($0.name, $0.span) }, "webhook")

    let dependencies = (section("dependencies")?.children ?? []).prefix(ClusterSchema.maxListCount)
    for item in dependencies { readDependency(item) }
    checkUnique(dependencies.compactMap { $0.located("name") }, "dependency")

    checkReplicatedDependencyLimit()
  }

  /// Reports if more dependencies and blocking webhooks are replicated than the analysis can handle.
  private func checkReplicatedDependencyLimit() {
    func areOnSeveralMachines(_ replicas: [Dependency.Replica]) -> Bool {
      replicas.count { $0.machine != nil } > 1
    }
    // Only a webhook whose outage rejects requests can take a service down.
    let blockingWebhooks = part.stated.webhooks.filter { $0.failsClosed && !$0.blocks.isEmpty }
    let webhooks = blockingWebhooks.filter { areOnSeveralMachines($0.replicas ?? []) }
    let dependencies = part.stated.dependencies.filter { areOnSeveralMachines($0.replicas) }

    let spans = webhooks.map(\.span) + dependencies.map(\.span)
    let limit = ClusterObjects.maxBlockingWebhooks
    guard let firstExcess = spans.dropFirst(limit).first else { return }
    facts.report(
      "more than \(limit) dependencies and webhooks run on several machines, which is too many "
        + "for an exact answer", firstExcess)
  }

  private mutating func readWebhook(_ item: DataNode) {
    guard let name = item.located("name") else { return }

    var webhook = Webhook(name: name.value, at: name.span)
    let blocks = (item["blocks"]?.texts ?? []).map(\.value)
    webhook.blocks = Webhook.Block.allCases.filter { blocks.contains($0.rawValue) }
    webhook.failsClosed = item["failurePolicy"]?.text != "Ignore"
    webhook.isMutating = item["mutating"]?.bool() ?? false

    // Kubernetes allows a timeout of 1 to 30 seconds.
    let timeout = item["timeoutSeconds"]?.int() ?? Webhook.defaultTimeout
    webhook.timeoutSeconds = min(max(timeout, 1), 30)
    webhook.replicas = readReplicas(of: item)
    part.stated.webhooks.append(webhook)
  }

  private mutating func readDependency(_ item: DataNode) {
    guard let name = item.located("name") else { return }

    var dependency = Dependency(.external, name: name.value, at: name.span)
    let kind = item["kind"].flatMap { ExternalKind(rawValue: $0.text) } ?? .other
    let neededBy = item["neededBy"]?.texts.compactMap { Dependency.Dependent(name: $0.value) }
    dependency.dependents = neededBy ?? kind.dependents
    dependency.replicas = readReplicas(of: item) ?? []
    dependency.recovery = item.located("recovery")?.value
    part.stated.dependencies.append(dependency)
  }

  /// Returns a replica for each of `nodes`, or a single one in `domains`; `nil` if neither key is set.
  private mutating func readReplicas(of item: DataNode) -> [Dependency.Replica]? {
    let shared = readDomains(item["domains"])
    guard let nodes = item["nodes"], nodes.kind == .sequence else {
      return shared.isEmpty ? nil : [Dependency.Replica(machine: nil, domains: shared)]
    }

    var replicas: [Dependency.Replica] = []
    for node in nodes.children.prefix(ClusterSchema.maxListCount) {
      let name = node.located ?? node.located("name")
      // A node's failure domain overrides the shared one of the same type.
      let nodeDomains = node.kind == .mapping ? readDomains(node["domains"]) : []
      let inherited = shared.filter { domain in !nodeDomains.contains { $0.level == domain.level } }
      replicas.append(Dependency.Replica(machine: name?.value, domains: nodeDomains + inherited))
    }
    return replicas
  }
}

/// The `kind` of an entry of `dependencies`, which sets the default for `neededBy`.
enum ExternalKind: String, CaseIterable {
  case kms, dns, storage, other

  fileprivate var dependents: [Dependency.Dependent] {
    switch self {
    case .kms, .dns: [.service(.apiWrite), .service(.nodeHeartbeats)]
    case .storage: [.component(.etcd, machine: nil)]
    case .other: [.component(.apiServer, machine: nil)]
    }
  }
}
