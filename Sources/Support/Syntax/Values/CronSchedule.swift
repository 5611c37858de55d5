/// Cron expressions as k3s and RKE2 accept them (github.com/robfig/cron/v3).
public enum CronSchedule {
  private static let shorthands = [
    "@hourly": "0 * * * *", "@daily": "0 0 * * *", "@midnight": "0 0 * * *", "@weekly": "0 0 * * 0",
    "@monthly": "0 0 1 * *", "@yearly": "0 0 1 1 *", "@annually": "0 0 1 1 *",
  ]
  private static let weekdays = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"]
  /// The lowercase abbreviations of the months.
  public static let months = [
    "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec",
  ]

  /// Returns the longest time between two runs in seconds; `nil` if the schedule is invalid or never runs.
  public static func longestGap(_ text: String) -> Int? {
    let fields = (shorthands[text] ?? text).split(separator: " ").filter { !$0.hasSubstring("TZ=") }
    if fields.count == 2, fields[0] == "@every" {
      return GoDuration.parse(String(fields[1])).map {
        max(1, Int($0 / 1_000_000_000))
      }
    }
    guard fields.count == 5, let minutes = values(fields[0], in: 0...59),
      let hours = values(fields[1], in: 0...23), let dayGap = longestDayGap(Array(fields[2...]))
    else { return nil }
    let times = hours.flatMap { hour in minutes.map { hour * 60 + $0 } }.sorted()
    guard let first = times.first, let last = times.last else { return nil }
    return zip(times, times.dropFirst()).map { $1 - $0 }.reduce(dayGap * 1440 + first - last, max)
      * 60
  }

  /// Returns the most days from one day with a run to the next, over the calendar's cycle of 28 years.
  private static func longestDayGap(_ fields: [Substring]) -> Int? {
    if fields.allSatisfy({ $0 == "*" }) { return 1 }
    guard let days = values(fields[0], in: 1...31),
      let months = values(fields[1], in: 1...12, names: months),
      let weekdays = values(fields[2], in: 0...6, names: weekdays)
    else { return nil }
    // If both the day of the month and the weekday are restricted, either one is enough.
    let needsBoth = [fields[0], fields[2]].contains { $0 == "*" || $0 == "?" }
    var runs: [Int] = []
    // 1 January 2023 was a Sunday.
    var index = 0
    for year in 2023...2052 {
      for month in 1...12 {
        for day in 1...Timestamp.length(ofMonth: month, year: year) {
          let (isDay, isWeekday) = (days.contains(day), weekdays.contains(index % 7))
          let matches = needsBoth ? isDay && isWeekday : isDay || isWeekday
          if matches, months.contains(month) { runs.append(index) }
          index += 1
        }
      }
    }
    return zip(runs, runs.dropFirst()).map { $1 - $0 }.max()
  }

  private static func values(
    _ field: Substring, in range: ClosedRange<Int>, names: [String] = []
  ) -> Set<Int>? {
    var values: Set<Int> = []
    for term in field.split(separator: ",") {
      let parts = term.split(separator: "/", omittingEmptySubsequences: false)
      let ends = parts[0].split(separator: "-", omittingEmptySubsequences: false).map { text in
        Int(text) ?? names.firstIndex(of: text.inLowercase).map { $0 + range.lowerBound }
      }
      let isAll = parts[0] == "*" || parts[0] == "?"
      let isOpen = isAll || parts.count == 2 && ends.count == 1
      guard parts.count <= 2, ends.count <= 2, let step = parts.count == 2 ? Int(parts[1]) : 1,
        let low = isAll ? range.lowerBound : ends[0],
        let high = isOpen ? range.upperBound : ends[ends.count - 1],
        step > 0, low <= high, range.contains(low), range.contains(high)
      else { return nil }
      values.formUnion((low...high).filter { ($0 - low).isMultiple(of: step) })
    }
    return values
  }
}
