internal import ClusterModel

/// One document's value for a fact that has a single value.
struct RankedValue<Value> {
  let value: Value
  let precedence: Precedence
}

extension Array {
  /// Returns the value of the highest precedence, and two values that differ if there are any. If
  /// statements of the highest precedence disagree, there is no value.
  func resolvedValue<Value>(
    areEquivalent: (Value, Value) -> Bool
  ) -> (value: Value?, differing: (Value, Value)?) where Element == RankedValue<Value> {
    let highest = map(\.precedence).max()
    let equals = filter { $0.precedence == highest }
    guard let first = equals.first?.value else { return (nil, nil) }
    let rival = equals.first { !areEquivalent($0.value, first) }
    let other = rival ?? self.first { !areEquivalent($0.value, first) }
    return (rival == nil ? first : nil, other.map { (first, $0.value) })
  }
}
