package import Syntax

/// Marks the made-up values in edits, so that `check` warns until the user replaces them.
package struct MadeUpMarking {
  private let text: EditedText

  package init(_ file: SourceFile) { text = EditedText(file) }

  /// Returns whether a comment can follow each of the edits. JSON has no comments, and in a
  /// multiline string one would become part of the value.
  package func canComment(_ edits: [TextEdit]) -> Bool {
    !text.isJSON
      && edits.allSatisfy { edit in
        let rest = text.suffix(of: Int(edit.span.end))
        return !isInBlockScalar(Int(edit.span.start)) && !rest.hasSuffix("\\")
      }
  }

  /// Returns the edits with a `# replace:` comment on each line that they give one of the values.
  package func commenting(_ edits: [TextEdit], on values: [MadeUpValue]) -> [TextEdit] {
    var result: [TextEdit] = []
    var pending: [String] = []
    func takeComment() -> String {
      defer { pending = [] }
      return MarkedPlaceholder.comment(describing: pending.uniqued)
    }
    for (index, edit) in edits.enumerated() {
      let lineBreak = text.lineBreak(at: Int(edit.span.start))
      var lines: [String] = []
      for line in edit.replacement.split(separator: lineBreak, omittingEmptySubsequences: false) {
        if !lines.isEmpty { lines[lines.count - 1] += takeComment() }
        lines.append(String(line))
        pending += values.compactMap { value in
          value.ranges(in: ArraySlice(line.utf8)).first.map { ($0.lowerBound, value.note) }
        }.sorted(by: <).map(\.1)
      }
      result.append(TextEdit(edit.span, lines.joined(separator: lineBreak)))
      let end = text.line(at: Int(edit.span.end)).upperBound
      if !pending.isEmpty, index + 1 == edits.count || edits[index + 1].span.start > end {
        result.append(text.insertion(at: end, takeComment()))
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
      let last = text.file.text(line).split(separator: " ").last ?? ""
      if ["|", "|-", "|+", ">", ">-", ">+"].contains(last) { return true }
      least = indent(line)
    }
    return false
  }
}
