internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// One list of etcd endpoints as a document states it.
  struct EndpointList {
    let span: Span
    let endpoints: [Located<String>]
    /// The machine whose API server has the list; `nil` for all machines.
    let machine: String?
    /// Whether it is `--etcd-servers`, which overrides the list in an installer's config.
    let isFlag: Bool
  }

  /// All stated endpoint lists, with those from flags first.
  var endpointLists: [EndpointList] {
    let flags = flagSets.compactMap { set -> EndpointList? in
      guard set.component == .apiServer, let flag = set.flag("etcd-servers"),
        !isOverriddenOnEveryNode(set), let endpoints = flag.list(in: file(flag.valueSpan.file))
      else { return nil }
      return EndpointList(
        span: flag.valueSpan, endpoints: endpoints, machine: set.machines.name, isFlag: true)
    }
    return flags
      + documents.compactMap(\.part.endpointList).map {
        EndpointList(span: $0.span, endpoints: $0.value, machine: nil, isFlag: false)
      }
  }

  /// Returns whether a spec's common `--etcd-servers` applies to no node, because each has its own.
  private func isOverriddenOnEveryNode(_ common: FlagSet) -> Bool {
    guard common.format == .haplan, common.machines == .all else { return false }

    let own = flagSets.filter { $0.component == .apiServer && $0.flag("etcd-servers") != nil }
    let names = Set(nodes.filter(\.isControlPlane).map(\.name))
    return !names.isEmpty && names.isSubset(of: own.compactMap(\.machines.name))
  }

  /// The items of each known `--etcd-servers` value as written. Unlike `endpointLists`, they keep their
  /// spaces, and are available before `flagSets` is filled.
  var writtenEtcdServers: [Located<[String]>] {
    documents.flatMap(\.part.flagSets).compactMap { set in
      guard set.component == .apiServer, let flag = set.flag("etcd-servers") else { return nil }
      return flag.text.map { Located($0.split(separator: ",").map(String.init), flag.valueSpan) }
    }
  }

  /// Builds the main etcd cluster.
  mutating func buildEtcd(_ lists: [EndpointList]) -> EtcdCluster {
    let isPlaced = documents.contains { $0.determinesMemberPlacement }
    let topology = resolveValue(
      "etcd topology", { isPlaced && !$0.determinesMemberPlacement ? nil : $0.part.topology }
    ) { $0.rawValue }
    let place =
      documents.firstResult(\.part.etcdAnchor) ?? lists.first?.span ?? documents.first?.part.anchor
    let (facts, membership) = memberFacts(endpointLists: followingBalancers(in: lists))
    return EtcdCluster(
      name: nil, topology: topology,
      members: resolve(facts, prefix: "etcd", topology: topology?.value, lists: lists),
      membership: membership, anchor: place ?? anchor)
  }

  /// Returns the lists with the backends of each load balancer in place of its own endpoint.
  func followingBalancers(in lists: [EndpointList]) -> [EndpointList] {
    lists.map { list in
      let endpoints = list.endpoints.flatMap { endpoint -> [Located<String>] in
        guard let url = EndpointURL.parse(endpoint.value) else { return [endpoint] }
        if let proxy = machines.balancerHosts.etcdProxies.first(where: { $0.accepts(url) }) {
          return proxy.backends
        }
        return machines.leadsToBalancer(url.host) ? [] : [endpoint]
      }
      return EndpointList(
        span: list.span, endpoints: endpoints, machine: list.machine, isFlag: list.isFlag)
    }
  }

  /// Returns the client URL that an endpoint implies. The peer port is a mistake in the endpoint, and no
  /// evidence that the member serves clients there.
  static func clientURL(meantBy endpoint: String) -> String {
    guard endpoint.hasSubstring(String(StandardPort.etcdPeer)),
      let url = EndpointURL.parse(endpoint), url.port == StandardPort.etcdPeer
    else { return endpoint }
    let scheme = url.scheme.map { "\($0)://" } ?? ""
    return scheme + HostPort(host: url.host, port: StandardPort.etcd).text
  }

  /// Returns the client URL for each host and port of the endpoints, without invalid and loopback URLs.
  static func distinctRemoteEndpoints(_ endpoints: [Located<String>]) -> [(
    endpoint: Located<String>, host: String
  )] {
    let urls = endpoints.map { $0.map(clientURL(meantBy:)) }
    let parsed = urls.compactMap { text in EndpointURL.parse(text.value).map { (text, $0) } }
    return parsed.filter { !$1.isLoopback }.uniqued { EndpointKey($0.1) }.map { ($0, $1.host) }
  }

  /// Builds the declared override clusters.
  mutating func buildOverrides() -> [EtcdCluster] {
    documents.flatMap { $0.part.overrides }.map { fact in
      var members = fact.members
      var membership = fact.memberList.statedAt.map(EtcdCluster.Membership.stated)
      if membership == nil, fact.topology?.value == .stacked {
        members = nodes.indices.filter { nodes[$0].isControlPlane && mayRunEtcd($0) }.map { index in
          let node = nodes[index]
          var member = MemberFact(span: fact.span)
          member.node = Located(node.name, node.span)
          return member
        }
        membership = nodeCountEvidence.span.map {
          .all(nodeCountEvidence.basis, $0, count: members.count)
        }
      }
      return EtcdCluster(
        name: fact.name, topology: fact.topology,
        members: resolve(members, prefix: fact.name, topology: fact.topology?.value),
        membership: membership ?? .atLeast(max(1, members.count)), anchor: fact.span,
        resources: fact.resources)
    }
  }
}
