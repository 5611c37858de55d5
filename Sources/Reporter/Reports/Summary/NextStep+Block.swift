internal import ClusterModel
internal import OutputSupport
internal import Syntax

extension NextStep {
  /// The longest YAML that reads well in flow style.
  private static let maxFlowLength = 48

  /// Returns one of the step's texts as a line for a terminal. Long YAML moves to a block below it.
  func terminalLine(_ text: String) -> LabeledLine {
    let file = SourceFile(id: FileID(0), path: "", text: yaml ?? "")
    guard let yaml, yaml.count > Self.maxFlowLength, text.hasSubstring("`\(yaml)`"),
      let root = YAMLParser.parse(file).documents.first?.root
    else { return LabeledLine(label: "Next", text: text) }

    let lines = Self.blockLines(of: root, in: file)
    return LabeledLine(
      label: "Next", text: text.replacing("`\(yaml)`", with: "the YAML below"),
      block: addsEntry && root.kind == .mapping ? Self.listItem(lines) : lines)
  }

  /// Whether the YAML is an item for an existing `clusters` section.
  private var addsEntry: Bool {
    switch self {
    case .declare(_, let entry), .selectGroup(_, let entry): entry.existing == .section
    default: false
    }
  }

  private static func blockLines(of node: DataNode, in file: SourceFile) -> [String] {
    guard node.kind == .mapping else {
      return node.items.flatMap {
        listItem($0.kind == .mapping ? blockLines(of: $0, in: file) : [file.text($0.span)])
      }
    }

    return node.entries.flatMap { key, value -> [String] in
      let (name, text) = (file.text(key.span), file.text(value.span))
      if value.kind == .scalar || text.count <= maxFlowLength { return ["\(name): \(text)"] }
      return ["\(name):"] + blockLines(of: value, in: file).map { "  " + $0 }
    }
  }

  private static func listItem(_ lines: [String]) -> [String] {
    lines.enumerated().map { index, line in (index == 0 ? "- " : "  ") + line }
  }
}
