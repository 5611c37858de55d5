internal import ClusterAssembly
internal import ClusterModel
internal import FormatRegistry
internal import FormatSupport
internal import InputLoading
internal import ProjectConfig
internal import ProvisioningFormats
internal import Syntax

/// The facts about one input from which `FileRules` decides. Each is found when a rule first asks for it,
/// so a file that an early rule settles is never parsed.
final class ExaminedFile {
  let input: FormatInput
  /// The file as it is written, with its comments.
  let file: SourceFile
  /// Whether the user passed the file by name, or `--strict` treats it so.
  let isNamed: Bool
  /// The scanned directory; `nil` if the file was passed by name or is listed under `clusters`.
  let root: String?
  /// Whether to take facts from a page or a template, because the scan has found nothing better.
  private let isFallback: Bool
  /// Whether an entry under `clusters` covers the file.
  private let isDeclared: Bool
  private let groups: DeclaredGroups?
  /// The reason why the file is not text, if it is not.
  private(set) lazy var unreadableProblem = FileReading.unreadableProblem(file)
  private lazy var content = read()

  /// Prepares to examine an input, without parsing it yet.
  ///
  /// - Parameters:
  ///   - use: How the entries under `clusters` in `.haplan.yaml` use the file, if any does.
  ///   - groups: The groups to read, if the file is the Ansible inventory of a declared cluster.
  init(
    _ listed: InputList.Input, isStrict: Bool, isFallback: Bool, use: Declarations.Use?,
    groups: DeclaredGroups?, companions: any Companions
  ) {
    file = listed.file
    self.isFallback = isFallback
    self.groups = groups
    isDeclared = use != nil
    isNamed = listed.origin == .named || isStrict

    if let scannedDirectory = listed.origin.root, use?.isListed != true {
      // The root decides which part of the path can mark the file as an example. A directory that is
      // listed under `clusters` is the user's own choice, so only the path below it counts.
      root = use?.directory ?? scannedDirectory
    } else {
      root = nil
    }

    input = FormatInput(listed.file, companions: companions)
    input.isNamed = root == nil
    input.domainKeys = listed.configuration?.domains ?? [:]
  }

  /// The result of the formats. Its `template` is set for an encrypted file too.
  var result: ReadResult { content.result }

  /// Whether sops encryption kept the file from being read.
  var isEncrypted: Bool { content.isEncrypted }

  /// Whether a scanned file is a form to fill in. It is an example, but its problems stand if nothing
  /// else describes a cluster. A faulty spec is never one, because its cluster would go unchecked.
  var isBlankForm: Bool {
    let isScanned = root != nil && !isNamed
    guard isScanned, result.template == nil, !result.isOwnFormat else { return false }
    return BlankForm.matches(input.file, problems: result.problems) && !isGarbled
  }

  /// Whether the encoding or the line endings affect more than the comments.
  private var isGarbled: Bool {
    file.endsLinesInCR || input.file.encodingProblem != nil
  }

  /// Parses the file, and marks the result if the file is misencoded, encrypted or a template.
  private func read() -> (result: ReadResult, isEncrypted: Bool) {
    var result = readWithFormats()
    // Names end up in runbooks, so they lose any credentials and may not have control characters.
    result.checkMachineNames()
    // A documentation page may quote the `# replace:` comments of haplan without meaning them.
    if !input.isPage { result.markGeneratedPlaceholders(in: file) }
    // A wrong encoding probably causes the other problems, so it is the only one to report.
    if let problem = relevantEncodingProblem(given: result) {
      result.problems = [problem]
      // A garbled name could pass for another machine or zone.
      if isGarbled { result.parts = [] }
    }

    // Like a template, an encrypted file needs another step before any component can read it.
    let encryptedSpan = encryptedLocation(result)
    if let encryptedSpan {
      result.template = InputProblem("this file is encrypted; decrypt it first", encryptedSpan)
    }

    // The remaining signs of a template are guesses, so they do not apply to a file that the user named.
    if result.isRecognized, !isNamed, result.template == nil,
      let templateSpan = templateLocation(result)
    {
      result.template = InputProblem("this file is a template; render it first", templateSpan)
    }
    return (result, isEncrypted: encryptedSpan != nil)
  }

  /// Returns the facts and the problems that the formats find in the file.
  private func readWithFormats() -> ReadResult {
    let result =
      if let groups {
        AnsibleInventoryFormat.read(input, groups: groups)
      } else {
        Formats.read(input)
      }

    // A documentation page is read in full only if the user chose it, or there is nothing better.
    let isChosenByUser = root == nil
    guard input.isPage, isFallback || isChosenByUser else { return result }
    return Self.readPage(input, addingTo: result, isFallback: isFallback)
  }

  /// Returns the problem with the file's encoding, if it affects a name or a value, would keep a component
  /// from reading the file, or may explain the problems in `result`.
  private func relevantEncodingProblem(given result: ReadResult) -> InputProblem? {
    let hasProblems = !result.problems.isEmpty
    // A table of servers checks the values that it uses, and no component reads it.
    let isServerTable =
      result.parts.isEmpty
      ? input.isSpreadsheet : result.parts.allSatisfy { $0.stated.serverTable != nil }
    guard result.isRecognized || hasProblems, !isServerTable, let problem = file.encodingProblem
    else { return nil }
    if hasProblems || file.endsLinesInCR { return problem }

    // YAML and JSON parsers reject invalid UTF-8, but line-based programs accept it in comments.
    let isYAMLOrJSONConfig = input.outline.hasObjects && Formats.isCertain(input)
    if isYAMLOrJSONConfig { return problem }

    // Most of a page or a script is prose, which no result depends on.
    return input.isPage || input.looksLikeScript ? nil : input.file.encodingProblem
  }

  /// Returns `result` with the facts of a documentation page. If the page is only a fallback, the
  /// doubtful facts are left out.
  private static func readPage(_ input: FormatInput, addingTo result: ReadResult, isFallback: Bool)
    -> ReadResult
  {
    var page = Formats.readPage(input, result)
    guard isFallback else { return page }

    // Commands alone are only a how-to, unlike output of a running cluster or a whole cluster's config.
    // A node that is named by a placeholder does not exist.
    page.parts.removeAll { part in
      let isHowTo = !result.isRecognized && !part.isLive && !part.isWhole
      return isHowTo || part.nodes.contains { Placeholder.isUnknown($0.name) }
    }
    // An outage shown in a README may be long over.
    for index in page.parts.indices { page.parts[index].stated.outages = nil }
    return page
  }

  /// Returns the location at which sops encryption kept the file from being read, if any.
  private func encryptedLocation(_ result: ReadResult) -> Span? {
    guard result.isRecognized, input.contains("ENC[AES256_GCM") else { return nil }
    let yieldsNoFacts = result.parts.isEmpty
    if yieldsNoFacts { return file.span.emptyStart }

    // A partly encrypted file is usable, unless a format has a problem with an encrypted value.
    return result.problems.compactMap(\.span).first { Self.isEncrypted($0, in: file) }
  }

  /// Whether the file is saved output of `haplan check`, whose excerpts are not config.
  var isSavedReport: Bool {
    let startsWithFinding = ["error[", "warning[", "note["].contains { severity in
      file.bytes.starts(with: severity.utf8)
    }
    // The arrow introduces the location of a finding.
    return startsWithFinding && ByteSearch.contains(" --> ", in: file.bytes)
  }

  /// Returns whether the line at a location has a value that sops encrypted.
  private static func isEncrypted(_ place: Span, in file: SourceFile) -> Bool {
    let line = Array(file.bytes[file.line(at: Int(place.start))])
    return ByteSearch.contains("ENC[AES256_GCM", in: line)
  }

  /// Returns the location that shows a scanned file to be a template, or `nil` if it is not one.
  private func templateLocation(_ result: ReadResult) -> Span? {
    let wholeFile = input.file.span.emptyStart
    if TemplateScan.isName(input.file.name) || Self.isInHelmChart(input) { return wholeFile }

    // Any other template directory may hold plain config too, so the content has to confirm it.
    if PathClassifier.isInTemplateDirectory(input.file.path),
      !result.problems.isEmpty || input.contains("{{")
    {
      return wholeFile
    }

    // A problem on a line with a template expression is presumably caused by that expression.
    for problemSpan in result.problems.compactMap(\.span) {
      if let line = TemplateScan.line(of: problemSpan, in: input.file) { return line }
    }

    // Placeholders for both the cluster's name and its node count also show a template. Such a file
    // can still be read, so it is used if there is nothing better or `clusters` lists it.
    let nodeCountPlaceholder = result.blankCount
    return isFallback || isDeclared ? nil : nodeCountPlaceholder
  }

  /// Returns whether a file is in the `templates` directory of a Helm chart, where every file is a
  /// template.
  private static func isInHelmChart(_ input: FormatInput) -> Bool {
    let directories = PathName.ancestorDirectories(
      from: PathName.directory(of: input.file.path) ?? ".")
    guard let directory = directories.first(where: { PathName.base($0) == "templates" }) else {
      return false
    }
    let chart = PathName.directory(of: directory) ?? "."
    return input.companionNames(inDirectory: chart).files.contains("Chart.yaml")
  }
}

extension Span {
  /// The empty span at the start of this one.
  var emptyStart: Span { Span(file, Int(start), Int(start)) }
}
