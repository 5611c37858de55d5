/// The identity of a unit across systemd's search path. systemd reads the first unit file with a
/// given name, plus the drop-ins from every directory (systemd.unit(5)).
package struct UnitPath: Hashable, Sendable {
  private static let searchDirectories = [
    "etc/systemd/system", "run/systemd/system", "usr/local/lib/systemd/system",
    "usr/lib/systemd/system", "lib/systemd/system",
  ]

  /// The root of the machine's file tree, or else the unit's directory, with a trailing `/`.
  private let root: String
  private let isInTree: Bool
  private let name: String

  /// Returns a file's position in the search order. A file in `x.wants` is a copy of a symlink's
  /// target, so it comes last.
  package static func rank(_ path: String) -> Int {
    let (directory, isLinked) = directory(of: path)
    let place = searchDirectories.firstIndex { isPathSuffix($0, of: directory) } ?? 0
    return isLinked ? searchDirectories.count + place : place
  }

  /// Creates the identity shared by all files of the unit at `path`.
  package init(_ path: String) {
    let directory = Self.directory(of: path).directory
    let end = Self.searchDirectories.first { Self.isPathSuffix($0, of: directory) }
    root =
      end.map { String(directory.dropLast($0.count)) } ?? (directory == "." ? "" : "\(directory)/")
    isInTree = end != nil
    name = PathName.base(path)
  }

  /// The possible paths of the unit, highest precedence first.
  package var places: [String] {
    isInTree ? Self.searchDirectories.map { "\(root)\($0)/\(name)" } : [root + name]
  }

  private static func isPathSuffix(_ end: String, of directory: String) -> Bool {
    directory == end || directory.hasSuffix("/\(end)")
  }

  private static func directory(of path: String) -> (directory: String, isLinked: Bool) {
    let directory = PathName.directory(of: path) ?? "."
    guard [".wants", ".requires"].contains(where: directory.hasSuffix) else {
      return (directory, false)
    }
    return (PathName.directory(of: directory) ?? ".", true)
  }
}
