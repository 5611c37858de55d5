package import Reports
internal import Syntax

/// Renders the diagram as a Mermaid flowchart, using only syntax that GitHub and GitLab have long
/// supported: a title, subgraphs, quoted labels and classes. It runs left to right, so more machines make it
/// taller, not wider.
package enum DiagramMermaid {
  /// All clusters in one flowchart, as UTF-8.
  package static func render(_ report: TableReport) -> [UInt8] {
    let models = report.clusters.map { PictureModel($0) }
    var lines = ["flowchart LR"]
    if models.count == 1 {
      let outline = DiagramOutline(models[0], prefix: "")
      lines = frontMatter(title: "\(outline.name): \(outline.caption)") + lines + body(outline)
    } else {
      lines += models.enumerated().flatMap { subgraph($1, prefix: "c\($0 + 1)") }
    }
    lines += [
      "  classDef fatal stroke:#b92d12,stroke-width:4px",
      "  classDef learner stroke-dasharray:5 4", "  classDef note stroke-dasharray:3 3",
    ]
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  /// Returns the YAML that gives a chart its title, which is the only text that Mermaid never wraps.
  private static func frontMatter(title: String) -> [String] {
    let escaped = Visible.text(title).escaped {
      "\"\\<>&`%#".unicodeScalars.contains($0) ? "\\x\(String($0.value, radix: 16))" : nil
    }
    // With the default spacing, arrows between failure domains pass behind other machines.
    return ["---", "title: \"\(escaped)\"", "config: {flowchart: {rankSpacing: 160}}", "---"]
  }

  /// Returns one of several clusters. Mermaid draws a long subgraph title over the content, so the caption
  /// is a node.
  private static func subgraph(_ model: PictureModel, prefix: String) -> [String] {
    let outline = DiagramOutline(model, prefix: prefix)
    let caption = DiagramOutline.Node(
      name: "\(prefix)caption", text: [outline.caption], shape: .note)
    return ["  subgraph \(prefix)all[\(quoted([outline.name]))]", "    direction LR"]
      + body(outline, adding: [caption]).map { "  " + $0 } + [
        "    \(caption.name) ~~~ \(prefix)clients", "  end",
      ]
  }

  private static func body(_ outline: DiagramOutline, adding extra: [DiagramOutline.Node] = [])
    -> [String]
  {
    let unboxedNodes = extra + outline.unboxedNodes
    var lines = unboxedNodes.map { "  " + node($0) }
    var fatalBoxes = outline.boxes.filter(\.isFatal).map(\.name)
    // Mermaid 11.16 draws subgraphs in reverse order of declaration.
    for box in outline.boxes.reversed() {
      lines.append("  subgraph \(box.name)[\(quoted([box.place]))]")
      for (index, (domain, nodes)) in box.groups.enumerated() {
        guard let domain else {
          lines += nodes.map { "    " + node($0) }
          continue
        }
        let name = "\(box.name)inner\(index + 1)"
        lines.append("    subgraph \(name)[\(quoted([domain.title]))]")
        lines += nodes.map { "      " + node($0) } + ["    end"]
        if domain.isFatal { fatalBoxes.append(name) }
      }
      lines.append("  end")
    }
    lines += outline.arrows.map { "  \($0.source) --> \($0.target)" }
    lines += outline.spacers.map { "  \($0.source) ~~~ \($0.target)" }
    let nodes = unboxedNodes + outline.boxes.flatMap(\.nodes)
    let classes = [
      ("fatal", nodes.filter(\.isFatal).map(\.name) + fatalBoxes),
      ("learner", nodes.filter { $0.shape == .learner }.map(\.name)),
      ("note", nodes.filter { $0.shape == .note }.map(\.name)),
    ]
    return lines
      + classes.filter { !$0.1.isEmpty }.map { "  class \($0.1.joined(separator: ",")) \($0.0)" }
  }

  private static func node(_ node: DiagramOutline.Node) -> String {
    // Break lines here, because Mermaid wraps long ones unpredictably.
    let lines = node.text.flatMap { $0.split(separator: ", ").map(String.init) }
    let label = quoted(node.shape == .controlPlaneNode ? lines : node.text)
    return switch node.shape {
    case .clients: "\(node.name)([\(label)])"
    case .balancer: "\(node.name){{\(label)}}"
    case .controlPlaneNode, .note: "\(node.name)[\(label)]"
    case .dependency: "\(node.name)[[\(label)]]"
    case .member, .learner: "\(node.name)[(\(label))]"
    }
  }

  /// Returns a quoted label with all markup escaped, joining the lines with `<br>`.
  private static func quoted(_ lines: [String]) -> String {
    let escaped = lines.map { line in
      Visible.text(line).escaped {
        "\"#<>&`;\\*_~".unicodeScalars.contains($0) ? "#\($0.value);" : nil
      }
    }
    return "\"\(escaped.joined(separator: "<br>"))\""
  }
}
