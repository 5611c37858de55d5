extension Timestamp {
  /// Returns the seconds since 1970 of a time in UTC; `nil` if there is no such time.
  public static func seconds(
    year: Int, month: Int, day: Int, hour: Int = 0, minute: Int = 0, second: Int = 0
  ) -> Int? {
    guard (1...9999).contains(year), (1...12).contains(month),
      (1...length(ofMonth: month, year: year)).contains(day), (0..<24).contains(hour),
      (0..<60).contains(minute), (0...60).contains(second)
    else { return nil }
    return seconds("\(year)-\(month)-\(day)T\(hour):\(minute):\(second)Z")
  }

  /// Returns the start of a UTC day such as `2027-03-04`; `nil` for any other text.
  public static func seconds(ofDate text: String) -> Int? {
    let parts = text.split(separator: "-", omittingEmptySubsequences: false)
    let numbers = parts.compactMap { Int($0) }
    guard parts.map(\.utf8.count) == [4, 2, 2], numbers.count == 3 else { return nil }
    return seconds(year: numbers[0], month: numbers[1], day: numbers[2])
  }

  /// Returns the UTC day of a time, such as `2027-03-04`.
  public static func date(_ time: Int) -> String {
    func start(_ year: Int, _ month: Int) -> Int {
      seconds(year: year, month: month, day: 1) ?? .max
    }
    func padded(_ number: Int, to width: Int = 2) -> String {
      String(repeating: "0", count: max(0, width - String(number).count)) + String(number)
    }
    // The average year has 31,556,952 seconds, so the estimate is off by at most one.
    var year = min(9999, max(1, 1971 + time / 31_556_952))
    while year > 1, start(year, 1) > time { year -= 1 }
    let month = (1...12).last { start(year, $0) <= time } ?? 1
    let day = (time - start(year, month)) / 86_400 + 1
    return "\(padded(year, to: 4))-\(padded(month))-\(padded(day))"
  }

  /// Returns a number of seconds in the largest unit that divides it, such as `60d` or `90m`.
  public static func duration(_ seconds: Int) -> String {
    let unit = [("d", 86_400), ("h", 3600), ("m", 60)].first { seconds.isMultiple(of: $0.1) }
    return unit.map { "\(seconds / $0.1)\($0.0)" } ?? "\(seconds)s"
  }

  /// Returns the number of days in a month.
  public static func length(ofMonth month: Int, year: Int) -> Int {
    guard month == 2 else { return [4, 6, 9, 11].contains(month) ? 30 : 31 }
    return year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) ? 29 : 28
  }
}
