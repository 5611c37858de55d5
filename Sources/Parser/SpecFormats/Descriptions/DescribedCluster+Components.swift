internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Decides which components run on each control-plane node.
extension DescribedCluster {
  /// Stacked etcd, if a control-plane node lists etcd among its components and no other key names
  /// the members.
  var topologyFromComponents: Located<EtcdCluster.Topology>? {
    for nodes in description.lists where nodes.role == .nodes {
      guard let list = nodes.machines.flatMap(\.componentLists).first(where: \.placesEtcd) else {
        continue
      }

      let areMembersElsewhere = description.lists.contains {
        $0.role == .members && $0.namesMachines && $0.span != nodes.span
      }
      return areMembersElsewhere ? nil : Located(.stacked, list.span)
    }
    return nil
  }

  /// Removes from each node the components that other nodes list and that it does not. Such lists are
  /// often partial, so a component that no node lists stays on all of them. A node without a list
  /// runs every component, as in a spec.
  mutating func placeComponents() {
    guard var nodes = lists[.nodes]?.machines else { return }

    // A key under which no node names a component lists other software.
    let allLists = nodes.flatMap(\.componentLists)
    let keys = Set(allLists.filter { !$0.placedComponents.isEmpty }.map(\.key))
    let placed = Set(allLists.flatMap(\.placedComponents))

    for index in nodes.indices {
      nodes[index].componentLists.removeAll { !keys.contains($0.key) }
      let own = nodes[index].componentLists
      guard !own.isEmpty else { continue }

      nodes[index].evidence += own.filter { !$0.listsRoles }.map(\.span)
      nodes[index].missingComponents = placed.subtracting(own.flatMap(\.running))
      // The list of members decides where etcd runs, and a list of roles has already added to it.
      let omitsEtcd = nodes[index].missingComponents.remove(.etcd) != nil
      if omitsEtcd, let list = own.first(where: { !$0.listsRoles }) {
        nodes[index].lacksEtcd = nodes[index].lacksEtcd ?? list.span
      }
    }
    lists[.nodes]?.machines = nodes
  }

  /// The mark for the first list of components that disagrees with the etcd topology or the members,
  /// which take precedence.
  var conflictingComponentMark: TextMark? {
    let nodes = lists[.nodes]?.machines ?? []
    guard nodes.flatMap(\.componentLists).contains(where: \.placesEtcd) else { return nil }

    for (index, node) in nodes.enumerated() {
      guard let list = node.componentLists.first(where: { !$0.listsRoles }),
        hasMember(onNodeAt: index) != (node.lacksEtcd == nil)
      else { continue }

      let advice = "list etcd on exactly those nodes that the etcd topology and members put it on"
      var concern = TextMark.Concern(hint: .advice(advice), isAboutMachines: true)
      concern.value = description.root.tree.file.text(list.span)
      return TextMark(
        kind: .unreadKey(concern), span: list.span, text: list.key, isInUnitOrManifest: false)
    }
    return nil
  }

  /// Returns whether the etcd members allow the conclusion that a control-plane node runs one of them.
  private func hasMember(onNodeAt index: Int) -> Bool {
    let isStacked = topology?.value == .stacked
    guard let members = lists[.members]?.machines else { return isStacked }
    if members.contains(where: { $0.node != nil }) { return members.contains { $0.node == index } }

    // The members are only counted, or have names of their own, so only their number can disagree.
    let nodes = lists[.nodes]?.machines ?? []
    let hasOnePerListingNode = members.count == nodes.count { $0.lacksEtcd == nil }
    return isStacked && (!hasOnePerListingNode || nodes[index].lacksEtcd == nil)
  }
}

extension ComponentList {
  /// The components whose place the list decides.
  var placedComponents: Set<Component> { listsRoles ? components.subtracting([.etcd]) : components }

  fileprivate var placesEtcd: Bool { placedComponents.contains(.etcd) }
}

extension MachineRow {
  /// Whether nothing says that the machine lacks a component.
  var runsAllComponents: Bool { lacksEtcd == nil && missingComponents.isEmpty }
}
