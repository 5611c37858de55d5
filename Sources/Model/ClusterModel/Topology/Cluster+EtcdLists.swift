public import Syntax

/// The written lists of etcd endpoints, as they should be.
extension Cluster {
  /// The locations of the lists that should have exactly the voting members, and do not. A list with a
  /// loopback address or an unresolved name may be right as it is, so it is not among them.
  public var faultyEtcdLists: Set<Span> {
    guard etcd.isComplete else { return [] }
    return Set(apiServers.filter(hasFaultyList).compactMap(\.servers.span))
  }

  private func hasFaultyList(_ server: APIServer) -> Bool {
    let list = server.servers
    guard list.isStated, !list.isExact(for: etcd.members) else { return false }

    let isCertain = list.endpoints.allSatisfy {
      $0.doubt == nil && EndpointURL.parse($0.text.value)?.isLoopback == false
    }
    guard isCertain else { return false }
    return list.endpoints.contains { $0.member == nil }
      ? membersHaveAddresses : !isLocalByDesign(server, listed: Set(list.members))
  }

  /// Returns whether an API server lists only the member on its own node by design: with a loopback
  /// address, or in a cluster in which every API server has a local member.
  public func isLocalByDesign(_ server: APIServer, listed: Set<Int>) -> Bool {
    guard listed.count == 1, server.listsOnlyLocalMember(of: etcd.members, listed: Array(listed))
    else { return false }

    let isLoopback = server.servers.endpoints.allSatisfy {
      EndpointURL.parse($0.text.value)?.isLoopback == true
    }
    if isLoopback { return true }

    let nodes = Set(etcd.members.compactMap(\.node))
    return apiServers.allSatisfy { $0.node.map(nodes.contains) ?? false }
  }

  /// Whether every etcd member has a known address, from a client URL or from its node.
  public var membersHaveAddresses: Bool {
    !etcd.members.isEmpty
      && etcd.members.allSatisfy { member in
        !member.clientURLs.isEmpty || member.node.map { nodes[$0].address != nil } ?? false
      }
  }
}

extension EtcdServers {
  /// Returns whether the list reaches every voting member, and has no unknown endpoint.
  public func isExact(for all: [Member]) -> Bool {
    let reached = members
    return all.indices.allSatisfy { reached.contains($0) || !all[$0].isPresentVoter }
      && endpoints.allSatisfy { $0.member != nil }
  }
}

extension Member {
  /// Whether the member votes, has started and still exists.
  public var isPresentVoter: Bool { !isLearner && canVote }
}
