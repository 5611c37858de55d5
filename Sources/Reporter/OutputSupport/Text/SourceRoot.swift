internal import Syntax

/// The directory that CI reports and diffs make paths relative to: the repository root, or else the
/// working directory.
package struct SourceRoot: Sendable {
  /// The absolute path of the root, without a trailing slash.
  private let top: String
  /// The absolute path of the working directory.
  private let directory: String

  package init(top: String, directory: String) {
    self.top = top == "/" ? "" : top
    self.directory = directory
  }

  /// Returns the path relative to the root, or `nil` if the file is outside it.
  package func relative(_ path: String) -> String? {
    let absolute = absolute(path)
    guard absolute.hasPrefix("\(top)/") else { return nil }
    return String(absolute.dropFirst(top.count + 1))
  }

  /// Returns the absolute form of a path that is relative to the root.
  package func resolving(_ path: String) -> String {
    path.hasPrefix("/") ? path : "\(top)/\(path)"
  }

  /// The absolute path, without `.` and `..`.
  package func absolute(_ path: String) -> String { PathName.absolute(path, in: directory) }

  /// Returns the path for a diff header: relative to the root, or else to `/`.
  package func nameInDiff(_ path: String) -> String {
    relative(path) ?? String(absolute(path).dropFirst())
  }
}
