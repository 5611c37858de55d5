internal import ClusterModel
internal import Syntax

/// Shares the configs that Ansible roles write among the inventories of the same project, provided
/// that they name no machine.
enum AnsibleRoleRule: LinkRule {
  static let name = AssemblyRule.ansibleRole
  static let strength = LinkStrength.layout

  static func links(in index: CandidateIndex) -> [Link] {
    let inventories = index.regular.filter { candidate in
      index[candidate].contains { $0.part.format == .ansibleInventory && $0.root != nil }
    }
    guard !inventories.isEmpty else { return [] }
    var byProject: [String: [Int]] = [:]
    for inventory in inventories {
      for directory in PathName.ancestorDirectories(
        from: PathName.common(index[inventory].map(\.directory)))
      {
        byProject[directory, default: []].append(inventory)
      }
    }
    return index.withKnownMachines.compactMap { source in
      guard let project = PathClassifier.ansibleProject(of: index[source][0].directory),
        index[source].allSatisfy(appliesToAllNodes)
      else { return nil }
      return Link(source: source, targets: byProject[project] ?? [], sharing: .whole)
    }
  }

  static func adapt(_ source: [Document]) -> [Document] {
    source.map { document in
      var document = document
      document.isMachineGuessed = true
      return document
    }
  }

  private static func appliesToAllNodes(_ document: Document) -> Bool {
    let part = document.part
    guard document.root != nil, !document.isPage, part.nodes.isEmpty, part.members.isEmpty,
      part.nodesStatedAt == nil
    else { return false }
    return part.format == .kubeadm && part.balancers.isEmpty
      || part.flagSets.isEmpty && document.statedHosts.isEmpty
  }
}

/// Links a load balancer to the cluster with the most similar path, such as `haproxy/prod` to
/// `kubeadm/prod`, if that cluster names no machines to compare the backends with.
enum SimilarPathRule: LinkRule {
  static let name = AssemblyRule.similarPath
  static let strength = LinkStrength.layout
  static let effect = LinkEffect.attachIfOnly

  static func links(in index: CandidateIndex) -> [Link] {
    let sources = index.withKnownMachines.filter { index[$0].areLoadBalancers }
    guard !sources.isEmpty else { return [] }
    let clusters = index.withKnownMachines.filter {
      index[$0].nameNoMachines && !isLocalOnly(index[$0])
    }
    let byName = index.table(clusters, keys: pathNames)
    return sources.map { source in
      var scores: [Int: Int] = [:]
      for name in Set(index[source].flatMap(pathNames)) {
        for cluster in byName[name] ?? [] { scores[cluster, default: 0] += 1 }
      }
      let best = scores.values.max()
      return Link(source: source, targets: scores.filter { $0.value == best }.keys.sorted())
    }
  }

  private static func pathNames(_ document: Document) -> [String] {
    document.relativeDirectory.fields(at: "/").map(String.init).filter { $0 != "." }
      + [PathName.stem(document.path)]
  }
}

/// Links configs that name none of their machines to the only cluster nearby.
enum OnlyClusterRule: LinkRule {
  static let name = AssemblyRule.onlyCluster
  static let strength = LinkStrength.onlyCandidate

  static func links(in index: CandidateIndex) -> [Link] {
    linksToNearbyClusters(
      from: index.withKnownMachines.filter { isAccessory(index[$0]) }, in: index)
  }

  static func allows(_ source: [Document], joining target: [Document]) -> Bool {
    if source.areLoadBalancers { return canBeEndpoint(source, target) }
    if source.areEtcdTemplate, !target.contains(where: { $0.part.roles.contains("etcd") }) {
      return true
    }
    return applyToAllNodes(source, of: target)
      || source.allSatisfy { CommonFiles.isShared($0, among: target) == true }
  }

  /// A VIP or a cloud load balancer names no backends. It can be the cluster's endpoint unless
  /// that endpoint is another IP address.
  private static func canBeEndpoint(_ source: [Document], _ target: [Document]) -> Bool {
    let endpoints = target.compactMap { $0.part.endpoint.flatMap { HostPort.parse($0.value) } }
    return endpoints.allSatisfy { IPAddress.parse($0.host) == nil }
      && source.allSatisfy { document in
        document.part.balancers.allSatisfy { $0.kind == .kubeVIP || $0.kind == .keepalived }
          || document.part.format == .terraform
            && target.allSatisfy { shareTopLevelDirectory($0, document) }
      }
  }

  /// Whether two documents are in the same top-level directory of the scan, or one is above the other.
  private static func shareTopLevelDirectory(_ one: Document, _ other: Document) -> Bool {
    let common = PathName.common([one.directory, other.directory])
    return [one.directory, other.directory].contains(common) || common != (other.root ?? common)
  }

  /// Whether configs are meant for every listed node: they are in a role, or below the node list.
  private static func applyToAllNodes(_ source: [Document], of target: [Document]) -> Bool {
    target.contains { $0.part.nodesStatedAt != nil && !$0.part.nodes.isEmpty }
      && source.allSatisfy { MemberLists($0).voters.isEmpty }
      && !MachineAssignment.spansMultipleMachines(source)
      && (source.allSatisfy { PathClassifier.isInRole($0.directory) } || target.areAbove(source))
  }
}

/// Links the only unplaced load balancer to the only cluster nearby, if that cluster names no
/// machines to compare the backends with.
enum OnlyLoadBalancerRule: LinkRule {
  static let name = AssemblyRule.onlyLoadBalancer
  static let strength = LinkStrength.onlyCandidate
  static let effect = LinkEffect.attachIfOnly

  static func links(in index: CandidateIndex) -> [Link] {
    linksToNearbyClusters(
      from: index.withKnownMachines.filter { index[$0].areLoadBalancers }, in: index)
  }

  static func allows(_ source: [Document], joining target: [Document]) -> Bool {
    target.nameNoMachines
  }
}

/// Whether documents only make sense as an addition to a cluster.
private func isAccessory(_ documents: [Document]) -> Bool {
  documents.areLoadBalancers || documents.areGenericConfigs || documents.areEtcdTemplate
}

/// Whether documents describe a kind cluster, which uses no other config.
private func isLocalOnly(_ documents: [Document]) -> Bool {
  documents.allSatisfy { $0.part.format == .kind }
}

private func linksToNearbyClusters(from sources: [Int], in index: CandidateIndex) -> [Link] {
  guard !sources.isEmpty else { return [] }
  let clusters = index.withKnownMachines.filter {
    !isAccessory(index[$0]) && !isLocalOnly(index[$0])
  }
  let neighborhood = Neighborhood(clusters.map { index[$0][0] })
  return sources.map { source in
    let near = neighborhood.indices(near: PathName.common(index[source].map(\.directory)))
    return Link(source: source, targets: near.map { clusters[$0] })
  }
}
