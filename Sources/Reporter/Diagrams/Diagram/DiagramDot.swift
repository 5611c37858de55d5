internal import OutputSupport
package import Reports
internal import Syntax

/// Renders the diagram for Graphviz. Each failure domain is one table node, not a cluster subgraph,
/// so that domains keep their order.
package enum DiagramDot {
  /// All clusters in one digraph, as UTF-8.
  package static func render(_ report: TableReport) -> [UInt8] {
    let (light, font) = (Palette.light, "fontname=\"sans-serif\"")
    var lines = [
      "digraph haplan {",
      "  graph [rankdir=LR, bgcolor=white, \(font), nodesep=0.15, ranksep=0.7];",
      "  node [shape=box, style=rounded, \(font), fontsize=11, color=\"\(light.edge)\"];",
      "  edge [color=\"\(light.connection)\"];",
    ]
    for (index, assessment) in report.clusters.enumerated() {
      let outline = DiagramOutline(
        PictureModel(assessment), prefix: "c\(index + 1)_", boxesBalancers: false)
      lines += self.lines(outline, "c\(index + 1)_title")
    }
    lines.append("}")
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  private static func lines(_ outline: DiagramOutline, _ name: String) -> [String] {
    let title = quoted(
      [outline.name] + Terminal.wrapped(outline.caption, DiagramOutline.maxLineWidth))
    var lines = ["  \(name) [label=\(title), shape=plaintext, fontsize=14];"]
    lines += outline.unboxedNodes.map { "  " + node($0) }
    lines += outline.boxes.map { "  \($0.name) [shape=plain, style=solid, label=<\(table($0))>];" }
    // Invisible edges keep the nodes of a column in order.
    let loadBalancers = outline.unboxedNodes.filter { $0.shape == .balancer }.map(\.name)
    for column in [loadBalancers, outline.boxes.filter(\.hasAPIServer).map(\.name)]
    where column.count > 1 {
      lines.append("  { rank=same; \(column.joined(separator: " -> ")) [style=invis]; }")
    }
    return lines + edges(outline.arrows, of: outline).map { "  \($0);" }
      + edges(outline.spacers, of: outline).map { "  \($0) [style=invis];" }
  }

  /// Returns the edges, which start at a box and end at a machine. Those within the column of API servers are
  /// left out, because Graphviz draws them across the labels.
  private static func edges(_ arrows: [DiagramOutline.Arrow], of outline: DiagramOutline)
    -> [String]
  {
    func box(of node: String) -> DiagramOutline.Box? {
      outline.boxes.first { $0.nodes.contains { $0.name == node } }
    }
    return arrows.compactMap { source, target -> String? in
      let (from, to) = (box(of: source), box(of: target))
      if from != nil, to?.hasAPIServer == true { return nil }
      return "\(from?.name ?? source) -> \(to.map { "\($0.name):" } ?? "")\(target)"
    }.uniqued
  }

  private static func table(_ box: DiagramOutline.Box) -> String {
    let (light, fatal) = (Palette.light, Palette.light.fatal)
    func frame(_ isFatal: Bool) -> String {
      isFatal ? "COLOR=\"\(fatal)\" BORDER=\"3\"" : "COLOR=\"\(light.edge)\" BORDER=\"1\""
    }
    func framed(_ title: String, isFatal: Bool, _ rows: [String]) -> String {
      "<TABLE \(frame(isFatal)) CELLBORDER=\"0\" CELLSPACING=\"6\" STYLE=\"ROUNDED\">"
        + "<TR><TD><B>\(XMLText.escaped(title))</B></TD></TR>\(rows.joined())</TABLE>"
    }
    let rows = box.groups.flatMap { domain, nodes in
      let rows = nodes.map { node in
        let lines = node.text.filter { !$0.isEmpty }.map(XMLText.escaped)
        return "<TR><TD PORT=\"\(node.name)\" \(frame(node.isFatal))>"
          + "\(lines.joined(separator: "<BR/>"))</TD></TR>"
      }
      return domain.map { ["<TR><TD>\(framed($0.title, isFatal: $0.isFatal, rows))</TD></TR>"] }
        ?? rows
    }
    return framed(box.title, isFatal: box.isFatal, rows)
  }

  private static func node(_ node: DiagramOutline.Node) -> String {
    let shape =
      switch node.shape {
      case .clients: "ellipse"
      case .balancer, .controlPlaneNode, .member, .learner, .dependency: "box"
      case .note: "plaintext"
      }
    let look = node.isFatal ? ", color=\"\(Palette.light.fatal)\", penwidth=3" : ""
    return "\(node.name) [label=\(quoted(node.text)), shape=\(shape)\(look)];"
  }

  /// Returns a quoted label, escaping the backslashes and entities that Graphviz would interpret.
  private static func quoted(_ lines: [String]) -> String {
    let escaped = lines.map { line in
      Visible.text(line).escaped { ["\"": "\\\"", "\\": "\\\\", "&": "&amp;"][$0] }
    }
    return "\"\(escaped.joined(separator: "\\n"))\""
  }
}
