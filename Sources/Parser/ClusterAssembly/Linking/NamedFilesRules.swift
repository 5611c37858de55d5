internal import ClusterModel
internal import Syntax

/// Links a file that was passed by name to the cluster that lists its machine's address, its etcd members
/// or its backends.
enum NamedFilesRule: LinkRule {
  static let name = AssemblyRule.namedFiles
  static let strength = LinkStrength.sharedHost

  static func links(in index: CandidateIndex) -> [Link] {
    index.named.map { source in
      let own = index.clustersByHost.matching(index[source].ownAddresses)
      return Link(
        source: source,
        targets: own.isEmpty ? index.clustersByHost.matching(index[source].addresses) : own)
    }
  }

  static func allows(_ source: [Document], joining target: [Document]) -> Bool {
    !source.areAnotherVersion(of: target)
  }

  static func adapt(_ source: [Document]) -> [Document] {
    MachineAssignment.assign(source, fallback: PathName.stem(source[0].path))
  }
}

/// Unites files that were passed by name if one configures a machine whose address the other has.
enum NamedPeersRule: LinkRule {
  static let name = AssemblyRule.namedPeers
  static let strength = LinkStrength.sharedHost
  static let effect = LinkEffect.unite

  static func links(in index: CandidateIndex) -> [Link] {
    let byAddress = HostIndex(index.named) { index[$0].ownAddresses }
    return index.named.flatMap { source in
      byAddress.matching(index[source].addresses).map { Link(source: source, targets: [$0]) }
    }
  }

  static func allows(_ source: [Document], joining target: [Document]) -> Bool {
    !source.areAnotherVersion(of: target) && !target.contains(where: \.part.isWhole)
  }
}

extension CandidateIndex {
  /// The candidates of stored files that were passed by name.
  fileprivate var named: [Int] {
    candidates.indices.filter {
      candidates[$0].kind == .explicit && !self[$0].contains { $0.isFresh || $0.isPage }
    }
  }
}

extension [Document] {
  /// The IP addresses of the machines that the documents configure or list as nodes.
  fileprivate var ownAddresses: [String] {
    let all =
      compactMap(\.part.machineHint) + flatMap(\.ownAddresses)
      + flatMap(\.part.nodes).flatMap(\.addresses)
    return all.map(\.value).filter(Self.identifiesMachine)
  }

  fileprivate var addresses: [String] {
    ownAddresses + flatMap(\.statedHosts).filter(Self.identifiesMachine)
  }

  /// Names such as `m1` recur in many clusters, so only addresses count.
  private static func identifiesMachine(_ host: String) -> Bool {
    IPAddress.parse(host)?.isLoopback == false
  }

  /// Returns whether both sides configure one component on one machine, or both are lists of nodes.
  fileprivate func areAnotherVersion(of others: [Document]) -> Bool {
    !subjects.isDisjoint(with: others.subjects)
  }

  /// The things that a cluster has only once: its node list, and each component on each machine.
  var subjects: Set<[String]> {
    Set(
      map(\.part).flatMap { part -> [[String]] in
        if part.isLive, part.nodesStatedAt != nil { return [["nodes"]] }
        return part.machineHint.map { machine in part.roles.map { [machine.value, $0] } } ?? []
      })
  }
}
