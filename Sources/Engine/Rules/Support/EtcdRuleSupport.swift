import ClusterModel
import FaultTolerance
import Syntax

extension EtcdCluster {
  /// The subject that the membership rules share, so that one can supersede another.
  var subject: String { name ?? "etcd" }

  /// Returns whether both clusters have their voters on exactly the same machines. A problem with
  /// their number or placement then affects both and has one fix.
  func sharesMachines(_ other: EtcdCluster) -> Bool {
    let nodes = voters.compactMap(\.node)
    let areAllMachinesKnown = !nodes.isEmpty && nodes.count == voters.count
    guard areAllMachinesKnown, other.voters.count == voters.count else { return false }
    return nodes.sorted() == other.voters.compactMap(\.node).sorted()
  }

  /// A phrase that follows a member count if the count was inferred from etcd endpoints, else empty.
  var countSourcePhrase: String {
    guard isListedByEndpoints else { return "" }
    return " listed in --etcd-servers\(name == nil ? "" : "-overrides")"
  }

  /// The noun for a voter in messages: "voting member" if the cluster has learners, else "member".
  var memberNoun: String { members.contains(where: \.isLearner) ? "voting member" : "member" }
}

extension ClusterView {
  /// Runs a check on each etcd cluster of known size. Clusters on the same machines fail together
  /// and have the same fix, so their violations are merged. `basis` returns the evidence for the fault.
  func checkEachEtcdCluster(
    basis: (EtcdCluster) -> Basis = { $0.basis }, _ evaluate: (EtcdCluster) -> [Violation]
  ) -> [Violation] {
    var results: [(etcd: EtcdCluster, violations: [Violation])] = []
    for etcd in countedEtcdClusters {
      var violations = evaluate(etcd)

      // If an earlier cluster has the same faults, mention this cluster in its violations.
      let earlier = results.firstIndex { etcd.sharesMachines($0.etcd) }
      if let earlier, results[earlier].violations.count == violations.count {
        for index in violations.indices {
          results[earlier].violations[index].related.append(
            .init("\(etcd.title) runs on the same machines", at: etcd.statedAt))
          results[earlier].violations[index].additionalSubjects.append(etcd.subject)
        }
        continue
      }

      for index in violations.indices {
        violations[index].basis = basis(etcd)
        violations[index].dependsOnMembers = true
        violations[index].subject = etcd.subject
      }
      results.append((etcd, violations))
    }
    return results.flatMap(\.violations)
  }

  /// Returns the evidence for a finding about an even number of members. One list of endpoints is enough:
  /// either the number is right, or the list omits a member, which is an error too.
  func basisOfEvenCount(_ etcd: EtcdCluster) -> Basis {
    isCountedFromOneList(etcd) ? .stated : etcd.basis
  }

  /// Returns the note for a number of members that only a list of endpoints gives.
  func notesOnListedMembers(of etcd: EtcdCluster) -> [String] {
    isCountedFromOneList(etcd) ? ["if etcd has more members, the list omits them"] : []
  }

  private func isCountedFromOneList(_ etcd: EtcdCluster) -> Bool {
    guard etcd.isListedByEndpoints, etcd === cluster.etcd else { return false }
    return serversWithStatedLists.contains { server in
      voters(listedBy: server).count == etcd.voters.count && !server.servers.hasUnresolvedHost
    }
  }

  /// Describes the writes that fail when this etcd cluster loses quorum.
  func writes(of etcd: EtcdCluster) -> String {
    let affectsAllWrites = etcd.name == nil || cluster.needsOverrides
    return affectsAllWrites ? "all writes" : "writes to \(etcd.resourceNames)"
  }

  /// Returns a qualifier such as " for writes to events" if an outage of the cluster affects only
  /// some resources, or `nil` if it affects all writes.
  func outageScope(of etcd: EtcdCluster) -> String? {
    etcd.name == nil || cluster.needsOverrides ? nil : " for \(writes(of: etcd))"
  }

  /// Returns "kube-apiserver", or "kube-apiserver on m1" if the endpoint list is specific to m1.
  func title(of server: APIServer) -> ComponentTitle {
    guard case .flag(let set) = server.servers.source else { return ComponentTitle(.apiServer) }
    return title(ofFlagSet: set)
  }

  /// Returns the name of the setting that holds the server's etcd endpoints, for use in help.
  func endpointsSetting(of server: APIServer) -> String {
    if case .flag = server.servers.source {
      cluster.etcdEndpointsSetting
    } else {
      "the etcd endpoints"
    }
  }

  /// Returns whether the endpoint list is managed by kubeadm rather than set by a handwritten flag.
  func isManagedByKubeadm(_ server: APIServer) -> Bool {
    guard case .flag(let set) = server.servers.source else { return true }
    return cluster.flagSets[set].format == .kubeadm
  }
}

extension EtcdEndpoint {
  /// The parsed endpoint, or `nil` if it is malformed.
  var url: EndpointURL? { EndpointURL.parse(text.value) }
}

extension Member {
  /// The location of the member's node reference, or of the member itself if it has none.
  var nodeSpan: Span { statedNode?.span ?? span }
}
