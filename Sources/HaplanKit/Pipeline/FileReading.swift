internal import ClusterAssembly
internal import ClusterFormats
internal import ClusterModel
internal import Discovery
internal import Settings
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
  var isInUse: Bool { skipRule == nil && (!documents.isEmpty || limit > .sample && backup == nil) }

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
    }
    return readings
  }

  /// Reads the files that specs list under `sources`, unless they are already inputs.
  static func readSources(_ readings: inout [FileReading], cache: FileCache) {
    var known = Set(readings.map(\.file.path))
    for index in readings.indices {
      for source in readings[index].documents.flatMap(\.part.sources) {
        let path = source.path(besides: readings[index].file.path)
        guard known.insert(path).inserted else { continue }
        do throws(System.Failure) {
          let file = cache.add(path, try cache.bytes(of: path))
          let input = InputList.Input(file: file, origin: .named)
          readings.append(
            cache.withCompanions(of: nil) { read(input, isStrict: false, companions: $0) })
        } catch {
          readings[index].problems.append(
            InputProblem("source \(path) \(error.message)", source.path.span))
        }
      }
    }
  }

  /// Reads the top-level README as if it had been passed by name, if no config file has any facts.
  /// Its machines are then presumably the ones that the repository is about.
  private static func readTopLevelReadme(_ readings: inout [FileReading], cache: FileCache) {
    if readings.contains(where: { $0.limit != .documentation && !$0.documents.isEmpty }) { return }
    let index = readings.firstIndex { reading in
      reading.file.name.inLowercase == "readme.md"
        && reading.origin.root.map { $0 == PathName.directory(of: reading.file.path) ?? "." }
          ?? false
    }
    if let index { readAsNamed(&readings, index, cache: cache) }
  }

  /// Reads every page as if it had been passed by name, if the scan found no facts at all.
  private static func readPagesIfAlone(_ readings: inout [FileReading], cache: FileCache) {
    guard readings.allSatisfy({ $0.documents.isEmpty && $0.unrendered.isEmpty }) else { return }
    for index in readings.indices
    where readings[index].origin != .named && FormatInput(readings[index].file).isPage {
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
      var own = reading(groups)
      for index in own.documents.indices { own.documents[index].declaredOwner = owner }
      if let earlier = merged {
        own.documents = earlier.documents + own.documents
        own.problems = earlier.problems + own.problems.filter { !earlier.problems.contains($0) }
        if earlier.status == .read, !own.isRecognized || own.isUnsupported { own.status = .read }
      }
      merged = own
    }
    return merged ?? reading(nil)
  }

  /// Reads one input. Which issues count as problems depends on whether the user named the file.
  private static func read(
    _ input: InputList.Input, isStrict: Bool, isFront: Bool = false, use: Declarations.Use? = nil,
    groups: DeclaredGroups? = nil, companions: any Companions
  ) -> FileReading {
    var reading = FileReading(file: input.file, origin: input.origin, backup: input.copy)
    let isNamed = input.origin == .named || isStrict
    if let problem = unreadableProblem(input.file) {
      // A few invalid bytes must not hide a file that is clearly config.
      if isNamed || Formats.isCertain(FormatInput(input.file)) {
        reading.problems = [problem]
        reading.status = .read
      }
      return reading
    }
    if !isNamed, isSavedReport(input.file) { return reading }
    let formatInput = FormatInput(input.file, companions: companions)
    // A file that is listed under `clusters` is as authoritative as one passed by name.
    let root = use?.isListed == true ? nil : input.origin.root.map { use?.directory ?? $0 }
    formatInput.isNamed = root == nil
    if !isNamed, input.file.name == "Vagrantfile" {
      if PathClassifier.isSample(input.file.path, below: root ?? ".") { reading.limit = .sample }
      reading.unsupportedReason = UnsupportedConfig.reason(for: formatInput)
      return reading
    }
    formatInput.domainKeys = input.configuration?.domains ?? [:]
    var result =
      groups.map { AnsibleInventoryFormat.read(formatInput, groups: $0) }
      ?? Formats.read(formatInput)
    if formatInput.isPage, isFront || root == nil {
      result = readPage(formatInput, result, isFront: isFront)
    }
    result.checkMachineNames()
    if !formatInput.isPage { result.markGeneratedPlaceholders(in: input.file) }
    // YAML and JSON parsers reject invalid UTF-8, but line-based programs accept it in comments.
    if result.isRecognized || !result.problems.isEmpty, let wrong = encodingProblem(in: input.file),
      !result.problems.isEmpty || formatInput.outline.hasObjects && Formats.isCertain(formatInput)
    {
      result.problems = [wrong]
    }
    let encrypted = encryptedLocation(formatInput, result)
    if let encrypted {
      result.template = InputProblem("this file is encrypted; decrypt it first", encrypted)
    }
    if result.isRecognized, !isNamed, result.template == nil {
      result.template = template(formatInput, result)
    }
    reading.limit = authorityLimit(of: formatInput, result, root: root)
    // A blank form is an example, but its problems stand if nothing else describes a cluster.
    let isForm =
      root != nil && !isNamed && result.template == nil
      && BlankForm.matches(input.file, result.problems)
    if isForm { reading.limit = min(reading.limit, .sample) }
    if result.template != nil { result.parts = result.parts.map(\.unrendered) }
    for index in result.parts.indices {
      result.parts[index].provenance.lower(to: result.template == nil ? reading.limit : .template)
    }
    reading.documents = result.parts.map {
      Document($0, path: input.file.path, root: input.origin.root, file: input.file.id)
    }
    if !isNamed, !result.isRecognized {
      reading.unsupportedReason = UnsupportedConfig.reason(for: formatInput)
    }
    reading.notes = result.notes
    reading.outcomes = result.outcomes
    reading.isOwnFormat = result.isOwnFormat
    reading.readWith = formatInput.readWith
    let found = ObjectReader(formatInput)
    (reading.objects, reading.objectProblems) = (found.objects, found.problems)
    reading.clients = ClientReader.clients(
      in: formatInput, startsServer: result.parts.contains { $0.format == .k3s })
    reading.recordProblems(result, of: formatInput, isNamed: isNamed, isEncrypted: encrypted != nil)
    if reading.clients.count > ClientReader.maxClients, let last = reading.clients.popLast() {
      let message = "more than \(ClientReader.maxClients) API clients; the rest were skipped"
      reading.problems.append(InputProblem(message, last.servers.first?.span))
      reading.status = .read
    }
    return reading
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

  /// Returns the location at which sops encryption kept a file from being read, if any.
  private static func encryptedLocation(_ input: FormatInput, _ result: ReadResult) -> Span? {
    guard result.isRecognized, input.contains("ENC[AES256_GCM") else { return nil }
    if result.parts.isEmpty { return input.file.span.emptyStart }
    return result.problems.compactMap(\.span).first { isEncrypted($0, in: input.file) }
  }

  /// Records the problems of a result. A template or an unsupported file is a problem only if the
  /// user named it.
  private mutating func recordProblems(
    _ result: ReadResult, of input: FormatInput, isNamed: Bool, isEncrypted: Bool
  ) {
    if result.isRecognized || isNamed {
      problems = result.problems
      if result.isRecognized { status = .read }
    }
    if limit == .sample, !isNamed { demotePlaceholderProblems() }
    if let template = result.template {
      if isNamed {
        status = .read
        // Any other problem may disappear once the template is rendered.
        problems = [template]
      } else {
        status = .skipped(isEncrypted ? .encrypted : .template)
        if isEncrypted { notes = [] } else { unrendered = documents }
        documents = []
        problems = []
      }
    } else if !result.isRecognized, isNamed {
      let error = Self.problemOfPastedError(input)
      let problem = error == nil ? Self.problemOfUnsupported(input) : nil
      status = .unsupported(isWellFormed: problem == nil)
      let hint = problem == nil ? DescriptionFormat.nearMiss(in: input) : nil
      hasNextStep = hint != nil || error != nil
      if error != nil { problems = [] }
      problems.append(
        error ?? problem ?? hint
          ?? InputProblem(
            "not a supported control-plane config format", file.span.emptyStart))
    }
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

  /// Returns whether a file is saved output of `haplan check`, whose excerpts are not config.
  private static func isSavedReport(_ file: SourceFile) -> Bool {
    ["error[", "warning[", "note["].contains { file.bytes.starts(with: $0.utf8) }
      && ByteSearch.contains(" --> ", in: file.bytes)
  }

  /// Returns whether the line at a location has a value that sops encrypted.
  private static func isEncrypted(_ place: Span, in file: SourceFile) -> Bool {
    let start = min(Int(place.start), file.bytes.count)
    let first = file.bytes[..<start].lastIndex(of: 0x0A).map { $0 + 1 } ?? 0
    let line = Array(file.bytes[first...].prefix { $0 != 0x0A })
    return ByteSearch.contains("ENC[AES256_GCM", in: line)
  }

  /// Returns a problem if a scanned file is a template, based on its path or on a syntax error at a
  /// template expression.
  private static func template(_ input: FormatInput, _ result: ReadResult) -> InputProblem? {
    let isInTemplates = PathClassifier.isInTemplateDirectory(input.file.path)
    let place =
      TemplateScan.isName(input.file.name) || isInHelmChart(input.file.path)
        || isInTemplates && (!result.problems.isEmpty || input.contains("{{"))
      ? input.file.span.emptyStart
      : result.problems.compactMap(\.span).compactMap {
        TemplateScan.line(of: $0, in: input.file)
      }.first
    return place.map { InputProblem("this file is a template; render it first", $0) }
  }

  /// Returns whether a file is in the `templates` directory of a Helm chart, where every file is a
  /// template.
  private static func isInHelmChart(_ path: String) -> Bool {
    let directories = PathName.ancestorDirectories(from: PathName.directory(of: path) ?? ".")
    guard let directory = directories.first(where: { PathName.base($0) == "templates" }) else {
      return false
    }
    return System.kind(of: "\(PathName.directory(of: directory) ?? ".")/Chart.yaml") == .file
  }
}

extension Span {
  /// The empty span at the start of this one.
  fileprivate var emptyStart: Span { Span(file, Int(start), Int(start)) }
}
