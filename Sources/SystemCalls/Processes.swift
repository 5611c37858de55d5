#if canImport(Glibc)
  internal import Glibc
#elseif canImport(Musl)
  internal import Musl
#else
  internal import Darwin
#endif

extension System {
  /// What another program gave.
  package struct ProcessResult {
    /// 0 to 255; 128 and more after a signal, as a shell has it.
    package let status: Int32
    package let output: [UInt8]
    package let errors: [UInt8]
  }

  /// A program that runs, and the files without a name that its streams are, so that none can fill up.
  struct RunningProcess {
    let id: pid_t
    let output: UnsafeMutablePointer<FILE>
    let errors: UnsafeMutablePointer<FILE>

    /// As a shell has it; `nil` while it runs.
    var statusIfEnded: Int32? {
      var code: Int32 = 0
      return waitpid(id, &code, WNOHANG) == id ? Self.status(code) : nil
    }

    /// Waits for its end.
    func wait() throws(Failure) -> Int32 {
      var code: Int32 = 0
      while waitpid(id, &code, 0) < 0 {
        guard errno == EINTR else {
          throw Failure(message: "cannot be waited for: \(String(cString: strerror(errno)))")
        }
      }
      return Self.status(code)
    }

    /// What it gave; nothing more can be asked of it.
    func result(_ status: Int32) -> ProcessResult {
      defer { close() }
      return ProcessResult(
        status: status, output: contents(of: fileno(output)), errors: contents(of: fileno(errors)))
    }

    /// Ends it at once.
    func end() {
      kill(id, SIGKILL)
      var code: Int32 = 0
      waitpid(id, &code, 0)
      close()
    }

    private func close() {
      fclose(output)
      fclose(errors)
    }

    private static func status(_ code: Int32) -> Int32 {
      let signal = code & 0x7F
      return signal == 0 ? (code >> 8) & 0xFF : 128 + signal
    }
  }

  /// Runs a program found on PATH with these words and this standard input, and waits for it.
  package static func run(_ words: [String], input: [UInt8] = []) throws(Failure) -> ProcessResult {
    let process = try start(words, input: input)
    return process.result(try process.wait())
  }

  /// Starts a program found on PATH with these words and this standard input.
  static func start(_ words: [String], input: [UInt8] = []) throws(Failure) -> RunningProcess {
    guard let first = words.first, let standardInput = tmpfile(), let output = tmpfile(),
      let errors = tmpfile()
    else { throw Failure(message: "cannot be run: \(String(cString: strerror(errno)))") }
    defer { fclose(standardInput) }
    do throws(Failure) {
      guard write(input, to: fileno(standardInput)) else {
        throw Failure(message: "cannot be run: \(String(cString: strerror(errno)))")
      }
      lseek(fileno(standardInput), 0, SEEK_SET)
      let id = try spawn(
        first, words, [fileno(standardInput), fileno(output), fileno(errors)])
      return RunningProcess(id: id, output: output, errors: errors)
    } catch {
      fclose(output)
      fclose(errors)
      throw error
    }
  }

  private static func spawn(
    _ program: String, _ words: [String], _ streams: [Int32]
  ) throws(Failure) -> pid_t {
    var actions = posix_spawn_file_actions_t()
    posix_spawn_file_actions_init(&actions)
    defer { posix_spawn_file_actions_destroy(&actions) }
    for (number, descriptor) in streams.enumerated() {
      posix_spawn_file_actions_adddup2(&actions, descriptor, Int32(number))
    }
    var arguments: [UnsafeMutablePointer<CChar>?] = words.map { strdup($0) } + [nil]
    defer { for argument in arguments { free(argument) } }
    var process = pid_t()
    let code = posix_spawnp(&process, program, &actions, nil, &arguments, environ)
    guard code == 0 else {
      throw Failure(message: "cannot be run: \(String(cString: strerror(code)))")
    }
    return process
  }

  private static func contents(of descriptor: Int32) -> [UInt8] {
    lseek(descriptor, 0, SEEK_SET)
    return (try? read(descriptor: descriptor, limit: .max - 1)) ?? []
  }

  /// What became of a program that was given so much time.
  package enum TimedResult {
    case ended(ProcessResult)
    /// It was ended, since it had not answered.
    case tooLate
    case failed(Failure)
  }

  /// Runs programs found on PATH at the same time, without standard input, and ends those that have not
  /// answered in time. In the order of `commands`.
  package static func run(sideBySide commands: [[String]], seconds: Int) -> [TimedResult] {
    var running: [Int: RunningProcess] = [:]
    var results = [TimedResult?](repeating: nil, count: commands.count)
    for (index, words) in commands.enumerated() {
      do throws(Failure) {
        running[index] = try start(words)
      } catch {
        results[index] = .failed(error)
      }
    }
    var pauses = seconds * 1000 / pauseMilliseconds
    while !running.isEmpty {
      for (index, process) in running {
        guard let status = process.statusIfEnded else { continue }
        results[index] = .ended(process.result(status))
        running[index] = nil
      }
      if running.isEmpty { break }
      guard pauses > 0 else {
        for (index, process) in running {
          process.end()
          results[index] = .tooLate
        }
        break
      }
      pauses -= 1
      sleep(milliseconds: pauseMilliseconds)
    }
    return results.map { $0 ?? .tooLate }
  }

  private static let pauseMilliseconds = 5
}
