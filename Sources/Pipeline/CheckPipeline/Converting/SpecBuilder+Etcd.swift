internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension SpecBuilder {
  /// The value of `etcd`, including its overrides, or `nil` if nothing is known about etcd.
  var etcd: JSONValue? {
    let etcd = cluster.etcd
    let flags = flags.commonFlags(.etcd)
    guard etcd.topology != nil || !etcd.members.isEmpty || flags != nil else { return nil }
    var map = SpecMap()
    map.add("topology", topology(of: etcd))
    if !isCompact || !areMembersImplied { map.add("members", members(of: etcd)) }
    map.add("flags", flags)
    map.add("overrides", .list(cluster.overrides.map(override)))
    map.add("backup", backup)
    return isCompact && map.entries.count == 1 ? map.entries[0].value : map.value
  }

  /// The value for a cluster with no facts about etcd, if leaving out the key would be read as stacked.
  var unknownEtcd: JSONValue? {
    guard cluster.stated.otherDatastore == nil, cluster.stated.managedProvider == nil else {
      return nil
    }
    let listsAllNodes = cluster.isControlPlaneComplete && !cluster.controlPlaneNodes.isEmpty
    return listsAllNodes ? .text("unknown") : nil
  }

  /// Whether `topology: stacked` says everything about the members.
  private var areMembersImplied: Bool {
    let members = cluster.etcd.members
    return cluster.etcd.topology?.value == .stacked
      && members.compactMap(\.node).map { cluster.nodes[$0].name }
        == cluster.controlPlaneNodes.map(\.name)
      && members.allSatisfy { !$0.isLearner && $0.peerURLs.isEmpty }
      && flags.own[.etcd, default: [:]].values.allSatisfy(\.isEmpty)
  }

  private func override(_ etcd: EtcdCluster) -> JSONValue {
    var map = SpecMap()
    map.add("name", etcd.name)
    map.add("resources", .texts(etcd.resources.map(\.value)))
    map.add("topology", topology(of: etcd))
    map.add("members", members(of: etcd))
    return map.value
  }

  /// Returns the spec's word for where the members run.
  private func topology(of etcd: EtcdCluster) -> String {
    if etcd.topology?.value == .external, etcd.name == nil {
      if cluster.stated.specStatesExternalEtcd { return EtcdCluster.Topology.external.rawValue }
      // An installer's external etcd may listen on the nodes' loopback address, unlike a spec's.
      if etcd.members.isEmpty, listsLoopbackEndpoint { return "unknown" }
    }

    // A spec has at most one stacked member for each control-plane node.
    let fits =
      etcd.members.count <= cluster.controlPlaneNodes.count || !cluster.isControlPlaneComplete
    return switch cluster.placement(of: etcd) {
    case .stacked where fits: EtcdCluster.Topology.stacked.rawValue
    case .external, .mixed: EtcdCluster.Topology.external.rawValue
    case .stacked where etcd.topology?.value == .external: EtcdCluster.Topology.external.rawValue
    case .stacked, .unknown: "unknown"
    }
  }

  private var listsLoopbackEndpoint: Bool {
    let servers = cluster.commonAPIServer.map { [$0] } ?? cluster.apiServers
    return servers.flatMap(\.servers.endpoints).contains {
      EndpointURL.parse($0.text.value)?.isLoopback == true
    }
  }

  private func members(of etcd: EtcdCluster) -> JSONValue {
    // An external member without `node` has a machine of its own, which would overstate the tolerance.
    let isExternal = topology(of: etcd) == EtcdCluster.Topology.external.rawValue
    return .list(etcd.members.map { member($0, writesNode: isExternal || !$0.hasGuessedNode) })
  }

  private func member(_ member: Member, writesNode: Bool) -> JSONValue {
    var map = SpecMap()
    map.add("name", member.name)
    // A guess must not become a stated fact.
    var urls = ((member.hasGuessedURL ? [] : member.clientURLs) + member.listenURLs).map(\.value)
      .uniqued
    let node = member.node.map { cluster.nodes[$0] }
    // A spec can give the address of a dedicated etcd host only through its member.
    if urls.isEmpty, member.peerURLs.isEmpty, let node, !node.isControlPlane,
      let address = node.address
    {
      urls = ["https://\(HostPort(host: address.value, port: StandardPort.etcd).text)"]
    }
    map.add("clientURL", Self.oneOrMore(urls))
    map.add("peerURL", Self.oneOrMore(member.peerURLs.map(\.value)))
    if let node, writesNode, node.isControlPlane || node.name != member.name {
      map.add("node", node.name)
    }
    if member.isLearner { map.add("learner", .boolean(true)) }
    if !member.canVote { map.add("started", .boolean(false)) }
    map.add("flags", flags.own(.etcd, on: node?.name ?? member.name))
    let own = Set(member.domains.map(\.level))
    let further = node.map { node in
      node.isControlPlane ? [] : node.domains.filter { !own.contains($0.level) }
    }
    map.add("domains", domains(member.domains + (further ?? [])))
    return map.value
  }

  private static func oneOrMore(_ texts: [String]) -> JSONValue? {
    let texts = texts.map(\.withoutCredentials)
    return texts.count > 1 ? .texts(texts) : texts.first.map { .text($0) }
  }
}
