internal import OutputSupport
internal import Rules
internal import Syntax

/// Renders a check report as Checkstyle XML, which Jenkins and reviewdog read.
package enum CheckCheckstyle {
  /// The report as UTF-8: a `file` for each path, an `error` for each finding and problem.
  package static func render(_ report: CheckReport) -> [UInt8] {
    var lines = ["<?xml version=\"1.0\" encoding=\"UTF-8\"?>", "<checkstyle version=\"4.3\">"]
    let byPath = Dictionary(grouping: report.entries, by: \.path)
    for (path, entries) in byPath.sorted(by: { $0.key.precedes($1.key) }) {
      lines.append("  <file name=\"\(XMLText.escaped(path))\">")
      lines += entries.map { entry in
        let place = entry.span.map(report.files.start)
        let severity = entry.severity == .note ? "info" : entry.severity.rawValue
        return "    <error line=\"\(place?.line ?? 1)\" column=\"\(place?.column ?? 1)\" "
          + "severity=\"\(severity)\" message=\"\(XMLText.escaped(entry.message))\" "
          + "source=\"haplan.\(entry.rule)\"/>"
      }
      lines.append("  </file>")
    }
    lines.append("</checkstyle>\n")
    return Array(lines.joined(separator: "\n").utf8)
  }
}
