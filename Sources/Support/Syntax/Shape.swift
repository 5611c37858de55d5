/// The schema of a value in one of haplan's own file formats. Both input validation and the
/// published JSON Schemas are derived from it.
package enum Shape: Sendable {
  /// A mapping with only these keys, plus any that start with `x-`.
  case object(ObjectShape)
  /// A mapping with arbitrary keys whose values share one shape.
  indirect case map(of: Shape, keys: String)
  indirect case list(of: Shape, atLeast: Int = 0, atMost: Int = Shape.maxItems)
  /// A string, with an example and an optional regular expression for the JSON Schema.
  case text(example: String, pattern: String? = nil)
  /// An integer in a range.
  case integer(ClosedRange<Int>)
  /// A number from 0 to 1.
  case fraction
  /// Any number.
  case number
  case boolean
  /// The shape, or null.
  indirect case nullable(Shape)
  /// One of these words.
  case choice([String])
  /// Any scalar, interpreted by the program that receives it.
  case scalar
  /// One of several shapes, distinguished by node kind.
  case either([Shape])
}

/// The keys of a mapping, in documentation order.
package final class ObjectShape: Sendable {
  /// One key of a mapping.
  package final class Key: Sendable {
    package let name: String
    package let isRequired: Bool
    /// A one-sentence description for the schema.
    package let about: String
    /// A value in YAML flow style for the reference; `nil` if the shape's own example fits.
    package let example: String?
    /// Builds the shape lazily, because it may be large and most keys are absent from a document.
    private let makeShape: @Sendable () -> Shape

    package init(
      _ name: String, _ shape: @autoclosure @escaping @Sendable () -> Shape,
      isRequired: Bool = false, _ about: String, example: String? = nil
    ) {
      self.name = name
      self.isRequired = isRequired
      self.about = about
      self.example = example
      makeShape = shape
    }

    /// The shape of the key's value.
    package var shape: Shape { makeShape() }
  }

  package let about: String
  package let keys: [Key]
  /// The names of the keys. Threads can search them without contending for the keys' reference counts.
  package let names: [String]
  package let requiredKeys: [Key]

  package init(_ about: String, _ keys: [Key]) {
    self.about = about
    self.keys = keys
    names = keys.map(\.name)
    requiredKeys = keys.filter(\.isRequired)
  }

  /// Returns the key with the given name, if any.
  package func key(_ name: String) -> Key? { keys.first { $0.name == name } }
}

extension Shape {
  /// The default maximum length of a list. A longer one is assumed to be a mistake.
  package static let maxItems = 1000

  /// Returns the shape of a mapping with the given keys.
  package static func object(_ about: String, _ keys: [ObjectShape.Key]) -> Shape {
    .object(ObjectShape(about, keys))
  }

  /// The phrase that error messages use for this shape: "an integer from 1 to 1000".
  package var description: String {
    switch self {
    case .object, .map: "a mapping"
    case .list(_, let least, _): least > 0 ? "a non-empty list" : "a list"
    case .text(let example, _): example.isEmpty ? "a string" : "a string such as \(example)"
    case .integer(let range): "an integer from \(range.lowerBound) to \(range.upperBound)"
    case .fraction: "a number from 0 to 1"
    case .number: "a number"
    case .boolean: "true or false"
    case .nullable(let shape): "\(shape.description) or null"
    case .choice(let words): Self.alternatives(words)
    case .scalar: "a string, number or boolean"
    case .either(let shapes): Self.alternatives(shapes.map(\.description))
    }
  }

  private static func alternatives(_ words: [String]) -> String {
    words.isEmpty ? "nothing" : Words.listed(words, "or")
  }
}
