/// Parses Kubernetes timestamps such as `2026-12-18T02:53:19.666705Z`.
public enum Timestamp {
  /// Returns the whole seconds since 1970 of an RFC 3339 time; `nil` for any other text.
  public static func seconds(_ text: String) -> Int? {
    let parts = text.split { !("0"..."9").contains($0) }.prefix(6).compactMap { Int($0) }
    guard let offset = offset(of: text), parts.count == 6, parts.allSatisfy({ $0 < 10_000 }) else {
      return nil
    }
    // Years start in March here, which puts the leap day last.
    let (year, month) = parts[1] > 2 ? (parts[0], parts[1] - 3) : (parts[0] - 1, parts[1] + 9)
    let leapDays = year / 4 - year / 100 + year / 400
    let days = year * 365 + leapDays + (153 * month + 2) / 5 + parts[2] - 719_469
    return ((days * 24 + parts[3]) * 60 + parts[4]) * 60 + parts[5] - offset
  }

  /// Returns the seconds by which a time is ahead of UTC, from its ending `Z`, `+02:00` or `-08:00`.
  private static func offset(of text: String) -> Int? {
    if text.hasSuffix("Z") { return 0 }
    let zone = text.suffix(6)
    let figures = zone.dropFirst().split(separator: ":").compactMap { UInt8($0).map(Int.init) }
    guard text.utf8.count >= 25, zone.first == "+" || zone.first == "-", figures.count == 2,
      figures[0] < 24, figures[1] < 60
    else { return nil }
    return (figures[0] * 60 + figures[1]) * (zone.first == "-" ? -60 : 60)
  }
}
