package import Syntax

extension Shape {
  /// The name of this type in the reference: "list of strings".
  package var typeName: String { typeName(isPlural: false) }

  private func typeName(isPlural: Bool) -> String {
    let s = isPlural ? "s" : ""
    switch self {
    case .object: return "mapping\(s)"
    case .map(let value, let keys):
      return "map\(s) from \(keys) to \(value.typeName(isPlural: false))"
    case .list(.choice(let words), _, _):
      return "list\(s) of " + words.map { "`\($0)`" }.joined(separator: ", ")
    case .list(let item, _, _): return "list\(s) of \(item.typeName(isPlural: true))"
    case .text: return "string\(s)"
    case .integer(let range) where range.upperBound == .max: return "integer\(s)"
    case .integer(let range): return "integer\(s) (\(range.lowerBound)–\(range.upperBound))"
    case .fraction: return "number\(s) (0–1)"
    case .number: return "number\(s)"
    case .boolean: return "boolean\(s)"
    case .scalar: return "scalar\(s)"
    case .nullable(let inner): return "\(inner.typeName(isPlural: isPlural)) or null"
    case .choice(let words):
      return Shape.choice(words.map { $0.isEmpty ? "an empty string" : "`\($0)`" }).description
    case .either(let shapes):
      // A comma keeps "list of strings or mappings, or mapping" unambiguous.
      let names = shapes.map { $0.typeName(isPlural: isPlural) }
      let isNested = names.dropLast().contains {
        $0.hasSubstring(" or ") || $0.hasSubstring(" to ")
      }
      return names.joined(separator: isNested ? ", or " : " or ")
    }
  }
}
