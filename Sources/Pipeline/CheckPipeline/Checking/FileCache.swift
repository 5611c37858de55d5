internal import FormatSupport
internal import InputLoading
internal import ProvisioningFormats
internal import Syntax
internal import SystemCalls

#if canImport(Glibc)
  internal import Glibc
#else
  internal import Darwin
#endif

/// The inputs of a run, and the companion files that formats request. Each file is read once and
/// keeps its ID.
///
/// Inputs are read on several threads. To keep IDs deterministic, a companion gets its ID only
/// after all inputs before the requesting one have been read.
final class FileCache: @unchecked Sendable {
  private let lock = UnsafeMutablePointer<pthread_mutex_t>.allocate(capacity: 1)
  private let turnCondition = UnsafeMutablePointer<pthread_cond_t>.allocate(capacity: 1)
  private(set) var files: [SourceFile]
  /// The index of each file by path, or `nil` for a file that could not be read.
  private lazy var byPath: [String: Int?] = Dictionary(
    files.indices.map { (files[$0].path, $0) }, uniquingKeysWith: { _, last in last })
  fileprivate let shared = SharedResults()
  /// Whether each input has been read completely.
  private var isRead: [Bool]
  private var firstUnread = 0
  /// The contents that replace those on disk, by path.
  private let texts: [String: [UInt8]]
  /// Whether `texts` holds all files, so that the disk is never read.
  private let isClosed: Bool
  private let tree: any FileTree
  /// The paths of the files from each SSH host, by the host.
  private let hostFiles: [InputList.Source: [String]]
  private let sources: InputList.Sources
  fileprivate let usesShortcuts: Bool
  fileprivate private(set) var provisioning: ProvisioningContext?

  /// Creates a cache of the inputs, whose IDs must be their indices.
  ///
  /// - Parameters:
  ///   - tree: The disk or the Git revision from which companion files are read.
  ///   - texts: The contents that replace those in `tree`, by path.
  ///   - isClosed: Whether `texts` holds all files, so that `tree` is never read.
  ///   - sources: The source of each input, such as an SSH host.
  ///   - usesShortcuts: Whether signatures and other filters may skip files.
  init(
    _ inputs: [SourceFile], in tree: any FileTree = DiskTree(), texts: [String: [UInt8]] = [:],
    isClosed: Bool = false,
    sources: InputList.Sources = InputList.Sources(), usesShortcuts: Bool = true
  ) {
    self.usesShortcuts = usesShortcuts
    self.sources = sources
    let pathsFromHosts = inputs.map(\.path).filter { path in
      if case .host = sources[path] { true } else { false }
    }
    hostFiles = Dictionary(grouping: pathsFromHosts) { sources[$0] }
    self.isClosed = isClosed
    self.tree = tree
    files = inputs
    isRead = Array(repeating: false, count: inputs.count)
    self.texts = texts

    pthread_mutex_init(lock, nil)
    pthread_cond_init(turnCondition, nil)

    // This comes last, because the context can already request files from the cache.
    provisioning = ProvisioningContext(
      inputs: inputs, companions: CompanionFiles(cache: self, input: 0),
      repository: ScannedRepository(inputs))
  }

  deinit {
    pthread_cond_destroy(turnCondition)
    turnCondition.deallocate()
    pthread_mutex_destroy(lock)
    lock.deallocate()
  }

  /// Calls `read` with access to the companions of an input, and then marks that input as read.
  ///
  /// - Parameter input: The index of the input. It is `nil` for a file that is read while no input
  ///   is, and so waits for none.
  func withCompanions<Result>(of input: Int?, _ read: (any Companions) -> Result) -> Result {
    // No input comes before the first, so index 0 never waits for its turn.
    guard let input else { return read(CompanionFiles(cache: self, input: 0)) }

    let result = read(
      CompanionFiles(cache: self, input: input, hostFiles: pathsOnSameHost(as: input)))
    markAsRead(input)
    return result
  }

  /// Returns the paths of all files from an input's SSH host, or `nil` if it is not from such a host.
  private func pathsOnSameHost(as input: Int) -> [String]? {
    if hostFiles.isEmpty { return nil }

    // Another thread may be appending to `files`.
    pthread_mutex_lock(lock)
    defer { pthread_mutex_unlock(lock) }
    let source = sources[files[input].path]
    return hostFiles[source]
  }

  /// Records that an input has been read completely, and wakes the threads that wait for their turn.
  private func markAsRead(_ input: Int) {
    pthread_mutex_lock(lock)
    defer { pthread_mutex_unlock(lock) }

    isRead[input] = true
    // Inputs finish in any order, so later ones may be done already.
    while firstUnread < isRead.count, isRead[firstUnread] { firstUnread += 1 }
    pthread_cond_broadcast(turnCondition)
  }

  /// Blocks until all inputs before this one have been read, so that new files get the same IDs in
  /// every run. The caller must hold the lock, which is released during the wait.
  private func waitForTurn(of input: Int) {
    while firstUnread < input { pthread_cond_wait(turnCondition, lock) }
  }

  /// Returns the file at a path, on behalf of the input with this index, and loads it if necessary.
  /// Returns `nil` if the file is missing or unreadable.
  fileprivate func file(_ path: String, for input: Int) -> SourceFile? {
    pthread_mutex_lock(lock)
    defer { pthread_mutex_unlock(lock) }

    // Only a new file needs an ID, so a known or a missing one is answered without waiting.
    if let cachedIndex = byPath[path] { return cachedIndex.map { files[$0] } }
    guard isClosed || tree.kind(of: path) == .file else { return nil }

    waitForTurn(of: input)
    // An earlier input may have loaded the file during the wait.
    if let cachedIndex = byPath[path] { return cachedIndex.map { files[$0] } }

    guard let bytes = try? bytes(of: path) else {
      // Remember the failure. Assigning a plain `nil` would remove the key.
      byPath[path] = .some(nil)
      return nil
    }
    return add(path, bytes)
  }

  /// Adds a rendered template on behalf of the input with this index. It stays out of `byPath`, so
  /// that a lookup of `path` never returns the rendered text.
  fileprivate func add(_ origin: TemplateOrigin, at path: String, for input: Int) -> FileID {
    pthread_mutex_lock(lock)
    defer { pthread_mutex_unlock(lock) }

    waitForTurn(of: input)
    let id = FileID(UInt32(files.count))
    files.append(SourceFile(id: id, path: path, bytes: origin.text.bytes, origin: origin))
    return id
  }

  /// Returns the contents of a path from `texts`, or else from `tree`, normalized to UTF-8 text.
  func bytes(of path: String) throws(System.Failure) -> [UInt8] {
    if let text = texts[path] { return text }
    if isClosed { throw System.Failure(message: "is not one of the generated files") }
    // Reading a named pipe can block forever, and a device may never end.
    if tree.kind(of: path) == .other { throw System.Failure(message: "is not a regular file") }
    let bytes = try tree.read(path, limit: SyntaxLimits.fileBytes)
    return TextEncoding.utf8(bytes)
  }

  /// Adds a file with the next ID. This method does not take the lock: while inputs are being read in
  /// parallel, the caller must hold it and have waited for its turn.
  func add(_ path: String, _ bytes: [UInt8]) -> SourceFile {
    let file = SourceFile(id: FileID(UInt32(files.count)), path: path, bytes: bytes)
    byPath[path] = files.count
    files.append(file)
    return file
  }

  /// Returns the visible files in a directory and its subdirectories; none if the path is not a directory.
  /// The depth is enough for a copy of a machine's file system, and ends a loop of symlinks.
  func paths(below directory: String, depth: Int = 12) -> [String] {
    guard depth > 0 else { return [] }

    func visiblePaths(of names: [String]) -> [String] {
      let visibleNames = names.filter { !$0.hasPrefix(".") }.sorted(by: ByteSearch.isOrdered)
      return visibleNames.map { directory == "." ? $0 : "\(directory)/\($0)" }
    }

    let entries = names(inDirectory: directory)
    var result = visiblePaths(of: entries.files)
    for subdirectory in visiblePaths(of: entries.directories) {
      result += paths(below: subdirectory, depth: depth - 1)
    }
    return result
  }

  /// Returns the names of the files and subdirectories in a directory; none if it cannot be listed.
  fileprivate func names(inDirectory directory: String) -> (files: [String], directories: [String])
  {
    if isClosed { return Self.names(of: Array(texts.keys), inDirectory: directory) }
    guard tree.kind(of: directory) == .directory, let entries = try? tree.list(directory) else {
      return ([], [])
    }

    let namesByKind = Dictionary(grouping: entries.map(\.name)) {
      tree.kind(of: "\(directory)/\($0)")
    }
    return (namesByKind[.file] ?? [], namesByKind[.directory] ?? [])
  }

  /// Lists a directory of a file system that consists only of these `paths`.
  fileprivate static func names(of paths: [String], inDirectory directory: String) -> (
    files: [String], directories: [String]
  ) {
    let prefix = directory == "." ? "" : "\(directory)/"
    var files: [String] = []
    var directories: Set<String> = []
    for path in paths where path.hasPrefix(prefix) {
      let rest = path.dropFirst(prefix.count)
      if let slash = rest.firstIndex(of: "/") {
        directories.insert(String(rest[..<slash]))
      } else {
        files.append(String(rest))
      }
    }
    return (files.sorted(by: ByteSearch.isOrdered), directories.sorted(by: ByteSearch.isOrdered))
  }
}

/// One input's view of the cache.
private final class CompanionFiles: Companions {
  private let cache: FileCache
  private let input: Int
  /// For an input from an SSH host, that host's files. Nothing that it refers to is looked up on the local disk.
  private let hostFiles: [String]?

  init(cache: FileCache, input: Int, hostFiles: [String]? = nil) {
    self.hostFiles = hostFiles
    self.cache = cache
    self.input = input
  }

  var runContext: AnyObject? { cache.provisioning }
  /// Each SSH host has its own files, so nothing that depends on them is shared.
  var shared: SharedResults? { hostFiles == nil ? cache.shared : nil }
  var usesShortcuts: Bool { cache.usesShortcuts }

  func file(_ path: String) -> SourceFile? {
    // A path in a host's config must not lead to a local file of the same name.
    if let hostFiles, !hostFiles.contains(path) { return nil }
    return cache.file(path, for: input).map { file in
      cache.shared.result(for: path) { file.withoutComments }
    }
  }

  func add(_ rendering: TemplateOrigin, at path: String) -> FileID? {
    cache.add(rendering, at: path, for: input)
  }

  func names(inDirectory directory: String) -> (files: [String], directories: [String]) {
    if let hostFiles { return FileCache.names(of: hostFiles, inDirectory: directory) }
    return cache.names(inDirectory: directory)
  }

  func files(inDirectory directory: String, ending: String) -> [SourceFile] {
    let matchingNames = names(inDirectory: directory).files.filter { $0.hasSuffix(ending) }
    return matchingNames.compactMap { name in
      file(directory == "." ? name : "\(directory)/\(name)")
    }
  }
}
