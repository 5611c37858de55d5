internal import FormatSupport
package import Syntax

/// A template or inline block that looks like an HAProxy, nginx or keepalived config. It is found from
/// its own text, whether or not a task is known to deploy it.
package struct LooseTemplate {
  package let file: SourceFile
  /// The value that holds the text, or `nil` if that is the whole file.
  let node: DataNode?
  /// The usual name of the config, which selects the format.
  let name: String

  /// The place of the text.
  package var span: Span { node?.span ?? file.span }
  var text: MappedText { node?.mappedText ?? MappedText(file) }
  /// The directory of the role that has the template, or else the current one.
  var role: String {
    PathName.ancestorDirectories(from: PathName.directory(of: file.path) ?? ".")
      .first { ["templates", "tasks"].contains(PathName.base($0)) }.flatMap {
        PathName.directory(of: $0)
      } ?? "."
  }
  var isKeepalived: Bool { name == "keepalived.conf" }

  /// Returns the file itself if `isTemplate`, and otherwise the text of its `copy` and `blockinfile` tasks.
  package static func all(in written: SourceFile, isTemplate: Bool) -> [LooseTemplate] {
    let isYAML = PathName.isYAML(written.name)
    let hasTasks =
      isYAML && (written.bytes.contains("blockinfile:") || written.bytes.contains("copy:"))
    guard hasTasks || isTemplate && !isYAML else { return [] }
    let file = written.withoutComments
    guard let name = configName(of: file.bytes) else { return [] }
    guard hasTasks else { return [LooseTemplate(file: file, node: nil, name: name)] }
    return YAMLParser.parse(file).documents.flatMap { inlineTexts(in: $0.root) }.compactMap {
      node in
      configName(of: Array(node.text.utf8)).map { LooseTemplate(file: file, node: node, name: $0) }
    }
  }

  private static func configName(of text: [UInt8]) -> String? {
    if text.contains("vrrp_instance") { return "keepalived.conf" }
    guard text.contains("server ") else { return nil }
    func hasLine(startingWith word: String) -> Bool {
      text.lines().contains { text[$0].drop(while: \.isBlank).starts(with: word.utf8) }
    }
    if hasLine(startingWith: "upstream ") { return "nginx.conf" }
    return ["backend ", "listen "].contains(where: hasLine) ? "haproxy.cfg" : nil
  }

  private static func inlineTexts(in list: DataNode) -> [DataNode] {
    PlaybookFiles.arguments(of: ["copy", "blockinfile"], in: list)
      .compactMap { $0["block"] ?? $0["content"] }
  }
}
