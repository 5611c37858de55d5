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

    let endpoints = urls.map { endpoint($0, from: node) }
    let source: EtcdServers.Source =
      if endpoints.isEmpty {
        .missing
      } else if lacksAddresses(toMatch: endpoints, from: node) {
        .unknown("no file gives the etcd members' addresses")
      } else if let reason = uncertaintyReason(of: endpoints, from: node) {
        .unknown(reason)
      } else {
        .flag(flagSet: flagSet)
      }
    return EtcdServers(source: source, span: flag.valueSpan, endpoints: endpoints)
  }

  /// Resolves a list such as kubeadm's `etcd.external.endpoints`.
  func servers(fromList list: Located<[Located<String>]>, node: Int?) -> EtcdServers {
    let endpoints = list.value.map { endpoint($0, from: node) }
    let reason = uncertaintyReason(of: endpoints, from: node)
    return EtcdServers(
      source: reason.map { .unknown($0) } ?? .list, span: list.span, endpoints: endpoints)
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

  /// Assumes the local member for stacked etcd, and all members otherwise.
  func defaultServers(node: Int?) -> EtcdServers {
    let hasLocalMember = node != nil && etcd.members.contains { $0.node == node }
    let isStacked = etcd.topology.map { $0.value == .stacked } ?? hasLocalMember
    return EtcdServers(
      source: .assumed, span: nil,
      endpoints: endpoints(isStacked ? .local : .all, of: node, at: etcd.anchor))
  }

  /// Returns whether the endpoints may match no member only because no member's address is known.
  private func lacksAddresses(toMatch endpoints: [EtcdEndpoint], from node: Int?) -> Bool {
    guard etcd.basis == .stated, !hasKnownAddresses else { return false }
    return endpoints.allSatisfy { $0.member == nil } && !canRuleOutMembers(endpoints, from: node)
  }
}
