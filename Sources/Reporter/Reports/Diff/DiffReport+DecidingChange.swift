internal import OutputSupport
internal import Syntax

extension DiffReport {
  /// A line of a file, as it may be printed.
  package struct Line: Sendable {
    let number: Int
    let text: String

    package init(number: Int, text: String) {
      self.number = number
      self.text = text
    }
  }

  /// Changed lines by which the control plane can lose something, and that haplan cannot evaluate.
  package struct DecidingChange: Sendable {
    package let path: String
    let removed: [Line]
    let added: [Line]
    /// Whether the head has the file, and its format has comments.
    let canHoldComment: Bool
    /// The name of the nearest cluster, or else of the file's directory.
    package var cluster = ""
    /// The reason in the comment that accepts the change; `nil` if there is none.
    package var reason: String?

    /// The most lines of each kind that are shown to people.
    private static let maxLines = 5

    package init(path: String, removed: [Line], added: [Line], canHoldComment: Bool) {
      self.path = path
      self.removed = removed
      self.added = added
      self.canHoldComment = canHoldComment
    }

    /// Whether a comment that the change adds calls it harmless.
    package var isAccepted: Bool { reason != nil }

    /// The lines with their numbers and signs, and the reason that accepts them.
    var lines: [String] {
      let width = String((removed + added).map(\.number).max() ?? 0).count
      func signed(_ sign: String, _ lines: [Line]) -> [String] {
        let rest = lines.count - Self.maxLines
        return lines.prefix(Self.maxLines).map {
          "\(Terminal.padded(String($0.number), width)) \(sign) \($0.text)"
        }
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
    if hasSharedComment || cutsSeveralClusters && !open.allSatisfy(\.canHoldComment) {
      let text = "If this is harmless, add a comment for each cluster to .haplan.yaml:"
      return [Help(text: text, lines: open.map { regressionComment(for: $0.cluster) }.uniqued)]
    }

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
