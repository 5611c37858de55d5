internal import ClusterModel
internal import Syntax

/// Gives each candidate a unique name.
enum ClusterNames {
  /// Returns each candidate's name, and the one that stored tables may have if it differs.
  /// `checkouts` are the names of the directories that hold the input's checkouts.
  static func of(_ candidates: [Candidate], checkouts: Set<String>) -> [(
    name: ClusterName, former: ClusterName?
  )] {
    let own = candidates.map { name(of: $0) }
    let earlier = candidates.map { name(of: $0, isFormer: true) }
    let names = unique(own, candidates)
    let former = earlier == own ? names : unique(earlier, candidates)
    return candidates.indices.map { index in
      var name = names[index]
      let isStated = candidates[index].documents.contains {
        $0.link == .declared || $0.part.name?.value == name.own
      }
      name.isOfCheckout = !isStated && checkouts.contains(name.own)
      return (name, name.text == former[index].text ? nil : former[index])
    }
  }

  private static func name(of candidate: Candidate, isFormer: Bool = false) -> String {
    let documents = candidate.documents
    if documents[0].link == .declared { return candidate.name }
    if let context = documents.first(where: { $0.path == candidate.path })?.context {
      return context
    }
    let stated = documents.firstResult { document in
      isFormer && document.part.stated.formerName != nil ? nil : document.part.name?.value
    }
    if let stated { return stated }
    if !isFormer, let directory = ownDirectory(of: candidate) { return directory }

    if documents[0].part.format == .talos, documents[0].part.isWhole, !isFormer {
      return directoryOfPatches(candidate.path)
    }

    let isGeneric =
      PathClassifier.isMachineCollection(candidate.name)
      || documents[0].part.format == .terraform && PathClassifier.isLayoutDirectory(candidate.name)
    guard isGeneric, !isFormer else { return candidate.name }
    return PathClassifier.environmentDirectory(ofFile: candidate.path) ?? candidate.name
  }

  /// Returns the name for a cluster of Talos patches, whose path is that of its first node's patch.
  private static func directoryOfPatches(_ path: String) -> String {
    let components: [String] = path.fields(at: "/").dropLast().map(String.init)
    let directories = components.filter { $0 != "." && $0 != ".." }
    let outer = directories.prefix { $0 != "patches" && $0 != "nodes" }
    let root = (outer + [PathName.base(path)]).joined(separator: "/")
    return PathClassifier.environmentDirectory(ofFile: root) ?? outer.last ?? "talos"
  }

  /// Returns the subdirectory with all of a cluster's files, if it stands for the cluster rather than for a
  /// machine, as in `clusters/dev/config.yaml`.
  private static func ownDirectory(of candidate: Candidate) -> String? {
    let directory = PathName.common(candidate.documents.map(\.directory))
    guard PathName.directory(of: directory) == candidate.path,
      PathClassifier.isClusterCollection(candidate.name)
    else { return nil }

    let name = PathName.base(directory)
    let isMachine = PathClassifier.isNumberedNode(name) || PathClassifier.isComponentDirectory(name)
    return isMachine ? nil : name
  }

  private static func unique(_ names: [String], _ candidates: [Candidate]) -> [ClusterName] {
    let counts = Dictionary(names.map { ($0, 1) }, uniquingKeysWith: +)
    var seen: [String: Int] = [:]
    return zip(names, candidates).map { own, candidate in
      var name = ClusterName(own)
      if counts[own, default: 0] > 1 { name.path = candidate.path }
      seen[name.text, default: 0] += 1
      name.number = seen[name.text, default: 1]
      return name
    }
  }
}
