package import ClusterModel
internal import FaultTolerance
package import OutputSupport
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
      let group = if isFailing { 0 } else if isOpen { 1 } else { 2 }
      let isSingle = cluster.isControlPlaneComplete && cluster.controlPlaneNodes.count == 1
      return [
        group,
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

    /// The numbers of control-plane nodes, voting etcd members and zones; `nil` if one is unknown.
    private var nodeCount: Int? {
      assessment.cluster.isControlPlaneComplete ? assessment.cluster.controlPlaneNodes.count : nil
    }
    private var memberCount: Int? {
      assessment.cluster.etcd.isComplete ? assessment.cluster.etcd.voters.count : nil
    }
    private var zoneCount: Int? {
      let count = assessment.elements(of: .domain("zone")).count
      return count > 0 ? count : nil
    }

    /// The longest failover of the controller manager or the scheduler in seconds; `nil` unless both are known.
    private var failoverSeconds: Double? {
      let times = Component.electing.compactMap { assessment.takeover(of: $0).latestSeconds }
      return times.count == Component.electing.count ? times.max() : nil
    }

    /// Those four figures as text. An unknown one is empty.
    var figures: [String] {
      [nodeCount, memberCount, zoneCount].map { $0.map(String.init) ?? "" } + [
        failoverSeconds.map(assessment.takeoverDigits) ?? ""
      ]
    }

    /// The text for each column of `header`.
    var cells: [String] {
      // Clusters with the same name have their path appended, which would repeat the next column.
      var identity = assessment.cluster.identity
      if identity.path == path { identity.path = nil }
      let shown = zip(figures, ["", "", "", " s"]).map { $0.isEmpty ? "-" : $0 + $1 }
      return [identity.text, path, profile.rawValue] + shown + [
        requirementCounts,
        summary.headline
          + (summary.errors.isEmpty ? "" : " (\(Words.counted(summary.errors.count, "error")))"),
      ]
    }
  }

  private static let header = [
    "Cluster", "Path", "Profile", "Nodes", "etcd", "Zones", "Failover", "Requirements",
    "Fault tolerance",
  ]

  /// The positions in `header`.
  private enum Column {
    static let name = 0
    static let path = 1
    static let profile = 2
    static let figures = [3, 4, 5, 6]
    static let requirements = 7
    static let verdict = 8

    /// The choices of columns before the verdict, widest first.
    static let layouts = [
      [name, path, profile] + figures + [requirements], [name, profile] + figures + [requirements],
      [name] + figures + [requirements], [name] + figures,
    ]
  }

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

    // The index breaks ties, so that equal clusters keep their order.
    let ranks = rows.enumerated().map { index, row in row.sortKey + [index] }
    self.rows = rows.indices.sorted { ranks[$0].lexicographicallyPrecedes(ranks[$1]) }
      .map { rows[$0] }
  }

  /// The narrowest last column that is still easy to read.
  private static let minVerdictWidth = 24

  /// Returns aligned columns. If they are too wide, the path, the profile and then the requirements are omitted, and the
  /// last column wraps.
  package func text(on terminal: Terminal) -> [UInt8] {
    let grid = [Self.header.map { $0.uppercased() }] + rows.map { $0.cells.map(terminal.shown) }
    let widths = Self.header.indices.map { column in
      grid.map { DisplayWidth.of($0[column]) }.max() ?? 0
    }

    // The mark takes two characters, and so does the gap after each column.
    func width(of columns: [Int]) -> Int { columns.map { widths[$0] + 2 }.reduce(2, +) }
    let verdictWidth = min(widths[Column.verdict], Self.minVerdictWidth)
    // Only the path tells clusters with the same name apart.
    let needsPath = Set(grid.map { $0[Column.name] }).count < grid.count
    let layouts = Column.layouts.map { needsPath ? ([Column.name, Column.path] + $0).uniqued : $0 }
    let columns = layouts.first { width(of: $0) + verdictWidth <= terminal.width }

    func lines(_ cells: [String], mark: String, _ role: Theme.Role?) -> [String] {
      let verdict = cells[Column.verdict]
      // Not even the narrowest layout fits, so write a paragraph instead of columns.
      guard let columns else {
        let name = cells[Column.name] + (needsPath ? " (\(cells[Column.path]))" : "")
        let figures = Column.figures.map { cells[$0] }.joined(separator: " / ")
        return terminal.paragraph("\(name): \(verdict)", first: mark, rest: "    ", role)
          + terminal.paragraph(figures, first: "    ", rest: "    ", role)
      }

      let leadingCells = columns.map { Terminal.padded(cells[$0], widths[$0] + 2) }.joined()
      let indent = width(of: columns)
      return Terminal.wrapped(verdict, terminal.width - indent).enumerated().map { index, text in
        if index == 0 { return mark + terminal.theme.paint(leadingCells + text, role) }
        return Terminal.padded("", indent) + terminal.theme.paint(text, role)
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
          func emphasize(_ column: Int) { cells[column] = Markdown.strong(cells[column]) }
          if row.count(.notMet) > 0 { emphasize(Column.requirements) }
          if row.summary.standing == .fatal { emphasize(Column.verdict) }
          return cells
        }))
  }

  /// Returns the rows as CSV.
  package func csv() -> [UInt8] {
    let header = [
      "cluster", "path", "profile", "mark", "verdict", "met", "notMet", "notProven", "nodes",
      "etcdMembers", "zones", "failoverSeconds",
    ]
    return TableCSV.render(
      [header]
        + rows.map { row -> [String] in
          let mark = row.summary.mark.trimmedEnd
          return [row.name, row.path, row.profile.rawValue, mark, row.summary.headline]
            + RequirementResult.Status.allCases.map { String(row.count($0)) } + row.figures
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
