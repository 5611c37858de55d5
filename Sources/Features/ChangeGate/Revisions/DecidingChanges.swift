internal import CheckPipeline
internal import ClusterAssembly
internal import ClusterModel
internal import FormatSupport
internal import OutputSupport
internal import Reports
internal import Rules
internal import Syntax

/// The changed lines by which a control plane can lose something, and that haplan cannot evaluate.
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

  /// A run of changed lines with a deciding one, and the comments that the change adds for it.
  struct Hunk {
    let change: DiffReport.DecidingChange
    /// The cluster that is nearest to the file, or else the file's directory.
    let owner: ClusterName
    let comments: [Acceptance.Comment]
  }

  /// Returns the deciding changes to every file but the skipped ones.
  func hunks(skipping skipped: Set<Substring>) -> [Hunk] {
    let edits = diff.changedFiles.paths.filter { !skipped.contains($0) && !movesWithCluster($0) }
      .map { path in
        FileEdit(path: path, old: base.lines(at: path), new: head.lines(at: path))
      }
    var losses = StakeLosses(in: diff, edits: edits)

    return edits.filter { !isCopy($0) }.flatMap { edit -> [Hunk] in
      let settings = changedSettings(of: edit, among: edits)
      let hunks = edit.decidingHunks(
        removed: losses.lines(of: edit).union(settings.removed),
        added: losses.addedCounts(of: edit).union(settings.added))
      return hunks.map { removed, added, comments in
        Hunk(
          change: DiffReport.DecidingChange(
            path: diff.head.displayPath(edit.path), removed: removed, added: added,
            canHoldComment: edit.new != nil && !edit.path.hasSuffix(".json")),
          owner: owner(of: edit.path), comments: comments + commentsInConfig(for: edit.path))
      }
    }
  }

  /// Returns the lines of the settings that do more than move to another file, or turn embedded etcd on.
  private func changedSettings(of edit: FileEdit, among edits: [FileEdit]) -> (
    removed: [Int], added: [Int]
  ) {
    func lines(
      _ side: KeyPath<FileEdit, [FileEdit.Setting]>,
      opposite: KeyPath<FileEdit, [FileEdit.Setting]>, harmless: String
    ) -> [Int] {
      // A setting has moved only if neither file gives it another value instead.
      let elsewhere = edits.filter { $0[keyPath: side].isEmpty }.flatMap { $0[keyPath: opposite] }
        .map(\.setting)
      return edit[keyPath: side].filter { _, setting in
        let hasMoved = edit[keyPath: opposite].isEmpty && elsewhere.contains(setting)
        return !hasMoved && !(setting.name == .clusterInit && setting.value.inLowercase == harmless)
      }.map(\.line)
    }
    return (
      lines(\.removedSettings, opposite: \.addedSettings, harmless: "false"),
      lines(\.addedSettings, opposite: \.removedSettings, harmless: "true")
    )
  }

  /// Returns the comments that the change adds to a `.haplan.yaml` above a file.
  private func commentsInConfig(for path: Substring) -> [Acceptance.Comment] {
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
      from: configs(of: diff.base), to: configs(of: diff.head))
  }

  /// Returns whether a file that only one side has is a duplicate of one that the other side has.
  private func isCopy(_ edit: FileEdit) -> Bool {
    guard edit.old == nil || edit.new == nil, let file = (edit.old ?? edit.new)?.source else {
      return false
    }
    return (edit.new == nil ? diff.head : diff.base).reading.files.contains {
      $0.bytes == file.bytes
    }
  }

  /// Returns whether a file is deleted or added along with the clusters that are nearest to it.
  private func movesWithCluster(_ path: Substring) -> Bool {
    let (isDeleted, isAdded) = (diff.head.file(at: path) == nil, diff.base.file(at: path) == nil)
    guard isDeleted || isAdded else { return false }

    let nearest = nearestClusters(to: path, isInBase: isDeleted)
    return !nearest.isEmpty && nearest.allSatisfy { (isDeleted ? $0.after : $0.before) == nil }
  }

  private func owner(of path: Substring) -> ClusterName {
    let isInBase = diff.base.file(at: path) != nil
    let nearest = nearestClusters(to: path, isInBase: isInBase)
    guard nearest.count == 1, let cluster = nearest[0].after ?? nearest[0].before else {
      return ClusterName(PathName.directory(of: String(path)) ?? ".")
    }
    return cluster.identity
  }

  /// Returns the clusters of one side that share the most directories with a path.
  private func nearestClusters(to path: Substring, isInBase: Bool) -> [(
    name: String, before: Cluster?, after: Cluster?
  )] {
    let side = isInBase ? diff.base : diff.head
    let depths = diff.pairs.pairs.map { pair -> Int? in
      guard
        let file = (isInBase ? pair.before : pair.after).flatMap({ side.reading.file($0.mainFile) })
      else { return nil }
      return zip(side.relativePath(of: file).split(separator: "/"), path.split(separator: "/"))
        .prefix(while: ==).count
    }
    guard let deepest = depths.compactMap(\.self).max() else { return [] }
    return zip(diff.pairs.pairs, depths).filter { $1 == deepest }.map(\.0)
  }
}
