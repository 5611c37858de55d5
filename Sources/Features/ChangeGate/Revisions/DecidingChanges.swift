internal import CheckPipeline
internal import ClusterAssembly
internal import ClusterModel
internal import FormatSupport
internal import OutputSupport
internal import Reports
internal import Rules
internal import Syntax

/// The changed lines that may decide a control plane, and that haplan cannot evaluate.
///
/// A line counts if the change removes or rewrites it, and it names the control plane's machines, their number, etcd
/// or the VIP. A line with a deciding setting also counts if it is added.
struct DecidingChanges {
  private let diff: RevisionDiff
  private let base: UnevaluatedLines
  private let head: UnevaluatedLines

  init(in diff: RevisionDiff, uncompared: UncomparedFiles) {
    self.diff = diff

    // Terraform's count is compared beside an inventory, as long as the head still has one that haplan evaluates.
    let comparesCounts = diff.pairs.pairs.allSatisfy { _, before, after in
      before?.stated.provisionedNodes == nil || after?.stated.provisionedNodes != nil
    }
    base = UnevaluatedLines(of: diff.base, uncompared: uncompared, comparesCounts: comparesCounts)
    head = UnevaluatedLines(of: diff.head, uncompared: uncompared, comparesCounts: comparesCounts)
  }

  /// One change for each run of changed lines that has a deciding one.
  var all: [DiffReport.DecidingChange] {
    let edits = diff.changedFiles.paths.filter { !leavesWithCluster($0) }.map { path in
      FileEdit(
        path: path, old: base.lines(at: path), new: head.lines(at: path))
    }
    // A line that turns up in a new file has only moved.
    let moved = Set(edits.filter { $0.old == nil }.flatMap(\.addedTexts))

    return edits.flatMap { edit in
      edit.decidingHunks(besides: moved, isCopy: isCopy).map { hunk in
        DiffReport.DecidingChange(
          path: diff.head.displayPath(edit.path), removed: hunk.removed, added: hunk.added,
          canHoldComment: edit.new != nil && !edit.path.hasSuffix(".json"),
          reason: hunk.reason ?? reasonInConfig(for: edit.path))
      }
    }
  }

  /// Returns the reason in a comment that the change adds to a `.haplan.yaml` above a file.
  private func reasonInConfig(for path: Substring) -> String? {
    func configs(of side: RevisionDiff.Side) -> [SourceFile] {
      side.configurationFiles().filter { config in
        // A config outside the side is above all of its files.
        let relative = side.relativePath(of: config)
        let isOutside =
          relative.hasPrefix("/") || relative.hasPrefix("../")
          || side.root != "." && relative == config.path
        return isOutside || path.hasPrefix(relative.dropLast(config.name.count))
      }
    }
    return Acceptance.addedRegressionComments(
      from: configs(of: diff.base), to: configs(of: diff.head)
    ).first?.reason
  }

  /// Returns whether a file that only one side has is a duplicate of one that the other side has.
  private func isCopy(_ file: SourceFile, isInBase: Bool) -> Bool {
    (isInBase ? diff.head : diff.base).reading.files.contains { $0.bytes == file.bytes }
  }

  /// Returns whether a file is deleted along with the clusters that are nearest to it.
  private func leavesWithCluster(_ path: Substring) -> Bool {
    guard diff.head.file(at: path) == nil else { return false }

    let depths = diff.pairs.pairs.compactMap { _, before, after -> (depth: Int, isRemoved: Bool)? in
      guard let file = before.flatMap({ diff.base.reading.file($0.mainFile) }) else { return nil }
      let shared = zip(
        diff.base.relativePath(of: file).split(separator: "/"), path.split(separator: "/"))
      return (shared.prefix(while: ==).count, after == nil)
    }
    guard let deepest = depths.map(\.depth).max() else { return false }
    return depths.filter { $0.depth == deepest }.allSatisfy(\.isRemoved)
  }
}
