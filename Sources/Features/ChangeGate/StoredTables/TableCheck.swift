internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
package import Reports
internal import Syntax

/// Compares tables that were written earlier with the current results.
package enum TableCheck {
  /// The character with which some editors start a file. It is not part of a table.
  package static let byteOrderMark: Character = "\u{FEFF}"

  /// The maximum number of differences to list.
  private static let maxDifferences = 8

  /// Compares the facts in a document or JSON report with the current results. `stale` has a line for
  /// each statement that no longer holds; `news` has one for each fact that the tables merely lack.
  /// Neither covers the `unmatchedTables`.
  package static func differences(
    in text: String, _ report: TableReport
  ) -> (stale: [String], news: [String]) {
    let isJSON = TableFileKind(of: text) == .json
    let tables = writtenTables(in: text)
    if tables.isEmpty, !isJSON {
      let help = "to add one, run `haplan table --update` on a Markdown or HTML page"
      return (["no haplan table found; \(help)"], [])
    }

    let owners = TableOwners(of: tables.map(\.facts), among: report.clusters)
    var stale = owners.clustersWithoutTable.map { "\(TableFacts.title($0)) has no table" }
    var news: [String] = []
    let isDetailed = hasDetails(text)
    for table in tables {
      guard let cluster = owners[table.facts] else { continue }
      let current = TableFacts(cluster)
      let title = current.title

      let gone = table.shownNames.filter { line in !current.placement.contains { $0.line == line } }
      let shownFacts = ShownFacts(
        of: cluster, in: table.layout, isJSON: isJSON, hasDetails: isDetailed)
      let changes = FactChanges(
        from: table.facts.lines, in: table.layout,
        to: current.lines(in: table.layout, isJSON: isJSON), shown: shownFacts)

      let (texts, isContradicted) = (changes.texts, changes.isStale)
      var reasons = gone.map { "the table \($0), but the config does not" }
      if isContradicted { reasons += texts } else { news += texts.map { "\(title): \($0)" } }
      if !reasons.isEmpty, !changes.causes.isEmpty {
        reasons.insert(changes.causes.joined(separator: ", "), at: 0)
      }
      stale += reasons.map { "\(title): \($0)" }

      if table.isEdited { stale.append("\(title): figures in the table were edited by hand") }
    }
    return (shortened(stale), shortened(news))
  }

  /// Returns the tables whose cluster is not among the inputs. A title reads `cluster prod`. Only in a
  /// user's document does a table have a `location`, the lines that the user can delete.
  package static func unmatchedTables(in text: String, _ report: TableReport)
    -> [(title: String, location: String?)]
  {
    let facts = writtenTables(in: text).map(\.facts)
    let owners = TableOwners(of: facts, among: report.clusters)
    guard TableFileKind(of: text) == .document else {
      return facts.filter { owners[$0] == nil }.map { ($0.fullTitle, nil) }
    }

    let tables = WrittenTable.all(in: text)
    let overview = tables.first.flatMap { WrittenOverview(in: text, above: $0) }
    return tables.filter { owners[$0.facts] == nil }.map { table in
      let title = table.facts.fullTitle
      if table.isDamaged { return (title, "its table") }
      guard let row = overview?.line(ofTable: table.facts.title) else {
        return (title, table.location)
      }
      return (title, "\(table.location) and line \(row)")
    }
  }

  /// Returns whether a Markdown or HTML text has a table.
  package static func hasTable(_ text: String) -> Bool { text.hasSubstring(TableFacts.opening) }

  /// Returns whether any table in the text has a layout other than the current one.
  package static func hasOtherLayout(_ text: String) -> Bool {
    writtenTables(in: text).contains { $0.layout != .current }
  }

  /// Returns whether the tables in the text were written with the details of `table -v`.
  package static func hasDetails(_ text: String) -> Bool {
    let title = ReviewGrid.Kind.matrix.rawValue
    return text.contains("**\(title):**") || text.contains("class=\"part\">\(title)<")
  }

  /// Returns a line for each figure in a JSON report that differs from the current one.
  package static func changedFigures(inReport text: String, _ report: TableReport) -> [String] {
    let current = TableJSON.form(report.files).render(report)
    return shortened(
      ReportFigures.changes(from: Array(text.utf8), to: current, renamed: currentNames(report)))
  }

  /// Maps the names that stored tables may have for clusters to their current names.
  private static func currentNames(_ report: TableReport) -> [String: String] {
    var names: [String: String] = [:]
    for cluster in report.clusters.map(\.cluster) {
      if let former = cluster.stated.formerName { names[former.text] = cluster.name }
    }
    for assessment in report.clusters { names[assessment.cluster.name] = nil }
    return names
  }

  private static func writtenTables(
    in text: String
  ) -> [(facts: TableFacts, layout: TableLayout, shownNames: [String], isEdited: Bool)] {
    guard TableFileKind(of: text) == .json else {
      return WrittenTable.all(in: text).map { ($0.facts, $0.layout, $0.shownNames, $0.isEdited) }
    }
    let report = TableFacts.all(inReport: text)
    return report.clusters.map { ($0, report.layout, $0.printedLines, false) }
  }

  private static func shortened(_ notices: [String]) -> [String] {
    let rest = notices.count - maxDifferences
    guard rest > 0 else { return notices }
    return notices.prefix(maxDifferences) + ["\(rest) more \(rest == 1 ? "change" : "changes")"]
  }
}
