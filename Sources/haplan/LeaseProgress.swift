import OutputSupport
internal import Syntax
import SystemCalls

/// The progress line of a lease watch. It appears only if standard error is a terminal.
enum LeaseProgress {
  /// Replaces the line with `text`, or removes it for `nil`.
  @Sendable static func show(_ text: String?) {
    let stream = Output.Stream.notices.rawValue
    guard System.isTerminal(stream) else { return }
    let width = max(1, (System.columns(of: stream) ?? Terminal.defaultWidth) - 1)
    Output.printToStandardError(Output.eraseLine + Visible.text(text ?? "").prefix(width))
  }
}
