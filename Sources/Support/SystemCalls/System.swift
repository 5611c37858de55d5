internal import Syntax
private import SystemPackage

#if canImport(Glibc)
  internal import Glibc
#else
  internal import Darwin
#endif

/// The operating system services that haplan uses. They are plain system calls, because the static
/// binary is smaller and starts faster without Foundation.
package enum System {
  /// An error from a system call. The message is written to follow a path: "cannot be opened: …".
  package struct Failure: Error, Hashable, Sendable {
    package let message: String
    /// The `errno` value, or 0 if there is none.
    let code: Int32
    /// Whether a program could not be started, which no retry can fix.
    package let isProgramMissing: Bool

    package init(message: String, code: Int32 = 0, isProgramMissing: Bool = false) {
      self.isProgramMissing = isProgramMissing
      self.message = message
      self.code = code
    }
  }

  /// The type of a file system entry.
  package enum EntryKind: Sendable {
    case file, directory, link, other
  }

  /// Returns the type of the entry at a path, or `nil` if it is missing or inaccessible.
  package static func kind(of path: String, followingLinks: Bool = true) -> EntryKind? {
    var status = stat()
    let result = followingLinks ? stat(path, &status) : lstat(path, &status)
    guard result == 0 else { return nil }
    switch status.st_mode & S_IFMT {
    case S_IFREG: return .file
    case S_IFDIR: return .directory
    case S_IFLNK: return .link
    default: return .other
    }
  }

  /// Returns whether two paths refer to the same file.
  package static func isSame(_ path: String, _ other: String) -> Bool {
    var (one, two) = (stat(), stat())
    return stat(path, &one) == 0 && stat(other, &two) == 0 && one.st_dev == two.st_dev
      && one.st_ino == two.st_ino
  }

  /// Reads a file or a named pipe. Throws if it cannot be opened, is a directory, or has more than
  /// `limit` bytes.
  package static func read(_ path: String, limit: Int) throws(Failure) -> [UInt8] {
    try withFile(path) { (descriptor, size) throws(Failure) in
      try read(descriptor: descriptor, expected: size ?? 0, limit: limit)
    }
  }

  /// Opens a file, and calls `body` with its descriptor and, if it is a regular file, its size.
  package static func withFile<Result>(
    _ path: String, _ body: (_ descriptor: Int32, _ size: Int?) throws(Failure) -> Result
  ) throws(Failure) -> Result {
    let descriptor = open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { throw Failure(message: "cannot be opened: \(errorText())") }
    defer { close(descriptor) }
    var status = stat()
    guard fstat(descriptor, &status) == 0 else {
      throw Failure(message: "cannot be read: \(errorText())")
    }
    if status.st_mode & S_IFMT == S_IFDIR { throw Failure(message: "is a directory") }
    return try body(descriptor, status.st_mode & S_IFMT == S_IFREG ? Int(status.st_size) : nil)
  }

  /// Blocks until a descriptor has data, and returns that data. The result is empty at the end of
  /// the input, and `nil` on an error.
  package static func readSome(_ descriptor: Int32, atMost capacity: Int = 1 << 16) -> [UInt8]? {
    try? [UInt8](unsafeUninitializedCapacity: capacity) { buffer, count in
      count = try FileDescriptor(rawValue: descriptor).read(
        into: UnsafeMutableRawBufferPointer(buffer))
    }
  }

  /// Reads a descriptor to its end. `expected` is the size of the file, or 0 if it is unknown.
  package static func read(
    descriptor: Int32, expected: Int = 0, limit: Int
  ) throws(Failure) -> [UInt8] {
    var bytes: [UInt8] = []
    // The first buffer becomes the result, so it should be no larger than the file.
    var chunk = min(expected > 0 ? expected + 1 : 4096, limit + 1)
    while true {
      guard let part = readSome(descriptor, atMost: chunk) else {
        throw Failure(message: "cannot be read: \(errorText())")
      }
      if part.isEmpty { return bytes }
      if bytes.isEmpty { bytes = part } else { bytes += part }
      guard bytes.count <= limit else {
        throw Failure(message: "is larger than \(limit >> 20) MiB")
      }
      // A regular file that has reached its reported size is complete.
      if expected > 0, bytes.count == expected { return bytes }
      chunk = expected > 0 ? 4096 : 65_536
    }
  }

  /// A directory entry. `kind` is `nil` if the file system does not report it.
  package struct Entry: Sendable {
    package let name: String
    package let kind: EntryKind?

    package init(name: String, kind: EntryKind?) {
      self.name = name
      self.kind = kind
    }
  }

  /// Returns the entries of a directory in UTF-8 order, without haplan's own temporary files.
  package static func list(_ path: String) throws(Failure) -> [Entry] {
    try entries(path).filter { !Temporary.isName($0.name) }
      .sorted { ByteSearch.isOrdered($0.name, $1.name) }
  }

  /// Returns the entries of a directory, without `.` and `..`.
  static func entries(_ path: String) throws(Failure) -> [Entry] {
    guard let directory = opendir(path) else {
      throw Failure(message: "cannot be opened: \(errorText())")
    }
    defer { closedir(directory) }
    var entries: [Entry] = []
    while let entry = readdir(directory) {
      let name = withUnsafePointer(to: &entry.pointee.d_name) { pointer in
        pointer.withMemoryRebound(to: UInt8.self, capacity: 256) { String(cString: $0) }
      }
      guard name != ".", name != ".." else { continue }
      entries.append(Entry(name: name, kind: kind(ofType: Int(entry.pointee.d_type))))
    }
    return entries
  }

  /// Converts a `d_type` from readdir(3). Returns `nil` if the file system does not report types.
  private static func kind(ofType type: Int) -> EntryKind? {
    switch type {
    case Int(DT_REG): .file
    case Int(DT_DIR): .directory
    case Int(DT_LNK): .link
    case Int(DT_UNKNOWN): nil
    default: .other
    }
  }

  /// Returns the value of an environment variable, or `nil` if it is not set.
  package static func environment(_ name: String) -> String? {
    getenv(name).map { String(cString: $0) }
  }

  /// Returns whether a descriptor is a terminal.
  package static func isTerminal(_ descriptor: Int32) -> Bool { isatty(descriptor) == 1 }

  /// Returns whether a descriptor is a pipe.
  package static func isPipe(_ descriptor: Int32) -> Bool {
    var status = stat()
    return fstat(descriptor, &status) == 0 && status.st_mode & S_IFMT == S_IFIFO
  }

  /// Returns whether a descriptor refers to the file at `path`, and that file is empty.
  package static func isEmptyFile(_ descriptor: Int32, at path: String) -> Bool {
    var (opened, named) = (stat(), stat())
    guard fstat(descriptor, &opened) == 0, stat(path, &named) == 0 else { return false }
    return opened.st_dev == named.st_dev && opened.st_ino == named.st_ino && named.st_size == 0
  }

  /// Writes all bytes to a descriptor. Returns `false` on an error, such as a closed pipe or a full
  /// disk.
  package static func write(_ bytes: [UInt8], to descriptor: Int32) -> Bool {
    (try? FileDescriptor(rawValue: descriptor).writeAll(bytes)) != nil
  }

  /// Writes all bytes to a descriptor. A closed pipe is not an error.
  package static func writeIgnoringClosedPipe(
    _ bytes: [UInt8], to descriptor: Int32
  ) throws(Failure) {
    do { try FileDescriptor(rawValue: descriptor).writeAll(bytes) } catch {
      if error as? Errno != .brokenPipe { throw Failure(message: "cannot be written: \(error)") }
    }
  }

  /// Ignores SIGPIPE, so that a closed pipe (`haplan … | head`) fails the write instead of killing
  /// the process.
  package static func ignoreBrokenPipes() { signal(SIGPIPE, SIG_IGN) }

  /// Returns the description of `errno`.
  static func errorText() -> String { String(cString: strerror(errno)) }

  /// The name of the current directory, or `cluster` if it has none.
  package static var currentDirectoryName: String {
    let name = PathName.base(currentDirectory)
    return name.isEmpty ? "cluster" : name
  }

  /// The absolute path of the current directory, or `/` if it was deleted.
  package static var currentDirectory: String {
    guard let path = getcwd(nil, 0) else { return "/" }
    defer { free(path) }
    return String(cString: path)
  }

  /// Returns whether a directory is world-writable, like `/tmp`.
  package static func isWorldWritable(_ directory: String) -> Bool {
    var status = stat()
    return stat(directory, &status) == 0 && status.st_mode & S_IWOTH != 0
  }

  /// The time of the monotonic clock, in milliseconds.
  package static var milliseconds: Int {
    var now = timespec()
    clock_gettime(CLOCK_MONOTONIC, &now)
    return Int(now.tv_sec) * 1000 + Int(now.tv_nsec) / 1_000_000
  }

  /// The number of seconds since the Unix epoch.
  package static var secondsSince1970: Int { Int(time(nil)) }

  /// The number of whole days since the Unix epoch.
  package static var daysSince1970: Int { Int(time(nil)) / 86_400 }

  /// Returns the width of a terminal, or `nil` if it is unknown.
  package static func columns(of descriptor: Int32) -> Int? {
    var size = winsize()
    guard ioctl(descriptor, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
    return Int(size.ws_col)
  }

  /// Whether the locale uses UTF-8. This is assumed if no locale is set.
  package static var isLocaleUTF8: Bool {
    let names = ["LC_ALL", "LC_CTYPE", "LANG"].compactMap { environment($0) }
    guard let name = names.first(where: { !$0.isEmpty })?.inLowercase else { return true }
    return name.hasSuffix("utf-8") || name.hasSuffix("utf8") || name.hasSubstring("utf-8@")
  }

  /// Creates a directory and any missing parents, like `mkdir -p`.
  package static func makeDirectory(_ path: String) throws(Failure) {
    guard kind(of: path) != .directory else { return }
    if let above = PathName.directory(of: path), above != path { try makeDirectory(above) }
    guard mkdir(path, 0o777) == 0 || errno == EEXIST else {
      throw Failure(message: "cannot be created: \(errorText())")
    }
  }

  /// Creates a directory and its contents atomically. `fill` populates a temporary directory, which
  /// is then renamed to `path` and may replace an empty directory.
  package static func makeDirectory(
    _ path: String, fill: (String) throws(Failure) -> Void
  ) throws(Failure) {
    let above = directory(of: path)
    try makeDirectory(above)
    Temporary.removeLeftovers(in: above)
    try withSignalsBlocked { () throws(Failure) in
      let new = try Temporary(beside: path, mode: nil)
      defer { close(new.descriptor) }
      do throws(Failure) {
        try fill(new.path)
        guard renameEntry(new.path, path) == 0 else { throw .lastWriteError }
      } catch {
        remove(new.path)
        throw error
      }
    }
  }

  /// Removes a file or a directory tree, and ignores errors.
  static func remove(_ path: String) {
    guard kind(of: path, followingLinks: false) == .directory else {
      unlink(path)
      return
    }
    for entry in (try? entries(path)) ?? [] { remove("\(path)/\(entry.name)") }
    rmdir(path)
  }

  /// Suspends the calling thread.
  package static func sleep(milliseconds: Int) { usleep(UInt32(clamping: milliseconds * 1000)) }

  /// Exits the process.
  package static func exit(_ status: Int32) -> Never { exitProcess(status) }
}

/// Calls rename(2).
func renameEntry(_ old: String, _ new: String) -> Int32 { rename(old, new) }

private func exitProcess(_ code: Int32) -> Never { exit(code) }
