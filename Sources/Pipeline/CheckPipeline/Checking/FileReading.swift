package import ClusterAssembly
package import ClusterModel
internal import ClusterStateFormats
internal import FormatRegistry
package import FormatSupport
internal import InputLoading
internal import InstallerFormats
internal import ProvisioningFormats
internal import SpecFormats
package import Syntax

/// The result of reading one input file.
package struct FileReading: Sendable {
  /// The outcome of reading a file.
  enum Status: Equatable {
    /// The file is not control-plane config, and need not be.
    case unrelated
    /// The user named the file, but it has no supported format.
    case unsupported(isWellFormed: Bool)
    /// The file has a supported format, although it may have problems.
    case read
    /// A scan skipped the file as a `template`, or because it is `encrypted`.
    case skipped(AssemblyRule)
  }

  package let file: SourceFile
  let origin: InputList.Origin
  package var documents: [Document] = []
  /// The documents of an unrendered template. They are used only if no other file has facts.
  var unrendered: [Document] = []
  var problems: [InputProblem] = []
  /// The notes about content that was skipped.
  var notes: [String] = []
  package var skipCause: ReadResult.SkipCause?
  /// The messages for standard error about slips that limit no result.
  var notices: [String] = []
  /// The addresses that kube-vip is told not to hold. Each is a problem only if a cluster needs it.
  var disabledVIPs: [DisabledVIP] = []
  /// The decisions about the documents that may describe a cluster.
  var outcomes: [DocumentOutcome] = []
  /// The reason why a scanned file that configures a control plane cannot be evaluated.
  package var unsupportedReason: String?
  /// Whether the file is a spec or a description.
  var isOwnFormat = false
  /// Whether the file is unsupported, and its problem says what to do next.
  var hasNextStep = false
  var status = Status.unrelated
  /// The limit that the file's path and content put on the authority of its facts.
  package var limit = Authority.observed
  package var backup: BackupMarker?
  /// The companion files that were read with this one.
  package var readWith: Set<FileID> = []
  /// The webhooks and related objects in the file. They count only once they are placed in a cluster.
  @CopyOnWrite var objects = ClusterObjects()
  var objectProblems: [InputProblem] = []
  /// The clients in the file. They count only once they are placed in a cluster.
  var clients: [APIClient] = []

  /// Whether the file counts as an input, because it was read, had problems, or was skipped.
  package var isRecognized: Bool { status != .unrelated }
  var isUnsupported: Bool { if case .unsupported = status { true } else { false } }
  /// The rule by which the file is skipped, if it is.
  package var skipRule: AssemblyRule? { if case .skipped(let rule) = status { rule } else { nil } }
  /// The `skipRule` as a word for reports.
  var skipReason: String? {
    guard let skipRule else { return nil }
    return skipRule == .template ? "templated" : skipRule.rawValue
  }

  /// The reason why a document that may describe a cluster was not checked, and how to resolve that.
  package var nearMiss: String? {
    if let unsupportedReason { return unsupportedReason }

    for outcome in outcomes {
      guard case .notChecked(let step) = outcome.kind else { continue }
      return
        "may describe a cluster; \(step) to check it, or list it under `exclude` in .haplan.yaml"
    }
    return nil
  }

  /// Whether the file counts as real config: it was not skipped, and it either contributes documents
  /// or is neither an example nor a backup.
  var isInUse: Bool {
    guard skipRule == nil else { return false }
    let isExampleOrBackup = limit <= .sample || backup != nil
    return !documents.isEmpty || !isExampleOrBackup
  }

  /// Whether the file may change a real cluster, unlike a sample, a backup or notes.
  package var mayBeDeployed: Bool {
    guard let root = origin.root else { return true }

    // A CI job is not a source of facts, but it may change a real cluster.
    let isIllustration =
      limit.isIllustration && !PathClassifier.isPipeline(file.path)
      || PathClassifier.isSample(file.path, below: root)
      || PathClassifier.isAmongNotes(file.path, below: root)
    return !isIllustration && backup == nil
  }

  /// Reads one input, and applies the decision of `FileRules` to it.
  ///
  /// - Parameters:
  ///   - isStrict: Whether a scanned file must be readable, as one that is passed by name must.
  ///   - isFallback: Whether to take facts from a page or a template, for lack of anything better.
  ///   - use: How the entries under `clusters` in `.haplan.yaml` use the file, if any does.
  ///   - groups: The groups to read, if the file is the Ansible inventory of a declared cluster.
  ///   - companions: The access to the files that this one refers to, such as group_vars.
  static func read(
    _ input: InputList.Input, isStrict: Bool, isFallback: Bool = false,
    use: Declarations.Use? = nil,
    groups: DeclaredGroups? = nil, companions: any Companions
  ) -> FileReading {
    let examined = ExaminedFile(
      input, isStrict: isStrict, isFallback: isFallback, use: use, groups: groups,
      companions: companions)
    var reading = FileReading(file: input.file, origin: input.origin, backup: input.copy)

    switch FileRules.decision(for: examined) {
    case .ignored: break
    case .unreadable(let problem):
      reading.problems = [problem]
      reading.status = .read
    case .notEvaluated(let reason):
      // An example is not worth listing under `Not checked`.
      if PathClassifier.isSample(input.file.path, below: examined.root ?? ".") {
        reading.limit = .sample
      }
      reading.unsupportedReason = reason
    case .parsed(let decision):
      reading.addContent(of: examined)
      reading.apply(decision, to: examined.input)
      reading.limitClients()
    }
    return reading
  }

  /// Adds the documents, problems, notes, objects and clients that the formats found in the file.
  private mutating func addContent(of examined: ExaminedFile) {
    let result = examined.result
    limit = Self.authorityLimit(of: examined.input, result: result, root: examined.root)
    if examined.isBlankForm { limit = min(limit, .sample) }
    documents = result.parts.map { makeDocument(from: $0, isTemplate: result.template != nil) }

    // A scanned file that no format recognizes may belong to any tool, so its problems do not count.
    if result.isRecognized || examined.isNamed {
      problems = result.problems
    } else {
      unsupportedReason = UnsupportedConfig.reason(for: examined.input)
    }
    // The reason already says what a format's note about the skipped file would.
    if unsupportedReason == nil {
      notes = result.notes
      skipCause = result.skipCause
    }
    notices = result.notices
    disabledVIPs = result.disabledVIPs
    outcomes = result.outcomes
    isOwnFormat = result.isOwnFormat
    readWith = examined.input.readWith

    // Webhooks and API clients can be in any file, whether or not a format recognizes it.
    let objectReader = ObjectReader(examined.input)
    objects = objectReader.objects
    objectProblems = objectReader.problems
    // In the config of a k3s or RKE2 server, a join address is a server's rather than an agent's.
    let isK3sConfig = result.parts.contains { $0.format == .k3s }
    clients = ClientReader.clients(in: examined.input, startsServer: isK3sConfig)

    let isScannedExample = limit == .sample && !examined.isNamed
    if isScannedExample { demotePlaceholderProblems() }
  }

  /// Returns a document for a fragment of this file, with no more authority than the file has.
  private func makeDocument(from part: ClusterFragment, isTemplate: Bool) -> Document {
    var part = isTemplate ? part.unrendered : part
    part.provenance.lower(to: isTemplate ? .template : limit)
    return Document(part, path: file.path, root: origin.root, file: file.id)
  }

  /// Sets the status and the problems that follow from the decision of `FileRules` about a parsed file.
  private mutating func apply(_ decision: FileDecision.Use, to input: FormatInput) {
    switch decision {
    case .unrelated: break
    case .read: status = .read
    case .rejected(let problem):
      status = .read
      problems = [problem]
    case .skipped(let rule):
      skip(because: rule)
    case .pastedError(let error):
      markUnsupported(withNextStep: error)
    case .unsupported where skipCause == .mergedInventory:
      // The file is part of an Ansible inventory directory, and is read only through its main file.
      markUnsupported(withNextStep: AnsibleInventoryFormat.problem(ofMergedFile: file))
    case .unsupported:
      markUnsupported(input)
    }
  }

  /// Skips a template or an encrypted file, which then has neither documents nor problems.
  private mutating func skip(because rule: AssemblyRule) {
    status = .skipped(rule)
    if rule == .encrypted {
      notes = []
      skipCause = nil
    } else {
      // A template's documents are still used if no other file has facts.
      unrendered = documents
    }
    documents = []
    problems = []
  }

  /// Marks the file as unsupported, with a single problem that says what to do next.
  private mutating func markUnsupported(withNextStep problem: InputProblem) {
    status = .unsupported(isWellFormed: true)
    hasNextStep = true
    problems = [problem]
  }

  /// Marks the file as unsupported, and adds the most specific problem that explains why.
  private mutating func markUnsupported(_ input: FormatInput) {
    if let problem = Self.problemOfUnsupported(input) {
      status = .unsupported(isWellFormed: false)
      problems.append(problem)
      return
    }

    // The file may be meant as a description of a cluster, in which case a hint says what it lacks.
    let hint = DescriptionFormat.nearMiss(in: input)
    status = .unsupported(isWellFormed: true)
    hasNextStep = hint != nil
    problems.append(
      hint ?? InputProblem("not a supported control-plane config format", file.span.emptyStart))
  }

  /// Reports a file that has too many API clients, at the client that exceeds the limit, and drops
  /// that client.
  private mutating func limitClients() {
    // The reader stops at one client over the limit, so only the last can be in excess.
    guard clients.count > ClientReader.maxClients, let excessClient = clients.popLast() else {
      return
    }

    let message = "more than \(ClientReader.maxClients) API clients; the rest were skipped"
    problems.append(InputProblem(message, excessClient.servers.first?.span))
    // Only the problems of a recognized file are reported.
    status = .read
  }

  /// Replaces the problems on lines with a placeholder by one note, because an example is meant to be
  /// filled in.
  private mutating func demotePlaceholderProblems() {
    if problems.isEmpty { return }

    let placeholderLines = file.lines.filter { !Placeholder.find(in: file.bytes[$0]).isEmpty }
    let originalCount = problems.count
    problems.removeAll { [file] problem in
      guard let span = problem.span, span.file == file.id else { return false }
      return placeholderLines.contains { line in
        line.lowerBound <= span.start && span.start <= line.upperBound
      }
    }
    if problems.count < originalCount { notes.append("this example has placeholders to fill in") }
  }
}
