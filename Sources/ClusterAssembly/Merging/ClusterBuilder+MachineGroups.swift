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
  }

  /// Gives nodes the failure domains of their machine groups.
  mutating func placeByGroups() {
    if machineGroups.isEmpty { return }
    let byName = Dictionary(machineGroups.map { ($0.name.value, $0) }) { first, _ in first }
    var numbers: [String: Int] = [:]
    for (index, node) in nodes.enumerated() {
      guard let name = nodeFacts[node.name]?.group, let group = byName[name] else { continue }
      if group.role == .apiServers, group.unresolved.isEmpty, group.places.count > 1 {
        // A scaling group spreads its machines evenly, and no volume pins them to a zone.
        let number = numbers[name, default: 0]
        numbers[name] = number + 1
        nodes[index].domains.append(group.places[number % group.places.count])
        continue
      }
      let levels = Set(group.places.map(\.level)).subtracting(node.domains.map(\.level))
      nodes[index].domains += levels.sorted().compactMap { group.place(at: $0) }
    }
  }
}
