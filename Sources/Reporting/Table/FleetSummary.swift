package import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The output of `table --summary`: one row per cluster, worst first.
package struct FleetSummary {
  private struct Row {
    let assessment: Assessment
    let summary: Summary
    let profile: Profile
    let path: String
    let requirements: [RequirementResult]

    var name: String { assessment.cluster.name }

    func count(_ status: RequirementResult.Status) -> Int {
      requirements.count { $0.status == status }
    }

    /// The sort key: failing, then unknown, then healthy clusters. Within each group, stricter profiles
    /// come first and single-node clusters last, since those are not meant to survive a failure.
    var sortKey: [Int] {
      let cluster = assessment.cluster
      let isFailing = summary.overallStanding == .fatal
      let isOpen = summary.standing == .open || count(.notProven) > 0
      let isSingle = cluster.isControlPlaneComplete && cluster.controlPlaneNodes.count == 1
      return [
        isFailing ? 0 : isOpen ? 1 : 2,
        [Profile.prod, .standard, .lab].firstIndex(of: profile) ?? 0,
        assessment.status(of: .controlPlane) == .down ? 0 : 1,
        isSingle ? 1 : 0,
        count(.notMet) > 0 ? 0 : 1,
        summary.standing == .fatal ? 0 : 1,
      ]
    }

    /// The requirements by status, such as `1 not met, 2 met`.
    var requirementCounts: String {
      let parts = [RequirementResult.Status.notMet, .notProven, .met].filter { count($0) > 0 }
      return parts.isEmpty
        ? "none" : parts.map { "\(count($0)) \($0.word)" }.joined(separator: ", ")
    }

    /// Clusters with the same name have their path appended, which would repeat the next column.
    var cells: [String] {
      var identity = assessment.cluster.identity
      if identity.path == path { identity.path = nil }
      return [
        identity.text, path, profile.rawValue, requirementCounts,
        summary.headline
          + (summary.errors.isEmpty ? "" : " (\(Words.counted(summary.errors.count, "error")))"),
      ]
    }
  }

  private static let header = ["Cluster", "Path", "Profile", "Requirements", "Fault tolerance"]

  private let rows: [Row]

  /// Creates the summary of a report. `profile` returns the profile that applies to a cluster.
  package init(_ report: TableReport, profile: (Cluster) -> Profile) {
    let rows = report.clusters.map { assessment in
      Row(
        assessment: assessment, summary: assessment.summaryWithoutFix,
        profile: profile(assessment.cluster),
        path: report.files.file(assessment.cluster.anchor.file)?.path ?? "",
        requirements: RequirementResult.all(of: assessment))
    }
    let ranks = rows.enumerated().map { $1.sortKey + [$0] }
    self.rows = rows.indices.sorted { ranks[$0].lexicographicallyPrecedes(ranks[$1]) }
      .map { rows[$0] }
  }

  /// The narrowest last column that is still easy to read.
  private static let minVerdictWidth = 34

  /// Returns aligned columns. If they are too wide, the path and then the profile and the requirements are
  /// omitted, and the last column wraps.
  package func text(on terminal: Terminal) -> [UInt8] {
    let grid = [Self.header.map { $0.uppercased() }] + rows.map { $0.cells.map(terminal.shown) }
    let widths = Self.header.indices.map { column in
      grid.map { DisplayWidth.of($0[column]) }.max() ?? 0
    }
    func indent(_ columns: [Int]) -> Int { columns.reduce(2) { $0 + widths[$1] + 2 } }
    let columns = [[0, 1, 2, 3], [0, 2, 3], [0, 3], [0]].first {
      indent($0) + min(widths[4], Self.minVerdictWidth) <= terminal.width
    }
    func lines(_ cells: [String], mark: String, _ role: Theme.Role?) -> [String] {
      guard let columns else {
        return terminal.paragraph("\(cells[0]): \(cells[4])", first: mark, rest: "    ", role)
      }
      let lead = columns.map { Terminal.padded(cells[$0], widths[$0] + 2) }.joined()
      return Terminal.wrapped(cells[4], terminal.width - indent(columns)).enumerated().map {
        index, text in
        index == 0
          ? mark + terminal.theme.paint(lead + text, role)
          : Terminal.padded("", indent(columns)) + terminal.theme.paint(text, role)
      }
    }
    let body = zip(rows, grid.dropFirst()).flatMap { row, cells in
      lines(cells, mark: row.summary.mark, row.summary.standing == .fatal ? .error : nil)
    }
    return Self.bytes(lines(grid[0], mark: "  ", .strong) + body)
  }

  /// Returns a Markdown table in which failing results are bold.
  package func markdown() -> [UInt8] {
    Self.bytes(
      Markdown.grid(
        Self.header,
        rows.map { row in
          var cells = row.cells.map(Markdown.escaped)
          if row.count(.notMet) > 0 { cells[3] = Markdown.strong(cells[3]) }
          if row.summary.standing == .fatal { cells[4] = Markdown.strong(cells[4]) }
          return cells
        }))
  }

  /// Returns the rows as CSV.
  package func csv() -> [UInt8] {
    let header = ["cluster", "path", "profile", "mark", "verdict", "met", "notMet", "notProven"]
    return TableCSV.render(
      [header]
        + rows.map { row -> [String] in
          let mark = row.summary.mark.trimmedEnd
          return [row.name, row.path, row.profile.rawValue, mark, row.summary.headline]
            + RequirementResult.Status.allCases.map { String(row.count($0)) }
        })
  }

  /// The JSON report, described by `schema table-summary-report`.
  package static var form: JSONForm<FleetSummary> {
    let row = JSONForm<Row>.object("One cluster.") {
      $0.key("name", .text, "The cluster's name.") { $0.name }
      $0.key("path", .text, "The main file that describes the cluster.") { $0.path }
      $0.key("profile", .word, "The profile that applies to the cluster.") { $0.profile }
      $0.key("verdict", .text, "The headline.") { $0.summary.headline }
      $0.key("summary", Summary.form) { $0.assessment.summary }
      $0.key("requirements", .requirementResults, "The stated requirements.") { $0.requirements }
    }
    return .report("The output of haplan table --summary -o json.") {
      $0.key("clusters", .list(of: row), "The clusters, worst first.") { $0.rows }
    }
  }

  private static func bytes(_ lines: [String]) -> [UInt8] {
    Array((lines.joined(separator: "\n") + "\n").utf8)
  }
}
