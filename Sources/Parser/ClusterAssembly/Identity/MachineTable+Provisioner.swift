internal import ClusterModel
internal import Syntax

extension MachineTable {
  /// Gives the machines the failure domains in which Terraform creates them, and returns whether any got one.
  ///
  /// Terraform often computes the names, so a list of the same length is paired with the nodes in order.
  mutating func adoptPlacement(from provisioner: Provisioner) -> Bool {
    guard provisioner.hasPlacement else { return false }

    let created = provisioner.document.part.nodes
    let controlPlane = nodes.indices.filter { nodes[$0].isControlPlane }
    var pairs = created.indices.compactMap { item in
      created[item].hosts.firstResult(machine(identifiedBy:)).map { (item: item, candidate: $0) }
    }
    // Counted machines are numbered from 1, so some may match the wrong node of a list that starts at 0.
    if pairs.count < created.count, created.allSatisfy(\.hasPlaceholderName) {
      guard provisioner.hasOneCluster, created.count == controlPlane.count else { return false }

      let items = created.enumerated().map {
        Guesses.Item(index: $0, name: $1.name, traits: $1.domains.traits)
      }
      pairs = guesses.pair(items, with: controlPlane.map(item), at: created[0].span)
    }

    for (item, node) in pairs { addDomains(created[item].domains, to: node) }
    return !pairs.isEmpty
  }
}
