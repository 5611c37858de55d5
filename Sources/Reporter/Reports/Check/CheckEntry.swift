internal import OutputSupport
internal import Rules
internal import Syntax

/// An input problem or a finding, for formats that treat both alike.
struct CheckEntry {
  let severity: Severity
  let rule: String
  let message: String
  var notes: [String] = []
  var help: String?
  var checklist: Checklist?
  var fixes: [Finding.FixEdits] = []
  let path: String
  /// The source range, or `nil` for the whole file.
  let span: Span?
  /// `path:line:column`, or the path alone.
  let place: String
  /// The ranges to underline, primary first.
  let marks: [Snippet.Mark]
  /// The lines that cause the finding; empty if that is only `span`.
  var causes: [Span] = []
  /// The other findings that the entry stands for, one line each.
  var otherLocations: [String] = []

  /// `path:line:column: severity[rule] message`.
  var line: String { Visible.text("\(place): \(severity.rawValue)[\(rule)] \(message)") }
}

extension CheckEntry {
  init(_ finding: Finding, _ files: FileTexts) {
    self.init(
      severity: finding.severity, rule: finding.rule, message: finding.message,
      notes: finding.allNotes, help: finding.help, checklist: finding.checklist,
      fixes: finding.fixes,
      path: files.file(finding.span.file)?.path ?? "", span: finding.span,
      place: files.place(finding.span),
      // An empty span at the start stands for the whole file, so there is no line to show.
      marks: finding.span.end == 0 && finding.related.isEmpty ? [] : finding.marks,
      causes: finding.causes)

    guard let alternative = finding.alternative else { return }
    if let remedy = fixes.first?.title {
      fixes[0].steps = ["\(remedy); or \(alternative)"]
    } else {
      help = help.map { "\($0); or \(alternative)" }
    }
  }
}

extension CheckReport {
  /// The problems, then the findings.
  var entries: [CheckEntry] { problems.entries + findings.map { CheckEntry($0, files) } }
}

extension ProblemReport {
  /// The problems as entries.
  var entries: [CheckEntry] {
    problems.map { problem in
      let (message, span) = (problem.problem.message, problem.problem.span)
      let related = problem.problem.related.map {
        Snippet.Mark(span: $0.span, label: $0.message, isPrimary: false)
      }
      // An empty span at the start stands for the whole file, so there is no line to show.
      let marked = span.flatMap { $0.end == 0 && related.isEmpty ? nil : $0 }
      return CheckEntry(
        severity: .error, rule: "input-problem", message: message, path: problem.path, span: span,
        place: span.map(files.place) ?? problem.path,
        marks: marked.map { [Snippet.Mark(span: $0, label: "", isPrimary: true)] + related } ?? [])
    }
  }
}

extension Finding {
  /// The finding with one remedy: what the recommended command does, or else its own first fix. Help that
  /// continues the title of that fix takes the title's place.
  var withOneRemedy: Finding {
    var finding = self
    if let plannedFix, followsPlan { (finding.help, finding.fixes) = (nil, [plannedFix]) }
    guard var fix = finding.fixes.first else { return finding }

    let help = finding.help ?? ""
    if help.hasPrefix(fix.title), help != fix.title { fix.steps = [help] }
    // A suggestion is printed as help too.
    if fix.safety != .suggestion || fix.title.hasSubstring(help) { finding.help = nil }
    finding.fixes = [fix]
    return finding
  }

  /// The imperatives of the verified remedy of a finding `withOneRemedy`.
  var remedySteps: [String] { fixes.first?.steps ?? helpSteps }

}
