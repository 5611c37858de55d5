internal import ClusterModel
internal import Reporting
internal import Syntax

/// The files that have a problem only in an earlier commit. Their repair must be able to pass, but it is
/// unknown what they said before, so their clusters cannot be compared.
struct RepairedFiles {
  /// The first problem of each file.
  let problems: [ProblemReport.Problem]

  private let base: Comparison.Side
  private let head: Comparison.Side
  private let paths: Set<String>

  init(from base: Comparison.Side, to head: Comparison.Side) {
    self.base = base
    self.head = head

    let stillBroken = Set(head.reading.problems.map(\.path))
    let earlier = base.isHistory ? base.report.problems.problems : []
    problems = earlier.filter { !stillBroken.contains($0.path) }.uniqued(by: \.path)
    paths = Set(problems.map(\.path))
  }

  /// Returns whether a file of the head was repaired.
  func contains(_ file: FileID) -> Bool {
    head.reading.file(file).map { paths.contains($0.path) } ?? false
  }

  /// Returns whether a repair could account for the differences between two versions of a cluster.
  func preventsComparing(_ before: Cluster?, with after: Cluster?) -> Bool {
    if paths.isEmpty { return false }

    let oldPaths = Self.paths(of: before, in: base)
    if !paths.isDisjoint(with: oldPaths.union(Self.paths(of: after, in: head))) { return true }
    guard after == nil else { return false }

    // While the main file was unreadable, the other files may have formed a cluster of their own.
    return head.reading.clusters.contains { cluster in
      let newPaths = Self.paths(of: cluster, in: head)
      return !newPaths.isDisjoint(with: paths) && newPaths.isSuperset(of: oldPaths)
    }
  }

  private static func paths(of cluster: Cluster?, in side: Comparison.Side) -> Set<String> {
    Set((cluster.map(side.files) ?? []).compactMap { side.reading.file($0)?.path })
  }
}
