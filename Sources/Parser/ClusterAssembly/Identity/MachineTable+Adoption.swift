internal import ClusterModel
internal import Syntax

/// A machine that another machine's file refers to.
struct ReferencedMachine {
  let host: Located<String>
  let label: String?
  /// The indices of the load balancers that list the machine.
  var balancers: Set<Int> = []
  /// Whether a source other than a load balancer lists the machine.
  var hasNonBalancerSource = false

  fileprivate var owner: String { label ?? host.value }

  /// Returns whether this address is a typo for that of `other`. No load balancer may list both,
  /// and they must share a name or have transposed digits. If `others` is given, it is also
  /// enough that this address takes the position of `other` in otherwise complete lists.
  fileprivate func isTypo(of other: ReferencedMachine, inPlace others: [ReferencedMachine]?) -> Bool
  {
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

/// Completes a table that has no complete list of nodes with the machines that other files refer to.
extension MachineTable {
  /// Adds a control-plane node that has no files. `runsEtcd` is false if etcd is known to be external.
  mutating func addNodeWithoutFiles(
    named name: String, address: Located<String>? = nil, zone: String? = nil,
    isUnnamed: Bool = false,
    runsEtcd: Bool, at span: Span
  ) {
    var fact = NodeFact(name: name, span: span)
    fact.hasPlaceholderName = isUnnamed
    if !runsEtcd { fact.components.remove(.etcd) }

    let domains = zone.map { [FailureDomain(level: "zone", names: [$0], span: span)] } ?? []
    add(
      Node(name: name, address: address, domains: domains, isControlPlane: true, span: span),
      Record(naming: isUnnamed ? .placeholder : .label, fact: fact))
  }

  /// Returns a name for one more control-plane node that no machine has.
  var unusedNodeName: String {
    var number = nodes.count(where: \.isControlPlane) + 1
    while self["master-\(number)"] != nil { number += 1 }
    return "master-\(number)"
  }

  /// Matches references to the nodes, and adds a node for each that remains. `standIns` are the machines
  /// that only stand for config that is written for any node. `statedCount` is the user's number of nodes.
  mutating func adopt(
    _ references: [ReferencedMachine], standIns: Set<String>, statedCount: Int?, runEtcd: Bool
  ) {
    guard !references.isEmpty else { return }

    nameAddressOnlyNodes(references)
    let targets = controlPlaneTargets(for: references.map(\.host.value))
    var machines = removingMistypedAddresses(references).filter { machine in
      let labeled = self[machine.host.value] == nil ? machine.label.flatMap { self[$0] } : nil
      return labeled.map { !nodes[$0].isInSameSubnet(of: machine.host.value) } ?? true
    }
    if machines.count > statedCount ?? 0 {
      machines = removingConflictingBackends(machines, of: references)
    }

    for machine in machines where self[machine.host.value] == nil {
      let labeled = self.machine(labeled: machine.label, at: machine.host.value, among: targets)
      if let labeled { addHosts([machine.host], to: labeled) }
    }
    // A reference shows that a machine known only from its etcd config also runs an API server.
    for index in machines.compactMap({ self[$0.host.value] }) { markAsControlPlane(index) }

    let open = pairWithUnaddressedNodes(machines, targets: targets, standIns: standIns)
    addNodes(for: machines, runEtcd: runEtcd)
    // A stand-in is one of the referenced machines, even if all of them have files of their own.
    if machines.count > 1 { remove(Set(open.filter { standIns.contains(nodes[$0].name) })) }
  }

  /// Adds a node for each reference that matches none.
  ///
  /// If several nodes have files, one that only a backend names is a guess. If the backends also lack one of
  /// those nodes, they are out of date, and the backend is the node that it replaced.
  private mutating func addNodes(for references: [ReferencedMachine], runEtcd: Bool) {
    let withFiles = nodes.indices.filter { nodes[$0].isControlPlane && records[$0].hasOwnFiles }
    let routed = Set(references.filter { !$0.balancers.isEmpty }.compactMap { self[$0.host.value] })
    let areOutOfDate = !routed.isSuperset(of: withFiles)

    var guessed: [Located<String>] = []
    for machine in references where self[machine.host.value] == nil {
      let (name, host) = (name(for: machine), machine.host)
      let isGuess =
        withFiles.count > 1 && !machine.hasNonBalancerSource && balancerMachines[host.value] == nil
      if isGuess, areOutOfDate { continue }

      if isGuess { guessed.append(Located(name, host.span)) }
      addNodeWithoutFiles(named: name, address: host, runsEtcd: runEtcd, at: host.span)
    }
    if let first = guessed.first {
      guesses.assume(.backendsAreNodes(guessed.map(\.value)), at: first.span)
    }
  }

  /// Returns the name of the machine's own directory, or else the reference's label or host.
  private func name(for machine: ReferencedMachine) -> String {
    let directory = balancerMachines[machine.host.value].flatMap {
      PathClassifier.hasMachineNumber($0) ? $0 : nil
    }
    return (directory ?? machine.label).flatMap { self[$0] == nil ? $0 : nil } ?? machine.host.value
  }

  /// Guesses that the unmatched references are the nodes without an address, and returns the nodes left over.
  private mutating func pairWithUnaddressedNodes(
    _ machines: [ReferencedMachine], targets: Targets, standIns: Set<String>
  ) -> [Int] {
    let open = machines.isEmpty ? [] : unaddressedNodes
    let hasStandIn = open.contains { standIns.contains(nodes[$0].name) }
    let unmatched = machines.indices.filter { index in
      let resolution = resolve(machines[index].host.value, among: targets, inListOf: machines.count)
      return self[machines[index].host.value] == nil && (resolution != .nothing || hasStandIn)
    }
    guard let first = unmatched.first else { return open }

    let items = unmatched.map {
      Guesses.Item(
        index: $0, name: machines[$0].host.value, traits: "\(machines[$0].balancers.sorted())")
    }
    // A stand-in has the config of every node, so it does not matter which one it is.
    let candidates = open.map {
      standIns.contains(nodes[$0].name) ? Guesses.Item(index: $0, name: nodes[$0].name) : item($0)
    }
    let considered = hasStandIn ? Array(items.prefix(open.count)) : items
    let pairs = guesses.pair(considered, with: candidates, at: machines[first].host.span)
    for (reference, node) in pairs {
      let (name, isStandIn) = (name(for: machines[reference]), standIns.contains(nodes[node].name))
      addHosts([machines[reference].host], to: node, isGuess: !isStandIn)
      if isStandIn { rename(node, to: name) }
    }
    return open.filter { node in !pairs.contains { $0.candidate == node } }
  }

  /// The control-plane nodes whose address is unknown, a duplicate or a load balancer's.
  private var unaddressedNodes: [Int] {
    let addresses = nodes.map { $0.address.map { HostName.key($0.value) } }
    return nodes.indices.filter { index in
      guard nodes[index].isControlPlane else { return false }
      guard let address = addresses[index] else { return !nodes[index].hasAddress }
      return addresses[..<index].contains(address) || balancerHosts.isShared(address)
    }
  }

  /// Removes the mistyped addresses, so that they stay unmatched backends and do not become nodes.
  private func removingMistypedAddresses(_ machines: [ReferencedMachine]) -> [ReferencedMachine] {
    let open = unaddressedNodes
    let known = nodes.indices.filter { nodes[$0].isControlPlane && !open.contains($0) }
    let places = machines.map { self[$0.host.value] }
    var right = known.flatMap { index in
      let own = zip(places, machines).filter { $0.0 == index }.map(\.1)
      let label = own.firstResult(\.label) ?? nodes[index].name
      return nodes[index].addresses.map {
        ReferencedMachine(host: $0, label: label, balancers: Set(own.flatMap(\.balancers)))
      }
    }
    var typos: Set<Span> = []
    let new = machines.filter { self[$0.host.value] == nil }
    var (found, count) = (known.count, known.count + new.count)
    // Trust the address that most load balancers list. Those similar to an unlisted node go last.
    let unnamed = right.first(where: \.balancers.isEmpty)?.host.value
    func rank(_ machine: ReferencedMachine) -> (Int, Int) {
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

  /// Returns whether a reference matches a machine of the table.
  func has(_ machine: ReferencedMachine) -> Bool {
    self[machine.host.value] != nil || machine.label.map { self[$0] != nil } == true
  }

  /// Removes the backends that the fullest list lacks and that nothing confirms. Two lists of three that differ
  /// are more likely one out-of-date list than five nodes.
  private func removingConflictingBackends(
    _ machines: [ReferencedMachine], of references: [ReferencedMachine]
  ) -> [ReferencedMachine] {
    func isConfirmed(_ machine: ReferencedMachine) -> Bool {
      machine.hasNonBalancerSource || has(machine)
    }
    func backends(of balancer: Int) -> [ReferencedMachine] {
      references.filter { $0.balancers.contains(balancer) }
    }
    func rank(_ balancer: Int) -> (Int, Int) {
      (backends(of: balancer).count(where: isConfirmed), backends(of: balancer).count)
    }

    guard
      let fullest = Set(references.flatMap(\.balancers)).sorted().max(by: { rank($0) < rank($1) }),
      machines.count(where: { !$0.balancers.isEmpty }) > backends(of: fullest).count
    else { return machines }
    return machines.filter {
      isConfirmed($0) || $0.balancers.isEmpty || $0.balancers.contains(fullest)
    }
  }

  /// Renames nodes that are known only by address after their directory or backend name, if other
  /// nodes have names.
  private mutating func nameAddressOnlyNodes(_ machines: [ReferencedMachine]) {
    func isName(_ text: String) -> Bool { IPAddress.parse(text) == nil }

    guard nodes.contains(where: \.isNamedByAddress),
      Set(nodes.map(\.name) + machines.compactMap(\.label)).count(where: isName) > 1
    else { return }

    for index in nodes.indices where nodes[index].isNamedByAddress {
      let address = nodes[index].name
      let label = machines.first { $0.host.value == address }?.label
      guard let name = aliases(of: index).first(where: isName) ?? label, isName(name),
        self[name] == nil
      else { continue }
      rename(index, to: name)
      addHosts([Located(address, nodes[index].span)], to: index)
    }
  }
}
