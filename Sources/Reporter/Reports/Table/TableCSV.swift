internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Renders one CSV row per cluster, service and component type (RFC 4180, with CRLF line endings).
package enum TableCSV {
  private static let header = [
    "cluster", "service", "status", "class", "total", "guaranteed", "bestCase", "weakestCut",
    "cuts",
    "upperBound",
  ]

  /// The report as UTF-8, a line for each service and class.
  package static func render(_ report: TableReport) -> [UInt8] {
    var rows = [header]
    for assessment in report.clusters {
      for service in Service.allCases {
        let status = assessment.status(of: service).name
        for row in assessment.tolerance(of: service) {
          rows.append(cells(assessment.cluster.name, service, status, row))
        }
      }
    }
    return render(rows)
  }

  /// Returns rows of cells as CSV.
  static func render(_ rows: [[String]]) -> [UInt8] {
    let lines = rows.map { $0.map(quoted).joined(separator: ",") + "\r\n" }
    return Array(lines.joined().utf8)
  }

  private static func cells(
    _ cluster: String, _ service: Service, _ status: String, _ row: ToleranceRow
  ) -> [String] {
    let subject = [cluster, service.rawValue, status, row.failureClass.name, String(row.total)]
    guard let figures = row.figures else {
      return subject + Array(repeating: "", count: header.count - subject.count)
    }

    let weakestCut = figures.weakestCut?.map(\.label).joined(separator: " ") ?? ""
    return subject + [
      String(figures.guaranteed), String(figures.bestCase), weakestCut, figures.cuts,
      String(row.isUpperBound),
    ]
  }

  /// Quotes a cell if needed, and escapes one that a spreadsheet would evaluate as a formula.
  private static func quoted(_ text: String) -> String {
    let text = Visible.text(text)
    let isFormula = text.utf8.first.map("=+-@".utf8.contains) ?? false
    guard isFormula || text.utf8.contains(where: ",\" ".utf8.contains) else { return text }
    let doubled = text.escaped { $0 == "\"" ? "\"\"" : nil }
    return "\"\(isFormula ? "'" : "")\(doubled)\""
  }
}
