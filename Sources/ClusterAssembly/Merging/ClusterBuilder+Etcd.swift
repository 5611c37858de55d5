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

  /// Assigns unmatched endpoints to the unmatched members without an address. A spec with "3
  /// members" and three endpoints means those three.
  private mutating func assigningUnmatchedEndpoints(
    _ members: [Member], at endpoints: [Located<String>]
  ) -> [Member] {
    var free = members.indices.filter { index in
      members[index].clientURLs.isEmpty && members[index].peerURLs.isEmpty
        && members[index].node.map { nodes[$0].address == nil } ?? true
    }
    if free.isEmpty || endpoints.isEmpty { return members }
    var hosts = HostTable()
    for (index, member) in members.enumerated() {
      hosts.add(member.name, index)
      for url in (member.clientURLs + member.peerURLs).compactMap({ EndpointURL.parse($0.value) }) {
        hosts.add(url.host, index)
      }
    }
    let nodeHosts = self.hosts()
    var seen: Set<EndpointKey> = []
    var (open, coincidences): ([Located<String>], [Located<String>]) = ([], [])
    for endpoint in endpoints {
      guard let url = EndpointURL.parse(endpoint.value), !url.isLoopback,
        seen.insert(EndpointKey(url)).inserted
      else { continue }
      let (member, node) = (hosts[url.host], nodeHosts[url.host])
      let match = free.first { $0 == member || node != nil && members[$0].node == node }
      if member == nil, node == nil {
        open.append(endpoint)
      } else if let match, !isNamed(members[match]) {
        // In etcd-0, etcd-1 and etcd-2, two hosts match generated names by chance.
        coincidences.append(endpoint)
      } else {
        free.removeAll { $0 == match }
      }
    }
    if open.isEmpty { return members }
    open += coincidences
    // A single name may be a load balancer in front of all members.
    let isOneName = open.count == 1 && EndpointURL.parse(open[0].value)?.isNamed == true
    guard let first = open.first, open.count <= free.count, !isOneName else { return members }
    // The order matters only if some members are left out, and the user can tell them apart.
    let areDistinct = free.map { members[$0] }.contains { member in
      isNamed(member) || !(member.domains + (member.node.map { nodes[$0].domains } ?? [])).isEmpty
    }
    if open.count < free.count, areDistinct {
      guesses.append(Located(.endpointsInOrder, first.span))
    }
    var members = members
    for (index, endpoint) in zip(free, open) {
      members[index] = members[index].with(guessedURL: endpoint)
    }
    return members
  }

  /// Returns whether the input names a member or its machine.
  private func isNamed(_ member: Member) -> Bool {
    member.isNameStated
      || member.node.map { nodes[$0].name }.map { name in
        name != member.name && nodeFacts[name]?.hasGeneratedName != true
      } == true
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
