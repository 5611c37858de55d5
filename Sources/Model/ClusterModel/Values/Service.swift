/// A function that the control plane provides. The cases are in report order.
public enum Service: String, CaseIterable, Hashable, Sendable {
  case etcdQuorum = "etcd-quorum"
  /// A client can write through the control-plane endpoint.
  case apiWrite = "api-write"
  /// A worker's kubelet can reach a serving API server.
  case nodeHeartbeats = "node-heartbeats"
  case scheduling
  case reconciliation
  /// All other services together.
  case controlPlane = "control-plane"

  /// The name used in sentences.
  public var spoken: String {
    switch self {
    case .etcdQuorum: "etcd quorum"
    case .apiWrite: "API writes"
    case .nodeHeartbeats: "node heartbeats"
    case .scheduling: "scheduling"
    case .reconciliation: "controllers"
    case .controlPlane: "control plane"
    }
  }
}
