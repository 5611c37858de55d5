internal import ClusterModel
internal import Syntax

/// Chooses among lists of etcd endpoints. Lists that conflict describe different etcd clusters, or one at different
/// times, so they are never added up.
extension ClusterBuilder {
  /// Returns the list that shows etcd's members. Of those that no other list contains, it is the one that covers the
  /// most API servers' own lists, and then the shortest.
  func fullestList(among lists: [EndpointList]) -> EndpointList? {
    guard lists.count > 1 else { return lists.first }

    let hosts = lists.map(hostKeys)
    let distinct = hosts.uniqued
    let fullest = lists.indices.filter { index in
      !distinct.contains { hosts[index].isStrictSubset(of: $0) }
    }
    guard fullest.count > 1 else { return fullest.first.map { lists[$0] } }

    func rank(_ index: Int) -> (Int, Int, Int) {
      let covered = lists.indices.filter { hosts[$0].isSubset(of: hosts[index]) }
      return (
        covered.count { lists[$0].machine != nil }, covered.count { lists[$0].isFlag },
        -hosts[index].count
      )
    }
    return fullest.uniqued { hosts[$0] }.max { rank($0) < rank($1) }.map { lists[$0] }
  }

  /// Returns the machine and the port of each remote endpoint.
  private func hostKeys(of list: EndpointList) -> Set<String> {
    let keys = Self.distinctRemoteEndpoints(list.endpoints).map { endpoint, host in
      let machine = machines[host].map { nodes[$0].name } ?? HostName.key(host)
      return "\(machine) \(EndpointURL.parse(endpoint.value)?.port ?? 0)"
    }
    return Set(keys)
  }

  /// Returns the endpoints in an installer's config, if an API server's own file has other ones.
  func installerEtcdList(besides apiServers: [APIServer], matcher: EndpointMatcher) -> EtcdServers?
  {
    // A config that sets the flag itself never uses its list.
    let config = documents.first { document in
      document.part.endpointList != nil
        && !document.part.flagSets.contains {
          $0.style != .derived && $0.flag("etcd-servers") != nil
        }
    }
    guard let list = config?.part.endpointList, config?.part.format != .haplan,
      apiServers.contains(where: { $0.servers.isStated && $0.servers.source != .list })
    else { return nil }
    return matcher.servers(fromList: list, node: nil)
  }
}
