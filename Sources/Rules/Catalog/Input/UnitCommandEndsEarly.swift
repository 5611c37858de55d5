import ClusterModel
import Syntax

struct UnitCommandEndsEarly: Rule {
  static let about = RuleMetadata(
    name: "unit-command-ends-early", category: .input, grades: [.refused],
    summary: "A command in a systemd unit ends before its last line.",
    rationale: """
      systemd continues a line only if it ends in a backslash. If the backslash is missing or is \
      followed by whitespace, the command ends there, and the flags below it are ignored as unknown \
      unit settings. The component starts without its certificates, endpoints or timeouts, or fails \
      to start.
      """,
    remedy: """
      End each continued line with a backslash, then run `systemd-analyze verify` to check the unit.
      """,
    sources: ["systemd.syntax(7): line continuation"],
    stopsComponent: true,
    fixRisk: "it deletes the comment at the end of the line",
    examples: [
      .bad(unit(#"⟦\ ⟧"#), file: "kube-scheduler.service", fixed: unit(#"\"#)),
      .bad(
        unit(#"\"#, second: "con⟦f⟧", third: "--leader-elect=true"), file: "kube-scheduler.service",
        fixed: unit(#"\"#, second: #"conf \"#, third: "--leader-elect=true")),
      .good(unit(#"\"#), file: "kube-scheduler.service"),
    ])

  /// Returns a scheduler unit with these endings on its two command lines, followed by `third`.
  static func unit(
    _ end: String, second: String = "conf", third: String = "Restart=on-failure"
  ) -> String {
    """
    [Unit]
    Description=Kubernetes scheduler

    [Service]
    ExecStart=/usr/local/bin/kube-scheduler \(end)
      --kubeconfig=/etc/kubernetes/scheduler.\(second)
    \(third)

    """
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.commandBreaks([.whitespaceAfterBackslash, .noBackslash]).map { command in
      let marks = command.marks
      let lacksBackslash = Self.lacksBackslash(marks[0])
      var violation = view.violation(
        command,
        lacksBackslash
          ? "at this line, which has no backslash" : "at the space after this backslash")
      violation.label = lacksBackslash ? "missing backslash" : "trailing whitespace"
      violation.help = "end each continued line with a backslash"
      let changes = marks.map { mark in
        if let trailingComment = Self.trailingComment(before: mark, view) {
          return Change.replaceText(trailingComment, #" \"#)
        }
        return Change.replaceText(
          mark.span, Self.lacksBackslash(mark) ? mark.text + #" \"# : #"\"#)
      }
      let dropsComment = marks.contains { Self.trailingComment(before: $0, view) != nil }
      violation.setFix(
        "fix the line continuations", safety: dropsComment ? .unsafe : .safe, changes)
      return violation
    }
  }

  /// Returns the range of a trailing comment and any backslash before it. systemd does not support
  /// trailing comments.
  private static func trailingComment(before mark: TextMark, _ view: ClusterView) -> Span? {
    guard lacksBackslash(mark), let bytes = view.file(mark.span.file)?.bytes else { return nil }
    let end = min(Int(mark.span.end), bytes.count)
    let start = bytes[..<end].lastIndex(of: 0x0A) ?? 0
    let hash = bytes[start..<end].indices.dropFirst().first {
      bytes[$0] == UInt8(ascii: "#") && bytes[$0 - 1] <= 0x20
    }
    let kept = hash.flatMap { hash in
      bytes[start..<hash].lastIndex { $0 > 0x20 && $0 != UInt8(ascii: "\\") }
    }
    return kept.map { Span(mark.span.file, $0 + 1, end) }
  }

  private static func lacksBackslash(_ mark: TextMark) -> Bool {
    if case .commandBreak(_, .noBackslash) = mark.kind { true } else { false }
  }
}
