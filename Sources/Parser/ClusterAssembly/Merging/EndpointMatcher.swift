internal import ClusterModel
internal import Syntax

/// A normalized host and port.
struct EndpointKey: Hashable {
  let host: String
  let port: Int

  init(_ url: EndpointURL) {
    host = HostName.key(url.host)
    port = url.port
  }
}

/// Matches the etcd endpoints of API servers to etcd members.
struct EndpointMatcher {
  let etcd: EtcdCluster
  private let machines: MachineTable
  private let targets: MachineTable.Targets
  /// The specs and descriptions, whose authors would have listed a load balancer in front of etcd.
  private let specFiles: Set<FileID>
  private var memberByClientURL: [EndpointKey: Int] = [:]
  private var peerURLs: Set<EndpointKey> = []
  private var hosts = HostTable()
  /// Whether the address of any member is known.
  private(set) var hasKnownAddresses = false
  /// Whether some member is known only by host names, so that any IP address could belong to it.
  private var hasNameOnlyMember = false
  /// The first member on each node.
  private var memberOnNode: [Int: Int] = [:]

  /// The parsed URLs of one member.
  private struct URLs {
    let client: [EndpointURL]
    let peer: [EndpointURL]
    let listen: [EndpointURL]

    init(_ member: Member) {
      client = member.clientURLs.compactMap { EndpointURL.parse($0.value) }
      peer = member.peerURLs.compactMap { EndpointURL.parse($0.value) }
      listen = member.listenURLs.compactMap { EndpointURL.parse($0.value) }
    }

    /// Whether there are URLs, and all have a host name rather than an IP address.
    var hasOnlyNames: Bool {
      let all = client + peer + listen
      return !all.isEmpty && all.allSatisfy(\.isNamed)
    }
  }

  /// Indexes the members, unless no file lists endpoints to look up.
  init(
    etcd: EtcdCluster, machines: MachineTable, targets: MachineTable.Targets,
    specFiles: Set<FileID>, hasEndpoints: Bool
  ) {
    (self.etcd, self.machines, self.targets, self.specFiles) = (etcd, machines, targets, specFiles)
    guard hasEndpoints else { return }

    let nodes = machines.nodes
    let urls = etcd.members.map(URLs.init)
    indexClientURLs(urls)
    peerURLs = Set(urls.lazy.flatMap(\.peer).map(EndpointKey.init))
    indexMembersByNode()
    noteAddressCoverage(urls, nodes: nodes)

    // A host belongs to the first member that adds it, so the order of these steps matters.
    addHostsOfMembersWithoutClientURLs(urls)
    addMemberAndNodeHosts(nodes)
    addRemainingURLHosts(urls)
  }

  /// Maps each client URL to its member. A member that both listens on and advertises a URL takes
  /// precedence over one that does only one.
  private mutating func indexClientURLs(_ memberURLs: [URLs]) {
    for (index, urls) in memberURLs.enumerated() where !urls.listen.isEmpty {
      let advertised = urls.client.map(EndpointKey.init)
      for key in urls.listen.map(EndpointKey.init) where advertised.contains(key) {
        if memberByClientURL[key] == nil { memberByClientURL[key] = index }
      }
    }

    for (index, urls) in memberURLs.enumerated() {
      for url in urls.listen + urls.client {
        let key = EndpointKey(url)
        if memberByClientURL[key] == nil { memberByClientURL[key] = index }
      }
    }
  }

  private mutating func indexMembersByNode() {
    for (index, member) in etcd.members.enumerated() {
      if let node = member.node, memberOnNode[node] == nil { memberOnNode[node] = index }
    }
  }

  /// Records how well the members' addresses are known, which decides whether an unmatched endpoint is
  /// wrong or only unresolved.
  private mutating func noteAddressCoverage(_ memberURLs: [URLs], nodes: [Node]) {
    hasKnownAddresses = etcd.members.contains { member in
      let nodeAddress = member.node.flatMap { nodes[$0].address }
      return nodeAddress != nil || !member.clientURLs.isEmpty
    }
    hasNameOnlyMember = zip(etcd.members, memberURLs).contains { member, urls in
      guard urls.hasOnlyNames else { return false }
      guard let node = member.node else { return true }
      return !nodes[node].hasIP
    }
  }

  /// Adds the name and addresses of each node to the first member on it, and then the members' names.
  private mutating func addMemberAndNodeHosts(_ nodes: [Node]) {
    for (index, member) in etcd.members.enumerated() {
      guard let node = member.node, memberOnNode[node] == index else { continue }
      hosts.add(nodes[node].name, at: index)
      for address in nodes[node].addresses where !machines.balancerHosts.isShared(address.value) {
        hosts.add(address.value, at: index)
      }
    }
    for (index, member) in etcd.members.enumerated() { hosts.add(member.name, at: index) }
  }

  /// Adds the hosts of the members' URLs, so that a member without a node matches regardless of port.
  private mutating func addRemainingURLHosts(_ memberURLs: [URLs]) {
    for (index, urls) in memberURLs.enumerated() {
      for url in urls.peer + urls.listen where !url.isLoopback { hosts.add(url.host, at: index) }
      // A full client URL must match with its port, so only a bare host such as `10.0.0.1` is added.
      for address in etcd.members[index].clientURLs where EndpointURL.isBareHost(address.value) {
        hosts.add(address.value, at: index)
      }
    }
  }

  /// Assumes that a member without client URLs serves clients on its peer host, unless another
  /// member shares that host.
  private mutating func addHostsOfMembersWithoutClientURLs(_ memberURLs: [URLs]) {
    let peerOnlyMembers = etcd.members.indices.filter {
      etcd.members[$0].clientURLs.isEmpty && !memberURLs[$0].peer.isEmpty
    }
    if peerOnlyMembers.isEmpty { return }

    var membersByHost: [String: Set<Int>] = [:]
    for (index, urls) in memberURLs.enumerated() {
      for url in urls.client + urls.peer {
        membersByHost[HostName.key(url.host), default: []].insert(index)
      }
    }

    for index in peerOnlyMembers {
      for url in memberURLs[index].peer where !url.isLoopback {
        let isOnlyMemberOnHost = membersByHost[HostName.key(url.host)] == [index]
        guard isOnlyMemberOnHost else { continue }
        hosts.add(url.host, at: index)
        // The peer host now counts as the member's client address.
        hasKnownAddresses = true
      }
    }
  }

  /// Resolves the endpoints of the API server on `node`.
  func endpoints(_ texts: [Located<String>], from node: Int?) -> [EtcdEndpoint] {
    texts.map { endpoint($0, from: node, inListOf: texts.count) }
  }

  /// Resolves an endpoint by client URL, or by node for loopback, or else by member or node name or
  /// address. A peer port never matches, because it does not serve clients.
  private func endpoint(_ text: Located<String>, from node: Int?, inListOf count: Int)
    -> EtcdEndpoint
  {
    guard let url = EndpointURL.parse(text.value),
      !peerURLs.contains(EndpointKey(url)) || hasClientURL(url),
      url.port != StandardPort.etcdPeer || hasClientURL(url)
    else { return EtcdEndpoint(text: text, member: nil) }

    let isProxy = machines.balancerHosts.etcdProxies.contains { $0.accepts(url) }
    if url.isLoopback {
      let local = node.flatMap { memberOnNode[$0] }
      let isLocalProxy = isProxy && (local == nil || url.port != StandardPort.etcd)
      if isLocalProxy { return EtcdEndpoint(text: text, .loadBalancer) }

      let mayBeGateway =
        count == 1 && url.port == StandardPort.etcdGateway
        && !etcd.members.contains { URLs($0).listen.contains { $0.port == url.port } }
      return mayBeGateway
        ? EtcdEndpoint(text: text, .possibleProxy) : EtcdEndpoint(text: text, member: local)
    }
    if let member = memberByClientURL[EndpointKey(url)] {
      return EtcdEndpoint(text: text, member: member)
    }
    if let member = hosts[url.host], !isProxy || url.port == StandardPort.etcd {
      return EtcdEndpoint(
        text: text, member: etcd.members[member].listensOnOtherPort(than: url) ? nil : member)
    }
    if isProxy { return EtcdEndpoint(text: text, .loadBalancer) }

    switch machines.resolve(url.host, among: targets, inListOf: count) {
    case .loadBalancer: return EtcdEndpoint(text: text, .loadBalancer)
    case .nothing where etcd.basis == .stated: return EtcdEndpoint(text: text, .strayName)
    case .machine where url.isNamed && targets.comparesNames && etcd.basis == .stated:
      return EtcdEndpoint(text: text, .strayName)
    case .machine where etcd.basis == .stated && !hasKnownAddresses && areMembersPlaced:
      return EtcdEndpoint(text: text, .strayName)
    case .unknown where count == 1 && mayBeProxy(url, at: text.span):
      return EtcdEndpoint(text: text, .possibleProxy)
    case .machine, .nothing, .unknown:
      return EtcdEndpoint(text: text, url.isNamed || hasNameOnlyMember ? .unresolved : nil)
    }
  }

  /// Returns whether an address that is known to belong to no member may be that of a load balancer.
  private func mayBeProxy(_ url: EndpointURL, at span: Span) -> Bool {
    !url.isNamed && !hasNameOnlyMember && hasKnownAddresses && etcd.basis == .stated
      && !specFiles.contains(span.file)
  }

  private var areMembersPlaced: Bool { etcd.members.allSatisfy { $0.node != nil } }

  private func hasClientURL(_ url: EndpointURL) -> Bool {
    !url.isLoopback && memberByClientURL[EndpointKey(url)] != nil
  }

  /// Returns the reason why the list's targets are unknown, if an endpoint in doubt matters. It does
  /// not matter if the other endpoints include the local member, or more members than etcd can lose.
  func uncertaintyReason(of endpoints: [EtcdEndpoint], from node: Int?) -> String? {
    guard
      let endpoint = endpoints.first(where: \.isUnresolved)
        ?? endpoints.first(where: { $0.doubt != nil }),
      let doubt = endpoint.doubt
    else { return nil }

    let known = Set(endpoints.compactMap(\.member))
    let mayHideMembers = etcd.basis == .stated || (etcd.isComplete && known.isEmpty)
    guard mayHideMembers || doubt == .loadBalancer || doubt == .possibleProxy else { return nil }

    let listsLocalMember = node.flatMap { memberOnNode[$0] }.map(known.contains) ?? false
    if listsLocalMember || known.count > etcd.tolerance { return nil }

    let text = endpoint.text.value
    return switch doubt {
    case .loadBalancer:
      "\(text) is a load balancer in front of etcd, whose failures are not modeled"
    case .possibleProxy: "\(text) is not an etcd member, but may be a proxy for all of them"
    case .strayName where EndpointURL.parse(text)?.isNamed == false:
      "\(text) is a machine that is not known to run etcd"
    case .strayName: "\(text) matches no etcd member, but may be a DNS alias"
    case .unresolved where EndpointURL.parse(text)?.isNamed == true:
      "\(text) is a DNS name that may resolve to any etcd member"
    case .unresolved: "\(text) may belong to any etcd member that is listed only by name"
    }
  }

  /// Returns whether unmatched endpoints are certain to reach no member. Each has the peer port, or is a
  /// loopback address while the node of every member is known.
  func canRuleOutMembers(_ endpoints: [EtcdEndpoint], from node: Int?) -> Bool {
    endpoints.allSatisfy { endpoint in
      guard let url = EndpointURL.parse(endpoint.text.value) else { return false }
      return url.port == StandardPort.etcdPeer
        || (url.isLoopback && node != nil && areMembersPlaced)
    }
  }

  /// Returns the endpoints that a policy gives the API server on `node`, located at `span`.
  func endpoints(_ policy: EndpointPolicy, of node: Int?, at span: Span) -> [EtcdEndpoint] {
    let indices = etcd.members.indices.filter {
      policy == .all || (node != nil && etcd.members[$0].node == node)
    }
    return indices.map {
      EtcdEndpoint(text: Located(etcd.members[$0].name, span), member: $0)
    }
  }
}
