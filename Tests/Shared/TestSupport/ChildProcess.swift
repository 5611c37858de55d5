package import Foundation

/// Runs a program for a test, and kills it if it hangs.
package struct ChildProcess {
  /// The output and exit status of a program that exited by itself.
  package struct Result {
    package let stdout: Data
    package let stderr: Data
    package let status: Int32

    /// Standard output, followed by standard error.
    package var output: String { String(decoding: stdout + stderr, as: UTF8.self) }
  }

  /// The error for a program that crashed or was stopped. Its output proves nothing, so no test gets it.
  package struct Killed: Error, CustomStringConvertible {
    package enum Cause: Equatable, Sendable {
      case signal(Int32)
      case cpuLimit(seconds: Int)
      case waitLimit(seconds: Int)
    }

    package let cause: Cause
    let command: [String]
    let stderr: String

    package var description: String {
      let outcome =
        switch cause {
        case .signal(let number): "was killed by signal \(number)"
        case .cpuLimit(let seconds): "reached the limit of \(seconds) CPU seconds"
        case .waitLimit(let seconds): "was still running after \(seconds) s"
        }
      return "`\(command.joined(separator: " ").prefix(1000))` \(outcome)\n\(stderr.suffix(2000))"
    }
  }

  /// The program and its arguments.
  private let command: [String]
  package var stdin = Data()
  package var environment = ProcessInfo.processInfo.environment
  /// The working directory, or `nil` for that of the tests.
  package var directory: URL?

  /// The CPU time after which a program counts as hung. Both limits are far above what any test needs on a
  /// slow machine. To check that something is fast, add a benchmark.
  package var cpuLimitSeconds = 120
  /// The time after which a program counts as hung although it uses no CPU.
  package var waitLimitSeconds = 900

  package init(_ command: [String]) { self.command = command }

  /// Runs the program to its end. Output goes to files, because a full pipe would block.
  package func run() throws -> Result {
    let files = try TemporaryDirectory(files: ["stdout": "", "stderr": "", "times": ""])
    try files.write("stdin", stdin)

    let process = Process()
    process.executableURL = URL(filePath: "/bin/sh")
    // The kernel counts CPU time only roughly. With twice the limit, a program that it stops is well over it.
    let script = #"ulimit -t \#(2 * cpuLimitSeconds); "$@"; status=$?; times >"$0"; exit $status"#
    process.arguments = ["-c", script, files.file("times").path] + command
    process.environment = environment
    if let directory { process.currentDirectoryURL = directory }

    let input = try FileHandle(forReadingFrom: files.file("stdin"))
    let output = try FileHandle(forWritingTo: files.file("stdout"))
    let errors = try FileHandle(forWritingTo: files.file("stderr"))
    (process.standardInput, process.standardOutput, process.standardError) = (input, output, errors)
    // Foundation keeps a finished process and its files, and can crash in `run` once thousands are open.
    defer { for handle in [input, output, errors] { try? handle.close() } }

    let status = try runAndWait(process)
    let stderr = try Data(contentsOf: files.file("stderr"))
    func killed(by cause: Killed.Cause) -> Killed {
      Killed(cause: cause, command: command, stderr: String(decoding: stderr, as: UTF8.self))
    }

    guard let status else { throw killed(by: .waitLimit(seconds: waitLimitSeconds)) }
    // A script can hide the status of a program that the kernel stopped, but not its CPU time.
    if Self.cpuSeconds(in: try files.read("times")) > Double(cpuLimitSeconds) {
      throw killed(by: .cpuLimit(seconds: cpuLimitSeconds))
    }
    // The shell reports a signal as 128 plus its number.
    if (129...159).contains(status) { throw killed(by: .signal(status - 128)) }

    return Result(
      stdout: try Data(contentsOf: files.file("stdout")), stderr: stderr, status: status)
  }

  /// Returns the exit status, or `nil` if the process had to be stopped.
  private func runAndWait(_ process: Process) throws -> Int32? {
    // `waitUntilExit` would poll, which takes longer than most runs.
    let exit = DispatchSemaphore(value: 0)
    process.terminationHandler = { _ in exit.signal() }
    try process.run()

    guard exit.wait(timeout: .now() + .seconds(waitLimitSeconds)) == .success else {
      // Foundation gives the process its own group, which includes the programs that it has started.
      kill(-process.processIdentifier, SIGKILL)
      return nil
    }

    let wasSignaled = process.terminationReason == .uncaughtSignal
    return process.terminationStatus + (wasSignaled ? 128 : 0)
  }

  /// Adds up the output of the shell's `times`, whose values have the form `1m2.50s`.
  private static func cpuSeconds(in times: String) -> Double {
    let seconds = times.split(whereSeparator: \.isWhitespace).map { time in
      let parts = time.dropLast().split(separator: "m").compactMap { Double($0) }
      return parts.reduce(0) { total, part in total * 60 + part }
    }
    return seconds.reduce(0, +)
  }
}
