package import Syntax

/// The strings of a YAML file, a shell script or an environment file that span several lines. A comment
/// inside one would be data, so a suppression goes above the string and covers all of it.
package struct MultilineStrings {
  /// The last line of each string, by its first line.
  private var lastLines: [Int: Int] = [:]

  package init(in file: SourceFile, lines: LineMap) {
    for span in Self.strings(in: file) where span.file == file.id {
      let text = file.bytes[span.range.clamped(to: file.bytes.indices)]
      guard let end = text.lastIndex(where: { $0 > 0x20 }),
        text[..<end].contains(UInt8(ascii: "\n"))
      else { continue }
      lastLines[lines.position(of: text.startIndex).line] = lines.position(of: end).line
    }
  }

  /// Returns the last line of the string that starts on a line, if there is one.
  func lastLine(ofStringStartingOn line: Int) -> Int? { lastLines[line] }

  /// Returns the first line of the string that continues on a line, if there is one.
  package func firstLine(ofStringContinuingOn line: Int) -> Int? {
    lastLines.filter { first, last in first < line && line <= last }.keys.min()
  }

  private static func strings(in file: SourceFile) -> [Span] {
    if PathName.isPage(file.path) { return [] }

    let isShell =
      [".sh", ".bash", ".env"].contains(where: file.name.hasSuffix)
      || file.bytes.starts(with: "#!".utf8)
    if !isShell {
      let parsed = YAMLParser.parse(file)
      let roots = parsed.documents.map(\.root).filter { $0.kind != .scalar }
      if parsed.problems.isEmpty, !roots.isEmpty { return roots.flatMap(scalars) }
    }

    let commands = ShellScript(MappedText(file, file.bytes.indices)).commands
    // An environment file can have any name, so assignments count in every file.
    let words = commands.flatMap { $0.assignments.map(\.value) + (isShell ? $0.words : []) }
    return words.filter(\.isQuoted).map(\.span)
  }

  private static func scalars(in node: DataNode) -> [Span] {
    if node.isAlias { return [] }
    if node.kind == .scalar { return [node.span] }
    return (Array(node.items) + node.writtenEntries.map(\.value)).flatMap(scalars)
  }
}
