/// The exit statuses that all commands share.
enum ExitStatus: Int32, Error {
  /// Success, with no findings at or above `--fail-on`.
  case done = 0
  /// Findings at or above `--fail-on`, or another negative result.
  case found = 1
  /// The command failed, or an input is invalid.
  case impossible = 2
}
