public import Syntax

/// An admission webhook, reduced to the control-plane requests that it intercepts.
public struct Webhook: Sendable {
  /// A group of requests that a webhook can block.
  public enum Block: String, CaseIterable, Sendable {
    /// The renewal of leader leases in kube-system.
    case leases
    /// The renewal of node leases in kube-node-lease.
    case heartbeats
    /// The creation or binding of pods in the webhook's own namespace.
    case ownPods = "own-pods"
    /// The creation of nodes, or of pods in kube-system.
    case systemPods = "system-pods"
    /// The update of nodes, such as a cordon or a network plugin's annotation.
    case nodeUpdates = "node-updates"
    /// The writes of ordinary clients.
    case writes

    /// The requests as a noun phrase.
    public var requests: String {
      switch self {
      case .leases: "leader lease renewals"
      case .heartbeats: "node heartbeats"
      case .ownPods: "its own replacement pods"
      case .systemPods: "new system pods or nodes"
      case .nodeUpdates: "node updates"
      case .writes: "API writes"
      }
    }

    /// The seconds after which a component abandons a lease renewal by default: half of
    /// `--leader-elect-renew-deadline`, or the kubelet's `nodeStatusUpdateFrequency`.
    public var defaultRequestTimeout: Int? {
      switch self {
      case .leases: 5
      case .heartbeats: 10
      case .ownPods, .systemPods, .nodeUpdates, .writes: nil
      }
    }
  }

  /// The API server's default for `timeoutSeconds`.
  public static let defaultTimeout = 10

  public var name: String
  public var span: Span
  /// The requests that it is known to intercept, in the order of `Block.allCases`.
  public var blocks: [Block] = []
  /// Whether the API server rejects requests while the webhook is down (`failurePolicy: Fail`).
  public var failsClosed = true
  public var isMutating = false
  public var timeoutSeconds = defaultTimeout
  /// The ready pods; `nil` if they are unknown.
  public var replicas: [Dependency.Replica]?
  /// The Service whose pods serve it; `nil` for a URL or a spec.
  public var service: ServiceName?
  /// The objects that register it, as `KIND/NAME` for kubectl.
  public var configurations: [String] = []

  public init(name: String, at span: Span) {
    self.name = name
    self.span = span
  }

  /// Whether no replacement pod can start once all pods are lost.
  public var preventsOwnRecovery: Bool { blocks.contains(.leases) || blocks.contains(.ownPods) }

  /// The blocked requests as a list in a sentence.
  public var blockedRequests: String {
    // A webhook that blocks ordinary writes blocks nearly everything, which needs no full list.
    if blocks.contains(.writes), let first = blocks.first, first != .writes {
      return "API writes, including \(first.requests)"
    }
    return Words.listed(blocks.map(\.requests))
  }

  /// The webhook as a dependency; `nil` if the control plane does not need it.
  public var dependency: Dependency? {
    guard failsClosed, !blocks.isEmpty else { return nil }
    var dependency = Dependency(.webhook, name: name, at: span)
    dependency.replicas = replicas ?? []
    dependency.hasFailed = replicas?.isEmpty == true
    dependency.hasUnknownReplicas = replicas == nil && service != nil
    dependency.blocksNodeUpdates = blocks.contains(.nodeUpdates)
    dependency.dependents = blocks.flatMap { block -> [Dependency.Dependent] in
      switch block {
      case .leases: [.service(.scheduling), .service(.reconciliation)]
      case .heartbeats: [.service(.nodeHeartbeats)]
      case .writes: [.service(.apiWrite)]
      case .ownPods, .systemPods, .nodeUpdates: []
      }
    }
    dependency.failure = "webhook \(name) has no ready pod, which blocks \(blockedRequests)"
    if preventsOwnRecovery {
      // The API server never calls a webhook for a webhook configuration.
      dependency.recovery =
        configurations.isEmpty
        ? "delete its webhook configuration"
        : "run `kubectl delete \(configurations.map(ShellWord.quoted).joined(separator: " "))`"
    }
    dependency.remedy =
      "exempt kube-system, kube-node-lease and its own namespace from webhook \(name)"
    return dependency
  }
}
