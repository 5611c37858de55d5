/// Parses durations as Go's `time.ParseDuration` does, and formats them in Go's syntax.
public enum GoDuration {
  /// Returns the nanoseconds in a duration such as `15s`, `1h2m`, `1.5h`, `-3s` or `10µs`, exactly
  /// as Go computes them, or `nil` if Go rejects it.
  public static func parse(_ text: String) -> Int64? {
    var text = text
    return text.withUTF8 { parse($0) }
  }

  private static func parse(_ bytes: UnsafeBufferPointer<UInt8>) -> Int64? {
    let isNegative = bytes.first == UInt8(ascii: "-")
    var position = isNegative || bytes.first == UInt8(ascii: "+") ? 1 : 0
    if bytes.count == position + 1, bytes[position] == UInt8(ascii: "0") { return 0 }
    guard position < bytes.count else { return nil }
    var total: Int128 = 0
    while position < bytes.count {
      guard let value = segment(bytes, &position), value <= 1 << 63 else { return nil }
      total += value
    }
    return Int64(exactly: isNegative ? -total : total)
  }

  /// Parses one number and its unit into nanoseconds.
  private static func segment(_ bytes: UnsafeBufferPointer<UInt8>, _ position: inout Int) -> Int128?
  {
    let integer = digits(bytes, &position)
    var fraction = position..<position
    if position < bytes.count, bytes[position] == UInt8(ascii: ".") {
      position += 1
      fraction = digits(bytes, &position)
    }
    guard !integer.isEmpty || !fraction.isEmpty else { return nil }
    let start = position
    while position < bytes.count, !bytes[position].isDigit, bytes[position] != UInt8(ascii: ".") {
      position += 1
    }
    let unit = UnsafeBufferPointer(rebasing: bytes[start..<position])
    guard let scale = scale(of: unit),
      let value = integer.isEmpty ? 0 : UInt64(String(decoding: bytes[integer], as: UTF8.self))
    else { return nil }
    return Int128(value) * Int128(scale)
      + Int128(nanoseconds(ofFraction: bytes[fraction], scale: scale))
  }

  /// As Go does: digits beyond what 63 bits hold are dropped, the product is truncated.
  private static func nanoseconds(
    ofFraction digits: Slice<UnsafeBufferPointer<UInt8>>, scale: UInt64
  ) -> UInt64 {
    var value: UInt64 = 0
    var divisor = 1.0
    for digit in digits {
      guard value <= (1 << 63 - 1) / 10 else { break }
      let next = value * 10 + UInt64(digit - 48)
      guard next <= 1 << 63 else { break }
      value = next
      divisor *= 10
    }
    return UInt64(Double(value) * (Double(scale) / divisor))
  }

  private static func digits(
    _ bytes: UnsafeBufferPointer<UInt8>, _ position: inout Int
  ) -> Range<Int> {
    let start = position
    while position < bytes.count, bytes[position].isDigit { position += 1 }
    return start..<position
  }

  /// Returns the nanoseconds in a unit. Go accepts both the micro sign and the Greek letter mu.
  private static func scale(of unit: UnsafeBufferPointer<UInt8>) -> UInt64? {
    guard let last = unit.last, let first = unit.first else { return nil }
    switch (unit.count, first, last) {
    case (1, UInt8(ascii: "s"), _): return 1_000_000_000
    case (1, UInt8(ascii: "m"), _): return 60_000_000_000
    case (1, UInt8(ascii: "h"), _): return 3_600_000_000_000
    case (2, UInt8(ascii: "m"), UInt8(ascii: "s")): return 1_000_000
    case (2, UInt8(ascii: "u"), UInt8(ascii: "s")): return 1000
    case (2, UInt8(ascii: "n"), UInt8(ascii: "s")): return 1
    case (3, 0xC2, UInt8(ascii: "s")): return unit[1] == 0xB5 ? 1000 : nil
    case (3, 0xCE, UInt8(ascii: "s")): return unit[1] == 0xBC ? 1000 : nil
    default: return nil
    }
  }

  /// Formats a duration in its shortest usual form, such as `400ms`, `1m30s`, `2h` or `1.5s`.
  public static func format(_ nanoseconds: Int64) -> String {
    guard nanoseconds != 0 else { return "0s" }
    return (nanoseconds < 0 ? "-" : "") + format(magnitude: nanoseconds.magnitude)
  }

  /// Formats a duration in the unit of another one: `90s` like `60s`, `1m30s` like `1m`, and `15000ms`
  /// like `8000ms`. If `model` has no unit, that of a second or more is seconds.
  public static func format(_ nanoseconds: Int64, like model: String) -> String {
    let unit = model.drop { !$0.isLetter }.prefix(while: \.isLetter)
    guard nanoseconds >= 1_000_000_000, unit != "m", unit != "h" else { return format(nanoseconds) }
    return unit == "ms"
      ? nanoseconds.magnitude.decimals(per: 1_000_000) + "ms"
      : nanoseconds.magnitude.decimals(per: 1_000_000_000) + "s"
  }

  private static func format(magnitude: UInt64) -> String {
    let second: UInt64 = 1_000_000_000
    if magnitude < second {
      for (unit, scale) in [("ms", 1_000_000), ("us", 1000)] as [(String, UInt64)]
      where magnitude >= scale {
        return magnitude.decimals(per: scale) + unit
      }
      return "\(magnitude)ns"
    }
    let hours = magnitude / (3600 * second)
    let minutes = magnitude / (60 * second) % 60
    let rest = magnitude % (60 * second)
    var text = hours > 0 ? "\(hours)h" : ""
    if minutes > 0 { text += "\(minutes)m" }
    if rest > 0 { text += rest.decimals(per: second) + "s" }
    return text
  }
}
