package import ClusterModel
internal import Syntax

/// The faults in settings that have a fix of their own. The machines are evaluated as if those fixes
/// were made, so that no such fault hides one in the topology.
extension Cluster {
  /// The cluster once every component starts and every faulty `--etcd-servers` lists the members; `nil`
  /// if that is so already.
  var corrected: Cluster? {
    let lists = faultyEtcdLists
    guard hasStartupFailure || !lists.isEmpty else { return nil }

    let started = withoutStartupFailures
    return started.with(
      apiServers: started.apiServers.map { server in
        server.hasList(among: lists) ? server.listingExactly(etcd.members) : server
      })
  }

  /// Whether a component rejects its config, which is always an error or an input problem.
  package var hasStartupFailure: Bool {
    !refused.isEmpty || balancers.contains { $0.isRefused || $0.kubeVIP?.isRefused == true }
  }

  /// The cluster once the settings that keep components from starting are fixed.
  package var withoutStartupFailures: Cluster {
    with(
      apiServers: apiServers.map(afterEtcdStarts),
      balancers: balancers.map { $0.withoutStartupFaults() }, refused: [])
  }
}

extension APIServer {
  func hasList(among lists: Set<Span>) -> Bool { servers.span.map(lists.contains) == true }

  /// Returns the API server with every voting member in its list, and without unknown endpoints.
  func listingExactly(_ members: [Member]) -> APIServer {
    let known = servers.endpoints.filter { $0.member != nil }.map {
      EtcdEndpoint(text: $0.text, member: $0.member)
    }
    return with(known).listing(members.indices.filter { members[$0].isPresentVoter })
  }

  /// Returns the API server with these members in its list too. A new endpoint has no text yet.
  func listing(_ members: [Int]) -> APIServer {
    var endpoints = servers.endpoints
    for member in members where !endpoints.contains(where: { $0.member == member }) {
      let text = Located("", servers.span ?? Span(FileID(0), 0, 0))
      endpoints.insert(EtcdEndpoint(text: text, member: member), inOrderOf: \.member)
    }
    return with(endpoints)
  }

  private func with(_ endpoints: [EtcdEndpoint]) -> APIServer {
    APIServer(name: name, node: node, invocation: invocation, servers: servers.with(endpoints))
  }
}
