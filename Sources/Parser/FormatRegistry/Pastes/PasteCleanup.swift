internal import FormatSupport
internal import ProvisioningFormats
internal import Syntax

/// Reads a file that may have been pasted, piped or templated. Every step keeps the byte offsets, so
/// findings still point into the user's file.
enum PasteCleanup {
  /// The steps that remove what no format can read, in order. Each returns `nil` if it has nothing to do.
  private static let rewrites: [@Sendable (FormatInput) -> SourceFile?] = [
    { PastedText.newSideOfDiff($0.file) },
    { LookalikeCharacters.removingByteOrderMarks($0.file) },
    PlaceholderWords.joined,
    { OutputCleaner.withoutSopsMetadata($0.file) },
    TerraformScripts.maskingTemplateExpressions,
  ]

  /// The alternatives to reading a text as a whole, best first. Each returns `nil` unless it does
  /// better than `whole`.
  private static let alternatives: [@Sendable (FormatInput, _ whole: ReadResult) -> ReadResult?] = [
    readWithoutFrame, readConcatenatedObjects, readPasteIfInvalid,
  ]

  /// The most layers of line prefixes, quoting and escape sequences that are removed from output.
  private static let maxLayers = 4
  private static let maxObjects = 64

  static func read(_ input: FormatInput) -> ReadResult {
    let (text, whole) = readRewritten(input)
    if whole.exceedsLimit { return whole }
    if input.isPage { return readConcatenatedObjects(text, whole: whole) ?? whole }
    // A manifest of an unrelated kind is not a paste.
    if !input.isPassedExplicitly, !whole.isRecognized, text.outline.isManifest { return whole }
    // Nor is JSON that no format knows.
    let isSkippable = input.usesShortcuts && !input.isPassedExplicitly && !whole.isRecognized
    if isSkippable, text.fileExtension == "json", text.looksLikeJSON { return whole }
    // Neither is a file with nothing but valid specs.
    if text.hasOnlySpecs, whole.isValid, LookalikeCharacters.indentation(in: text.file) == nil {
      return whole
    }
    var layers = [(text: text, whole: whole)]
    while layers.count <= maxLayers, let (text, whole) = layers.last, !whole.exceedsLimit,
      let cleaned = OutputCleaner.of(text.file, insteadOf: whole)
    {
      layers.append(readRewritten(text.with(cleaned)))
    }
    // Cleaning would damage a config file, so only the output of a running cluster counts.
    return layers.dropFirst().reversed().lazy.map(best).first(where: \.isLiveOutput)
      ?? best(text, whole)
  }

  private static func readRewritten(_ input: FormatInput) -> (text: FormatInput, whole: ReadResult)
  {
    let text = rewrites.reduce(input) { text, rewrite in rewrite(text).map { text.with($0) } ?? text
    }
    return (text, Formats.readWholeFile(text))
  }

  /// Returns the result of the first alternative that applies, or else `whole` with any lookalike
  /// character explained.
  private static func best(_ text: FormatInput, _ whole: ReadResult) -> ReadResult {
    if whole.exceedsLimit { return whole }
    for alternative in alternatives { if let result = alternative(text, whole) { return result } }
    guard whole.isValid || whole.template != nil else {
      return LookalikeCharacters.explain(whole, of: text)
    }
    var result = whole
    if result.isRecognized, let problem = LookalikeCharacters.indentation(in: text.file) {
      result.problems.append(problem)
    }
    return result
  }

  /// Reads the quoted part of an email, or a text without its title and signature.
  private static func readWithoutFrame(_ input: FormatInput, whole: ReadResult) -> ReadResult? {
    guard
      let file = PastedText.quotedEmailText(in: input.file, isAll: false)
        ?? PastedText.removingTitleAndTrailer(input.file)
    else { return nil }
    let text = input.with(file)
    let plain = Formats.readWholeFile(text)
    let result = plain.isValid ? plain : readPastedTexts(text, whole: plain)
    return result?.isValid == true ? result : nil
  }

  /// Reads the concatenated output of several `kubectl get -o yaml` commands.
  private static func readConcatenatedObjects(_ input: FormatInput, whole: ReadResult)
    -> ReadResult?
  {
    guard !whole.problems.isEmpty else { return nil }
    let starts = input.file.lines.filter {
      input.file.bytes[$0].starts(with: "apiVersion: v1".utf8)
    }.map(\.lowerBound)
    guard (2...maxObjects).contains(starts.count), starts[0] == input.file.byteOrderMarkLength,
      !input.contains("\n---")
    else { return nil }
    var result = ReadResult()
    for (start, end) in zip(starts, starts.dropFirst() + [input.file.bytes.count]) {
      result.merge(Formats.readWholeFile(input.with(input.file.excerpt(start..<end))))
    }
    return result.isLiveOutput ? result : nil
  }

  private static func readPasteIfInvalid(_ input: FormatInput, whole: ReadResult) -> ReadResult? {
    whole.isValid || whole.template != nil ? nil : readPastedTexts(input, whole: whole)
  }

  /// Reads the texts between the prompts, fences and titles of a paste. `whole` is the result of reading
  /// the file in one piece. Returns `nil` if the file is not a paste, or if splitting it is no better.
  static func readPastedTexts(_ input: FormatInput, whole: ReadResult) -> ReadResult? {
    // Remove an email's `> ` quoting, one layer per reply, until the text is valid or has none left.
    var input = input
    for _ in 0..<maxLayers {
      guard mayBeReadablePaste(input) else { return nil }
      guard let unquoted = PastedText.quotedEmailText(in: input.file) else { break }

      input = input.with(unquoted)
      let result = Formats.readWholeFile(input)
      if result.isValid { return result }
    }

    if isOrdinaryDataFile(input) { return nil }
    guard let result = splitAndRead(input, whole: whole), result.isRecognized else { return nil }

    let isBetter = result.problems.count < whole.problems.count || !whole.isRecognized
    return isBetter ? result : nil
  }

  /// The extensions of source code, of diagrams and of encrypted files.
  private static let extensionsWithoutPastes: Set = [
    "tf", "toml", "mermaid", "excalidraw", "drawio", "age", "asc",
  ]

  /// Rules out a script, whose commands only resemble a terminal session, a scanned template, dotfile or source
  /// file, and text that no format can read.
  private static func mayBeReadablePaste(_ input: FormatInput) -> Bool {
    let isScript = input.file.bytes.starts(with: "#!".utf8) || input.isShellScript
    let isSource =
      TemplateScan.isName(input.file.name) || input.file.name.hasPrefix(".")
      || extensionsWithoutPastes.contains(input.fileExtension)
    let isSkipped = isSource && input.usesShortcuts && !input.isPassedExplicitly
    return !isScript && !isSkipped && input.mayMatchAnyFormat
  }

  /// Returns whether a YAML or JSON file is evidently not a paste, which saves the slow search for
  /// prompts and titles.
  private static func isOrdinaryDataFile(_ input: FormatInput) -> Bool {
    guard input.hasYAMLOrJSONExtension else { return false }

    // A well-formed file passed on the command line is a paste only if other text surrounds a document.
    if input.isPassedExplicitly {
      return isWellFormed(input.documents) && PastedDocument.ranges(in: input.file).isEmpty
    }
    let isTemplate = input.controlFlow != nil
    return isTemplate || isWellFormed(input.documents)
  }

  /// Reads each text of a paste, and merges the results. If no prompt, fence or title divides the
  /// file, looks for a document amid other text instead.
  private static func splitAndRead(_ input: FormatInput, whole: ReadResult) -> ReadResult? {
    var texts = PastedText.texts(of: input.file)
    // A documentation page without code blocks is read as one text if it has a table.
    if texts.isEmpty, input.isPage, let page = PastedText.page(input.file) {
      texts = [(file: page, command: nil)]
    }

    if texts.isEmpty {
      let isAlreadyRead = whole.isRecognized && isWellFormed(input.documents)
      return isAlreadyRead ? nil : readDocument(in: input)
    }
    // In a well-formed file, a line that resembles a prompt or a title is part of the data.
    if isWellFormed(input.documents) { return nil }

    var result = ReadResult()
    for text in texts {
      let part = readOneText(input.with(text.file, printedBy: text.command))
      if part.isRecognized { result.merge(part) }
    }
    return result
  }

  /// Reads one text of a paste as a whole, as a document within other text, or else as a description.
  private static func readOneText(_ text: FormatInput) -> ReadResult {
    var result = Formats.readWholeFile(text)
    if !result.isValid, let document = readDocument(in: text) { result = document }
    return result.isRecognized ? result : readDescription(in: text)
  }

  /// Reads a code block or a command's output as a free-form cluster description.
  private static func readDescription(in input: FormatInput) -> ReadResult {
    // `ClaimResolver` looks for descriptions in files with a YAML or JSON extension.
    let file = SourceFile(
      id: input.file.id, path: input.file.path + ".yaml", bytes: input.file.bytes)
    return ClaimResolver(input.with(file), formats: ReadResult()).result
  }

  /// Reads a well-formed document that is surrounded by other text, if there is one.
  private static func readDocument(in input: FormatInput) -> ReadResult? {
    PastedDocument.ranges(in: input.file).firstResult { range in
      let excerpt = input.file.excerpt(range)
      let dedented = excerpt.withoutIndentation
      let text = input.with(dedented ?? excerpt)
      let result = Formats.readWholeFile(text)

      // An indented code block need not be YAML or JSON, as long as it reads without problems.
      let isValidCodeBlock = dedented != nil && result.problems.isEmpty
      let isComplete = isWellFormed(text.documents) || isValidCodeBlock
      return result.isRecognized && isComplete ? result : nil
    }
  }

  /// Whether the text parses cleanly into mappings or playbooks, which rules out a paste.
  private static func isWellFormed(_ documents: ParsedDocuments) -> Bool {
    documents.problems.isEmpty && !documents.documents.isEmpty
      && documents.documents.allSatisfy { $0.root.kind == .mapping || $0.root.isPlaybook }
  }
}

extension FormatInput {
  fileprivate var mayMatchAnyFormat: Bool { hasSignature }
  fileprivate var hasYAMLOrJSONExtension: Bool { isData }
  fileprivate var isPassedExplicitly: Bool { isNamed }
}

extension DataNode {
  /// Whether it is a list of mappings, as Ansible's plays and tasks are.
  fileprivate var isPlaybook: Bool {
    kind == .sequence && !children.isEmpty && children.allSatisfy { $0.kind == .mapping }
  }
}
