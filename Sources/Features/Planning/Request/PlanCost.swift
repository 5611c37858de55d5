internal import ClusterModel
internal import Syntax

/// A cost in the user's own unit, stored with six fixed decimal places so that comparison is exact.
package struct PlanCost: Sendable, Hashable, Comparable {
  /// Millionths of the unit.
  package let millionths: Int64

  package init(millionths: Int64) { self.millionths = millionths }

  /// The default cost of a machine.
  package static let one = PlanCost(millionths: 1_000_000)
  /// No cost.
  package static let zero = PlanCost(millionths: 0)
  /// The maximum cost of one machine, in units.
  package static let maxUnits: Int64 = 1_000_000_000

  /// Parses a plain decimal such as `12` or `0.25`. Returns `nil` if it is invalid or above
  /// `maxUnits`.
  package init?(_ text: String) {
    let pieces = text.split(separator: ".", omittingEmptySubsequences: false)
    guard (1...2).contains(pieces.count), let whole = pieces.first, (1...10).contains(whole.count),
      whole.utf8.allSatisfy(\.isDigit), let units = Int64(whole),
      units <= Self.maxUnits
    else { return nil }
    let fraction = pieces.count == 2 ? pieces[1] : "0"
    guard (1...6).contains(fraction.count), fraction.utf8.allSatisfy(\.isDigit) else { return nil }
    let padded = fraction + String(repeating: "0", count: 6 - fraction.count)
    guard let rest = Int64(padded) else { return nil }
    millionths = units * 1_000_000 + rest
  }

  /// The shortest decimal form, such as `36` or `0.25`.
  package var description: String { millionths.decimals(per: 1_000_000) }

  package static func < (left: PlanCost, right: PlanCost) -> Bool {
    left.millionths < right.millionths
  }

  /// Returns the sum, saturating on overflow.
  package static func + (left: PlanCost, right: PlanCost) -> PlanCost {
    PlanCost(millionths: left.millionths.saturatingAdd(right.millionths))
  }

  /// Returns the cost of `count` items, saturating on overflow.
  package static func * (cost: PlanCost, count: Int) -> PlanCost {
    PlanCost(millionths: cost.millionths.saturatingMultiply(Int64(count)))
  }
}
