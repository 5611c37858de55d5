internal import CheckPipeline
internal import ClusterModel
internal import FormatSupport
internal import OutputSupport
internal import Rules
internal import Syntax
internal import SystemCalls

/// The lines that a change removes from one file and adds to it.
struct FileEdit {
  /// The deciding lines of a run of changed lines, as they may be printed.
  struct Hunk {
    let removed: [String]
    let added: [String]
    /// The reason in the comment by which the change accepts them, if it adds one.
    let reason: String?
  }

  let path: Substring
  let old: UnevaluatedLines.File?
  let new: UnevaluatedLines.File?

  /// The lines without comments and blanks, so that only a change in the code counts.
  private let oldCode: [String]
  private let newCode: [String]
  private let changes: [LineDiff.Change]

  init(path: Substring, old: UnevaluatedLines.File?, new: UnevaluatedLines.File?) {
    self.path = path
    self.old = old
    self.new = new
    oldCode = old.map { Self.code(of: $0.source) } ?? []
    newCode = new.map { Self.code(of: $0.source) } ?? []

    let mayDecide = [old, new].contains { $0?.topology != nil || $0?.settings.isEmpty == false }
    func lines(_ file: UnevaluatedLines.File?) -> [ArraySlice<UInt8>] {
      file.map { file in file.source.lines.map { file.source.bytes[$0] } } ?? []
    }
    changes = mayDecide ? LineDiff.changes(from: lines(old), to: lines(new)) : []
  }

  private static func code(of file: SourceFile) -> [String] {
    let text = file.withoutComments
    return text.lines.map { text.text($0).filter { !$0.isWhitespace && !"#,\"'".contains($0) } }
  }

  /// The code of the deciding lines that the change adds.
  var addedTexts: [String] {
    changes.flatMap(\.new).filter { new?.isDeciding($0) == true }.map { newCode[$0] }
  }

  /// Returns the runs of changed lines that have a deciding one.
  ///
  /// - Parameters:
  ///   - moved: The code of the deciding lines in the files that the change adds.
  ///   - isCopy: Whether the other side has the same text in another file.
  func decidingHunks(besides moved: Set<String>, isCopy: (SourceFile, _ isInBase: Bool) -> Bool)
    -> [Hunk]
  {
    if let old, new == nil, isCopy(old.source, true) { return [] }
    if let new, old == nil, isCopy(new.source, false) { return [] }

    // A line that only moves or gains a comment is both removed and added.
    var unmatchedAdded = changes.flatMap(\.new).filter { isDecidingInHead($0) }
    var removed: Set<Int> = []
    for line in changes.flatMap(\.old)
    where old?.isDeciding(line) == true && !moved.contains(oldCode[line]) {
      if let match = unmatchedAdded.firstIndex(where: { newCode[$0] == oldCode[line] }) {
        unmatchedAdded.remove(at: match)
      } else {
        removed.insert(line)
      }
    }
    let addedSettings = Set(unmatchedAdded).intersection(new?.settings ?? [])

    return changes.compactMap { change in
      let gone = change.old.filter(removed.contains)
      guard !gone.isEmpty || change.new.contains(where: addedSettings.contains) else { return nil }

      let added = change.new.filter(
        gone.isEmpty ? addedSettings.contains : Set(unmatchedAdded).contains)
      return Hunk(
        removed: Self.printable(gone, of: old), added: Self.printable(added, of: new),
        reason: reason(accepting: change))
    }
  }

  /// Returns whether an added line is deciding, or would be if the head did not compare its file.
  private func isDecidingInHead(_ line: Int) -> Bool {
    guard let new else { return false }
    return new.isDeciding(line) || new.topology == nil && old?.topology != nil
  }

  /// Returns the reason in a comment that the change adds among these lines, or for the whole file.
  private func reason(accepting change: LineDiff.Change) -> String? {
    guard let file = new?.source else { return nil }

    let map = LineMap(file.bytes)
    let added = Acceptance.addedRegressionComments(
      from: [old?.source].compactMap(\.self), to: [file])
    // If two comments have the same wording, the new one is among the changed lines.
    let candidates = Acceptance.addedRegressionComments(from: [], to: [file]).filter { comment in
      added.contains { $0.reason == comment.reason }
    }
    return candidates.first {
      $0.coversFile || change.new.contains(map.position(of: Int($0.span.start)).line - 1)
    }?.reason
  }

  private static func printable(_ lines: [Int], of file: UnevaluatedLines.File?) -> [String] {
    guard let file, !lines.isEmpty else { return [] }
    return QuotedLines(of: file.source).texts(
      of: lines, flagNames: file.settingNames, harmlessWords: TopologyLines.harmlessWords)
  }
}
