internal import ClusterFormats
internal import ClusterModel
internal import Syntax

extension LiveRequest {
  /// More Services than this are not queried.
  private static let maxServices = 32

  /// The webhook configurations of both kinds.
  static let webhooks = LiveRequest(
    subject: "the admission webhooks",
    resource: "validatingwebhookconfigurations,mutatingwebhookconfigurations", role: .optional)

  /// Returns the requests for the namespaces and endpoints of the webhooks that may block the control plane.
  static func details(ofWebhooks configurations: [LiveObject]) -> [LiveRequest] {
    let relevant = configurations.flatMap(\.clusterObjects.webhooks).filter { webhook in
      let blocks: [Webhook.Block] =
        webhook.failsClosed ? [.leases, .heartbeats, .ownPods, .systemPods] : [.leases]
      return blocks.contains { webhook.intercepts($0, labels: [:]) != false }
    }
    guard !relevant.isEmpty else { return [] }
    let services = relevant.filter(\.failsClosed).compactMap(\.service).uniqued
      .filter { isName($0.namespace) && isName($0.name) }.prefix(maxServices)
    let names = (["default", "kube-system", "kube-node-lease"] + services.map(\.namespace)).uniqued
    let namespaces = LiveRequest(
      subject: "the namespace labels", resource: "namespaces",
      arguments: [
        "--selector", "\(WebhookRegistration.nameLabel) in (\(names.joined(separator: ",")))",
      ], role: .optional)
    return [namespaces]
      + services.map { service in
        LiveRequest(
          subject: "the webhook endpoints", resource: "endpointslices",
          namespace: service.namespace,
          arguments: ["--selector", "kubernetes.io/service-name=\(service.name)"], role: .optional)
      }
  }

  /// Returns whether a string from the cluster is safe to use as a name in kubectl's arguments.
  private static func isName(_ text: String) -> Bool {
    !text.hasPrefix("-") && text.allSatisfy { $0.isLetter || $0.isNumber || $0 == "-" }
  }
}

extension LiveObject {
  /// The webhooks, endpoints or labels that the object holds.
  var clusterObjects: ClusterObjects {
    ObjectReader(FormatInput(SourceFile(id: FileID(0), path: "object.json", bytes: bytes))).objects
  }
}
