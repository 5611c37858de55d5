internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// The groups of an inventory that look like a control plane, and that the cluster does not use.
extension KubesprayReader {
  /// The last words that name a size of the same control plane, as in `masters_ha`.
  private static let sizeWords: Set<Substring> = [
    "ha", "multi", "single", "standalone", "solo", "noha", "nonha",
  ]

  /// The groups that have none of this cluster's machines, and so may be another cluster's control plane.
  var otherControlPlaneGroups: [UncheckedGroup] {
    let own = Set((controlPlane + etcd).map(\.value)).union(part.stated.workerNames)
    let groups = inventory.groups.filter {
      InventoryGroups.suggestsControlPlane($0.name, in: inventory)
    }

    return groups.compactMap { group in
      let hosts = Array(known([group.name]).prefix(MachineLimit.most))
      guard !hosts.isEmpty, !hosts.contains(where: { own.contains($0.value) }) else { return nil }
      return UncheckedGroup(
        name: Located(group.name, group.span), hosts: hosts.map(\.value),
        addresses: hosts.flatMap(addresses).map(\.value))
    }.uniqued(by: \.hosts)
  }

  /// The groups that could be this cluster's control plane, and that have another number of hosts.
  var rivalGroups: [Rival] {
    // The user has already chosen.
    if groups.isDeclared { return [] }

    // The cluster joins all of its groups, but those that are named as sizes are more likely alternatives.
    let joinsSizes = groups.controlPlane.contains { Self.sizeWords.contains(Self.lastWord(of: $0)) }
    // So are groups of several hosts with different words for the role, such as `masters` and `control_plane`.
    let roleWords = groups.controlPlane.filter { known([$0]).count > 1 }.compactMap { name in
      RoleWords.controlPlane.first { RoleWords.mentions([$0], in: name) }
    }
    let joinsAlternatives = joinsSizes || Set(roleWords).count > 1 && !groups.areFromPlaybooks
    return inventory.groups.compactMap { group -> Rival? in
      let isInUse = groups.controlPlane.contains(group.name)
      guard
        isInUse
          ? joinsAlternatives
          : InventoryGroups.suggestsControlPlaneVariant(group.name, in: inventory)
      else { return nil }

      let hosts = known([group.name]).prefix(MachineLimit.most).map(\.value)
      guard !hosts.isEmpty, hosts.count != controlPlane.count,
        isInUse || couldBeControlPlane(group.name, hosts: Set(hosts))
      else { return nil }
      return Rival(.group(group.name, hosts: hosts), nodeCount: hosts.count, at: group.span)
    }
  }

  /// A missing fact for each group whose other hosts may be control-plane nodes as well as workers.
  var hybridGroups: [MissingFact] {
    guard !groups.isDeclared, [.k3s, .other].contains(groups.tool) else { return [] }
    return inventory.groups.filter { group in
      RoleWords.mentions(RoleWords.hybrid, in: group.name)
        && known([group.name]).contains { !controlPlaneNames.contains($0.value) }
    }.map {
      MissingFact(
        about: "cluster", topic: .hybridRole,
        message: "whether the hosts of group \(Visible.text($0.name)) run the control plane too",
        span: $0.span)
    }
  }

  private static func lastWord(of name: String) -> Substring {
    name.inLowercase.split(whereSeparator: "-_".contains).last ?? ""
  }

  /// Returns whether a group adds hosts to the control-plane nodes, or is named as another size of them.
  private func couldBeControlPlane(_ name: String, hosts: Set<String>) -> Bool {
    let workers = part.stated.workerNames
    let hasAllHosts = !workers.isEmpty && hosts.isSuperset(of: workers)
    if hasAllHosts { return false }

    let lastWord = Self.lastWord(of: name)
    let nodes = Set(controlPlane.map(\.value))
    let balancers = known(groups.balancers(of: inventory)).map(\.value)
    let addedHosts = hosts.subtracting(nodes)
    // A group such as `masters_etcd` or `masters_lb` adds only machines that have another role.
    let addsOnlyOtherRoles =
      !addedHosts.isEmpty && addedHosts.isSubset(of: balancers)
      || !addedHosts.isEmpty && lastWord == "etcd"
    if addsOnlyOtherRoles { return false }

    return Self.sizeWords.contains(lastWord)
      || !addedHosts.isEmpty && !nodes.isDisjoint(with: hosts)
  }
}
