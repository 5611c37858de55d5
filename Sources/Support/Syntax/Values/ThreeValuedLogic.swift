/// AND and OR for conditions that may be unknown (`nil`).
extension [Bool?] {
  /// Whether every condition is true; `nil` if that depends on an unknown one.
  package var allTrue: Bool? {
    if contains(false) { return false }
    return contains(nil) ? nil : true
  }

  /// Whether any condition is true; `nil` if that depends on an unknown one.
  package var anyTrue: Bool? {
    if contains(true) { return true }
    return contains(nil) ? nil : false
  }
}
