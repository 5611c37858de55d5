internal import ClusterModel
internal import Syntax

/// The downtime in a year, in a unit that keeps the number small. Every report rounds it this way.
package struct YearlyDowntime {
  private static let daysPerYear = 365.0

  private let amount: Double
  private let unit: String

  /// `unavailability` is the fraction of time that is down.
  package init(unavailability: Double) {
    let minutes = unavailability * Requirements.minutesPerYear
    let hours = minutes / 60
    (amount, unit) =
      if minutes < 2 {
        (minutes * 60, "seconds")
      } else if minutes < 120 {
        (minutes, "minutes")
      } else if hours < 72 {
        (hours, "hours")
      } else {
        (min(hours / 24, Self.daysPerYear), "days")
      }
  }

  /// The downtime with two significant digits, such as `34 minutes`.
  package var rounded: String {
    // Two digits would round a whole year up to 370 days.
    if unit == "days", amount >= 100 { return "\(Int(amount.rounded())) days" }
    return "\(SignificantDigits.two(amount)) \(unit)"
  }

  /// The downtime with two decimals, for comparison with a requirement.
  package var precise: String { "\(Int((amount * 100).rounded()).decimals(per: 100)) \(unit)" }
}
