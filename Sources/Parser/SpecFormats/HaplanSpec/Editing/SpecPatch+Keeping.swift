internal import FormatSupport
internal import Syntax

/// Keeps the user's comments, keys and values when a whole entry is replaced or removed.
extension SpecPatch {
  typealias WrittenEntry = (key: DataNode, value: DataNode)

  /// Returns the edit that replaces an entry, with the comments from inside it on the lines above. Returns
  /// `nil` if they cannot go there, because the entry does not start its line.
  func replacement(of entry: WrittenEntry, with new: String) -> TextEdit? {
    let span = entry.key.span.union(entry.value.span)
    let comments = comments(in: span.range, of: entry.value)
    let startsLine = text.prefix(of: Int(span.start)).allSatisfy(\.isWhitespace)
    guard comments.isEmpty || startsLine else { return nil }

    return TextEdit(span, lines(comments + [new], at: span))
  }

  /// Returns the edit that removes an entry from a block mapping, and leaves its comments.
  func removal(of entry: WrittenEntry) -> TextEdit {
    let span = entry.key.span.union(entry.value.span)
    let range = Int(span.start)..<text.line(at: Int(span.end)).upperBound
    let comments = comments(in: range, of: entry.value)
    if comments.isEmpty { return text.removalOfLines(of: span.range) }

    return TextEdit(text.span(range), lines(comments, at: span))
  }

  /// Returns the comments in a range of the file. A `#` in one of the node's strings starts none.
  func comments(in range: Range<Int>, of node: DataNode) -> [String] {
    let values = DataValue.all(in: node)

    return text.bytes[range].split(whereSeparator: "\r\n".utf8.contains).compactMap { line in
      let start = line.indices.first { offset in
        line[offset] == UInt8(ascii: "#") && !values.contains { $0.span.range.contains(offset) }
      }
      return start.map { String(decoding: line[$0...], as: UTF8.self) }
    }
  }

  /// Joins lines so that each has the indentation of the first, which starts at `span`.
  private func lines(_ lines: [String], at span: Span) -> String {
    let start = Int(span.start)
    return lines.joined(separator: text.lineBreak(at: start) + text.prefix(of: start))
  }
}

extension DataNode {
  /// Returns whether each key and value below this node is in one of its converted versions. A conversion
  /// omits merge keys, secrets and defaults, so it cannot replace a node that has any.
  func isCovered(by versions: [String]) -> Bool {
    let converted = versions.joined(separator: " ").inLowercase

    func isCovered(_ node: DataNode) -> Bool {
      if node.isAlias { return true }
      if node.kind == .scalar {
        return node.isNull || converted.hasSubstring(node.text.inLowercase)
      }

      return node.writtenChildren.allSatisfy { child in
        guard let key = child.key else { return isCovered(child.value) }
        return SpecPatch.shorthands.contains(key.text) || (isCovered(key) && isCovered(child.value))
      }
    }
    return kind == .scalar || isCovered(self)
  }
}
