internal import Rules
internal import Syntax

/// Renders the number of findings per rule, for `--statistics`.
package enum CheckStatistics {
  private typealias Row = (rule: String, severity: Severity, count: Int, fixable: Int)

  /// A line for each rule and severity, the most frequent first, then by name.
  package static func text(_ report: CheckReport) -> [UInt8] {
    let rows = rows(report)
    let width = String(rows.map(\.count).max() ?? 0).utf8.count
    let lines = rows.map { row in
      let count = String(row.count)
      let blanks = String(repeating: " ", count: width - count.utf8.count)
      let fixable = row.fixable > 0 ? ", \(row.fixable) with a safe fix" : ""
      return "\(blanks)\(count)  \(row.severity.rawValue)[\(row.rule)]\(fixable)\n"
    }
    return Array((lines.joined() + CheckText.summary(report) + "\n").utf8)
  }

  /// Returns the counts as JSON.
  package static func json(_ report: CheckReport) -> [UInt8] {
    let rows = rows(report).map { row -> JSONValue in
      [
        "rule": .text(row.rule), "severity": .text(row.severity.rawValue),
        "count": .integer(row.count), "fixable": .integer(row.fixable),
      ]
    }
    return JSONValue.object([("formatVersion", "1"), ("statistics", .list(rows))]).render()
  }

  private static func rows(_ report: CheckReport) -> [Row] {
    let groups = Dictionary(grouping: report.findings) { "\($0.rule) \($0.severity.rawValue)" }
    return groups.values.map { group in
      let fixable = group.count { $0.fixes.contains { $0.safety == .safe && !$0.edits.isEmpty } }
      return (group[0].rule, group[0].severity, group.count, fixable)
    }.sorted { (left: Row, right: Row) in
      if left.count != right.count { return left.count > right.count }
      if left.rule != right.rule { return left.rule.precedes(right.rule) }
      return left.severity > right.severity
    }
  }
}
