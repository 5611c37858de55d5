internal import ClusterModel
internal import Syntax

/// Supersedes a list of hosts by a nearby description of the same control-plane nodes, such as the
/// inventory that only prepares the machines for k0sctl. The list must add nothing of its own.
enum SameHostsRule: LinkRule {
  static let name = AssemblyRule.sameHosts
  static let strength = LinkStrength.sharedHost
  static let effect = LinkEffect.supersede

  static func links(in index: CandidateIndex) -> [Link] {
    func hasOnlyNames(_ candidate: Int) -> Bool {
      index[candidate][0].part.nodes.allSatisfy { ($0.address?.value ?? $0.name) == $0.name }
    }
    guard index.regular.contains(where: { index[$0].count == 1 && isPlainList(index[$0][0]) })
    else { return [] }
    let byName = links(in: index, matching: names).filter {
      index[$0.source][0].part.stated.isDescription && hasOnlyNames($0.source)
        && !$0.targets.contains(where: hasOnlyNames)
    }
    return (links(in: index, matching: addresses) + byName).sorted { $0.source < $1.source }
  }

  private static func links(in index: CandidateIndex, matching hosts: (Document) -> Set<String>)
    -> [Link]
  {
    let described = index.regular.filter {
      index[$0][0].root != nil && !hosts(index[$0][0]).isEmpty
    }
    let groups = Dictionary(grouping: described) {
      Set(hosts(index[$0][0]).map(HostName.shortName))
    }.values
    return groups.filter { $0.count > 1 }.flatMap { group -> [Link] in
      let sources = group.filter { index[$0].count == 1 && isPlainList(index[$0][0]) }
      guard !sources.isEmpty else { return [] }
      let neighborhood = Neighborhood(group.map { index[$0][0] })
      return sources.compactMap { source in
        let near = neighborhood.indices(near: index[source][0].directory).map { group[$0] }
        let better = near.filter { other in
          let (own, others) = (index[source][0], index[other][0])
          // Two inventories may use the same aliases for different machines.
          guard others.part.nodes.allSatisfy({ $0.address != nil }),
            hosts(own).allSatisfy(HostTable(hosts(others)).contains)
          else { return false }
          return !isPlainList(others)
            || (own.locatesEtcd ? 0 : 1, source) > (others.locatesEtcd ? 0 : 1, other)
        }
        return better.first.map { Link(source: source, targets: [$0]) }
      }
    }
  }

  static func allows(_ source: [Document], joining target: [Document]) -> Bool {
    func members(_ document: Document) -> Int {
      document.part.members.isEmpty ? document.part.nodes.count : document.part.members.count
    }
    let topologies = [source[0], target[0]].compactMap(\.part.topology?.value)
    let isGuessed = source[0].part.stated.guesses.contains {
      if case .etcdTopology = $0.value { true } else { false }
    }
    let contradicts = source[0].part.stated.isDescription && !isGuessed && Set(topologies).count > 1
    return source.count == 1 && !contradicts
      && (source[0].part.members.isEmpty || members(source[0]) == members(target[0]))
  }

  /// Returns the addresses of all control-plane nodes, or none if any is unknown.
  private static func addresses(_ document: Document) -> Set<String> {
    let nodes = document.part.nodes
    guard document.part.isWhole, document.part.nodesStatedAt != nil else { return [] }
    // Without `ansible_host`, Ansible connects to the host's name.
    let usesNames = document.part.format == .ansibleInventory
    let hosts = nodes.compactMap { $0.address?.value ?? (usesNames ? $0.name : nil) }
    let addresses = Set(hosts.filter { !IPAddress.isLoopback($0) })
    return addresses.count == nodes.count ? addresses : []
  }

  /// Returns the names of all control-plane nodes, or none if the document only counts them.
  private static func names(_ document: Document) -> Set<String> {
    let nodes = document.part.nodes
    return document.part.isWhole && !nodes.contains(where: \.hasPlaceholderName)
      ? Set(nodes.map(\.name)) : []
  }

  /// Whether the document only lists hosts, with no settings and no path to the API.
  private static func isPlainList(_ document: Document) -> Bool {
    let part = document.part
    let isBareDescription =
      part.stated.isDescription && part.stated.requirements == nil && part.members.isEmpty
    return part.stated.installer == nil
      && (isBareDescription || part.format.has(.listsHosts) || part.format.has(.mayOmitMachines))
      && part.endpoint == nil && part.balancers.isEmpty && part.stated.clients.isEmpty
      && part.flagSets.allSatisfy { $0.style == .derived && $0.format != .ansibleInventory }
      && part.nodes.allSatisfy(\.domains.isEmpty)
  }
}

extension [Document] {
  /// Returns whether these load balancers use only private networks in which another candidate has
  /// no known address.
  func areInAnotherNetwork(than cluster: [Document]) -> Bool {
    guard areLoadBalancers else { return false }
    let (own, others) = (privateNetworks, cluster.privateNetworks)
    return !own.isEmpty && !others.isEmpty && own.isDisjoint(with: others)
  }

  /// The first two bytes of each private IPv4 address.
  var privateNetworks: Set<[UInt8]> {
    let hosts = flatMap(\.statedHosts).filter { MemberLists.Network(of: $0) == .inner }
    return Set(
      hosts.compactMap(IPAddress.parse).filter { $0.bytes.count == 4 }.map {
        [UInt8]($0.bytes.prefix(2))
      })
  }
}
