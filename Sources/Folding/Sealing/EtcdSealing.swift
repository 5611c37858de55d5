internal import ClusterModel
internal import Syntax

extension ClusterSealer {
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
  mutating func sealEtcd(_ lists: [EndpointList]) -> EtcdCluster {
    let isPlaced = documents.contains { $0.part.placesMembers }
    let topology = settle(
      "etcd topology", { isPlaced && !$0.part.placesMembers ? nil : $0.part.topology }
    ) { $0.rawValue }
    let place = first { $0.part.etcdAnchor } ?? lists.first?.span ?? documents.first?.part.anchor
    let (facts, membership) = memberFacts(lists)
    let members = resolve(facts, prefix: "etcd", topology: topology?.value)
    return EtcdCluster(
      name: nil, topology: topology, members: answering(members, at: lists.flatMap(\.endpoints)),
      membership: membership, anchor: place ?? anchor)
  }

  /// Assigns unmatched endpoints to the members without an address. A spec with "3 members" and
  /// three endpoints means those three.
  private mutating func answering(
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
  mutating func sealOverrides() -> [EtcdCluster] {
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

  /// Members with names and nodes. A stacked member without a node is matched by the host of its
  /// URLs, then by name, then by its place among those that are left; an external one stands on a
  /// machine of its own.
  mutating func resolve(
    _ facts: [MemberFact], prefix: String, topology: EtcdCluster.Topology?
  ) -> [Member] {
    let hosts = hosts()
    // Who asks a running cluster knows its machines, and no number that is given here.
    let isLive = documents.contains(where: \.part.isLive)
    let addresses = isLive ? facts.compactMap { Self.hosts(of: $0).first } : []
    let isByAddress =
      Set(addresses.filter { IPAddress.parse($0)?.isLoopback != true }).count == facts.count
    let names = facts.indices.map {
      facts[$0].name?.value ?? (isByAddress ? addresses[$0] : "\(prefix)-\($0 + 1)")
    }
    // By their indices: a fact is large, and only some of it is looked at.
    var places = facts.indices.map { index -> Int? in
      if let stated = facts[index].node { return hosts[stated.value] }
      let known = Self.hosts(of: facts[index]).lazy.compactMap { hosts[$0] }
      if topology == .external { return known.first { [nodes] in !nodes[$0].isControlPlane } }
      return known.first ?? (topology == .stacked ? hosts[names[index]] : nil)
    }
    if topology != .external, places.allSatisfy({ $0 == nil }) {
      places = placesByName(names) ?? places
    }
    let gone = gone(facts, places, topology: topology)
    // Where one machine has both, and there are as many of each, those of which nothing is known are like it.
    let areLikeOne =
      topology == nil && !unseen.isEmpty && isStackedBySight
      && nodes.count(where: \.isControlPlane) == facts.count
    // Where nothing tells on which machines members are, the loss of one takes most with it if they are on
    // masters.
    let areOpen =
      isSupposed && isLive && topology == nil && places.allSatisfy { $0 == nil }
      && !names.contains { hosts[$0] != nil }
    if topology == .stacked || areLikeOne || areOpen {
      var free = nodes.indices.filter {
        nodes[$0].isControlPlane && hostsMember(nodes[$0]) && !places.contains($0)
          && (topology == .stacked || !nodes[$0].hasIP)
      }[...]
      for index in facts.indices
      where places[index] == nil && facts[index].node == nil && !gone.contains(index) {
        places[index] = free.popFirst()
      }
    }
    // Where others stand on machines that are known by their addresses, an address that is none of
    // these is another machine's; so is each where all machines of the control plane are known, or where
    // API servers ask none of those that were seen.
    let areNear = places.contains { $0 != nil }
    func isAddressed(_ node: Node) -> Bool {
      node.hasIP || !areNear && IPAddress.parse(node.name) != nil
    }
    let areTold =
      topology == nil && (nodesStatedAt != nil || areNear || nodes.contains(where: isAddressed))
      && nodes.allSatisfy { isAddressed($0) || !areNear && unseen.contains($0.name) }
    let machines = places.compactMap(\.self)
    let isByMachine = isLive && Set(machines).count == machines.count
    // Where each machine of the control plane has a member, a further one is elsewhere.
    let areFull =
      topology == nil && !isLive && areNear && number.basis != .unknown
      && nodes.indices.allSatisfy { !nodes[$0].isControlPlane || places.contains($0) }
    for index in facts.indices where places[index] == nil && !gone.contains(index) {
      let stated = facts[index].node
      // Where nobody says how etcd stands, a member may still say on which machine it does.
      if topology == .external || areOpen || (topology == nil && stated != nil)
        || (areFull && facts[index].isStarted) || (areTold && Self.hasAddress(facts[index]))
      {
        places[index] = ownNode(
          named: stated?.value ?? worker(of: facts[index]) ?? names[index],
          span: stated?.span ?? facts[index].span)
      }
    }
    let open = isLive ? openPlaces(facts, &places) : []
    for index in open where isOdd(facts[index]) {
      gaps.append(
        Gap(
          about: "etcd-member:\(names[index])", fact: Gap.openPlace,
          message: "the machine that runs etcd member \(names[index]) is unknown; "
            + "add the output of `kubectl get nodes -o wide`",
          span: facts[index].span))
    }
    return facts.enumerated().map { index, fact in
      let isNameless = fact.name == nil && !open.contains(index)
      let own = isByMachine && isNameless ? places[index].map { nodes[$0].name } : nil
      return Member(
        name: own ?? names[index], isNameStated: fact.name != nil, clientURLs: fact.clientURLs,
        peerURLs: fact.peerURLs, listenURLs: fact.listenURLs, node: places[index],
        isLearner: fact.isLearner, isStarted: fact.isStarted, isGone: gone.contains(index),
        id: fact.id, domains: fact.domains, span: fact.span, statedNode: fact.node)
    }
  }

  /// Returns the node that a member is named after. kubeadm uses the node name, and k3s and RKE2
  /// append eight hex digits.
  mutating func node(ofMember name: String) -> Int? {
    let hosts = hosts()
    let parts = name.split(separator: "-")
    let isMarked = parts.last.map { $0.count == 8 && $0.allSatisfy(\.isHexDigit) } ?? false
    return hosts[name] ?? (isMarked ? hosts[String(name.dropLast(9))] : nil)
  }

  /// Returns the members whose machines are unknown, if that matters because one is a learner or
  /// unresponsive. Also moves unresponsive members onto the nodes that are down.
  private mutating func openPlaces(_ facts: [MemberFact], _ places: inout [Int?]) -> [Int] {
    let open = facts.indices.filter { index in
      guard Self.hasAddress(facts[index]), let node = places[index] else { return false }
      return !nodes[node].hasIP && (nodes[node].isControlPlane || facts[index].node != nil)
    }
    guard open.count > 1, open.contains(where: { isOdd(facts[$0]) }) else { return [] }
    let hosts = hosts()
    let outages = documents.flatMap { $0.part.stated.outages ?? [] }
    let down = Set(
      outages.filter { $0.failureClass == .node && $0.cause != .cordoned }
        .compactMap { hosts[$0.name] })
    func isDown(_ index: Int) -> Bool { places[index].map(down.contains) == true }
    for index in open where isSilent(facts[index]) && !isDown(index) {
      let other = open.first { isDown($0) && !isSilent(facts[$0]) }
      if let other { places.swapAt(index, other) }
    }
    let unknown = open.filter { !isSilent(facts[$0]) || !isDown($0) }
    return unknown.contains { isOdd(facts[$0]) } ? unknown : []
  }

  /// Returns whether a member is a learner or did not respond.
  private func isOdd(_ fact: MemberFact) -> Bool { fact.isLearner || isSilent(fact) }

  private func isSilent(_ fact: MemberFact) -> Bool {
    documents.contains { document in
      document.part.stated.outages?.contains { outage in
        outage.failureClass == .etcdMember
          && fact.clientURLs.contains { $0.value == outage.name }
      } == true
    }
  }

  /// Matches members to control-plane nodes by name. Returns `nil` unless every member or every
  /// node is matched.
  private mutating func placesByName(_ names: [String]) -> [Int?]? {
    let found = names.map { node(ofMember: $0) }
    let places = found.compactMap(\.self)
    let areMasters = places.allSatisfy { nodes[$0].isControlPlane }
    let isOnEach = nodes.indices.allSatisfy { !nodes[$0].isControlPlane || places.contains($0) }
    return !places.isEmpty && (places.count == names.count || isOnEach) && areMasters
      && Set(places).count == places.count ? found : nil
  }

  /// Returns the worker node that a member runs on, if any.
  private func worker(of fact: borrowing MemberFact) -> String? {
    let own = (Self.hosts(of: fact) + [fact.name?.value ?? ""]).map(HostName.key)
    return documents.lazy.compactMap { document in
      own.lazy.compactMap { document.part.workers[$0] }.first
    }.first
  }

  /// Returns the members that a running etcd still counts, but whose machines no longer exist. This
  /// requires that every machine has a known address or a member of its name, and that some other
  /// member is matched.
  private mutating func gone(
    _ facts: [MemberFact], _ places: [Int?], topology: EtcdCluster.Topology?
  ) -> Set<Int> {
    let isListed =
      topology == .external
      ? documents.contains { !$0.part.isLive && $0.part.memberList.statedAt != nil }
      : nodesStatedAt != nil
    let isRunning =
      facts.contains { $0.id != nil }
      || documents.contains { $0.part.format == .etcdctl && $0.part.memberList.statedAt != nil }
    guard isRunning, isListed else { return [] }
    let others = documents.flatMap { $0.part.etcdHosts }.map(\.addresses)
    let areNamed =
      nodes.indices.allSatisfy { !nodes[$0].isControlPlane || places.contains($0) }
      && facts.indices.allSatisfy { index in
        places[index].map { $0 == node(ofMember: facts[index].name?.value ?? "") } ?? true
      }
    let areAddressed = nodes.allSatisfy(\.hasIP) && others.allSatisfy { !$0.isEmpty }
    let isPartial = documents.contains { $0.part.isLive && $0.part.stated.isPartialView }
    guard areNamed || areAddressed, !isPartial else { return [] }
    var known = Set((nodes.map(\.addresses) + others).joined().map { HostName.key($0.value) })
    // The machines of external members are those that the config declares.
    for document in documents where topology == .external && document.part.isDescription {
      known.formUnion(document.part.members.flatMap(Self.hosts).map(HostName.key))
    }
    func isAway(_ index: Int) -> Bool {
      let own = Self.hosts(of: facts[index]).filter { host in
        IPAddress.parse(host).map { !$0.isLoopback } ?? areNamed
      }
      return !own.isEmpty && worker(of: facts[index]) == nil
        && !own.contains { known.contains(HostName.key($0)) }
    }
    let gone = facts.indices.filter {
      places[$0] == nil && facts[$0].node == nil && facts[$0].isStarted && isAway($0)
    }
    // If one of them responds, etcd runs on machines that are not nodes.
    let answering = Set(
      documents.flatMap(\.part.stated.answering).compactMap { EndpointURL.parse($0.value)?.host })
    let areOutside = gone.contains { !answering.isDisjoint(with: Self.hosts(of: facts[$0])) }
    return gone.count == facts.count || areOutside ? [] : Set(gone)
  }

  /// Returns the hosts of a member's URLs.
  static func hosts(of fact: borrowing MemberFact) -> [String] {
    (fact.clientURLs + fact.peerURLs).compactMap { EndpointURL.parse($0.value)?.host }
  }

  private static func hasAddress(_ fact: borrowing MemberFact) -> Bool {
    fact.isStarted && hosts(of: fact).contains { IPAddress.parse($0)?.isLoopback == false }
  }

  /// Returns the index of an external member's machine, and adds the machine if it is new.
  private mutating func ownNode(named name: String, span: Span) -> Int {
    if let index = nodes.firstIndex(where: { $0.name == name }) { return index }
    let fact = documents.lazy.flatMap { $0.part.etcdHosts }.first { $0.name == name }
    nodes.append(
      Node(
        name: name, address: fact?.address, otherAddresses: fact?.otherAddresses ?? [],
        domains: fact?.domains ?? [], isControlPlane: false, span: fact?.span ?? span))
    return nodes.count - 1
  }
}
