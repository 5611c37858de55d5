import Syntax

/// Distinguishes a misspelled name from one that a new release may have added. Of the flags and feature gates
/// that were added since Kubernetes 1.25, only `KMSv1` is within two edits of an older name.
enum Typo {
  private static let maxEdits = 2

  static func isLikely(_ name: some StringProtocol, among known: some Sequence<some StringProtocol>)
    -> Bool
  {
    let name = String(name).inLowercase
    return known.contains { Spelling.isWithin(maxEdits, name, String($0).inLowercase) }
  }

  /// A new API version differs from the last one only by its numbers, so that difference is not a typo.
  static func isLikely(apiVersion: String, among known: [String]) -> Bool {
    func withoutNumbers(_ version: String) -> [Substring] {
      version.split(omittingEmptySubsequences: false, whereSeparator: \.isNumber)
    }
    let isRenumbered = known.map(withoutNumbers).contains(withoutNumbers(apiVersion))
    return !isRenumbered && isLikely(apiVersion, among: known)
  }
}
