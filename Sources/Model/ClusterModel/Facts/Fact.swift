public import Syntax

/// A value that is stated, defaulted or unknown. Rules never report on an unknown value.
public enum Fact<Value> {
  /// A file states the value at this location.
  case stated(Value, Span)
  /// The value is not set, so the component uses this default.
  case defaulted(Value)
  /// The value is in a variable, a template or a missing file, as the string explains.
  case unknown(String)

  /// The value, if it is known.
  @inlinable public var value: Value? {
    switch self {
    case .stated(let value, _), .defaulted(let value): value
    case .unknown: nil
    }
  }

  /// The location of the value; `nil` if it is a default or unknown.
  @inlinable public var span: Span? {
    if case .stated(_, let span) = self { span } else { nil }
  }

  /// Whether a file states the value.
  @inlinable public var isStated: Bool { span != nil }

  /// Transforms the value, and keeps its location or the reason why it is unknown.
  @inlinable public func map<Other>(_ transform: (Value) -> Other) -> Fact<Other> {
    switch self {
    case .stated(let value, let span): .stated(transform(value), span)
    case .defaulted(let value): .defaulted(transform(value))
    case .unknown(let reason): .unknown(reason)
    }
  }
}

extension Fact: Sendable where Value: Sendable {}
extension Fact: Equatable where Value: Equatable {}
