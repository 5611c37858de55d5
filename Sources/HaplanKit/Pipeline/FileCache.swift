internal import Discovery
internal import FormatSupport
internal import ProvisioningFormats
internal import Syntax
internal import SystemCalls

#if canImport(Glibc)
  internal import Glibc
#elseif canImport(Musl)
  internal import Musl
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

  init(
    _ inputs: [SourceFile], in tree: any FileTree = DiskTree(), texts: [String: [UInt8]] = [:],
    isClosed: Bool = false,
    sources: InputList.Sources = InputList.Sources(), usesShortcuts: Bool = true
  ) {
    self.usesShortcuts = usesShortcuts
    self.sources = sources
    let collected = inputs.map(\.path).filter {
      if case .host = sources[$0] { true } else { false }
    }
    hostFiles = Dictionary(grouping: collected) { sources[$0] }
    self.isClosed = isClosed
    self.tree = tree
    files = inputs
    isRead = Array(repeating: false, count: inputs.count)
    self.texts = texts
    pthread_mutex_init(lock, nil)
    pthread_cond_init(turnCondition, nil)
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

  /// Calls `read` with access to the companions of an input. `input` is `nil` for a file that is
  /// read while no input is, and so waits for none.
  func withCompanions<Result>(of input: Int?, _ read: (any Companions) -> Result) -> Result {
    var own: [String]?
    if let input, !hostFiles.isEmpty {
      pthread_mutex_lock(lock)
      own = hostFiles[sources[files[input].path]]
      pthread_mutex_unlock(lock)
    }
    let result = read(CompanionFiles(cache: self, input: input ?? 0, hostFiles: own))
    guard let input else { return result }
    pthread_mutex_lock(lock)
    isRead[input] = true
    while firstUnread < isRead.count, isRead[firstUnread] { firstUnread += 1 }
    pthread_cond_broadcast(turnCondition)
    pthread_mutex_unlock(lock)
    return result
  }

  /// Returns the file at a path, on behalf of the input with this index.
  fileprivate func file(_ path: String, for input: Int) -> SourceFile? {
    pthread_mutex_lock(lock)
    defer { pthread_mutex_unlock(lock) }
    if let known = byPath[path] { return known.map { files[$0] } }
    guard isClosed || tree.kind(of: path) == .file else { return nil }
    while firstUnread < input { pthread_cond_wait(turnCondition, lock) }
    if let known = byPath[path] { return known.map { files[$0] } }
    guard let bytes = try? bytes(of: path) else {
      byPath[path] = .some(nil)
      return nil
    }
    return add(path, bytes)
  }

  /// Adds a rendered template on behalf of the input with this index. No path leads to it.
  fileprivate func add(_ origin: TemplateOrigin, at path: String, for input: Int) -> FileID {
    pthread_mutex_lock(lock)
    defer { pthread_mutex_unlock(lock) }
    while firstUnread < input { pthread_cond_wait(turnCondition, lock) }
    let id = FileID(UInt32(files.count))
    files.append(SourceFile(id: id, path: path, bytes: origin.text.bytes, origin: origin))
    return id
  }

  /// Returns the contents of a path, from `texts` or from disk.
  func bytes(of path: String) throws(System.Failure) -> [UInt8] {
    if let text = texts[path] { return text }
    if isClosed { throw System.Failure(message: "is not one of the generated files") }
    // Reading a named pipe can block forever, and a device may never end.
    if tree.kind(of: path) == .other { throw System.Failure(message: "is not a regular file") }
    let bytes = try tree.read(path, limit: SyntaxLimits.fileBytes)
    return TextEncoding.utf8(bytes) ?? bytes
  }

  /// Adds a file with the next ID. No input may be read concurrently.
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

    let (files, directories) = names(inDirectory: directory)
    func paths(of names: [String]) -> [String] {
      names.filter { !$0.hasPrefix(".") }.sorted(by: ByteSearch.isOrdered)
        .map { directory == "." ? $0 : "\(directory)/\($0)" }
    }
    return paths(of: files)
      + paths(of: directories).flatMap { self.paths(below: $0, depth: depth - 1) }
  }

  fileprivate func names(inDirectory directory: String) -> (files: [String], directories: [String])
  {
    if isClosed { return Self.names(of: Array(texts.keys), inDirectory: directory) }
    guard tree.kind(of: directory) == .directory, let entries = try? tree.list(directory) else {
      return ([], [])
    }
    let names = Dictionary(grouping: entries.map(\.name)) { tree.kind(of: "\(directory)/\($0)") }
    return (names[.file] ?? [], names[.directory] ?? [])
  }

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
  var usesShortcuts: Bool { cache.usesShortcuts }

  func file(_ path: String) -> SourceFile? {
    hostFiles?.contains(path) == false ? nil : cache.file(path, for: input)?.withoutComments
  }

  func add(_ rendering: TemplateOrigin, at path: String) -> FileID? {
    cache.add(rendering, at: path, for: input)
  }

  func names(inDirectory directory: String) -> (files: [String], directories: [String]) {
    hostFiles.map { FileCache.names(of: $0, inDirectory: directory) }
      ?? cache.names(inDirectory: directory)
  }

  func files(inDirectory directory: String, ending: String) -> [SourceFile] {
    names(inDirectory: directory).files.filter { $0.hasSuffix(ending) }.compactMap {
      file(directory == "." ? $0 : "\(directory)/\($0)")
    }
  }
}
