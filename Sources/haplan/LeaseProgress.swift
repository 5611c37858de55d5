import Reporting
internal import Syntax
import SystemCalls

/// The progress line of a lease watch. It appears only if standard error is a terminal.
enum LeaseProgress {
  /// Returns to the start of the line and erases it (ECMA-48, EL).
  private static let eraseLine = "\r\u{1B}[K"

  /// Replaces the line with `text`, or removes it for `nil`.
  @Sendable static func show(_ text: String?) {
    let stream = Output.Stream.notices.rawValue
    guard System.isTerminal(stream) else { return }
    let width = max(1, (System.columns(of: stream) ?? Terminal.defaultWidth) - 1)
    Output.printToStandardError(eraseLine + Visible.text(text ?? "").prefix(width))
  }
}
