internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
package import Reports

/// Renders the diagram as self-contained SVG that follows the viewer's light or dark mode.
package enum DiagramSVG {
  /// The widths in pixels for a document and for a phone.
  private static let (wide, narrow) = (830.0, 390.0)

  /// Returns one image with the clusters stacked vertically, as UTF-8.
  package static func render(_ report: TableReport, isNarrow: Bool = false) -> [UInt8] {
    let width = isNarrow ? narrow : wide
    var body: [String] = []
    var height = 0.0
    for assessment in report.clusters {
      let drawing = PictureDrawing(PictureModel(assessment), width: width)
      body += ["<g transform=\"translate(0 \(PictureCanvas.number(height)))\">"]
      body += drawing.elements + ["</g>"]
      height += drawing.height
    }
    return Array(svg(report.clusters, width, height, body).utf8)
  }

  /// Returns wide and narrow untitled diagrams of one cluster for an HTML page, whose CSS shows one
  /// of them.
  static func markup(_ assessment: Assessment, hasStyle: Bool) -> String {
    let model = PictureModel(assessment)
    return [(wide, "wide", hasStyle), (370, "narrow", false)].map { width, name, hasStyle in
      let drawing = PictureDrawing(model, width: width, margin: 2, hasTitle: false)
      return svg(
        [assessment], width, drawing.height, drawing.elements, hasStyle: hasStyle,
        attributes: " class=\"\(name)\"")
    }.joined()
  }

  private static func svg(
    _ clusters: [Assessment], _ width: Double, _ height: Double, _ body: [String],
    hasStyle: Bool = true, attributes: String = ""
  ) -> String {
    let (wide, high) = (PictureCanvas.number(width), PictureCanvas.number(height))
    let title = clusters.map { "\($0.cluster.name): \($0.verdict)" }
    let style = hasStyle ? "<style>\n\(PictureStyle.text)\n</style>\n" : ""
    return """
      <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 \(wide) \(high)" width="\(wide)" \
      height="\(high)" role="img"\(attributes)>
      <title>\(XMLText.escaped(title.joined(separator: "; ")))</title>
      \(style)<rect width="\(wide)" height="\(high)" class="hp-paper"/>
      \(body.joined(separator: "\n"))
      </svg>

      """
  }
}
