internal import ClusterModel
internal import Syntax

extension ClusterSealer {
  /// Returns the outages of the control plane by the cluster's own names, and whether cordons were dropped
  /// because every control-plane node has one.
  mutating func outages(
    _ stated: StatedFacts, _ etcd: EtcdCluster, overrides: [EtcdCluster]
  ) -> ([Outage]?, isFullyCordoned: Bool) {
    var seen: Set<String> = []
    let told =
      (stated.outages ?? []) + silentMembers(etcd, answering: stated.answering)
      + silentServers(serving: stated.serving) + absentNodes()
    let named = told.flatMap { resolve($0, etcd, overrides: overrides) }
    // A kubelet that is there tells when an API server stops. Where none does, the machine is gone: its
    // node says Ready for up to a minute longer. An API server cannot start on a learner.
    let stopped = Set(
      named.filter { $0.failureClass == .apiServer && $0.cause == .silent }.map(\.name)
        + etcd.members.filter(\.isLearner).compactMap(\.node).map { nodes[$0].name })
    let found = named.map { outage in
      guard outage.cause == .unheard else { return outage }
      let failureClass: FailureClass = stopped.contains(outage.name) ? .apiServer : .node
      return Outage(failureClass, outage.name, outage.cause, at: outage.span)
    }
    let machines = found.filter { $0.failureClass == .node }
    // Who cordons every master keeps workloads away from them, and takes none out.
    let away = Set(machines.map(\.name))
    let isForGood = nodes.allSatisfy { !$0.isControlPlane || away.contains($0.name) }
    // What stands on a machine that is down is down with it.
    let down = Set(machines.filter { $0.cause != .cordoned }.map(\.name))
    let outages = found.filter { outage in
      if outage.cause == .cordoned { return !isForGood && !down.contains(outage.name) }
      guard outage.failureClass != .node else { return true }
      let member = etcd.members.first { $0.name == outage.name }
      let machine =
        outage.failureClass == .etcdMember ? member?.node.map { nodes[$0].name } : outage.name
      return machine.map { !down.contains($0) } ?? true
    }.filter { seen.insert("\($0.failureClass.name) \($0.name)").inserted }
    return (outages, isForGood && machines.contains { $0.cause == .cordoned })
  }

  /// Returns the outage under the cluster's own names; nothing if it is outside the control plane.
  private mutating func resolve(
    _ outage: Outage, _ etcd: EtcdCluster, overrides: [EtcdCluster]
  ) -> [Outage] {
    let name: String?
    switch outage.cause {
    case .refusing:
      return etcd.members.isEmpty ? [outage.of("etcd")] : etcd.members.map { outage.of($0.name) }
    case .notAMember: name = member(outage.name, of: etcd)?.name ?? outage.name
    case .silentStore(let store):
      let stores = overrides.filter { $0.name == store }
      name = stores.first.flatMap { member(outage.name, of: $0)?.name }
    default:
      name =
        outage.failureClass == .etcdMember
        ? member(outage.name, of: etcd)?.name : hosts()[outage.name].map { nodes[$0].name }
    }
    return name.map { [outage.of($0)] } ?? []
  }

  /// The masters that a description has beside those of a running cluster: gone, or taken out for good, which
  /// leaves fewer too. Where others run in their places, nothing is missing.
  private mutating func absentNodes() -> [Outage] {
    func isList(_ part: ClusterPart) -> Bool {
      part.isLive && !part.stated.isPartialView
        && (part.nodesStatedAt != nil || part.nodes.count > 1 && part.topology != nil)
    }
    let hosts = hosts()
    func found(_ documents: [Document]) -> Set<Int> {
      Set(
        documents.flatMap(\.part.nodes).compactMap { node in
          hosts[node.name] ?? node.addresses.lazy.compactMap { hosts[$0.value] }.first
        })
    }
    let lists = documents.filter { isList($0.part) }
    let running = found(lists)
    let described = found(documents.filter { $0.part.nodesStatedAt != nil && !$0.part.isLive })
    guard let place = lists.first?.part.anchor, !running.isEmpty, running.isSubset(of: described)
    else { return [] }
    return described.subtracting(running).sorted().filter { nodes[$0].isControlPlane }.map {
      Outage(.node, nodes[$0].name, .absent, at: place)
    }
  }

  /// The member that leads, by its name.
  mutating func leader(_ stated: StatedFacts, _ etcd: EtcdCluster) -> Located<String>? {
    stated.leader.flatMap { leader in
      member(leader.value, of: etcd).map { Located($0.name, leader.span) }
    }
  }

  /// By name, by the host of a URL, or by the machine that it stands on.
  mutating func member(_ text: String, of etcd: EtcdCluster) -> Member? {
    if let member = etcd.members.first(where: { $0.name == text }) { return member }
    let host = EndpointURL.parse(text)?.host ?? text
    let node = hosts()[host]
    return etcd.members.first { member in
      (member.clientURLs + member.peerURLs).contains { EndpointURL.parse($0.value)?.host == host }
        || node != nil && member.node == node
    }
  }

  /// The API servers of known machines that have left the Service. Some clouds put other addresses there.
  private mutating func silentServers(serving: [Located<String>]) -> [Outage] {
    let hosts = hosts()
    let up = Set(serving.compactMap { hosts[$0.value] })
    guard let place = serving.first?.span, !up.isEmpty else { return [] }
    let away = nodes.indices.filter { index in
      nodes[index].isControlPlane && !nodes[index].addresses.isEmpty && !up.contains(index)
    }
    // Some may be among those that are only counted.
    return serving.contains(where: \.value.isEmpty)
      ? [] : away.map { Outage(.apiServer, nodes[$0].name, .unheard, at: place) }
  }

  /// Where several members were asked and answered, the others are silent: one that answers alone may
  /// be the only one that was asked.
  private mutating func silentMembers(
    _ etcd: EtcdCluster, answering: [Located<String>]
  ) -> [Outage] {
    let answered = answering.compactMap { url in member(url.value, of: etcd)?.name }
    guard Set(answered).count > 1, let place = answering.first?.span else { return [] }
    return etcd.members.filter { !answered.contains($0.name) && $0.isThere }.map {
      Outage(.etcdMember, $0.name, .silent, at: place)
    }
  }
}
