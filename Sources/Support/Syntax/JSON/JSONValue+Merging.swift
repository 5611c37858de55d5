extension JSONValue {
  /// Returns this object with the keys of another. Objects under the same key are merged too, and lists are joined.
  public func merging(_ other: JSONValue) -> JSONValue {
    if case .list(let items) = self, case .list(let added) = other { return .list(items + added) }
    guard case .object(var entries) = self, case .object(let added) = other else { return other }

    for (key, value) in added {
      if let index = entries.firstIndex(where: { $0.key == key }) {
        entries[index].value = entries[index].value.merging(value)
      } else {
        entries.append((key, value))
      }
    }
    return .object(entries)
  }

  /// Returns the value inside objects with these keys, outermost first.
  public func nested(under keys: [String]) -> JSONValue {
    keys.reversed().reduce(self) { inner, key in .object([(key, inner)]) }
  }

  /// The value as YAML on one line, for names, durations and URLs. Those need quotes only if they are numbers.
  public var flowYAML: String {
    switch self {
    case .text(let text): Int(text) == nil ? text : "\"\(text)\""
    case .number(let digits): digits
    case .boolean(let value): "\(value)"
    case .null: "null"
    case .list(let items): "[\(items.map(\.flowYAML).joined(separator: ", "))]"
    case .object(let entries):
      "{\(entries.map { "\($0.key): \($0.value.flowYAML)" }.joined(separator: ", "))}"
    }
  }
}
