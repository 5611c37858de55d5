internal import ClusterModel
internal import Syntax

/// Pairs a kubeadm config, which lists no machines, with the only list of hosts in its directory. Apart,
/// the endpoint would never be compared with the load balancers.
enum HostListPairing {
  /// Returns the sets of document indices with each such pair joined, and records that guess.
  static func joining(_ sets: [[Int]], of documents: inout [Document]) -> [[Int]] {
    let wholes = sets.map {
      $0.first { documents[$0].part.isWhole && documents[$0].root != nil && !documents[$0].isPage }
    }
    var sets = sets
    for (directory, pair) in Dictionary(
      grouping: sets.indices, by: { wholes[$0].map { documents[$0].directory } })
    where directory != nil && pair.count == 2 {
      for (one, other) in [(pair[0], pair[1]), (pair[1], pair[0])] {
        guard let list = wholes[one], let config = wholes[other],
          canPair(documents[list].part, with: sets[other].map { documents[$0].part })
        else { continue }
        let guess = Assumption.configuresHosts(
          config: PathName.base(documents[config].path), list: PathName.base(documents[list].path))
        documents[config] = documents[config].changed {
          $0.stated.guesses.append(Located(guess, $0.anchor))
        }
        sets[one] += sets[other]
        sets[other] = []
      }
    }
    return sets.filter { !$0.isEmpty }
  }

  private static func canPair(_ list: ClusterFragment, with configs: [ClusterFragment]) -> Bool {
    let addresses = list.nodes.flatMap(\.addresses).map(\.value)
    let isBareDescription =
      list.stated.isDescription && list.name == nil && list.members.isEmpty
    return (list.format == .ansibleInventory && list.topology == nil || isBareDescription)
      && !addresses.isEmpty
      && list.stated.installer == nil && list.stated.distribution == nil && list.endpoint == nil
      && !configs.isEmpty
      && configs.allSatisfy { config in
        config.format == .kubeadm && config.nodesStatedAt == nil
          && (list.topology == nil || config.topology?.value != .external)
          && config.nodes.allSatisfy { addresses.contains($0.address?.value ?? "") }
      }
  }
}
