package import SystemCalls

/// The operating system as a query of a running cluster uses it. A simulation replaces it.
package struct LiveHost: Sendable {
  /// Runs the commands in parallel, each for at most this many seconds.
  package var run: @Sendable (_ commands: [[String]], _ seconds: Int) -> [System.TimedResult]
  /// Returns the time of a monotonic clock.
  package var milliseconds: @Sendable () -> Int
  package var sleep: @Sendable (_ milliseconds: Int) -> Void

  /// Real processes and real time.
  package static let system = LiveHost(
    run: { System.run(sideBySide: $0, seconds: $1) }, milliseconds: { System.milliseconds },
    sleep: { System.sleep(milliseconds: $0) })
}
