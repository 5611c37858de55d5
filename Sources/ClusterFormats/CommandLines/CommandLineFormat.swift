internal import ClusterModel
internal import Syntax

/// Command lines of components in shell scripts and pages, and the units that scripts write.
package enum CommandLineFormat: Format {
  package static func claim(_ input: FormatInput) -> Claim {
    if CloudInitFormat.claim(input) != .none { return .none }
    if !input.looksLikeScript {
      guard !input.outline.hasObjects, !input.looksLikeJSON, !hasDataEnding(input),
        input.isPage || !SystemdUnitFormat.hasSection(input.file)
      else { return .none }
    }
    // Objects of a script or a page stand in its blocks; those of a data file are its own.
    let hasBlocks = input.hasObjects && !hasDataEnding(input)
    if !hasBlocks, ProcessListFormat.claim(input) != .none { return .none }
    return hasBlocks || hasNames(input.file.bytes)
      || input.looksLikeScript && !hasDataEnding(input)
        && EmbeddedFiles.mayTell(input.file.bytes)
      ? .possible : .none
  }

  /// Whether a text names a program whose command lines are read.
  private static func hasNames(_ bytes: [UInt8]) -> Bool {
    ComponentNames.appear(in: bytes) || K3sCommand.appears(in: bytes) || bytes.contains("kubeadm")
      || InstallCommand.appears(in: bytes)
  }

  /// Whether the commands of a block, or the files that it shows, may tell of a control plane.
  static func mayTell(_ block: MappedText) -> Bool {
    hasNames(block.bytes) || EmbeddedFiles.mayTell(block.bytes)
  }

  /// Files that are data by their ending hold no command lines of their own.
  private static func hasDataEnding(_ input: FormatInput) -> Bool {
    ["yaml", "yml", "json", "service", "conf", "ini", "cfg", "tf", "go", "py", "swift", "c"]
      .contains(input.ending)
  }

  /// Whether a block is the text of a picture, whose words name programs and run none.
  private static func isDrawing(_ fence: MarkdownFence) -> Bool {
    ["mermaid", "dot", "graphviz", "plantuml", "ditaa"].contains { fence.info.hasPrefix($0) }
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    if ScriptLimit.isLargeOutput(input) { return ReadResult() }
    var reader = ScriptReader(input)
    let text = MappedText(input.file)
    let isProgram = input.file.bytes.starts(with: "#!".utf8)
    let fences =
      isProgram
      ? [] : MarkdownFences.find(text, isAsciiDoc: ["adoc", "asciidoc"].contains(input.ending))
    let indented = input.isPage ? IndentedCode.find(text, besides: fences.map(\.range)) : []
    let shown = fences.filter { !isDrawing($0) }.map(\.content)
    let blocks = shown + indented
    let scripts = fences.isEmpty && indented.isEmpty ? [text] : blocks
    if let rejection = ScriptLimit.rejection(of: scripts, in: input.file) { return rejection }
    if input.isPage { reader.otherFiles = WrittenFile.shown(by: shown, in: input.file) }
    for block in blocks {
      reader.readBlock(block)
      if let place = reader.excessServer {
        return ReadResult(exceeding: MachineLimit.problem(at: place))
      }
    }
    if fences.isEmpty, indented.isEmpty { reader.readScript(text, isPage: !isProgram) }
    // What a script fills in, it may mend.
    let problems = reader.problems.filter { problem in
      guard !input.isPage, let place = problem.span else { return false }
      let line = input.file.line(at: Int(place.start))
      return !input.file.bytes[line].contains(UInt8(ascii: "$"))
    }
    var result = ReadResult(parts: reader.allParts(isPage: input.isPage))
    if result.isRecognised { result.problems = problems }
    // What a page shows may be refused where nobody says it.
    for part in result.parts.indices where input.isPage {
      for place in result.parts[part].balancers.indices
      where result.parts[part].balancers[place].mismatch?.value == .refused {
        result.parts[part].balancers[place].mismatch = nil
      }
    }
    return result
  }
}
