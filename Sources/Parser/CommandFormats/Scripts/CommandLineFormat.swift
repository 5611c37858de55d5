internal import ClusterModel
package import FormatSupport
internal import Syntax

/// Component command lines in shell scripts and documentation, and the units that scripts write.
package enum CommandLineFormat: Format {
  /// A script or a code block that runs a supported program or writes its config.
  package static let scripts: Signature = .any(
    InstallCommand.signature, EmbeddedFiles.signature, .commands)

  /// A code block that runs a supported program, or that may write a file.
  static let commands: Signature = .any(
    InstallCommand.signature, .commands, .test { $0.contains(oneOf: "<<", "echo ", "printf ") })

  package static let signature: Signature = .any(
    InstallCommand.signature, .commands,
    .all(.programs, EmbeddedFiles.signature, .test { $0.looksLikeScript }),
    .all(
      .any(EmbeddedFiles.signature, .key("kind")),
      .test { !hasDataExtension($0) && $0.looksLikeScript }))
  package static let traits: [ReaderTrait] = [.neverEmbedded]

  package static func detect(_ input: FormatInput) -> Detection {
    if input.mayBe(CloudInitFormat.self) { return .none }
    if !input.looksLikeScript {
      guard !input.hasObjects, !input.looksLikeJSON, !hasDataExtension(input),
        input.isPage || !SystemdUnitFormat.hasSection(input.file)
      else { return .none }
    }
    // Scripts and documentation embed objects in blocks. Other formats read those of a data file.
    let hasBlocks = input.hasObjects && !hasDataExtension(input)
    return hasBlocks || input.matches(scripts) && !input.mayBe(ProcessListFormat.self)
      ? .possible : .none
  }

  /// Returns whether the file extension indicates data or source code rather than shell commands.
  private static func hasDataExtension(_ input: FormatInput) -> Bool {
    ["yaml", "yml", "json", "service", "conf", "ini", "cfg", "tf", "go", "py", "swift", "c"]
      .contains(input.fileExtension)
  }

  /// Returns whether a code block is a diagram, which names programs without running them.
  private static func isDiagram(_ fence: MarkdownFence) -> Bool {
    ["mermaid", "dot", "graphviz", "plantuml", "ditaa"].contains { fence.info.hasPrefix($0) }
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    if ScriptLimit.isLargeOutput(input) { return ReadResult() }
    var reader = ScriptReader(input)
    let text = MappedText(input.file)
    let isProgram = input.file.bytes.starts(with: "#!".utf8)
    let fences =
      isProgram
      ? []
      : MarkdownFences.find(text, isAsciiDoc: ["adoc", "asciidoc"].contains(input.fileExtension))
    let indented = input.isPage ? IndentedCode.find(text, besides: fences.map(\.range)) : []
    let shown = fences.filter { !isDiagram($0) }.map(\.content)
    let blocks = shown + indented
    let scripts = fences.isEmpty && indented.isEmpty ? [text] : blocks
    if let rejection = ScriptLimit.rejection(of: scripts, in: input.file) { return rejection }
    if input.isPage { reader.otherFiles = WrittenFile.shown(by: shown, in: input.file) }
    for block in blocks {
      reader.readBlock(block)
      if let place = reader.firstServerOverLimit {
        return ReadResult(exceeding: MachineLimit.problem(at: place))
      }
    }
    if fences.isEmpty, indented.isEmpty { reader.readScript(text, isPage: !isProgram) }
    // A line with a variable may be valid once the shell has expanded it.
    let problems = reader.problems.filter { problem in
      guard !input.isPage, let place = problem.span else { return false }
      let line = input.file.line(at: Int(place.start))
      return !input.file.bytes[line].contains(UInt8(ascii: "$"))
    }
    let (breaks, unparsed) = (reader.breaks, reader.documents.unparsedManifests)
    var result = ReadResult(parts: reader.allParts(isPage: input.isPage))
    // Prose and pasted output wrap long commands without a backslash.
    if isProgram || ["sh", "bash"].contains(input.fileExtension) {
      result.add(breaks: input.hasTemplateLines ? [] : breaks, unparsedManifests: unparsed)
    }
    if result.isRecognized { result.problems = problems }
    // Documentation may show an invalid config on purpose, so do not report it as rejected.
    for part in result.parts.indices where input.isPage {
      for place in result.parts[part].balancers.indices
      where result.parts[part].balancers[place].mismatch?.value == .refused {
        result.parts[part].balancers[place].mismatch = nil
      }
    }
    return result
  }
}
