internal import Syntax

/// An ordered mapping that omits missing and empty values.
struct SpecMap {
  var entries: [(key: String, value: JSONValue)] = []

  /// Adds a key, unless its value is `nil` or an empty collection.
  mutating func add(_ key: String, _ value: JSONValue?) {
    if let value, !value.isEmpty { entries.append((key, value)) }
  }

  mutating func add(_ key: String, _ text: String?) { add(key, text.map(JSONValue.text)) }

  /// Adds a key even if its value is an empty collection, which states that there are no items.
  mutating func addEvenIfEmpty(_ key: String, _ value: JSONValue) { entries.append((key, value)) }

  var value: JSONValue { .object(entries) }
}

/// Writes values as YAML that parses back to the same values.
struct SpecYAML {
  private(set) var text = ""
  private let isCompact: Bool
  private var placeholders: [String: String]
  private let guesses: [MadeUpValue]

  /// Writes a document whose root is a mapping. `SpecBuilder` describes the options.
  init(_ root: JSONValue, isCompact: Bool, placeholders: [String: String], madeUp: [MadeUpValue]) {
    self.isCompact = isCompact
    self.placeholders = placeholders
    guesses = madeUp.filter { $0.placedMachines != nil }
    for value in madeUp where value.placedMachines == nil {
      self.placeholders[value.text] = placeholders[value.text] ?? value.note
    }
    if case .object(let entries) = root { write(entries, indent: 0) }
  }

  private mutating func write(_ entries: [(key: String, value: JSONValue)], indent: Int) {
    for (index, (key, value)) in entries.enumerated() {
      // The first key of a list item follows its dash on the same line.
      if index > 0 || !text.hasSuffix("- ") { text += String(repeating: " ", count: indent) }
      text += "\(YAMLText.scalar(key, inFlow: false)):"
      let isShort =
        value.isEmpty
        || isCompact
          && (["metadata", "failureDomains", "workers"].contains(key)
            || indent > 2 && fitsLine(value))
      let guess = MadeUpValue.comment(
        on: guesses.filter { indent == 2 && $0.placedMachines?.rawValue == key })
      switch value {
      case .object(let entries) where !isShort:
        text += guess + "\n"
        write(entries, indent: indent + 2)
      case .list(let items) where !isShort:
        text += guess + "\n"
        for item in items { write(item: item, indent: indent + 2) }
      default: text += " " + line(value)
      }
    }
  }

  private func fitsLine(_ value: JSONValue) -> Bool {
    if case .object = value { Self.inline(value).utf8.count <= 120 } else { false }
  }

  private mutating func write(item: JSONValue, indent: Int) {
    text += String(repeating: " ", count: indent) + "- "
    switch item {
    case .object(let entries) where !entries.isEmpty && !isCompact:
      write(entries, indent: indent + 2)
    default: text += line(item)
    }
  }

  /// Returns the rest of a line: a value, and a comment that names its placeholders.
  private func line(_ value: JSONValue) -> String {
    let notes =
      placeholders.isEmpty ? [] : Self.hosts(in: value).compactMap { placeholders[$0] }.uniqued
    return Self.inline(value, inFlow: false) + MarkedPlaceholder.comment(describing: notes) + "\n"
  }

  private static func hosts(in value: JSONValue) -> [String] {
    switch value {
    case .text(let text): [text, EndpointURL.parse(text)?.host ?? text]
    case .object(let entries): entries.flatMap { hosts(in: $0.value) }
    default: []
    }
  }

  private static func inline(_ value: JSONValue, inFlow: Bool = true) -> String {
    switch value {
    case .text(let text): YAMLText.scalar(text, inFlow: inFlow)
    case .number(let text): text
    case .boolean(let flag): flag ? "true" : "false"
    case .null: "null"
    case .list(let items): "[\(items.map { inline($0) }.joined(separator: ", "))]"
    case .object(let entries):
      "{\(entries.map { "\(YAMLText.scalar($0.key)): \(inline($0.value))" }.joined(separator: ", "))}"
    }
  }
}
