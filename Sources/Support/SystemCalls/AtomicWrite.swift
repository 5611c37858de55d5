internal import CLinuxCalls
internal import Syntax

#if canImport(Glibc)
  internal import Glibc
#else
  internal import Darwin
#endif

extension System {
  /// Writes a file atomically, by renaming a temporary file over it. A symlink is followed, not
  /// replaced. If `old` is given, the file must still have those contents.
  ///
  /// Terminals, `/dev/null` and pipes are written in place. So is a file that cannot be replaced: a
  /// bind mount, a file with several hard links, or one whose directory or owner the user may not
  /// change.
  package static func writeFile(
    _ path: String, _ bytes: [UInt8], from old: [UInt8]? = nil
  ) throws(Failure) {
    Temporary.removeLeftovers(in: directory(of: path))
    var status = stat()
    guard stat(path, &status) == 0 else { return try replace(path, bytes, from: old, like: nil) }
    guard status.st_mode & S_IFMT == S_IFREG else { return try overwrite(path, bytes) }
    if isReadOnly(path) { throw Failure(message: "is read-only") }
    if let old, !hasContents(path, old) { throw .changed }
    guard status.st_nlink == 1 else { return try overwrite(path, bytes) }
    do throws(Failure) {
      try replace(realPath(path) ?? path, bytes, from: old, like: status)
    } catch {
      guard [EBUSY, EXDEV, EACCES, EPERM].contains(error.code) else { throw error }
      try overwrite(path, bytes)
    }
  }

  /// Replaces the contents of a file atomically, and preserves its owner, mode, ACL and extended
  /// attributes. Throws without changing the file if it no longer contains `old`, is not writable,
  /// or would lose any of that metadata.
  package static func rewriteFile(
    _ path: String, from old: [UInt8], to new: [UInt8]
  ) throws(Failure) {
    guard let target = realPath(path) else { throw .lastWriteError }
    if let reason = reasonNotToWrite(target) { throw Failure(message: reason) }
    var status = stat()
    guard stat(target, &status) == 0 else { throw .lastWriteError }
    if hasContents(target, new) { return }
    guard hasContents(target, old) else { throw .changed }
    try replace(target, new, from: old, like: status)
  }

  /// Copies a file to an unused name beside it, with the same permissions, and returns that name:
  /// `cluster.yaml.bak`, then `cluster.yaml.2.bak`. An existing file is never replaced.
  package static func backUp(_ path: String, limit: Int) throws(Failure) -> String {
    let bytes = try read(path, limit: limit)
    var status = stat()
    guard stat(path, &status) == 0 else { throw .lastWriteError }
    var number = 1
    while true {
      let backup = path + (number == 1 ? "" : ".\(number)") + ".bak"
      let descriptor = open(backup, O_WRONLY | O_CREAT | O_EXCL, status.st_mode & 0o666)
      guard descriptor >= 0 else {
        guard errno == EEXIST else { throw .lastWriteError }
        number += 1
        continue
      }
      defer { close(descriptor) }
      guard write(bytes, to: descriptor), fsync(descriptor) == 0 else {
        let failure = Failure.lastWriteError
        unlink(backup)
        throw failure
      }
      return backup
    }
  }

  /// Returns the reason why a file must not be rewritten, or `nil` if there is none.
  package static func reasonNotToWrite(_ path: String) -> String? {
    var status = stat()
    guard stat(path, &status) == 0 else { return "cannot be found" }
    guard status.st_mode & S_IFMT == S_IFREG else { return "is not a regular file" }
    if isReadOnly(path) { return "is read-only" }
    guard access(directory(of: path), W_OK) == 0 else { return "is in a read-only directory" }
    guard status.st_nlink == 1 else {
      return "has \(status.st_nlink) hard links, which replacing it would break; use a copy"
    }
    return nil
  }

  /// Returns whether a file exists and must not be written. access(2) always succeeds for root, so the
  /// write bits are checked as well.
  package static func isReadOnly(_ path: String) -> Bool {
    var status = stat()
    return stat(path, &status) == 0 && (status.st_mode & 0o222 == 0 || access(path, W_OK) != 0)
  }

  /// Returns the absolute path with symlinks resolved, or `nil` if it does not exist.
  package static func realPath(_ path: String) -> String? {
    guard let real = realpath(path, nil) else { return nil }
    defer { free(real) }
    return String(cString: real)
  }

  /// Returns whether a file currently contains exactly these bytes.
  private static func hasContents(_ path: String, _ bytes: [UInt8]) -> Bool {
    (try? read(path, limit: bytes.count)) == bytes
  }

  /// Writes a file in place. Bytes past the old end are written first, so that a full disk is
  /// detected while the old contents are still intact.
  private static func overwrite(_ path: String, _ bytes: [UInt8]) throws(Failure) {
    let descriptor = open(path, O_WRONLY | O_CLOEXEC)
    guard descriptor >= 0 else { throw .lastWriteError }
    defer { close(descriptor) }
    var status = stat()
    guard fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
      guard write(bytes, to: descriptor) else { throw .lastWriteError }
      return
    }
    let size = Int(status.st_size)
    lseek(descriptor, 0, SEEK_END)
    guard write(Array(bytes.dropFirst(size)), to: descriptor), fsync(descriptor) == 0 else {
      let failure = Failure.lastWriteError
      ftruncate(descriptor, status.st_size)
      throw failure
    }
    lseek(descriptor, 0, SEEK_SET)
    guard write(Array(bytes.prefix(size)), to: descriptor),
      ftruncate(descriptor, off_t(bytes.count)) == 0, fsync(descriptor) == 0
    else { throw .lastWriteError }
  }

  /// Writes the bytes to a temporary file and renames it to `path`.
  private static func replace(
    _ path: String, _ bytes: [UInt8], from old: [UInt8]?, like status: stat?
  ) throws(Failure) {
    try withSignalsBlocked { () throws(Failure) in
      let new = try Temporary(beside: path, mode: status == nil ? 0o666 : 0o600)
      defer { close(new.descriptor) }
      do throws(Failure) {
        if let status { try copyMetadata(path, status, to: new) }
        guard write(bytes, to: new.descriptor), fsync(new.descriptor) == 0 else {
          throw .lastWriteError
        }
        if let old {
          try exchange(new.path, path, expecting: old)
        } else if renameEntry(new.path, path) != 0 {
          throw .lastWriteError
        }
      } catch {
        unlink(new.path)
        throw error
      }
      syncDirectory(of: path)
    }
  }

  /// Swaps a new file with one that must still contain `old`. A concurrent edit ends up under the
  /// temporary name, where it is detected and swapped back.
  private static func exchange(
    _ new: String, _ path: String, expecting old: [UInt8]
  ) throws(Failure) {
    // The lock keeps another run from deleting the old file while it has the temporary name.
    let descriptor = open(path, O_RDONLY | O_CLOEXEC)
    defer { close(descriptor) }
    flock(descriptor, LOCK_SH | LOCK_NB)
    guard hasContents(path, old) else { throw .changed }
    guard swapPaths(new, path) else {
      // Not every file system supports an atomic swap.
      guard errno != ENOENT, renameEntry(new, path) == 0 else { throw .lastWriteError }
      return
    }
    if isOpenForWriting(descriptor) { sleep(milliseconds: writerWaitMilliseconds) }
    guard hasContents(new, old) else {
      if !swapPaths(new, path) { _ = renameEntry(new, path) }
      throw .changed
    }
    unlink(new)
  }

  /// The time to wait for a process that has the file open for writing. A save takes less.
  private static let writerWaitMilliseconds = 20

  /// Returns whether a file is open for writing, in which case Linux denies a read lease.
  private static func isOpenForWriting(_ descriptor: Int32) -> Bool {
    #if canImport(Darwin)
      return false
    #else
      let setLease: Int32 = 1024
      // Linux sends SIGIO to a lease's holder when another process opens the file, which would end haplan.
      signal(SIGIO, SIG_IGN)
      return fcntl(descriptor, setLease, Int32(F_RDLCK)) != 0 && errno == EAGAIN
    #endif
  }

  /// Swaps two paths atomically. Returns `false` if that fails or is not supported.
  private static func swapPaths(_ one: String, _ two: String) -> Bool {
    #if canImport(Darwin)
      renamex_np(one, two, UInt32(RENAME_SWAP)) == 0
    #else
      exchange_paths(one, two) == 0
    #endif
  }

  /// Runs `body` with signals blocked, so that only SIGKILL can leave a temporary file behind.
  static func withSignalsBlocked(_ body: () throws(Failure) -> Void) throws(Failure) {
    var all = sigset_t()
    var before = sigset_t()
    sigfillset(&all)
    sigprocmask(SIG_BLOCK, &all, &before)
    defer { sigprocmask(SIG_SETMASK, &before, nil) }
    try body()
  }

  private static func syncDirectory(of path: String) {
    let descriptor = open(directory(of: path), O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return }
    fsync(descriptor)
    close(descriptor)
  }

  /// Returns the directory of a path, which is `.` for a bare name.
  static func directory(of path: String) -> String { PathName.directory(of: path) ?? "." }

  /// Copies the owner, mode and extended attributes of a file to its replacement.
  static func copyMetadata(
    _ path: String, _ status: stat, to new: Temporary
  ) throws(Failure) {
    var own = stat()
    guard fstat(new.descriptor, &own) == 0 else { throw .lastWriteError }
    if own.st_uid != status.st_uid || own.st_gid != status.st_gid,
      fchown(new.descriptor, status.st_uid, status.st_gid) != 0
    {
      throw Failure(message: "cannot be replaced without changing its owner", code: EPERM)
    }
    guard fchmod(new.descriptor, status.st_mode & 0o7777) == 0 else { throw .lastWriteError }
    #if canImport(Darwin)
      let isPreserved =
        copyfile(path, new.path, nil, copyfile_flags_t(COPYFILE_ACL | COPYFILE_XATTR)) == 0
    #else
      let names = attributes(of: path)
      for name in attributes(of: new.path) where !names.contains(name) {
        removexattr(new.path, name)
      }
      let isPreserved = names.allSatisfy { name in
        let value = attribute(name, of: path)
        return value == attribute(name, of: new.path)
          || value.map { setxattr(new.path, name, $0, numericCast($0.count), 0) == 0 } ?? false
      }
    #endif
    guard isPreserved else {
      throw Failure(message: "has extended attributes that cannot be preserved", code: EPERM)
    }
  }

  #if !canImport(Darwin)
    /// Returns the names of a file's extended attributes, including its ACLs. The IMA and EVM
    /// hashes are omitted, because the kernel computes them.
    private static func attributes(of path: String) -> [String] {
      let count = listxattr(path, nil, 0)
      guard count > 0 else { return [] }
      var names = [CChar](repeating: 0, count: count)
      guard listxattr(path, &names, numericCast(count)) == count else { return [] }
      return names.split(separator: 0).map {
        String(decoding: $0.map(UInt8.init(bitPattern:)), as: UTF8.self)
      }
      .filter { $0 != "security.ima" && $0 != "security.evm" }
    }

    private static func attribute(_ name: String, of path: String) -> [UInt8]? {
      let count = getxattr(path, name, nil, 0)
      guard count >= 0 else { return nil }
      var value = [UInt8](repeating: 0, count: count)
      return getxattr(path, name, &value, numericCast(count)) == count ? value : nil
    }
  #endif
}

extension System.Failure {
  /// A write error for the current value of `errno`.
  static var lastWriteError: Self {
    let code = errno
    let reason =
      code == EBUSY
      ? "it is a mount point and cannot be replaced" : String(cString: strerror(code))
    return Self(message: "cannot be written: \(reason)", code: code)
  }

  static var changed: Self { Self(message: "changed while haplan was running; try again") }
}
