internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// Returns the outages of the control plane by the cluster's own names, the machines whose kubelets are
  /// silent, and whether cordons were dropped because every control-plane node has one. The `observed`
  /// machines showed a sign of life during this run.
  mutating func outages(
    _ stated: StatedFacts, _ etcd: EtcdCluster, overrides: [EtcdCluster], observed: Set<String>
  ) -> ([Outage]?, silent: Set<String>, isFullyCordoned: Bool) {
    var seen: Set<String> = []
    let told =
      (stated.outages ?? [])
      + unresponsiveMemberOutages(etcd, respondingEndpoints: stated.respondingEndpoints)
      + unlistedServerOutages(serving: stated.serving) + absentNodeOutages()
    let named = told.flatMap { resolve($0, etcd, overrides: overrides) }
    // A live kubelet reports a stopped API server. Without such a report the machine is gone,
    // although its node stays Ready for up to a minute. An API server cannot start on a learner.
    let stopped = Set(
      named.filter { $0.failureClass == .apiServer && $0.cause == .silent }.map(\.name)
        + etcd.members.filter(\.isLearner).compactMap(\.node).map { nodes[$0].name })
    // A frozen member silences any API server that lists it, on whichever machine.
    let isAnyFrozen = stated.presence.query?.watch?.hungReads ?? 0 > 0
    let lost = named.filter { outage in
      outage.cause == .unheard
        ? !isAnyFrozen && !stopped.contains(outage.name)
        : outage.failureClass == .node && outage.cause != .cordoned
    }
    // An observation outranks a report: a machine that answers has only lost its kubelet.
    let silent = observed.filter { name in
      let own = lost.filter { $0.name == name }
      return !own.isEmpty && own.allSatisfy { $0.cause == .unheard || $0.authority == .reported }
    }
    let unreported = lost.filter { silent.contains($0.name) }.flatMap { outage in
      [FailureClass.controllerManager, .scheduler].map {
        Outage($0, outage.name, .unreported, at: outage.span)
      }
    }
    let found =
      named.compactMap { outage -> Outage? in
        guard silent.contains(machine(of: outage, etcd) ?? "") else {
          let isPromoted = outage.cause == .unheard && lost.contains(outage)
          return isPromoted ? Outage(.node, outage.name, outage.cause, at: outage.span) : outage
        }
        return outage.authority == .reported && outage.cause != .cordoned ? nil : outage
      } + unreported
    let machines = found.filter { $0.failureClass == .node }
    // Cordoning every control-plane node keeps workloads off them, and is not maintenance.
    let away = Set(machines.map(\.name))
    let isForGood = nodes.allSatisfy { !$0.isControlPlane || away.contains($0.name) }
    // A node outage already covers the components on that node.
    let down = Set(machines.filter { $0.cause != .cordoned }.map(\.name))
    let outages = found.filter { outage in
      if outage.cause == .cordoned { return !isForGood && !down.contains(outage.name) }
      guard outage.failureClass != .node else { return true }
      return machine(of: outage, etcd).map { !down.contains($0) } ?? true
    }.filter { seen.insert("\($0.failureClass.name) \($0.name)").inserted }
    return (outages, silent, isForGood && machines.contains { $0.cause == .cordoned })
  }

  private func machine(of outage: Outage, _ etcd: EtcdCluster) -> String? {
    guard outage.failureClass == .etcdMember else { return outage.name }
    return etcd.members.first { $0.name == outage.name }.flatMap(machine(of:))
  }

  /// Returns the outage under the cluster's own names; nothing if it is outside the control plane.
  private mutating func resolve(
    _ outage: Outage, _ etcd: EtcdCluster, overrides: [EtcdCluster]
  ) -> [Outage] {
    let name: String?
    switch outage.cause {
    case .refusing:
      return etcd.members.isEmpty ? [outage.of("etcd")] : etcd.members.map { outage.of($0.name) }
    // Without a member list, the address is the only name that the member has.
    case .silent where outage.failureClass == .etcdMember && etcd.members.isEmpty:
      name = outage.name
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

  /// Returns an outage for each declared control-plane node that the running cluster lacks. There
  /// is none if other nodes have replaced them.
  private mutating func absentNodeOutages() -> [Outage] {
    func isList(_ part: ClusterFragment) -> Bool {
      part.isLive && !part.stated.isPartialView
        && (part.nodesStatedAt != nil || part.nodes.count > 1 && part.topology != nil)
    }
    let hosts = hosts()
    func found(_ documents: [Document]) -> Set<Int> {
      Set(
        documents.flatMap(\.part.nodes).compactMap { node in
          hosts[node.name] ?? node.addresses.firstResult { hosts[$0.value] }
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

  /// Returns the name of the etcd leader.
  mutating func leader(_ stated: StatedFacts, _ etcd: EtcdCluster) -> Located<String>? {
    stated.leader.flatMap { leader in
      member(leader.value, of: etcd).map { Located($0.name, leader.span) }
    }
  }

  /// Returns the statuses with the name of each one's member in place of its endpoint.
  mutating func named(_ statuses: [EtcdEndpointStatus], _ etcd: EtcdCluster) -> [EtcdEndpointStatus]
  {
    statuses.map { status in
      let byID = etcd.members.first { $0.id != nil && $0.id == status.id }
      guard let member = byID ?? member(status.endpoint.value, of: etcd) else { return status }
      var named = status
      named.endpoint = Located(member.name, status.endpoint.span)
      return named
    }
  }

  /// Returns the member that matches a name, the host of a URL, or a machine.
  mutating func member(_ text: String, of etcd: EtcdCluster) -> Member? {
    // Members on one machine differ only in their ports.
    let exact = etcd.members.filter {
      $0.name == text || $0.clientURLs.contains { $0.value == text }
    }
    if let member = exact.first { return member }
    let host = EndpointURL.parse(text)?.host ?? text
    let node = hosts()[host]
    return etcd.members.first { member in
      (member.clientURLs + member.peerURLs).contains { EndpointURL.parse($0.value)?.host == host }
        || node != nil && member.node == node
    }
  }

  /// Returns an outage for each API server that has left the `kubernetes` Service. There is none if
  /// no endpoint matches a node, because some clouds publish other addresses.
  private mutating func unlistedServerOutages(serving: [Located<String>]) -> [Outage] {
    let hosts = hosts()
    let up = Set(serving.compactMap { hosts[$0.value] })
    guard let place = serving.first?.span, !up.isEmpty else { return [] }
    let away = nodes.indices.filter { index in
      nodes[index].isControlPlane && !nodes[index].addresses.isEmpty && !up.contains(index)
    }
    // kubectl truncated the list, so these may be among the omitted endpoints.
    return serving.contains(where: \.value.isEmpty)
      ? [] : away.map { Outage(.apiServer, nodes[$0].name, .unheard, at: place) }
  }

  /// Returns an outage for each member that did not respond while several others did. A single
  /// response may mean that only one member was queried.
  private mutating func unresponsiveMemberOutages(
    _ etcd: EtcdCluster, respondingEndpoints: [Located<String>]
  ) -> [Outage] {
    let answered = respondingEndpoints.compactMap { url in member(url.value, of: etcd)?.name }
    guard Set(answered).count > 1, let place = respondingEndpoints.first?.span else { return [] }
    let wereAsked = documents.contains {
      $0.part.format == .etcdctl && !$0.part.stated.respondingEndpoints.isEmpty
    }
    return etcd.members.filter { !answered.contains($0.name) && $0.canVote }.map {
      var outage = Outage(.etcdMember, $0.name, .silent, at: place)
      if !wereAsked { outage.authority = .reported }
      return outage
    }
  }
}
