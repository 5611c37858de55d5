internal import ClusterModel
internal import Syntax

/// Links per-machine files to the haplan spec that lists all of their machines, by name or address.
///
/// Names such as `m1` recur in many clusters. They count only if the files are near the spec, or in
/// a directory such as `nodes`, and if no address contradicts them.
enum SpecMachinesRule: LinkRule {
  static let name = AssemblyRule.specMachines
  static let strength = LinkStrength.sharedHost

  static func links(in index: CandidateIndex) -> [Link] {
    let specs = index.withKnownMachines.filter { index[$0].first?.part.format == .haplan }
    guard !specs.isEmpty else { return [] }
    let sources = index.withKnownMachines.filter { index[$0].consistsOf(isMachineFile) }
    guard !sources.isEmpty else { return [] }
    let byMachine = index.table(specs, keys: machines)
    let neighborhood = Neighborhood(specs.map { index[$0][0] })
    return sources.map { source in
      let documents = index[source]
      let directory = documents[0].clusterDirectory
      let near = Set(neighborhood.indices(near: directory).map { specs[$0] })
      let isCollection = PathClassifier.isMachineCollection(PathName.base(directory))
      let parent = PathName.directory(of: directory) ?? "."
      let targets = byMachine.matching(documents.flatMap(identities)).filter { target in
        let spec = index[target][0]
        let listed = machines(of: spec)
        let isClose =
          near.contains(target) || isCollection && spec.clusterParent == parent
          || PathClassifier.isLayoutDirectory(PathName.base(directory))
            && spec.clusterParent == parent
        return documents.allSatisfy { document in
          let shared = listed.intersection(identities(of: document))
          return shared.contains(where: isAddress) || isClose && !shared.isEmpty
        }
      }
      return Link(source: source, targets: targets)
    }
  }

  static func allows(_ source: [Document], joining target: [Document]) -> Bool {
    let own = Set(source.flatMap(\.statedHosts).filter(isAddress))
    let listed = Set(target[0].statedHosts.filter(isAddress))
    // A spec that has only a VIP cannot contradict the addresses of nodes.
    let hasAddresses = target[0].part.nodes.flatMap(\.addresses).contains { isAddress($0.value) }
    let environments = [source, target].map {
      PathClassifier.environments(in: $0[0].relativeDirectory)
    }
    // Wrong backends do not make a load balancer that the spec names part of another cluster.
    let isOwnBalancer =
      source.areLoadBalancers && target.areAbove(source)
      && !source.areInAnotherNetwork(than: target)
    return (own.isEmpty || !hasAddresses || isOwnBalancer || !own.isDisjoint(with: listed))
      && (environments.contains(where: \.isEmpty)
        || !environments[0].isDisjoint(with: environments[1]))
  }

  private static func isAddress(_ host: String) -> Bool { IPAddress.parse(host) != nil }

  private static func isMachineFile(_ document: Document) -> Bool {
    document.part.isPerMachine && !document.part.isLive && document.root != nil && !document.isPage
  }

  /// Returns the name and the address of the machine that a file configures.
  private static func identities(of document: Document) -> [String] {
    [document.machine, document.machineHintName].compactMap { $0?.inLowercase }
  }

  /// Returns the names and addresses that a spec gives its machines.
  private static func machines(of spec: Document) -> Set<String> {
    let part = spec.part
    guard part.format == .haplan else { return [] }
    let nodes = (part.nodes + part.etcdHosts).filter { !$0.hasGeneratedName }
    var names = nodes.flatMap { [$0.name] + $0.addresses.map(\.value) }
    names += part.balancers.flatMap { [$0.name, $0.address?.value].compactMap(\.self) }
    names += part.members.flatMap { [$0.name?.value, $0.node?.value].compactMap(\.self) }
    return Set(names.map { $0.inLowercase })
  }
}

extension Document {
  /// The directory above the document's, unless that one is named after an environment.
  fileprivate var clusterParent: String? {
    let name = PathName.base(directory)
    return PathClassifier.environments(in: name).isEmpty
      ? PathName.directory(of: directory) ?? "." : nil
  }
}
