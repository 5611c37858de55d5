package import Syntax

/// An entry or an item that is about to be written.
package struct NewChild {
  /// The key; `nil` for an item of a list.
  package var key: String?
  /// The formatted value. Any line after the first has its full indentation.
  package var value: String
  /// The existing entry or item whose quotes and spacing it gets.
  var model: WrittenChild?

  package init(key: String? = nil, value: String, model: WrittenChild? = nil) {
    self.key = key
    self.value = value
    self.model = model
  }
}

/// Formats new values with the layout, spacing and quotes of existing ones.
extension EditedText {
  /// Returns a scalar with the quotes of another. Beside a plain number, a number stays plain.
  package func scalar(_ value: String, like model: DataNode?) -> String {
    guard let model, model.isNonEmptyScalar, !model.isAlias else { return scalar(value) }
    let quote = quote(at: Int(model.bodySpan.start))
    if isJSON, quote == nil, Int(value) == nil { return scalar(value) }
    let isText = !ScalarText.mayResolveToNonString(model.text)
    return ScalarText.write(value, mustBeText: isText, isFlow: true, quote: quote)
  }

  /// Returns a list or a mapping with the layout of another, for the same depth in the file.
  package func collection(_ children: [NewChild], like model: DataNode) -> String {
    let old = model.writtenChildren
    guard let first = old.first, !children.isEmpty, !isFlowOnly else {
      return model.kind == .sequence
        ? list(children.map(\.value)) : mapping(children.map { ($0.key ?? "", $0.value) })
    }
    guard model.style == .flow else {
      let start = Int(model.bodySpan.start)
      return children.map { blockText(of: $0, beside: first) }
        .joined(separator: lineBreak(at: start) + indentation(to: start))
    }
    let opening = space(before: first.span)
    let defaultSeparator = opening.isEmpty ? " " : opening
    let separator = old.count > 1 ? space(before: old[1].span) : defaultSeparator
    let texts = children.enumerated().map { index, child in
      let own = child.model.flatMap { $0.span == first.span ? nil : space(before: $0.span) }
      return (index == 0 ? opening : "," + (own ?? separator)) + text(of: child, beside: first)
    }
    let end = Int(model.span.end)
    let (open, close) = model.kind == .sequence ? ("[", "]") : ("{", "}")
    return open + texts.joined() + space(before: span(end - 1..<end)) + close
  }

  /// Returns the mapping that takes the place of a scalar: in block style if its list is, unless the
  /// file writes such items on one line.
  package func mapping(_ entries: [(key: String, value: String)], replacing item: WrittenChild)
    -> String
  {
    guard item.key == nil, item.parent.style == .block, !hasFlowItems else {
      return mapping(entries)
    }
    let start = Int(item.span.start)
    return entries.map { "\(scalar($0.key)): \($0.value)" }
      .joined(separator: lineBreak(at: start) + indentation(to: start))
  }

  /// Returns a new list of mappings, from after the colon of the entry whose place it takes.
  package func list(ofMappings items: [[(key: String, value: String)]], under entry: WrittenChild)
    -> String
  {
    guard entry.parent.style == .block else { return " " + list(items.map(mapping)) }
    let start = Int(entry.span.start)
    let indent = indentation(to: start)
    // The list is indented as far from its key as that key is from the enclosing one.
    let outer = entry.parent.tree.root.path(to: entry.span).dropLast().last
    let outerIndent = outer.map { prefix(of: Int($0.span.start)).count } ?? 0
    let step = String(repeating: " ", count: max(2, indent.count - outerIndent))
    let lead = lineBreak(at: start) + indent + step
    return items.map { entries in
      let lines = entries.map { "\(scalar($0.key)): \($0.value)" }
      return lead + "- " + (hasFlowItems ? mapping(entries) : lines.joined(separator: lead + "  "))
    }.joined()
  }

  /// Whether any block list in the file has a flow mapping as an item.
  package var hasFlowItems: Bool { ByteSearch.contains("- {", in: bytes) }

  /// Returns edits that add entries or items after one of their siblings. They are set off by blank lines
  /// if that sibling is.
  package func addition(ofSiblings children: [NewChild], after last: WrittenChild) -> [TextEdit] {
    guard !children.isEmpty else { return [] }
    guard last.parent.style == .block else {
      let texts = children.map { text(of: $0, beside: last) }
      return addition(ofItems: texts, after: last.span.range)
    }
    let indent = indentation(to: Int(last.parent.bodySpan.start))
    let lines = CommentedLines(of: last.span.range, in: self)
    let isSetOff = lines.followsBlankLine && last.span != last.parent.writtenChildren.first?.span
    let added = children.flatMap {
      (isSetOff ? [""] : []) + [indent + blockText(of: $0, beside: last)]
    }
    return [insertionOfLines(added, below: lines.end)]
  }

  /// Returns a child of a block collection, from its dash or its key.
  private func blockText(of child: NewChild, beside sibling: WrittenChild) -> String {
    let dash = sibling.key == nil ? "-" + space(before: sibling.span) : ""
    return dash + text(of: child, beside: sibling)
  }

  private func text(of child: NewChild, beside sibling: WrittenChild) -> String {
    guard let key = child.key else { return child.value }
    let modelKey = (child.model ?? sibling).key
    let written = modelKey.flatMap { $0.text == key ? file.text($0.bodySpan) : nil }
    let start = (written ?? scalar(key, like: modelKey)) + ":"
    guard !child.value.isEmpty else { return start }
    guard let value = child.model?.value, !value.bodySpan.range.isEmpty, !isFlowOnly else {
      return start + " " + child.value
    }
    return start + space(before: value.bodySpan) + child.value
  }

  /// Returns the blanks before a span, or a line break and the indentation if it starts its line.
  private func space(before span: Span) -> String {
    let start = Int(span.start)
    let prefix = prefix(of: start)
    guard !prefix.allSatisfy(\.isWhitespace) else { return lineBreak(at: start) + prefix }
    return String(prefix.reversed().prefix(while: \.isWhitespace))
  }

  private func indentation(to offset: Int) -> String {
    String(repeating: " ", count: prefix(of: offset).count)
  }
}
