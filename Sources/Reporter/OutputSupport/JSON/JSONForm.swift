package import Syntax

/// A JSON encoder paired with its schema, so that the two cannot drift apart.
package struct JSONForm<Value> {
  package let shape: Shape
  /// Writes a value. Arrays and objects are written part by part, so that a large report is never
  /// held as a tree.
  fileprivate let write: (inout JSONWriter, Value) -> Void

  package init(shape: Shape, value: @escaping (Value) -> JSONValue) {
    self.init(shape) { $0.write(value($1)) }
  }

  private init(_ shape: Shape, write: @escaping (inout JSONWriter, Value) -> Void) {
    (self.shape, self.write) = (shape, write)
  }

  /// Returns the form of a value that is written as one of its parts.
  package func of<Whole>(_ part: @escaping (Whole) -> Value) -> JSONForm<Whole> {
    JSONForm<Whole>(shape) { write(&$0, part($1)) }
  }

  /// Returns `value` as a complete JSON document.
  package func render(_ value: Value) -> [UInt8] {
    JSONWriter(isCompact: false) { write(&$0, value) }.bytes
  }

  /// A nullable version of this form.
  package var orNull: JSONForm<Value?> {
    JSONForm<Value?>(.nullable(shape)) { writer, part in
      if let part { write(&writer, part) } else { writer.write(.null) }
    }
  }

  /// An object with these keys.
  package static func object(
    _ about: String, _ describe: (inout JSONKeys<Value>) -> Void
  ) -> JSONForm {
    var keys = JSONKeys<Value>()
    describe(&keys)
    return JSONForm(.object(about, keys.keys)) { [writers = keys.writers] writer, whole in
      writer.writeObject { for write in writers { write(&$0, whole) } }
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
    JSONForm(.list(of: item.shape)) { $0.writeList($1, item.write) }
  }

  /// Returns the form of an object with arbitrary keys, which `keys` describes.
  package static func map<Part>(
    of part: JSONForm<Part>, keys: String
  ) -> JSONForm where Value == [(String, Part)] {
    JSONForm(.map(of: part.shape, keys: keys)) { writer, entries in
      writer.writeObject { writer in
        for (key, value) in entries {
          writer.write(key: key)
          part.write(&writer, value)
        }
      }
    }
  }
}

/// The keys of an object, in their order.
package struct JSONKeys<Value> {
  fileprivate var keys: [ObjectShape.Key] = []
  fileprivate var writers: [(inout JSONWriter, Value) -> Void] = []

  /// Adds a required key. `about` documents it in the schema, and `part` extracts its value.
  package mutating func key<Part>(
    _ name: String, _ form: JSONForm<Part>, _ about: String = "",
    _ part: @escaping (Value) -> Part
  ) {
    let shape = form.shape
    keys.append(.init(name, shape, isRequired: true, about))
    writers.append { writer, whole in
      writer.write(key: name)
      form.write(&writer, part(whole))
    }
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
    writers.append { writer, whole in
      guard let value = part(whole) else { return }
      writer.write(key: name)
      form.write(&writer, value)
    }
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
  package static var decimals: Self {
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
