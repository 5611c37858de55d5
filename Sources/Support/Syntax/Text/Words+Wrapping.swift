extension Words {
  /// The units of time and size that haplan prints after a number.
  private static let units: Set<Substring> = [
    "ms", "s", "second", "seconds", "min", "minute", "minutes", "hour", "hours", "day", "days",
    "year", "years", "byte", "bytes", "KiB", "MiB", "GiB", "MB", "GB",
  ]

  /// Joins each number to its unit, so that a line can be broken between any two of the results.
  package static func keepingUnits(_ words: [Substring]) -> [Substring] {
    var joined: [Substring] = []
    for word in words {
      if let number = joined.last, belongsTogether(number: number, unit: word) {
        joined[joined.count - 1] = "\(number) \(word)"
      } else {
        joined.append(word)
      }
    }
    return joined
  }

  private static func belongsTogether(number: Substring, unit: Substring) -> Bool {
    guard number.utf8.last?.isDigit == true else { return false }

    // In a quoted requirement such as "1 zone", the failure type is the unit.
    let opensQuote =
      ["\"", "'"].contains(number.first) && number.dropFirst().allSatisfy(\.isNumber)
    return opensQuote || units.contains(unit.prefix(while: \.isLetter))
  }
}
