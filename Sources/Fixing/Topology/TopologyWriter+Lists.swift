internal import ClusterFormats
internal import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import Syntax

/// Derives `--etcd-servers` and the load balancers' backends from the final machines.
extension TopologyWriter {
  /// Returns the URLs that an API server lists after the changes, or `nil` if one is unknown.
  func urls(of server: APIServer) -> [String]? {
    let written = writtenList(of: server)
    // New members keep their names among names, unless another member needs an address.
    let usesNames =
      membersWithoutAddress.isEmpty
      && written.endpoints.allSatisfy { EndpointURL.parse($0.text.value)?.isNamed != false }

    return listWriter(for: server).urls { member in
      let machine = machineName(of: member)
      return usesNames ? machine : address(of: machine)
    }
  }

  private func listWriter(for server: APIServer) -> EtcdServersWriter {
    EtcdServersWriter(server.servers.endpoints, like: writtenList(of: server), in: option.cluster)
  }

  /// The machines of the existing members that a list gains, and whose URL the input does not give.
  var membersWithoutAddress: [String] {
    let existing = cluster.etcd.members.map(\.name)
    let servers = option.cluster.apiServers.filter(\.listsNewMember)
    let members = servers.flatMap { listWriter(for: $0).membersWithoutURL }
    return members.filter { existing.contains($0.name) }.map(machineName).uniqued
  }

  func machineName(of member: Member) -> String {
    member.node.map { option.cluster.nodes[$0].name } ?? member.name
  }

  /// Returns the endpoints whose style a new one follows: those that stay, or else the former ones.
  private func writtenList(of server: APIServer) -> EtcdServers {
    let kept = server.servers.endpoints.filter { !$0.text.value.isEmpty }
    let former = cluster.apiServers.first { $0.servers.span == server.servers.span }?.servers
    let unmatched = (former?.endpoints ?? []).map { EtcdEndpoint(text: $0.text, member: nil) }
    return server.servers.with(kept.isEmpty ? unmatched : kept)
  }

  /// The edits that make each --etcd-servers flag in the document follow the changed members, or `nil` if the
  /// input does not show which endpoint to add or remove.
  var endpointEdits: [TextEdit]? {
    let after = option.cluster
    let isRemovalGuessed = cluster.etcd.members.contains { member in
      member.hasGuessedURL && !after.etcd.members.contains { $0.name == member.name }
        && (member.isNameStated
          || member.node.map { cluster.nodes[$0].isControlPlane && !cluster.nodes[$0].isUnnamed }
            == true)
    }
    if isRemovalGuessed { return nil }
    var done: Set<Int> = []
    return after.apiServers.map { server -> [TextEdit]? in
      guard let old = cluster.apiServers.first(where: { $0.name == server.name }),
        case .flag(let set) = server.servers.source, done.insert(set).inserted,
        document.states(server.servers.span),
        case let urls = urls(of: server), urls != old.servers.endpoints.map(\.text.value)
      else { return [] }
      guard let urls else { return nil }
      return FlagEditing.set(
        "etcd-servers", to: urls.joined(separator: ","),
        in: cluster.flagSets[set],
        file: file)
    }.allJoined
  }

  /// The edits that make the document's backend lists follow the API servers. Those in a proxy's own
  /// config are left to the rules, whose fixes know when such an edit is safe.
  var backendEdits: [TextEdit] {
    let isCompleted = option.changes.contains(.completeBackends)
    let new = addedMachines.filter { $0.kind == .controlPlaneNode }.map(\.name)
    return cluster.balancers.flatMap { balancer -> [TextEdit] in
      guard case .stated(let backends, let list) = balancer.backends, document.states(list) else {
        return []
      }
      let listed = Set(backends.compactMap(\.apiServer))
      let missing = cluster.apiServers.indices.filter { isCompleted && !listed.contains($0) }
        .map { index in
          let node = cluster.apiServers[index].node.map { cluster.nodes[$0] }
          return node?.address?.value ?? cluster.apiServers[index].name
        }.filter { !cluster.isLoop($0, behind: balancer) }
      let usesAddresses = backends.contains { EndpointURL.parse($0.text.value)?.isNamed == false }
      let hosts = (missing + new).map {
        BalancerChange.NewBackend(name: $0, host: usesAddresses ? address(of: $0) ?? $0 : $0)
      }
      let removed = backends.indices.filter { index in
        backends[index].apiServer.map { server in
          !option.cluster.apiServers.contains { $0.name == cluster.apiServers[server].name }
        } == true
      }
      return
        ((hosts.isEmpty ? [] : [.addBackends(hosts)]) + removed.map(BalancerChange.removeBackend))
        .flatMap { BalancerEditing.edits($0, of: balancer, file: file) ?? [] }
    }
  }
}
