internal import ClusterModel
internal import Syntax

/// A machine whose own files are in the input.
struct DiscoveredMachine {
  let name: String
  var hints: [Located<String>] = []
  /// The other addresses and names that its files state as its own, and those of no other machine do.
  private(set) var otherAddresses: [Located<String>] = []
  /// The name of its etcd member, which kubeadm sets to the node name.
  private(set) var member: String?
  /// The location that shows a control-plane component other than etcd on the machine.
  var controlPlane: Span?
  /// The location that shows etcd on the machine.
  var etcd: Span?
  /// The node facts from the machine's own config.
  var fact: NodeFact?
  /// The machine's roles, as in `ClusterFragment.roles`.
  private(set) var roles: Set<String> = []
  /// Whether a running cluster named the machine.
  private(set) var isStated = false
  /// Whether the name is a node name that one of its files states, or only a path.
  private(set) var naming = MachineTable.Naming.path
  /// The indices of its documents.
  private(set) var documents: [Int] = []

  /// The names and addresses by which a list may have the machine.
  var hosts: [String] {
    [name] + (hints + otherAddresses).map(\.value) + [member].compactMap(\.self)
  }

  /// Returns the machines of the per-machine documents, in order.
  static func all(in documents: [Document]) -> [DiscoveredMachine] {
    let partials = documents.indices.filter { !documents[$0].part.isWhole }
    if partials.isEmpty { return [] }
    let parts = Dictionary(grouping: partials) { documents[$0].machine }
    var machines = partials.compactMap { documents[$0].machine }.uniqued.map { name in
      var machine = DiscoveredMachine(name: name, documents: parts[name] ?? [])
      for number in machine.documents { machine.mergeFacts(documents[number]) }
      return machine
    }
    removeAnycastAddresses(from: &machines, of: documents)
    // If two machines with the same role share an address, it belongs to the one that has no other
    // address or is named by it. The other machine has a copied config.
    let sure = Dictionary(
      machines.flatMap { machine in
        ([machine.name] + (machine.hints.count == 1 ? machine.hints.map(\.value) : []))
          .map { ($0, machine.roles) }
      }
    ) { $0.union($1) }
    for index in machines.indices where machines[index].hints.count > 1 {
      let roles = machines[index].roles
      machines[index].hints.removeAll { sure[$0.value]?.isDisjoint(with: roles) == false }
    }
    removeDoubtfulAddresses(from: &machines)
    return machines
  }

  /// Removes the other addresses that were copied or mistyped: those that several machines state, and a
  /// second one in a machine's own subnet.
  private static func removeDoubtfulAddresses(from machines: inout [DiscoveredMachine]) {
    let claims = Dictionary(grouping: machines.flatMap(\.otherAddresses), by: \.value)
    for index in machines.indices {
      let hints = machines[index].hints
      machines[index].otherAddresses.removeAll { address in
        claims[address.value]?.count != 1
          || hints.contains { HostName.areInSameSubnet($0.value, address.value) }
      }
    }
  }

  private mutating func mergeFacts(_ document: Document) {
    let named = document.part.nodes.first(where: \.name.isEmpty)
    let told =
      [document.part.explicitMachine, document.part.machineHint].compactMap(\.self)
      + (named?.addresses ?? [])
    for hint in told where !hints.contains(where: { $0.value == hint.value }) { hints.append(hint) }
    let directory = document.hostOfCopiedTree.map { [Located($0, document.part.anchor)] } ?? []
    otherAddresses = (otherAddresses + document.ownAddresses + directory).uniqued(by: \.value)
    fact = fact ?? named
    if document.statedNodeName == name { naming = .host }
    let etcd = document.part.flagSets.last { $0.component == .etcd }
    member = member ?? etcd?.flag("name")?.text
    let isRunning = document.part.explicitMachine != nil
    isStated = isStated || isRunning
    let own = document.part.roles
    roles.formUnion(isRunning ? Set(own.map { "running \($0)" }) : own)
    self.etcd = self.etcd ?? document.part.flagSets.first { $0.component == .etcd }?.anchor
    controlPlane =
      controlPlane ?? document.part.flagSets.first { $0.component != .etcd }?.anchor
      ?? (named?.runsOnlyEtcd == true ? nil : named?.span)
  }
}

extension Document {
  /// The IP addresses that the document's etcd member, API server or keepalived uses as its own.
  var ownAddresses: [Located<String>] {
    let urls = ownMembers.flatMap { $0.peerURLs + $0.clientURLs + $0.listenURLs }
    let bound = part.flagSets.filter { $0.component == .apiServer }.compactMap {
      $0.flag("bind-address")
    }
    .compactMap { flag in flag.text.map { Located($0, flag.valueSpan) } }
    let vrrpSources = part.balancers.flatMap(\.vrrp).compactMap(\.unicastSource)
    return (urls + bound + vrrpSources).map { $0.map(HostName.addressKey) }.filter {
      IPAddress.parse($0.value).map { !$0.isLoopback && !$0.isUnspecified } == true
    }
  }

  /// The etcd member that the document starts, if any.
  var ownMembers: [MemberFact] { part.members.filter { machine(running: $0) != nil } }
}
