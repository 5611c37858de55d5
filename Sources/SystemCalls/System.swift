internal import Syntax

#if canImport(Glibc)
  internal import Glibc
#elseif canImport(Musl)
  internal import Musl
#else
  internal import Darwin
#endif

/// Everything haplan asks of the operating system. Plain system calls: the static program starts
/// faster and stays smaller without a larger library.
package enum System {
  /// Why something could not be read, in words for the user.
  package struct Failure: Error, Hashable, Sendable {
    package let message: String
    /// The system's number for it; 0 where it has none.
    let code: Int32

    package init(message: String, code: Int32 = 0) {
      self.message = message
      self.code = code
    }
  }

  /// What an entry of the file system is.
  package enum EntryKind: Sendable {
    case file, folder, link, other
  }

  /// What stands at a path; `nil` where nothing can be seen.
  package static func kind(of path: String, followingLinks: Bool = true) -> EntryKind? {
    var status = stat()
    let result = followingLinks ? stat(path, &status) : lstat(path, &status)
    guard result == 0 else { return nil }
    switch status.st_mode & S_IFMT {
    case S_IFREG: return .file
    case S_IFDIR: return .folder
    case S_IFLNK: return .link
    default: return .other
    }
  }

  /// Whether two paths lead to one file.
  package static func isSame(_ path: String, _ other: String) -> Bool {
    var (one, two) = (stat(), stat())
    return stat(path, &one) == 0 && stat(other, &two) == 0 && one.st_dev == two.st_dev
      && one.st_ino == two.st_ino
  }

  /// The bytes of a file, at most `limit`; more is a failure, as is anything that cannot be opened.
  /// Named pipes are read like files; folders and other devices are not.
  package static func read(_ path: String, limit: Int) throws(Failure) -> [UInt8] {
    let descriptor = open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { throw Failure(message: "cannot be opened: \(errorText())") }
    defer { close(descriptor) }
    var status = stat()
    guard fstat(descriptor, &status) == 0 else {
      throw Failure(message: "cannot be read: \(errorText())")
    }
    if status.st_mode & S_IFMT == S_IFDIR { throw Failure(message: "is a directory") }
    let expected = status.st_mode & S_IFMT == S_IFREG ? Int(status.st_size) : 0
    return try read(descriptor: descriptor, expected: expected, limit: limit)
  }

  /// What has arrived at an open descriptor, waiting where that is nothing yet; empty at the end, `nil`
  /// where it cannot be read.
  package static func readSome(_ descriptor: Int32, atMost capacity: Int = 1 << 16) -> [UInt8]? {
    while true {
      var count = 0
      let bytes = [UInt8](unsafeUninitializedCapacity: capacity) { buffer, initialized in
        count = readBytes(descriptor, buffer.baseAddress, capacity)
        initialized = max(0, count)
      }
      if count < 0, errno == EINTR { continue }
      return count < 0 ? nil : bytes
    }
  }

  /// Everything that an open descriptor gives; `expected` bytes where that is known.
  static func read(
    descriptor: Int32, expected: Int = 0, limit: Int
  ) throws(Failure) -> [UInt8] {
    var bytes: [UInt8] = []
    // No more than the file needs: its bytes are kept as they are read.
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
      // A regular file of the size that it said it has: there is no more.
      if expected > 0, bytes.count == expected { return bytes }
      chunk = expected > 0 ? 4096 : 65_536
    }
  }

  /// One name in a folder, and what stands there, where the folder itself tells.
  package struct Entry: Sendable {
    package let name: String
    package let kind: EntryKind?
  }

  /// What is in a folder, sorted by Unicode scalars, which is the order of UTF-8. Temporary files of
  /// ours are nobody's input.
  package static func list(_ path: String) throws(Failure) -> [Entry] {
    try entries(path).filter { !Temporary.isName($0.name) }
      .sorted { ByteSearch.isOrdered($0.name, $1.name) }
  }

  /// All that is in a folder, without `.` and `..`.
  static func entries(_ path: String) throws(Failure) -> [Entry] {
    guard let folder = opendir(path) else {
      throw Failure(message: "cannot be opened: \(errorText())")
    }
    defer { closedir(folder) }
    var entries: [Entry] = []
    while let entry = readdir(folder) {
      let name = withUnsafePointer(to: &entry.pointee.d_name) { pointer in
        pointer.withMemoryRebound(to: UInt8.self, capacity: 256) { String(cString: $0) }
      }
      guard name != ".", name != ".." else { continue }
      entries.append(Entry(name: name, kind: kind(ofType: Int(entry.pointee.d_type))))
    }
    return entries
  }

  /// `d_type` of readdir(3); `nil` where the file system does not say.
  private static func kind(ofType type: Int) -> EntryKind? {
    switch type {
    case Int(DT_REG): .file
    case Int(DT_DIR): .folder
    case Int(DT_LNK): .link
    case Int(DT_UNKNOWN): nil
    default: .other
    }
  }

  /// The value of an environment variable; `nil` where it is not set.
  package static func environment(_ name: String) -> String? {
    getenv(name).map { String(cString: $0) }
  }

  /// Whether a descriptor is a terminal.
  package static func isTerminal(_ descriptor: Int32) -> Bool { isatty(descriptor) == 1 }

  /// Whether another program writes into it.
  package static func isPipe(_ descriptor: Int32) -> Bool {
    var status = stat()
    return fstat(descriptor, &status) == 0 && status.st_mode & S_IFMT == S_IFIFO
  }

  /// Writes all bytes to a descriptor; false where its reader has gone or the disk is full.
  package static func write(_ bytes: [UInt8], to descriptor: Int32) -> Bool {
    var offset = 0
    while offset < bytes.count {
      let count = bytes[offset...].withUnsafeBytes { buffer in
        writeBytes(descriptor, buffer.baseAddress, buffer.count)
      }
      if count < 0, errno == EINTR { continue }
      guard count > 0 else { return false }
      offset += count
    }
    return true
  }

  /// Writes all bytes to a descriptor; that its reader has gone is no failure.
  package static func writeForReader(
    _ bytes: [UInt8], to descriptor: Int32
  ) throws(Failure) {
    guard !write(bytes, to: descriptor) else { return }
    let code = errno
    guard code != EPIPE else { return }
    throw Failure(message: "cannot be written: \(String(cString: strerror(code)))")
  }

  /// A reader that goes away (`haplan … | head`) ends the writing, not the program by a signal.
  package static func ignoreBrokenPipes() { signal(SIGPIPE, SIG_IGN) }

  private static func errorText() -> String { String(cString: strerror(errno)) }

  /// The last component of the current folder's path.
  package static var currentFolderName: String {
    let name = PathName.base(currentFolder)
    return name.isEmpty ? "cluster" : name
  }

  /// The absolute path of the current folder; `/` where it has gone.
  package static var currentFolder: String {
    guard let path = getcwd(nil, 0) else { return "/" }
    defer { free(path) }
    return String(cString: path)
  }

  /// Whether everybody may write to a folder, as to `/tmp`.
  package static func isOpenToAll(_ folder: String) -> Bool {
    var status = stat()
    return stat(folder, &status) == 0 && status.st_mode & S_IWOTH != 0
  }

  /// Milliseconds of a clock that only goes forward.
  package static var milliseconds: Int {
    var now = timespec()
    clock_gettime(CLOCK_MONOTONIC, &now)
    return Int(now.tv_sec) * 1000 + Int(now.tv_nsec) / 1_000_000
  }

  /// Seconds since 1 January 1970, in UTC.
  package static var secondsSince1970: Int { Int(time(nil)) }

  /// Whole days since 1 January 1970, in UTC.
  package static var daysSince1970: Int { Int(time(nil)) / 86_400 }

  /// The width of a terminal; `nil` where it does not tell.
  package static func columns(of descriptor: Int32) -> Int? {
    var size = winsize()
    guard ioctl(descriptor, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
    return Int(size.ws_col)
  }

  /// Whether the locale shows more than ASCII; taken to be so where none is named.
  package static var isLocaleUTF8: Bool {
    let names = ["LC_ALL", "LC_CTYPE", "LANG"].compactMap { environment($0) }
    guard let name = names.first(where: { !$0.isEmpty })?.lowercased() else { return true }
    return name.hasSuffix("utf-8") || name.hasSuffix("utf8") || name.contains("utf-8@")
  }

  /// Makes a folder and those above it, where they are not there.
  package static func makeFolder(_ path: String) throws(Failure) {
    guard kind(of: path) != .folder else { return }
    if let above = PathName.folder(of: path), above != path { try makeFolder(above) }
    guard mkdir(path, 0o777) == 0 || errno == EEXIST else {
      throw Failure(message: "cannot be created: \(String(cString: strerror(errno)))")
    }
  }

  /// Makes a folder with all that is in it, or nothing: `fill` gets the path that it has until then.
  /// An empty folder of its name gives way.
  package static func makeFolder(
    _ path: String, fill: (String) throws(Failure) -> Void
  ) throws(Failure) {
    let above = folder(of: path)
    try makeFolder(above)
    Temporary.removeLeftOvers(in: above)
    try uninterrupted { () throws(Failure) in
      let new = try Temporary(beside: path, mode: nil)
      defer { close(new.descriptor) }
      do throws(Failure) {
        try fill(new.path)
        guard renameEntry(new.path, path) == 0 else { throw .ofWriting }
      } catch {
        remove(new.path)
        throw error
      }
    }
  }

  /// Takes a file away, or a folder with all that is in it, as far as that can be.
  static func remove(_ path: String) {
    guard kind(of: path, followingLinks: false) == .folder else {
      unlink(path)
      return
    }
    for entry in (try? entries(path)) ?? [] { remove("\(path)/\(entry.name)") }
    rmdir(path)
  }

  /// Waits.
  package static func sleep(milliseconds: Int) { usleep(UInt32(clamping: milliseconds * 1000)) }

  /// Ends the program.
  package static func exit(_ status: Int32) -> Never { exitProcess(status) }
}

/// `read` and `write` of the C library, under names that the enum's own do not hide.
private func readBytes(_ descriptor: Int32, _ buffer: UnsafeMutableRawPointer?, _ count: Int) -> Int
{
  read(descriptor, buffer, count)
}

private func writeBytes(_ descriptor: Int32, _ buffer: UnsafeRawPointer?, _ count: Int) -> Int {
  write(descriptor, buffer, count)
}

/// `rename` of the C library, under a name that the enum's own does not hide.
func renameEntry(_ old: String, _ new: String) -> Int32 { rename(old, new) }

private func exitProcess(_ code: Int32) -> Never { exit(code) }
