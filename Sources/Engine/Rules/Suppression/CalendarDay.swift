import Syntax

/// A day of the Gregorian calendar, in UTC.
package struct CalendarDay: Hashable, Comparable, Sendable, CustomStringConvertible {
  /// The start of the day, in seconds since 1970.
  private let start: Int

  /// Parses a date such as `2027-01-31`. Fails if the date is invalid.
  package init?(_ text: some StringProtocol) {
    guard !text.utf8.contains(UInt8(ascii: "+")),
      let start = Timestamp.seconds(ofDate: String(text))
    else { return nil }
    self.start = start
  }

  /// Creates the date that is `days` days after January 1, 1970.
  package init(daysSince1970 days: Int) { start = days * 86_400 }

  package static func < (left: CalendarDay, right: CalendarDay) -> Bool { left.start < right.start }

  /// The date in the format `2027-01-31`.
  package var description: String { Timestamp.date(start) }
}
