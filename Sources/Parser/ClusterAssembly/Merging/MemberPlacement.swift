internal import ClusterModel
internal import Syntax

/// Placement of etcd members on machines. In this file, `places` has each member's node index.
extension ClusterBuilder {
  /// Returns the members with their names and nodes.
  ///
  /// A member is matched to a node by its stated node or URLs, and then by name. Guesses follow: its
  /// position among the remaining nodes, and among the `lists` of endpoints. An external member gets a
  /// dedicated machine.
  mutating func resolve(
    _ facts: [MemberFact], prefix: String, topology: EtcdCluster.Topology?,
    lists: [EndpointList] = []
  ) -> [Member] {
    let isLive = hasLiveOutput
    var places = placesByHost(facts, topology: topology)
    if topology != .external, !facts.isEmpty, places.allSatisfy({ $0 == nil }) {
      places = placesByName(facts) ?? places
    }
    let membersWithoutMachines = membersWithoutMachines(
      facts, nodeOfMember: places, topology: topology)

    let assumesWorstCase =
      topology == nil && assumesUnmatchedMembersAreStacked(facts, places: places)
    let statedPlaces = places
    var names = memberNames(facts, prefix: prefix)
    if topology == .stacked || assumesWorstCase
      || topology == nil && unseenNodesAreStacked(memberCount: facts.count)
    {
      placeByPosition(
        facts, &places, names: names, skipping: membersWithoutMachines,
        isStacked: topology == .stacked)
    }
    let guessedURLs = pairEndpoints(of: lists, with: facts, names: names, places: &places)
    names = avoidingUserNames(
      names, of: facts, prefix: prefix, places: places, guessedURLs: guessedURLs)

    let placed = places.compactMap(\.self)
    let usesNodeNames = isLive && Set(placed).count == placed.count
    let hasChoice = placed.count < nodes.count(where: \.isControlPlane)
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
      // Members that are only counted are interchangeable, so a guess matters only if some node gets none.
      let isGuessed =
        places[index].map { node in
          guard machines.guesses.hasPaired, nodes[node].isControlPlane else { return false }
          guard !fact.isAnonymous else { return statedPlaces[index] == nil && hasChoice }
          return !machines.isStated(fact, on: node, in: documents)
        } ?? false
      return Member(
        name: own ?? names[index], isNameStated: fact.name != nil,
        clientURLs: guessedURLs[index].map { [$0] } ?? fact.clientURLs,
        peerURLs: fact.peerURLs, listenURLs: fact.listenURLs, node: places[index],
        isLearner: fact.isLearner, isStarted: fact.isStarted,
        isMachineGone: membersWithoutMachines.contains(index),
        id: fact.id, domains: fact.domains, span: fact.span, statedNode: fact.node,
        hasGuessedURL: guessedURLs[index] != nil, hasGuessedNode: isGuessed)
    }
  }

  var hasLiveOutput: Bool { documents.contains(where: \.part.isLive) }

  /// Returns each member's name. In a live cluster, unnamed members are named by address, because
  /// a generated number would mean nothing to the operator.
  private func memberNames(_ facts: [MemberFact], prefix: String) -> [String] {
    let addresses = hasLiveOutput ? facts.compactMap { $0.hosts.first } : []
    let areAddressesDistinct =
      Set(addresses.filter { IPAddress.parse($0)?.isLoopback != true }).count == facts.count
    return facts.indices.map {
      facts[$0].name?.value ?? (areAddressesDistinct ? addresses[$0] : "\(prefix)-\($0 + 1)")
    }
  }

  /// Returns the members' names, with the generated ones replaced if the user has hosts with names of
  /// that form. Otherwise a member that haplan calls `etcd-1` could run on the user's `etcd-0`.
  ///
  /// - Parameters:
  ///   - names: The current name of each member.
  ///   - facts: The members, in the same order.
  ///   - prefix: The prefix of generated names, such as `etcd`.
  ///   - places: The index of each member's node, if it is known.
  ///   - guessedURLs: The client URLs that were guessed, by member index.
  private func avoidingUserNames(
    _ names: [String], of facts: [MemberFact], prefix: String, places: [Int?],
    guessedURLs: [Int: Located<String>]
  ) -> [String] {
    func looksGenerated(_ name: String) -> Bool { HostName.number(in: name, after: prefix) != nil }

    let hostNames = facts.indices.map { member in
      shortHostName(of: facts[member], node: places[member], guessedURL: guessedURLs[member])
    }
    let statedNames = facts.compactMap(\.name?.value)
    let userNames = hostNames.compactMap(\.self) + statedNames + nodes.map(\.name)
    guard userNames.contains(where: looksGenerated) else { return names }

    var newNames = names
    var takenNames = Set(statedNames)
    var lastNumber = 0
    for member in facts.indices where facts[member].name == nil && looksGenerated(names[member]) {
      // Name the member after its host, unless another member already has that name.
      if let hostName = hostNames[member], takenNames.insert(hostName).inserted {
        newNames[member] = hostName
        continue
      }

      // Otherwise give it the next number that is in none of the user's names.
      repeat {
        lastNumber += 1
      } while userNames.contains("\(prefix)-\(lastNumber)")
      newNames[member] = "\(prefix)-\(lastNumber)"
    }
    return newNames
  }

  /// Returns the name of a member's host without its domain, or `nil` if the host is unknown or is an
  /// IP address.
  private func shortHostName(of fact: MemberFact, node: Int?, guessedURL: Located<String>?)
    -> String?
  {
    var host = guessedURL.flatMap { EndpointURL.parse($0.value)?.host } ?? fact.hosts.first
    // The node's name takes precedence, unless it is only a placeholder.
    if let node, machines.records[node].naming != .placeholder { host = nodes[node].name }

    guard let host, IPAddress.parse(host) == nil else { return nil }
    return HostName.shortName(host)
  }

  /// Matches members to machines by their stated node or by the hosts of their URLs. This holds for
  /// external etcd too, which often means only that the installer does not manage it.
  private func placesByHost(_ facts: [MemberFact], topology: EtcdCluster.Topology?) -> [Int?] {
    // Iterating over indices avoids copying the large facts.
    facts.indices.map { index -> Int? in
      if let stated = facts[index].node { return machines[stated.value] }
      if let known = facts[index].hosts.firstResult(machines.machine(identifiedBy:)) {
        return known
      }
      guard let name = facts[index].name, let named = machines[name.value] else { return nil }
      return topology == .stacked
        || topology == .external && machines.records[named].naming != .placeholder
        ? named : nil
    }
  }

  /// Pairs the unmatched members with the control-plane nodes that have no member, in order. A member
  /// with failure domains gets a node in those domains, if one is free.
  private mutating func placeByPosition(
    _ facts: [MemberFact], _ places: inout [Int?], names: [String],
    skipping membersWithoutMachines: Set<Int>, isStacked: Bool
  ) {
    let unplaced = facts.indices.filter {
      places[$0] == nil && facts[$0].node == nil && !membersWithoutMachines.contains($0)
    }

    func place(_ members: [Int], in domains: [FailureDomain]) {
      guard let first = members.first else { return }

      let free = nodes.indices.filter {
        nodes[$0].isControlPlane && mayRunEtcd($0) && !places.contains($0)
          && (isStacked || !nodes[$0].hasIP) && nodes[$0].domains.includes(domains)
      }
      let items = members.map { Guesses.Item(index: $0, name: names[$0], traits: facts[$0].traits) }
      let candidates = free.map(machines.item)
      let pairs = machines.guesses.pair(
        items, with: candidates, at: facts[first].span, assumption: Assumption.membersOnNodes)
      for (member, node) in pairs { places[member] = node }
    }

    let withDomains = unplaced.filter { !facts[$0].domains.isEmpty }
    for group in withDomains.grouped(by: { facts[$0].domains.traits }) {
      place(group, in: facts[group[0]].domains)
    }
    place(unplaced.filter { places[$0] == nil }, in: [])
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
    var machinesByAddress: [String: Int] = [:]
    for index in facts.indices where places[index] == nil && !membersWithoutMachines.contains(index)
    {
      let stated = facts[index].node
      let isElsewhere =
        stated != nil || areNodesFull && facts[index].isStarted
        || areAddressesConclusive && Self.hasAddress(facts[index])
      guard placesAll || topology == nil && isElsewhere else { continue }

      // Members at one address share a machine, unless their peer URL is the same too and so was copied.
      let address = facts[index].hosts.first(where: machines.identifiesMachine).map(HostName.key)
      if stated == nil, let shared = address.flatMap({ machinesByAddress[$0] }),
        !facts[..<index].contains(where: facts[index].sharesURL)
      {
        places[index] = shared
        continue
      }

      let name = stated?.value ?? worker(of: facts[index]) ?? names[index]
      let listed = documents.lazy.flatMap { $0.part.etcdHosts }.first { $0.name == name }
      places[index] = machines.etcdMachine(
        named: name, listed: listed, at: stated?.span ?? facts[index].span)
      if let address, machinesByAddress[address] == nil {
        machinesByAddress[address] = places[index]
      }
    }
  }

  /// Returns whether enough node addresses are known that an address that matches none of them
  /// must belong to another machine.
  private func unmatchedAddressesAreElsewhere(isAnyPlaced: Bool) -> Bool {
    func isAddressed(_ node: Node) -> Bool { node.hasIP || !isAnyPlaced && node.isNamedByAddress }
    return (nodesStatedAt != nil || isAnyPlaced || nodes.contains(where: isAddressed))
      && nodes.indices.allSatisfy {
        isAddressed(nodes[$0]) || !isAnyPlaced && machines.lacksFiles($0)
      }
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

  /// Returns the members whose machines are unknown, if that matters because one is a learner or
  /// unresponsive. Also moves unresponsive members onto the nodes that are down.
  private func membersOnUnknownMachines(_ facts: [MemberFact], _ places: inout [Int?])
    -> [Int]
  {
    let open = facts.indices.filter { index in
      guard Self.hasAddress(facts[index]), let node = places[index] else { return false }
      return !nodes[node].hasIP && (nodes[node].isControlPlane || facts[index].node != nil)
    }
    guard open.count > 1, open.contains(where: { isAtypical(facts[$0]) }) else { return [] }
    let outages = documents.flatMap { $0.part.stated.outages ?? [] }
    let down = Set(outages.filter(\.isNodeDown).compactMap { machines[$0.name] })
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
  private func placesByName(_ facts: [MemberFact]) -> [Int?]? {
    let found = facts.map { $0.name.flatMap { machines.machine(namedBy: $0.value) } }
    let places = found.compactMap(\.self)
    let areOnControlPlane = places.allSatisfy { nodes[$0].isControlPlane }
    let areDistinct = Set(places).count == places.count
    let isComplete = places.count == facts.count || hasMemberOnEveryNode(found)
    return !places.isEmpty && isComplete && areOnControlPlane && areDistinct ? found : nil
  }

  /// Returns the worker node that a member runs on, if any.
  private func worker(of fact: borrowing MemberFact) -> String? {
    if documents.allSatisfy({ $0.part.workers.entries.isEmpty }) { return nil }
    return (fact.hosts + [fact.name?.value ?? ""]).firstResult(documents.worker(at:))
  }

  /// Returns the members that a running etcd still counts, but whose machines no longer exist, as after
  /// a node was deleted without `etcdctl member remove`. `nodeOfMember` has the index of each member's
  /// node, or `nil` if no node matched.
  private func membersWithoutMachines(
    _ facts: [MemberFact], nodeOfMember: [Int?], topology: EtcdCluster.Topology?
  ) -> Set<Int> {
    guard areReportedByEtcd(facts), listsAllMachines(for: topology) else { return [] }

    // An unmatched member proves nothing unless every machine can be recognized by name or address.
    let areMatchedByName =
      hasMemberOnEveryNode(nodeOfMember) && areNamedAfterNodes(facts, nodeOfMember: nodeOfMember)
    guard areMatchedByName || hasAddressForEveryMachine else { return [] }

    let machineHosts = hostsOfMachines(for: topology)
    let unmatched = facts.indices.filter { index in
      let hasMatchedOrStatedNode = nodeOfMember[index] != nil || facts[index].node != nil
      // The machine of an unstarted member may not have joined yet.
      guard !hasMatchedOrStatedNode, facts[index].isStarted else { return false }
      return isOnNoKnownMachine(
        facts[index], machineHosts: machineHosts, comparingNames: areMatchedByName)
    }

    // If no member matches, or an unmatched one responds, etcd runs on machines that are not nodes.
    let unmatchedHosts = unmatched.flatMap { facts[$0].hosts }
    let runsElsewhere =
      unmatched.count == facts.count || !respondingHosts.isDisjoint(with: unmatchedHosts)
    return runsElsewhere ? [] : Set(unmatched)
  }

  /// Returns whether the members come from a running etcd, which alone assigns member IDs.
  private func areReportedByEtcd(_ facts: [MemberFact]) -> Bool {
    facts.contains { $0.id != nil } || documents.contains(where: \.part.isEtcdMemberList)
  }

  /// Returns whether the input has a complete list of the machines that should run etcd.
  private func listsAllMachines(for topology: EtcdCluster.Topology?) -> Bool {
    if documents.contains(where: { $0.part.isLive && $0.part.stated.isPartialView }) {
      return false
    }

    // Stacked etcd needs a complete node list, and external etcd a config that lists all members.
    let listsAllNodes = nodesStatedAt != nil
    guard topology == .external else { return listsAllNodes }
    return documents.contains { !$0.part.isLive && $0.part.memberList.statedAt != nil }
  }

  /// Returns whether every placed member is named after its node.
  private func areNamedAfterNodes(_ facts: [MemberFact], nodeOfMember: [Int?]) -> Bool {
    facts.indices.allSatisfy { index in
      guard let nodeIndex = nodeOfMember[index] else { return true }
      return nodeIndex == machines.machine(namedBy: facts[index].name?.value ?? "")
    }
  }

  private var hasAddressForEveryMachine: Bool {
    nodes.allSatisfy(\.hasIP)
      && documents.flatMap(\.part.etcdHosts).allSatisfy { !$0.addresses.isEmpty }
  }

  /// Returns the addresses of the nodes and the dedicated etcd machines.
  private func hostsOfMachines(for topology: EtcdCluster.Topology?) -> HostTable {
    let addresses =
      nodes.flatMap(\.addresses) + documents.flatMap(\.part.etcdHosts).flatMap(\.addresses)
    // The machines of external members are those that the config declares.
    let declaring = topology == .external ? documents.filter(\.part.declaresIntendedState) : []
    return HostTable(addresses.map(\.value) + declaring.flatMap(\.part.members).flatMap(\.hosts))
  }

  /// Returns whether a member's URLs show that it is neither on one of `machineHosts` nor on a worker.
  /// A DNS name may be an alias of any machine, so it counts only with `comparingNames`.
  private func isOnNoKnownMachine(
    _ fact: MemberFact, machineHosts: HostTable, comparingNames: Bool
  )
    -> Bool
  {
    let memberHosts = fact.hosts.filter { host in
      guard let address = IPAddress.parse(host) else { return comparingNames }
      return !address.isLoopback
    }
    guard !memberHosts.isEmpty, worker(of: fact) == nil else { return false }
    return !memberHosts.contains(where: machineHosts.contains)
  }

  /// The hosts of the etcd endpoints that responded to a query.
  private var respondingHosts: Set<String> {
    let endpoints = documents.flatMap(\.part.stated.respondingEndpoints)
    return Set(endpoints.compactMap { EndpointURL.parse($0.value)?.host })
  }

  private static func hasAddress(_ fact: borrowing MemberFact) -> Bool {
    fact.isStarted && fact.hosts.contains { IPAddress.parse($0)?.isLoopback == false }
  }
}

extension MemberFact {
  fileprivate func sharesURL(with other: MemberFact) -> Bool {
    let own = (clientURLs + peerURLs).map { HostName.urlKey($0.value) }
    return (other.clientURLs + other.peerURLs).contains { own.contains(HostName.urlKey($0.value)) }
  }
}
