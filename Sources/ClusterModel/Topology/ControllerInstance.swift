/// A controller manager or scheduler instance that takes part in leader election.
public struct ControllerInstance: Sendable {
  /// The route from the instance to the API.
  public enum Path: String, Sendable, CaseIterable {
    /// The API server on the same node.
    case local
    /// The control-plane endpoint, through the load balancer.
    case endpoint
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
