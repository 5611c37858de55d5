import Algorithms
import ClusterModel
import Syntax

struct ArgumentRefused: Rule {
  static let about = RuleMetadata(
    name: "argument-refused", category: .input, grades: [.refused],
    summary: "A component will not start because of a malformed argument.",
    rationale: """
      Control-plane components accept only flags, and exit at startup on any other argument. Common \
      causes are a space between a boolean flag and its value, a typographic dash pasted from a \
      document, and a flag and its value separated by a space in a single list item.
      """,
    remedy: "Write each argument as `--flag=value`.",
    sources: [
      "kubernetes cmd/kube-apiserver/app/server.go: does not take any arguments",
      "spf13/pflag flag.go: parseShortArg", "etcd server/etcdmain/config.go: is not a valid flag",
    ],
    supersedes: ["flag-unknown", "flag-value-invalid", "etcd-servers-incomplete"],
    stopsComponent: true,
    examples: [
      .bad(
        ExampleText.pod("kube-scheduler", "⟦--leader-elect-lease-duration 30s⟧"),
        file: "kube-scheduler.yaml", becomes: "--leader-elect-lease-duration=30s"),
      .bad(
        ExampleText.unit("/usr/bin/kube-scheduler", "--leader-elect ⟦false⟧"),
        file: "kube-scheduler.service"),
      .bad(
        ExampleText.unit("/usr/bin/kube-scheduler", "⟦-leader-elect=false⟧"),
        file: "kube-scheduler.service", becomes: "--leader-elect=false"),
      .bad(
        ExampleText.unit("/usr/bin/kube-scheduler", "⟦---leader-elect=true⟧"),
        file: "kube-scheduler.service", becomes: "--leader-elect=true"),
      .bad(
        ExampleText.unit("/usr/bin/etcd", "--name=e1", "⟦--heartbeat_interval=200⟧"),
        file: "etcd.service", becomes: "--heartbeat-interval=200"),
      .good(
        ExampleText.unit("/usr/bin/kube-scheduler", "--leader_elect=true", "-v 2", "--profiling"),
        file: "kube-scheduler.service"),
      .good(ExampleText.unit("/usr/bin/etcd", "-name=e1", "-data-dir /d"), file: "etcd.service"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let breaks = view.commandBreaks([.whitespaceAfterBackslash, .noBackslash, .doubledBackslash])
      .flatMap(\.marks)
    return Self.rejectedArgumentGroups(in: view).compactMap { marks in
      // If systemd truncates the command here, the unit rules report that as the cause.
      guard case .refusedArgument(let component, let fault) = marks[0].kind,
        !breaks.contains(where: { Self.areAdjacent(marks[marks.count - 1], $0, view) })
      else { return nil }
      let text = marks[0].text.prefix(60)
      let more = marks.count > 1 ? " (and \(marks.count - 1) more after it)" : ""
      var violation = Violation(
        "\(Self.reason(fault, text))\(more), so it will not start", of: component.program,
        at: marks[0].span)
      violation.failingInvocations = view.invocations(around: marks[0].span, of: component)
      violation.help = Self.help(fault, marks[0].text)
      let place = marks[0].span
      let own = Self.flag(component, view) {
        $0.file == place.file && $0.range.overlaps(place.range)
      }
      if let (set, flag) = own, fault == .blankForEquals {
        violation.subject = FlagKind.subject(flagSet: set, name: flag.name)
      }
      if let (set, flag) = own, case .settled = fault {
        violation.setFix(
          "remove --\(flag.name)", safety: .safe, [.removeFlag(flagSet: set, name: flag.name)])
      }
      if fault == .noFlag, let (set, flag) = Self.truncatedFlag(before: marks[0], component, view) {
        violation.subject = FlagKind.subject(flagSet: set, name: flag.name)
        violation.help = "remove the space that cuts off the value of --\(flag.name)"
        violation.fix = Self.spaceRemovalFix(flag, marks, view)
      }
      if marks.count == 1, let right = Self.correctedArgument(fault, marks[0].text),
        view.file(marks[0].span.file)?.text(marks[0].span) == marks[0].text
      {
        violation.fix = Fix(
          "change to \(right)", safety: .safe, [.replaceText(marks[0].span, right)])
      }
      return violation
    }
  }

  /// Returns the rejected arguments, with consecutive non-flag arguments grouped together.
  private static func rejectedArgumentGroups(in view: ClusterView) -> [[TextMark]] {
    func fault(of mark: TextMark) -> RefusedArgument? {
      if case .refusedArgument(_, let fault) = mark.kind { fault } else { nil }
    }
    return view.marks.filter { fault(of: $0) != nil }
      .chunked { fault(of: $1) == .noFlag && $0.kind == $1.kind && areAdjacent($0, $1, view) }
      .map(Array.init)
  }

  /// Returns whether only whitespace and line continuations separate two marks.
  private static func areAdjacent(
    _ first: TextMark, _ second: TextMark, _ view: ClusterView
  ) -> Bool {
    guard first.span.file == second.span.file, let file = view.file(first.span.file) else {
      return false
    }
    let (end, start) = (Int(first.span.end), Int(second.span.start))
    if start <= end { return second.span.end >= first.span.start }
    return start <= file.bytes.count
      && file.bytes[end..<start].allSatisfy { $0 <= 0x20 || $0 == UInt8(ascii: "\\") }
  }

  /// The duration units that a stray space can separate from their number.
  private static let durationUnits: Set<String> = ["ns", "us", "µs", "ms", "s", "m", "h"]

  /// Returns the flag whose value was cut off by the space before `mark`: the value is empty, ends
  /// in a comma, or lacks its unit or `=`.
  private static func truncatedFlag(
    before mark: TextMark, _ component: Component, _ view: ClusterView
  ) -> (set: Int, flag: Flag)? {
    guard let bytes = view.file(mark.span.file)?.bytes else { return nil }
    let before = bytes[..<min(Int(mark.span.start), bytes.count)]
    guard let end = before.lastIndex(where: { $0 > 0x20 && $0 != UInt8(ascii: "\\") }),
      ",=".utf8.contains(bytes[end]) || mark.text.hasPrefix("=")
        || bytes[end].isDigit && durationUnits.contains(mark.text)
    else { return nil }
    let cut = flag(component, view) { $0.file == mark.span.file && Int($0.end) == end + 1 }
    guard bytes[end].isDigit, !mark.text.hasPrefix("="), let flag = cut?.flag else { return cut }
    let isWhole = FlagKind.of(flag.name, component)?.accepts((flag.text ?? "") + mark.text) ?? false
    return isWhole ? cut : nil
  }

  /// Returns the component's first flag whose source range satisfies `isThere`.
  private static func flag(
    _ component: Component, _ view: ClusterView, where isThere: (Span) -> Bool
  ) -> (set: Int, flag: Flag)? {
    for (index, set) in view.cluster.flagSets.enumerated() where set.component == component {
      if let flag = set.flags.first(where: { isThere($0.entrySpan) }) { return (index, flag) }
    }
    return nil
  }

  /// Returns a fix that removes the spaces in a value, if only spaces separate its parts.
  private static func spaceRemovalFix(_ flag: Flag, _ marks: [TextMark], _ view: ClusterView)
    -> Fix?
  {
    guard let bytes = view.file(flag.entrySpan.file)?.bytes else { return nil }
    let ends = [flag.entrySpan.end] + marks.dropLast().map(\.span.end)
    var missingFacts = zip(ends, marks).map {
      Span(flag.entrySpan.file, Int($0), Int($1.span.start))
    }
    if flag.text == nil, bytes[flag.valueSpan.range].elementsEqual("=".utf8) {
      missingFacts.append(
        Span(flag.entrySpan.file, Int(flag.nameSpan.end), Int(flag.valueSpan.start)))
    }
    guard marks.dropLast().allSatisfy({ $0.text.hasSuffix(",") || $0.text == "=" }),
      missingFacts.allSatisfy({ bytes[$0.range].allSatisfy { $0 == 0x20 } })
    else { return nil }
    return Fix("remove the spaces", safety: .safe, missingFacts.map { .replaceText($0, "") })
  }

  private static func reason(_ fault: RefusedArgument, _ text: Substring) -> String {
    switch fault {
    case .noFlag where text.hasPrefix("\u{A0}"):
      "argument `\(text.drop { $0 == "\u{A0}" })` begins with a non-breaking space"
    case .noFlag: "argument `\(text)` is not a flag"
    case .oneDash: "`\(text)` has a single dash and is parsed as one-letter flags"
    case .extraDashes: "`\(text)` begins with more than two dashes"
    case .blankForEquals: "`\(text)` is a single argument with a space in place of `=`"
    case .underscores: "`\(text)` has underscores in place of dashes"
    case .settled(let tool): "`\(text)` can only be set by \(tool)"
    case .excluded(let other, let tool): "\(tool) rejects `\(text)` together with `\(other)`"
    }
  }

  private static func help(_ fault: RefusedArgument, _ text: String) -> String? {
    if case .excluded(let other, _) = fault { return "remove `\(text)`, or disable `\(other)`" }
    guard fault == .noFlag else { return nil }
    if text.hasPrefix("\u{A0}") { return "replace the non-breaking space with a regular space" }
    if [" ", " #"].contains(text) {
      return "remove the spaces and any comment after the backslash"
    }
    if [">", ">>", "<", "|", "&", "&&", "||", ";", "#"].contains(text) {
      return "remove the shell syntax; this command is not run by a shell"
    }
    if ["true", "false"].contains(text) {
      return "use --flag=\(text); a boolean flag takes a value only after `=`"
    }
    if text.hasSuffix(")") {
      return "replace the command substitution with its output; this command is not run by a shell"
    }
    let isSetting =
      text.hasPrefix("[") || text.hasSubstring("=") && text.first?.isUppercase == true
    return isSetting ? "remove the backslash at the end of the previous line" : nil
  }

  /// Returns the corrected argument, if the intent is clear.
  private static func correctedArgument(_ fault: RefusedArgument, _ text: String) -> String? {
    switch fault {
    case .noFlag:
      if text.hasPrefix("\u{A0}-") { return String(text.dropFirst()) }
      let bare = text.drop { "–—−".contains($0) }
      return bare.count < text.count && bare.first?.isLetter == true ? "--\(bare)" : nil
    case .oneDash: return "-\(text)"
    case .extraDashes: return "--\(text.drop { $0 == "-" })"
    case .blankForEquals:
      let name = text.prefix { $0 != " " }
      return "\(name)=\(text[name.endIndex...].drop { " =".contains($0) })"
    case .underscores:
      let name = text.prefix { $0 != "=" }
      return "\(name.replacing("_", with: "-"))\(text[name.endIndex...])"
    case .settled, .excluded: return nil
    }
  }
}
