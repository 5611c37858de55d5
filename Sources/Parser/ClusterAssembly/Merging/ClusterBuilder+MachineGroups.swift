internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// Collects the machine groups, and resolves their subnet names to failure domains.
  mutating func gatherMachineGroups() {
    var meanings: [String: FailureDomain] = [:]
    for document in documents { meanings.merge(document.part.domainsByName) { first, _ in first } }
    machineGroups = documents.flatMap(\.part.machineGroups)
    for index in machineGroups.indices {
      let names = machineGroups[index].unresolved
      machineGroups[index].places += names.compactMap { meanings[$0.value] }
      machineGroups[index].unresolved = names.filter { meanings[$0.value] == nil }
    }
    conflicts += repeatedGroups.flatMap { $0.first.conflicts(with: $0.second) }
  }

  /// The later definitions of each control-plane group, paired with the first.
  private var repeatedGroups: [(first: MachineGroup, second: MachineGroup)] {
    var firsts: [[String]: MachineGroup] = [:]
    return machineGroups.compactMap { group in
      let key = [group.kind, group.name.value]
      guard let first = firsts[key] else {
        firsts[key] = group
        return nil
      }
      return first.role == .workers && group.role == .workers ? nil : (first, group)
    }
  }

  /// Gives nodes the failure domains of their machine groups, unless two definitions disagree on them.
  mutating func placeByGroups() {
    if machineGroups.isEmpty { return }
    var byName = Dictionary(machineGroups.map { ($0.name.value, $0) }) { first, _ in first }
    for (first, second) in repeatedGroups {
      guard let one = first.zoneList, let other = second.zoneList, one.value != other.value else {
        continue
      }
      byName[first.name.value] = nil
      missingFacts.append(
        MissingFact(
          about: "node:\(first.name.value)", topic: .failureDomains,
          message: "which definition of \(first.kind) \(first.name.value) is applied",
          span: other.span))
    }

    var numbers: [String: Int] = [:]
    for (index, node) in nodes.enumerated() {
      guard let name = machines.records[index].fact?.group, let group = byName[name] else {
        continue
      }
      if group.role == .apiServers, group.unresolved.isEmpty, group.places.count > 1 {
        // A scaling group spreads its machines evenly, and no volume pins them to a zone.
        let number = numbers[name, default: 0]
        numbers[name] = number + 1
        machines.setDomains(node.domains + [group.places[number % group.places.count]], of: index)
        continue
      }
      let levels = Set(group.places.map(\.level)).subtracting(node.domains.map(\.level))
      machines.addDomains(levels.sorted().compactMap { group.place(at: $0) }, to: index)
    }
  }
}

extension MachineGroup {
  /// The zones, and the subnets without a known zone, located at the group's name.
  fileprivate var zoneList: Located<String>? {
    let names = Set(places.flatMap(\.names) + unresolved.map(\.value)).sorted()
    return names.isEmpty ? nil : Located(names.joined(separator: ", "), name.span)
  }

  /// The settings on which all definitions of the group must agree.
  private var settings: [(name: String, value: Located<String>?)] {
    let machines =
      switch role {
      case .controlPlane: "control-plane nodes"
      case .apiServers: "API servers"
      case .workers: "workers"
      }
    let count = (size ?? minimumSize)?.map { "\($0)" }
    return [("role", Located(machines, name.span)), ("zone", zoneList), ("size", count)]
  }

  fileprivate func conflicts(with other: MachineGroup) -> [Conflict] {
    zip(settings, other.settings).compactMap { own, others in
      guard let first = own.value, let second = others.value, first.value != second.value else {
        return nil
      }
      return Conflict(
        fact: "\(own.name) of \(kind) \(name.value)", first: first, second: second,
        changesCount: false)
    }
  }
}
