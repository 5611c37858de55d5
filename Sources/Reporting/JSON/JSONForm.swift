package import Syntax

/// A JSON encoder paired with its schema, so that the two cannot drift apart.
package struct JSONForm<Value> {
  package let shape: Shape
  let value: (Value) -> JSONValue

  package init(shape: Shape, value: @escaping (Value) -> JSONValue) {
    self.shape = shape
    self.value = value
  }

  /// Returns `value` as a complete JSON document.
  package func render(_ value: Value) -> [UInt8] { self.value(value).render() }

  /// A nullable version of this form.
  package var orNull: JSONForm<Value?> {
    JSONForm<Value?>(shape: .nullable(shape)) { $0.map(value) ?? .null }
  }

  /// An object with these keys.
  package static func object(
    _ about: String, _ describe: (inout JSONKeys<Value>) -> Void
  ) -> JSONForm {
    var keys = JSONKeys<Value>()
    describe(&keys)
    let parts = keys.parts
    return JSONForm(shape: .object(about, keys.keys)) { whole in
      var entries: [(key: String, value: JSONValue)] = []
      entries.reserveCapacity(parts.count)
      for part in parts {
        if let entry = part(whole) { entries.append(entry) }
      }
      return .object(entries)
    }
  }

  /// Returns the form of a report's top-level object, which starts with `formatVersion`.
  package static func report(
    _ about: String, _ describe: (inout JSONKeys<Value>) -> Void
  ) -> JSONForm {
    object(about) { keys in
      keys.key("formatVersion", .choice(["1"]), "The version of this format.") { _ in "1" }
      describe(&keys)
    }
  }

  /// An array of items of one form.
  package static func list<Item>(of item: JSONForm<Item>) -> JSONForm where Value == [Item] {
    JSONForm(shape: .list(of: item.shape)) { .list($0.map(item.value)) }
  }

  /// Returns the form of an object with arbitrary keys, which `keys` describes.
  package static func map<Part>(
    of part: JSONForm<Part>, keys: String
  ) -> JSONForm where Value == [(String, Part)] {
    JSONForm(shape: .map(of: part.shape, keys: keys)) { .object($0.map { ($0, part.value($1)) }) }
  }
}

/// The keys of an object, in their order.
package struct JSONKeys<Value> {
  fileprivate var keys: [ObjectShape.Key] = []
  fileprivate var parts: [(Value) -> (key: String, value: JSONValue)?] = []

  /// Adds a required key. `about` documents it in the schema, and `part` extracts its value.
  package mutating func key<Part>(
    _ name: String, _ form: JSONForm<Part>, _ about: String = "",
    _ part: @escaping (Value) -> Part
  ) {
    let shape = form.shape
    keys.append(.init(name, shape, isRequired: true, about))
    parts.append { (name, form.value(part($0))) }
  }

  /// Adds a key whose value is `null` if `part` returns `nil`.
  package mutating func key<Part>(
    _ name: String, _ form: JSONForm<Part>, _ about: String = "",
    _ part: @escaping (Value) -> Part?
  ) {
    key(name, form.orNull, about, part)
  }

  /// Adds a key that is omitted if `part` returns `nil`.
  package mutating func optional<Part>(
    _ name: String, _ form: JSONForm<Part>, _ about: String = "",
    _ part: @escaping (Value) -> Part?
  ) {
    let shape = form.shape
    keys.append(.init(name, shape, about))
    parts.append { part($0).map { (name, form.value($0)) } }
  }
}

extension JSONForm<String> {
  /// A string.
  package static var text: Self { Self(shape: .text(example: "")) { .text($0) } }

  /// Returns the form of a string restricted to `words`.
  package static func choice(_ words: [String]) -> Self {
    Self(shape: .choice(words)) { .text($0) }
  }

  /// A decimal count: a number up to 2^53, and a string above that, where parsers lose precision.
  static var decimals: Self {
    let shape = Shape.either([
      .integer(0...Int.max), .text(example: "", pattern: "^[0-9]+$"),
    ])
    return Self(shape: shape) { count in
      Int(count).map { $0 <= 1 << 53 } == true ? .number(count) : .text(count)
    }
  }
}

extension JSONForm<[String]> {
  /// An array of strings.
  package static var texts: Self { .list(of: .text) }
}

extension JSONForm<Int> {
  /// A non-negative integer.
  package static var count: Self { integer(from: 0) }

  /// Returns the form of an integer with the given minimum.
  package static func integer(from least: Int) -> Self {
    Self(shape: .integer(least...Int.max)) { .integer($0) }
  }
}

extension JSONForm<Double> {
  /// Any number.
  package static var number: Self { Self(shape: .number) { .number($0.description) } }
  /// A number from 0 to 1.
  package static var fraction: Self { Self(shape: .fraction) { .number($0.description) } }
}

extension JSONForm<Bool> {
  /// True or false.
  package static var boolean: Self { Self(shape: .boolean) { .boolean($0) } }
}

extension JSONForm where Value: RawRepresentable & CaseIterable, Value.RawValue == String {
  /// The raw value of an enum case.
  package static var word: Self {
    Self(shape: .choice(Value.allCases.map(\.rawValue))) { .text($0.rawValue) }
  }
}
