package import SystemCalls

/// The operating system as a query of a running cluster uses it. A simulation replaces it.
package struct LiveHost: Sendable {
  /// Runs the commands in parallel, each for at most this many seconds.
  package var run:
    @Sendable (_ commands: [[String]], _ seconds: Int) -> [Result<
      System.ProcessResult, System.Failure
    >]
  /// Runs ssh commands in parallel with a script as their input. `progress` receives those still running.
  package var runScript:
    @Sendable (
      _ commands: [[String]], _ script: [UInt8], _ seconds: Int, _ progress: ([Int]) -> Void
    ) -> [Result<System.ProcessResult, System.Failure>]
  /// Returns the time of a monotonic clock.
  package var milliseconds: @Sendable () -> Int
  package var sleep: @Sendable (_ milliseconds: Int) -> Void

  /// Real processes and real time.
  package static let system = LiveHost(
    run: { System.run($0, seconds: $1) },
    runScript: {
      System.run($0, input: $1, seconds: $2, maxBytes: 8 << 20, inOwnGroups: true, progress: $3)
    },
    milliseconds: { System.milliseconds },
    sleep: { System.sleep(milliseconds: $0) })
}
