internal import ClusterModel
internal import Syntax

/// The etcd endpoints of the API server on `node`, for each way to configure them. A `nil` node means
/// the settings that all API servers share.
extension EndpointMatcher {
  /// Resolves `--etcd-servers`. `flagSet` and `file` are those that contain the flag.
  func servers(fromFlag flag: Flag, flagSet: Int, file: SourceFile?, node: Int?) -> EtcdServers {
    guard let urls = flag.list(in: file) else {
      return EtcdServers(
        source: .unknown("the value of --etcd-servers is unknown"), span: flag.valueSpan,
        endpoints: [])
    }

    var endpoints = endpoints(urls, from: node)
    let spaced = flag.itemsAfterSpace
    for index in endpoints.indices.dropFirst() where spaced.contains(urls[index].value) {
      endpoints[index].followsSpace = true
    }

    if endpoints.isEmpty {
      return EtcdServers(source: .missing, span: flag.valueSpan, endpoints: [])
    }
    if lacksAddresses(toMatch: endpoints, from: node) {
      return EtcdServers(
        source: .unknown("no file gives the etcd members' addresses"), span: flag.valueSpan,
        endpoints: endpoints)
    }
    return servers(endpoints, source: .flag(flagSet: flagSet), at: flag.valueSpan, node: node)
  }

  /// Resolves a list such as kubeadm's `etcd.external.endpoints`.
  func servers(fromList list: Located<[Located<String>]>, node: Int?) -> EtcdServers {
    servers(endpoints(list.value, from: node), source: .list, at: list.span, node: node)
  }

  /// A list with stray names keeps its source, so that the rules still check it.
  private func servers(
    _ endpoints: [EtcdEndpoint], source: EtcdServers.Source, at span: Span, node: Int?
  )
    -> EtcdServers
  {
    let reason = uncertaintyReason(of: endpoints, from: node)
    if let reason, endpoints.contains(where: \.isUnresolved) {
      return EtcdServers(source: .unknown(reason), span: span, endpoints: endpoints)
    }
    return EtcdServers(source: source, span: span, endpoints: endpoints, aliasDoubt: reason)
  }

  /// Resolves a spec's `etcdEndpoints: local` or `all`.
  func servers(fromPolicy policy: Located<EndpointPolicy>, node: Int?) -> EtcdServers {
    let endpoints = endpoints(policy.value, of: node, at: policy.span)
    let isLocalMemberUnknown =
      endpoints.isEmpty && !etcd.members.isEmpty && etcd.members.allSatisfy { $0.node == nil }
    let source: EtcdServers.Source =
      isLocalMemberUnknown
      ? .unknown("no file says where the etcd members run") : .policy(policy.value)
    return EtcdServers(source: source, span: policy.span, endpoints: endpoints)
  }

  /// Assumes the local member for stacked etcd, and all members otherwise, or if the node has none. If the
  /// cluster `isRunning`, such a node has more likely lost its member, so it gets no others.
  func defaultServers(node: Int?, isRunning: Bool) -> EtcdServers {
    let hasLocalMember = node != nil && etcd.members.contains { $0.node == node }
    let isStacked = etcd.topology.map { $0.value == .stacked } ?? hasLocalMember
    let needsRemoteMembers = node != nil && !hasLocalMember && !isRunning
    let policy: EndpointPolicy = isStacked && !needsRemoteMembers ? .local : .all
    return EtcdServers(
      source: .assumed, span: nil,
      endpoints: endpoints(policy, of: node, at: etcd.anchor))
  }

  /// Returns whether the endpoints may match no member only because no member's address is known.
  private func lacksAddresses(toMatch endpoints: [EtcdEndpoint], from node: Int?) -> Bool {
    guard etcd.basis == .stated, !hasKnownAddresses,
      !endpoints.contains(where: { $0.doubt == .strayName || $0.doubt == .loadBalancer })
    else { return false }
    return endpoints.allSatisfy { $0.member == nil } && !canRuleOutMembers(endpoints, from: node)
  }
}
