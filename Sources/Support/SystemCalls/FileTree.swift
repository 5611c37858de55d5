/// The files that a run can read: those on disk, or those of a Git revision. One scan serves both.
package protocol FileTree: Sendable {
  /// Whether the files are on disk. A revision has no pipes, and no files that Git ignores.
  var isOnDisk: Bool { get }

  /// Returns the type of an entry, or `nil` if there is none.
  func kind(of path: String, followingLinks: Bool) -> System.EntryKind?
  /// Returns the entries of a directory in UTF-8 order.
  func list(_ directory: String) throws(System.Failure) -> [System.Entry]
  /// Returns the contents of a file of at most `limit` bytes.
  func read(_ path: String, limit: Int) throws(System.Failure) -> [UInt8]
  /// Returns whether two paths lead to one file.
  func isSame(_ path: String, _ other: String) -> Bool
}

extension FileTree {
  /// Returns the type of the entry that a path leads to, or `nil` if there is none.
  package func kind(of path: String) -> System.EntryKind? { kind(of: path, followingLinks: true) }
}

/// The file system.
package struct DiskTree: FileTree {
  package let isOnDisk = true

  package init() {}

  /// See `System.kind`.
  package func kind(of path: String, followingLinks: Bool) -> System.EntryKind? {
    System.kind(of: path, followingLinks: followingLinks)
  }

  /// See `System.list`.
  package func list(_ directory: String) throws(System.Failure) -> [System.Entry] {
    try System.list(directory)
  }

  /// See `System.read`.
  package func read(_ path: String, limit: Int) throws(System.Failure) -> [UInt8] {
    try System.read(path, limit: limit)
  }

  /// See `System.isSame`.
  package func isSame(_ path: String, _ other: String) -> Bool { System.isSame(path, other) }
}
