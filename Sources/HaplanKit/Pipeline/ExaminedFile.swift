internal import ClusterAssembly
internal import ClusterModel
internal import Discovery
internal import FormatRegistry
internal import FormatSupport
internal import ProvisioningFormats
internal import Settings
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
  /// Whether the file is the top-level README, or the scan has found nothing better.
  private let isFront: Bool
  /// Whether an entry under `clusters` covers the file.
  private let isDeclared: Bool
  private let groups: DeclaredGroups?
  /// The reason why the file is not text, if it is not.
  private(set) lazy var unreadableProblem = FileReading.unreadableProblem(file)
  private lazy var content = read()

  init(
    _ listed: InputList.Input, isStrict: Bool, isFront: Bool, use: Declarations.Use?,
    groups: DeclaredGroups?, companions: any Companions
  ) {
    file = listed.file
    self.isFront = isFront
    self.groups = groups
    isDeclared = use != nil
    isNamed = listed.origin == .named || isStrict
    root = use?.isListed == true ? nil : listed.origin.root.map { use?.directory ?? $0 }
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
    root != nil && !isNamed && result.template == nil && !result.isOwnFormat
      && BlankForm.matches(input.file, result.problems)
  }

  private func read() -> (result: ReadResult, isEncrypted: Bool) {
    var result =
      groups.map { AnsibleInventoryFormat.read(input, groups: $0) } ?? Formats.read(input)
    if input.isPage, isFront || root == nil {
      result = Self.readPage(input, result, isFront: isFront)
    }
    result.checkMachineNames()
    if !input.isPage { result.markGeneratedPlaceholders(in: file) }
    // YAML and JSON parsers reject invalid UTF-8, but line-based programs accept it in comments.
    if result.isRecognized || !result.problems.isEmpty,
      let wrong = FileReading.encodingProblem(in: file),
      !result.problems.isEmpty || input.outline.hasObjects && Formats.isCertain(input)
    {
      result.problems = [wrong]
    }
    let encrypted = encryptedLocation(result)
    if let encrypted {
      result.template = InputProblem("this file is encrypted; decrypt it first", encrypted)
    }
    if result.isRecognized, !isNamed, result.template == nil {
      result.template = Self.template(
        input, result, blankCount: isFront || isDeclared ? nil : result.blankCount)
    }
    return (result, encrypted != nil)
  }

  /// Adds the facts of a documentation page to `result`. `isFront` marks the top-level README.
  private static func readPage(_ input: FormatInput, _ result: ReadResult, isFront: Bool)
    -> ReadResult
  {
    var page = Formats.readPage(input, result)
    guard isFront else { return page }
    // Commands alone are only a how-to, and an outage shown in a README may be long over.
    page.parts.removeAll { part in
      let isHowTo = !result.isRecognized && !part.isLive && !part.isWhole
      return isHowTo || part.nodes.contains { Placeholder.isUnknown($0.name) }
    }
    for index in page.parts.indices { page.parts[index].stated.outages = nil }
    return page
  }

  /// Returns the location at which sops encryption kept the file from being read, if any.
  private func encryptedLocation(_ result: ReadResult) -> Span? {
    guard result.isRecognized, input.contains("ENC[AES256_GCM") else { return nil }
    if result.parts.isEmpty { return file.span.emptyStart }
    return result.problems.compactMap(\.span).first { Self.isEncrypted($0, in: file) }
  }

  /// Whether the file is saved output of `haplan check`, whose excerpts are not config.
  var isSavedReport: Bool {
    ["error[", "warning[", "note["].contains { file.bytes.starts(with: $0.utf8) }
      && ByteSearch.contains(" --> ", in: file.bytes)
  }

  /// Returns whether the line at a location has a value that sops encrypted.
  private static func isEncrypted(_ place: Span, in file: SourceFile) -> Bool {
    let line = Array(file.bytes[file.line(at: Int(place.start))])
    return ByteSearch.contains("ENC[AES256_GCM", in: line)
  }

  /// Returns a problem if a scanned file is a template, based on its path, on a syntax error at a
  /// template expression, or on a `blankCount`.
  private static func template(_ input: FormatInput, _ result: ReadResult, blankCount: Span?)
    -> InputProblem?
  {
    let isInTemplates = PathClassifier.isInTemplateDirectory(input.file.path)
    let place =
      TemplateScan.isName(input.file.name) || isInHelmChart(input)
        || isInTemplates && (!result.problems.isEmpty || input.contains("{{"))
      ? input.file.span.emptyStart
      : result.problems.compactMap(\.span).compactMap {
        TemplateScan.line(of: $0, in: input.file)
      }.first
    return (place ?? blankCount).map {
      InputProblem("this file is a template; render it first", $0)
    }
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
