internal import ClusterModel
internal import Syntax

/// Groups the files that were passed by name as a scan would, if their directory held nothing else.
///
/// This only unites files. One that a scan would ignore is still checked, because the user named it.
struct NamedDirectory {
  /// The groups that span several files.
  private var groups: [Candidate] = []

  init(_ documents: [Document], currentDirectory: String) {
    let named = documents.filter(Self.isNamedFile)
    guard Set(named.map(\.file)).count > 1, named.contains(where: { $0.part.format != .haplan })
    else { return }

    let selection = SourceSelection(scanning: named, in: PathName.common(named.map(\.directory)))
    let partition = Partition(selection.kept, currentDirectory: currentDirectory)
    groups = Resolver(partition.candidates, currentDirectory: currentDirectory)
      .resolved.filter { Set($0.documents.map(\.file)).count > 1 }
  }

  private static func isNamedFile(_ document: Document) -> Bool {
    let part = document.part
    // A scan does not read a Talos patch, which would pass for another node.
    let isTalosPatch = part.format == .talos && part.endpoint == nil && part.machineHint == nil
    return document.root == nil && !document.isFresh && document.host == nil && !document.isPage
      && !isTalosPatch
  }

  /// Returns the candidates, with each group in place of those that it consists of.
  func uniting(_ candidates: [Candidate]) -> [Candidate] {
    guard !groups.isEmpty else { return candidates }

    var owners: [Span: [Int]] = [:]
    for index in candidates.indices {
      for anchor in candidates[index].anchors { owners[anchor, default: []].append(index) }
    }

    var replaced: Set<Int> = []
    var united: [Candidate] = []
    for group in groups {
      let anchors = group.anchors
      let indices = Set(anchors.flatMap { owners[$0] ?? [] })
      let parts = indices.sorted().map { candidates[$0] }
      guard Set(parts.flatMap(\.anchors)) == anchors, !Self.areVersions(parts),
        !Self.areFromSeveralClusters(parts)
      else { continue }
      replaced.formUnion(indices)
      united.append(Self.named(group, replacing: parts))
    }
    return candidates.indices.filter { !replaced.contains($0) }.map { candidates[$0] } + united
  }

  /// Returns whether all parts configure the same things, as the files before and after a change do.
  private static func areVersions(_ parts: [Candidate]) -> Bool {
    let subjects = Set(parts.map(\.documents.subjects))
    return parts.count > 1 && subjects.count == 1 && subjects != [[]]
  }

  /// Returns whether command outputs have no network in common. Another cluster's healthy members must not
  /// vouch for these nodes.
  private static func areFromSeveralClusters(_ parts: [Candidate]) -> Bool {
    let networks = parts.map(\.documents).filter(\.areCommandOutput).map(\.privateNetworks).filter {
      !$0.isEmpty
    }
    return networks.contains { $0.isDisjoint(with: networks[0]) }
  }

  /// Returns a group as files that were passed by name. If their content had united them already, they keep
  /// that reason and their cluster's name, which baselines and stored tables refer to.
  private static func named(_ group: Candidate, replacing parts: [Candidate]) -> Candidate {
    var result = group
    result.documents = group.documents.map { $0.found(in: nil) }
    guard parts.count == 1, let original = parts.first else { return result }

    let links = Dictionary(original.documents.map { ($0.part.anchor, $0.link) }) { first, _ in first
    }
    for (index, document) in group.documents.enumerated() {
      result.documents[index].link = links[document.part.anchor] ?? document.link
    }
    result.name = original.name
    result.path = original.path
    return result
  }
}

extension Candidate {
  /// The locations that identify the documents.
  fileprivate var anchors: Set<Span> { Set(documents.map(\.part.anchor)) }
}
