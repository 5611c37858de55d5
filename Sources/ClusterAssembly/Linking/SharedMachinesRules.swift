internal import ClusterModel
internal import Syntax

/// Links per-machine files to the haplan spec that lists their machines.
enum SpecMachinesRule: LinkRule {
  static let name = AssemblyRule.specMachines
  static let strength = LinkStrength.sharedHost

  static func links(in index: CandidateIndex) -> [Link] {
    index.sharedMachineLinks.filter { index[$0.targets[0]][0].part.format == .haplan }
  }
}

/// Links per-machine files, such as those that Ansible fetches, to the description that lists their
/// machines or, failing that, their etcd hosts or their endpoint.
enum NodeFilesRule: LinkRule {
  static let name = AssemblyRule.nodeFiles
  static let strength = LinkStrength.sharedHost

  static func links(in index: CandidateIndex) -> [Link] {
    let byMachine = Dictionary(index.sharedMachineLinks.map { ($0.source, $0.targets) }) {
      first, _ in first
    }
    // A kubeadm config that names no node belongs to the list that has the machines of the files beside it.
    let configs = index.sharedMachineLinks.filter { index[$0.source][0].part.isWhole }
    return configs
      + index.withKnownMachines.filter { areNodeFiles(index[$0]) }.map { source in
        let hosts = index[source].flatMap {
          $0.part.endpoint == nil ? MemberLists($0).voters : $0.hosts
        }
        let hasOwnHosts = index[source].contains { $0.part.endpoint != nil || $0.configures(.etcd) }
        let referenced = index.clustersByHost.matching(hasOwnHosts ? hosts : []).filter { target in
          index[target].contains { $0.part.isWhole && !$0.part.nodes.isEmpty }
            && index.overlap(of: source, with: target) != .contradiction
        }
        return Link(source: source, targets: byMachine[source] ?? referenced)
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
    sharedMachineLinks.first { $0.source == source }?.targets.filter {
      self[$0][0].part.format != .haplan
    } ?? []
  }

  /// Returns a link from each group of per-machine files to the closest lists that have its machines.
  ///
  /// Names such as `m1` recur in many clusters, so they count only if the files are near the list.
  func findSharedMachines() -> [Link] {
    let sources = withKnownMachines.filter { source in
      self[source].contains { $0.machine != nil }
        && self[source].allSatisfy {
          (!$0.part.isWhole || $0.isPartialKubeadmConfig) && !$0.part.isLive && $0.root != nil
            && !$0.isPage
        }
    }
    let lists = sources.isEmpty ? [] : regular.filter { self[$0][0].listsMachines }
    guard !lists.isEmpty else { return [] }

    var listsByHost: [String: [Int]] = [:]
    for list in lists {
      for key in Set(machines(of: list).keys) { listsByHost[key, default: []].append(list) }
    }
    let neighborhood = Neighborhood(lists.map { self[$0][0] })

    return sources.compactMap { source in
      let directory = self[source][0].clusterDirectory
      let near = Set(neighborhood.indices(near: directory).map { lists[$0] })
      let sharing = listsByHost.matching(machines(of: source).keys).filter {
        !self[source][0].part.isWhole || self[$0][0].mayListNodes(of: self[source][0])
      }
      let considered =
        sharing.filter(near.contains) + sharing.filter { !near.contains($0) }.prefix(Self.limit)
      let scores = considered.compactMap { list -> (list: Int, score: [Int])? in
        let overlap = overlap(of: source, with: list)
        let isNear = near.contains(list) || self[list][0].isBesideCollection(directory)
        guard overlap == .addresses || overlap == .names && isNear,
          !self[source].areInAnotherEnvironment(than: self[list]),
          !ClusterKind.differ(self[source], self[list])
        else { return nil }
        let common = PathName.common([directory, self[list][0].directory])
        return (list, [overlap == .addresses ? 1 : 0, common == "." ? 0 : common.count])
      }
      guard let best = scores.map(\.score).max(by: { $0.lexicographicallyPrecedes($1) }) else {
        return nil
      }
      return Link(source: source, targets: scores.filter { $0.score == best }.map(\.list).sorted())
    }
  }
}

extension Document {
  /// Whether the document describes a whole cluster, and names at least one of its machines.
  fileprivate var listsMachines: Bool {
    part.isWhole && !isPage && part.format != .kind && !(part.nodes.isEmpty && part.members.isEmpty)
  }

  /// Returns whether this is a complete list of nodes that may be the cluster of a kubeadm config.
  fileprivate func mayListNodes(of config: Document) -> Bool {
    let endpoints = [self, config].compactMap {
      $0.part.endpoint.map { HostName.addressKey($0.value) }
    }
    return listsAllNodes && Set(endpoints).count < 2
  }

  /// Returns whether a directory such as `nodes` is beside the document's own, which names no environment.
  fileprivate func isBesideCollection(_ other: String) -> Bool {
    let name = PathName.base(other)
    return (PathClassifier.isMachineCollection(name) || PathClassifier.isLayoutDirectory(name))
      && PathClassifier.environments(in: PathName.base(directory)).isEmpty
      && PathName.directory(of: other) == PathName.directory(of: directory)
  }
}
