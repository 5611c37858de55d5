internal import Syntax

/// Formats numbers without false precision.
package enum SignificantDigits {
  /// Two significant digits, and no more than three decimals: `54`, `5400`, `0.032`.
  package static func two(_ value: Double) -> String {
    guard value > 0 else { return "0" }
    var scale = 1.0
    while value / scale >= 100 { scale *= 10 }
    while value / scale < 10 { scale /= 10 }
    let digits = (value / scale).rounded() * scale
    if digits >= 10 { return String(Int(digits.rounded())) }
    return max(1, Int((digits * 1000).rounded())).decimals(per: 1000)
  }
}
