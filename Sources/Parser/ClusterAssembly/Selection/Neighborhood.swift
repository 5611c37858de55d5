internal import ClusterModel
internal import Syntax

/// Finds the documents that may describe the same cluster as a given one.
///
/// Two directories are near each other if one contains the other, or if their paths diverge at a
/// directory that is named after a tool: `terraform/aws` is near `ansible/inventory`, but `north`
/// is not near `south`. Paths that name different environments are never near.
final class Neighborhood {
  /// The most documents remembered per directory or host, which keeps all lookups linear.
  private static let limit = 128

  private let documents: [Document]
  /// By directory: the documents in it or below it.
  private var documentsBySubtree: [String: [Int]] = [:]
  /// By directory: the documents in it, or below one of its layout directories.
  private var documentsByProjectDirectory: [String: [Int]] = [:]
  private var cache: [String: [Int]] = [:]
  private var environments: [String: Set<Environment>] = [:]
  private lazy var byIdentity: [String: [Int]] = {
    var index: [String: [Int]] = [:]
    for (number, document) in documents.enumerated() {
      for key in Self.identities(of: document) { Self.add(number, to: &index[key, default: []]) }
    }
    return index
  }()

  init(_ documents: [Document]) {
    self.documents = documents
    let byDirectory = Dictionary(grouping: documents.indices) { documents[$0].clusterDirectory }
    for (directory, numbers) in byDirectory.sorted(by: { $0.value[0] < $1.value[0] }) {
      var isExposed = true
      for ancestor in PathName.ancestorDirectories(from: directory) {
        for number in numbers.prefix(Self.limit) {
          Self.add(number, to: &documentsBySubtree[ancestor, default: []])
          if isExposed { Self.add(number, to: &documentsByProjectDirectory[ancestor, default: []]) }
        }
        isExposed = PathClassifier.isLayoutDirectory(PathName.base(ancestor))
      }
    }
  }

  /// Returns the indices of the documents near a directory, nearest first.
  func indices(near directory: String) -> [Int] {
    if let known = cache[directory] { return known }
    var found: [Int] = []
    var seesAll = true
    for ancestor in PathName.ancestorDirectories(from: directory) {
      found +=
        (seesAll ? documentsBySubtree[ancestor] : documentsByProjectDirectory[ancestor]) ?? []
      seesAll = PathClassifier.isLayoutDirectory(PathName.base(ancestor))
    }
    let near = found.uniqued.filter { !areInOtherEnvironments(directory, documents[$0].directory) }
    cache[directory] = near
    return near
  }

  /// Returns the documents that share a host or cluster name with `group`, then those near
  /// `directory`.
  func related(to group: [Document], in directory: String) -> [Document] {
    relatedIndices(to: group, in: directory).map { documents[$0] }
  }

  /// Returns the indices of the documents that `related(to:in:)` returns.
  func relatedIndices(to group: [Document], in directory: String) -> [Int] {
    guard !documents.isEmpty else { return [] }
    let sharing = Set(group.flatMap(Self.identities).flatMap { byIdentity[$0] ?? [] }).sorted()
    return (sharing + indices(near: directory)).uniqued
  }

  private func areInOtherEnvironments(_ one: String, _ other: String) -> Bool {
    namesEnvironment(one) && namesEnvironment(other)
      && PathClassifier.areInOtherEnvironments(one, other)
  }

  private func namesEnvironment(_ path: String) -> Bool {
    let found = environments[path] ?? Environment.all(in: path)
    environments[path] = found
    return !found.isEmpty
  }

  /// Counted machines have generated names, which are the same in every cluster.
  private static func identities(of document: Document) -> Set<String> {
    let generated = document.part.nodes.filter(\.hasGeneratedName).map { $0.name.inLowercase }
    return document.hosts.subtracting(generated).union(document.distinctName.map { [$0] } ?? [])
  }

  private static func add(_ number: Int, to list: inout [Int]) {
    if list.count < limit { list.append(number) }
  }
}
