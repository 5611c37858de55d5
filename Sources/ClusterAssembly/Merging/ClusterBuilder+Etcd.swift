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
    let (facts, membership) = memberFacts(endpointLists: lists)
    let members = resolve(facts, prefix: "etcd", topology: topology?.value)
    return EtcdCluster(
      name: nil, topology: topology,
      members: assigningUnmatchedEndpoints(lists.flatMap(\.endpoints), to: members),
      membership: membership, anchor: place ?? anchor)
  }

  /// Assigns unmatched endpoints to the unmatched members without an address. A spec with "3
  /// members" and three endpoints means those three.
  private mutating func assigningUnmatchedEndpoints(
    _ endpoints: [Located<String>], to members: [Member]
  ) -> [Member] {
    let unmatched = findUnmatched(endpoints: endpoints, members: members)
    // Each endpoint needs a member of its own.
    guard let firstEndpoint = unmatched.endpoints.first,
      unmatched.endpoints.count <= unmatched.memberIndices.count
    else { return members }

    // A single DNS name may be a load balancer in front of all members.
    let isSingleDNSName =
      unmatched.endpoints.count == 1 && EndpointURL.parse(firstEndpoint.value)?.isNamed == true
    if isSingleDNSName { return members }

    // Pairing in order is a guess. Report it only if it matters: some members get no endpoint, and the
    // members have names or failure domains that set them apart.
    let skipsMembers = unmatched.endpoints.count < unmatched.memberIndices.count
    if skipsMembers, unmatched.memberIndices.contains(where: { isDistinguishable(members[$0]) }) {
      guesses.append(Located(.endpointsInOrder, firstEndpoint.span))
    }

    var members = members
    for (index, endpoint) in zip(unmatched.memberIndices, unmatched.endpoints) {
      members[index] = members[index].with(guessedURL: endpoint)
    }
    return members
  }

  /// Returns the endpoints that name no member or node, and the indices of the members without an
  /// address that no endpoint names. Both are empty if there is nothing to assign.
  private mutating func findUnmatched(endpoints: [Located<String>], members: [Member]) -> (
    endpoints: [Located<String>], memberIndices: [Int]
  ) {
    var unmatchedMembers = members.indices.filter { lacksAddress(members[$0]) }
    if unmatchedMembers.isEmpty || endpoints.isEmpty { return ([], []) }

    let memberHosts = HostTable(members: members)
    let nodeHosts = hosts()
    var unknownEndpoints: [Located<String>] = []
    var matchesOfGeneratedNames: [Located<String>] = []
    for (endpoint, host) in Self.distinctRemoteEndpoints(endpoints) {
      let namedMember = memberHosts[host]
      let namedNode = nodeHosts[host]
      if namedMember == nil, namedNode == nil {
        unknownEndpoints.append(endpoint)
        continue
      }

      let match = unmatchedMembers.first { index in
        index == namedMember || (namedNode != nil && members[index].node == namedNode)
      }
      guard let match else { continue }
      if hasStatedName(members[match]) {
        unmatchedMembers.removeAll { $0 == match }
      } else {
        matchesOfGeneratedNames.append(endpoint)
      }
    }

    // A host can match a generated name by chance: of the hosts etcd-0 to etcd-2, two match the generated
    // etcd-1 to etcd-3. So if any endpoint is unknown, such matches count as unmatched too.
    if unknownEndpoints.isEmpty { return ([], []) }
    return (unknownEndpoints + matchesOfGeneratedNames, unmatchedMembers)
  }

  /// Returns the first endpoint for each host and port, without invalid and loopback URLs.
  static func distinctRemoteEndpoints(_ endpoints: [Located<String>]) -> [(
    endpoint: Located<String>, host: String
  )] {
    var seen: Set<EndpointKey> = []
    var distinct: [(endpoint: Located<String>, host: String)] = []
    for endpoint in endpoints {
      guard let url = EndpointURL.parse(endpoint.value), !url.isLoopback else { continue }
      if seen.insert(EndpointKey(url)).inserted { distinct.append((endpoint, url.host)) }
    }
    return distinct
  }

  private func lacksAddress(_ member: Member) -> Bool {
    member.clientURLs.isEmpty && member.peerURLs.isEmpty
      && member.node.flatMap { nodes[$0].address } == nil
  }

  /// Returns whether the input gives a member or its machine a name or a failure domain.
  private func isDistinguishable(_ member: Member) -> Bool {
    let nodeDomains = member.node.map { nodes[$0].domains } ?? []
    return hasStatedName(member) || !member.domains.isEmpty || !nodeDomains.isEmpty
  }

  /// Returns whether the input names a member or its machine.
  private func hasStatedName(_ member: Member) -> Bool {
    if member.isNameStated { return true }
    guard let machine = machine(of: member) else { return false }
    // A machine that was added for an external member only repeats the member's generated name.
    return machine != member.name && nodeFacts[machine]?.hasGeneratedName != true
  }

  /// Builds the declared override clusters.
  mutating func buildOverrides() -> [EtcdCluster] {
    documents.flatMap { $0.part.overrides }.map { fact in
      var members = fact.members
      var membership = fact.memberList.statedAt.map(EtcdCluster.Membership.stated)
      if membership == nil, fact.topology?.value == .stacked {
        members = nodes.filter { $0.isControlPlane && mayRunEtcd($0) }.map { node in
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
