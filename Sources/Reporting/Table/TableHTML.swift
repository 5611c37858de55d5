internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Renders the table as a standalone HTML page.
package enum TableHTML {
  /// The report as UTF-8.
  package static func render(_ report: TableReport) -> [UInt8] {
    page([report], title: "control plane fault tolerance") { _, _, _, _ in ("", "") }
  }

  /// Returns a page with a section per cluster, after an overview or a comparison if there are several. `more`
  /// gets the index of a cluster's report, and supplies the markup that follows its summary and ends its section.
  static func page(
    _ reports: [TableReport], title: String, comparison: DesignComparison? = nil,
    isInteractive: Bool = false,
    end: () -> String = { "" },
    more: (Int, Assessment, ReviewTable, String) -> (picture: String, end: String)
  ) -> [UInt8] {
    let clusters = reports.enumerated().flatMap { source, report in
      report.clusters.map { (source, $0) }
    }
    let isAlone = clusters.count == 1
    let tables = clusters.enumerated().map {
      ReviewTable($1.1, isDocument: true, name: comparison?.names[$0])
    }
    var parts = isAlone ? [] : [comparison?.markup(isLinked: true) ?? overview(tables)]
    for (index, ((source, assessment), table)) in zip(clusters, tables).enumerated() {
      // With several clusters, headings move down one level.
      let more = more(source, assessment, table, isAlone ? "h2" : "h3")
      let block = section(table, assessment, isAlone: isAlone, picture: more.picture)
      let facts = [TableFacts(assessment).wrapping(block), more.end]
      let article = isAlone ? facts : ["<article id=\"c\(index + 1)\">"] + facts + ["</article>"]
      let fold =
        "<details class=\"design\"><summary>Details of \(HTMLPage.text(table.name))</summary>"
      parts += isAlone || comparison == nil ? article : [fold] + article + ["</details>"]
    }
    parts += [end(), footer(reports)]
    let names = tables.map(\.name)
    let subject = names.count > 5 ? "\(names.count) clusters" : names.joined(separator: ", ")
    return Array(
      HTMLPage.page(
        title: "\(subject): \(title)",
        body: parts.filter { !$0.isEmpty }.joined(separator: "\n"), isInteractive: isInteractive
      ).utf8)
  }

  /// Returns one cluster's table with its comments, for embedding in a user's own page.
  static func block(_ assessment: Assessment) -> String {
    TableFacts(assessment).wrapping(
      section(ReviewTable(assessment, isDocument: true), assessment, isAlone: false, picture: ""))
  }

  /// Returns the list of clusters, worst first, with links to their sections.
  private static func overview(_ tables: [ReviewTable]) -> String {
    let rows = VerdictLevel.allCases.flatMap { standing in
      tables.enumerated().filter { $0.element.standing == standing }.map { index, table in
        "<tr class=\"\(standing.rawValue)\"><td>\(HTMLPage.icon(standing))</td>"
          + "<th scope=\"row\"><a href=\"#c\(index + 1)\">\(HTMLPage.text(table.name))</a>"
          + overviewLines(table).map { "<small>\(HTMLPage.text($0))</small>" }.joined()
          + "</th></tr>"
      }
    }
    return "<h1>Fault tolerance of \(Words.counted(tables.count, "control plane"))</h1>\n"
      + "<table class=\"list\"><tbody>\n\(rows.joined(separator: "\n"))\n</tbody></table>"
  }

  /// Returns a cluster's headline, and the counts of its errors and unmet requirements.
  private static func overviewLines(_ table: ReviewTable) -> [String] {
    let unmet = table.requirements.count { $0.status == .notMet }
    let counts = [(unmet, "unmet requirement"), (table.summary.errors.count, "error")]
      .filter { $0.0 > 0 }.map { Words.counted($0, $1) }
    return [table.summary.headline] + (counts.isEmpty ? [] : [counts.joined(separator: ", ")])
  }

  private static func section(
    _ table: ReviewTable, _ assessment: Assessment, isAlone: Bool, picture: String
  ) -> String {
    let (name, heading, part) = isAlone ? ("h1", "h1", "h2") : ("h2", "h2 class=\"headline\"", "h3")
    let sentence = HTMLPage.text(table.summary.sentence)
    let headline =
      table.summary.standing == .fatal ? "<span class=\"bad\">\(sentence)</span>" : sentence
    let version = assessment.cluster.kubernetesVersion.map { ", Kubernetes \($0.value)" } ?? ""
    let ground = table.ground.map { ", \(XMLText.escaped($0))" } ?? ""
    func headerRow(_ text: String) -> String { "<\(part) class=\"part\">\(text)</\(part)>" }
    var lines = [
      """
      <header class="\(table.standing.rawValue)">\(HTMLPage.icon(table.standing))
      <div><p class="about"><b>\(XMLText.escaped(table.name))</b> control plane\
      \(XMLText.escaped(version))</p><\(heading)>\(headline)</\(name)></div></header>
      """
    ]
    if !picture.isEmpty { lines.append(picture) }
    if !table.requirements.isEmpty { lines += requirements(table.requirements) }
    if !table.summary.lines.isEmpty {
      let items = table.summary.columnLines.map {
        ($0.label.isEmpty ? "" : "<dt>\($0.label)</dt>") + "<dd>\(HTMLPage.prose($0.text))</dd>"
      }
      lines.append("<dl class=\"summary\">\(items.joined())</dl>")
    }
    func list(_ facts: [ReviewFacts.Fact]) -> [String] {
      let items = facts.map {
        "<dt>\(HTMLPage.text($0.label))</dt><dd>\(HTMLPage.prose($0.text))</dd>"
      }
      return items.isEmpty ? [] : ["<dl class=\"facts\">\(items.joined())</dl>"]
    }
    lines.append(headerRow(table.components == nil ? "Topology" : "Components\(ground)"))
    lines += (table.components.map(components) ?? []) + list(table.facts)
    // The picture says the same.
    if let detail = table.detail, picture.isEmpty {
      lines.append("<p class=\"why\">\(HTMLPage.text(detail))</p>")
    }
    if !table.scenarios.groups.isEmpty {
      lines += [headerRow("Failure scenarios\(ground)")] + scenarios(table.scenarios)
    }
    if !table.availability.isEmpty {
      lines += [headerRow("Availability")] + list(table.availability)
    }
    if !table.conditions.isEmpty {
      let items = table.conditions.map { "<li>\(HTMLPage.prose($0))</li>" }.joined()
      lines += [headerRow(ReviewTable.conditionsTitle), "<ul>\(items)</ul>"]
    }
    return lines.joined(separator: "\n")
  }

  // MARK: Tables

  private static func headerRow(_ cells: [String]) -> String {
    let cells = cells.map { "<th scope=\"col\">\(XMLText.escaped($0))</th>" }.joined()
    return "<thead><tr>\(cells)</tr></thead>"
  }

  private static func requirements(_ results: [RequirementResult]) -> [String] {
    let rows = results.map { result in
      let (style, footnoteMarker) =
        switch result.status {
        case .met: ("", "✓")
        case .notMet: (" class=\"no\"", "✕")
        case .notProven: ("", "?")
        }
      let detail = result.detail.map { "<small>\(HTMLPage.text($0))</small>" } ?? ""
      return "<tr><th scope=\"row\">\(HTMLPage.text(result.text))\(detail)</th>"
        + "<td\(style)><i aria-hidden=\"true\">\(footnoteMarker)</i>\(result.status.word)</td></tr>"
    }
    return [
      "<table class=\"rows required\">\(headerRow(["Requirement", "Result"]))<tbody class=\"alarm\">"
    ] + rows + ["</tbody></table>"]
  }

  private static func scenarios(_ table: ScenarioTable) -> [String] {
    var lines = ["<table class=\"rows\">\(headerRow(["Failure"] + table.columnHeadings))"]
    for (group, rows) in table.groups {
      let style = group == .fatal ? "alarm" : group == .multipleFailures ? "much" : "calm"
      lines.append(
        "<tbody class=\"\(style)\">\n<tr class=\"group\"><th colspan=\"\(table.columnHeadings.count + 1)\" scope=\"rowgroup\">"
          + "\(group.title)</th></tr>")
      for row in rows {
        let small = row.details.isEmpty ? "" : "<small>\(HTMLPage.text(row.details))</small>"
        lines.append(
          "<tr><th scope=\"row\">\(HTMLPage.text(row.title))\(small)</th>"
            + row.answers.map(cell).joined() + "</tr>")
      }
      lines.append("</tbody>")
    }
    lines.append("</table>")
    let notes = table.footnotes.map { "<p>\(HTMLPage.text($0))</p>" }.joined()
    return lines + (notes.isEmpty ? [] : ["<div class=\"notes\">\(notes)</div>"])
  }

  private static func cell(_ answer: ScenarioTable.Answer) -> String {
    let footnoteMarker =
      switch answer.outcome {
      case .works, .worksIfElsewhere: answer.isDegraded ? "!" : "✓"
      case .unknown: "?"
      case .mayFail, .down: "✕"
      }
    return
      "<td\(answer.outcome.needsHighlight ? " class=\"no\"" : "")><i aria-hidden=\"true\">\(footnoteMarker)</i>"
      + "\(answer.word + answer.footnoteMarker)</td>"
  }

  private static func components(_ table: ComponentTable) -> [String] {
    let rows = table.rows.map { row in
      let cells = row.cells.enumerated().dropFirst().map {
        "<td\(row.isFatal && $0 == 3 ? " class=\"none\"" : "")>\(HTMLPage.text($1))</td>"
      }
      return "<tr><th scope=\"row\">\(HTMLPage.text(row.cells[0]))</th>\(cells.joined())</tr>"
    }
    return ["<table class=\"limits\">\(headerRow(ComponentTable.headings))<tbody>"] + rows
      + [
        "</tbody></table>",
        "<p class=\"totals\">\(HTMLPage.text(table.totals.joined(separator: " ")))</p>",
      ]
  }

  // MARK: Provenance

  /// The most files that the footer lists.
  private static let maxFooterFiles = 12

  /// Returns the footer with haplan's version and the Git blob ID of each input.
  private static func footer(_ reports: [TableReport]) -> String {
    let files = reports.flatMap { report in
      report.clusters.flatMap(\.cluster.files).compactMap { report.files.file($0) }
    }
    .uniqued(by: \.path)
    let names = files.prefix(maxFooterFiles).map { file in
      "\(XMLText.escaped(file.path)) (<span class=\"n\">\(GitBlobID.short(of: file.bytes))</span>)"
    }
    let more = files.count > maxFooterFiles ? ["\(files.count - maxFooterFiles) more"] : []
    let program = ["haplan", reports.first?.version ?? ""].filter { !$0.isEmpty }.joined(
      separator: " ")
    guard let first = files.first else { return "<footer><p>Generated by \(program).</p></footer>" }
    return "<footer><p>Generated by \(program) from \(Words.listed(names + more)).</p>"
      + "<p>Each file's Git blob ID is in parentheses. To find the commits with that content, run "
      + "<code>git log --find-object=\(GitBlobID.short(of: first.bytes))</code>.</p></footer>"
  }
}
