internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// One list of etcd endpoints as a document states it.
  struct EndpointList {
    let span: Span
    let endpoints: [Located<String>]
    /// The machine whose API server has the list; `nil` for all machines.
    let machine: String?
  }

  /// All stated endpoint lists, with those from flags first.
  var endpointLists: [EndpointList] {
    let flags = flagSets.compactMap { set -> EndpointList? in
      guard set.component == .apiServer, let flag = set.flag("etcd-servers"),
        let endpoints = flag.list(in: file(flag.valueSpan.file))
      else { return nil }
      return EndpointList(span: flag.valueSpan, endpoints: endpoints, machine: set.machines.name)
    }
    return flags
      + documents.compactMap(\.part.endpointList).map {
        EndpointList(span: $0.span, endpoints: $0.value, machine: nil)
      }
  }

  /// Builds the main etcd cluster.
  mutating func buildEtcd(_ lists: [EndpointList]) -> EtcdCluster {
    let isPlaced = documents.contains { $0.determinesMemberPlacement }
    let topology = resolveValue(
      "etcd topology", { isPlaced && !$0.determinesMemberPlacement ? nil : $0.part.topology }
    ) { $0.rawValue }
    let place = first { $0.part.etcdAnchor } ?? lists.first?.span ?? documents.first?.part.anchor
    let (facts, membership) = memberFacts(lists)
    let members = resolve(facts, prefix: "etcd", topology: topology?.value)
    return EtcdCluster(
      name: nil, topology: topology,
      members: assigningUnmatchedEndpoints(members, at: lists.flatMap(\.endpoints)),
      membership: membership, anchor: place ?? anchor)
  }

  /// Assigns unmatched endpoints to the members without an address. A spec with "3 members" and
  /// three endpoints means those three.
  private mutating func assigningUnmatchedEndpoints(
    _ members: [Member], at endpoints: [Located<String>]
  ) -> [Member] {
    let free = members.indices.filter { index in
      members[index].clientURLs.isEmpty && members[index].peerURLs.isEmpty
        && members[index].node.map { nodes[$0].address == nil } ?? true
    }
    if free.isEmpty || endpoints.isEmpty { return members }
    var hosts = hosts()
    for (index, member) in members.enumerated() {
      hosts.add(member.name, index)
      for url in (member.clientURLs + member.peerURLs).compactMap({ EndpointURL.parse($0.value) }) {
        hosts.add(url.host, index)
      }
    }
    var seen: Set<EndpointKey> = []
    let open = endpoints.filter { endpoint in
      guard let url = EndpointURL.parse(endpoint.value), hosts[url.host] == nil, !url.isLoopback
      else { return false }
      return seen.insert(EndpointKey(url)).inserted
    }
    // A single name may be a load balancer in front of all members.
    let isOneName = open.count == 1 && EndpointURL.parse(open[0].value)?.isNamed == true
    guard open.count <= free.count, !isOneName else { return members }
    var members = members
    for (index, endpoint) in zip(free, open) {
      members[index] = members[index].with(clientURLs: [endpoint])
    }
    return members
  }

  /// Builds the declared override clusters.
  mutating func buildOverrides() -> [EtcdCluster] {
    documents.flatMap { $0.part.overrides }.map { fact in
      var members = fact.members
      var membership = fact.memberList.statedAt.map(EtcdCluster.Membership.stated)
      if membership == nil, fact.topology?.value == .stacked {
        members = nodes.filter { $0.isControlPlane && hostsMember($0) }.map { node in
          var member = MemberFact(span: fact.span)
          member.node = Located(node.name, node.span)
          return member
        }
        membership = number.place.map { .all(number.basis, $0, count: members.count) }
      }
      return EtcdCluster(
        name: fact.name, topology: fact.topology,
        members: resolve(members, prefix: fact.name, topology: fact.topology?.value),
        membership: membership ?? .atLeast(max(1, members.count)), anchor: fact.span,
        resources: fact.resources)
    }
  }
}
