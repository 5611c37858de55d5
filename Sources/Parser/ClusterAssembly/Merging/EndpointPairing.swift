internal import ClusterModel
internal import Syntax

/// Compares the API servers' etcd endpoints with members that may have no address.
extension ClusterBuilder {
  /// Pairs the endpoints that match nothing with the members that have no address, and returns the URL of
  /// each such member. A spec with "3 members" and three endpoints means those three. A member that is
  /// paired with the address of a node is placed on that node.
  mutating func pairEndpoints(
    of lists: [EndpointList], with facts: [MemberFact], names: [String], places: inout [Int?]
  ) -> [Int: Located<String>] {
    guard !lists.isEmpty else { return [:] }

    // With one endpoint for each member, a host is a member's even if clients use it as the API's endpoint.
    let written = Self.distinctRemoteEndpoints(lists.flatMap(\.endpoints))
    let listsEachMember =
      written.count > 1 && written.count == facts.count
      && machines.balancerHosts.etcdProxies.isEmpty
      && !written.contains { machines.balancerHosts.isStated($0.host) }
    let endpoints =
      listsEachMember
      ? written : Self.distinctRemoteEndpoints(followingBalancers(in: lists).flatMap(\.endpoints))
    memberTargets = targets(facts, places: places, entries: endpoints.map(\.host))
    let unaddressed = facts.indices.filter { index in
      facts[index].clientURLs.isEmpty && facts[index].peerURLs.isEmpty
        && address(ofMember: facts[index], on: places[index]) == nil
    }
    guard !unaddressed.isEmpty else { return [:] }

    var known = HostTable()
    for (index, fact) in facts.enumerated() {
      let address = address(ofMember: fact, on: places[index])
      for host in [fact.name, fact.node, address].compactMap(\.?.value) + fact.hosts {
        known.add(host, at: index)
      }
    }
    let matches = endpoints.map { _, host in
      known[host] ?? machines[host].flatMap { places.firstIndex(of: $0) }
    }

    let open = unaddressed.filter { !matches.contains($0) }
    // An external member that a spec names has a machine of its own, unless the spec gives it a node.
    let mayBeOnNodes = open.allSatisfy { index in
      let hasOwnMachine = specStatesExternalEtcd && facts[index].name != nil
      return places[index] == nil && facts[index].node == nil && !hasOwnMachine
    }
    let unmatched = endpoints.indices.filter { index in
      guard matches[index] == nil else { return false }
      let resolution = machines.resolve(
        endpoints[index].host, among: memberTargets, inListOf: endpoints.count)
      if case .machine = resolution { return mayBeOnNodes }
      return resolution == .unknown || (resolution == .loadBalancer && listsEachMember)
    }
    // Each endpoint needs a member of its own. A single DNS name may be a load balancer for all of them.
    guard let first = unmatched.first, unmatched.count <= open.count else { return [:] }
    let isSingleName = unmatched.count == 1 && IPAddress.parse(endpoints[first].host) == nil
    let byName = HostTable(names) { [$0] }
    if isSingleName, byName[endpoints[first].host].map(open.contains) != true {
      return [:]
    }

    // Endpoints differ if only some API servers list them, or if some are on control-plane nodes.
    let items = unmatched.map { index in
      let (endpoint, host) = endpoints[index]
      let listers = lists.map { list in
        list.endpoints.contains { Self.clientURL(meantBy: $0.value) == endpoint.value }
      }
      return Guesses.Item(index: index, name: host, traits: "\(listers) \(machines[host] != nil)")
    }
    let candidates = open.map { index in
      let name = (facts[index].name ?? facts[index].node)?.value
      let traits = places[index].map { machines.item($0).traits } ?? name ?? ""
      return Guesses.Item(
        index: index, name: names[index], traits: facts[index].domains.traits + traits)
    }
    let haveGeneratedNames = unmatched.allSatisfy { byName.contains(endpoints[$0].host) }
    let pairs = machines.guesses.pair(
      items, with: candidates, at: endpoints[first].endpoint.span,
      isLikely: { haveGeneratedNames && byName[endpoints[$0].host] == $1 },
      assumption: { _, _ in .endpointsInOrder })

    var urls: [Int: Located<String>] = [:]
    for (endpoint, member) in pairs {
      urls[member] = endpoints[endpoint].endpoint
      places[member] = places[member] ?? machines.machine(identifiedBy: endpoints[endpoint].host)
    }
    return urls
  }

  private func address(ofMember fact: MemberFact, on node: Int?) -> Located<String>? {
    if let node { return nodes[node].address }
    return documents.lazy.flatMap(\.part.etcdHosts).first { $0.name == fact.node?.value }?.address
  }

  /// Returns the members as the targets of endpoints with these hosts.
  private func targets(_ facts: [MemberFact], places: [Int?], entries: [String])
    -> MachineTable.Targets
  {
    guard entries.contains(where: { IPAddress.parse($0) == nil }) else {
      return MachineTable.Targets()
    }

    let listedHosts = documents.flatMap { document in
      document.part.etcdHosts.filter { document.naming(of: $0) == .host }.map(\.name)
    }
    let members = facts.indices.map { index -> (names: [String], hasHostName: Bool) in
      let hosts = facts[index].hosts.filter {
        IPAddress.parse($0) == nil && !HostName.isLoopback($0)
      }
      let node = places[index].flatMap { machines.records[$0].naming == .placeholder ? nil : $0 }
      let own = [facts[index].name?.value, facts[index].node?.value].compactMap(\.self)
      let names = (hosts + own + [node.map { nodes[$0].name }].compactMap(\.self)).filter { name in
        IPAddress.parse(name) == nil
          && machines[name].map { machines.records[$0].naming } != .placeholder
      }
      let hasHostName =
        !hosts.isEmpty || facts[index].isNamedAfterHost || node.map(machines.hasHostName) == true
        || own.contains { HostName.isQualified($0) || listedHosts.contains($0) }
      return (names, hasHostName)
    }
    // Any name could belong to a member that has none.
    guard members.allSatisfy({ !$0.names.isEmpty }) else { return MachineTable.Targets() }
    return MachineTable.Targets(
      names: members.flatMap(\.names), areHostNames: members.allSatisfy(\.hasHostName),
      entries: entries)
  }
}
