internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
package import Reports
internal import Rules
internal import Syntax

/// Renders `haplan report`: a self-contained page with the summary, diagram, tables, caveats and
/// findings.
package enum ReportHTML {
  /// The script that lets a reader fail machines on the page.
  private static let explorer = HTMLPage.Script(
    code: PackageResources.explorer_js, hash: "Gt5vfXR0ay0v5guYppMUqtmxZbD3ieexWSyMzVHPIJs=",
    style: PackageResources.explorer_css)

  /// Returns the page as UTF-8. `arguments` are the inputs as `what-if` takes them; without them, the
  /// page has no script.
  package static func render(
    _ table: TableReport, _ check: CheckReport, arguments: [String]? = nil
  ) -> [UInt8] {
    render([(table, check, arguments)], comparison: nil)
  }

  /// Returns one page for inputs that were read separately.
  package static func render(
    _ inputs: [(table: TableReport, check: CheckReport, arguments: [String]?)],
    comparison: DesignComparison?
  ) -> [UInt8] {
    var findings = inputs.map(\.check.findings)
    var hasStyle = true
    let tables = inputs.map { input in
      var table = input.table
      table.hasExcerpts = true
      return table
    }
    let page = TableHTML.page(
      tables, title: "control plane report", comparison: comparison,
      script: inputs.contains { $0.arguments != nil } ? explorer : nil,
      end: {
        // The remaining findings belong to files rather than clusters.
        zip(inputs.map(\.check), findings).map {
          CheckHTML.part("h2", "Other findings", $0.problems.problems, $1, $0.files)
        }.joined()
      },
      more: { source, assessment, review, heading in
        let (_, check, arguments) = inputs[source]
        let own = findings[source].filter { $0.cluster == assessment.cluster.name }
        findings[source].removeAll { $0.cluster == assessment.cluster.name }
        let part = TableHTML.collapsed(
          "Findings in the config",
          [CheckHTML.part(heading, "Findings in detail", [], own, check.files)]
        ).joined(separator: "\n")
        let picture = DiagramSVG.markup(assessment, hasStyle: hasStyle)
        hasStyle = false
        let data = arguments.flatMap { ExplorerData.markup(assessment, review, arguments: $0) }
        return ("<figure>\n\(picture)</figure>", part + (data ?? ""))
      })
    return withoutLocalDirectory(page, of: inputs.flatMap(\.table.files.paths))
  }

  /// Removes the directory that the absolute paths have in common, which would show the author's
  /// machine to everyone who gets the page.
  private static func withoutLocalDirectory(_ page: [UInt8], of paths: [String]) -> [UInt8] {
    let directories = paths.filter { $0.hasPrefix("/") }.compactMap(PathName.directory)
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
