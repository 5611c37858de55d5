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
  mutating func completeNodes(assuming machines: AssumedMachines?) {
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
    adoptNamedNodes()
    let seen = nodes.filter(\.isControlPlane)
    seenNodeCount = seen.count
    let isConfirmed = declaration?.confirmsCount == true && !seen.isEmpty
    let machines = machines ?? (isConfirmed ? AssumedMachines(count: seen.count) : nil)
    let single = documents.compactMap(\.part.stated.start).first(where: \.value.isSingle)
    if let single, seen.count == 1 {
      nodeCountEvidence = (.stated, single.span)
    } else if let machines,
      !machines.isFromProvisioner || seen.count < 2 || seen.count < machines.zones.count
    {
      assume(machines)
      nodeCountEvidence = (.assumed, seen.first?.span ?? anchor)
    } else if seen.count >= 2, !isViewPartial(of: seen),
      !isFirstMissing
    {
      nodeCountEvidence = (.seen, seen[0].span)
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
    mutating get {
      let joined = documents.compactMap(\.part.stated.joined)
      guard !joined.isEmpty, nodesWithoutFiles.isEmpty else { return false }
      let hosts = hosts()
      let isThere = joined.contains { server in
        let host = EndpointURL.parse(server.value)?.host ?? HostPort.parse(server.value)?.host
        return host.map { hosts[$0] != nil } ?? false
      }
      return !isThere
        && !documents.contains { document in
          let part = document.part
          return part.stated.joined == nil
            && (!part.nodes.isEmpty
              || !part.isWhole && part.flagSets.contains { $0.component != .etcd })
        }
    }
  }

  // MARK: Nodes that other files refer to

  /// A machine that another machine's file refers to.
  private struct NamedMachine {
    let host: Located<String>
    let label: String?
    /// The indices of the load balancers that list the machine.
    var balancers: Set<Int> = []
    /// Whether a source other than a load balancer lists the machine.
    var hasNonBalancerSource = false

    var owner: String { label ?? host.value }

    /// Returns whether this address is a typo for that of `other`. No load balancer may list both,
    /// and they must share a name or have transposed digits. If `others` is given, it is also
    /// enough that this address takes the position of `other` in otherwise complete lists.
    func isTypo(of other: NamedMachine, inPlace others: [NamedMachine]?) -> Bool {
      guard !hasNonBalancerSource, !balancers.isEmpty, other.balancers.isDisjoint(with: balancers)
      else {
        return false
      }
      let hasSameName = label != nil && label == other.label
      if hasSameName, HostName.areInSameSubnet(host.value, other.host.value) { return true }
      if HostName.haveTransposedDigits(host.value, other.host.value) { return true }
      guard let others, hasSameName || label == nil || other.balancers.isEmpty else { return false }
      return others.allSatisfy { $0.owner == other.owner || $0.balancers.isSuperset(of: balancers) }
    }
  }

  /// The control-plane nodes whose address is unknown or a duplicate. Referenced machines are
  /// matched to these first.
  private var unaddressedNodes: [Int] {
    let addresses = nodes.map { $0.address.map { HostName.key($0.value) } }
    return nodes.indices.filter { index in
      nodes[index].isControlPlane
        && (!nodes[index].hasAddress
          || addresses[index] != nil && addresses[..<index].contains(addresses[index]))
    }
  }

  /// Removes the mistyped addresses, so that they stay unmatched backends and do not become nodes.
  private mutating func removingMistypedAddresses(_ machines: [NamedMachine]) -> [NamedMachine] {
    if machines.isEmpty { return [] }
    let hosts = hosts()
    let open = unaddressedNodes
    let known = nodes.indices.filter { nodes[$0].isControlPlane && !open.contains($0) }
    let places = machines.map { hosts[$0.host.value] }
    var right = known.flatMap { index in
      let own = zip(places, machines).filter { $0.0 == index }.map(\.1)
      let label = own.firstResult(\.label) ?? nodes[index].name
      return nodes[index].addresses.map {
        NamedMachine(host: $0, label: label, balancers: Set(own.flatMap(\.balancers)))
      }
    }
    var typos: Set<Span> = []
    let new = machines.filter { hosts[$0.host.value] == nil }
    var (found, count) = (known.count, known.count + new.count)
    // Trust the address that most load balancers list. Those similar to an unlisted node go last.
    let unnamed = right.first(where: \.balancers.isEmpty)?.host.value
    func rank(_ machine: NamedMachine) -> (Int, Int) {
      let likeness = unnamed.map { -Spelling.distance(machine.host.value, $0) } ?? 0
      return (machine.hasNonBalancerSource ? .min : -machine.balancers.count, likeness)
    }
    for machine in new.sorted(by: { rank($0) < rank($1) }) {
      // An even number of control-plane nodes is rarely intentional.
      let others = found == count - 1 && count > 3 && count.isMultiple(of: 2) ? right : nil
      // An extra backend that only some load balancers list is a leftover.
      if !machine.hasNonBalancerSource, let others,
        others.allSatisfy({ $0.balancers.isStrictSuperset(of: machine.balancers) })
      {
        typos.insert(machine.host.span)
        count -= 1
      } else if let place = right.firstIndex(where: { machine.isTypo(of: $0, inPlace: others) }) {
        typos.insert(machine.host.span)
        right[place].balancers.formUnion(machine.balancers)
        count -= 1
      } else {
        right.append(machine)
        found += 1
      }
    }
    return typos.isEmpty ? machines : machines.filter { !typos.contains($0.host.span) }
  }

  /// Renames nodes that are known only by address after their directory or backend name, if other
  /// nodes have names.
  private mutating func nameAddressOnlyNodes(_ machines: [NamedMachine]) {
    if nodes.allSatisfy({ Self.isName($0.name) }) { return }
    let named = Set(nodes.map(\.name) + machines.compactMap(\.label)).filter(Self.isName)
    guard named.count > 1 else { return }
    for index in nodes.indices where !Self.isName(nodes[index].name) {
      let old = nodes[index].name
      let directory = machineNames.filter { $0.value == old && Self.isName($0.key) }.keys.min()
      let label = machines.first { $0.host.value == old }?.label
      guard let name = directory ?? label, Self.isName(name), hosts()[name] == nil else { continue }
      rename(index, to: name)
      nodes[index].addAddresses(at: [Located(old, nodes[index].span)])
    }
  }

  private mutating func rename(_ index: Int, to name: String) {
    let old = nodes[index].name
    nodes[index].name = name
    nodeFacts[name] = nodeFacts.removeValue(forKey: old)
    machineNames = machineNames.mapValues { $0 == old ? name : $0 }
    machineNames[old] = name
  }

  private static func isName(_ text: String) -> Bool { IPAddress.parse(text) == nil }

  private mutating func adoptNamedNodes() {
    let named = referencedMachines()
    nameAddressOnlyNodes(named)
    var hosts = hosts()
    let machines = removingMistypedAddresses(named).filter { machine in
      let named = hosts[machine.host.value] == nil ? machine.label.flatMap { hosts[$0] } : nil
      return named.map { !nodes[$0].isInSameSubnet(of: machine.host.value) } ?? true
    }
    // Match by name first, so that other addresses cannot take these nodes.
    for machine in machines {
      guard hosts[machine.host.value] == nil, let index = machine.label.flatMap({ hosts[$0] })
      else { continue }
      nodes[index].addAddresses(at: [machine.host])
      hosts.add(machine.host.value, at: index)
    }
    // A reference shows that a machine known only from its etcd config also runs an API server.
    for index in machines.compactMap({ hosts[$0.host.value] }) {
      nodes[index].isControlPlane = true
    }
    var open = machines.isEmpty ? [] : unaddressedNodes[...]
    for machine in machines where hosts[machine.host.value] == nil {
      let name = machine.label.flatMap { hosts[$0] == nil ? $0 : nil } ?? machine.host.value
      if let open = open.popFirst() {
        nodes[open].addAddresses(at: [machine.host])
        hosts.add(machine.host.value, at: open)
        guard standIns.contains(nodes[open].name) else { continue }
        rename(open, to: name)
        hosts.add(name, at: open)
      } else {
        add(named: name, address: machine.host, at: machine.host.span)
        hosts.add(machine.host.value, at: nodes.count - 1)
        hosts.add(name, at: nodes.count - 1)
      }
    }
    // A stand-in is one of the referenced machines, even if all of them have files of their own.
    for index in open.reversed() where standIns.contains(nodes[index].name) && machines.count > 1 {
      nodes.remove(at: index)
    }
    // kubectl prints three endpoints and only counts the rest.
    let counted = documents.map(\.part.stated.serving).first { $0.contains { $0.value.isEmpty } }
    for place in (counted ?? []).dropFirst(nodes.count(where: \.isControlPlane)) {
      let number = nodes.count(where: \.isControlPlane) + 1
      add(named: "master-\(number)", isUnnamed: true, at: place.span)
    }
  }

  /// Gives nodes without an address that of the etcd member with the same name.
  private mutating func adoptMemberAddresses() {
    guard nodes.contains(where: { $0.isControlPlane && !$0.hasIP }), !isDeclaredExternal else {
      return
    }
    for members in documents.map(\.part.members) {
      for member in members {
        let hosts = Self.hosts(of: member).filter { IPAddress.parse($0)?.isLoopback == false }
        // If two members have the same name, one of them is on another machine.
        guard let host = hosts.first, let name = member.name,
          members.count(where: { $0.name?.value == name.value }) == 1,
          let index = node(ofMember: name.value), nodes[index].isControlPlane, !nodes[index].hasIP
        else { continue }
        nodes[index].addAddresses(at: [name.map { _ in host }])
      }
    }
  }

  mutating func add(
    named name: String, address: Located<String>? = nil, zone: String? = nil,
    isUnnamed: Bool = false, at place: Span
  ) {
    let domains = zone.map { [FailureDomain(level: "zone", names: [$0], span: place)] } ?? []
    nodes.append(
      Node(name: name, address: address, domains: domains, isControlPlane: true, span: place))
    var fact = NodeFact(name: name, span: place)
    fact.hasPlaceholderName = isUnnamed
    if isDeclaredExternal { fact.components.remove(.etcd) }
    nodeFacts[name] = fact
    nodesWithoutFiles.insert(name)
  }

  /// Returns the machines that load balancers, the `kubernetes` Service and stacked etcd members
  /// refer to. A list with no known machine belongs to another cluster.
  private mutating func referencedMachines() -> [NamedMachine] {
    let balancers = documents.flatMap(\.part.balancers)
    let virtual = Set(
      balancers.flatMap { $0.vrrp.flatMap(\.addresses) + [$0.vip].compactMap(\.self) }
        .map { HostName.key($0.value) })
    var lists = balancers.compactMap(Self.machines(behind:)).map { machines in
      machines.filter { !virtual.contains(HostName.key($0.host.value)) }
    }
    var naming: [String: Set<Int>] = [:]
    for (index, list) in lists.enumerated() {
      for machine in list { naming[HostName.key(machine.host.value), default: []].insert(index) }
    }
    let count = lists.count
    if isStackedByInstaller, !hasUnplacedAtypicalMember { lists.append(machinesOfMembers()) }
    lists.append(
      documents.flatMap(\.part.stated.serving).filter { !$0.value.isEmpty }
        .map { NamedMachine(host: $0, label: nil) })
    if nodes.isEmpty {
      let leaseHolders = documents.flatMap(\.part.stated.leaseHolders)
      lists.append(leaseHolders.map { NamedMachine(host: $0, label: nil) })
    }
    if lists.allSatisfy(\.isEmpty) { return [] }
    let told = Set(lists[count...].joined().map { HostName.key($0.host.value) })
    lists.removeAll(where: \.isEmpty)
    let known = hosts()
    let addressed = nodes.filter { $0.isControlPlane && $0.hasAddress }
    var taken: Set<String> = []
    var found: [NamedMachine] = []
    func isOfThisCluster(_ machine: NamedMachine) -> Bool {
      let host = machine.host.value
      let isKnown = known[host] != nil || machine.label.map { known[$0] != nil } == true
      let isNearOnlyNode =
        addressed.count == 1 && found.isEmpty && addressed[0].isInSameSubnet(of: host)
      return isKnown || taken.contains(HostName.key(host)) || isNearOnlyNode
    }
    // Lists that share a machine belong to the same cluster.
    while let next = lists.firstIndex(where: {
      addressed.isEmpty && found.isEmpty || $0.contains(where: isOfThisCluster)
    }) {
      for machine in lists.remove(at: next)
      where taken.insert(HostName.key(machine.host.value)).inserted {
        let key = HostName.key(machine.host.value)
        found.append(
          NamedMachine(
            host: machine.host, label: machine.label, balancers: naming[key] ?? [],
            hasNonBalancerSource: told.contains(key)))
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
  private static func machines(behind balancer: LoadBalancerFact) -> [NamedMachine]? {
    guard let backends = balancer.backends?.value else { return nil }
    let own = [balancer.vip?.value, balancer.address?.value, "localhost"]
    let machines = backends.filter { backend in
      !backend.isBootstrap && !own.contains(backend.host) && !IPAddress.isLoopback(backend.host)
    }.map { NamedMachine(host: Located($0.host, $0.text.span), label: $0.label?.value) }
    let isAddress =
      machines.count > 1 || machines.contains { IPAddress.parse($0.host.value) != nil }
    return isAddress ? machines : nil
  }

  /// Returns the machines in `--initial-cluster` and `--etcd-servers` lists.
  private func machinesOfMembers() -> [NamedMachine] {
    let lists = InitialClusterLists(documents)
    let members = documents.indices.flatMap { lists.currentMembers(ofDocumentAt: $0) }
    let own = members.compactMap { member -> NamedMachine? in
      let urls = (member.peerURLs + member.clientURLs).compactMap { text in
        EndpointURL.parse(text.value).map { (text, $0) }
      }
      guard let (text, url) = urls.first(where: { !$0.1.isLoopback }) else { return nil }
      return NamedMachine(host: text.map { _ in url.host }, label: member.name?.value)
    }
    // If a spec lists the members, any other endpoint is an alias or a mistake.
    if documents.contains(where: { $0.part.format == .haplan && !$0.part.members.isEmpty }) {
      return own
    }
    let endpoints = documents.flatMap(\.part.flagSets).filter { $0.component == .apiServer }
      .compactMap { $0.flag("etcd-servers") }.flatMap { flag -> [NamedMachine] in
        let texts = (flag.text ?? "").split(separator: ",")
        return texts.count < 2
          ? []
          : texts.compactMap { text in
            guard let url = EndpointURL.parse(String(text)), !url.isLoopback else { return nil }
            return NamedMachine(host: Located(url.host, flag.valueSpan), label: nil)
          }
      }
    return own + endpoints
  }

  // MARK: Nodes that the user specifies
}

extension ClusterFragment {
  /// Whether the fragment gives the number of etcd members, but not their locations.
  var countsMembersOnly: Bool {
    isLive && topology == nil && nodes.isEmpty && flagSets.isEmpty && !members.isEmpty
      && members.allSatisfy { $0.node == nil && $0.clientURLs.isEmpty && $0.peerURLs.isEmpty }
  }
}
