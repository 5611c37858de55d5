/// A JSON value that preserves key order. Dictionary literals omit keys whose value is `nil`.
package enum JSONValue: Sendable {
  case text(String)
  /// A number in decimal notation.
  case number(String)
  case boolean(Bool)
  case null
  case list([JSONValue])
  case object([(key: String, value: JSONValue)])

  /// Returns an integer.
  package static func integer(_ value: Int) -> JSONValue { .number(String(value)) }

  /// Returns an array of strings.
  package static func texts(_ texts: [String]) -> JSONValue { .list(texts.map(JSONValue.text)) }

  /// Whether the value is an empty array or object.
  package var isEmpty: Bool {
    switch self {
    case .list(let items): items.isEmpty
    case .object(let entries): entries.isEmpty
    case .text, .number, .boolean, .null: false
    }
  }

  /// Returns this object with the keys of `other` appended.
  package func with(_ other: JSONValue) -> JSONValue {
    guard case .object(let own) = self, case .object(let more) = other else { return self }
    return .object(own + more)
  }

  /// Returns the value as a JSON document, pretty-printed or on one line.
  package func render(isCompact: Bool = false) -> [UInt8] {
    JSONWriter(isCompact: isCompact) { $0.write(self) }.bytes
  }
}

extension JSONValue: ExpressibleByStringInterpolation, ExpressibleByIntegerLiteral,
  ExpressibleByBooleanLiteral, ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral
{
  package init(stringLiteral text: String) { self = .text(text) }
  package init(integerLiteral value: Int) { self = .integer(value) }
  package init(booleanLiteral flag: Bool) { self = .boolean(flag) }
  package init(arrayLiteral items: JSONValue...) { self = .list(items) }
  package init(dictionaryLiteral entries: (String, JSONValue?)...) {
    self = .object(entries.compactMap { key, value in value.map { (key, $0) } })
  }
}
