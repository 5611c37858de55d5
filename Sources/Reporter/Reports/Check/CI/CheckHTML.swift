internal import FaultTolerance
package import OutputSupport
package import Rules
internal import Syntax

/// Renders a check report as a self-contained HTML page.
package enum CheckHTML {
  /// The number of characters that fit on one line of a snippet at the page's full width.
  private static let snippetColumns = 100

  /// The page as UTF-8.
  package static func render(_ report: CheckReport) -> [UInt8] {
    var body = "<h1>haplan check</h1>\n<p>\(XMLText.escaped(CheckText.summary(report)))</p>\n"
    if !report.clusters.isEmpty {
      let rows = report.summariesBesideFindings().map { name, summary in
        let hasErrors = report.findings.contains { $0.cluster == name && $0.severity == .error }
        let standing = hasErrors ? .fatal : summary.overallStanding
        let lines = [summary.title] + summary.lines.map { "\($0.label): \($0.text)" }
        return "<tr class=\"\(standing.rawValue)\"><td>\(HTMLPage.icon(standing))"
          + "</td><th scope=\"row\">\(HTMLPage.text(name))"
          + lines.map { "<small>\(HTMLPage.prose($0))</small>" }.joined() + "</th></tr>"
      }
      body += "<h2>Clusters</h2>\n<table class=\"list\"><tbody>\n"
      body += rows.joined(separator: "\n") + "\n</tbody></table>\n"
    }
    body += part("h2", "Findings", report.problems.problems, report.findings, report.files)
    for (invitation, command) in CheckText.commands(of: report.mergingDuplicates) {
      body += "<p>\(invitation)</p>\n" + preformatted([command])
    }
    return HTMLPage.page(title: "haplan check", body: body)
  }

  /// Returns a heading, the problems, and the findings by severity; empty if there are none.
  package static func part(
    _ heading: String, _ title: String, _ problems: [ProblemReport.Problem],
    _ findings: [Finding], _ files: FileTexts
  ) -> String {
    guard !problems.isEmpty || !findings.isEmpty else { return "" }
    let sections =
      problems.map { section($0, files) }
      + [Severity.error, .warning, .note].flatMap { severity in
        findings.filter { $0.severity == severity }.map {
          section($0.withOneRemedy, files)
        }
      }
    return "<\(heading) class=\"part\">\(title)</\(heading)>\n\(sections.joined())"
  }

  private static func section(_ finding: Finding, _ files: FileTexts)
    -> String
  {
    let notes = finding.allNotes.map { "<p>\(HTMLPage.prose($0))</p>\n" }.joined()
    let help = finding.help.map { "<p><strong>Help:</strong> \(HTMLPage.prose($0))</p>\n" } ?? ""
    let fixes = finding.fixes.map { fix in
      let lines = FixDiff.lines(
        fix.edits, besides: finding.marks.map(\.span), files: files, theme: .plain, indent: "")
      let safety = fix.safety == .safe ? "" : " (\(fix.safety.rawValue))"
      return "<p><strong>Fix:</strong> \(HTMLPage.prose(fix.title))\(safety)</p>\n"
        + preformatted(lines)
    }
    return section(
      finding.severity, finding.rule, finding.message, finding.marks, files,
      notes + help + fixes.joined())
  }

  private static func section(_ problem: ProblemReport.Problem, _ files: FileTexts) -> String {
    let marks = problem.problem.span.map { [Snippet.Mark(span: $0, label: "", isPrimary: true)] }
    let path = marks == nil ? "<p>\(XMLText.escaped(problem.path))</p>\n" : ""
    return section(.error, "input-problem", problem.problem.message, marks ?? [], files, path)
  }

  private static func section(
    _ severity: Severity, _ rule: String, _ message: String, _ marks: [Snippet.Mark],
    _ files: FileTexts, _ rest: String
  ) -> String {
    let lines =
      marks.isEmpty
      ? [] : Snippet.lines(marks, files: files, theme: .plain, role: .error, width: snippetColumns)
    return """
      <section class="finding \(severity.rawValue)">
      <h3><span class="tag">\(severity.rawValue)</span> \(HTMLPage.prose(message))</h3>
      <p class="notes">\(rule)</p>
      \(preformatted(lines))\(rest)</section>

      """
  }

  private static func preformatted(_ lines: [String]) -> String {
    lines.isEmpty ? "" : "<pre>\(lines.map(XMLText.escaped).joined(separator: "\n"))</pre>\n"
  }
}
