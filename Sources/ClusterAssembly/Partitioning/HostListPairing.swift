internal import ClusterModel
internal import Syntax

/// Pairs a kubeadm config, which lists no machines, with the only list of hosts in its directory, or with
/// the only one in the scan if that is in the endpoint's network. Apart, the endpoint would never be
/// compared with the load balancers.
enum HostListPairing {
  /// Returns the sets of document indices with each such pair joined, and records that guess.
  static func joining(_ sets: [[Int]], of documents: inout [Document]) -> [[Int]] {
    let wholes = sets.map {
      $0.first { documents[$0].part.isWhole && documents[$0].root != nil && !documents[$0].isPage }
    }
    var sets = sets
    let byDirectory = Dictionary(grouping: sets.indices) {
      wholes[$0].map { documents[$0].directory }
    }
    var pairs = byDirectory.filter { $0.key != nil && $0.value.count == 2 }.map(\.value)
    let all = sets.indices.filter { wholes[$0] != nil }
    if pairs.isEmpty, all.count == 2,
      shareNetwork(all.compactMap { wholes[$0] }.map { documents[$0].part })
    {
      pairs = [all]
    }
    for pair in pairs {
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

  /// Returns whether the endpoint of one part is in the same /24 as a node of the other.
  private static func shareNetwork(_ parts: [ClusterFragment]) -> Bool {
    func network(_ address: String) -> [UInt8]? {
      IPAddress.parse(HostName.addressKey(address)).map { Array($0.bytes.dropLast()) }
    }
    let endpoints = parts.compactMap(\.endpoint).compactMap { network($0.value) }
    return parts.filter { $0.endpoint == nil }.flatMap(\.nodes).flatMap(\.addresses).contains {
      network($0.value).map { endpoints.contains($0) } == true
    }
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
