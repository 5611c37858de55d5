package import ClusterModel
package import FormatSupport
package import Syntax

/// Edits flags that are mapping entries: `name: value`.
package struct MappingEdits {
  let set: FlagSet
  let text: EditedText

  package init(set: FlagSet, text: EditedText) {
    self.set = set
    self.text = text
  }

  /// Adds an entry after the last one.
  package func add(_ name: String, _ value: String, mustBeText: Bool) -> [TextEdit]? {
    guard let last = set.lastFlag else { return nil }
    let range = last.entrySpan.range
    let isFlow = isFlow
    let quote = text.quote(besides: set.flags, for: value)
    let written = ScalarText.write(value, mustBeText: mustBeText, isFlow: isFlow, quote: quote)
    let entry = text.isJSON ? "\"\(name)\": \(written)" : "\(name): \(written)"
    let prefix = text.prefix(of: range.lowerBound)
    if isFlow { return text.addition(entry, behind: range) }
    guard prefix.allSatisfy({ $0.isWhitespace || $0 == "-" }), text.endsLine(at: range.upperBound)
    else { return nil }
    let indent = String(prefix.map { $0 == "-" ? " " : $0 })
    return [text.insertionOfLines([indent + entry], below: range.upperBound)]
  }

  /// Removes entries. A mapping that becomes empty is written as `{}`.
  package func remove(_ flags: [Flag]) -> [TextEdit]? {
    if isFlow {
      return FlowRemoval(text: text, ranges: flags.map(\.entrySpan.range)).edits.withoutOverlap
    }
    var edits: [TextEdit] = []
    for flag in flags {
      let range = flag.entrySpan.range
      guard text.prefix(of: range.lowerBound).allSatisfy(\.isWhitespace),
        text.endsLine(at: range.upperBound)
      else { return nil }
      edits.append(text.removalOfLine(of: range))
    }
    if flags.count == set.flags.count, !text.hasEntries(under: set.anchor, besides: edits) {
      guard let empty = text.emptyCollectionEdit(after: set.anchor, "{}") else { return nil }
      edits.insert(empty, at: 0)
    }
    return edits.withoutOverlap
  }

  private var isFlow: Bool { text.isJSON || text.isFlow(after: set.anchor) }
}

/// Edits flags that are set through differently named fields, such as inventory variables.
package struct FieldEdits {
  let set: FlagSet
  /// The field of each flag.
  let names: [String: String]
  let text: EditedText

  package init(set: FlagSet, names: [String: String], text: EditedText) {
    self.set = set
    self.names = names
    self.text = text
  }

  /// Adds a field after the file's last one, as `name: value` or `name=value` to match it. Returns
  /// `nil` if the flag has no field.
  package func add(_ name: String, _ value: String) -> [TextEdit]? {
    guard let field = names[name], let last = last else { return nil }
    let between = text.file.text(Int(last.nameSpan.end)..<Int(last.valueSpan.start))
    if between.hasSubstring("=") { return addLine("\(field)=\(value)", after: last) }
    guard between.hasSubstring(":") else { return nil }
    let own = FlagSet(
      component: set.component, flags: [last], style: .mapping(stringsOnly: false),
      anchor: set.anchor.file == text.file.id ? set.anchor : last.nameSpan, format: set.format)
    return MappingEdits(set: own, text: text).add(field, value, mustBeText: false)
  }

  /// The last field that is written in the file.
  private var last: Flag? {
    self.set.flags.filter { $0.valueSpan.file == text.file.id && $0.nameSpan != $0.valueSpan }
      .max { $0.entrySpan.end < $1.entrySpan.end }
  }

  /// Adds a line to a variables section. Returns `nil` if the last variable is on a host's line.
  private func addLine(_ entry: String, after last: Flag) -> [TextEdit]? {
    guard text.prefix(of: last.nameSpan.range.lowerBound).allSatisfy(\.isWhitespace) else {
      return nil
    }
    return [text.insertionOfLines([entry], below: last.valueSpan.range.upperBound)]
  }
}
