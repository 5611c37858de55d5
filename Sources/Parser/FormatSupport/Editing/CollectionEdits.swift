package import Syntax

/// Edits to the items of a YAML or JSON list, or the entries of a mapping, in the style of the file.
extension EditedText {
  /// Returns a scalar that is valid in a flow or a block collection.
  package func scalar(_ value: String) -> String {
    ScalarText.write(
      value, mustBeText: true, isFlow: true, quote: isJSON ? ScalarText.doubleQuote : nil)
  }

  /// Returns a flow mapping. The values must already be formatted.
  package func mapping(_ entries: [(key: String, value: String)]) -> String {
    "{" + entries.map { "\(scalar($0.key)): \($0.value)" }.joined(separator: ", ") + "}"
  }

  /// Returns the entries of a mapping from failure-domain types to names.
  package func entries(_ domains: [MachineEdit.Domain]) -> [(key: String, value: String)] {
    domains.map { ($0.level, scalar($0.name)) }
  }

  /// Returns data in flow style.
  package func flow(_ data: JSONValue) -> String {
    switch data {
    case .object(let entries): mapping(entries.map { ($0.key, flow($0.value)) })
    case .list(let items): list(items.map(flow))
    case .text(let value): scalar(value)
    case .number, .boolean, .null: data.flowYAML
    }
  }

  /// Returns a flow list. The items must already be formatted.
  package func list(_ items: [String]) -> String { "[\(items.joined(separator: ", "))]" }

  /// Returns whether the item at a range follows a dash.
  package func isBlockItem(_ range: Range<Int>) -> Bool {
    prefix(of: range.lowerBound).filter { !$0.isWhitespace } == "-"
  }

  /// Returns edits that add items to a list, after the one at `last`.
  package func addition(ofItems items: [String], after last: Range<Int>) -> [TextEdit] {
    guard !items.isEmpty else { return [] }
    if isBlockItem(last) { return addition(ofLines: items.map { "- \($0)" }, after: last) }
    let prefix = prefix(of: last.lowerBound)
    let space = prefix.allSatisfy(\.isWhitespace) ? lineBreak(at: last.upperBound) + prefix : " "
    return addition(items.joined(separator: "," + space), behind: last)
  }

  /// Returns edits that add items to a list, before the one at `next`.
  package func addition(ofItems items: [String], before next: Range<Int>) -> [TextEdit] {
    guard !items.isEmpty else { return [] }
    let prefix = prefix(of: next.lowerBound)
    let line = lineBreak(at: next.lowerBound) + prefix
    let separator: String =
      if isBlockItem(next) {
        line
      } else if prefix.allSatisfy(\.isWhitespace) {
        "," + line
      } else {
        ", "
      }
    return [insertion(at: next.lowerBound, items.map { $0 + separator }.joined())]
  }

  /// Returns edits that insert lines after the text at `last`, with the same indentation.
  func addition(ofLines lines: [String], after last: Range<Int>) -> [TextEdit] {
    guard !lines.isEmpty else { return [] }
    let indent = prefix(of: last.lowerBound).prefix { $0 == " " || $0 == "\t" }
    return [insertionOfLines(lines.map { indent + $0 }, below: last.upperBound)]
  }

  /// Returns edits that add entries, or items if they have no key, after an existing one.
  package func addition(of entries: [(key: String?, value: String)], after child: WrittenChild)
    -> [TextEdit]
  {
    let texts = entries.map { key, value in key.map { "\(scalar($0)): \(value)" } ?? value }
    guard child.key != nil, child.parent.style == .block, !texts.isEmpty else {
      return addition(ofItems: texts, after: child.span.range)
    }
    // The first key of a list item follows a dash.
    let indent = String(repeating: " ", count: prefix(of: Int(child.span.start)).count)
    return [insertionOfLines(texts.map { indent + $0 }, below: Int(child.span.end))]
  }

  /// Returns edits that add entries to a mapping, which may be empty or missing.
  package func addition(of entries: [(key: String, value: String)], to node: DataNode)
    -> [TextEdit]?
  {
    if entries.isEmpty { return [] }
    if let last = node.writtenChildren.last, last.key != nil {
      return addition(of: entries.map { ($0, $1) }, after: last)
    }
    guard !node.isAlias, node.isNull || node.kind == .mapping else { return nil }
    return [TextEdit(node.bodySpan, (node.bodySpan.range.isEmpty ? " " : "") + mapping(entries))]
  }

  /// Returns edits that remove entries or items from one collection.
  package func removal(of children: [WrittenChild]) -> [TextEdit] {
    let ranges = children.map(\.span.range)
    return children.first?.parent.style == .block
      ? ranges.map(removalOfLines) : removal(ofItems: ranges)
  }

  /// Returns an edit that replaces a scalar's text, keeping any quotes.
  package func replacement(ofScalar span: Span, by value: String) -> TextEdit {
    let isBesideNumber = Int(file.text(span)) != nil && Int(value) != nil
    return TextEdit(
      span, quote(around: span.range) != nil || isBesideNumber ? value : scalar(value))
  }

  /// Returns edits that remove items from one list.
  package func removal(ofItems ranges: [Range<Int>]) -> [TextEdit] {
    ranges.allSatisfy(isBlockItem)
      ? ranges.map(removalOfLines) : FlowRemoval(text: self, ranges: ranges).edits
  }

  /// Returns edits that change the numbers in a mapping such as `{a: 2, b: 1}`, or `nil` if one
  /// would become negative. An entry that reaches zero is removed.
  package func edits(ofCounts zones: DataNode, _ changes: [(name: String, by: Int)]) -> [TextEdit]?
  {
    guard !zones.hasMergeKey else { return nil }
    let entries = Array(zones.writtenEntries)
    var counts = entries.map { (name: $0.key.text, count: $0.value.int() ?? 0) }
    for change in changes {
      if let index = counts.firstIndex(where: { $0.name == change.name }) {
        counts[index].count += change.by
      } else {
        counts.append((change.name, change.by))
      }
    }
    guard let last = entries.last, counts.allSatisfy({ $0.count >= 0 }) else { return nil }
    guard zones.style == .block else {
      let kept = counts.filter { $0.count > 0 }.map {
        NewChild(key: $0.name, value: String($0.count))
      }
      return [TextEdit(zones.bodySpan, collection(kept, like: zones))]
    }
    let edits = zip(entries, counts).filter { $0.value.int() != $1.count }.map { entry, new in
      new.count > 0
        ? TextEdit(entry.value.bodySpan, String(new.count))
        : removalOfLine(of: entry.key.span.union(entry.value.span).range)
    }
    let added = counts.dropFirst(entries.count).map {
      "\(scalar($0.name, like: last.key)): \($0.count)"
    }
    return edits + addition(ofLines: added, after: last.key.span.union(last.value.span).range)
  }
}
