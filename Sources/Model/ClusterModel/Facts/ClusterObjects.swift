public import Syntax

/// The namespace and name of a Service.
public struct ServiceName: Hashable, Sendable {
  public let namespace: String
  public let name: String

  public init(namespace: String, name: String) {
    self.namespace = namespace
    self.name = name
  }
}

/// A `kms` provider of an EncryptionConfiguration.
public struct KMSProvider: Sendable {
  public let name: Located<String>
  /// The path of the plugin's socket.
  public let socket: String
  /// Whether it is the provider with which Secrets are written.
  public let encryptsSecrets: Bool
  /// Whether it is the provider with which Leases are written.
  public var encryptsLeases = false

  public init(name: Located<String>, socket: String, encryptsSecrets: Bool) {
    self.name = name
    self.socket = socket
    self.encryptsSecrets = encryptsSecrets
  }
}

/// A DaemonSet or static pod that mounts a host path, and so may serve a KMS socket.
public struct SocketHost: Sendable {
  public let name: Located<String>
  public let isDaemonSet: Bool
  public var hostPaths: [String] = []
  /// The commands, arguments and environment values of its containers.
  public var words: [String] = []
  /// The first Secret without which it cannot start.
  public var secret: Located<String>?

  public init(name: Located<String>, isDaemonSet: Bool) {
    self.name = name
    self.isDaemonSet = isDaemonSet
  }

  /// Returns whether it serves a socket. Many agents mount all of /run, so a directory that is shared in
  /// this way counts only if the containers name the socket.
  public func serves(_ socket: String) -> Bool {
    func steps(_ path: String) -> [Substring] {
      let steps = path.split(separator: "/")
      return steps.starts(with: ["var", "run"]) ? Array(steps.dropFirst()) : steps
    }
    let target = steps(socket)
    let isNamed = target.last.map { file in words.contains { $0.contains(file) } } ?? false
    return hostPaths.map(steps).contains { path in
      target.starts(with: path) && (isNamed || path.count > 1 && path.count + 1 >= target.count)
    }
  }
}

/// Kubernetes objects that show dependencies of a control plane, but describe no cluster by themselves.
public struct ClusterObjects: Sendable {
  public var webhooks: [WebhookRegistration] = []
  /// Whether a webhook was skipped because of an invalid value.
  public var hasInvalidWebhook = false
  /// The labels of each namespace.
  public var namespaces: [String: [String: String]] = [:]
  /// The ready endpoints of each Service that has an EndpointSlice.
  public var endpoints: [ServiceName: [Dependency.Replica]] = [:]
  /// The failure domains of each node.
  public var nodeDomains: [String: [FailureDomain]] = [:]
  public var kmsProviders: [KMSProvider] = []
  public var socketHosts: [SocketHost] = []

  public init() {}

  /// Whether there are no objects at all.
  public var isEmpty: Bool {
    webhooks.isEmpty && namespaces.isEmpty && endpoints.isEmpty && nodeDomains.isEmpty
      && kmsProviders.isEmpty && socketHosts.isEmpty && !hasInvalidWebhook
  }

  /// Returns whether these objects add anything to the webhooks and KMS providers among `all`.
  public func areRelevant(among all: ClusterObjects) -> Bool {
    !webhooks.isEmpty || hasInvalidWebhook || !kmsProviders.isEmpty
      || !all.webhooks.isEmpty && !(namespaces.isEmpty && endpoints.isEmpty && nodeDomains.isEmpty)
      || all.kmsProviders.contains { provider in socketHosts.contains { $0.serves(provider.socket) }
      }
  }

  /// Adds the objects of another file.
  public mutating func merge(_ other: ClusterObjects) {
    webhooks += other.webhooks
    namespaces.merge(other.namespaces) { $0.merging($1) { first, _ in first } }
    endpoints.merge(other.endpoints, uniquingKeysWith: +)
    nodeDomains.merge(other.nodeDomains) { first, _ in first }
    kmsProviders += other.kmsProviders
    socketHosts += other.socketHosts
  }

  /// The maximum number of fail-closed webhooks in a cluster that may block the control plane. The time
  /// to evaluate them grows faster than their number.
  public static let maxBlockingWebhooks = 64

  /// The problem if there are more blocking webhooks than haplan evaluates.
  public var webhookLimitProblem: InputProblem? {
    let blocking = webhooks.filter { $0.failsClosed && $0.mayBlockControlPlane(labels: namespaces) }
      .uniqued { $0.service.map { [$0.namespace, $0.name] } ?? [$0.object, $0.name.value, ""] }
    return blocking.dropFirst(Self.maxBlockingWebhooks).first.map {
      InputProblem(
        "webhook \($0.configuration) exceeds the limit of \(Self.maxBlockingWebhooks) fail-closed "
          + "webhooks that may block the control plane", $0.name.span)
    }
  }

  /// Returns the DaemonSet that runs a provider's plugin, unless a static pod runs it too.
  public func daemonSet(serving provider: KMSProvider) -> SocketHost? {
    let hosts = socketHosts.filter { $0.serves(provider.socket) }
    return hosts.allSatisfy(\.isDaemonSet) ? hosts.first : nil
  }
}
