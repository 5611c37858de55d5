internal import ClusterModel
internal import Syntax

extension DiscoveredMachine {
  /// Removes the addresses that several Talos nodes have on purpose, and that therefore identify none of
  /// them: those on a dummy or loopback interface, and one that every node has besides its own. Any other
  /// repeated address is a mistake, which a rule reports.
  static func removeAnycastAddresses(
    from machines: inout [DiscoveredMachine], of documents: [Document]
  ) {
    let nodes = machines.indices.filter { index in
      machines[index].documents.contains { documents[$0].part.format == .talos }
    }
    guard nodes.count > 1 else { return }

    let addresses = nodes.map {
      machines[$0].hints.map(\.value).filter { IPAddress.parse($0) != nil }
    }
    let counts = Dictionary(addresses.joined().map { ($0, 1) }, uniquingKeysWith: +)
    let virtual = Set(nodes.flatMap { machines[$0].fact?.virtualAddresses ?? [] })
    let hasEachItsOwn = addresses.allSatisfy { own in own.contains { counts[$0] == 1 } }

    for index in nodes {
      machines[index].hints.removeAll { hint in
        guard let count = counts[hint.value], count > 1 else { return false }
        return virtual.contains(hint.value) || count == nodes.count && hasEachItsOwn
      }
    }
  }
}
