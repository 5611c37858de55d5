package import ClusterModel
package import Syntax

/// The assumptions that the assessment adds to those of the readers.
extension Cluster {
  /// The assumption about the number of control-plane nodes; `nil` if a file states it, or it is unknown.
  package var assumedNodeCount: Assumption? {
    let count = nodes.count(where: \.isControlPlane)
    // A count that `.haplan.yaml` declares or confirms is the user's statement, not an assumption.
    let isDeclared =
      stated.declaration?.machines?.value.zones.count == count
      || stated.declaration?.confirmsCount == true
    return switch controlPlaneBasis {
    case .stated, .unknown: nil
    case .seen: .nodesFound(count)
    case .assumed: isDeclared ? nil : .nodeCount(count, isProvisioned: stated.countSource != nil)
    }
  }

  /// Returns the text that a reader made an assumption about.
  package func location(of assumption: Assumption) -> Span? {
    stated.guesses.first { $0.value == assumption }?.span
  }

  /// The number of etcd members, if no file states it and it does not follow from that of the nodes.
  package var assumedMemberCount: Assumption? {
    guard etcd.basis == .seen, stated.otherDatastore == nil else { return nil }

    let areOnControlPlaneNodes = etcd.members.allSatisfy { member in
      guard let node = member.node else { return false }
      return nodes[node].isControlPlane
    }
    let followsFromNodeCount = controlPlaneBasis == .seen && areOnControlPlaneNodes
    return followsFromNodeCount ? nil : .membersFound(etcd.members.count)
  }

  /// The assumptions about the datastore, and about how the API servers reach it.
  package var datastoreAssumptions: [Assumption] {
    if let datastoreName { return [.datastoreStaysUp(datastoreName)] }

    var assumptions: [Assumption] = []
    if stated.declaration?.assumesStackedEtcd == true { assumptions.append(.stackedEtcd) }
    if let assumedEtcdServers { assumptions.append(assumedEtcdServers) }
    return assumptions
  }

  /// The API servers that are assumed to list all members, although no member runs on their nodes.
  var serversAssumedRemote: [APIServer] {
    apiServers.filter { server in
      server.servers.source == .assumed && !server.servers.members.isEmpty
        && !etcd.members.contains { $0.node == server.node }
    }
  }

  /// The assumption that the API servers without `--etcd-servers` list every member, if it is made.
  private var assumedEtcdServers: Assumption? {
    // With stacked etcd, the local member is assumed if there is one, which cannot overstate the tolerance.
    if etcd.topology?.value == .stacked {
      let nodes = serversAssumedRemote.map(\.name)
      return nodes.isEmpty ? nil : .noLocalEtcdMember(nodes: nodes)
    }

    let assumesEveryMember = apiServers.contains { apiServer in
      guard apiServer.servers.source == .assumed else { return false }
      let usesOneOfSeveral = apiServer.servers.members.count == 1 && etcd.members.count != 1
      return !usesOneOfSeveral
    }
    guard assumesEveryMember else { return nil }

    // The assumption names the API servers that are known to list only some members.
    let withPartialList = apiServers.filter { apiServer in
      let listedCount = apiServer.servers.members.count
      return apiServer.servers.isStated && listedCount > 0 && listedCount < etcd.voters.count
    }
    if withPartialList.isEmpty { return .allEtcdEndpoints }
    return .otherEtcdServers(unlike: withPartialList.map(\.name))
  }
}

extension Assessment {
  /// The assumptions about failover that no reader has recorded.
  package var failoverAssumptions: [Assumption] {
    var assumptions: [Assumption] = []

    let areTimingsCopied = Component.electing.contains {
      representativeInvocations(of: $0) != nil && takeover(of: $0) != .unknown
    }
    if areTimingsCopied { assumptions.append(.sameLeaseTimings) }

    // The others matter only to a user who relies on the takeover time.
    guard cluster.stated.requirements?.controllerTakeover != nil else { return assumptions }

    if failover.guesses.contains(.oneListedMember) { assumptions.append(.oneListedMember) }
    // An unread timing leaves the failover time unknown, so nothing is assumed about the others yet.
    if !cluster.stated.unreadSettings.contains(where: \.component.electsLeader) {
      assumptions += Component.electing.compactMap(assumedDefaultTimings).uniqued
    }
    if cluster.managingTool == .talos { assumptions.append(.kubePrismStaysLocal) }
    return assumptions
  }

  /// Returns the assumption behind a component's default timings, if something that haplan cannot read may set others.
  package func assumedDefaultTimings(of component: Component) -> Assumption? {
    let replicas = cluster.invocations(of: component)
    let areShown =
      !replicas.isEmpty
      && replicas.allSatisfy { replica in
        LeaderElection(replica).lease.isStated
          || replica.layers.contains { cluster.flagSets[$0].isCommandLine }
      }
    guard !areShown, replicaTimings(of: component) != nil else { return nil }

    if let patches = cluster.stated.kubeadmPatches { return .timingsNotPatched(directory: patches) }
    return cluster.installerDefaults == nil ? .upstreamTimings : nil
  }

}
