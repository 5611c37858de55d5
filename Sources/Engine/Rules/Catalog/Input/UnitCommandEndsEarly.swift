import ClusterModel
import Syntax

struct UnitCommandEndsEarly: Rule {
  private static let scriptGrade = Grade.alwaysWarning.only("in a shell script")

  static let about = RuleMetadata(
    name: "unit-command-ends-early", category: .input, grades: [.refused, scriptGrade],
    summary: "A command in a systemd unit or a shell script ends before its last line.",
    rationale: """
      systemd continues a line only if it ends in a backslash. If the backslash is missing or is \
      followed by whitespace, the command ends there, and the flags below it are ignored as unknown \
      unit settings. The component starts without its certificates, endpoints or timeouts, or fails \
      to start. A shell also ends a command at a comment or an empty line, and runs it without the \
      flags below.
      """,
    remedy: """
      End each continued line with a backslash. To check a unit, run `systemd-analyze verify`.
      """,
    sources: ["systemd.syntax(7): line continuation", "POSIX Shell Command Language, 2.2.1"],
    supersedes: ["servers-join-nobody"],
    stopsComponent: true,
    fixRisk: "it deletes the comment at the end of the line",
    examples: [
      .bad(unit(#"⟦\ ⟧"#), file: "kube-scheduler.service", fixed: unit(#"\"#)),
      .bad(
        unit(#"\"#, second: "con⟦f⟧", third: "--leader-elect=true"), file: "kube-scheduler.service",
        fixed: unit(#"\"#, second: #"conf \"#, third: "--leader-elect=true")),
      .bad(
        "#!/bin/sh\nk3s server --node-ip 10.0.0.⟦2⟧\n  --server https://10.0.0.1:6443\n",
        file: "install.sh"),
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
    unitViolations(in: view) + scriptViolations(in: view)
  }

  private func scriptViolations(in view: ClusterView) -> [Violation] {
    func brokenCommand(of mark: TextMark) -> Span? {
      if case .scriptBreak(let command, _) = mark.kind { command } else { nil }
    }
    return view.marks.filter { brokenCommand(of: $0) != nil }
      .uniqued(by: \.span).grouped(by: brokenCommand).compactMap { marks in
        guard case .scriptBreak(let command, let lostFlags) = marks[0].kind else { return nil }
        // `argument-refused` reports an escaped space that keeps a component from starting.
        let isRefused = view.marks.contains { mark in
          if case .refusedArgument = mark.kind { mark.span.overlaps(marks[0].span) } else { false }
        }
        if isRefused, Self.followsBackslash(marks[0].span, view) { return nil }

        let lost = lostFlags.isEmpty ? "the flags below" : Words.few(lostFlags.uniqued, limit: 3)
        var violation = Violation(
          "the shell ends the command at this line, so it runs without \(lost)", at: marks[0].span)
        (violation.label, violation.help) = Self.describedBreak(at: marks[0].span, view)
        violation.related = marks.dropFirst().map { .init("also here", at: $0.span) }
        violation.grade = Self.scriptGrade
        violation.subject = Self.about.name
        violation.additionalSubjects = view.cluster.stated.separate.filter { server in
          guard case .lacks(let option, _) = server.start, server.place.overlaps(command) else {
            return false
          }
          return lostFlags.contains { $0 == "--server" || $0.hasSuffix(option) }
        }.map(\.machine)
        return violation
      }
  }

  /// Returns the label and the help for a command whose last character is at `place`.
  private static func describedBreak(at place: Span, _ view: ClusterView) -> (String, String) {
    if followsBackslash(place, view) {
      return ("text after the backslash", "remove the spaces and any comment after the backslash")
    }

    let rest = view.file(place.file)?.bytes.dropFirst(Int(place.end))
    if rest?.first(where: { !$0.isBlank }) == UInt8(ascii: #"\"#) {
      return (
        "continues into a comment or an empty line",
        "remove the comment or the empty line after this backslash"
      )
    }
    return ("missing backslash", "end each continued line with a backslash")
  }

  private static func followsBackslash(_ place: Span, _ view: ClusterView) -> Bool {
    view.file(place.file)?.bytes.prefix(Int(place.start)).last == UInt8(ascii: #"\"#)
  }

  private func unitViolations(in view: ClusterView) -> [Violation] {
    view.commandBreaks([.whitespaceAfterBackslash, .noBackslash]).map { command in
      let marks = command.marks
      let lacksBackslash = Self.lacksBackslash(marks[0])
      var violation = view.violation(
        command,
        lacksBackslash
          ? "at this line, which has no backslash" : "at the space after this backslash")
      violation.label = lacksBackslash ? "missing backslash" : "trailing whitespace"
      violation.help = "end each continued line with a backslash"
      violation.subject = Self.about.name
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
