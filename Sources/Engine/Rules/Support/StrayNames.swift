import ClusterModel
import Syntax

/// Words for the host names in a list that match no machine.
enum StrayNames {
  /// Returns a note such as "if db1 is a DNS alias, give it as the member's address".
  static func note(_ hosts: [String], owner: String) -> String {
    if hosts.allSatisfy({ IPAddress.parse($0) != nil }) {
      return "if a \(owner) runs on \(Words.listed(hosts, "or")), give that as its address"
    }
    let subject = hosts.count == 1 ? "is a DNS alias, give it" : "are DNS aliases, give each"
    return "if \(Words.few(hosts)) \(subject) as the \(owner)'s address"
  }

  /// Returns help such as "replace ectd2 with etcd2", which pairs each stray host with the unlisted
  /// name that it most resembles. Each name is used once.
  static func replacements(of hosts: [String], by unlisted: [String]) -> String? {
    var candidates = unlisted
    var pairs: [(host: String, name: String)] = []
    for host in hosts {
      let distances = candidates.map {
        Spelling.distance(HostName.shortName($0), HostName.shortName(host))
      }
      guard let shortest = distances.min(), let closest = distances.firstIndex(of: shortest) else {
        break
      }
      pairs.append((host, candidates.remove(at: closest)))
    }
    guard !pairs.isEmpty else { return nil }
    return "replace \(Words.listed(pairs.map(\.host))) with \(Words.listed(pairs.map(\.name)))"
  }
}

extension EtcdServers {
  /// The hosts of the endpoints that work only if they are DNS aliases.
  var strayNames: [String] {
    endpoints.filter { $0.doubt == .strayName }.compactMap(\.url?.host)
  }

  /// Returns whether the stray hosts may be aliases of exactly the members that the list lacks. A name that
  /// is almost a member's, beside others that are exact, is a typo instead.
  func mayReachUnlistedMembers(of etcd: EtcdCluster) -> Bool {
    let unlisted = etcd.members.indices.filter { !members.contains($0) }
    let strays = strayNames
    guard !strays.isEmpty, strays.count == unlisted.count else { return false }
    if members.isEmpty { return true }

    return strays.contains { host in
      !unlisted.contains { index in
        Spelling.isWithin(2, HostName.shortName(host), HostName.shortName(etcd.members[index].name))
      }
    }
  }
}
