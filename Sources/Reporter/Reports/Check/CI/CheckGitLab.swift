package import OutputSupport
internal import Rules
internal import Syntax

/// GitLab's Code Quality report: a JSON array.
package enum CheckGitLab {
  /// Returns the report as UTF-8, with paths relative to the repository root.
  package static func render(_ report: CheckReport, root: SourceRoot) -> [UInt8] {
    let files = report.files
    var prints = Fingerprints(files, root: root)
    func issue(
      _ message: String, rule: String, fingerprint: String, severity: String, path: String,
      lines: (begin: Int, end: Int)
    ) -> JSONValue {
      [
        "description": .text(message), "check_name": .text(rule),
        "fingerprint": .text(fingerprint), "severity": .text(severity),
        "location": [
          "path": .text(Visible.text(root.relative(path) ?? path)),
          "lines": ["begin": .integer(lines.begin), "end": .integer(lines.end)],
        ],
      ]
    }
    let problems = report.problems.problems.map { problem in
      let line = problem.problem.span.map { files.start(of: $0).line } ?? 1
      return issue(
        problem.problem.message, rule: "input-problem",
        fingerprint: prints.fingerprint(of: problem), severity: "blocker", path: problem.path,
        lines: (line, line))
    }
    let findings = report.findings.map { finding in
      let start = files.start(of: finding.span).line
      return issue(
        finding.message, rule: finding.rule, fingerprint: prints.fingerprint(of: finding),
        severity: severity(finding.severity), path: files.file(finding.span.file)?.path ?? "",
        lines: (start, max(start, files.end(of: finding.span).line)))
    }
    return JSONValue.list(problems + findings).render()
  }

  private static func severity(_ severity: Severity) -> String {
    switch severity {
    case .error: "critical"
    case .warning: "major"
    case .note: "info"
    }
  }
}
