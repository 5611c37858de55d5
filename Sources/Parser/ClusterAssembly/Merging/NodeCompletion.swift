internal import ClusterModel
internal import Syntax

/// Inference of the control-plane nodes that have no files of their own, from references in other
/// files or from a count that the user supplied.
extension ClusterBuilder {
  /// The count that is assumed if the input gives none.
  static let defaultMachines = AssumedMachines(count: 3)

  /// Whether the input describes a control plane without giving its number of nodes.
  var isNodeCountUnknown: Bool {
    let hasNonBalancerSource = documents.contains { document in
      document.part.isWhole
        && (!document.part.stated.isPartialView || document.part.topology != nil)
        || document.part.flagSets.contains { $0.component != .etcd }
        || !document.part.nodes.isEmpty || !document.part.balancers.isEmpty
    }
    return nodeCountEvidence.basis == .unknown && mayHaveMore && hasNonBalancerSource
  }

  /// Whether control-plane nodes are known, but their datastore is not.
  var isDatastoreUnknown: Bool {
    nodes.contains(where: \.isControlPlane) && !documents.contains(where: \.locatesEtcd)
  }

  /// Whether more control-plane nodes may exist. Those of a managed control plane are never
  /// counted.
  private var mayHaveMore: Bool {
    nodesStatedAt == nil && !documents.contains { $0.part.stated.managedProvider != nil }
  }

  /// Determines the number of control-plane nodes, and adds those that have no files.
  mutating func completeNodes(assuming assumed: AssumedMachines?) {
    if let place = nodesStatedAt {
      nodeCountEvidence = (.stated, place)
      adoptMemberAddresses()
      // The files have the nodes, but may lack their zones.
      let declared = declaration?.machines?.value
      if let declared, declared.zones.count == nodes.count(where: \.isControlPlane) {
        assume(declared)
      }
      return
    }
    guard mayHaveMore else { return }
    adoptReferencedNodes(assuming: assumed)
    let seen = nodes.filter(\.isControlPlane)
    seenNodeCount = seen.count
    let isConfirmed = declaration?.confirmsCount == true && !seen.isEmpty
    let assumed = assumed ?? (isConfirmed ? AssumedMachines(count: seen.count) : nil)
    let single = documents.compactMap(\.part.stated.start).first(where: \.value.isSingle)
    if let single, seen.count == 1 {
      nodeCountEvidence = (.stated, single.span)
    } else if let list = k0sMemberList(ofLength: seen.count) {
      nodeCountEvidence = (.stated, list)
    } else if let assumed,
      !assumed.isFromProvisioner || seen.count < 2 || seen.count < assumed.zones.count
    {
      assume(assumed)
      nodeCountEvidence = (.assumed, seen.first?.span ?? anchor)
    } else if seen.count >= 2, !isViewPartial(of: seen),
      !isFirstMissing
    {
      nodeCountEvidence = (.seen, seen[0].span)
    }
  }

  /// Returns the place of a complete member list from k0s, whose controllers each run one member.
  private func k0sMemberList(ofLength count: Int) -> Span? {
    documents.firstResult { document in
      let isFromK0s = document.part.stated.management?.tool == .k0s && document.part.isLive
      let isStacked = document.part.topology?.value == .stacked
      return isFromK0s && isStacked && document.part.members.count == count
        ? document.part.memberList.statedAt : nil
    }
  }

  /// Returns whether the files may show only some nodes. Scripts and roles do, unless a list of addresses
  /// accounts for all of them.
  private func isViewPartial(of seen: [Node]) -> Bool {
    let areListed = seen.allSatisfy(\.hasAddress) && !standIns.isEmpty
    return documents.contains {
      $0.part.stated.isPartialView && !(areListed && $0.part.stated.hasScriptAsNode)
    }
  }

  /// Whether every known machine joined a server that is not in the input.
  private var isFirstMissing: Bool {
    let joined = documents.compactMap(\.part.stated.joined)
    guard !joined.isEmpty, !hasNodesWithoutFiles else { return false }
    let isThere = joined.contains { server in
      let host = EndpointURL.parse(server.value)?.host ?? HostPort.parse(server.value)?.host
      return host.map { machines[$0] != nil } ?? false
    }
    return !isThere
      && !documents.contains { document in
        let part = document.part
        return part.stated.joined == nil
          && (!part.nodes.isEmpty
            || !part.isWhole && part.flagSets.contains { $0.component != .etcd })
      }
  }

  /// Whether a reference or a count has added a node.
  var hasNodesWithoutFiles: Bool { nodes.indices.contains(where: machines.lacksFiles) }

  // MARK: Nodes that other files refer to

  /// `assumed` has the number of nodes that the user states or that Terraform creates, if it is known.
  private mutating func adoptReferencedNodes(assuming assumed: AssumedMachines?) {
    var referenced = referencedMachines()
    if let assumed, !assumed.isFromProvisioner {
      referenced = removingEtcdOnlyMachines(from: referenced, toLeave: assumed.zones.count)
    }
    // A backend can outlive its machine, so backends alone do not outvote Terraform.
    if let assumed, assumed.isFromProvisioner, referenced.count > assumed.zones.count {
      referenced = referenced.filter(\.hasNonBalancerSource)
    }
    machines.adopt(
      referenced, standIns: standIns, statedCount: assumed?.zones.count,
      runEtcd: !isDeclaredExternal)

    // kubectl prints three endpoints and only counts the rest.
    let counted = documents.map(\.part.stated.serving).first { $0.contains { $0.value.isEmpty } }
    for place in (counted ?? []).dropFirst(nodes.count(where: \.isControlPlane)) {
      addUnnamedNode(at: place.span)
    }
  }

  /// Removes the machines whose only files are etcd's, if the user's count has no room for them. Otherwise
  /// they are assumed to be nodes whose other files were not copied.
  private func removingEtcdOnlyMachines(from referenced: [ReferencedMachine], toLeave count: Int)
    -> [ReferencedMachine]
  {
    func runsOnlyEtcd(_ machine: ReferencedMachine) -> Bool {
      guard let index = machines[machine.host.value] else { return false }
      return !nodes[index].isControlPlane && !machines.lacksFiles(index)
        && machine.balancers.isEmpty
    }
    let others = referenced.filter { !runsOnlyEtcd($0) }
    let newCount = others.count { machine in
      machines[machine.host.value].map { !nodes[$0].isControlPlane } ?? true
    }
    return nodes.count(where: \.isControlPlane) + newCount >= count ? others : referenced
  }

  /// Gives nodes without an address that of the etcd member with the same name.
  private mutating func adoptMemberAddresses() {
    guard nodes.contains(where: { $0.isControlPlane && !$0.hasIP }), !isDeclaredExternal else {
      return
    }
    for members in documents.map(\.part.members) {
      for member in members {
        let hosts = member.hosts.filter { IPAddress.parse($0)?.isLoopback == false }
        // If two members have the same name, one of them is on another machine.
        guard let host = hosts.first, let name = member.name,
          members.count(where: { $0.name?.value == name.value }) == 1,
          let index = machines.machine(namedBy: name.value), nodes[index].isControlPlane,
          !nodes[index].hasIP
        else { continue }
        machines.addHosts([name.map { _ in host }], to: index)
      }
    }
  }

  /// Adds a control-plane node that is only counted.
  mutating func addUnnamedNode(zone: String? = nil, at span: Span) {
    machines.addNodeWithoutFiles(
      named: machines.unusedNodeName, zone: zone, isUnnamed: true, runsEtcd: !isDeclaredExternal,
      at: span)
  }

  /// Returns the machines that load balancers, the `kubernetes` Service and stacked etcd members
  /// refer to. A list with no known machine belongs to another cluster.
  private func referencedMachines() -> [ReferencedMachine] {
    let balancers = documents.flatMap(\.part.balancers)
    let virtual = HostTable(
      balancers.flatMap { $0.vrrp.flatMap(\.addresses) + [$0.vip].compactMap(\.self) }.map(\.value))
    var lists = balancers.compactMap(Self.machines(behind:)).map { machines in
      machines.filter { !virtual.contains($0.host.value) }
    }
    let backends = lists.map { HostTable($0.map(\.host.value)) }
    let count = lists.count
    if isStackedByInstaller, !hasUnplacedAtypicalMember { lists.append(machinesOfMembers()) }
    lists.append(
      documents.flatMap(\.part.stated.serving).filter { !$0.value.isEmpty }
        .map { ReferencedMachine(host: $0, label: nil) })
    if nodes.isEmpty {
      let leaseHolders = documents.flatMap(\.part.stated.leaseHolders)
      lists.append(leaseHolders.map { ReferencedMachine(host: $0, label: nil) })
    }
    if lists.allSatisfy({ $0.isEmpty }) { return [] }
    let told = HostTable(lists[count...].joined().map(\.host.value))
    lists.removeAll(where: \.isEmpty)
    let addressed = nodes.filter { $0.isControlPlane && $0.hasAddress }
    var taken = HostTable()
    var found: [ReferencedMachine] = []
    func isOfThisCluster(_ machine: ReferencedMachine) -> Bool {
      let host = machine.host.value
      let isNearOnlyNode =
        addressed.count == 1 && found.isEmpty && addressed[0].isInSameSubnet(of: host)
      return machines.has(machine) || taken.contains(host) || isNearOnlyNode
    }
    // Lists that share a machine belong to the same cluster.
    while let next = lists.firstIndex(where: {
      addressed.isEmpty && found.isEmpty || $0.contains(where: isOfThisCluster)
    }) {
      for var machine in lists.remove(at: next) where taken.add(machine.host.value, at: 0) == nil {
        let host = machine.host.value
        machine.balancers = Set(backends.indices.filter { backends[$0].contains(host) })
        machine.hasNonBalancerSource = told.contains(host)
        found.append(machine)
      }
    }
    return found
  }

  /// Whether a learner or failed member is known by address while the machines are known by name.
  /// Its machine must not be guessed.
  private var hasUnplacedAtypicalMember: Bool {
    nodes.count { $0.isControlPlane && !$0.hasAddress } > 1
      && documents.map(\.part).contains { part in
        part.format == .etcdctl
          && (part.members.contains(where: \.isLearner)
            || part.stated.outages?.contains { $0.name.hasSubstring("://") } == true)
      }
  }

  /// Returns a load balancer's backends, or `nil` for a single host name, which may be another load
  /// balancer.
  private static func machines(behind balancer: LoadBalancerFact) -> [ReferencedMachine]? {
    guard let backends = balancer.backends?.value else { return nil }
    let own = [balancer.vip?.value, balancer.address?.value, "localhost"]
    let machines = backends.filter { backend in
      !backend.isBootstrap && !own.contains(backend.host) && !IPAddress.isLoopback(backend.host)
    }.map { ReferencedMachine(host: Located($0.host, $0.text.span), label: $0.label?.value) }
    let isAddress =
      machines.count > 1 || machines.contains { IPAddress.parse($0.host.value) != nil }
    return isAddress ? machines : nil
  }

  /// Returns the machines in `--initial-cluster` and `--etcd-servers` lists.
  private func machinesOfMembers() -> [ReferencedMachine] {
    let lists = InitialClusterLists(documents)
    let named = documents.indices.map {
      lists.currentMembers(ofDocumentAt: $0).compactMap(Self.machine)
    }
    let areFlags = documents.map { $0.part.flagSets.contains { $0.component == .etcd } }
    let own =
      named.indices.filter { !areFlags[$0] }.flatMap { named[$0] }
      + withoutConflicts(named.indices.filter { areFlags[$0] }.map { named[$0] })
    // If a file lists all members, any other endpoint is an alias or a mistake.
    let areListed = documents.contains {
      !$0.part.members.isEmpty && ($0.part.format == .haplan || $0.part.memberList.statedAt != nil)
    }
    if areListed { return own }

    let endpoints = writtenEtcdServers.filter { $0.value.count > 1 }.map { list in
      list.value.compactMap { EndpointURL.parse($0)?.host }.filter(machines.identifiesMachine)
        .map { ReferencedMachine(host: Located($0, list.span), label: nil) }
    }
    return own + withoutConflicts(endpoints)
  }

  private static func machine(of member: MemberFact) -> ReferencedMachine? {
    let urls = (member.peerURLs + member.clientURLs).compactMap { text in
      EndpointURL.parse(text.value).map { (text, $0) }
    }
    guard let (text, url) = urls.first(where: { !$0.1.isLoopback }) else { return nil }
    return ReferencedMachine(host: text.map { _ in url.host }, label: member.name?.value)
  }

  /// Returns the machines of the fullest list, and those of the others that have files. Conflicting lists do not add up.
  private func withoutConflicts(_ lists: [[ReferencedMachine]]) -> [ReferencedMachine] {
    func rank(_ list: [ReferencedMachine]) -> (Int, Int) {
      (list.count(where: machines.has), list.count)
    }

    let fullest = HostTable(lists.max { rank($0) < rank($1) }?.map(\.host.value) ?? [])
    return lists.flatMap { list in
      list.filter { list.count == 1 || fullest.contains($0.host.value) || machines.has($0) }
    }
  }
}

extension ClusterFragment {
  /// Whether the fragment gives the number of etcd members, but not their locations.
  var countsMembersOnly: Bool {
    isLive && topology == nil && nodes.isEmpty && flagSets.isEmpty && !members.isEmpty
      && members.allSatisfy { $0.node == nil && $0.clientURLs.isEmpty && $0.peerURLs.isEmpty }
  }
}
