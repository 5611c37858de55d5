import ClusterModel
import Syntax

extension EtcdCluster {
  /// What rules on the members are about, so that one can stand in for another.
  var subject: String { name ?? "etcd" }

  /// Whether its voters stand on the machines of another's, one for one: what is wrong with their number
  /// or their places is wrong with both, and mended for both at once.
  func standsWith(_ other: EtcdCluster) -> Bool {
    let places = voters.compactMap(\.node)
    return !places.isEmpty && places.count == voters.count
      && places.sorted() == other.voters.compactMap(\.node).sorted()
      && other.voters.count == voters.count
  }

  /// Behind a count: where it comes from, if from no list of members.
  var countedBy: String {
    guard case .namedByEndpoints = membership else { return "" }
    return " listed in --etcd-servers\(name == nil ? "" : "-overrides")"
  }

  /// The noun for a voter in messages: "voting member" if the cluster has learners, else "member".
  var memberNoun: String { members.contains(where: \.isLearner) ? "voting member" : "member" }
}

extension Cluster {
  /// Whether the members can be told by an address: a client URL, or their node's.
  var membersHaveAddresses: Bool {
    !etcd.members.isEmpty
      && etcd.members.allSatisfy { member in
        !member.clientURLs.isEmpty || member.node.map { nodes[$0].address != nil } ?? false
      }
  }
}

extension ClusterView {
  /// What a rule says of each etcd cluster whose number of members is a fact. Those on the same
  /// machines fall together, and one remedy mends both: it is said once.
  func ofEachEtcdCluster(_ judge: (EtcdCluster) -> [Violation]) -> [Violation] {
    var all: [Violation] = []
    var told: [(etcd: EtcdCluster, places: Range<Int>)] = []
    for etcd in countedEtcdClusters {
      let violations = judge(etcd)
      if let places = told.first(where: { etcd.standsWith($0.etcd) })?.places,
        places.count == violations.count
      {
        for place in places {
          all[place].related.append(
            .init("\(etcd.title) runs on the same machines", at: etcd.statedAt))
          all[place].furtherSubjects.append(etcd.subject)
        }
        continue
      }
      told.append((etcd, all.count..<all.count + violations.count))
      for var violation in violations {
        (violation.basis, violation.subject) = (etcd.basis, etcd.subject)
        all.append(violation)
      }
    }
    return all
  }

  /// What stops when a cluster has no quorum.
  func writes(of etcd: EtcdCluster) -> String {
    let isNeeded = etcd.name == nil || cluster.needsOverrides
    return isNeeded ? "all writes" : "writes to \(etcd.resourceNames)"
  }

  /// Returns a qualifier such as " for writes to events" if an outage of the cluster affects only
  /// some resources, or `nil` if it affects all writes.
  func outageScope(of etcd: EtcdCluster) -> String? {
    etcd.name == nil || cluster.needsOverrides ? nil : " for \(writes(of: etcd))"
  }

  /// "kube-apiserver", or "kube-apiserver on m1" where the list is that machine's own.
  func title(of server: APIServer) -> String {
    guard case .flag(let set) = server.servers.source else { return Component.apiServer.program }
    return title(ofFlagSet: set)
  }

  /// Returns the name of the setting that holds the server's etcd endpoints, for use in help.
  func endpointsSetting(of server: APIServer) -> String {
    if case .flag = server.servers.source { "--etcd-servers" } else { "the etcd endpoints" }
  }

  /// Whether the list of endpoints is written by kubeadm, which keeps it itself.
  func isKeptByKubeadm(_ server: APIServer) -> Bool {
    guard case .flag(let set) = server.servers.source else { return true }
    return cluster.flagSets[set].format == .kubeadm
  }
}

extension Member {
  /// Where its node is named, else where it is.
  var placeOfNode: Span { statedNode?.span ?? span }
}
