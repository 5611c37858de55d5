/// Parses durations as HAProxy does (configuration manual 2.5, `parse_time_err` in src/tools.c).
public enum HAProxyTime {
  private static let units: [(name: String, microseconds: Int64)] = [
    ("us", 1), ("ms", 1000), ("s", 1_000_000), ("m", 60_000_000), ("h", 3_600_000_000),
    ("d", 86_400_000_000),
  ]

  /// Returns the milliseconds in a duration such as `2s`, `500ms` or `1m`, or `nil` if it is
  /// invalid or too long for HAProxy. A bare number means milliseconds.
  public static func milliseconds(_ text: String) -> Int64? {
    let digits = text.utf8.prefix(while: \.isDigit)
    guard let number = digits.number(digits: 12) else { return nil }
    let unit = String(text.utf8.dropFirst(digits.count)) ?? ""
    let scale = unit.isEmpty ? 1000 : units.first { $0.name == unit }?.microseconds
    guard let scale else { return nil }
    let milliseconds = (Int128(number) * Int128(scale) + 999) / 1000
    return Int32(exactly: milliseconds).map(Int64.init)
  }

  /// Formats milliseconds in the shortest form, such as `2s` or `500ms`.
  public static func format(_ milliseconds: Int64) -> String {
    milliseconds % 1000 == 0 ? "\(milliseconds / 1000)s" : "\(milliseconds)ms"
  }
}
