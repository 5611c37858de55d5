internal import ClusterModel
package import FaultTolerance
package import OutputSupport
internal import Syntax

/// Renders the table as a standalone HTML page.
package enum TableHTML {
  /// The report as UTF-8.
  package static func render(_ report: TableReport) -> [UInt8] {
    // The plain table has no extra markup.
    page([report], title: "control plane fault tolerance") { _, _, _, _ in ("", "") }
  }

  /// Supplies a cluster's extra markup: a picture below its headline, and the end of its section.
  package typealias ExtraMarkup = (
    _ reportIndex: Int, Assessment, ReviewTable, _ headingTag: String
  ) -> (
    picture: String, end: String
  )

  /// A cluster on a page, with the index of the report that it comes from.
  private struct PageCluster {
    let reportIndex: Int
    let assessment: Assessment
    let table: ReviewTable
  }

  /// Returns a page with a section per cluster, after an overview or a comparison if there are several.
  ///
  /// `more` is called for each cluster in order. Then `end` supplies the markup before the footer.
  package static func page(
    _ reports: [TableReport], title: String, comparison: DesignComparison? = nil,
    script: HTMLPage.Script? = nil, end: () -> String = { "" }, more: ExtraMarkup
  ) -> [UInt8] {
    let clusters = clusters(in: reports, names: comparison?.names)

    var parts: [String] = []
    if clusters.count == 1 {
      parts += content(of: clusters[0], isAlone: true, more: more)
    } else {
      parts.append(comparison?.markup(isLinked: true) ?? overview(clusters.map(\.table)))
      parts += articles(for: clusters, areCollapsed: comparison != nil, more: more)
    }
    parts += [end(), footer(reports)]

    let names = clusters.map(\.table.name)
    let subject = names.count > 5 ? "\(names.count) clusters" : names.joined(separator: ", ")
    return HTMLPage.page(
      title: "\(subject): \(title)",
      body: parts.filter { !$0.isEmpty }.joined(separator: "\n"), script: script)
  }

  /// Returns the clusters of all reports. `names` replaces their own names, in the same order.
  private static func clusters(in reports: [TableReport], names: [String]?) -> [PageCluster] {
    var clusters: [PageCluster] = []
    for (reportIndex, report) in reports.enumerated() {
      for assessment in report.clusters {
        let position = clusters.count
        let table = ReviewTable(assessment, of: report, name: names?[position])
        clusters.append(PageCluster(reportIndex: reportIndex, assessment: assessment, table: table))
      }
    }
    return clusters
  }

  /// Returns an article for each of several clusters, with the ID that the overview links to.
  private static func articles(for clusters: [PageCluster], areCollapsed: Bool, more: ExtraMarkup)
    -> [String]
  {
    var parts: [String] = []
    for (index, cluster) in clusters.enumerated() {
      let body = content(of: cluster, isAlone: false, more: more)
      let article = ["<article id=\"c\(index + 1)\">"] + body + ["</article>"]
      let title = "Details of \(HTMLPage.text(cluster.table.name))"
      parts += areCollapsed ? collapsed(title, article) : article
    }
    return parts
  }

  /// Returns a cluster's section between the comments that `--check` reads, and then its extra markup.
  private static func content(of cluster: PageCluster, isAlone: Bool, more: ExtraMarkup) -> [String]
  {
    // With several clusters, headings move down one level.
    let extra = more(cluster.reportIndex, cluster.assessment, cluster.table, isAlone ? "h2" : "h3")
    let body = section(cluster.table, cluster.assessment, isAlone: isAlone, picture: extra.picture)
    return [TableFacts(cluster.assessment).wrapping(body), extra.end]
  }

  /// Returns one cluster's table with its comments, for embedding in a user's own page.
  package static func block(_ assessment: Assessment, of report: TableReport) -> String {
    TableFacts(assessment).wrapping(
      section(ReviewTable(assessment, of: report), assessment, isAlone: false, picture: ""))
  }

  /// Returns the list of clusters, worst first, with links to their sections.
  private static func overview(_ tables: [ReviewTable]) -> String {
    let rows = VerdictLevel.allCases.flatMap { standing in
      tables.enumerated().filter { $0.element.standing == standing }.map { index, table in
        let details = overviewLines(table).map { "<small>\(HTMLPage.text($0))</small>" }.joined()
        return "<tr class=\"\(standing.rawValue)\"><td>\(HTMLPage.icon(standing))</td>"
          + "<th scope=\"row\"><a href=\"#c\(index + 1)\">\(HTMLPage.text(table.name))</a>"
          + "\(details)</th></tr>"
      }
    }
    return "<h1>Fault tolerance of \(Words.counted(tables.count, "control plane"))</h1>\n"
      + "<table class=\"list\"><tbody>\n\(rows.joined(separator: "\n"))\n</tbody></table>"
  }

  /// Returns a cluster's headline, and whether it has errors or unmet requirements.
  private static func overviewLines(_ table: ReviewTable) -> [String] {
    let summary = table.summary
    // An unmet requirement is an error too, so only additional errors are config errors.
    let faults =
      (summary.unmet.isEmpty ? [] : [Words.counted(summary.unmet.count, "unmet requirement")])
      + (summary.errors.count > summary.unmet.count ? ["config errors"] : [])
    return [summary.headline] + (faults.isEmpty ? [] : [faults.joined(separator: ", ")])
  }

  /// Returns a cluster's header, tables and details. `isAlone` is true if it has the page to itself.
  private static func section(
    _ table: ReviewTable, _ assessment: Assessment, isAlone: Bool, picture: String
  ) -> String {
    let sentence = markup(ofHeadline: table.summary.sentence, of: assessment)
    let headline =
      table.summary.standing == .fatal ? "<span class=\"bad\">\(sentence)</span>" : sentence
    let heading = isAlone ? "<h1>\(headline)</h1>" : "<h2 class=\"headline\">\(headline)</h2>"
    let version = assessment.cluster.kubernetesVersion.map { ", Kubernetes \($0.value)" } ?? ""

    var lines = [
      """
      <header class="\(table.standing.rawValue)">\(HTMLPage.icon(table.standing))
      <div><p class="about"><b>\(XMLText.escaped(table.name))</b> control plane\
      \(XMLText.escaped(version))</p>\(heading)</div></header>
      """
    ]
    if !table.qualification.isEmpty {
      lines.append("<p class=\"why\">\(HTMLPage.prose(table.qualification))</p>")
    }
    if !picture.isEmpty { lines.append(picture) }

    let subheadingTag = isAlone ? "h2" : "h3"
    lines += table.blocks.flatMap { markup(of: $0, heading: subheadingTag) }
    let details = table.details.flatMap { markup(of: $0, heading: subheadingTag) }
    return (lines + collapsed("Details by service", details)).joined(separator: "\n")
  }

  /// Returns the headline, in which a failure domain's name stays on one line with its type.
  private static func markup(ofHeadline sentence: String, of assessment: Assessment) -> String {
    let domains = assessment.cluster.levels.flatMap { assessment.elements(of: .domain($0)) }
    // A longer phrase may not fit on a phone's line.
    let phrases = domains.map(Words.spoken).filter { $0.count <= 24 }.sorted { $0.count > $1.count }
    guard let range = phrases.firstResult({ sentence.firstRange(of: $0) }) else {
      return HTMLPage.text(sentence)
    }
    return HTMLPage.text(String(sentence[..<range.lowerBound]))
      + "<span class=\"n\">\(XMLText.escaped(String(sentence[range])))</span>"
      + HTMLPage.text(String(sentence[range.upperBound...]))
  }

  /// Returns markup that is collapsed on the screen and open in print, or nothing if it is empty.
  package static func collapsed(_ title: String, _ content: [String]) -> [String] {
    content.allSatisfy(\.isEmpty)
      ? [] : ["<details class=\"design\"><summary>\(title)</summary>"] + content + ["</details>"]
  }

  private static func markup(of block: ReviewTable.Block, heading: String) -> [String] {
    func title(_ text: String) -> String { "<\(heading) class=\"part\">\(text)</\(heading)>" }
    switch block {
    case .grid(let grid): return [title(grid.kind.rawValue)] + markup(of: grid)
    case .paragraph(let text): return ["<p class=\"notes\">\(HTMLPage.prose(text))</p>"]
    case .list(let items, let name):
      return [title(name), "<ul>\(items.map { "<li>\(HTMLPage.prose($0))</li>" }.joined())</ul>"]
    case .facts(let facts, let name):
      let items = facts.map {
        "<dt>\(HTMLPage.text($0.label))</dt><dd>\(HTMLPage.prose($0.text))</dd>"
      }
      guard let name else { return ["<dl class=\"summary\">\(items.joined())</dl>"] }
      return [title(name), "<dl class=\"facts\">\(items.joined())</dl>"]
    }
  }

  private static func markup(of grid: ReviewGrid) -> [String] {
    let headings = grid.headings.map { "<th scope=\"col\">\(XMLText.escaped($0))</th>" }.joined()
    let rows = grid.rows.map { row in
      guard !row.isHeading else {
        return
          "<tr class=\"group\"><th colspan=\"\(grid.headings.count)\">\(row.cells[0].text)</th></tr>"
      }
      let hasSymbols = [.requirements, .failures, .matrix].contains(grid.kind)
      let cells = row.cells.enumerated().map { index, cell in
        markup(of: cell, isRowHeader: index == 0, showsSymbol: hasSymbols && index > 0)
      }
      return "<tr>\(cells.joined())</tr>"
    }
    return ["<table class=\"\(grid.kind)\"><thead><tr>\(headings)</tr></thead><tbody>"] + rows
      + ["</tbody></table>"]
  }

  static func markup(of cell: ReviewGrid.Cell, isRowHeader: Bool, showsSymbol: Bool)
    -> String
  {
    var content = ""
    if showsSymbol, let symbol = symbol(for: cell.tone) {
      content += "<i aria-hidden=\"true\">\(symbol)</i>"
    }
    content += HTMLPage.prose(cell.text)
    if !cell.detail.isEmpty { content += "<small>\(HTMLPage.prose(cell.detail))</small>" }

    let isHighlighted = [.alarm, .bad, .degraded].contains(cell.tone)
    let style = isHighlighted ? " class=\"\(cell.tone)-result\"" : ""
    return isRowHeader ? "<th scope=\"row\"\(style)>\(content)</th>" : "<td\(style)>\(content)</td>"
  }

  private static func symbol(for tone: ReviewGrid.Tone) -> String? {
    switch tone {
    case .plain: nil
    case .good: "✓"
    case .doubtful: "?"
    case .degraded: "!"
    case .bad, .alarm: "✕"
    }
  }

  // MARK: Provenance

  /// The most files that the footer lists.
  private static let maxFooterFiles = 12

  /// Returns the footer with haplan's version and its inputs.
  private static func footer(_ reports: [TableReport]) -> String {
    let files = reports.flatMap { report in
      report.clusters.flatMap(\.cluster.files).compactMap { report.files.file($0) }
    }
    .uniqued(by: \.path)
    let names = files.prefix(maxFooterFiles).map { XMLText.escaped($0.path) }
    let more = files.count > maxFooterFiles ? ["\(files.count - maxFooterFiles) more"] : []

    let version = reports.first?.version ?? ""
    let program = version.isEmpty ? "haplan" : "haplan \(version)"
    let sources = files.isEmpty ? "" : " from \(Words.listed(names + more))"
    return "<footer><p>Generated by \(program)\(sources).</p></footer>"
  }
}
