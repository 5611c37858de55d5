internal import FormatSupport
internal import Reports
internal import Rules
internal import Syntax

/// The inputs with some YAML aliases replaced by the values that they refer to. Their data is the same.
struct AliasExpansion {
  /// The most bytes to write in place of an alias in a user's file.
  private static let maxLength = 400

  let state: FixState
  private let original: FixState
  private var edits = EditSet()
  private let positions: [String: EditSet.Positions]

  init(of aliases: [DataValue.Alias], in original: FixState) {
    self.original = original
    for alias in aliases.uniqued(by: \.node.span) {
      _ = edits.add([TextEdit(alias.node.span, alias.node.flowText)], path: original.path)
    }
    positions = edits.positionsByPath
    state = original.applying(edits)
  }

  /// Returns whether a span of the expanded inputs starts in a node of an original file.
  func contains(_ span: Span, in node: DataNode) -> Bool {
    let path = original.path(node.span.file)
    guard state.path(span.file) == path else { return false }

    let range = node.extent.lowerBound..<node.extent.upperBound
    let moved = positions[path]?.range(after: range) ?? range
    return moved.contains(Int(span.start)) || node.growsAtEnd && span.start == moved.upperBound
  }

  /// Returns the fix of a proposal's findings that first writes out some aliases, or `nil` if there is none. A copy of
  /// a merged mapping, of a long value or of one with a tag would not be what its author had written.
  static func rewrite(
    _ proposal: Proposal, writingOut aliases: [DataValue.Alias], in original: FixState
  ) -> Finding.FixEdits? {
    let canCopy = aliases.allSatisfy { alias in
      let text = alias.node.tree.file.text(alias.node.resolved.span)
      return !alias.isMerged && alias.node.flowText.utf8.count <= maxLength && !text.contains("!")
    }
    guard canCopy, !aliases.isEmpty, case .findings(let findings, var fix) = proposal.purpose else {
      return nil
    }

    // A finding on shared text may become several.
    let expansion = AliasExpansion(of: aliases, in: original)
    let counterparts = expansion.state.report.findings.filter { new in
      findings.contains { $0.rule == new.rule && $0.cluster == new.cluster }
    }
    let fixes = counterparts.compactMap {
      $0.fixes.first {
        $0.safety == fix.safety && $0.values.map(\.name).allSatisfy(fix.values.map(\.name).contains)
      }
    }
    guard let edits = expansion.originalEdits(withEditsOf: fixes) else { return nil }

    let names = aliases.map { "`\($0.node.tree.file.text($0.node.span))`" }.uniqued
    fix.edits = edits
    fix.steps.append(
      "replace \(Words.listed(names)) with \(names.count == 1 ? "its value" : "their values")")
    return fix
  }

  /// Returns the edits to the original inputs that write out the aliases, and apply fixes to the result.
  private func originalEdits(withEditsOf fixes: [Finding.FixEdits]) -> [TextEdit]? {
    var later = EditSet()
    for fix in fixes { _ = later.add(fix.edits, path: state.path) }
    if later.byPath.isEmpty { return nil }

    var result: [TextEdit] = []
    for path in Set(edits.byPath.keys).union(later.byPath.keys).sorted() {
      guard let file = original.files[path] else { return nil }
      let positions = edits.positions(in: path)

      // An edit inside a copy becomes a part of the copy.
      var inside: [Span: EditSet] = [:]
      for edit in later.byPath[path] ?? [] {
        let range = edit.span.range
        guard let (copy, start) = positions.edit(writing: range) else {
          let offset = positions.offset(before: range.lowerBound)
          result.append(TextEdit(Span(file.id, offset, offset + range.count), edit.replacement))
          continue
        }
        guard start <= range.lowerBound, range.upperBound <= start + copy.replacement.utf8.count
        else { return nil }
        let inner = Span(file.id, range.lowerBound - start, range.upperBound - start)
        inside[copy.span, default: EditSet()].append(TextEdit(inner, edit.replacement), path: path)
      }
      for copy in edits.byPath[path] ?? [] {
        let bytes = inside[copy.span, default: EditSet()].apply(
          to: Array(copy.replacement.utf8), path: path)
        result.append(TextEdit(copy.span, String(decoding: bytes, as: UTF8.self)))
      }
    }
    return result.withoutOverlap
  }
}
