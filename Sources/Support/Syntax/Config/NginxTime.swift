/// Parses durations as nginx's `ngx_parse_time` (src/core/ngx_parse.c) does.
public enum NginxTime {
  private static let units: [(name: String, milliseconds: Int64)] = [
    ("ms", 1), ("s", 1000), ("m", 60_000), ("h", 3_600_000), ("d", 86_400_000),
    ("w", 604_800_000),
  ]

  /// Returns the milliseconds in a duration such as `10s`, `1m30s` or `500ms`, or `nil` if it is
  /// invalid. A bare number means seconds.
  public static func milliseconds(_ text: String) -> Int64? {
    var rest = text.utf8[...]
    var total: Int64 = 0
    guard !rest.isEmpty, text.utf8.count <= 32 else { return nil }
    while !rest.isEmpty {
      let digits = rest.prefix(while: \.isDigit)
      guard let number = digits.number(digits: 10) else { return nil }
      rest = rest.dropFirst(digits.count)
      let unit = rest.prefix { !$0.isDigit }
      rest = rest.dropFirst(unit.count)
      let name = String(unit) ?? ""
      guard let scale = name.isEmpty ? 1000 : units.first(where: { $0.name == name })?.milliseconds
      else { return nil }
      guard let sum = Int64(exactly: Int128(total) + Int128(number) * Int128(scale)) else {
        return nil
      }
      total = sum
    }
    return total
  }
}
