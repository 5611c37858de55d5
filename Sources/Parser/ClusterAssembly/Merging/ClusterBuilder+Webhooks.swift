internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// Returns the webhooks that intercept requests of the control plane, and records missing facts.
  /// `possible` are those with an unknown match, as they would be if it held.
  mutating func buildWebhooks(in objects: ClusterObjects) -> (known: [Webhook], possible: [Webhook])
  {
    // On a managed control plane, such a webhook is the provider's own, like GKE's Warden.
    let isManaged = documents.contains { $0.part.stated.managedProvider != nil }
    let entries = objects.webhooks.uniqued(by: { [$0.object, $0.name.value] })
      .filter { !isManaged || !$0.isOnLoopback }
    let open = entries.filter { entry in
      Webhook.Block.allCases.contains { entry.intercepts($0, labels: objects.namespaces) == nil }
    }
    for entry in open { noteUnknownMatch(entry, objects) }
    let known = Self.webhooks(entries, objects, assumingMatch: false)
    for webhook in known where webhook.failsClosed && webhook.replicas == nil {
      noteUnknownPods(of: webhook)
    }
    return (known, Self.webhooks(open, objects, assumingMatch: true))
  }

  /// Fail-closed entries that call the same Service go down together, so they become one webhook.
  private static func webhooks(
    _ entries: [WebhookRegistration], _ objects: ClusterObjects, assumingMatch: Bool
  ) -> [Webhook] {
    var webhooks: [Webhook] = []
    var byService: [ServiceName: Int] = [:]
    var taken: Set<String> = []
    for entry in entries {
      var webhook = webhook(entry, objects, assumingMatch: assumingMatch)
      guard !webhook.blocks.isEmpty else { continue }
      if entry.failsClosed, let index = entry.service.flatMap({ byService[$0] }) {
        let blocks = webhooks[index].blocks + webhook.blocks
        webhooks[index].blocks = Webhook.Block.allCases.filter(blocks.contains)
        webhooks[index].configurations = (webhooks[index].configurations + [entry.object]).uniqued
        continue
      }
      let names = [entry.configuration, entry.name.value, "\(entry.object)/\(entry.name.value)"]
      webhook.name = names.first { taken.insert($0).inserted } ?? names[2]
      if entry.failsClosed, let service = entry.service { byService[service] = webhooks.count }
      webhooks.append(webhook)
    }
    return webhooks
  }

  private static func webhook(
    _ entry: WebhookRegistration, _ objects: ClusterObjects, assumingMatch: Bool
  ) -> Webhook {
    var webhook = Webhook(name: entry.configuration, at: entry.name.span)
    webhook.blocks = Webhook.Block.allCases.filter {
      entry.intercepts($0, labels: objects.namespaces) ?? assumingMatch
    }
    // A webhook that exempts the control plane is the concern of the workloads alone.
    if webhook.blocks == [.writes] { webhook.blocks = [] }
    webhook.failsClosed = entry.failsClosed
    webhook.isMutating = entry.isMutating
    webhook.timeoutSeconds = entry.timeoutSeconds
    webhook.configurations = [entry.object]
    webhook.service = entry.service
    webhook.replicas = entry.service.flatMap { objects.endpoints[$0] }?.uniqued(by: \.machine).map {
      Dependency.Replica(
        machine: $0.machine, domains: $0.machine.flatMap { objects.nodeDomains[$0] } ?? $0.domains)
    }
    return webhook
  }

  private mutating func noteUnknownMatch(_ entry: WebhookRegistration, _ objects: ClusterObjects) {
    let open = [Webhook.Block.leases, .heartbeats].first { block in
      entry.intercepts(block, labels: objects.namespaces) == nil
        && (entry.failsClosed || entry.timeoutSeconds >= block.defaultRequestTimeout ?? .max)
    }
    guard let open else { return }
    let reason =
      entry.isConditional
      ? "matchConditions are not evaluated" : "the labels of the namespace are not in the input"
    let effect = entry.failsClosed ? "block" : "delay"
    missingFacts.append(
      MissingFact(
        about: "webhook:\(entry.configuration)", topic: .webhook,
        message: "webhook \(entry.configuration) may \(effect) \(open.requests) (\(reason))",
        span: entry.name.span,
        file: entry.isConditional ? nil : "the output of `kubectl get namespaces -o yaml`"))
  }

  private mutating func noteUnknownPods(of webhook: Webhook) {
    guard let namespace = webhook.service.map({ ShellWord.quoted($0.namespace) }) else { return }
    missingFacts.append(
      MissingFact(
        about: "webhook:\(webhook.name)", topic: .webhook,
        message: "no EndpointSlice shows which machines run webhook \(webhook.name)",
        span: webhook.span,
        file: "the output of `kubectl get endpointslices -n \(namespace) -o yaml`"))
  }
}
