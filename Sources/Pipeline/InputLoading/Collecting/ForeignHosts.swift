internal import ClusterStateFormats
internal import Syntax

/// Finds the collected hosts whose etcd member is in another cluster than the one being checked.
enum ForeignHosts {
  typealias Host = (name: String, report: HostReport)

  /// Returns the reason for each such host, by name. `isMentioned` says whether another input has a name.
  ///
  /// A host that the cluster knows, or one of several lone members, belongs to a split cluster. The
  /// rules report that.
  static func find(among hosts: [Host], isMentioned: (String) -> Bool) -> [String: String] {
    let members = hosts.compactMap { host in host.report.etcdCluster.map { (host: host, etcd: $0) }
    }
    let groups = members.map(\.etcd.id).uniqued.map { id in members.filter { $0.etcd.id == id } }
    guard groups.count > 1 else { return [:] }
    func isKnown(_ host: Host) -> Bool {
      [host.name, host.report.hostName].contains(where: isMentioned)
    }
    let ranks = groups.map { group in (group.count { isKnown($0.host) }, group.count) }
    guard let index = ranks.indices.max(by: { ranks[$0] < ranks[$1] }) else { return [:] }
    let (own, names) = (groups[index][0].etcd, groups[index].map(\.host.name))
    let listed = own.members.joined()
    var reasons: [String: String] = [:]
    for (host, etcd) in members where etcd.id != own.id && !isKnown(host) {
      let aliases = [host.name, host.report.hostName] + etcd.members.joined()
      guard !aliases.contains(where: listed.contains),
        ranks[index].0 > 0 || own.members.count > 1 || etcd.members.count > 1
      else { continue }
      reasons[host.name] =
        "belongs to another cluster than \(Words.few(names)) (etcd cluster ID \(etcd.id), not "
        + "\(own.id)); check it separately"
    }
    return reasons
  }
}
