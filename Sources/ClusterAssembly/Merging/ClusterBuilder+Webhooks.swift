internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// Returns the webhooks that intercept requests of the control plane, and records missing facts.
  ///
  /// Fail-closed entries that call the same Service go down together, so they become one webhook.
  mutating func buildWebhooks(in objects: ClusterObjects) -> [Webhook] {
    var webhooks: [Webhook] = []
    var byService: [ServiceName: Int] = [:]
    for entry in objects.webhooks.uniqued(by: { [$0.object, $0.name.value] }) {
      var webhook = Self.webhook(entry, objects)
      noteUnknownMatch(entry, objects)
      guard !webhook.blocks.isEmpty else { continue }
      if entry.failsClosed, let index = entry.service.flatMap({ byService[$0] }) {
        let blocks = webhooks[index].blocks + webhook.blocks
        webhooks[index].blocks = Webhook.Block.allCases.filter(blocks.contains)
        webhooks[index].configurations = (webhooks[index].configurations + [entry.object]).uniqued
        continue
      }
      let names = [entry.configuration, entry.name.value, "\(entry.object)/\(entry.name.value)"]
      webhook.name = names.first { name in !webhooks.contains { $0.name == name } } ?? names[2]
      if entry.failsClosed, let service = entry.service {
        byService[service] = webhooks.count
        if webhook.replicas == nil { noteUnknownPods(of: webhook, service) }
      }
      webhooks.append(webhook)
    }
    return webhooks
  }

  private static func webhook(_ entry: WebhookRegistration, _ objects: ClusterObjects) -> Webhook {
    var webhook = Webhook(name: entry.configuration, at: entry.name.span)
    webhook.blocks = Webhook.Block.allCases.filter {
      entry.intercepts($0, labels: objects.namespaces) == true
    }
    // A webhook that exempts the control plane is the concern of the workloads alone.
    if webhook.blocks == [.writes] { webhook.blocks = [] }
    webhook.failsClosed = entry.failsClosed
    webhook.isMutating = entry.isMutating
    webhook.timeoutSeconds = entry.timeoutSeconds
    webhook.configurations = [entry.object]
    webhook.replicas = entry.service.flatMap { objects.endpoints[$0] }?.uniqued(by: \.machine).map {
      Dependency.Replica(
        machine: $0.machine, domains: $0.machine.flatMap { objects.nodeDomains[$0] } ?? $0.domains)
    }
    return webhook
  }

  private mutating func noteUnknownMatch(_ entry: WebhookRegistration, _ objects: ClusterObjects) {
    let open = [Webhook.Block.leases, .heartbeats].first {
      entry.intercepts($0, labels: objects.namespaces) == nil
    }
    guard entry.failsClosed, let open else { return }
    let reason =
      entry.isConditional
      ? "objectSelector and matchConditions are not evaluated"
      : "the labels of the namespace are not in the input"
    missingFacts.append(
      MissingFact(
        about: "webhook:\(entry.configuration)", fact: MissingFact.webhook,
        message: "webhook \(entry.configuration) may block \(open.requests) (\(reason))",
        span: entry.name.span,
        file: entry.isConditional ? nil : "the output of `kubectl get namespaces -o yaml`"))
  }

  private mutating func noteUnknownPods(of webhook: Webhook, _ service: ServiceName) {
    missingFacts.append(
      MissingFact(
        about: "webhook:\(webhook.name)", fact: MissingFact.webhook,
        message: "no EndpointSlice shows which machines run webhook \(webhook.name)",
        span: webhook.span,
        file: "the output of `kubectl get endpointslices -n \(service.namespace) -o yaml`"))
  }
}
