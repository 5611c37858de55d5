internal import ClusterModel
internal import Syntax

/// The defaults that explain away a possible fault. Each raises a tolerance, so each is stated.
extension ClusterBuilder {
  /// Records that something must forward a named endpoint, if no proxy listens on its port. For an
  /// address, the mismatch is certain, and is a finding.
  mutating func assumeForwarding(of endpoint: Located<String>?, to balancers: [LoadBalancer]) {
    guard let endpoint, let wanted = HostPort.parse(endpoint.value),
      IPAddress.parse(wanted.host) == nil
    else { return }
    let shared = balancers.filter { $0.kind != .nodeLocal }
    let ports = shared.flatMap(\.listenAddresses).map {
      $0.value.split(separator: ":").last.flatMap { Int($0) }
    }
    guard !shared.isEmpty, shared.allSatisfy({ !$0.listenAddresses.isEmpty && $0.mismatch == nil }),
      !ports.contains(nil), !ports.contains(wanted.port ?? StandardPort.apiServer)
    else { return }
    let known = ports.compactMap(\.self).uniqued.sorted()
    guesses.append(endpoint.map { .forwardedEndpoint($0, ports: known) })
  }

  /// Records that etcd must have a network of its own, if no member is at an address that a list of
  /// nodes gives its node. Otherwise the nodes were renumbered, and etcd cannot bind.
  mutating func assumeOwnNetwork(of etcd: EtcdCluster) {
    guard etcd.members.contains(where: { !$0.peerURLs.isEmpty }) else { return }
    // An inventory gives the address for SSH.
    let listed = documents.filter {
      ($0.part.isLive || $0.part.nodesStatedAt != nil) && $0.part.format != .ansibleInventory
    }.flatMap(\.part.nodes)
    let pairs = etcd.members.compactMap { member -> (peer: Located<String>, own: [String])? in
      guard let node = member.node.map({ nodes[$0] }),
        let peer = member.peerURLs.first?.map({ EndpointURL.parse($0)?.host ?? "" }),
        IPAddress.parse(peer.value)?.isLoopback == false
      else { return nil }
      let own = listed.filter { $0.name == node.name }.flatMap(\.addresses).map(\.value)
      let addresses = own.compactMap(IPAddress.parse).map(\.description)
      return addresses.isEmpty ? nil : (peer, addresses)
    }
    guard let first = pairs.first,
      !pairs.contains(where: { $0.own.contains(IPAddress.parse($0.peer.value)?.description ?? "") })
    else { return }
    guesses.append(first.peer.map { .etcdNetwork(memberAddress: $0, nodeAddress: first.own[0]) })
  }

  /// Makes the etcd endpoints of the API servers without a file unknown, if another one's file lists only some
  /// members. Installers write the same list on every node, so the default would be too optimistic.
  func doubtingUnseenEtcdServers(of servers: [APIServer], _ etcd: EtcdCluster) -> [APIServer] {
    func isSeen(_ server: APIServer) -> Bool {
      guard case .flag(let index) = server.servers.source else { return false }
      let set = flagSets[index]
      return set.machines != .all && set.style != .derived && set.format != .haplan
    }
    let incomplete = servers.filter { server in
      isSeen(server) && server.servers.unknownReason == nil && !server.servers.hasUnresolvedHost
        && server.servers.members.count < etcd.voters.count
    }
    guard let example = incomplete.first else { return servers }

    // A list with the node's own member is at least as good as kubeadm's default, which has only that one.
    let includeLocalMember = incomplete.allSatisfy { server in
      server.servers.members.contains { etcd.members[$0].node == server.node }
    }
    var unseen = EtcdServers(
      source: .unknown("--etcd-servers is incomplete on \(example.name)"),
      span: example.servers.span, endpoints: [])
    unseen.lacksConfigFile = true

    return servers.map { server in
      let isNoBetter = includeLocalMember && server.listsOnlyLocalMember(of: etcd.members)
      if server.servers.isStated || server.servers.members.isEmpty || isNoBetter { return server }

      return APIServer(
        name: server.name, node: server.node, invocation: server.invocation, servers: unseen)
    }
  }

  /// Records that a spec or an installer's config gives the other API servers better endpoints than those that
  /// list only some members. kubeadm's nodes each list their local member, which needs no remark.
  mutating func assumeEtcdServers(of servers: [APIServer], _ etcd: EtcdCluster) {
    func isOwn(_ server: APIServer) -> Bool {
      guard case .flag(let set) = server.servers.source else { return false }
      return flagSets[set].machines != .all && flagSets[set].style != .derived
    }
    func isStated(_ server: APIServer) -> Bool {
      guard case .flag(let set) = server.servers.source else { return false }
      let isInSpec = flagSets[set].format == .haplan && flagSets[set].style != .derived
      return isInSpec || isOwn(server)
    }
    let partial = servers.filter {
      isOwn($0) && (1..<max(1, etcd.voters.count)).contains($0.servers.members.count)
    }
    if partial.isEmpty { return }
    let others = servers.filter { !isStated($0) && !$0.servers.members.isEmpty }
    guard let span = partial.first?.servers.span, !others.isEmpty,
      !(partial + others).allSatisfy({ $0.listsOnlyLocalMember(of: etcd.members) })
    else { return }
    guesses.append(Located(.otherEtcdServers(unlike: partial.map(\.name)), span))
  }
}

extension StatedFacts {
  /// Treats the list of load balancers as complete and empty if the installer sets up none. That assumption is
  /// irrelevant, and is dropped, if there is only one node or another file shows how clients connect.
  mutating func resolveAbsentBalancer(isRelevant: Bool) {
    func saysThereIsNone(_ guess: Located<Assumption>) -> Bool {
      if case .noBalancer = guess.value { true } else { false }
    }
    guard let first = guesses.first(where: saysThereIsNone) else { return }

    guesses.removeAll(where: saysThereIsNone)
    guard isRelevant else { return }

    guesses.append(first)
    balancersStatedAt = balancersStatedAt ?? first.span
  }
}
