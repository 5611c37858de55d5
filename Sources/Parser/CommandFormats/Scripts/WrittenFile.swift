internal import ClusterModel
package import Syntax

/// A file that a script or a first-boot config writes.
package struct WrittenFile {
  /// The destination path, or `nil` if unknown.
  let path: String?
  /// The remote host, or `nil` for the machine that runs the script.
  var host: String?
  /// The spans of the literal content. Empty if the content comes from elsewhere.
  var places: [Span]
  /// The content, if it is contiguous.
  var text: MappedText?
  /// The values that the shell substitutes for variables in the content.
  var variables: [String: MappedText]?
  /// The path that the file is copied from.
  var source: String?
  /// Whether the content is appended to an existing file.
  var isAppended = false

  package init(
    path: String?, host: String? = nil, places: [Span], text: MappedText? = nil,
    variables: [String: MappedText]? = nil, source: String? = nil, isAppended: Bool = false
  ) {
    self.path = path
    self.host = host
    self.places = places
    self.text = text
    self.variables = variables
    self.source = source
    self.isAppended = isAppended
  }

  /// Returns the files that code blocks show, each named by the last path in the line above it. A
  /// path that is shown more than once is skipped.
  static func shown(by blocks: [MappedText], in file: SourceFile) -> [WrittenFile] {
    let files = blocks.compactMap { block -> WrittenFile? in
      let start = Int(block.span.start)
      let line = file.bytes[max(0, start - 400)..<start].split(separator: 0x0A).last { line in
        !line.allSatisfy(\.isWhitespace) && !line.starts(with: "```".utf8)
      }
      let words = line?.split { !$0.isNamePart && !"/.-".utf8.contains($0) }
      return words?.last { $0.first == UInt8(ascii: "/") }.map {
        WrittenFile(path: String(decoding: $0, as: UTF8.self), places: [block.span], text: block)
      }
    }
    let counts = Dictionary(files.map { ($0.path, 1) }, uniquingKeysWith: +)
    return files.filter { counts[$0.path] == 1 }
  }

  /// Returns the fragment, with the host and the path that the file is written to.
  func assigningHost(_ part: ClusterFragment) -> ClusterFragment {
    var part = part
    part.provenance.writtenPath = path
    guard part.machineHint == nil, let host, !host.hasSubstring("$") else { return part }
    part.machineHint = Located(host, part.anchor)
    return part
  }

  /// Returns the files that the commands write, in order.
  static func all(by commands: [RemoteCommand]) -> [WrittenFile] {
    commands.flatMap { item -> [WrittenFile] in
      let command = item.command
      let host = item.host?.located.value
      guard !item.isWrapper else { return [] }
      let writer = item.writer
      let target = writer?.outputFile?.text.string
      let isAppended =
        writer?.redirections.contains { $0.operation == ">>" } == true
        || writer?.arguments.contains { ["-a", "--append"].contains($0.text.string) } == true
      func file(
        _ places: [Span], _ text: MappedText?, _ variables: [String: MappedText]? = nil
      ) -> WrittenFile {
        WrittenFile(
          path: target, host: host, places: places, text: text, variables: variables,
          isAppended: isAppended)
      }
      if !item.input.isEmpty, !item.isNested || target != nil {
        // A variable that is set to an empty string is a placeholder.
        return item.input.map { input in
          file([input.bodySpan], input.body, input.variables?.filter { !$0.value.isEmpty })
        }
      }
      if item.source?.isPiped == true { return [] }
      if target == nil { return copy(by: command, on: host).map { [$0] } ?? [] }
      guard ["echo", "printf"].contains(command.program) else { return [file([], nil)] }
      let words = command.arguments.drop { $0.text.bytes.first == UInt8(ascii: "-") }
      guard let first = words.first, let last = words.last else { return [] }
      // Exclude the quotes.
      let isWhole = words.count == 1 && first.isQuoted && first.span.range.count > 2
      let span =
        isWhole
        ? Span(first.span.file, Int(first.span.start) + 1, Int(first.span.end) - 1)
        : first.span.union(last.span)
      return [file([span], nil)]
    }
  }

  /// Returns the files with appended content merged into the first write.
  static func joined(_ files: [WrittenFile]) -> [WrittenFile] {
    var firsts: [[String?]: Int] = [:]
    return files.reduce(into: []) { all, file in
      let first = firsts[[file.path, file.host]]
      if first == nil { firsts[[file.path, file.host]] = all.count }
      if file.isAppended, file.path != nil, let first {
        all[first].places += file.places
      } else {
        all.append(file)
      }
    }
  }

  /// Returns the file that a copy or download creates: `scp config.yaml core@cp2:/etc/…`, `curl -o
  /// FILE …`.
  private static func copy(by command: ShellCommand, on host: String?) -> WrittenFile? {
    let words = command.arguments.map(\.text.string)
    var path: String?
    var source: String?
    switch command.program {
    case "cp", "scp", "rsync", "install", "mv", "ln":
      guard words.count > 1, let last = words.last else { return nil }
      (path, source) = (last, words[words.count - 2])
    case "curl", "wget":
      let place = words.firstIndex { ["-o", "-O", "--output", "--output-document"].contains($0) }
      path = place.flatMap { words.indices.contains($0 + 1) ? words[$0 + 1] : nil }
    default: return nil
    }
    guard var path else { return nil }
    var host = host
    if let colon = path.firstIndex(of: ":") {
      host = path[..<colon].split(separator: "@").last.map(String.init)
      path = String(path[path.index(after: colon)...])
    }
    if path.hasSuffix("/") { path += source.map(PathName.base) ?? "" }
    return WrittenFile(path: path, host: host, places: [], source: source)
  }
}
