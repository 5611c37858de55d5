/// A value with its source location.
public struct Located<Value> {
  public let value: Value
  public let span: Span

  @inlinable public init(_ value: Value, _ span: Span) {
    self.value = value
    self.span = span
  }

  /// Returns a transformed value with the same location.
  @inlinable public func map<Other>(_ transform: (Value) -> Other) -> Located<Other> {
    Located<Other>(transform(value), span)
  }
}

extension Located: Sendable where Value: Sendable {}
extension Located: Equatable where Value: Equatable {}
extension Located: Hashable where Value: Hashable {}
