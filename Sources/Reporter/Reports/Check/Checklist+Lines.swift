internal import FaultTolerance
internal import OutputSupport
internal import Rules
internal import Syntax

extension Checklist {
  /// Returns the numbered items and the alternative. If `isFixable`, the items that a fix makes next omit their
  /// settings. The lines to paste are never wrapped.
  func lines(isFixable: Bool, indent: Int, on terminal: Terminal) -> [String] {
    let margin = Terminal.padded("", indent)
    let hanging = Terminal.padded("", indent + 3)
    var lines: [String] = []
    for (index, item) in items.enumerated() {
      let isLast = index == items.count - 1
      let waitsForUser = isLast && items.contains { !$0.hasFix }
      let mark = item.hasFix ? (waitsForUser ? " (run haplan again for this)" : "") : " (by hand)"
      lines += terminal.fitted(
        item.imperative.capitalizedFirst + mark, first: "\(margin)\(index + 1)  ", rest: hanging)
      if item.hasFix, isFixable || waitsForUser { continue }

      for config in item.settings {
        lines += terminal.fitted("Merge into \(config.place):", first: hanging, rest: hanging)
        lines += config.lines.map { "\(hanging)  \(Visible.text($0))" }
      }
    }
    return lines + terminal.fitted("Or \(alternative)", first: margin, rest: hanging)
  }
}
