internal import OutputSupport
internal import Rules
internal import Syntax

/// Renders a check report as JUnit XML: one suite per cluster, and one test case per finding or
/// passing rule.
package enum CheckJUnit {
  struct Suite {
    let name: String
    var cases: [String] = []
    var failures = 0
    var errors = 0
  }

  /// Returns the report as UTF-8. Findings that fail the run are failures; the others are
  /// passing cases with output. The `inputs` suite has input problems (as errors) and file-level
  /// findings.
  package static func render(_ report: CheckReport) -> [UInt8] {
    var suites = report.clusters.map { cluster in suite(of: cluster.name, report) }
    let inputsSuite = inputsSuite(report)
    if !inputsSuite.cases.isEmpty { suites.append(inputsSuite) }
    let tests = suites.reduce(0) { $0 + $1.cases.count }
    let failures = suites.reduce(0) { $0 + $1.failures }
    let errors = suites.reduce(0) { $0 + $1.errors }
    var lines = [
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>",
      "<testsuites name=\"haplan\" tests=\"\(tests)\" failures=\"\(failures)\" "
        + "errors=\"\(errors)\">",
    ]
    for suite in suites {
      lines.append(
        "  <testsuite name=\"\(XMLText.escaped(suite.name))\" tests=\"\(suite.cases.count)\" "
          + "failures=\"\(suite.failures)\" errors=\"\(suite.errors)\">")
      lines += suite.cases
      lines.append("  </testsuite>")
    }
    return Array((lines.joined(separator: "\n") + "\n</testsuites>\n").utf8)
  }

  private static func suite(of cluster: String, _ report: CheckReport) -> Suite {
    let own = report.findings.filter { $0.cluster == cluster }
    let found = Set(own.map(\.rule))
    var suite = Suite(name: cluster)
    for rule in report.rules where !found.contains(rule.name) && !rule.category.isAboutFiles {
      suite.cases.append(
        "    <testcase classname=\"haplan.\(rule.category.rawValue)\" name=\"\(rule.name)\"/>")
    }
    for finding in own { suite.add(finding, report.files) }
    return suite
  }

  private static func inputsSuite(_ report: CheckReport) -> Suite {
    let names = Set(report.clusters.map(\.name))
    var suite = Suite(name: "inputs")
    for problem in report.problems.entries {
      suite.errors += 1
      suite.cases.append(
        [
          "    <testcase classname=\"haplan.input\" name=\"input-problem "
            + "\(XMLText.escaped(problem.place))\">",
          "      <error type=\"input-problem\" "
            + "message=\"\(XMLText.escaped(problem.message))\"/>",
          "    </testcase>",
        ].joined(separator: "\n"))
    }
    for finding in report.findings where finding.cluster.map({ !names.contains($0) }) ?? true {
      suite.add(finding, report.files)
    }
    return suite
  }
}

extension CheckJUnit.Suite {
  mutating func add(_ finding: Finding, _ files: FileTexts) {
    let isFailure = finding.failsRun
    if isFailure { failures += 1 }
    let place = files.place(finding.span)
    let details =
      ["\(place): \(finding.severity.rawValue)[\(finding.rule)] \(finding.message)"]
      + finding.related.map { "\(files.place($0.span)): \($0.message)" }
      + finding.notes + (finding.help.map { ["help: \($0)"] } ?? [])
    cases.append(
      [
        "    <testcase classname=\"haplan.\(finding.category.rawValue)\" "
          + "name=\"\(finding.rule) \(XMLText.escaped(place))\" "
          + "file=\"\(XMLText.escaped(files.file(finding.span.file)?.path ?? ""))\">",
        isFailure
          ? "      <failure type=\"\(finding.severity.rawValue)\" "
            + "message=\"\(XMLText.escaped(finding.message))\">"
            + details.map(XMLText.escaped).joined(separator: "\n") + "</failure>"
          : "      <system-out>" + details.map(XMLText.escaped).joined(separator: "\n")
            + "</system-out>",
        "    </testcase>",
      ].joined(separator: "\n"))
  }
}
