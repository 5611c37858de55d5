internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension ClusterSpecReader {
  /// Reads `webhooks` and `dependencies`.
  mutating func readDependencies(in section: (String) -> DataNode?) {
    for item in (section("webhooks")?.children ?? []).prefix(ClusterSchema.maxListCount) {
      guard let name = item.located("name") else { continue }
      var webhook = Webhook(name: name.value, at: name.span)
      let blocks = (item["blocks"]?.texts ?? []).map(\.value)
      webhook.blocks = Webhook.Block.allCases.filter { blocks.contains($0.rawValue) }
      webhook.failsClosed = item["failurePolicy"]?.text != "Ignore"
      webhook.isMutating = item["mutating"]?.bool() ?? false
      webhook.timeoutSeconds = min(
        max(item["timeoutSeconds"]?.int() ?? Webhook.defaultTimeout, 1), 30)
      webhook.replicas = readReplicas(of: item)
      part.stated.webhooks.append(webhook)
    }
    checkUnique(part.stated.webhooks.map { Located($0.name, $0.span) }, "webhook")
    let items = (section("dependencies")?.children ?? []).prefix(ClusterSchema.maxListCount)
    for item in items { readDependency(item) }
    checkUnique(items.compactMap { $0.located("name") }, "dependency")
    let placed =
      part.stated.webhooks.filter { $0.failsClosed && !$0.blocks.isEmpty }.map {
        ($0.span, $0.replicas ?? [])
      }
      + part.stated.dependencies.map { ($0.span, $0.replicas) }
    let most = ClusterObjects.maxBlockingWebhooks
    let redundant = placed.filter { $0.1.count { $0.machine != nil } > 1 }
    guard redundant.count > most else { return }
    facts.report(
      "more than \(most) dependencies and webhooks run on several machines, which is too many "
        + "for an exact answer", redundant[most].0)
  }

  private mutating func readDependency(_ item: DataNode) {
    guard let name = item.located("name") else { return }
    var dependency = Dependency(.external, name: name.value, at: name.span)
    let kind = item["kind"].flatMap { ExternalKind(rawValue: $0.text) } ?? .other
    let needs = item["neededBy"].map {
      $0.texts.compactMap { Dependency.Dependent(name: $0.value) }
    }
    dependency.dependents = needs ?? kind.dependents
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
    return nodes.children.prefix(ClusterSchema.maxListCount).map { node in
      let own = node.kind == .mapping ? readDomains(node["domains"]) : []
      return Dependency.Replica(
        machine: (node.located ?? node.located("name"))?.value,
        domains: own + shared.filter { place in !own.contains { $0.level == place.level } })
    }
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
