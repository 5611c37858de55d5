internal import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import ProvisioningFormats
internal import Syntax

extension TopologyWriter {
  /// The edits that add or move machines in an Ansible inventory. The installer removes a host only while
  /// the inventory has it, so none is removed here.
  var inventoryEdits: [TextEdit]? {
    guard let inventory = InventoryEditing(file) else { return nil }
    return netChanges.map { edits(for: $0, in: inventory) }.allJoined
  }

  /// Whether the option removes a host with an etcd member from an inventory.
  var removesHost: Bool { !document.isSpec && !removedMembers.isEmpty }

  /// Returns the edits for one change, or `nil` if the inventory cannot express it. A new entry is
  /// written like that of an existing machine, its model.
  private func edits(for change: TopologyChange, in inventory: InventoryEditing) -> [TextEdit]? {
    switch change {
    // The rules' fixes correct the flags that keep a component from starting.
    case .start: return []
    case .add(let machine, let target):
      guard let model = modelCandidates(for: machine.kind).last,
        let domains = pairedWithModels(newDomains(of: machine, target: target), preferring: model)
      else { return nil }
      return inventory.add(
        machine.name, like: model, roles: roleEntries(of: model),
        address: madeUpAddress(of: machine.name),
        domains: domains)
    case .addStackedMembers(let names):
      guard let model = cluster.etcd.members.last else { return nil }
      return names.map { inventory.add($0, like: model.name, roles: [model.span]) }.allJoined
    case .addControlPlane(let name):
      guard let model = cluster.controlPlaneNodes.last else { return nil }
      return inventory.add(name, like: model.name, roles: [model.span])
    case .move(let machine, _, let target), .place(let machine, let target):
      guard let role = roleEntries(of: machine.name).first,
        let domains = pairedWithModels(
          newDomains(of: machine, target: target), preferring: machine.name)
      else { return nil }
      return inventory.move(machine.name, role: role, domains: domains)
    default: return nil
    }
  }

  /// Returns the entries that make a host a control-plane node, an etcd member or a load balancer.
  private func roleEntries(of host: String) -> [Span] {
    let node = cluster.nodes.firstIndex { $0.name == host }
    let balancers = cluster.balancers.filter { $0.kind == .other && $0.name == host }
    return cluster.controlPlaneNodes.filter { $0.name == host }.map(\.span)
      + cluster.etcd.members.filter { node != nil && $0.node == node }.map(\.span)
      + balancers.map(\.span)
  }

  /// Pairs each new failure domain with an existing one of its type, which shows how to write it: that
  /// of `host`, or else another node's. Returns `nil` if the inventory has none of that type.
  private func pairedWithModels(_ new: [MachineEdit.Domain], preferring host: String) -> [(
    name: String, like: FailureDomain
  )]? {
    let known = domains(of: host, in: cluster) + cluster.nodes.flatMap(\.domains)
    let pairs = new.compactMap { domain in
      known.first { $0.level == domain.level }.map { (domain.name, $0) }
    }
    return pairs.count == new.count ? pairs : nil
  }

  /// Returns the hosts that a new machine of this kind can be modeled on. The best one is last: for
  /// a control-plane node, the one with the most roles. The other kinds need a dedicated machine.
  private func modelCandidates(for kind: TopologyChange.Kind) -> [String] {
    switch kind {
    case .controlPlaneNode:
      cluster.controlPlaneNodes.map(\.name).sorted {
        roleEntries(of: $0).count < roleEntries(of: $1).count
      }
    case .etcdMember:
      cluster.etcd.members.compactMap { member in member.node.map { cluster.nodes[$0] } }
        .filter { !$0.isControlPlane }.map(\.name)
    case .balancer: cluster.balancers.filter { $0.node == nil }.map(\.name)
    }
  }
}
