internal import ClusterModel
internal import ClusterStateFormats
internal import CommandFormats
internal import ComponentFormats
package import FormatSupport
internal import ProvisioningFormats
internal import Syntax

extension Formats {
  /// Reads a file with every applicable format. Syntax errors are reported only if a format
  /// recognizes the file. Otherwise they remain available in `input.documents`.
  package static func read(_ input: FormatInput) -> ReadResult {
    // A spreadsheet may be a draft or list several clusters, so a scan only names it.
    if input.isSpreadsheet, !input.isNamed {
      var result = ReadResult()
      let kind = DocumentOutcome.Kind.notChecked(step: "pass it by name")
      result.outcomes = [
        .init(kind: kind, evidence: "it lists control-plane machines", span: input.file.span)
      ]
      return result
    }
    guard input.isNamed || input.hasSignature else {
      return input.isPage ? ReadResult() : LookalikeCharacters.explain(ReadResult(), of: input)
    }
    if ScriptLimit.isExceeded(by: input) { return ScriptLimit.rejection(of: input.file) }
    return ClaimResolver(input, formats: readFixedSchemas(input)).result
  }

  /// Reads a file with every format but that of descriptions.
  static func readFixedSchemas(_ input: FormatInput) -> ReadResult {
    var result = PasteCleanup.read(input)
    if !input.isPage { addCodeBlocks(to: &result, of: input) }
    MachineHeadings.note(in: &result.parts, of: input)
    MaintenanceReader.add(to: &result, of: input)
    PastedCommand.note(in: &result.parts, of: input.file)
    PastedEvidence.noteError(in: &result.parts, of: input)
    return result
  }

  /// Adds the pasted content of a documentation page that the user passed explicitly. In other
  /// pages, such content is assumed to be an example.
  package static func readPage(_ input: FormatInput, _ result: ReadResult) -> ReadResult {
    var result = result
    if result.isRecognized {
      addCodeBlocks(to: &result, of: input)
    } else if let paste = PasteCleanup.readPastedTexts(input, whole: ReadResult()) {
      result = paste
    }
    PastedCommand.note(in: &result.parts, of: input.file)
    PastedEvidence.noteError(in: &result.parts, of: input)
    return result
  }

  /// Adds fragments from code blocks that have not been read yet, since a text can mix commands and
  /// files with output from a running cluster.
  private static func addCodeBlocks(to result: inout ReadResult, of input: FormatInput) {
    guard result.isRecognized, !result.exceedsLimit, input.contains("```"),
      !input.file.bytes.starts(with: "#!".utf8)
    else { return }
    for text in PastedText.texts(of: input.file) {
      let range = (text.file.bytes.firstIndex { $0 > 0x20 } ?? 0)..<text.file.bytes.count
      if result.parts.contains(where: { range.contains(Int($0.anchor.start)) }) { continue }
      let found = readWholeFile(input.with(text.file, printedBy: text.command))
      if found.problems.isEmpty { result.parts += found.parts.filter { $0.isLive || $0.isWhole } }
    }
  }

  /// Reads a text as it is, with every format that detects it.
  static func readWholeFile(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    var formats = detected(in: input)
    if formats.contains(where: { $0 == CloudInitFormat.self }) {
      result = CloudInitFormat.read(input)
      // A cloud-init file embeds other files, so no other format should read it directly.
      formats = result.isRecognized ? [] : formats.filter { $0 != CloudInitFormat.self }
    }
    if let texts = TerraformScripts.read(input) {
      result = texts
      formats.removeAll { $0 == CommandLineFormat.self }
    }
    for format in formats {
      // A documentation page is read only through its code blocks.
      if input.isPage, format != CommandLineFormat.self { continue }
      result.merge(format.read(input))
      if result.exceedsLimit { return result }
      if let rejection = MachineLimit.rejection(of: result.parts) { return rejection }
    }
    for index in result.parts.indices {
      ConfigurationVersions.mark(filesOf: &result.parts[index], besides: input)
      result.parts[index].markKubelet(besides: input)
    }
    cutShort(&result, input)
    result.readTypedAddresses(of: input.file)
    result.problems += FlagListLimit.problems(in: result.parts)
    result.problems += result.invalidAddresses(in: input.file.id)
    let misspelt = KindSpelling.problems(in: input)
    result.problems += misspelt.filter { !result.problems.contains($0) }
    if result.isRecognized, result.problems.isEmpty, input.outline.contains(where: \.isCut) {
      let place = input.documents.documents.first?.root["apiVersion"]?.valueSpan
      result.problems.append(
        InputProblem("this list has no `kind` and appears to be truncated", place))
    }
    result.isRecognized = result.isRecognized || !misspelt.isEmpty
    return result
  }

  /// Marks the fragments of a truncated document, and those linked to others, as incomplete.
  private static func cutShort(_ result: inout ReadResult, _ input: FormatInput) {
    guard !result.problems.isEmpty, input.documents.isCut,
      let fault = input.documents.problems.last, result.problems.contains(fault),
      let last = input.documents.documents.last?.root.span
    else { return }
    result.parts = result.parts.map { part in
      let isTied = !part.identities.isEmpty || !part.refersTo.isEmpty
      return part.anchor.start >= last.start || isTied ? part.cutShort : part
    }
  }
}
