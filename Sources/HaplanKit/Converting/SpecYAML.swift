internal import Syntax

/// An ordered mapping that omits missing and empty values.
struct SpecMap {
  var entries: [(key: String, value: JSONValue)] = []

  init() {}

  /// Adds a key, unless its value is `nil` or an empty collection.
  mutating func add(_ key: String, _ value: JSONValue?) {
    if let value, !value.isEmpty { entries.append((key, value)) }
  }

  mutating func add(_ key: String, _ text: String?) { add(key, text.map(JSONValue.text)) }

  var value: JSONValue { .object(entries) }
}

/// Writes values as block YAML that parses back to the same values.
struct SpecYAML {
  private(set) var text = ""

  /// Writes a document whose root is a mapping.
  init(_ root: JSONValue) {
    if case .object(let entries) = root { write(entries, indent: 0) }
  }

  private mutating func write(_ entries: [(key: String, value: JSONValue)], indent: Int) {
    for (index, entry) in entries.enumerated() {
      // The first key of a list item follows its dash on the same line.
      if index > 0 || !text.hasSuffix("- ") { text += String(repeating: " ", count: indent) }
      text += "\(YAMLText.scalar(entry.key, inFlow: false)):"
      writeAfterKey(entry.value, indent: indent)
    }
  }

  private mutating func writeAfterKey(_ value: JSONValue, indent: Int) {
    switch value {
    case .object(let entries):
      text += entries.isEmpty ? " {}\n" : "\n"
      write(entries, indent: indent + 2)
    case .list(let items):
      text += items.isEmpty ? " []\n" : "\n"
      for item in items { write(item: item, indent: indent + 2) }
    default: text += " \(Self.inline(value))\n"
    }
  }

  private mutating func write(item: JSONValue, indent: Int) {
    text += String(repeating: " ", count: indent) + "- "
    switch item {
    case .object(let entries) where !entries.isEmpty: write(entries, indent: indent + 2)
    default: text += "\(Self.inline(item))\n"
    }
  }

  private static func inline(_ value: JSONValue) -> String {
    switch value {
    case .text(let text): YAMLText.scalar(text, inFlow: false)
    case .number(let text): text
    case .boolean(let flag): flag ? "true" : "false"
    case .null: "null"
    case .list(let items): "[\(items.map(inFlow).joined(separator: ", "))]"
    case .object(let entries):
      "{\(entries.map { "\(YAMLText.quoted($0.key)): \(inFlow($0.value))" }.joined(separator: ", "))}"
    }
  }

  private static func inFlow(_ value: JSONValue) -> String {
    if case .text(let text) = value { YAMLText.quoted(text) } else { inline(value) }
  }
}
