public import Syntax

/// A controller manager or scheduler instance that takes part in leader election.
public struct ControllerInstance: Sendable {
  /// The route from the instance to the API.
  public enum Path: String, Sendable, CaseIterable {
    /// The API server on the same node.
    case local
    /// The control-plane endpoint, through the load balancer.
    case endpoint

    /// Returns the route that kubespray sets up if it has `loadbalancer_apiserver`, or `nil` if the Kubernetes
    /// version does not show which release of kubespray is in use.
    ///
    /// Releases 2.12 to 2.30 point both kubeconfigs at the load balancer (kubeadm-fix-apiserver.yml). Only
    /// those install Kubernetes up to 1.32, and only later ones install 1.35 or later.
    public static func ofKubespray(installing version: KubernetesVersion?) -> Path? {
      guard let version else { return nil }

      if (version.major, version.minor) <= (1, 32) { return .endpoint }
      return (version.major, version.minor) >= (1, 35) ? .local : nil
    }
  }

  /// The name of its node.
  public let name: String
  public let node: Int?
  public let invocation: Invocation
  public let path: Path
  /// The index of the API server on another machine that the instance connects to, if any. It
  /// overrides `path`.
  public let remoteAPIServer: Int?

  public init(
    name: String, node: Int?, invocation: Invocation, path: Path, remoteAPIServer: Int? = nil
  ) {
    self.name = name
    self.node = node
    self.invocation = invocation
    self.path = path
    self.remoteAPIServer = remoteAPIServer
  }
}

extension Cluster {
  /// Returns the route of a component's instances. One without a local API server has no choice, so the
  /// others decide.
  public func path(of electors: [ControllerInstance]) -> ControllerInstance.Path? {
    let withChoice = electors.first { elector in apiServers.contains { $0.node == elector.node } }
    return (withChoice ?? electors.first)?.path
  }

  /// Returns the index of the only API server that an instance connects to, or `nil` if it uses the
  /// endpoint or has no API server.
  public func server(of elector: ControllerInstance) -> Int? {
    if let server = elector.remoteAPIServer { return server }
    return elector.path == .local ? apiServers.firstIndex { $0.name == elector.name } : nil
  }
}
