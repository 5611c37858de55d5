public import Syntax

/// One API server of the cluster.
public struct APIServer: Sendable {
  /// The name of its node.
  public let name: String
  /// The index into the cluster's nodes; `nil` if the machine is not a known node.
  public let node: Int?
  public let invocation: Invocation
  public let servers: EtcdServers

  public init(name: String, node: Int?, invocation: Invocation, servers: EtcdServers) {
    self.name = name
    self.node = node
    self.invocation = invocation
    self.servers = servers
  }

  /// A sentence that says why it is unknown which etcd members this API server reaches; `nil` if it is known.
  public var unknownEndpointsMessage: String? {
    guard let reason = servers.unknownReason else { return nil }
    if servers.lacksConfigFile { return "\(reason), and the config of \(name) is not in the input" }
    return "the etcd endpoints of \(name) are unknown: \(reason)"
  }

  /// Returns whether the API server reaches etcd only on its own node. `listed` replaces the indices
  /// of the members that its endpoints name.
  public func listsOnlyLocalMember(of members: [Member], listed: [Int]? = nil) -> Bool {
    let listed = listed ?? servers.members
    guard let node, !listed.isEmpty else { return false }
    return listed.allSatisfy { members[$0].node == node }
  }
}

/// The etcd endpoints of one API server, resolved to members of the main cluster.
public struct EtcdServers: Sendable {
  /// The source of the endpoints.
  public enum Source: Sendable, Hashable {
    /// The `--etcd-servers` flag in the flag set with this index.
    case flag(flagSet: Int)
    /// A list of endpoints in another field, such as kubeadm's `etcd.external.endpoints`.
    case list
    /// `etcdEndpoints: local` or `all` in a haplan spec.
    case policy(EndpointPolicy)
    /// The default: the local member for stacked etcd, and all members for external etcd.
    case assumed
    /// The command line lacks `--etcd-servers`, so the API server would not start.
    case missing
    /// The endpoints are set outside the input, as the string explains.
    case unknown(String)
  }

  public let source: Source
  /// The range of the whole value, or the nearest location.
  public let span: Span?
  public let endpoints: [EtcdEndpoint]
  /// The reason why the list proves no tolerance, if that depends on whether a stray name is a DNS alias.
  let aliasDoubt: String?
  /// Whether the endpoints are unknown only because the input has no unit or manifest for this API server.
  public var lacksConfigFile = false

  public init(source: Source, span: Span?, endpoints: [EtcdEndpoint], aliasDoubt: String? = nil) {
    self.aliasDoubt = aliasDoubt
    self.source = source
    self.span = span
    self.endpoints = endpoints
  }

  /// The reason why it is unknown which members the API server reaches; `nil` if it is known.
  public var unknownReason: String? {
    if case .unknown(let reason) = source { reason } else { aliasDoubt }
  }

  /// Whether a file lists the endpoints explicitly.
  public var isStated: Bool {
    switch source {
    case .flag, .list: true
    case .policy, .assumed, .missing, .unknown: false
    }
  }

  /// Whether the list has an unresolved host name, which may reach additional members.
  public var hasUnresolvedHost: Bool { endpoints.contains(where: \.isUnresolved) }

  /// The sorted, unique indices of the members that the list reaches.
  public var members: [Int] {
    let all = endpoints.compactMap { $0.followsSpace ? nil : $0.member }
    return zip(all, all.dropFirst()).allSatisfy { $0 < $1 } ? all : all.uniqued.sorted()
  }
}

/// One endpoint of an API server's list.
public struct EtcdEndpoint: Sendable {
  /// The ways in which an endpoint that matches no member may still reach one.
  public enum Doubt: Sendable {
    /// No file resolves the host, so it may be any member.
    case unresolved
    case loadBalancer
    /// The only endpoint is an address at which a load balancer or an etcd gateway may listen.
    case possibleProxy
    /// The members are known by other host names, so this one works only if it is a DNS alias.
    case strayName
  }

  public let text: Located<String>
  /// The index of the member that the endpoint names; `nil` if none matches.
  public var member: Int?
  public let doubt: Doubt?
  /// Whether a space precedes the endpoint, so that the API server cannot connect to it.
  public var followsSpace = false

  public init(text: Located<String>, member: Int?) {
    (self.text, self.member, doubt) = (text, member, nil)
  }

  /// Creates an endpoint that matches no member.
  public init(text: Located<String>, _ doubt: Doubt?) {
    (self.text, member, self.doubt) = (text, nil, doubt)
  }

  /// Whether the endpoint may reach any member, so that it is not a mistake.
  public var isUnresolved: Bool { doubt != nil && doubt != .strayName }
}
