extension BinaryInteger {
  /// Formats this non-negative value divided by `scale`, a power of ten, without trailing zeros.
  /// For example, 15 per 10 is `1.5`.
  package func decimals(per scale: Self) -> String {
    var fraction = String(scale + self % scale).dropFirst()
    while fraction.hasSuffix("0") { fraction = fraction.dropLast() }
    return "\(self / scale)" + (fraction.isEmpty ? "" : ".\(fraction)")
  }
}
