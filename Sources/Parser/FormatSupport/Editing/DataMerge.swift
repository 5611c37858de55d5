package import Syntax

/// Adds nested data to a YAML or JSON document in the document's style. It changes no value that is written.
package struct DataMerge {
  private let text: EditedText
  /// The spaces by which the document indents a nested mapping, and the dash of a nested list.
  private let mappingIndent: String
  private let listIndent: String

  package init(in root: DataNode, text: EditedText) {
    self.text = text
    let mappingWidth = max(1, Self.indentation(of: .mapping, in: root, text) ?? 2)
    let listWidth = Self.indentation(of: .sequence, in: root, text) ?? mappingWidth
    mappingIndent = String(repeating: " ", count: mappingWidth)
    listIndent = String(repeating: " ", count: max(0, listWidth))
  }

  /// Returns data as the text of a YAML document, for a config that takes patches as strings.
  package static func document(_ data: JSONValue) -> String {
    let file = SourceFile(id: FileID(0), path: "patch.yaml", bytes: [])
    return DataMerge(text: EditedText(file), mappingIndent: "  ", listIndent: "  ").block(data)
      .joined(separator: "\n")
  }

  private init(text: EditedText, mappingIndent: String, listIndent: String) {
    (self.text, self.mappingIndent, self.listIndent) = (text, mappingIndent, listIndent)
  }

  /// Returns the edits, or `nil` if a value is in the way: a scalar, an alias, or an entry of a merge key.
  package func edits(merging data: JSONValue, into mapping: DataNode) -> [TextEdit]? {
    guard case .object(let entries) = data, let last = mapping.writtenChildren.last, last.key != nil
    else { return nil }

    // If a nested section ends where this mapping does, its new lines must come first.
    let existing = entries.filter { mapping.entry($0.key) != nil }
    let nested = existing.map { key, value in
      mapping.writtenChildren.last { $0.key?.text == key }.flatMap {
        edits(merging: value, into: $0)
      }
    }
    guard let edits = nested.allJoined else { return nil }

    let added = entries.filter { mapping.entry($0.key) == nil }
    if added.isEmpty { return edits }
    guard mapping.style == .block else {
      return edits + text.addition(of: added.map { ($0.key, text.flow($0.value)) }, after: last)
    }
    let lines = block(.object(added)).map { indent(of: last) + $0 }
    return edits + [text.insertionOfLines(lines, below: lastOffset(of: last))]
  }

  private func edits(merging data: JSONValue, into entry: WrittenChild) -> [TextEdit]? {
    let node = entry.value
    if node.isAlias { return nil }
    if node.isNull || node.kind != .scalar && node.count == 0 {
      return edits(filling: entry, with: data)
    }

    switch (data, node.kind) {
    case (.object, .mapping): return edits(merging: data, into: node)
    case (.list(let items), .sequence): return edits(appending: items, to: node)
    case (.list(let items), .scalar): return edits(listing: items, afterScalarOf: entry)
    default: return nil
    }
  }

  private func edits(appending items: [JSONValue], to list: DataNode) -> [TextEdit]? {
    guard let last = list.writtenChildren.last else { return nil }
    guard list.style == .block else {
      return text.addition(ofItems: items.map(text.flow), after: last.span.range)
    }

    let indent = text.prefix(of: Int(last.span.start)).prefix { $0 == " " }
    return [
      text.insertionOfLines(block(.list(items)).map { indent + $0 }, below: lastOffset(of: last))
    ]
  }

  /// Returns the edits that replace a null or an empty collection.
  private func edits(filling entry: WrittenChild, with data: JSONValue) -> [TextEdit]? {
    let body = entry.value.bodySpan
    guard entry.parent.style == .block else {
      return [TextEdit(body, (body.range.isEmpty ? " " : "") + text.flow(data))]
    }
    guard let colonEnd = endOfColon(of: entry) else { return nil }

    let lines = nestedBlock(data).map { indent(of: entry) + $0 }
    if body.range.isEmpty { return [text.insertionOfLines(lines, below: colonEnd)] }

    // Comments between the colon and the end of the value would be lost.
    let old = text.span(colonEnd..<Int(body.end))
    guard !text.file.text(old).hasSubstring("#") else { return nil }
    return [TextEdit(old, ""), text.insertionOfLines(lines, below: Int(body.end))]
  }

  /// Returns the edits that turn a string into the first item of a list. k3s accepts either form.
  private func edits(listing items: [JSONValue], afterScalarOf entry: WrittenChild) -> [TextEdit]? {
    let range = entry.value.span.range
    guard entry.parent.style == .block, let colonEnd = endOfColon(of: entry),
      text.line(at: colonEnd).upperBound >= range.upperBound
    else { return nil }

    let prefix = indent(of: entry) + listIndent
    let firstItem = text.lineBreak(at: colonEnd) + prefix + "- " + text.file.text(range)
    return [
      TextEdit(text.span(colonEnd..<range.upperBound), firstItem),
      text.insertionOfLines(block(.list(items)).map { prefix + $0 }, below: range.upperBound),
    ]
  }

  // MARK: Positions

  private func endOfColon(of entry: WrittenChild) -> Int? {
    entry.key.flatMap { text.colon(after: $0.span) }.map { $0 + 1 }
  }

  /// Returns the spaces before an entry's key. The first key of a list item follows a dash.
  private func indent(of entry: WrittenChild) -> String {
    String(repeating: " ", count: text.prefix(of: Int(entry.span.start)).count)
  }

  /// Returns an offset on the last line of an entry. The span of a block scalar includes its line break.
  private func lastOffset(of entry: WrittenChild) -> Int {
    let end = Int(entry.span.end)
    return text.bytes[safe: end - 1] == UInt8(ascii: "\n") ? end - 1 : end
  }

  /// Returns the columns by which the first block collection of a kind is indented below its key.
  private static func indentation(of kind: DataNode.Kind, in node: DataNode, _ text: EditedText)
    -> Int?
  {
    func column(_ span: Span) -> Int { text.prefix(of: Int(span.start)).prefix { $0 == " " }.count }

    return node.writtenChildren.firstResult { child in
      guard child.key != nil, child.value.style == .block,
        let first = child.value.writtenChildren.first
      else { return nil }
      guard child.value.kind == kind else { return indentation(of: kind, in: child.value, text) }
      return column(first.span) - column(child.span)
    }
  }

  // MARK: Text

  /// Returns the lines of a value in block style, without indentation.
  private func block(_ data: JSONValue) -> [String] {
    switch data {
    case .object(let entries):
      entries.flatMap { key, value in
        value.isCollection ? ["\(key):"] + nestedBlock(value) : ["\(key): \(text.flow(value))"]
      }
    case .list(let items):
      items.flatMap { item in block(item).enumerated().map { ($0 == 0 ? "- " : "  ") + $1 } }
    case .text(let lines) where lines.contains("\n"):
      ["|-"] + lines.split(separator: "\n").map(String.init)
    case .text, .number, .boolean, .null: [text.flow(data)]
    }
  }

  /// Returns the lines of a collection, indented for its place below a key.
  private func nestedBlock(_ data: JSONValue) -> [String] {
    guard case .list = data else { return block(data).map { mappingIndent + $0 } }
    return block(data).map { listIndent + $0 }
  }
}

extension JSONValue {
  fileprivate var isCollection: Bool {
    switch self {
    case .object, .list: true
    case .text, .number, .boolean, .null: false
    }
  }
}
