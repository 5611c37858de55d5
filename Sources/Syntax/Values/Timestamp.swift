/// Parses Kubernetes timestamps such as `2026-12-18T02:53:19.666705Z`.
public enum Timestamp {
  /// Returns the whole seconds since 1970; `nil` for any other text.
  public static func seconds(_ text: String) -> Int? {
    let parts = text.split { !("0"..."9").contains($0) }.prefix(6).compactMap { Int($0) }
    guard text.hasSuffix("Z"), parts.count == 6, parts.allSatisfy({ $0 < 10_000 }) else {
      return nil
    }
    // Years start in March here, which puts the leap day last.
    let (year, month) = parts[1] > 2 ? (parts[0], parts[1] - 3) : (parts[0] - 1, parts[1] + 9)
    let leapDays = year / 4 - year / 100 + year / 400
    let days = year * 365 + leapDays + (153 * month + 2) / 5 + parts[2] - 719_469
    return ((days * 24 + parts[3]) * 60 + parts[4]) * 60 + parts[5]
  }
}
