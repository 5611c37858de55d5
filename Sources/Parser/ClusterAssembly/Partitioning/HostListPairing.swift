internal import ClusterModel
internal import Syntax

/// Pairs a kubeadm config, which does not list all machines, with the spec or the list of hosts of its cluster.
/// Apart, the endpoint would never be compared with the load balancers, or etcd with the nodes.
enum HostListPairing {
  /// Returns the sets of document indices with each such pair joined.
  static func joining(_ sets: [[Int]], of documents: inout [Document]) -> [[Int]] {
    joiningByGuess(joiningByEvidence(sets, of: documents), of: &documents)
  }

  /// Joins the pairs that share machines, or that are near each other and share an endpoint or a name. A
  /// list that fits several configs, or the other way around, joins none.
  private static func joiningByEvidence(_ sets: [[Int]], of documents: [Document]) -> [[Int]] {
    let wholes = wholes(of: sets, in: documents)
    func indices(where predicate: (Document) -> Bool) -> [Int] {
      sets.indices.filter { wholes[$0].map { predicate(documents[$0]) } == true }
    }
    let configs = indices(where: \.isPartialKubeadmConfig)
    let lists = configs.isEmpty ? [] : indices(where: \.listsAllNodes)
    guard !lists.isEmpty else { return sets }

    let firsts = lists.compactMap { wholes[$0] }.map { documents[$0] }
    let neighborhood = Neighborhood(firsts)
    let matches = configs.map { config -> [Int] in
      let own = sets[config].map { documents[$0] }.sorted { $0.part.isWhole && !$1.part.isWhole }
      let near = neighborhood.indices(near: MachineDirectories.home(of: own[0]).directory)
      return near.filter { areOneCluster(config: own, list: firsts[$0]) }.map { lists[$0] }
    }

    var sets = sets
    let claims = Dictionary(matches.joined().map { ($0, 1) }, uniquingKeysWith: +)
    for (config, found) in zip(configs, matches) where found.count == 1 && claims[found[0]] == 1 {
      sets[found[0]] += sets[config]
      sets[config] = []
    }
    return sets.filter { !$0.isEmpty }
  }

  private static func areOneCluster(config: [Document], list: Document) -> Bool {
    guard !config.areInAnotherEnvironment(than: [list]), !ClusterKind.differ(config, [list]),
      list.part.stated.distribution == nil, list.attached.isEmpty
    else { return false }

    let listed = MachineTable([list])
    let overlap = MachineTable(config).overlap(with: listed)
    let endpoints = [config[0], list].compactMap(\.endpointHost)
    let names = [config[0], list].compactMap(\.distinctName)
    if overlap == .contradiction || Set(endpoints).count > 1 { return false }
    if overlap == .addresses { return true }

    let isVIP = config[0].part.endpoint != nil && listed.balancerHosts.isShared(endpoints[0])
    let sharesEndpoint = isVIP || endpoints.count == 2 && !HostName.isLoopback(endpoints[0])
    let haveOtherNames = Set(names).count > 1
    if haveOtherNames { return sharesEndpoint && config[0].directory == list.directory }
    return sharesEndpoint || names.count == 2 || overlap == .names
  }

  /// Returns the first scanned whole-cluster document of each set.
  private static func wholes(of sets: [[Int]], in documents: [Document]) -> [Int?] {
    sets.map {
      $0.first { documents[$0].part.isWhole && documents[$0].root != nil && !documents[$0].isPage }
    }
  }

  /// Joins a config with the only list of hosts in its directory, or else in its endpoint's network, and
  /// records that guess.
  private static func joiningByGuess(_ sets: [[Int]], of documents: inout [Document]) -> [[Int]] {
    let wholes = wholes(of: sets, in: documents)
    var sets = sets
    let byDirectory = Dictionary(grouping: sets.indices) {
      wholes[$0].map { documents[$0].directory }
    }
    var pairs = byDirectory.filter { $0.key != nil && $0.value.count == 2 }.map(\.value)
    if pairs.isEmpty { pairs = pairsSharingNetwork(wholes, in: documents) }
    for pair in pairs {
      for (one, other) in [(pair[0], pair[1]), (pair[1], pair[0])] {
        guard let list = wholes[one], let config = wholes[other],
          !sets[one].isEmpty, canPair(documents[list], with: sets[other].map { documents[$0] })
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

  /// Returns the pairs of sets that are alone in a /24, one with its endpoint and the other with a node.
  private static func pairsSharingNetwork(_ wholes: [Int?], in documents: [Document]) -> [[Int]] {
    var setsByNetwork: [[UInt8]: [(index: Int, hasEndpoint: Bool)]] = [:]
    for case (let index, let whole?) in wholes.enumerated() {
      let part = documents[whole].part
      let addresses = part.endpoint.map { [$0] } ?? part.nodes.flatMap(\.addresses)
      let networks = addresses.compactMap { network(of: $0.value) }.uniqued
      // A cluster without an IP address may be in any network.
      if networks.isEmpty { return [] }

      for network in networks {
        setsByNetwork[network, default: []].append((index, part.endpoint != nil))
      }
    }

    let pairs: [[Int]] = setsByNetwork.values
      .filter { $0.count == 2 && $0[0].hasEndpoint != $0[1].hasEndpoint }
      .map { $0.map(\.index) }
    let claims = Dictionary(pairs.joined().map { ($0, 1) }, uniquingKeysWith: +)
    return pairs.filter { pair in pair.allSatisfy { claims[$0] == 1 } }
  }

  private static func network(of address: String) -> [UInt8]? {
    IPAddress.parse(HostName.addressKey(address)).map { Array($0.bytes.dropLast()) }
  }

  /// Returns whether a list of hosts may be the cluster of the kubeadm configs.
  private static func canPair(_ list: Document, with configs: [Document]) -> Bool {
    let part = list.part
    let isBareDescription =
      part.stated.isDescription && part.name == nil && part.members.isEmpty && part.endpoint == nil
      && part.nodes.contains { !$0.addresses.isEmpty }
    guard part.format == .ansibleInventory || isBareDescription, !part.nodes.isEmpty else {
      return false
    }

    let mayUseKubeadm =
      part.stated.distribution == nil
      && [nil, .kubeadm, .kubespray].contains(part.stated.management?.tool)
    guard mayUseKubeadm, !configs.areInAnotherEnvironment(than: [list]) else { return false }

    return configs.consistsOf { config in
      config.part.format == .kubeadm && config.part.nodesStatedAt == nil
        && !contradicts(config, list: list)
    }
  }

  /// Returns whether a config has another endpoint, another node or another etcd than the list.
  private static func contradicts(_ config: Document, list: Document) -> Bool {
    if Set([config, list].compactMap(\.endpointHost)).count > 1 { return true }

    let listedNodes = HostTable(list.part.nodes.flatMap(\.hosts))
    let hasAddresses = list.part.nodes.contains { $0.address != nil }
    let areNodesListed = config.part.nodes.allSatisfy { node in
      // Names such as `m1` recur in many clusters, so the address decides if both sides have one.
      if let address = node.address, hasAddresses { return listedNodes.contains(address.value) }
      return listedNodes.contains(node.name)
    }
    return !areNodesListed || hasAnotherEtcd(config.part, than: list)
  }

  private static func hasAnotherEtcd(_ config: ClusterFragment, than list: Document) -> Bool {
    guard let own = config.topology?.value, let listed = list.part.topology?.value else {
      return false
    }

    // kubeadm calls etcd external if it does not manage it, even on the control-plane nodes.
    let endpoints = (config.endpointList?.value ?? []).map { HostName.addressKey($0.value) }
    let hosts = (list.part.nodes + list.part.etcdHosts).flatMap(\.hosts)
    if endpoints.contains(where: HostTable(hosts).contains) { return false }

    let areOtherAddresses =
      endpoints.contains { IPAddress.parse($0) != nil }
      && hosts.contains { IPAddress.parse($0) != nil }
    return own != listed || areOtherAddresses
  }
}
