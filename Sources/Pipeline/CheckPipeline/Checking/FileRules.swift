internal import ClusterAssembly
internal import FormatRegistry
internal import FormatSupport
internal import InputLoading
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
    program, unreadableConfig, binaryFile, savedReport, dashboard,
    namedTemplate, scannedTemplate, recognizedFormat, pastedError, namedFile,
  ]

  /// Returns the decision of the first rule that applies. If none does, the file is unrelated.
  static func decision(for file: ExaminedFile) -> FileDecision {
    for rule in all {
      if let decision = rule(file) { return decision }
    }
    return .parsed(.unrelated)
  }

  /// Takes no facts from a program in a scan, such as a Vagrantfile, because its commands and counts cannot be
  /// trusted. It is still searched for deciding settings.
  private static func program(_ file: ExaminedFile) -> FileDecision? {
    // `--strict` requires a Vagrantfile to be readable, because it may create the machines.
    let isScanned = file.file.name == "Vagrantfile" ? !file.isNamed : file.root != nil
    guard isScanned, SourceCodeDetector.isProgram(file.file.name) else { return nil }
    return .notEvaluated(reason: UnsupportedConfig.reason(for: file.input))
  }

  /// Reports an unreadable file that was named or is clearly config, so that a few invalid bytes
  /// cannot hide it.
  private static func unreadableConfig(_ file: ExaminedFile) -> FileDecision? {
    guard let problem = file.unreadableProblem else { return nil }
    let mustBeReadable = file.isNamed || Formats.isCertain(FormatInput(file.file))
    return mustBeReadable ? .unreadable(problem) : nil
  }

  /// Ignores any other unreadable file, because every repository has files that are not text.
  private static func binaryFile(_ file: ExaminedFile) -> FileDecision? {
    file.unreadableProblem == nil ? nil : .ignored
  }

  /// Ignores a saved report of `haplan check` in a scan, because its excerpts would be read as a
  /// second cluster.
  private static func savedReport(_ file: ExaminedFile) -> FileDecision? {
    !file.isNamed && file.isSavedReport ? .ignored : nil
  }

  /// Ignores a Grafana dashboard in a scan. It names the components that it graphs, and configures none.
  private static func dashboard(_ file: ExaminedFile) -> FileDecision? {
    guard !file.isNamed, file.input.looksLikeJSON else { return nil }
    let isDashboard = file.input.outline.contains { $0.has("panels") && $0.has("schemaVersion") }
    return isDashboard ? .ignored : nil
  }

  /// Rejects a named template or encrypted file with that one problem, because any other may disappear
  /// once the file is rendered or decrypted.
  private static func namedTemplate(_ file: ExaminedFile) -> FileDecision? {
    guard file.isNamed, let templateProblem = file.result.template else { return nil }
    return .parsed(.rejected(templateProblem))
  }

  /// Skips a template or an encrypted file. Both are normal in a repository, so a scan only lists them.
  private static func scannedTemplate(_ file: ExaminedFile) -> FileDecision? {
    guard file.result.template != nil else { return nil }
    return .parsed(.skipped(file.isEncrypted ? .encrypted : .template))
  }

  /// Reads a file that a format has claimed, so that its problems count too.
  private static func recognizedFormat(_ file: ExaminedFile) -> FileDecision? {
    guard file.result.isRecognized else { return nil }

    // An error message can resemble config enough for a format to claim it, and then fail to parse.
    let hasOnlyProblems = file.result.parts.isEmpty && !file.result.problems.isEmpty
    if hasOnlyProblems, file.input.file.knownError() != nil, let decision = pastedError(file) {
      return decision
    }
    return .parsed(.read)
  }

  /// Explains a named file that holds an error message, instead of reporting it as broken YAML.
  private static func pastedError(_ file: ExaminedFile) -> FileDecision? {
    guard file.isNamed, let problem = FileReading.problemOfPastedError(file.input) else {
      return nil
    }
    return .parsed(.pastedError(problem))
  }

  /// Reports any remaining named file as unsupported, because the user expects it to be checked.
  private static func namedFile(_ file: ExaminedFile) -> FileDecision? {
    file.isNamed ? .parsed(.unsupported) : nil
  }
}
