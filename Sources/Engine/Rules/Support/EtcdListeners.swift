import ClusterModel
import Syntax

/// The URLs that an etcd member listens on. It is reachable only there, whatever it advertises.
struct EtcdListeners {
  /// The result of connecting to a URL.
  enum Answer: Equatable {
    case served
    /// The port serves this other scheme.
    case scheme(String)
    /// Nothing listens at the address, or the port is a typo of the one that etcd listens on.
    case nobody
    case unknown
  }

  private let urls: [EndpointURL]

  /// Reads the URLs from `flags`, by default the client listeners. Fails if they are unknown.
  init?(
    _ invocation: Invocation, in view: ClusterView,
    by flags: [String] = ["listen-client-urls", "listen-client-http-urls"]
  ) {
    let all = flags.flatMap { view.urls(of: $0, invocation) }
    guard !all.isEmpty, invocation.flag(flags[0])?.flag.text != nil else { return nil }
    urls = all.map(\.value)
  }

  /// Returns the result of connecting to this member at `url`.
  func answer(to url: EndpointURL) -> Answer {
    let listenersOnPort = urls.filter { $0.port == url.port }
    if listenersOnPort.isEmpty {
      // A proxy may serve a port that etcd does not listen on.
      let isMistyped = url.isLoopback && urls.contains { Self.isTypo(url.port, of: $0.port) }
      return isMistyped ? .nobody : .unknown
    }

    let isWildcard = IPAddress.parse(url.host)?.isUnspecified == true
    if isWildcard { return .unknown }

    let reached = listenersOnPort.filter { Self.canReach($0, url) }
    guard let servedScheme = reached.first?.scheme else { return .nobody }
    let isServed = url.scheme == nil || reached.contains { $0.scheme == url.scheme }
    return isServed ? .served : .scheme(servedScheme)
  }

  /// Returns whether `port` is `other` with a wrong or swapped digit, which makes a proxy on that
  /// port unlikely. Ports 2380 to 2382 are excluded because they serve peers and metrics.
  private static func isTypo(_ port: Int, of other: Int) -> Bool {
    !(2380...2382).contains(port) && String(port).count == String(other).count
      && Spelling.distance(String(port), String(other)) == 1
  }

  /// Returns whether `url` could reach the listener. A hostname may resolve to any address, and any
  /// non-loopback address may be routed to another.
  private static func canReach(_ listener: EndpointURL, _ url: EndpointURL) -> Bool {
    IPAddress.parse(listener.host)?.isUnspecified == true || url.isNamed
      || listener.isLoopback == url.isLoopback
  }
}

extension ClusterView {
  /// Returns the located items of a list flag, or an empty array if its value is unknown.
  func items(of flag: Flag) -> [Located<String>] {
    flag.list(in: file(flag.valueSpan.file)) ?? []
  }

  /// Returns the located items of the named flag, or an empty array if it is not set.
  func list(_ name: String, _ invocation: Invocation) -> [Located<String>] {
    invocation.flag(name).map { items(of: $0.flag) } ?? []
  }

  /// Returns the located URLs in the named flag.
  func urls(of name: String, _ invocation: Invocation) -> [Located<EndpointURL>] {
    list(name, invocation).compactMap { text in
      EndpointURL.parse(text.value).map { Located($0, text.span) }
    }
  }

  /// Returns the listeners of each member of the main etcd cluster, with `nil` for unknown ones.
  func gatherEtcdListeners() -> [EtcdListeners?] {
    // If the cluster's live state is known, it takes precedence over what the flags suggest.
    let commands = cluster.stated.outages == nil ? cluster.invocations(of: .etcd) : []
    return cluster.etcd.members.map { member in
      let nodeName = member.node.map { cluster.nodes[$0].name }
      let memberCommand = commands.first { command in
        guard let machine = command.machine else { return false }
        return machine == nodeName || machine == member.name
      }

      // A command without a machine applies to all members.
      guard let command = memberCommand ?? commands.first(where: { $0.machine == nil }) else {
        return nil
      }
      return EtcdListeners(command, in: self)
    }
  }

  /// Returns the result of connecting to the member that `endpoint` refers to.
  func answer(to endpoint: EtcdEndpoint) -> EtcdListeners.Answer {
    guard let member = endpoint.member, let url = endpoint.url else { return .unknown }
    return etcdListeners[member]?.answer(to: url) ?? .unknown
  }

  /// Returns the invocations of the API servers that can reach no etcd endpoint and so fail to start.
  func invocationsWithoutEtcd(_ servers: [APIServer]) -> [Invocation] {
    servers.filter { server in
      !server.servers.endpoints.isEmpty
        && server.servers.endpoints.allSatisfy { endpoint in
          switch answer(to: endpoint) {
          case .scheme, .nobody: true
          case .served, .unknown: false
          }
        }
    }.map(\.invocation)
  }
}
