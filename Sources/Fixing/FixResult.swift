package import HaplanKit
package import Reporting
package import Rules

/// The outcome of the fixes in one run.
package struct FixResult {
  /// One fix, applied or not.
  package struct Entry: Hashable, Sendable {
    /// The location as `path:line:column`, before the round that considered the fix.
    package let place: String
    package let path: String
    package let rule: String
    package let title: String
    package let safety: Fix.Safety
    /// The reason why the fix was skipped, or `nil` if it was applied.
    package internal(set) var reason: String?
    /// Whether the fix was skipped because its file cannot be written.
    package var isRefused = false
    /// The paths of the files that the fix changes.
    package var changed: Set<String> = []
  }

  /// The contents of a file before and after the fixes.
  package struct Change: Hashable, Sendable {
    package let path: String
    package let before: [UInt8]
    package let after: [UInt8]
  }

  /// The fixes that were applied, in order.
  package internal(set) var applied: [Entry] = []
  /// The fixes that were skipped, in file order.
  package internal(set) var skipped: [Entry] = []
  /// The changed files, sorted by path.
  package internal(set) var changes: [Change] = []
  /// The inputs as read after the fixes.
  package internal(set) var reading: Reading
  /// The findings that remain after the fixes.
  package internal(set) var report: CheckReport

  /// Returns the result after some files could not be written. Their fixes count as skipped.
  package func withoutFiles(_ failures: [(path: String, reason: String)]) -> FixResult {
    var result = self
    let reasons = Dictionary(failures.map { ($0.path, $0.reason) }) { first, _ in first }
    result.changes.removeAll { reasons[$0.path] != nil }
    result.applied = []
    for var entry in applied {
      guard let path = entry.changed.sorted().first(where: { reasons[$0] != nil }) else {
        result.applied.append(entry)
        continue
      }
      entry.reason = "\(path) \(reasons[path] ?? "")"
      entry.isRefused = true
      result.skipped.append(entry)
    }
    return result
  }
}
