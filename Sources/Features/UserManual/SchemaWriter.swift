internal import Syntax

/// Writes a shape as JSON Schema, draft 2020-12.
struct SchemaWriter {
  /// Whether unknown keys are allowed. Reports may gain keys, whereas inputs are checked strictly.
  let allowsUnknownKeys: Bool

  func schema(of shape: Shape) -> JSONValue {
    switch shape {
    case .object(let object): schema(of: object)
    case .map(let value, let keys):
      [
        "type": "object", "description": "Keyed by \(keys).",
        "additionalProperties": schema(of: value),
      ]
    case .list(let item, let least, let most):
      [
        "type": "array", "minItems": least > 0 ? .integer(least) : nil,
        "maxItems": allowsUnknownKeys || most == .max ? nil : .integer(most),
        "items": schema(of: item),
      ]
    case .text(let example, let pattern):
      [
        "type": "string", "minLength": allowsUnknownKeys ? nil : 1,
        "pattern": pattern.map(JSONValue.text),
        "examples": example.isEmpty ? nil : [.text(example)],
      ]
    case .integer(let range):
      [
        "type": "integer", "minimum": .integer(range.lowerBound),
        "maximum": range.upperBound < .max ? .integer(range.upperBound) : nil,
      ]
    case .fraction: ["type": "number", "minimum": 0, "maximum": 1]
    case .number: ["type": "number"]
    case .boolean: ["type": "boolean"]
    case .nullable(let inner): ["anyOf": [schema(of: inner), ["type": "null"]]]
    case .choice(let words): ["enum": .texts(words)]
    case .scalar: ["type": ["string", "number", "boolean"]]
    case .either(let shapes): ["anyOf": .list(shapes.map(schema))]
    }
  }

  private func schema(of object: ObjectShape) -> JSONValue {
    let properties = object.keys.map { key in
      let schema = schema(of: key.shape)
      return (
        key.name,
        hasDescription(key.shape) ? schema : schema.with(["description": .text(key.about)])
      )
    }
    let required = object.keys.filter(\.isRequired).map(\.name)
    return [
      "type": "object", "description": .text(object.about), "properties": .object(properties),
      "required": required.isEmpty ? nil : .texts(required),
      "patternProperties": allowsUnknownKeys ? nil : ["^x-": [:]],
      "additionalProperties": allowsUnknownKeys ? nil : false,
    ]
  }

  /// Returns a schema that describes a shape, but allows other keys, other words and values of other
  /// types. A keyword applies only to values of its own type, so omitting `type` achieves that.
  func openSchema(of shape: Shape) -> JSONValue {
    switch shape {
    case .object(let object):
      let properties = object.keys.map {
        ($0.name, openSchema(of: $0.shape).with(["description": .text($0.about)]))
      }
      return ["properties": .object(properties)]
    case .map(let value, _): return ["additionalProperties": openSchema(of: value)]
    case .list(let item, _, _): return ["items": openSchema(of: item)]
    case .either(let shapes): return ["allOf": .list(shapes.map(openSchema))]
    case .nullable(let inner): return openSchema(of: inner)
    // A description may give a count of 0 to say that there is none.
    case .integer(let range): return ["minimum": 0, "maximum": .integer(range.upperBound)]
    case .fraction: return ["minimum": 0, "maximum": 1]
    case .choice, .boolean: return ["anyOf": [schema(of: shape), [:]]]
    case .text(let example, _): return ["examples": example.isEmpty ? nil : [.text(example)]]
    case .number, .scalar: return [:]
    }
  }

  /// Returns whether the schema of a shape already includes a description.
  private func hasDescription(_ shape: Shape) -> Bool {
    switch shape {
    case .object, .map: true
    default: false
    }
  }
}
