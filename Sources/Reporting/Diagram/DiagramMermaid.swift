internal import Syntax

/// Renders the diagram as a Mermaid flowchart, using only syntax that GitHub and GitLab have long
/// supported: subgraphs, quoted labels and classes. It runs left to right, so more machines make it
/// taller, not wider.
package enum DiagramMermaid {
  /// All clusters in one flowchart, as UTF-8.
  package static func render(_ report: TableReport) -> [UInt8] {
    var lines = ["flowchart LR"]
    for (index, assessment) in report.clusters.enumerated() {
      let prefix = report.clusters.count == 1 ? "" : "c\(index + 1)"
      let outline = DiagramOutline(PictureModel(assessment), prefix: prefix)
      lines += self.lines(outline, "\(prefix)all")
    }
    lines += [
      "  classDef fatal stroke:#b92d12,stroke-width:4px",
      "  classDef learner stroke-dasharray:5 4", "  classDef note stroke-dasharray:3 3",
    ]
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  private static func lines(_ outline: DiagramOutline, _ name: String) -> [String] {
    // Mermaid wraps a long subgraph title over the content, so the verdict goes in the notes.
    var lines = ["  subgraph \(name)[\(quoted([outline.name]))]", "    direction LR"]
    let notes = DiagramOutline.Node(name: "\(name)notes", text: [], shape: .note)
    let hasNotes = outline.unboxedNodes.contains(where: \.isNotes)
    let unboxedNodes = (outline.unboxedNodes + (hasNotes ? [] : [notes])).map {
      $0.isNotes ? $0.prepending(outline.summary[...]) : $0
    }
    lines += unboxedNodes.map { "    " + node($0) }
    var fatalBoxes = outline.boxes.filter(\.isFatal).map(\.name)
    // Mermaid 11.16 draws subgraphs in reverse order of declaration.
    for box in outline.boxes.reversed() {
      lines += ["    subgraph \(box.name)[\(quoted([box.place]))]", "      direction LR"]
      for (index, (domain, nodes)) in box.groups.enumerated() {
        guard let domain else {
          lines += nodes.map { "      " + node($0) }
          continue
        }
        let name = "\(box.name)inner\(index + 1)"
        lines.append("      subgraph \(name)[\(quoted([domain.title]))]")
        lines += nodes.map { "        " + node($0) } + ["      end"]
        if domain.isFatal { fatalBoxes.append(name) }
      }
      lines.append("    end")
    }
    lines += outline.arrows.map { "    \($0.source) --> \($0.target)" } + ["  end"]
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
