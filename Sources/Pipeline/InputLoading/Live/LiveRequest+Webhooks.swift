internal import ClusterModel
internal import ClusterStateFormats
internal import FormatRegistry
internal import FormatSupport
internal import Syntax

extension LiveRequest {
  /// The webhook configurations of both kinds.
  static let webhooks = LiveRequest(
    subject: "the admission webhooks",
    resource: "validatingwebhookconfigurations,mutatingwebhookconfigurations", role: .optional)

  /// Returns the Services of the fail-closed webhooks that may block the control plane.
  static func services(of webhooks: [WebhookRegistration]) -> [ServiceName] {
    let services = webhooks.filter { $0.failsClosed && $0.mayBlockControlPlane(labels: [:]) }
      .compactMap(\.service).uniqued.filter { isName($0.namespace) && isName($0.name) }
    return Array(services.prefix(ClusterObjects.maxBlockingWebhooks))
  }

  /// Returns the request for the labels of the namespaces that decide a match; `nil` if none do.
  static func namespaces(of webhooks: [WebhookRegistration]) -> LiveRequest? {
    let needsLabels = webhooks.contains { webhook in
      webhook.mayBlockControlPlane(labels: [:])
        && webhook.namespaceSelector.contains { $0.key != WebhookRegistration.nameLabel }
    }
    guard needsLabels else { return nil }
    let names =
      ["default", "kube-system", "kube-node-lease"] + services(of: webhooks).map(\.namespace)
    return LiveRequest(
      subject: "the namespace labels", resource: "namespaces",
      arguments: [
        "--selector",
        "\(WebhookRegistration.nameLabel) in (\(names.uniqued.joined(separator: ",")))",
      ], role: .optional)
  }

  static func endpoints(of service: ServiceName) -> LiveRequest {
    LiveRequest(
      subject: "the webhook endpoints", resource: "endpointslices", namespace: service.namespace,
      arguments: ["--selector", "kubernetes.io/service-name=\(service.name)"],
      role: .topology(affects: []))
  }

  static func service(_ service: ServiceName) -> LiveRequest {
    LiveRequest(
      subject: "the webhook's Service", resource: "services", namespace: service.namespace,
      arguments: [service.name, "--ignore-not-found"], role: .topology(affects: []))
  }

  /// Returns whether a string from the cluster is safe to use as a name in kubectl's arguments.
  private static func isName(_ text: String) -> Bool {
    !text.hasPrefix("-") && text.allSatisfy { $0.isLetter || $0.isNumber || $0 == "-" }
  }
}

extension LiveObject {
  /// Creates an EndpointSlice without endpoints. It records that a Service was seen to have none.
  init(emptySliceOf service: ServiceName) {
    let slice: JSONValue = [
      "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice",
      "metadata": [
        "name": .text(service.name), "namespace": .text(service.namespace),
        "labels": ["kubernetes.io/service-name": .text(service.name)],
      ],
    ]
    self.init(bytes: slice.render())
  }

  /// The webhooks, endpoints or labels that the object holds.
  var clusterObjects: ClusterObjects {
    ObjectReader(FormatInput(SourceFile(id: FileID(0), path: "object.json", bytes: bytes))).objects
  }
}
