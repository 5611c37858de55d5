private import Dispatch
private import Subprocess
private import Synchronization

#if canImport(System)
  private import System
#else
  private import SystemPackage
#endif

#if canImport(Glibc)
  internal import Glibc
#else
  internal import Darwin
#endif

extension System {
  /// The exit status and output of a subprocess.
  package struct ProcessResult: Sendable {
    /// The exit status as a shell reports it: 128 plus the signal number if a signal ended it.
    package let status: Int32
    package let output: [UInt8]
    /// The end of standard error.
    package let errors: [UInt8]
  }

  private final class ResultStore: Sendable {
    let results = Mutex<[Int: Result<ProcessResult, Failure>]>([:])
  }

  private static let maxErrorBytes = 1 << 16

  /// Runs programs from the PATH, all at once, and returns their results in order.
  ///
  /// A program is killed after `seconds`, or when it has printed more than `maxBytes`. With `inOwnGroups`, so are the
  /// programs that it has started, but none can use the terminal. `progress` receives the indices of those that still run.
  package static func run(
    _ commands: [[String]], input: [UInt8] = [], seconds: Int? = nil, maxBytes: Int = .max,
    inOwnGroups: Bool = false,
    progress: ([Int]) -> Void = { _ in }
  ) -> [Result<ProcessResult, Failure>] {
    let store = ResultStore()
    let exits = DispatchSemaphore(value: 0)
    // Each priority has its own threads, so callers that wait here cannot starve these tasks.
    let tasks = commands.enumerated().map { index, words in
      Task.detached(priority: .high) {
        let result = await result(
          of: words, input: input, maxBytes: maxBytes, inOwnGroup: inOwnGroups)
        if !Task.isCancelled { store.results.withLock { $0[index] = result } }
        exits.signal()
      }
    }

    let deadline = seconds.map { DispatchTime.now() + .seconds($0) } ?? .distantFuture
    var remaining = commands.count
    while remaining > 0 {
      let running = store.results.withLock { results in
        commands.indices.filter { results[$0] == nil }
      }
      if running.count == remaining { progress(running) }
      guard exits.wait(timeout: deadline) == .success else { break }
      remaining -= 1
    }

    // A process that has changed its user cannot be killed, so waiting for it could hang.
    for task in tasks { task.cancel() }
    let lastChance = DispatchTime.now() + .seconds(1)
    for _ in 0..<remaining { _ = exits.wait(timeout: lastChance) }

    let timeout = Failure(message: "timed out after \(seconds ?? 0) s", code: ETIMEDOUT)
    return store.results.withLock { results in
      commands.indices.map { results[$0] ?? .failure(timeout) }
    }
  }

  private static func result(of words: [String], input: [UInt8], maxBytes: Int, inOwnGroup: Bool)
    async -> Result<ProcessResult, Failure>
  {
    var options = PlatformOptions()
    options.processGroupID = inOwnGroup ? 0 : nil
    options.teardownSequence = [
      .send(signal: .kill, toProcessGroup: inOwnGroup, allowedDurationToNextStep: .zero)
    ]
    let program: Executable = words[0].contains("/") ? .path(FilePath(words[0])) : .name(words[0])

    ChildProcesses.prepare()
    var id: pid_t = 0
    defer { ChildProcesses.remove(id) }
    do {
      let result = try await Subprocess.run(
        program, arguments: Arguments(Array(words.dropFirst())), platformOptions: options,
        input: .inputWriter,
        output: .sequence, error: .sequence
      ) { execution in
        id = execution.processIdentifier.value
        ChildProcesses.add(id, leadsGroup: inOwnGroup)
        async let output = bytes(of: execution.standardOutput, atMost: maxBytes)
        async let errors = execution.standardError.reduce([UInt8]()) { errors, part in
          Array((errors + part.withUnsafeBytes { Array($0) }).suffix(maxErrorBytes))
        }
        // A program may exit without reading its input.
        _ = try? await execution.standardInputWriter.write(input)
        try? await execution.standardInputWriter.finish()
        return try await (output, errors)
      }
      let (output, errors) = result.closureResult
      let status =
        switch result.terminationStatus {
        case .exited(let code): code
        case .signaled(let number): 128 + number
        }
      return .success(ProcessResult(status: status, output: output, errors: errors))
    } catch {
      let code = (error as? SubprocessError)?.underlyingError?.rawValue ?? ENOENT
      return .failure(
        error as? Failure ?? Failure(message: "cannot be run: \(String(cString: strerror(code)))"))
    }
  }

  /// Collects a stream. The library's own collector would reserve memory for the whole limit.
  private static func bytes(of stream: SubprocessOutputSequence, atMost limit: Int) async throws
    -> [UInt8]
  {
    try await stream.reduce(into: []) { bytes, part in
      part.withUnsafeBytes { bytes += $0 }
      if bytes.count > limit { throw Failure(message: "printed more than \(limit >> 20) MiB") }
    }
  }
}

extension System.Failure {
  /// The failure of a program that was killed at its deadline.
  package var isTimeout: Bool { code == ETIMEDOUT }
}
