internal import ClusterModel
internal import Syntax

/// Links the kubeadm configs in copies of the nodes' file systems to the other files in those copies.
enum NodeTreeRule: LinkRule {
  static let name = AssemblyRule.nodeTree
  static let strength = LinkStrength.containment

  static func links(in index: CandidateIndex) -> [Link] {
    let sources = index.withKnownMachines.filter { index.candidates[$0].kind == .nodeTree }
    guard !sources.isEmpty else { return [] }
    let regular = index.table(index.regular) { PathName.ancestorDirectories(from: $0.directory) }
    let configs = index.table(sources) { PathName.ancestorDirectories(from: $0.directory) }
    return sources.map { source in
      let trees = index[source].compactMap { MachineDirectories.home(of: $0).machine }
      let targets = regular.matching(trees)
      return Link(
        source: source,
        targets: targets.isEmpty ? configs.matching(trees).filter { $0 < source } : targets)
    }
  }

  static func adapt(_ source: [Document]) -> [Document] { source }
}

/// Supersedes a list of machines by another list that has the same names and addresses and at
/// least the same details. Different environments may reuse both on separate networks.
enum SameMachinesRule: LinkRule {
  static let name = AssemblyRule.sameMachines
  static let strength = LinkStrength.containment
  static let effect = LinkEffect.supersede

  static func links(in index: CandidateIndex) -> [Link] {
    // The most detailed lists come first, and those that a script writes come last.
    let lists = index.regular.filter { isList(index[$0]) }.map { candidate in
      let details = details(index[candidate][0].part)
      let rank = index[candidate][0].isScript ? Int.max : details.count(where: \.isEmpty)
      return (rank: rank, candidate: candidate, details: details)
    }.sorted { ($0.rank, $0.candidate) < ($1.rank, $1.candidate) }
    var originals: [[String]: [(candidate: Int, details: [[String]])]] = [:]
    var links: [Link] = []
    for (_, candidate, details) in lists {
      let document = index[candidate][0]
      // Lists in different directories may apply different settings to the same machines.
      let endpoint = document.part.endpoint?.value ?? ""
      let directory = document.part.flagSets.isEmpty ? "" : document.directory
      let context = document.isScript ? "" : "\(directory) \(endpoint)"
      let nodes = document.part.nodes.map {
        "\(HostName.shortName($0.name)) \(HostName.addressKey($0.address?.value ?? ""))"
      }.sorted()
      let original = originals[[context] + nodes]?.first { other in
        zip(details, other.details).allSatisfy { $0.isEmpty || $0 == $1 }
          && !PathClassifier.areInOtherEnvironments(document.path, index[other.candidate][0].path)
      }
      if let original {
        links.append(Link(source: candidate, targets: [original.candidate]))
        continue
      }
      for context in Set([context, " \(endpoint)", ""]) {
        originals[[context] + nodes, default: []].append((candidate, details))
      }
    }
    return links
  }

  private static func isList(_ documents: [Document]) -> Bool {
    guard documents.count == 1, documents[0].root != nil else { return false }
    let (format, nodes) = (documents[0].part.format, documents[0].part.nodes)
    return (format.has(.listsHosts) || documents[0].isScriptList) && !nodes.isEmpty
      && nodes.allSatisfy { $0.address != nil }
  }

  /// Returns the etcd members, the load balancers, the etcd topology and the failure domains.
  private static func details(_ part: ClusterFragment) -> [[String]] {
    [
      part.members.map { $0.node?.value ?? $0.name?.value ?? "" }.sorted(),
      part.balancers.filter { $0.kind != .nodeLocal }.map(\.name).sorted(),
      part.topology.map { ["\($0.value)"] } ?? [],
      part.nodes.map(\.domains.traits).filter { !$0.isEmpty }.sorted(),
    ]
  }
}

/// Supersedes `units/v1.30` by `units/v1.31` if the older one names no additional hosts.
enum OlderVersionRule: LinkRule {
  static let name = AssemblyRule.olderVersion
  static let strength = LinkStrength.containment
  static let effect = LinkEffect.supersede

  private struct Release {
    let candidate: Int
    let version: KubernetesVersion
    let parent: String
    let names: Set<String>
  }

  static func links(in index: CandidateIndex) -> [Link] {
    let releases = index.withKnownMachines.compactMap { release($0, index[$0]) }
    return Dictionary(grouping: releases, by: \.parent).values.flatMap { siblings -> [Link] in
      guard Set(siblings.map(\.version)).count == siblings.count,
        let newest = siblings.max(by: { $0.version < $1.version })
      else { return [] }
      return siblings.filter { $0.version != newest.version && $0.names.isSubset(of: newest.names) }
        .map { Link(source: $0.candidate, targets: [newest.candidate]) }
    }.sorted { $0.source < $1.source }
  }

  private static func release(_ candidate: Int, _ documents: [Document]) -> Release? {
    guard documents.consistsOf({ $0.root != nil && $0.part.format != .haplan && !$0.part.isLive })
    else { return nil }
    let common = PathName.common(documents.map(\.directory))
    for directory in PathName.ancestorDirectories(from: common).prefix(while: {
      $0 != documents[0].root
    }) {
      guard let version = KubernetesVersion.parse(PathName.base(directory)) else { continue }
      return Release(
        candidate: candidate, version: version, parent: PathName.directory(of: directory) ?? ".",
        names: Set(documents.flatMap(\.statedHosts) + documents.compactMap(\.part.name?.value)))
    }
    return nil
  }
}

/// Links command outputs that were passed by name to the only one among them that lists nodes,
/// such as `etcdctl endpoint status` to `kubectl get nodes`.
enum CommandOutputsRule: LinkRule {
  static let name = AssemblyRule.commandOutputs
  static let strength = LinkStrength.containment

  static func links(in index: CandidateIndex) -> [Link] {
    let outputs = index.candidates.indices.filter { candidate in
      index.candidates[candidate].kind == .explicit
        && index[candidate].allSatisfy { $0.part.isLive || $0.part.explicitMachine != nil }
    }
    let nodeLists = outputs.filter { index[$0].contains { !$0.part.nodes.isEmpty } }
    guard nodeLists.count == 1 else { return [] }
    let known = addresses(in: index[nodeLists[0]])
    // Addresses on the same kind of network with none in common belong to different clusters.
    return outputs.filter { output in
      !addresses(in: index[output]).contains { known[$0.key]?.isDisjoint(with: $0.value) == true }
    }.map { Link(source: $0, targets: nodeLists) }
  }

  static func adapt(_ source: [Document]) -> [Document] { source }

  private static func addresses(in documents: [Document]) -> [MemberLists.Network: Set<String>] {
    Dictionary(grouping: documents.flatMap(\.hosts), by: MemberLists.Network.init)
      .mapValues(Set.init).filter { $0.key != .names }
  }
}

/// Links command output and load balancers to the cluster that the same file describes.
enum SameFileRule: LinkRule {
  static let name = AssemblyRule.sameFile
  static let strength = LinkStrength.containment

  static func links(in index: CandidateIndex) -> [Link] {
    let sources = index.candidates.indices.filter { candidate in
      index.candidates[candidate].kind == .explicit
        && index[candidate].contains { $0.part.isLive || !$0.part.balancers.isEmpty }
    }
    guard !sources.isEmpty else { return [] }
    let byPath = Dictionary(grouping: index.withKnownMachines) { index.candidates[$0].path }
    return sources.map { Link(source: $0, targets: byPath[index.candidates[$0].path] ?? []) }
  }

  static func adapt(_ source: [Document]) -> [Document] {
    MachineAssignment.assign(source, fallback: PathName.stem(source[0].path))
  }
}
