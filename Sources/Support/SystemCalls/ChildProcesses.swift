#if canImport(Glibc)
  internal import Glibc
#else
  internal import Darwin
#endif

/// The running subprocesses, which SIGINT, SIGTERM and SIGHUP end together with haplan.
enum ChildProcesses {
  private static let capacity = 1024

  /// The argument for `kill` of each subprocess, or 0 for a free slot. A signal handler can neither
  /// lock nor allocate, so it reads this table directly.
  nonisolated(unsafe) private static let targets = {
    let table = UnsafeMutableBufferPointer<pid_t>.allocate(capacity: capacity)
    table.initialize(repeating: 0)
    return table
  }()

  nonisolated(unsafe) private static let lock = {
    let mutex = UnsafeMutablePointer<pthread_mutex_t>.allocate(capacity: 1)
    pthread_mutex_init(mutex, nil)
    _ = targets
    for number in [SIGINT, SIGTERM, SIGHUP] {
      // A signal that was ignored, as under nohup, stays ignored.
      let previous = signal(number) { ChildProcesses.end(on: $0) }
      if withUnsafeBytes(of: previous, Array.init)
        == withUnsafeBytes(of: Optional(SIG_IGN), Array.init)
      {
        signal(number, SIG_IGN)
      }
    }
    return mutex
  }()

  /// Installs the signal handlers, once. Call this before starting a subprocess.
  static func prepare() { _ = lock }

  /// Records a subprocess. If it leads a process group, the whole group ends with it.
  static func add(_ id: pid_t, leadsGroup: Bool) {
    replace(where: { $0 == 0 }, with: leadsGroup ? -id : id)
  }

  /// Forgets a subprocess that has been waited for, since its ID may be reused.
  static func remove(_ id: pid_t) { replace(where: { abs($0) == id }, with: 0) }

  private static func replace(where matches: (pid_t) -> Bool, with target: pid_t) {
    pthread_mutex_lock(lock)
    defer { pthread_mutex_unlock(lock) }
    if let index = targets.firstIndex(where: matches) { targets[index] = target }
  }

  private static func end(on number: Int32) {
    var index = 0
    while index < capacity {
      if targets[index] != 0 { kill(targets[index], SIGKILL) }
      index += 1
    }
    signal(number, SIG_DFL)
    raise(number)
  }
}
