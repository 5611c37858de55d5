internal import ClusterModel
internal import Syntax

/// Placement of etcd members on machines. In this file, `places` has each member's node index.
extension ClusterBuilder {
  /// Returns the members with their names and nodes.
  ///
  /// A member is matched to a node by its stated node or URLs, then by name, and then by position
  /// among the remaining nodes. An external member gets a dedicated machine.
  mutating func resolve(
    _ facts: [MemberFact], prefix: String, topology: EtcdCluster.Topology?
  ) -> [Member] {
    let hosts = hosts()
    let isLive = hasLiveOutput
    let names = memberNames(facts, prefix: prefix)
    var places = placesByHost(facts, names: names, topology: topology, hosts: hosts)
    if topology != .external, !facts.isEmpty, places.allSatisfy({ $0 == nil }) {
      places = placesByName(names) ?? places
    }
    let membersWithoutMachines = membersWithoutMachines(
      facts, nodeOfMember: places, topology: topology)
    // With no evidence at all, assume the worst case: the members run on the control-plane nodes.
    let assumesWorstCase =
      assumesDefaults && isLive && topology == nil && places.allSatisfy { $0 == nil }
      && !names.contains { hosts[$0] != nil }
    if topology == .stacked || assumesWorstCase
      || topology == nil && unseenNodesAreStacked(memberCount: facts.count)
    {
      placeByPosition(
        facts, &places, skipping: membersWithoutMachines, isStacked: topology == .stacked)
    }
    let machines = places.compactMap(\.self)
    let usesNodeNames = isLive && Set(machines).count == machines.count
    placeOnDedicatedMachines(
      facts, &places, names: names, skipping: membersWithoutMachines, topology: topology,
      placesAll: topology == .external || assumesWorstCase)
    let open = isLive ? membersOnUnknownMachines(facts, &places) : []
    for index in open where isAtypical(facts[index]) {
      noteUnknownMachine(ofMember: names[index], at: facts[index].span)
    }
    return facts.enumerated().map { index, fact in
      let isNameless = fact.name == nil && !open.contains(index)
      let own = usesNodeNames && isNameless ? places[index].map { nodes[$0].name } : nil
      return Member(
        name: own ?? names[index], isNameStated: fact.name != nil,
        clientURLs: fact.clientURLs,
        peerURLs: fact.peerURLs, listenURLs: fact.listenURLs, node: places[index],
        isLearner: fact.isLearner, isStarted: fact.isStarted,
        isMachineGone: membersWithoutMachines.contains(index),
        id: fact.id, domains: fact.domains, span: fact.span, statedNode: fact.node)
    }
  }

  private var hasLiveOutput: Bool { documents.contains(where: \.part.isLive) }

  /// Returns each member's name. In a live cluster, unnamed members are named by address, because
  /// a generated number would mean nothing to the operator.
  private func memberNames(_ facts: [MemberFact], prefix: String) -> [String] {
    let addresses = hasLiveOutput ? facts.compactMap { Self.hosts(of: $0).first } : []
    let areAddressesDistinct =
      Set(addresses.filter { IPAddress.parse($0)?.isLoopback != true }).count == facts.count
    return facts.indices.map {
      facts[$0].name?.value ?? (areAddressesDistinct ? addresses[$0] : "\(prefix)-\($0 + 1)")
    }
  }

  /// Matches members to nodes by their stated node or by the hosts of their URLs.
  private func placesByHost(
    _ facts: [MemberFact], names: [String], topology: EtcdCluster.Topology?, hosts: HostTable
  ) -> [Int?] {
    // A running cluster's kubeadm config also calls etcd external if it is a unit on the same nodes.
    let isApart =
      topology == .external && (!hasLiveOutput || documents.contains { $0.part.format == .haplan })
    // Iterating over indices avoids copying the large facts.
    return facts.indices.map { index -> Int? in
      if let stated = facts[index].node { return hosts[stated.value] }
      let known = Self.hosts(of: facts[index]).compactMap { hosts[$0] }
      if isApart { return known.first { [nodes] in !nodes[$0].isControlPlane } }
      return known.first ?? (topology == .stacked ? hosts[names[index]] : nil)
    }
  }

  /// Returns whether the nodes without files can be assumed to be stacked like those with files.
  private func unseenNodesAreStacked(memberCount: Int) -> Bool {
    !nodesWithoutFiles.isEmpty && appearsStacked
      && nodes.count(where: \.isControlPlane) == memberCount
  }

  /// Pairs the unmatched members with the control-plane nodes that have no member, in order.
  private func placeByPosition(
    _ facts: [MemberFact], _ places: inout [Int?], skipping membersWithoutMachines: Set<Int>,
    isStacked: Bool
  ) {
    var free = nodes.indices.filter {
      nodes[$0].isControlPlane && mayRunEtcd(nodes[$0]) && !places.contains($0)
        && (isStacked || !nodes[$0].hasIP)
    }[...]
    for index in facts.indices
    where places[index] == nil && facts[index].node == nil
      && !membersWithoutMachines.contains(index)
    {
      places[index] = free.popFirst()
    }
  }

  /// Gives a machine of its own to each unmatched member that cannot be on a control-plane node,
  /// or to every unmatched member if `placesAll` is set.
  private mutating func placeOnDedicatedMachines(
    _ facts: [MemberFact], _ places: inout [Int?], names: [String],
    skipping membersWithoutMachines: Set<Int>,
    topology: EtcdCluster.Topology?, placesAll: Bool
  ) {
    guard places.contains(nil) else { return }
    let isAnyPlaced = places.contains { $0 != nil }
    let areAddressesConclusive = unmatchedAddressesAreElsewhere(isAnyPlaced: isAnyPlaced)
    let areNodesFull =
      !hasLiveOutput && isAnyPlaced && nodeCountEvidence.basis != .unknown
      && hasMemberOnEveryNode(places)
    for index in facts.indices where places[index] == nil && !membersWithoutMachines.contains(index)
    {
      let stated = facts[index].node
      let isElsewhere =
        stated != nil || areNodesFull && facts[index].isStarted
        || areAddressesConclusive && Self.hasAddress(facts[index])
      guard placesAll || topology == nil && isElsewhere else { continue }
      places[index] = dedicatedNode(
        named: stated?.value ?? worker(of: facts[index]) ?? names[index],
        span: stated?.span ?? facts[index].span)
    }
  }

  /// Returns whether enough node addresses are known that an address that matches none of them
  /// must belong to another machine.
  private func unmatchedAddressesAreElsewhere(isAnyPlaced: Bool) -> Bool {
    func isAddressed(_ node: Node) -> Bool {
      node.hasIP || !isAnyPlaced && IPAddress.parse(node.name) != nil
    }
    return (nodesStatedAt != nil || isAnyPlaced || nodes.contains(where: isAddressed))
      && nodes.allSatisfy { isAddressed($0) || !isAnyPlaced && nodesWithoutFiles.contains($0.name) }
  }

  /// Returns whether every control-plane node has a member.
  private func hasMemberOnEveryNode(_ nodeOfMember: [Int?]) -> Bool {
    nodes.indices.allSatisfy { !nodes[$0].isControlPlane || nodeOfMember.contains($0) }
  }

  private mutating func noteUnknownMachine(ofMember name: String, at span: Span) {
    missingFacts.append(
      MissingFact(
        about: "etcd-member:\(name)", topic: .unknownMachine,
        message: "the machine that runs etcd member \(name) is unknown; "
          + "add the output of `kubectl get nodes -o wide`",
        span: span))
  }

  /// Returns the node that a member is named after.
  mutating func node(ofMember name: String) -> Int? {
    let hosts = hosts()
    return Member.nodeNames(of: name).compactMap { hosts[$0] }.first
  }

  /// Returns the members whose machines are unknown, if that matters because one is a learner or
  /// unresponsive. Also moves unresponsive members onto the nodes that are down.
  private mutating func membersOnUnknownMachines(_ facts: [MemberFact], _ places: inout [Int?])
    -> [Int]
  {
    let open = facts.indices.filter { index in
      guard Self.hasAddress(facts[index]), let node = places[index] else { return false }
      return !nodes[node].hasIP && (nodes[node].isControlPlane || facts[index].node != nil)
    }
    guard open.count > 1, open.contains(where: { isAtypical(facts[$0]) }) else { return [] }
    let hosts = hosts()
    let outages = documents.flatMap { $0.part.stated.outages ?? [] }
    let down = Set(
      outages.filter { $0.failureClass == .node && $0.cause != .cordoned }
        .compactMap { hosts[$0.name] })
    func isDown(_ index: Int) -> Bool { places[index].map(down.contains) == true }
    for index in open where isUnresponsive(facts[index]) && !isDown(index) {
      let other = open.first { isDown($0) && !isUnresponsive(facts[$0]) }
      if let other { places.swapAt(index, other) }
    }
    let unknown = open.filter { !isUnresponsive(facts[$0]) || !isDown($0) }
    return unknown.contains { isAtypical(facts[$0]) } ? unknown : []
  }

  /// Returns whether a member is a learner or did not respond.
  private func isAtypical(_ fact: MemberFact) -> Bool { fact.isLearner || isUnresponsive(fact) }

  private func isUnresponsive(_ fact: MemberFact) -> Bool {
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
    let areOnControlPlane = places.allSatisfy { nodes[$0].isControlPlane }
    let areDistinct = Set(places).count == places.count
    let isComplete = places.count == names.count || hasMemberOnEveryNode(found)
    return !places.isEmpty && isComplete && areOnControlPlane && areDistinct ? found : nil
  }

  /// Returns the worker node that a member runs on, if any.
  private func worker(of fact: borrowing MemberFact) -> String? {
    if documents.allSatisfy({ $0.part.workers.isEmpty }) { return nil }
    let hostKeys = (Self.hosts(of: fact) + [fact.name?.value ?? ""]).map(HostName.key)
    return documents.firstResult { document in
      hostKeys.firstResult { document.part.workers[$0] }
    }
  }

  /// Returns the members that a running etcd still counts, but whose machines no longer exist, as after
  /// a node was deleted without `etcdctl member remove`. `nodeOfMember` has the index of each member's
  /// node, or `nil` if no node matched.
  private mutating func membersWithoutMachines(
    _ facts: [MemberFact], nodeOfMember: [Int?], topology: EtcdCluster.Topology?
  ) -> Set<Int> {
    guard areReportedByEtcd(facts), listsAllMachines(for: topology) else { return [] }

    // An unmatched member proves nothing unless every machine can be recognized by name or address.
    let areMatchedByName =
      hasMemberOnEveryNode(nodeOfMember) && areNamedAfterNodes(facts, nodeOfMember: nodeOfMember)
    guard areMatchedByName || hasAddressForEveryMachine else { return [] }

    let machineHosts = hostKeysOfMachines(for: topology)
    let unmatched = facts.indices.filter { index in
      let hasMatchedOrStatedNode = nodeOfMember[index] != nil || facts[index].node != nil
      // The machine of an unstarted member may not have joined yet.
      guard !hasMatchedOrStatedNode, facts[index].isStarted else { return false }
      return isOnNoKnownMachine(
        facts[index], machineHosts: machineHosts, comparingNames: areMatchedByName)
    }

    // If no member matches, or an unmatched one responds, etcd runs on machines that are not nodes.
    let unmatchedHosts = unmatched.flatMap { Self.hosts(of: facts[$0]) }
    let runsElsewhere =
      unmatched.count == facts.count || !respondingHosts.isDisjoint(with: unmatchedHosts)
    return runsElsewhere ? [] : Set(unmatched)
  }

  /// Returns whether the members come from a running etcd, which alone assigns member IDs.
  private func areReportedByEtcd(_ facts: [MemberFact]) -> Bool {
    facts.contains { $0.id != nil }
      || documents.contains { $0.part.format == .etcdctl && $0.listsAllMembers }
  }

  /// Returns whether the input has a complete list of the machines that should run etcd.
  private func listsAllMachines(for topology: EtcdCluster.Topology?) -> Bool {
    if documents.contains(where: { $0.part.isLive && $0.part.stated.isPartialView }) {
      return false
    }

    // Stacked etcd needs a complete node list, and external etcd a config that lists all members.
    let listsAllNodes = nodesStatedAt != nil
    guard topology == .external else { return listsAllNodes }
    return documents.contains { !$0.part.isLive && $0.listsAllMembers }
  }

  /// Returns whether every placed member is named after its node.
  private mutating func areNamedAfterNodes(_ facts: [MemberFact], nodeOfMember: [Int?]) -> Bool {
    facts.indices.allSatisfy { index in
      guard let nodeIndex = nodeOfMember[index] else { return true }
      return nodeIndex == node(ofMember: facts[index].name?.value ?? "")
    }
  }

  private var hasAddressForEveryMachine: Bool {
    nodes.allSatisfy(\.hasIP)
      && documents.flatMap(\.part.etcdHosts).allSatisfy { !$0.addresses.isEmpty }
  }

  /// Returns the normalized addresses of the nodes and the dedicated etcd machines.
  private func hostKeysOfMachines(for topology: EtcdCluster.Topology?) -> Set<String> {
    let addresses =
      nodes.flatMap(\.addresses) + documents.flatMap(\.part.etcdHosts).flatMap(\.addresses)
    var keys = Set(addresses.map { HostName.key($0.value) })
    guard topology == .external else { return keys }

    // The machines of external members are those that the config declares.
    for document in documents where document.part.declaresIntendedState {
      keys.formUnion(document.part.members.flatMap(Self.hosts).map(HostName.key))
    }
    return keys
  }

  /// Returns whether a member's URLs show that it is neither on one of `machineHosts` nor on a worker.
  /// A DNS name may be an alias of any machine, so it counts only with `comparingNames`.
  private func isOnNoKnownMachine(
    _ fact: MemberFact, machineHosts: Set<String>, comparingNames: Bool
  )
    -> Bool
  {
    let memberHosts = Self.hosts(of: fact).filter { host in
      guard let address = IPAddress.parse(host) else { return comparingNames }
      return !address.isLoopback
    }
    guard !memberHosts.isEmpty, worker(of: fact) == nil else { return false }
    return !memberHosts.contains { machineHosts.contains(HostName.key($0)) }
  }

  /// The hosts of the etcd endpoints that responded to a query.
  private var respondingHosts: Set<String> {
    let endpoints = documents.flatMap(\.part.stated.respondingEndpoints)
    return Set(endpoints.compactMap { EndpointURL.parse($0.value)?.host })
  }

  /// Returns the hosts of a member's URLs.
  static func hosts(of fact: borrowing MemberFact) -> [String] {
    (fact.clientURLs + fact.peerURLs).compactMap { EndpointURL.parse($0.value)?.host }
  }

  private static func hasAddress(_ fact: borrowing MemberFact) -> Bool {
    fact.isStarted && hosts(of: fact).contains { IPAddress.parse($0)?.isLoopback == false }
  }

  /// Returns the index of an external member's machine, and adds the machine if it is new.
  private mutating func dedicatedNode(named name: String, span: Span) -> Int {
    if let index = nodes.firstIndex(where: { $0.name == name }) { return index }
    let fact = documents.lazy.flatMap { $0.part.etcdHosts }.first { $0.name == name }
    nodes.append(
      Node(
        name: name, address: fact?.address, otherAddresses: fact?.otherAddresses ?? [],
        domains: fact?.domains ?? [], isControlPlane: false, span: fact?.span ?? span))
    return nodes.count - 1
  }
}

extension Document {
  fileprivate var listsAllMembers: Bool { part.memberList.statedAt != nil }
}
