package import OutputSupport
internal import Syntax
internal import SystemCalls

/// Writes files into a directory. A new directory is created atomically. In an existing one, each
/// file is written atomically.
package struct DirectoryWriter {
  package let path: String
  private let files: [(path: String, text: String)]
  /// The other files in the directory, which a later scan will also read.
  package private(set) var others: [String] = []

  /// The maximum number of names in a message.
  private static let maxNamesShown = 5

  /// The paths in `files` are relative to the directory.
  package init(_ path: String, _ files: [(path: String, text: String)]) {
    self.path = path
    self.files = files
  }

  /// The paths that `write` creates.
  package var paths: [String] { files.map { "\(path)/\($0.path)" } }

  /// Writes the files, and records the directory's other files in `others`. Throws if a file exists
  /// with different contents, unless it is writable and `overwriting` is set.
  package mutating func write(overwriting: Bool) throws(Refusal) {
    do throws(System.Failure) {
      guard let kind = System.kind(of: path) else { return try createDirectory() }
      guard kind == .directory else { throw System.Failure(message: "is not a directory") }

      // Check every file before writing any, so that a refusal leaves the directory unchanged.
      let existingPaths = try Self.listRecursively(path, prefix: "")
      try checkConflicts(overwriting: overwriting)

      let ownPaths = Set(files.map(\.path))
      others = existingPaths.filter { !ownPaths.contains($0) }

      // A read-only file that passed the check already has the right contents.
      for file in files where !System.isReadOnly("\(path)/\(file.path)") {
        try Self.write(file, in: path)
      }
    } catch {
      throw Refusal("\(path) \(error.message)")
    }
  }

  /// Throws if a file exists with different contents, unless it is writable and `overwriting` is set.
  private func checkConflicts(overwriting: Bool) throws(System.Failure) {
    let conflicts = conflictingFiles()
    if !conflicts.isEmpty, !overwriting {
      throw System.Failure(
        message:
          "already contains \(Self.named(conflicts)) with different content; choose "
          + "another directory, or pass --overwrite")
    }

    let readOnly = conflicts.filter { System.isReadOnly("\(path)/\($0)") }
    if !readOnly.isEmpty {
      let verb = readOnly.count == 1 ? "is" : "are"
      throw System.Failure(
        message: "was not changed, because \(Self.named(readOnly)) \(verb) read-only")
    }
  }

  /// Returns a shortened list of names, such as `a, b, c and 2 more`.
  package static func named(_ names: [String]) -> String {
    Words.truncated(names, after: maxNamesShown)
  }

  /// Returns the files that already exist with different contents.
  private func conflictingFiles() -> [String] {
    var conflicts: [String] = []
    for file in files {
      let destination = "\(path)/\(file.path)"
      guard System.kind(of: destination) != nil else { continue }

      // A longer file exceeds the limit, and so counts as different, as an unreadable one does.
      let newBytes = Array(file.text.utf8)
      let existingBytes = try? System.read(destination, limit: newBytes.count)
      if existingBytes != newBytes { conflicts.append(file.path) }
    }
    return conflicts
  }

  /// Creates the directory with all of its files in one atomic step: the files are written to a
  /// staging directory, which is then renamed to `path`.
  private func createDirectory() throws(System.Failure) {
    try System.makeDirectory(path) { stagingDirectory throws(System.Failure) in
      for file in files { try Self.write(file, in: stagingDirectory) }
    }
  }

  /// Writes one file below `directory`, and creates the subdirectories in its path.
  private static func write(
    _ file: (path: String, text: String), in directory: String
  ) throws(System.Failure) {
    let destination = "\(directory)/\(file.path)"
    if let parent = PathName.directory(of: destination) { try System.makeDirectory(parent) }
    try System.writeFile(destination, Array(file.text.utf8))
  }

  /// Returns the paths of all files below a directory, except those in `.git`. Each is relative to the
  /// directory, with `prefix` in front. Symlinks are not followed.
  private static func listRecursively(_ directory: String, prefix: String) throws(System.Failure)
    -> [String]
  {
    var found: [String] = []
    for entry in try System.list(directory) {
      let fullPath = "\(directory)/\(entry.name)"
      let relativePath = prefix + entry.name
      if System.kind(of: fullPath, followingLinks: false) == .directory {
        guard entry.name != ".git" else { continue }
        found += try listRecursively(fullPath, prefix: relativePath + "/")
      } else {
        found.append(relativePath)
      }
    }
    return found
  }
}
