public import Syntax

/// One entry of a ValidatingWebhookConfiguration or MutatingWebhookConfiguration.
///
/// Matching follows k8s.io/apiserver pkg/admission/plugin/webhook/predicates. A result of `nil` means
/// that it depends on labels that were not seen, or on a CEL expression.
public struct WebhookRegistration: Sendable {
  /// One of the webhook's `rules`.
  public struct Rule: Sendable {
    public var operations: [String] = []
    public var groups: [String] = []
    public var versions: [String] = []
    public var resources: [String] = []
    public var scope = "*"

    public init() {}

    fileprivate func matches(_ request: Request) -> Bool {
      func has(_ list: [String], _ value: String) -> Bool {
        list.contains { $0 == "*" || $0 == value }
      }
      let hasResource = resources.contains { entry in
        let resource = entry.prefix { $0 != "/" }
        return has([String(resource)], request.resource)
          && has([String(entry.dropFirst(resource.count + 1))], request.subresource)
      }
      return hasResource && has(operations, request.operation) && has(groups, request.group)
        && has(versions, "v1") && has([scope], request.namespace == nil ? "Cluster" : "Namespaced")
    }
  }

  /// Whether its URL is a loopback address, so that it runs next to each API server.
  public var isOnLoopback = false

  /// One term of a label selector. An entry of `matchLabels` is an `In` with one value.
  public typealias Requirement = NodeSelection.Requirement

  fileprivate struct Request {
    let operation: String
    var group = ""
    let resource: String
    var subresource = ""
    var namespace: String?
    /// Whether the object is the webhook's own pod, which an opt-out label often exempts.
    var isOwnPod = false
  }

  /// The label that the API server sets on every namespace.
  public static let nameLabel = "kubernetes.io/metadata.name"

  /// The name of the configuration object.
  public let configuration: String
  public let name: Located<String>
  public let isMutating: Bool
  public var failsClosed = true
  public var timeoutSeconds = Webhook.defaultTimeout
  /// The Service that the API server calls; `nil` if it calls a URL.
  public var service: ServiceName?
  public var rules: [Rule] = []
  public var namespaceSelector: [Requirement] = []
  public var objectSelector: [Requirement] = []
  /// Whether `matchConditions` narrow the match.
  public var isConditional = false

  public init(configuration: String, name: Located<String>, isMutating: Bool) {
    self.configuration = configuration
    self.name = name
    self.isMutating = isMutating
  }

  /// The configuration object as `KIND/NAME` for kubectl.
  public var object: String {
    "\(isMutating ? "mutating" : "validating")webhookconfiguration/\(configuration)"
  }

  /// Returns whether the webhook intercepts a group of requests, given the labels of the known namespaces.
  public func intercepts(_ block: Webhook.Block, labels: [String: [String: String]]) -> Bool? {
    let answers = requests(for: block).map { matches($0, labels) }
    // Most webhooks exist to block one kind of resource, which is not an outage of API writes.
    return block == .writes ? answers.allTrue : answers.anyTrue
  }

  /// Returns whether the webhook may intercept a request of the control plane itself.
  public func mayBlockControlPlane(labels: [String: [String: String]]) -> Bool {
    Webhook.Block.allCases.contains { $0 != .writes && intercepts($0, labels: labels) != false }
  }

  private func requests(for block: Webhook.Block) -> [Request] {
    func lease(in namespace: String) -> Request {
      Request(
        operation: "UPDATE", group: "coordination.k8s.io", resource: "leases", namespace: namespace)
    }
    func pod(_ subresource: String = "", in namespace: String) -> Request {
      Request(
        operation: "CREATE", resource: "pods", subresource: subresource, namespace: namespace,
        isOwnPod: block == .ownPods)
    }
    return switch block {
    case .leases: [lease(in: "kube-system")]
    case .heartbeats: [lease(in: "kube-node-lease")]
    case .ownPods: service.map { [pod(in: $0.namespace), pod("binding", in: $0.namespace)] } ?? []
    case .systemPods: [pod(in: "kube-system"), Request(operation: "CREATE", resource: "nodes")]
    case .nodeUpdates: [Request(operation: "UPDATE", resource: "nodes")]
    case .writes:
      [
        Request(operation: "UPDATE", resource: "configmaps", namespace: "default"),
        Request(operation: "UPDATE", group: "apps", resource: "deployments", namespace: "default"),
        lease(in: "default"),
      ]
    }
  }

  private func matches(_ request: Request, _ labels: [String: [String: String]]) -> Bool? {
    guard rules.contains(where: { $0.matches(request) }) else { return false }
    var answers: [Bool?] = isConditional ? [nil] : []
    // The objects of the control plane have none of the labels that a webhook selects by.
    answers += objectSelector.map { term in
      term.matches(nil).flatMap { $0 && request.isOwnPod ? nil : $0 }
    }
    if let namespace = request.namespace {
      answers += namespaceSelector.map { term in
        if term.key == Self.nameLabel { return term.matches(namespace) }
        return labels[namespace].flatMap { term.matches($0[term.key]) }
      }
    }
    return answers.allTrue
  }
}

extension WebhookRegistration.Requirement {
  fileprivate func matches(_ value: String?) -> Bool? {
    if values.contains(where: { Placeholder.isUnknown($0) }) { return nil }
    return matches(exists: value != nil, isIn: value.map(values.contains) ?? false)
  }
}
