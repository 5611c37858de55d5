internal import CheckPipeline
internal import OutputSupport
internal import ProjectConfig
internal import Synchronization
internal import Syntax
internal import SystemCalls

/// The files of a commit, at the paths that they would have in the work tree. That includes symlinks, and
/// the submodules that are checked out. Paths outside the repository lead to the disk.
final class RevisionTree: FileTree {
  private struct State {
    var contents = RevisionContents()
    /// The blobs that were asked for during `loadFiles`; `nil` at any other time.
    var requests: [RevisionContents.Blob]?
    /// The first error from git. A reader would take it for a file that cannot be read, and carry on.
    var failure: Refusal?
  }

  let isOnDisk = false

  private let workingDirectory = System.currentDirectory
  private let top: String
  private let state: Mutex<State>

  /// The most symlinks to follow in one path, as on Linux. It ends a loop.
  private static let maxLinks = 40

  /// Lists a commit. With `isLimitedToCheckout`, the files that a sparse checkout lacks are left out, so that they
  /// do not look deleted.
  init(of commit: String, in git: Git, isLimitedToCheckout: Bool) throws(Refusal) {
    top = try git.line(["rev-parse", "--show-toplevel"]) ?? System.currentDirectory

    var initial = State()
    try initial.contents.list(
      .init(git: git, commit: commit), at: top,
      omitting: isLimitedToCheckout ? try Self.pathsOutsideCheckout(of: git, at: top) : [])
    state = Mutex(initial)
  }

  private static func pathsOutsideCheckout(of git: Git, at top: String) throws(Refusal) -> Set<
    String
  > {
    let entries = try git.output(["ls-files", "-t", "-z", "--full-name", ":/"]).split(
      separator: 0)
    let skipped = entries.filter { $0.first == UInt8(ascii: "S") }.map {
      String(decoding: $0.dropFirst(2), as: UTF8.self)
    }
    return Set(skipped.filter { System.kind(of: "\(top)/\($0)") == nil })
  }

  // MARK: Loading

  /// Loads all files that `scan` tries to read at once, because starting git is slow, and fetching is slower.
  /// Meanwhile, only the `.haplan.yaml` files can be read, since they decide what a scan excludes.
  func loadFiles(readBy scan: () -> Void) throws(Refusal) {
    state.withLock { $0.requests = [] }
    scan()
    let requests = state.withLock { $0.requests.take() } ?? []
    access { contents throws(Refusal) in try contents.load(requests) }
    try throwIfGitFailed()
  }

  func throwIfGitFailed() throws(Refusal) {
    if let failure = state.withLock({ $0.failure }) { throw failure }
  }

  /// Returns the result of `body`, or `nil` once git has failed.
  @discardableResult private func access<Result: Sendable>(
    _ body: (inout RevisionContents) throws(Refusal) -> Result?
  ) -> Result? {
    state.withLock { state in
      guard state.failure == nil else { return nil }
      do throws(Refusal) {
        return try body(&state.contents)
      } catch {
        state.failure = error
        return nil
      }
    }
  }

  private func enter(_ directory: String) {
    access { contents throws(Refusal) in try contents.enter(directory) }
  }

  // MARK: Lookups

  func kind(of path: String, followingLinks: Bool) -> System.EntryKind? {
    guard let path = resolve(path, followingLastLink: followingLinks) else { return nil }
    if isOutside(path) { return System.kind(of: path, followingLinks: followingLinks) }
    if let blob = blob(at: path) { return blob.isLink ? .link : .file }
    return access { $0.directories[path] } == nil ? nil : .directory
  }

  func list(_ directory: String) throws(System.Failure) -> [System.Entry] {
    let path = resolve(directory)
    if let path, isOutside(path) { return try System.list(path) }
    if let path { enter(path) }
    guard let path, let entries = access({ $0.directories[path] }) else {
      throw System.Failure(message: "is not a directory in this revision")
    }

    // A scan follows every symlink that it lists.
    let links = entries.filter { $0.kind == .link }.compactMap { blob(at: "\(path)/\($0.name)") }
    access { contents throws(Refusal) in try contents.load(links) }
    return entries.sorted { ByteSearch.isOrdered($0.name, $1.name) }
  }

  func read(_ file: String, limit: Int) throws(System.Failure) -> [UInt8] {
    let path = resolve(file)
    if let path, isOutside(path) { return try System.read(path, limit: limit) }
    guard let blob = path.flatMap(blob) else {
      throw System.Failure(message: "does not exist in this revision")
    }

    let isPostponed =
      !ConfigurationFinder.isName(PathName.base(file))
      && state.withLock { $0.requests?.append(blob) } != nil
    if isPostponed { return [] }

    switch content(of: blob) {
    case .bytes(let bytes) where bytes.count <= limit: return bytes
    case .bytes, .tooLarge: throw System.Failure(message: "is larger than \(limit >> 20) MiB")
    case .missing, nil: throw System.Failure(message: "is missing from this clone")
    }
  }

  /// Returns whether the commit has a file whose contents the clone lacks.
  func lacksContents(of file: String) -> Bool {
    guard case .missing = resolve(file).flatMap(blob).flatMap(content) else { return false }
    return true
  }

  func isSame(_ path: String, _ other: String) -> Bool { resolve(path) == resolve(other) }

  func isOutsideRepository(_ path: String) -> Bool { resolve(path).map(isOutside) ?? false }

  private func isOutside(_ path: String) -> Bool { !"\(path)/".hasPrefix("\(top)/") }

  private func blob(at path: String) -> RevisionContents.Blob? { access { $0.blobs[path] } }

  private func content(of blob: RevisionContents.Blob) -> Git.Content? {
    access { contents throws(Refusal) in try contents.content(of: blob) }
  }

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

      enter(resolved)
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
    if let blob = blob(at: path) {
      guard blob.isLink, case .bytes(let target) = content(of: blob) else { return nil }
      return String(decoding: target, as: UTF8.self)
    }

    // The repository itself may be reached through a symlink.
    guard isOutside(path), System.kind(of: path, followingLinks: false) == .link else { return nil }
    return System.realPath(path)
  }
}
