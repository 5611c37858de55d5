internal import ClusterModel
internal import FaultTolerance
internal import Rules

/// Renders `haplan report`: a self-contained page with the summary, diagram, tables, caveats and
/// findings.
package enum ReportHTML {
  /// The page as UTF-8.
  package static func render(_ table: TableReport, _ check: CheckReport) -> [UInt8] {
    var findings = check.findings
    var hasStyle = true
    return TableHTML.page(
      table, title: "control plane report",
      end: {
        // The remaining findings belong to files rather than clusters.
        CheckHTML.part("h2", "Other findings", check.problems.problems, findings, check.files)
      },
      more: { assessment, heading in
        let own = findings.filter { $0.cluster == assessment.cluster.name }
        findings.removeAll { $0.cluster == assessment.cluster.name }
        let part = CheckHTML.part(heading, "Findings", [], own, check.files)
        let none = "<\(heading) class=\"part\">Findings</\(heading)>\n<p>No findings.</p>"
        let picture = DiagramSVG.markup(assessment, hasStyle: hasStyle)
        hasStyle = false
        return ("<figure>\n\(picture)</figure>", part.isEmpty ? none : part)
      })
  }
}
