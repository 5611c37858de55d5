internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension ObjectReader {
  /// Reads the webhooks of a configuration. v1beta1 had other defaults, and was removed in 1.22.
  mutating func readWebhooks(_ object: DataNode, name: String, isMutating: Bool) {
    guard object["apiVersion"].map({ $0.text == "admissionregistration.k8s.io/v1" }) ?? true else {
      return
    }
    for entry in object["webhooks"]?.children ?? [] {
      // An entry without clientConfig is a patch for another file.
      guard let own = entry.located("name"), let client = entry["clientConfig"] else { continue }
      var webhook = WebhookRegistration(configuration: name, name: own, isMutating: isMutating)
      guard readPolicy(of: entry, into: &webhook) else { continue }
      if let service = client["service"], let name = service.located("name"),
        let namespace = service.located("namespace")
      {
        webhook.service = ServiceName(namespace: namespace.value, name: name.value)
      }
      webhook.isOnLoopback =
        client["url"].flatMap { EndpointURL.parse($0.text) }?.isLoopback == true
      webhook.rules = (entry["rules"]?.children ?? []).map(Self.rule)
      webhook.namespaceSelector = Self.selector(entry["namespaceSelector"])
      webhook.objectSelector = Self.selector(entry["objectSelector"])
      webhook.isConditional = entry["matchConditions"]?.children.isEmpty == false
      objects.webhooks.append(webhook)
    }
  }

  /// Reads `failurePolicy` and `timeoutSeconds`. Returns false if either is invalid or a placeholder.
  private mutating func readPolicy(of entry: DataNode, into webhook: inout WebhookRegistration)
    -> Bool
  {
    if let policy = entry.located("failurePolicy") {
      guard ["Fail", "Ignore"].contains(policy.value) else {
        return reject(policy, "failurePolicy must be Fail or Ignore")
      }
      webhook.failsClosed = policy.value == "Fail"
    }
    if let timeout = entry.located("timeoutSeconds") {
      guard let seconds = Int(timeout.value), (1...30).contains(seconds) else {
        return reject(timeout, "timeoutSeconds must be an integer from 1 to 30")
      }
      webhook.timeoutSeconds = seconds
    }
    return true
  }

  private mutating func reject(_ value: Located<String>, _ message: String) -> Bool {
    guard !Placeholder.isUnknown(value.value) else { return false }
    problems.report(message, value.span)
    objects.hasInvalidWebhook = true
    return false
  }

  private static func rule(_ node: DataNode) -> WebhookRegistration.Rule {
    // The core group is the empty string, which `texts` would drop.
    func list(_ key: String) -> [String] { node[key]?.children.map(\.text) ?? [] }
    var rule = WebhookRegistration.Rule()
    rule.operations = list("operations")
    rule.groups = list("apiGroups")
    rule.versions = list("apiVersions")
    rule.resources = list("resources")
    rule.scope = node.located("scope")?.value ?? rule.scope
    return rule
  }

  private static func selector(_ node: DataNode?) -> [WebhookRegistration.Requirement] {
    let labels = node?["matchLabels"]?.entries.map {
      WebhookRegistration.Requirement(key: $0.key.text, operation: "In", values: [$0.value.text])
    }
    let expressions = node?["matchExpressions"]?.children.map {
      WebhookRegistration.Requirement(
        key: $0["key"]?.text ?? "", operation: $0["operator"]?.text ?? "",
        values: $0["values"]?.children.map(\.text) ?? [])
    }
    return (labels ?? []) + (expressions ?? [])
  }
}
