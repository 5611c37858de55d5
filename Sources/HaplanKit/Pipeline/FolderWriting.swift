package import Reporting
internal import Syntax
internal import SystemCalls

/// Writes files into a folder: a new one whole or not at all, each file of one that is there
/// whole or not at all.
package struct FolderWriting {
  package let path: String
  private let files: [(path: String, text: String)]
  /// Files that stay beside those written, and that a reading of the folder sees too.
  package private(set) var others: [String] = []

  /// How many names a message has.
  private static let mostNamed = 5

  /// `files` by their paths below the folder.
  package init(_ path: String, _ files: [(path: String, text: String)]) {
    self.path = path
    self.files = files
  }

  /// Every path that `write` makes.
  package var paths: [String] { files.map { "\(path)/\($0.path)" } }

  /// Writes. What is there and says something else stays, and is a refusal, unless it may be
  /// overwritten.
  package mutating func write(overwriting: Bool) throws(Refusal) {
    do throws(System.Failure) {
      guard let kind = System.kind(of: path) else { return try makeNew() }
      guard kind == .folder else { throw System.Failure(message: "is not a directory") }
      let present = try Self.list(path, below: "")
      let changed = changed()
      if !changed.isEmpty, !overwriting {
        throw System.Failure(
          message: "already contains \(Self.named(changed)) with different content; choose "
            + "another directory, or pass --overwrite")
      }
      let own = Set(files.map(\.path))
      others = present.filter { !own.contains($0) }
      for file in files { try Self.write(file, in: path) }
    } catch {
      throw Refusal("\(path) \(error.message)")
    }
  }

  /// `a, b, c and 2 more`.
  package static func named(_ names: [String]) -> String {
    let first = names.prefix(mostNamed).joined(separator: ", ")
    return names.count > mostNamed ? "\(first) and \(names.count - mostNamed) more" : first
  }

  /// Files of ours in whose place something else is.
  private func changed() -> [String] {
    files.filter { file in
      let place = "\(path)/\(file.path)"
      guard System.kind(of: place) != nil else { return false }
      let bytes = Array(file.text.utf8)
      guard let there = try? System.read(place, limit: bytes.count) else { return true }
      return there != bytes
    }.map(\.path)
  }

  private func makeNew() throws(System.Failure) {
    try System.makeFolder(path) { folder throws(System.Failure) in
      for file in files { try Self.write(file, in: folder) }
    }
  }

  private static func write(
    _ file: (path: String, text: String), in folder: String
  ) throws(System.Failure) {
    let place = "\(folder)/\(file.path)"
    if let folder = PathName.folder(of: place) { try System.makeFolder(folder) }
    try System.writeFile(place, Array(file.text.utf8))
  }

  private static func list(_ folder: String, below prefix: String) throws(System.Failure)
    -> [String]
  {
    var found: [String] = []
    for entry in try System.list(folder) {
      let name = prefix + entry.name
      if System.kind(of: "\(folder)/\(entry.name)", followingLinks: false) == .folder {
        guard entry.name != ".git" else { continue }
        found += try list("\(folder)/\(entry.name)", below: name + "/")
      } else {
        found.append(name)
      }
    }
    return found
  }
}
