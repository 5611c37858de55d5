internal import ClusterAssembly
internal import FormatRegistry
internal import FormatSupport
internal import Syntax

/// What becomes of an input file, with the reason that the user is given.
enum FileDecision {
  /// The use of a file that the formats have seen.
  enum Use {
    case read
    /// The file cannot be read as it is, and this is its only problem.
    case rejected(InputProblem)
    case skipped(AssemblyRule)
    /// The file is an error message, and the problem leads to the next command.
    case pastedError(InputProblem)
    case unsupported
    case unrelated
  }

  case ignored
  case unreadable(InputProblem)
  /// The file is not parsed. With a reason, it is listed under `Not checked`.
  case notEvaluated(reason: String?)
  case parsed(Use)
}

/// The rules that decide what becomes of an input file.
enum FileRules {
  /// A rule returns `nil` if it does not apply.
  typealias Rule = @Sendable (ExaminedFile) -> FileDecision?

  /// The first rule that applies decides. Those that need no parsing come first.
  static let all: [Rule] = [
    unreadableConfig, binaryFile, savedReport, dashboard, vagrantfile,
    namedTemplate, scannedTemplate, recognizedFormat, pastedError, namedFile,
  ]

  static func decision(for file: ExaminedFile) -> FileDecision {
    all.firstResult { $0(file) } ?? .parsed(.unrelated)
  }

  /// A few invalid bytes must not hide a file that was named, or that is clearly config.
  private static func unreadableConfig(_ file: ExaminedFile) -> FileDecision? {
    guard let problem = file.unreadableProblem,
      file.isNamed || Formats.isCertain(FormatInput(file.file))
    else { return nil }
    return .unreadable(problem)
  }

  /// Every repository has files that are not text.
  private static func binaryFile(_ file: ExaminedFile) -> FileDecision? {
    file.unreadableProblem == nil ? nil : .ignored
  }

  /// The excerpts in a saved report of `haplan check` would be read as a second cluster.
  private static func savedReport(_ file: ExaminedFile) -> FileDecision? {
    !file.isNamed && file.isSavedReport ? .ignored : nil
  }

  /// A Grafana dashboard names the components that it graphs, and configures none.
  private static func dashboard(_ file: ExaminedFile) -> FileDecision? {
    guard !file.isNamed, file.input.looksLikeJSON else { return nil }
    return file.input.outline.contains { $0.has("panels") && $0.has("schemaVersion") }
      ? .ignored : nil
  }

  /// A Vagrantfile is a Ruby program, so its commands and counts cannot be trusted.
  private static func vagrantfile(_ file: ExaminedFile) -> FileDecision? {
    guard !file.isNamed, file.file.name == "Vagrantfile" else { return nil }
    return .notEvaluated(reason: UnsupportedConfig.reason(for: file.input))
  }

  /// Any other problem may disappear once the file is rendered or decrypted.
  private static func namedTemplate(_ file: ExaminedFile) -> FileDecision? {
    file.isNamed ? file.result.template.map { .parsed(.rejected($0)) } : nil
  }

  /// Templates and encrypted files are normal in a repository, so a scan only lists them.
  private static func scannedTemplate(_ file: ExaminedFile) -> FileDecision? {
    file.result.template.map { _ in .parsed(.skipped(file.isEncrypted ? .encrypted : .template)) }
  }

  /// A format has claimed the file, so its problems count too.
  private static func recognizedFormat(_ file: ExaminedFile) -> FileDecision? {
    guard file.result.isRecognized else { return nil }
    let isOnlyBroken =
      file.result.parts.isEmpty && !file.result.problems.isEmpty
      && file.input.file.knownError() != nil
    return (isOnlyBroken ? pastedError(file) : nil) ?? .parsed(.read)
  }

  /// An error message is not broken YAML.
  private static func pastedError(_ file: ExaminedFile) -> FileDecision? {
    guard file.isNamed else { return nil }
    return FileReading.problemOfPastedError(file.input).map { .parsed(.pastedError($0)) }
  }

  /// The user expects a named file to be checked, so it must not pass in silence.
  private static func namedFile(_ file: ExaminedFile) -> FileDecision? {
    file.isNamed ? .parsed(.unsupported) : nil
  }
}
