#if canImport(Glibc)
  internal import Glibc
#else
  internal import Darwin
#endif

extension System {
  /// A temporary file or directory that will be renamed into place. It is locked while its process
  /// runs, so an unlocked one was left behind by a killed run.
  package struct Temporary {
    /// The part of a temporary name that precedes its digits.
    private static let nameMarker = ".haplan-"

    let path: String
    let descriptor: Int32

    /// Creates a file with this mode next to `path`, or a directory if `mode` is `nil`.
    init(beside path: String, mode: mode_t?) throws(Failure) {
      while true {
        let name =
          System.directory(of: path) + "/\(Self.nameMarker)\(UInt64.random(in: 0 ... .max))"
        var descriptor: Int32 = -1
        if let mode {
          descriptor = open(name, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, mode)
        } else if mkdir(name, 0o777) == 0 {
          descriptor = open(name, O_RDONLY | O_CLOEXEC)
        }
        guard descriptor >= 0 else { throw Failure.lastWriteError }
        var status = stat()
        // Another run may have deleted it as a leftover before it was locked.
        let isLocked = flock(descriptor, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK
        if isLocked, fstat(descriptor, &status) == 0, status.st_nlink > 0 {
          (self.path, self.descriptor) = (name, descriptor)
          return
        }
        close(descriptor)
      }
    }

    /// Returns whether a file name is that of a haplan temporary file.
    package static func isName(_ name: String) -> Bool {
      name.hasPrefix(nameMarker) && UInt64(name.dropFirst(nameMarker.count)) != nil
    }

    /// Removes the temporary files that killed runs left in a directory.
    package static func removeLeftovers(in directory: String) {
      for entry in (try? System.entries(directory)) ?? [] where isName(entry.name) {
        let path = directory == "/" ? "/\(entry.name)" : "\(directory)/\(entry.name)"
        let descriptor = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)
        guard descriptor >= 0 else { continue }
        if flock(descriptor, LOCK_EX | LOCK_NB) == 0 { System.remove(path) }
        close(descriptor)
      }
    }
  }
}
