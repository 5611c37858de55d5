internal import ClusterModel
internal import Syntax

/// Links per-machine files to the haplan spec that lists their machines.
enum SpecMachinesRule: LinkRule {
  static let name = AssemblyRule.specMachines
  static let strength = LinkStrength.sharedHost

  static func links(in index: CandidateIndex) -> [Link] {
    index.listsWithSameMachines.sorted { $0.key < $1.key }.compactMap { source, lists in
      index[lists[0]][0].part.format == .haplan ? Link(source: source, targets: lists) : nil
    }
  }
}

/// Links per-machine files, such as those that Ansible fetches, to the description that lists their
/// machines or, failing that, their etcd hosts or their endpoint.
enum NodeFilesRule: LinkRule {
  static let name = AssemblyRule.nodeFiles
  static let strength = LinkStrength.sharedHost

  static func links(in index: CandidateIndex) -> [Link] {
    index.withKnownMachines.compactMap { source in
      let isConfigWithFiles = index[source].count > 1 && index[source][0].isPartialKubeadmConfig
      guard isConfigWithFiles || areNodeFiles(index[source]) else { return nil }
      if let lists = index.listsWithSameMachines[source] {
        return Link(source: source, targets: lists)
      }

      let referenced =
        isConfigWithFiles
        ? listsWithBackends(of: source, in: index) : listsWithHosts(of: source, in: index)
      return Link(
        source: source,
        targets: referenced.filter { index.overlap(of: source, with: $0) != .contradiction })
    }
  }

  /// Returns the lists of nodes that the load balancers beside a kubeadm config route to.
  private static func listsWithBackends(of source: Int, in index: CandidateIndex) -> [Int] {
    let backends = index[source].flatMap { MemberLists($0).backends }
    return index.clustersByHost.matching(backends.filter { IPAddress.parse($0) != nil }).filter {
      index[$0][0].mayListNodes(of: index[source][0])
    }
  }

  /// Returns the descriptions that have the endpoint or the etcd hosts of per-machine files.
  private static func listsWithHosts(of source: Int, in index: CandidateIndex) -> [Int] {
    guard index[source].contains(where: { $0.part.endpoint != nil || $0.configures(.etcd) }) else {
      return []
    }

    let hosts = index[source].flatMap {
      $0.part.endpoint == nil ? MemberLists($0).voters : $0.hosts
    }
    return index.clustersByHost.matching(hosts).filter { target in
      index[target].contains { $0.part.isWhole && !$0.part.nodes.isEmpty }
    }
  }

  private static func areNodeFiles(_ documents: [Document]) -> Bool {
    documents.consistsOf { !$0.part.isWhole && !$0.part.isLive && $0.root != nil && !$0.isPage }
      && !documents.areLoadBalancers && !documents.areEtcdMembers && !documents.areGenericConfigs
  }
}

extension CandidateIndex {
  /// Returns the lists other than specs that have a candidate's machines.
  func inventories(sharingMachinesWith source: Int) -> [Int] {
    (listsWithSameMachines[source] ?? []).filter { self[$0][0].part.format != .haplan }
  }

  /// Returns the closest lists that have the machines of each group of per-machine files.
  func findListsWithSameMachines() -> [Int: [Int]] {
    let sources = withKnownMachines.filter { source in
      self[source].contains { $0.machine != nil }
        && self[source].allSatisfy {
          (!$0.part.isWhole || $0.isPartialKubeadmConfig) && !$0.part.isLive && $0.root != nil
            && !$0.isPage
        }
    }
    let lists = sources.isEmpty ? [] : regular.filter { self[$0][0].listsMachines }
    guard !lists.isEmpty else { return [:] }

    var listsByHost: [String: [Int]] = [:]
    for list in lists {
      for key in Set(machines(of: list).keys) { listsByHost[key, default: []].append(list) }
    }
    let neighborhood = Neighborhood(lists.map { self[$0][0] })

    var result: [Int: [Int]] = [:]
    for source in sources {
      let sharing = listsByHost.matching(machines(of: source).keys)
      let near = neighborhood.indices(near: self[source][0].clusterDirectory).map { lists[$0] }
      result[source] = closest(of: sharing, to: source, near: Set(near))
    }
    return result
  }

  /// Returns the lists with the best evidence, and among those the nearest; `nil` if none fits. Names such as
  /// `m1` recur in many clusters, so they count only if the files are near the list.
  private func closest(of lists: [Int], to source: Int, near: Set<Int>) -> [Int]? {
    let documents = self[source]
    let directory = documents[0].clusterDirectory
    let considered =
      lists.filter(near.contains) + lists.filter { !near.contains($0) }.prefix(HostIndex.limit)
    let fitting = considered.filter { list in
      guard !documents[0].part.isWhole || self[list][0].mayListNodes(of: documents[0]),
        !documents.areInAnotherEnvironment(than: self[list]),
        !ClusterKind.differ(documents, self[list])
      else { return false }

      let overlap = overlap(of: source, with: list)
      let isNear = near.contains(list) || self[list][0].isBesideCollection(directory)
      return overlap == .addresses || overlap == .names && isNear
    }

    let best = fitting.best { overlap(of: source, with: $0) }
      .best { candidates[source].closeness(to: candidates[$0]) }
    return best.isEmpty ? nil : best.sorted()
  }
}

extension Document {
  /// Whether the document describes a whole cluster, and names at least one of its machines.
  fileprivate var listsMachines: Bool {
    part.isWhole && !isPage && part.format != .kind && !(part.nodes.isEmpty && part.members.isEmpty)
  }

  /// Returns whether this is a complete list of nodes that may be the cluster of a kubeadm config.
  fileprivate func mayListNodes(of config: Document) -> Bool {
    let endpoints = [self, config].compactMap(\.endpointHost)
    return listsAllNodes && Set(endpoints).count < 2
  }

  /// Returns whether a directory such as `nodes` is beside the document's own, which names no environment.
  fileprivate func isBesideCollection(_ other: String) -> Bool {
    let name = PathName.base(other)
    return (PathClassifier.isMachineCollection(name) || PathClassifier.isLayoutDirectory(name))
      && Environment.all(in: PathName.base(directory)).isEmpty
      && PathName.directory(of: other) == PathName.directory(of: directory)
  }
}
