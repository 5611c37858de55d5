internal import ClusterModel
internal import Syntax

/// The names and addresses that lead to no particular machine. A command that logs in to one could stop
/// a healthy member instead of the intended one.
struct SharedHosts {
  private var keys: Set<String>

  init(of cluster: Cluster) {
    keys = Set(cluster.balancers.compactMap { $0.vip.map { HostName.addressKey($0.value) } })
    if cluster.endpointNode == nil, let endpoint = cluster.endpointHost {
      keys.insert(HostName.key(endpoint))
    }

    let peerHosts = cluster.etcd.members.flatMap { Self.hosts(of: $0.peerURLs) }
    let allHosts = cluster.etcd.members.flatMap { Self.hosts(of: $0.peerURLs + $0.clientURLs) }
    for users in allHosts.grouped(by: \.self) where users.count > 1 {
      // One member's peer address stays its own, even if another has copied it as a client URL.
      let isOneMembersPeer = peerHosts.count { $0 == users[0] } == 1
      if !isOneMembersPeer { keys.insert(users[0]) }
    }
  }

  func contains(_ host: String) -> Bool { keys.contains(HostName.key(host)) }

  /// Returns the distinct hosts of some URLs. A loopback address means each member's own machine.
  private static func hosts(of urls: [Located<String>]) -> [String] {
    urls.compactMap { EndpointURL.parse($0.value).map { HostName.key($0.host) } }
      .filter { !HostName.isLoopback($0) }.uniqued
  }
}
