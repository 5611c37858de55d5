public import Syntax

/// A client that has its own address for the API, which may differ from the cluster's endpoint.
public struct APIClient: Sendable {
  /// The type of a client, which determines what stops when it is cut off.
  public enum Kind: Hashable, Sendable {
    case kubelet, kubeProxy
    /// Cilium, Calico or another pod that is configured to bypass the `kubernetes` Service.
    case networkAgent
    /// A k3s or RKE2 agent. It needs its address only to join, and then learns all servers.
    case joiningAgent
    /// A k3s or RKE2 server that joins an existing one.
    case joiningServer
    case kubeconfig
    /// The clients outside the cluster, if no node uses the endpoint.
    case external
  }

  /// The name of the client through whose first address a running cluster was queried.
  public static let currentKubeconfig = "the current kubeconfig"

  public var kind: Kind
  /// The name in reports, such as `cilium` or `kubeconfig admin.conf`.
  public let name: String
  /// The key or variable that has the address.
  public let setting: String
  /// The addresses as `host` or `host:port`. Only a kubeconfig has several, the current one first.
  public var servers: [Located<String>]
  /// The machine that the client runs on, if it is a single known one.
  public var machine: String?
  /// Whether the client is an RKE2 node, which registers on another port than the API's.
  public var joinsRKE2 = false
  /// Whether the client verifies that the serving certificate is valid for its first address.
  public var verifiesAddress = false

  public init(
    _ kind: Kind, name: String, setting: String, servers: [Located<String>], machine: String? = nil
  ) {
    self.kind = kind
    self.name = name
    self.setting = setting
    self.servers = servers
    self.machine = machine
  }

  /// Whether the client needs its address only to join the cluster.
  public var isJoining: Bool { kind == .joiningAgent || kind == .joiningServer }
}
