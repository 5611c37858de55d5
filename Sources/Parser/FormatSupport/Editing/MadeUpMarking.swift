package import Syntax

/// Marks the made-up values in edits, so that `check` warns until the user replaces them.
package struct MadeUpMarking {
  private let text: EditedText

  package init(_ file: SourceFile) { text = EditedText(file) }

  /// Returns whether a comment can mark each of the values in at least one of the edits.
  package func canComment(_ edits: [TextEdit], on values: [MadeUpValue]) -> Bool {
    let open = edits.filter(canComment)
    return values.allSatisfy { value in open.contains { value.isWritten(by: $0) } }
  }

  /// JSON has no comments, and in a multiline string one would become part of the value.
  private func canComment(_ edit: TextEdit) -> Bool {
    let start = Int(edit.span.start)
    // A new line with less indentation ends the string that it follows.
    let newIndent = edit.replacement.drop(while: \.isNewline).prefix(while: \.isWhitespace).count
    let leavesString =
      edit.replacement.first?.isNewline == true
      && newIndent < text.prefix(of: start).prefix(while: \.isWhitespace).count
    return !text.isJSON && (leavesString || !isInBlockScalar(start))
      && !text.suffix(of: Int(edit.span.end)).hasSuffix("\\")
  }

  /// Returns the edits with a comment on each line that they give one of the values. A guessed placement
  /// gets one comment, at or after the offset that `placed` has for its machines.
  package func commenting(
    _ edits: [TextEdit], on values: [MadeUpValue], placed: [MadeUpValue.Machines: Int] = [:]
  ) -> [TextEdit] {
    var result: [TextEdit] = []
    var values = values
    var pending: [MadeUpValue] = []
    /// Returns the pending comment for a line that ends in `rest`.
    func takeComment(after rest: String) -> String {
      let new = pending.filter { !rest.hasSubstring($0.note) }
      pending = []
      let extendsComment =
        rest.split(separator: "#").last?.hasPrefix(" replace: ") == true
        && new.allSatisfy { $0.placedMachines == nil }
      return extendsComment
        ? new.uniqued.map { ", " + $0.note }.joined() : MadeUpValue.comment(on: new)
    }
    func isDue(_ value: MadeUpValue, in edit: TextEdit) -> Bool {
      let offset = value.placedMachines.flatMap { placed[$0] } ?? 0
      return edit.span.end >= offset
        || !edits.contains { $0.span.end >= offset && value.isWritten(by: $0) }
    }
    for (index, edit) in edits.enumerated() {
      let lineBreak = text.lineBreak(at: Int(edit.span.start))
      let isOpen = canComment(edit)
      var lines: [String] = []
      // The indentation of the line that has opened a block scalar.
      var scalarIndent = Int.max
      for line in edit.replacement.split(separator: lineBreak, omittingEmptySubsequences: false) {
        if !lines.isEmpty { lines[lines.count - 1] += takeComment(after: "") }
        lines.append(String(line))
        let indent = line.prefix(while: \.isWhitespace).count
        guard isOpen, indent <= scalarIndent else { continue }
        scalarIndent = Self.opensBlockScalar(String(line)) ? indent : .max
        let found = values.filter { isDue($0, in: edit) }.compactMap { value in
          value.ranges(in: ArraySlice(line.utf8)).first.map { (start: $0.lowerBound, value: value) }
        }.sorted { $0.start < $1.start }.map(\.value)
        pending += found
        values.removeAll { $0.placedMachines != nil && found.contains($0) }
      }
      result.append(TextEdit(edit.span, lines.joined(separator: lineBreak)))
      let end = text.line(at: Int(edit.span.end)).upperBound
      if !pending.isEmpty, index + 1 == edits.count || edits[index + 1].span.start > end {
        result.append(
          text.insertion(at: end, takeComment(after: text.suffix(of: Int(edit.span.end)))))
      }
    }
    return result
  }

  /// Returns the edits with a prefix on each of the names, which makes the name itself a placeholder.
  package func prefixing(_ edits: [TextEdit], names: [MadeUpValue]) -> [TextEdit] {
    edits.map { edit in
      var bytes = Array(edit.replacement.utf8)
      let starts = names.flatMap { $0.ranges(in: bytes[...]) }.map(\.lowerBound)
      for start in Set(starts).sorted(by: >) {
        bytes.insert(contentsOf: MadeUpValue.prefix.utf8, at: start)
      }
      return TextEdit(edit.span, String(decoding: bytes, as: UTF8.self))
    }
  }

  /// Returns whether the nearest line with less indentation opens a `|` or `>` string.
  private func isInBlockScalar(_ offset: Int) -> Bool {
    func indent(_ line: Range<Int>) -> Int { text.bytes[line].prefix(while: \.isBlank).count }
    var line = text.line(at: offset)
    var least = indent(line)
    while least > 0, line.lowerBound > text.file.byteOrderMarkLength {
      line = text.line(at: line.lowerBound - 1)
      guard indent(line) < min(least, line.count) else { continue }
      if Self.opensBlockScalar(text.file.text(line)) { return true }
      least = indent(line)
    }
    return false
  }

  private static func opensBlockScalar(_ line: String) -> Bool {
    ["|", "|-", "|+", ">", ">-", ">+"].contains(line.split(separator: " ").last ?? "")
  }
}

extension MadeUpValue {
  /// Returns whether an edit writes the value as a whole word.
  package func isWritten(by edit: TextEdit) -> Bool {
    !ranges(in: ArraySlice(edit.replacement.utf8)).isEmpty
  }
}
