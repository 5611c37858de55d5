package import Syntax

extension Shape {
  /// A valid value in YAML flow style; `nil` if only the key can supply a meaningful one.
  package var example: String? {
    switch self {
    case .object(let object):
      let required = object.requiredKeys
      let pairs = (required.isEmpty ? Array(object.keys.prefix(1)) : required).map(\.exampleEntry)
      return pairs.contains(nil) ? nil : "{\(pairs.compactMap(\.self).joined(separator: ", "))}"
    case .list(let item, _, _): return item.example.map { "[\($0)]" }
    case .text(let example, _): return example.isEmpty ? nil : example
    case .integer(let range): return String(min(max(3, range.lowerBound), range.upperBound))
    case .fraction: return "0.001"
    case .number: return "10"
    case .boolean: return "true"
    case .nullable(let inner): return inner.example
    case .choice(let words): return words.first
    case .either(let shapes): return shapes.firstResult(\.example)
    case .map, .scalar: return nil
    }
  }
}

extension ObjectShape.Key {
  /// The key with a valid value, `zones: {a: 1}`; `nil` if there is no example.
  var exampleEntry: String? { (example ?? shape.example).map { "\(name): \($0)" } }
}
