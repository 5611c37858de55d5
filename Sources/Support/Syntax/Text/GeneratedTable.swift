/// The comments that enclose a table that haplan has written into a Markdown page.
public enum GeneratedTable {
  private static let commonPrefix = "<!-- haplan "
  /// The start of the first comment. The version of the layout follows.
  public static let openingPrefix = commonPrefix + "table v"
  /// The start of the last comment. The version of the facts follows.
  public static let factsPrefix = commonPrefix + "facts v"

  /// If a complete table opens at an offset, returns the offset of its last comment.
  static func startOfFacts(ofTableAt start: Int, in bytes: [UInt8]) -> Int? {
    guard bytes[start...].starts(with: openingPrefix.utf8),
      let next = ByteSearch.firstIndex(of: commonPrefix, in: bytes, from: start + 1)
    else { return nil }
    return bytes[next...].starts(with: factsPrefix.utf8) ? next : nil
  }
}
