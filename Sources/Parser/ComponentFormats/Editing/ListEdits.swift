package import ClusterModel
package import FormatSupport
package import Syntax

/// Edits flags that are list items: `--name=value` or `{name, value}`.
package struct ListEdits {
  let set: FlagSet
  let text: EditedText

  package init(set: FlagSet, text: EditedText) {
    self.set = set
    self.text = text
  }

  /// Replaces the value in `--name=value`.
  package func replaceItem(_ flag: Flag, _ value: String) -> [TextEdit]? {
    let entry = flag.entrySpan.range
    if let quote = text.quote(at: entry.lowerBound) {
      return ScalarText.needsNoEscaping(value, in: quote) ? [TextEdit(flag.valueSpan, value)] : nil
    }
    guard flag.valueSpan.range.upperBound <= entry.upperBound else { return nil }
    if ScalarText.isPlain("--x=\(value)", inFlow: !text.isBlockItem(entry)) {
      return [TextEdit(flag.valueSpan, value)]
    }
    let name = text.file.text(flag.nameSpan)
    let item = ScalarText.write(
      "\(name)=\(value)", mustBeText: true, isFlow: true, quote: ScalarText.doubleQuote)
    return [TextEdit(flag.entrySpan, item)]
  }

  /// Adds an item after the last flag, or else after the program.
  package func add(_ name: String, _ value: String) -> [TextEdit]? {
    let range = last
    let isBlockListItem = text.isBlockItem(range)
    guard isBlockListItem || isFlow(range) else { return nil }
    let prefix = text.prefix(of: range.lowerBound)
    let lineBreak = text.lineBreak(at: range.upperBound)
    let items = items(name, value, after: range, isFlow: !isBlockListItem, lineBreak: lineBreak)
    if isBlockListItem {
      guard text.endsLine(at: range.upperBound) else { return nil }
      return [text.insertionOfLines(items.map { prefix + $0 }, below: range.upperBound)]
    }
    let separator = prefix.allSatisfy(\.isWhitespace) ? ",\(lineBreak)\(prefix)" : ", "
    return text.addition(items.joined(separator: separator), behind: range)
  }

  /// Removes items. A list that becomes empty is written as `[]`.
  package func remove(_ flags: [Flag]) -> [TextEdit]? {
    var edits: [TextEdit] = []
    var flow: [Range<Int>] = []
    for flag in flags {
      let range = flag.entrySpan.range
      if text.isBlockItem(range) {
        guard text.endsLine(at: range.upperBound) else { return nil }
        edits.append(text.removalOfLine(of: range))
      } else {
        guard isFlow(range) else { return nil }
        flow.append(range)
      }
    }
    edits += FlowRemoval(text: text, ranges: flow).edits
    if flags.count == set.flags.count, set.format != .staticPod,
      let first = flags.first, text.isBlockItem(first.entrySpan.range),
      !text.hasEntries(under: set.anchor, besides: edits)
    {
      guard let empty = text.emptyCollectionEdit(after: set.anchor, "[]") else { return nil }
      edits.insert(empty, at: 0)
    }
    return edits.withoutOverlap
  }

  /// Returns `--name=value`, or separate name and value items if the last flag is written that way.
  private func items(
    _ name: String, _ value: String, after last: Range<Int>, isFlow: Bool, lineBreak: String
  ) -> [String] {
    if set.style == .nameValueList || set.style == .variableList {
      return [pair(name, value, after: last, isFlow: isFlow, lineBreak: lineBreak)]
    }
    let quote = text.quote(at: last.lowerBound) ?? (text.isJSON ? ScalarText.doubleQuote : nil)
    func item(_ item: String, _ quote: UInt8?) -> String {
      ScalarText.write(item, mustBeText: true, isFlow: isFlow, quote: quote)
    }
    let flag = set.lastFlag
    if let flag, !flag.isBare, flag.nameSpan.end + 1 < flag.valueSpan.start {
      let own = text.quote(besides: set.flags, for: value)
      return [item("--\(name)", quote), item(value, own)]
    }
    let hasDashes = flag.map { text.file.text($0.entrySpan).hasSubstring("--") } ?? false
    let dashes = set.style == .assignmentList && !hasDashes ? "" : "--"
    return [item("\(dashes)\(name)=\(value)", quote)]
  }

  private func pair(
    _ name: String, _ value: String, after last: Range<Int>, isFlow: Bool, lineBreak: String
  ) -> String {
    let name = set.style == .variableList ? EtcdEnvironment.variable(of: name) : name
    let isFlowItem = isFlow || text.bytes[safe: last.lowerBound] == UInt8(ascii: "{")
    let written = ScalarText.write(
      value, mustBeText: true, isFlow: isFlowItem, quote: text.quote(besides: set.flags, for: value)
    )
    if text.isJSON { return "{\"name\": \"\(name)\", \"value\": \(written)}" }
    if isFlowItem { return "{name: \(name), value: \(written)}" }
    let indent = text.prefix(of: last.lowerBound).map { $0 == "\t" ? "\t" : " " as Character }
    return "name: \(name)\(lineBreak)\(String(indent))value: \(written)"
  }

  /// The range to insert after: the last flag, or else the program including its quotes.
  private var last: Range<Int> {
    if let flag = self.set.lastFlag { return flag.entrySpan.range }
    let anchor = set.anchor.range
    guard text.quote(around: anchor) != nil else { return anchor }
    return (anchor.lowerBound - 1)..<(anchor.upperBound + 1)
  }

  private func isFlow(_ range: Range<Int>) -> Bool {
    let before = text.bytes[..<min(range.lowerBound, text.bytes.count)]
    let last = before.last { !$0.isWhitespace }
    return last == UInt8(ascii: "[") || last == UInt8(ascii: ",")
  }
}

extension EditedText {
  /// Returns whether the block under a key has entries that survive these removals. In a description,
  /// several components can share one block, so it may outlast the flags of one of them.
  func hasEntries(under key: Span, besides removals: [TextEdit]) -> Bool {
    let keyLine = line(at: Int(key.start))
    let keyColumn = bytes[keyLine].prefix { $0.isOne(of: " -") }.count

    for content in bytes[keyLine.upperBound...].split(separator: UInt8(ascii: "\n")) {
      guard let start = content.firstIndex(where: { !$0.isWhitespace }) else { continue }
      let isRemoved = removals.contains { $0.span.range.contains(start) }
      if isRemoved || content[start] == UInt8(ascii: "#") { continue }

      let column = start - content.startIndex
      let isListItem = content[start...].starts(with: "- ".utf8)
      return column > keyColumn || column == keyColumn && isListItem
    }
    return false
  }
}
