internal import ClusterAssembly
internal import ClusterModel
internal import ClusterStateFormats
internal import Discovery
internal import FormatRegistry
internal import FormatSupport
internal import HaplanFormats
internal import InstallerFormats
internal import ProvisioningFormats
internal import Syntax
internal import SystemCalls

/// The result of reading one input file.
struct FileReading: Sendable {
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

  let file: SourceFile
  let origin: InputList.Origin
  var documents: [Document] = []
  /// The documents of an unrendered template. They are used only if no other file has facts.
  var unrendered: [Document] = []
  var problems: [InputProblem] = []
  /// The notes about content that was skipped.
  var notes: [String] = []
  var skipCause: ReadResult.SkipCause?
  /// The messages for standard error about slips that limit no result.
  var notices: [String] = []
  /// The decisions about the documents that may describe a cluster.
  var outcomes: [DocumentOutcome] = []
  /// The reason why a scanned file that configures a control plane cannot be evaluated.
  var unsupportedReason: String?
  /// Whether the file is a spec or a description.
  var isOwnFormat = false
  /// Whether the file is unsupported, and its problem says what to do next.
  var hasNextStep = false
  var status = Status.unrelated
  /// The limit that the file's path and content put on the authority of its facts.
  var limit = Authority.observed
  var backup: BackupMarker?
  /// The companion files that were read with this one.
  var readWith: Set<FileID> = []
  /// The webhooks and related objects in the file. They count only once they are placed in a cluster.
  @CopyOnWrite var objects = ClusterObjects()
  var objectProblems: [InputProblem] = []
  /// The clients in the file. They count only once they are placed in a cluster.
  var clients: [APIClient] = []

  /// Whether the file counts as an input, because it was read, had problems, or was skipped.
  var isRecognized: Bool { status != .unrelated }
  var isUnsupported: Bool { if case .unsupported = status { true } else { false } }
  var skipRule: AssemblyRule? { if case .skipped(let rule) = status { rule } else { nil } }
  /// The `skipRule` as a word for reports.
  var skipReason: String? { skipRule.map { $0 == .template ? "templated" : $0.rawValue } }

  /// The reason why a document that may describe a cluster was not checked, and how to settle that.
  var nearMiss: String? {
    unsupportedReason
      ?? outcomes.firstResult { outcome in
        guard case .notChecked(let step) = outcome.kind else { return nil }
        return
          "may describe a cluster; \(step) to check it, or list it under `exclude` in .haplan.yaml"
      }
  }

  /// Whether the file is not an example, a backup or a template.
  var isInUse: Bool {
    skipRule == nil && (!documents.isEmpty || (limit > .sample && backup == nil))
  }

  /// Reads the inputs in parallel.
  static func read(
    _ inputs: [InputList.Input], uses: [FileID: Declarations.Use] = [:], options: Options,
    cache: FileCache
  ) -> [FileReading] {
    let isStrict = options.isStrict
    var readings = Parallel.map(count: inputs.count, jobs: options.jobs) { index in
      cache.withCompanions(of: index) {
        read(inputs[index], use: uses[inputs[index].file.id], isStrict: isStrict, companions: $0)
      }
    }
    if uses.isEmpty {
      readTopLevelReadme(&readings, cache: cache)
      readPagesIfAlone(&readings, cache: cache)
      readBlankClustersIfAlone(&readings, cache: cache)
    }
    return readings
  }

  /// Reads the files that specs list under `sources`, unless they are already inputs.
  static func readSources(_ readings: inout [FileReading], cache: FileCache) {
    var known = Set(readings.map(\.file.path))
    var sources: [(file: SourceFile, isInDirectory: Bool)] = []
    for index in readings.indices {
      for source in readings[index].documents.flatMap(\.part.sources) {
        let path = source.path(besides: readings[index].file.path)
        let contents = cache.paths(below: path)
        for file in contents.isEmpty ? [path] : contents where known.insert(file).inserted {
          do throws(System.Failure) {
            sources.append((cache.add(file, try cache.bytes(of: file)), !contents.isEmpty))
          } catch {
            readings[index].problems.append(
              InputProblem("source \(file) \(error.message)", source.path.span))
          }
        }
      }
    }

    // All files are in the cache by now, so a config file that a unit refers to is not read twice.
    for (file, isInDirectory) in sources {
      let reading = cache.withCompanions(of: nil) {
        read(InputList.Input(file: file, origin: .named), isStrict: false, companions: $0)
      }
      // As in a scan, a directory may have files of other tools.
      if !isInDirectory || reading.isRecognized { readings.append(reading) }
    }
  }

  /// Reads the top-level README as if it had been passed by name, if no config file has any facts.
  /// Its machines are then presumably the ones that the repository is about.
  private static func readTopLevelReadme(_ readings: inout [FileReading], cache: FileCache) {
    if readings.contains(where: { $0.limit != .documentation && !$0.documents.isEmpty }) { return }

    let index = readings.firstIndex { reading in
      guard reading.file.name.inLowercase == "readme.md" else { return false }
      return reading.origin.root == (PathName.directory(of: reading.file.path) ?? ".")
    }
    if let index { readAsNamed(&readings, index, cache: cache) }
  }

  /// Reads every page as if it had been passed by name, if the scan found no facts at all.
  private static func readPagesIfAlone(_ readings: inout [FileReading], cache: FileCache) {
    guard readings.allSatisfy({ $0.documents.isEmpty && $0.unrendered.isEmpty }) else { return }
    for index in readings.indices
    where readings[index].origin != .named && PathName.isPage(readings[index].file.name) {
      readAsNamed(&readings, index, cache: cache)
    }
  }

  /// Reads Cluster API templates as clusters, if the scan found no others that they would crowd out.
  private static func readBlankClustersIfAlone(_ readings: inout [FileReading], cache: FileCache) {
    guard readings.allSatisfy(\.documents.isEmpty) else { return }
    for index in readings.indices
    where readings[index].unrendered.contains(where: { $0.part.format == .clusterAPI }) {
      readAsNamed(&readings, index, cache: cache)
    }
  }

  private static func readAsNamed(_ readings: inout [FileReading], _ index: Int, cache: FileCache) {
    let input = InputList.Input(file: readings[index].file, origin: readings[index].origin)
    let page = cache.withCompanions(of: nil) {
      read(input, isStrict: false, isFront: true, companions: $0)
    }
    if !page.documents.isEmpty { readings[index] = page }
  }

  /// Reads an input once for each declared cluster, if they select different inventory groups.
  private static func read(
    _ input: InputList.Input, use: Declarations.Use?, isStrict: Bool, companions: any Companions
  ) -> FileReading {
    func reading(_ groups: DeclaredGroups?) -> FileReading {
      read(input, isStrict: isStrict, use: use, groups: groups, companions: companions)
    }
    guard let use, use.groups.values.contains(where: { $0 != nil }) else { return reading(nil) }

    var merged: FileReading?
    for (owner, groups) in use.groups.sorted(by: { $0.key < $1.key }) {
      var next = reading(groups)
      for index in next.documents.indices { next.documents[index].declaredOwner = owner }
      if let merged { next.prepend(merged) }
      merged = next
    }
    return merged ?? reading(nil)
  }

  /// Adds the result of reading the same file for another cluster.
  private mutating func prepend(_ earlier: FileReading) {
    documents = earlier.documents + documents
    problems = earlier.problems + problems.filter { !earlier.problems.contains($0) }
    if earlier.status == .read, !isRecognized || isUnsupported { status = .read }
  }

  /// Reads one input, and applies the decision of `FileRules` to it.
  private static func read(
    _ input: InputList.Input, isStrict: Bool, isFront: Bool = false, use: Declarations.Use? = nil,
    groups: DeclaredGroups? = nil, companions: any Companions
  ) -> FileReading {
    let file = ExaminedFile(
      input, isStrict: isStrict, isFront: isFront, use: use, groups: groups, companions: companions)
    var reading = FileReading(file: input.file, origin: input.origin, backup: input.copy)
    switch FileRules.decision(for: file) {
    case .ignored: break
    case .unreadable(let problem):
      reading.problems = [problem]
      reading.status = .read
    case .notEvaluated(let reason):
      if PathClassifier.isSample(input.file.path, below: file.root ?? ".") {
        reading.limit = .sample
      }
      reading.unsupportedReason = reason
    case .parsed(let use):
      reading.addContent(of: file)
      reading.apply(use, to: file.input)
      reading.limitClients()
    }
    return reading
  }

  /// Adds what the formats have found, with the authority that the file deserves.
  private mutating func addContent(of examined: ExaminedFile) {
    let result = examined.result
    limit = Self.authorityLimit(of: examined.input, result, root: examined.root)
    if examined.isBlankForm { limit = min(limit, .sample) }
    documents = result.parts.map { [file, origin, limit] part in
      var part = result.template == nil ? part : part.unrendered
      part.provenance.lower(to: result.template == nil ? limit : .template)
      return Document(part, path: file.path, root: origin.root, file: file.id)
    }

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
    outcomes = result.outcomes
    isOwnFormat = result.isOwnFormat
    readWith = examined.input.readWith

    let found = ObjectReader(examined.input)
    objects = found.objects
    objectProblems = found.problems
    clients = ClientReader.clients(
      in: examined.input, startsServer: result.parts.contains { $0.format == .k3s })

    if limit == .sample, !examined.isNamed { demotePlaceholderProblems() }
  }

  private mutating func apply(_ use: FileDecision.Use, to input: FormatInput) {
    switch use {
    case .unrelated: break
    case .read: status = .read
    case .rejected(let problem):
      status = .read
      problems = [problem]
    case .skipped(let rule):
      status = .skipped(rule)
      if rule == .encrypted {
        notes = []
        skipCause = nil
      } else {
        unrendered = documents
      }
      documents = []
      problems = []
    case .pastedError(let error):
      status = .unsupported(isWellFormed: true)
      hasNextStep = true
      problems = [error]
    case .unsupported where skipCause == .mergedInventory:
      status = .unsupported(isWellFormed: true)
      hasNextStep = true
      problems = [AnsibleInventoryFormat.problem(ofMergedFile: file)]
    case .unsupported:
      let problem = Self.problemOfUnsupported(input)
      let hint = problem == nil ? DescriptionFormat.nearMiss(in: input) : nil
      status = .unsupported(isWellFormed: problem == nil)
      hasNextStep = hint != nil
      problems.append(
        problem ?? hint
          ?? InputProblem("not a supported control-plane config format", file.span.emptyStart))
    }
  }

  private mutating func limitClients() {
    guard clients.count > ClientReader.maxClients, let last = clients.popLast() else { return }
    let message = "more than \(ClientReader.maxClients) API clients; the rest were skipped"
    problems.append(InputProblem(message, last.servers.first?.span))
    status = .read
  }

  /// An example is meant to be filled in, so a syntax error on a line with a placeholder is a note.
  private mutating func demotePlaceholderProblems() {
    let blanks =
      problems.isEmpty ? [] : file.lines.filter { !Placeholder.find(in: file.bytes[$0]).isEmpty }
    let count = problems.count
    problems.removeAll { [file] problem in
      guard let span = problem.span, span.file == file.id else { return false }
      return blanks.contains { $0.lowerBound <= span.start && span.start <= $0.upperBound }
    }
    if problems.count < count { notes.append("this example has placeholders to fill in") }
  }
}
