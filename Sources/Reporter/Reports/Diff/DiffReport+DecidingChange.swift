internal import Syntax

extension DiffReport {
  /// Changed lines that may decide the control plane, and that haplan cannot evaluate.
  package struct DecidingChange: Sendable {
    package let path: String
    /// The lines as they may be printed.
    let removed: [String]
    let added: [String]
    /// Whether the head has the file, and its format has comments.
    let canHoldComment: Bool
    /// The reason in the comment that accepts the change; `nil` if there is none.
    let reason: String?

    /// The most lines of each kind that are shown to people.
    private static let maxLines = 5

    package init(
      path: String, removed: [String], added: [String], canHoldComment: Bool, reason: String?
    ) {
      self.path = path
      self.removed = removed
      self.added = added
      self.canHoldComment = canHoldComment
      self.reason = reason
    }

    /// Whether a comment that the change adds calls it harmless.
    package var isAccepted: Bool { reason != nil }

    /// The lines with their signs, and the reason that accepts them.
    var lines: [String] {
      func signed(_ sign: String, _ lines: [String]) -> [String] {
        let rest = lines.count - Self.maxLines
        return lines.prefix(Self.maxLines).map { "\(sign) \($0)" }
          + (rest > 0 ? ["\(sign) … and \(rest) more"] : [])
      }
      let acceptance = reason.map { [$0.isEmpty ? "accepted" : "accepted: \($0)"] } ?? []
      return signed("-", removed) + signed("+", added) + acceptance
    }
  }

  /// The heading and the lines of each file with deciding changes.
  var decidingFiles: [(heading: String, lines: [String])] {
    decidingChanges.grouped(by: \.path).map { changes in
      (
        "cannot compare \(changes[0].path), which may decide the control plane:",
        changes.flatMap(\.lines)
      )
    }
  }

  /// The deciding changes that fail the run.
  var openChanges: [DecidingChange] { decidingChanges.filter { !$0.isAccepted } }

  /// The step that accepts the deciding changes, if any is open.
  var helpForOpenChanges: [Help] {
    let open = openChanges
    if open.isEmpty { return [] }

    let place =
      if !open.allSatisfy(\.canHoldComment) {
        "to .haplan.yaml"
      } else if open.count > 1 {
        "above each change"
      } else {
        open[0].added.isEmpty ? "in place of that line" : "above that line"
      }
    return [Help(text: "If this is harmless, add `# haplan: ignore[regression] REASON` \(place).")]
  }
}
