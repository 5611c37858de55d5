#if canImport(FoundationEssentials)
  private import FoundationEssentials
#else
  private import Foundation
#endif

/// Converts between text and whole seconds since 1970. All days are in UTC.
public enum Timestamp {
  private static let dayStyle = Date.ISO8601FormatStyle().year().month().day()
  private static let calendar = {
    var calendar = Calendar(identifier: .gregorian)
    calendar.timeZone = .gmt
    return calendar
  }()

  /// Returns an RFC 3339 time such as `2026-12-18T02:53:19.666705Z`; `nil` for any other text.
  public static func seconds(_ text: String) -> Int? {
    // Foundation alone would roll 31 February or hour 27 over.
    let localTime = text.prefix(19) + "Z"
    guard
      (try? Date(String(localTime), strategy: .iso8601))?.formatted(.iso8601) == String(localTime)
    else { return nil }
    return (try? Date(text, strategy: .iso8601)).map(seconds)
  }

  /// Returns the start of a day such as `2027-03-04`; `nil` for any other text.
  public static func seconds(ofDate text: String) -> Int? {
    guard let day = try? dayStyle.parse(text), dayStyle.format(day) == text else { return nil }
    return seconds(day)
  }

  /// Returns a time from its parts; `nil` if there is no such time.
  public static func seconds(
    year: Int, month: Int, day: Int, hour: Int = 0, minute: Int = 0, second: Int = 0
  ) -> Int? {
    let parts = DateComponents(
      calendar: calendar, year: year, month: month, day: day, hour: hour, minute: minute,
      second: second)
    return parts.isValidDate ? parts.date.map(seconds) : nil
  }

  private static func seconds(_ date: Date) -> Int {
    Int(date.timeIntervalSince1970.rounded(.down))
  }

  /// Returns the day of a time, such as `2027-03-04`.
  public static func date(_ time: Int) -> String {
    dayStyle.format(Date(timeIntervalSince1970: Double(time)))
  }

  /// Returns a number of seconds in the largest unit that divides it, such as `60d` or `90m`.
  public static func duration(_ seconds: Int) -> String {
    let unit = [("d", 86_400), ("h", 3600), ("m", 60)].first { seconds.isMultiple(of: $0.1) }
    return unit.map { "\(seconds / $0.1)\($0.0)" } ?? "\(seconds)s"
  }

  /// Returns the number of days in a month.
  public static func length(ofMonth month: Int, year: Int) -> Int {
    let start = calendar.date(from: DateComponents(year: year, month: month))
    return start.flatMap { calendar.range(of: .day, in: .month, for: $0)?.count } ?? 0
  }
}
