internal import ClusterModel
internal import FaultTolerance
internal import Rules
internal import Syntax

/// Renders `haplan report`: a self-contained page with the summary, diagram, tables, caveats and
/// findings.
package enum ReportHTML {
  /// Returns the page as UTF-8. `arguments` are the inputs as `what-if` takes them; without them, the
  /// page has no script.
  package static func render(
    _ table: TableReport, _ check: CheckReport, arguments: [String]? = nil
  ) -> [UInt8] {
    var findings = check.findings
    var hasStyle = true
    let page = TableHTML.page(
      table, title: "control plane report", isInteractive: arguments != nil,
      end: {
        // The remaining findings belong to files rather than clusters.
        CheckHTML.part("h2", "Other findings", check.problems.problems, findings, check.files)
      },
      more: { assessment, review, heading in
        let own = findings.filter { $0.cluster == assessment.cluster.name }
        findings.removeAll { $0.cluster == assessment.cluster.name }
        let part = CheckHTML.part(
          heading, "Findings", [], own, check.files, besides: review.summary.fix)
        let none = "<\(heading) class=\"part\">Findings</\(heading)>\n<p>No findings.</p>"
        let picture = DiagramSVG.markup(assessment, hasStyle: hasStyle)
        hasStyle = false
        let data = arguments.flatMap { ExplorerData.markup(assessment, review, arguments: $0) }
        return ("<figure>\n\(picture)</figure>", (part.isEmpty ? none : part) + (data ?? ""))
      })
    return withoutLocalDirectory(page, of: table)
  }

  /// Removes the directory that the absolute paths have in common, which would show the author's
  /// machine to everyone who gets the page.
  private static func withoutLocalDirectory(_ page: [UInt8], of table: TableReport) -> [UInt8] {
    let directories = table.files.paths.filter { $0.hasPrefix("/") }.compactMap(PathName.directory)
    let common = directories.first.map(PathName.ancestorDirectories)?.first { directory in
      directories.allSatisfy { "\($0)/".hasPrefix("\(directory)/") }
    }
    guard let common, common != "/" else { return page }
    let escaped = XMLText.escaped(common)
    let text = [escaped, escaped.replacing(".", with: ".<wbr>")].reduce(
      String(decoding: page, as: UTF8.self)
    ) { $0.replacing("\($1)/", with: "") }
    return Array(text.utf8)
  }
}
