internal import Rendering
internal import Syntax
internal import SystemCalls

/// The files of a commit, at the paths that they would have in the work tree. That includes symlinks, and
/// the submodules that are checked out. Paths outside the repository lead to the disk.
struct RevisionTree: FileTree {
  private struct Blob {
    let hash: ArraySlice<UInt8>
    let size: Int
    let isLink: Bool
    /// The directory of the repository or submodule that stores the blob.
    let repository: String
  }

  let isOnDisk = false

  private let workingDirectory = System.currentDirectory
  private let top: String
  // These are all by absolute path.
  private var blobs: [String: Blob] = [:]
  private var directories: [String: [System.Entry]] = [:]
  private var preloaded: [String: [UInt8]] = [:]

  /// The most symlinks to follow in one path, as on Linux. It ends a loop.
  private static let maxLinks = 40
  /// A larger file is rarely config, so it is read only on demand.
  private static let maxPreloadedSize = 1 << 20

  /// Lists the commit. Starting git is slow, so the files below `paths` are read in one call.
  init(of commit: String, preloading paths: [String]) throws(Refusal) {
    top = String(
      decoding: try Revision.git(["rev-parse", "--show-toplevel"]).dropLast(), as: UTF8.self)
    directories[top] = []
    try addEntries(of: commit, in: top)
    try preload(blobs.filter(\.value.isLink))

    let roots = paths.compactMap { resolve($0) }
    if let outside = roots.first(where: isOutside) {
      throw Refusal("\(outside) is outside the repository")
    }
    let wanted = blobs.filter { path, blob in
      blob.size <= Self.maxPreloadedSize && roots.contains { "\(path)/".hasPrefix("\($0)/") }
    }
    try preload(wanted)
  }

  private mutating func addEntries(of commit: String, in repository: String) throws(Refusal) {
    let listing = try Revision.git(["ls-tree", "-r", "-t", "-l", "-z", commit], in: repository)

    for line in listing.split(separator: 0) {
      // A line is `MODE TYPE HASH SIZE`, a tab and the path.
      guard let tab = line.firstIndex(of: UInt8(ascii: "\t")) else { continue }
      let fields = line[..<tab].split(separator: UInt8(ascii: " "))
      guard fields.count == 4 else { continue }
      let words = fields.map { String(decoding: $0, as: UTF8.self) }
      let path = repository + "/" + String(decoding: line[(tab + 1)...], as: UTF8.self)

      if words[1] == "blob" {
        // A blob that the clone lacks has no size, and is missing from the work tree too.
        guard let size = Int(words[3]) else { continue }
        let isLink = words[0] == "120000"
        blobs[path] = Blob(hash: fields[2], size: size, isLink: isLink, repository: repository)
        addEntry(at: path, kind: isLink ? .link : .file)
        continue
      }

      directories[path] = []
      addEntry(at: path, kind: .directory)
      let isCheckedOutSubmodule = words[1] == "commit" && System.kind(of: "\(path)/.git") != nil
      // A shallow submodule may lack an earlier commit, in which case its clusters show as new.
      if isCheckedOutSubmodule { try? addEntries(of: words[2], in: path) }
    }
  }

  private mutating func addEntry(at path: String, kind: System.EntryKind) {
    let entry = System.Entry(name: PathName.base(path), kind: kind)
    if System.Temporary.isName(entry.name) { return }
    directories[PathName.directory(of: path) ?? top, default: []].append(entry)
  }

  private mutating func preload(_ wanted: [String: Blob]) throws(Refusal) {
    for (repository, files) in Dictionary(grouping: wanted, by: \.value.repository) {
      let contents = try Revision.contents(of: files.map(\.value.hash), in: repository)
      for (file, bytes) in zip(files, contents) { preloaded[file.key] = bytes }
    }
  }

  // MARK: Lookups

  func kind(of path: String, followingLinks: Bool) -> System.EntryKind? {
    guard let path = resolve(path, followingLastLink: followingLinks) else { return nil }
    if isOutside(path) { return System.kind(of: path, followingLinks: followingLinks) }
    if let blob = blobs[path] { return blob.isLink ? .link : .file }
    return directories[path] == nil ? nil : .directory
  }

  func list(_ directory: String) throws(System.Failure) -> [System.Entry] {
    let path = resolve(directory)
    if let path, isOutside(path) { return try System.list(path) }
    guard let path, let entries = directories[path] else {
      throw System.Failure(message: "is not a directory in this revision")
    }
    return entries.sorted { ByteSearch.isOrdered($0.name, $1.name) }
  }

  func read(_ file: String, limit: Int) throws(System.Failure) -> [UInt8] {
    let path = resolve(file)
    if let path, isOutside(path) { return try System.read(path, limit: limit) }
    guard let path, let blob = blobs[path] else {
      throw System.Failure(message: "does not exist in this revision")
    }
    guard blob.size <= limit else {
      throw System.Failure(message: "is larger than \(limit >> 20) MiB")
    }
    if let bytes = preloaded[path] { return bytes }

    guard let bytes = try? Revision.contents(of: [blob.hash], in: blob.repository).first else {
      throw System.Failure(message: "cannot be read from this revision")
    }
    return bytes
  }

  func isSame(_ path: String, _ other: String) -> Bool { resolve(path) == resolve(other) }

  private func isOutside(_ path: String) -> Bool { !"\(path)/".hasPrefix("\(top)/") }

  /// Returns the absolute path without symlinks, `.` and `..`, or `nil` if the symlinks form a loop.
  private func resolve(_ path: String, followingLastLink: Bool = true) -> String? {
    var resolved = path.hasPrefix("/") ? "" : workingDirectory
    var remaining = path.split(separator: "/")[...]
    var linkCount = 0

    while let name = remaining.popFirst() {
      if name == "." { continue }
      if name == ".." {
        resolved = String(resolved.dropLast(PathName.base(resolved).count + 1))
        continue
      }

      let next = "\(resolved)/\(name)"
      let isFollowed = followingLastLink || !remaining.isEmpty
      guard isFollowed, let target = linkTarget(at: next) else {
        resolved = next
        continue
      }

      linkCount += 1
      if linkCount > Self.maxLinks { return nil }
      if target.hasPrefix("/") { resolved = "" }
      remaining = target.split(separator: "/") + remaining
    }
    return resolved
  }

  private func linkTarget(at path: String) -> String? {
    if let blob = blobs[path] {
      guard blob.isLink, let bytes = preloaded[path] else { return nil }
      return String(decoding: bytes, as: UTF8.self)
    }

    // The repository itself may be reached through a symlink.
    guard isOutside(path), System.kind(of: path, followingLinks: false) == .link else { return nil }
    return System.realPath(path)
  }
}
