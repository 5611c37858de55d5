internal import ClusterModel
package import FaultTolerance
internal import OutputSupport
internal import Syntax

/// The table as Markdown that GitHub and GitLab render.
package enum TableMarkdown {
  /// Returns the report as UTF-8. Each table is enclosed in comments that `--check` uses to find it
  /// and compare its facts.
  package static func render(_ report: TableReport) -> [UInt8] {
    var blocks = report.clusters.map { block($0, of: report) + "\n" }
    if report.clusters.count > 1 {
      blocks.insert(overview(report).joined(separator: "\n") + "\n", at: 0)
    }
    return Array(blocks.joined(separator: "\n").utf8)
  }

  /// Returns one cluster's table, including the enclosing comments.
  package static func block(_ assessment: Assessment, of report: TableReport) -> String {
    TableFacts(assessment).wrapping(text(ReviewTable(assessment, of: report)))
  }

  /// The header line of the overview in every release, by which `--update` recognizes it.
  package static let overviewHeaders = [
    "| Cluster | etcd members | Fault tolerance |", "| Cluster | etcd voters | What it survives |",
  ]

  /// Returns the table with one row per cluster that precedes the tables of several clusters.
  package static func overview(_ report: TableReport) -> [String] {
    Markdown.grid(
      ["Cluster", "etcd members", "Fault tolerance"],
      report.clusters.map { assessment in
        let etcd = assessment.cluster.etcd
        let voters =
          etcd.isComplete ? String(etcd.voters.count) : "at least \(max(1, etcd.voters.count))"
        let verdict = Markdown.escaped(assessment.verdict)
        return [
          Markdown.escaped(assessment.cluster.name), voters,
          assessment.standing == .fatal ? Markdown.strong(verdict) : verdict,
        ]
      })
  }

  private static func text(_ table: ReviewTable) -> String {
    let verdict = [
      Markdown.strong(Markdown.escaped(table.summary.sentence)),
      Markdown.prose(table.qualification),
    ]
    let parts =
      [
        "## \(Markdown.escaped(table.title))",
        verdict.filter { !$0.isEmpty }.joined(separator: " "),
      ]
      + (table.blocks + table.details).flatMap(paragraphs)
    return parts.joined(separator: "\n\n") + "\n"
  }

  static func paragraphs(of block: ReviewTable.Block) -> [String] {
    func section(_ title: String, _ items: [String]) -> [String] {
      [Markdown.strong("\(title):"), items.map { "- \($0)" }.joined(separator: "\n")]
    }
    switch block {
    case .paragraph(let text): return [Markdown.prose(text)]
    case .list(let items, let title): return section(title, items.map(Markdown.prose))
    case .facts(let facts, let title):
      let lines = facts.map { Markdown.prose("\($0.label): \($0.text)") }
      return title.map { section($0, lines) } ?? lines
    case .grid(let grid):
      let rows = grid.rows.map { row in
        row.isHeading
          ? ["*\(row.cells[0].text)*"] + grid.headings.dropFirst().map { _ in "" }
          : row.cells.map(text)
      }
      let lines = Markdown.grid(grid.headings.map(Markdown.escaped), rows)
      let isDetail = grid.kind == .matrix || grid.kind == .times
      return (isDetail ? [Markdown.strong("\(grid.kind.rawValue):")] : []) + [
        lines.joined(separator: "\n")
      ]
    }
  }

  private static func text(of cell: ReviewGrid.Cell) -> String {
    // A bar ends a cell even inside a code span.
    func prose(_ text: String) -> String {
      text.withCodeSpans(plain: Markdown.escaped) { code in
        "`\(Visible.text(code).escaped { $0 == "|" ? "\\|" : nil })`"
      }
    }
    return cell.joined(
      cell.tone == .alarm ? Markdown.strong(prose(cell.text)) : prose(cell.text), detail: prose)
  }
}

extension String {
  /// The text with a period, and a capital first letter unless it starts with a component's name.
  var sentence: String { sentenceCased + (isEmpty || hasSuffix(".") ? "" : ".") }

  /// The text with a capital first letter, unless it starts with a component's name.
  package var sentenceCased: String {
    let word = prefix { $0 != " " }
    let isName = ["etcd", "haproxy", "nginx", "keepalived"].contains(word) || word.contains("-")
    return isName ? self : capitalizedFirst
  }
}
