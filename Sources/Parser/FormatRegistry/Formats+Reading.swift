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
    if input.isSpreadsheet, !input.isNamed { return skipSpreadsheet(input.file) }
    guard input.isNamed || input.hasSignature else {
      // A lookalike character may be the reason why no signature matches.
      return input.isPage ? ReadResult() : LookalikeCharacters.explain(ReadResult(), of: input)
    }
    if ScriptLimit.isExceeded(by: input) { return ScriptLimit.rejection(of: input.file) }

    return readOneSideOfConflict(input)
      ?? ClaimResolver(input, formats: readFixedSchemas(input)).result
  }

  /// Reports a merge conflict in a file that would otherwise be recognized.
  private static func readOneSideOfConflict(_ input: FormatInput) -> ReadResult? {
    guard !input.isPage, let conflict = MergeConflict(in: input.file) else { return nil }

    let side = input.with(conflict.oneSide)
    var result = ClaimResolver(side, formats: readFixedSchemas(side)).result
    result.problems = [conflict.problem]
    return result.isRecognized ? result : nil
  }

  /// Reports a scanned spreadsheet as not checked, because it may be a draft or list several clusters.
  private static func skipSpreadsheet(_ file: SourceFile) -> ReadResult {
    let outcome = DocumentOutcome(
      kind: .notChecked(step: "pass it by name"), evidence: "it lists control-plane machines",
      span: file.span)
    var result = ReadResult()
    result.outcomes = [outcome]
    return result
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
    guard result.isRecognized, !result.exceedsLimit else { return }
    let hasShebang = input.file.bytes.starts(with: "#!".utf8)
    guard !hasShebang, input.contains("```") else { return }

    for block in PastedText.texts(of: input.file) {
      // A block is padded with whitespace, so that it keeps its offsets in the file.
      let range = (block.file.bytes.firstIndex { $0 > 0x20 } ?? 0)..<block.file.bytes.count
      let isAlreadyRead = result.parts.contains { range.contains(Int($0.anchor.start)) }
      if isAlreadyRead { continue }

      let found = readWholeFile(input.with(block.file, printedBy: block.command))
      if found.problems.isEmpty { result.parts += found.parts.filter { $0.isLive || $0.isWhole } }
    }
  }

  /// Reads a text as it is, with every format that detects it.
  static func readWholeFile(_ input: FormatInput) -> ReadResult {
    // A documentation page is read only through its code blocks.
    var formats =
      input.isPage
      ? detected(in: input, among: all.filter { $0.format == CommandLineFormat.self })
      : detected(in: input)
    var result = readEmbeddedFiles(input, remainingFormats: &formats)

    for format in formats {
      result.merge(format.read(input))
      if result.exceedsLimit { return result }
      if let rejection = MachineLimit.rejection(of: result.parts) { return rejection }
    }

    result.markUnfamiliarSettings()
    for index in result.parts.indices {
      ConfigurationVersions.mark(filesOf: &result.parts[index], besides: input)
      result.parts[index].markKubelet(besides: input)
    }
    markTruncatedFragments(in: &result, of: input)
    result.readTypedAddresses(of: input.file)
    addCommonProblems(to: &result, of: input)
    return result
  }

  /// Reads the files and scripts that cloud-init or Terraform embeds, and removes the formats that
  /// would read them a second time.
  private static func readEmbeddedFiles(
    _ input: FormatInput, remainingFormats formats: inout [any Format.Type]
  ) -> ReadResult {
    var result = ReadResult()
    if formats.contains(where: { $0 == CloudInitFormat.self }) {
      result = CloudInitFormat.read(input)
      formats = result.isRecognized ? [] : formats.filter { $0 != CloudInitFormat.self }
    }
    if let scripts = TerraformScripts.read(input) {
      result = scripts
      formats.removeAll { $0 == CommandLineFormat.self }
    }
    return result
  }

  /// Adds the problems that are not specific to one format.
  private static func addCommonProblems(to result: inout ReadResult, of input: FormatInput) {
    result.problems += FlagListLimit.problems(in: result.parts)
    result.problems += result.invalidAddresses(in: input.file.id)

    let misspelledKinds = KindSpelling.problems(in: input)
    result.problems += misspelledKinds.filter { !result.problems.contains($0) }
    if !misspelledKinds.isEmpty { result.isRecognized = true }

    // kubectl prints the `kind` of a list last.
    if result.isRecognized, result.problems.isEmpty, input.outline.contains(where: \.isCut) {
      let place = input.documents.documents.first?.root["apiVersion"]?.valueSpan
      result.problems.append(
        InputProblem("this list has no `kind` and appears to be truncated", place))
    }
  }

  /// Marks the fragments of a truncated document, and those linked to others, as incomplete.
  private static func markTruncatedFragments(in result: inout ReadResult, of input: FormatInput) {
    guard !result.problems.isEmpty, input.documents.isCut else { return }
    guard let syntaxError = input.documents.problems.last, result.problems.contains(syntaxError),
      let lastDocument = input.documents.documents.last?.root.span
    else { return }

    result.parts = result.parts.map { part in
      let isInLastDocument = part.anchor.start >= lastDocument.start
      let isLinked = !part.identities.isEmpty || !part.refersTo.isEmpty
      return isInLastDocument || isLinked ? part.cutShort : part
    }
  }
}
