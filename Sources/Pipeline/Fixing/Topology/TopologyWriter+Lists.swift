internal import ClusterModel
internal import FaultTolerance
internal import FormatRegistry
internal import FormatSupport
internal import Syntax

/// Derives `--etcd-servers` and the load balancers' backends from the final machines.
extension TopologyWriter {
  /// Returns the URLs that an API server lists after the changes, or `nil` if one is unknown.
  func urls(of server: APIServer) -> [String]? {
    let model = modelList(for: server)
    // A list of DNS names gets the new members' names, unless an existing member needs a made-up address.
    let usesNames =
      membersWithoutAddress.isEmpty
      && model.endpoints.allSatisfy { EndpointURL.parse($0.text.value)?.isNamed != false }

    // The closure supplies the host of each member whose URL the input does not give.
    return listWriter(for: server).urls { member in
      let machine = machineName(of: member)
      return usesNames ? machine : madeUpAddress(of: machine)
    }
  }

  private func listWriter(for server: APIServer) -> EtcdServersWriter {
    EtcdServersWriter(server.servers.endpoints, like: modelList(for: server), in: option.cluster)
  }

  /// The machine names of the existing etcd members that must be added to an `--etcd-servers` list,
  /// but whose URL the input does not give.
  var membersWithoutAddress: [String] {
    let existing = cluster.etcd.members.map(\.name)
    let servers = option.cluster.apiServers.filter(\.listsNewMember)
    let members = servers.flatMap { listWriter(for: $0).membersWithoutURL }
    return members.filter { existing.contains($0.name) }.map(machineName).uniqued
  }

  /// The hosts in the new `--etcd-servers` lists that are built from generated names.
  var madeUpMemberHosts: [MadeUpValue] {
    option.cluster.apiServers.filter(\.listsNewMember).flatMap { listWriter(for: $0).madeUpHosts }
  }

  func machineName(of member: Member) -> String {
    member.node.map { option.cluster.nodes[$0].name } ?? member.name
  }

  /// Returns the endpoints whose style a new one follows: those that stay, or else the former ones.
  private func modelList(for server: APIServer) -> EtcdServers {
    // An endpoint that the plan adds has no text yet.
    let kept = server.servers.endpoints.filter { !$0.text.value.isEmpty }
    let former = cluster.apiServers.first { $0.servers.span == server.servers.span }?.servers
    // The former endpoints' member indices refer to the cluster before the changes, so drop them.
    let unmatched = (former?.endpoints ?? []).map { EtcdEndpoint(text: $0.text, member: nil) }
    return server.servers.with(kept.isEmpty ? unmatched : kept)
  }

  /// The edits that make each --etcd-servers flag in the document follow the changed members, or `nil` if the
  /// input does not show which endpoint to add or remove.
  var endpointEdits: [TextEdit]? {
    if cluster.etcd.members.contains(where: isRemovedWithGuessedURL) { return nil }

    var edits: [TextEdit] = []
    var seenFlagSets: Set<Int> = []
    for server in option.cluster.apiServers {
      guard let original = cluster.apiServers.first(where: { $0.name == server.name }),
        case .flag(let flagSet) = server.servers.source
      else { continue }

      // Several API servers may share one flag, which must be edited only once.
      let isFirstUse = seenFlagSets.insert(flagSet).inserted
      guard isFirstUse, document.states(server.servers.span) else { continue }

      guard let urls = urls(of: server) else { return nil }
      if urls == original.servers.endpoints.map(\.text.value) { continue }

      let flagEdits = FlagEditing.set(
        "etcd-servers", to: urls.joined(separator: ","), in: cluster.flagSets[flagSet], file: file)
      guard let flagEdits else { return nil }
      edits += flagEdits
    }
    return edits
  }

  /// Returns whether a member that the user named, directly or by its node, is removed while its URL is
  /// only a guess. The edit could then delete another member's endpoint.
  private func isRemovedWithGuessedURL(_ member: Member) -> Bool {
    guard member.hasGuessedURL else { return false }
    let stays = option.cluster.etcd.members.contains { $0.name == member.name }
    if stays { return false }

    if member.isNameStated { return true }
    guard let node = member.node else { return false }
    return cluster.nodes[node].isControlPlane && !cluster.nodes[node].isUnnamed
  }

  /// The edits that make the document's backend lists follow the API servers. Those in a proxy's own
  /// config are left to the rules, whose fixes know when such an edit is safe.
  var backendEdits: [TextEdit] {
    let newNodes = addedMachines.filter { $0.kind == .controlPlaneNode }.map(\.name)
    return cluster.balancers.flatMap { balancer -> [TextEdit] in
      guard case .stated(_, let list) = balancer.backends, document.states(list) else { return [] }

      let newHosts = missingBackends(of: balancer) + newNodes
      let changes = backendAdditions(of: newHosts, to: balancer) + backendRemovals(from: balancer)
      return changes.flatMap { BalancerEditing.edits($0, of: balancer, file: file) ?? [] }
    }
  }

  /// Returns the hosts of the existing API servers that a load balancer omits, if the option adds them.
  private func missingBackends(of balancer: LoadBalancer) -> [String] {
    let hosts = missingNodes(behind: balancer).map { knownHost(of: $0) ?? $0.name }
    // Skip a host that would route back to a load balancer, such as the VIP.
    return hosts.filter { !cluster.isLoop($0, behind: balancer) }
  }

  private func missingNodes(behind balancer: LoadBalancer) -> [Node] {
    guard option.changes.contains(.completeBackends), case .stated = balancer.backends else {
      return []
    }

    let listed = Set(balancer.listedBackends.compactMap(\.apiServer))
    return cluster.apiServers.indices.filter { !listed.contains($0) }
      .compactMap { cluster.apiServers[$0].node }.map { cluster.nodes[$0] }
  }

  /// Returns the address or the name that the input gives a node; `nil` if it only counts the node.
  private func knownHost(of node: Node) -> String? {
    if let address = node.address { return address.value }
    guard node.isUnnamed else { return node.name }

    let url = member(on: node.name, in: cluster)?.clientURLs.first.flatMap {
      EndpointURL.parse($0.value)
    }
    return url?.isLoopback == false ? url?.host : nil
  }

  /// The generated names of the existing nodes that must become backends, but whose host no input gives.
  var backendsWithoutHost: [String] {
    cluster.balancers.flatMap(missingNodes).filter { knownHost(of: $0) == nil }.map(\.name).uniqued
  }

  /// Returns the change that adds hosts as backends, by IP address if an existing backend has one.
  private func backendAdditions(of hosts: [String], to balancer: LoadBalancer) -> [BalancerChange] {
    if hosts.isEmpty { return [] }

    let usesAddresses = balancer.listedBackends.contains {
      EndpointURL.parse($0.text.value)?.isNamed == false
    }
    let backends = hosts.map { host in
      let address = usesAddresses ? madeUpAddress(of: host) : nil
      return BalancerChange.NewBackend(name: host, host: address ?? host)
    }
    return [.addBackends(backends)]
  }

  /// Returns a change for each backend whose API server is removed.
  private func backendRemovals(from balancer: LoadBalancer) -> [BalancerChange] {
    balancer.listedBackends.enumerated().compactMap { index, backend in
      guard let server = backend.apiServer else { return nil }
      let stays = option.cluster.apiServers.contains { $0.name == cluster.apiServers[server].name }
      return stays ? nil : .removeBackend(index)
    }
  }
}
