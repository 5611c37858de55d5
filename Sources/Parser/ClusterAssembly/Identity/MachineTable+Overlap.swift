internal import ClusterModel
internal import Syntax

/// Compares the machines of two groups of files, to decide whether they are one cluster.
extension MachineTable {
  /// The evidence that two groups of files are about the same machines, from weakest to strongest.
  enum Overlap: Comparable {
    /// A name has other addresses in each group, or both configure one component on one machine.
    case contradiction
    case none
    /// They share only names, which recur in many clusters.
    case names
    case addresses
  }

  /// Returns a table that also has the machines of etcd members and load balancers.
  static func allMachines(in documents: [Document]) -> MachineTable {
    var table = MachineTable(documents)
    for document in documents {
      for fact in document.otherMachines
      where fact.hosts.allSatisfy({ table.machine(identifiedBy: $0) == nil }) {
        table.add(listed: fact, in: document, isControlPlane: false)
      }
    }
    return table
  }

  /// The keys under which another table may have the same machines.
  var keys: [String] { nodes.indices.flatMap(identifyingHosts).map(HostName.shortName) }

  /// Returns how the machines of this table relate to those of another.
  func overlap(with other: MachineTable) -> Overlap {
    var result = Overlap.none
    var hasOtherAddresses = false
    for index in nodes.indices {
      let hosts = identifyingHosts(of: index)
      let addresses = hosts.filter { IPAddress.parse($0) != nil }
      let byAddress = addresses.firstResult(other.machine(identifiedBy:))
      guard let match = byAddress ?? hosts.firstResult(other.machine(identifiedBy:)),
        other.records[match].naming != .placeholder || byAddress != nil
      else { continue }

      if !records[index].roles.isDisjoint(with: other.records[match].roles) {
        return .contradiction
      }
      if byAddress == nil, other.contradicts(addresses, of: match) { hasOtherAddresses = true }
      result = max(result, byAddress == nil ? .names : .addresses)
    }
    return result == .names && hasOtherAddresses ? .contradiction : result
  }

  /// Returns whether a machine cannot also have these addresses. One for SSH says nothing about other networks.
  private func contradicts(_ addresses: [String], of index: Int) -> Bool {
    guard records[index].hasOnlySSHAddress else { return !addresses.isEmpty && nodes[index].hasIP }
    return addresses.contains(where: nodes[index].isInSameSubnet)
  }

  private func identifyingHosts(of index: Int) -> [String] {
    let hosts = nodes[index].statedHosts.dropFirst(records[index].naming == .placeholder ? 1 : 0)
    return hosts.filter { identifiesMachine($0) && !Placeholder.isUnknown($0) }
  }
}

extension Document {
  /// The machines that the document lists or configures, apart from its control-plane nodes.
  fileprivate var otherMachines: [NodeFact] {
    func fact(_ name: String?, at address: Located<String>?) -> NodeFact? {
      guard let name, !name.isEmpty else { return nil }
      var fact = NodeFact(name: name, span: part.anchor)
      fact.address = address?.map(HostName.addressKey)
      return fact
    }

    guard part.isWhole else {
      return isLoadBalancerOnly
        ? [fact(machine, at: part.machineHint ?? ownAddresses.first)].compactMap(\.self) : []
    }
    let members = part.members.map {
      fact(($0.node ?? $0.name)?.value, at: ($0.peerURLs + $0.clientURLs).first)
    }
    let balancers = part.balancers.filter { $0.isOnOwnHost && !$0.isUnnamed }.map {
      fact($0.name, at: $0.address)
    }
    return part.etcdHosts + (members + balancers).compactMap(\.self)
  }
}
