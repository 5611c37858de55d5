package import CheckPipeline
internal import InputLoading
package import OutputSupport
internal import ProjectConfig
internal import Syntax
internal import SystemCalls

/// The files of a Git commit, which are read without touching the work tree.
package struct Revision {
  /// The hash of the commit.
  package let commit: String
  private let tree: RevisionTree

  /// The hash of Git's empty tree.
  private static let emptyTree = "4b825dc642cb6eb9a060e54bf8d69288fbee4904"

  /// Resolves `A..B`, `A...B` (whose base is the merge base) or `A`. For `A` alone, `head` is `nil`, which means
  /// the work tree.
  package static func ends(of range: String, in directory: String = ".") throws(Refusal) -> (
    base: Revision, head: Revision?
  ) {
    let git = Git(directory: directory)
    guard let dots = range.rangeOfSubstring("..") else {
      return (try Revision(hash(of: range, in: git), in: git, isLimitedToCheckout: true), nil)
    }

    let startsAtMergeBase = range[dots.upperBound...].hasPrefix(".")
    let left = String(range[..<dots.lowerBound])
    let right = String(range[dots.upperBound...].dropFirst(startsAtMergeBase ? 1 : 0))
    let base = try hash(of: left.isEmpty ? "HEAD" : left, in: git)
    let head = try hash(of: right.isEmpty ? "HEAD" : right, in: git)
    guard startsAtMergeBase else {
      return (try Revision(base, in: git), try Revision(head, in: git))
    }

    guard let mergeBase = try git.line(["merge-base", base, head]) else {
      throw Refusal("`\(range)` has no merge base\(try git.shallowCloneHint)")
    }
    return (try Revision(mergeBase, in: git), try Revision(head, in: git))
  }

  private init(_ commit: String, in git: Git, isLimitedToCheckout: Bool = false) throws(Refusal) {
    self.commit = commit
    tree = try RevisionTree(of: commit, in: git, isLimitedToCheckout: isLimitedToCheckout)
  }

  /// Resolves a revision to a hash. In a repository without commits, HEAD is the empty tree.
  private static func hash(of name: String, in git: Git) throws(Refusal) -> String {
    if name == "HEAD", try git.line(["rev-parse", "--verify", "--quiet", "HEAD"]) == nil {
      return emptyTree
    }
    return try git.commit(name)
  }

  /// Reads what `check` would find with these options in a checkout of the commit. A path that the commit does not
  /// have adds nothing.
  package func read(_ options: Options) throws(Refusal) -> Reading {
    let paths = options.paths.isEmpty ? ["."] : options.paths
    if let outside = paths.first(where: tree.isOutsideRepository) {
      throw Refusal("\(outside) is outside the repository")
    }

    let existing = paths.filter { tree.kind(of: $0) != nil }
    var list = InputList()
    if !existing.isEmpty {
      // A first scan only notes the files that it would read, so that one call of git can load them all.
      try tree.loadFiles {
        _ = InputGatherer.gather(existing, configuration: options.configuration, in: tree)
      }
      list = InputGatherer.gather(existing, configuration: options.configuration, in: tree)
    }
    list.tree = tree

    let reading = Reading.read(list, options: options)
    try tree.throwIfGitFailed()
    return reading
  }

  /// Throws if the clone lacks this revision's version of a file that the other side rests on. The file would look
  /// new or deleted. Any other missing file only gets a notice.
  package func requireFiles(of other: Reading) throws(Refusal) {
    if let path = other.usedPaths.first(where: tree.lacksContents) {
      throw Refusal("\(path) of \(commit.prefix(12)) is missing from this clone")
    }
    try tree.throwIfGitFailed()
  }

  /// Returns the contents of one file, or `nil` if the commit does not have it.
  package func file(_ path: String) throws(Refusal) -> [UInt8]? {
    let bytes = try? tree.read(path, limit: SyntaxLimits.fileBytes)
    try tree.throwIfGitFailed()
    return bytes
  }
}
