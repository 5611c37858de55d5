extension BinaryInteger {
  /// Formats this non-negative value divided by `scale`, a power of ten, without trailing zeros.
  /// For example, 15 per 10 is `1.5`.
  package func decimals(per scale: Self) -> String {
    var fraction = self % scale
    var scale = scale
    let whole = String(self / scale)
    if fraction == 0 { return whole }
    while fraction % 10 == 0 {
      fraction /= 10
      scale /= 10
    }
    // Adding the scale keeps the leading zeros.
    return whole + "." + String(scale + fraction).dropFirst()
  }
}
