internal import ClusterAssembly
internal import ClusterFormats
internal import ClusterModel
internal import Discovery
internal import Syntax

extension Reading {
  /// Adds webhooks, KMS providers and the objects that qualify them to the documents of their clusters.
  ///
  /// The clusters are assembled once without them, so that they never change how files are grouped.
  mutating func placeObjects(
    _ readings: inout [FileReading], declared: [DeclaredCluster], options: Options
  ) {
    Self.keepClientFiles(&readings)
    let usable = readings.indices.filter { !readings[$0].objects.isEmpty && readings[$0].isInUse }
    var all = ClusterObjects()
    for index in usable { all.merge(readings[index].objects) }
    let sources = usable.filter { readings[$0].objects.areRelevant(among: all) }
    guard !sources.isEmpty else { return }
    Self.addDocumentIfAlone(&readings, sources: sources)
    var (trial, copy) = (self, readings)
    trial.assemble(&copy, declared: declared, options: options)
    let placement = ObjectPlacement(
      trial.clusters, documents: readings.flatMap(\.documents), declared: declared)
    var placed: [Span: [(source: Int, rule: AssemblyRule)]] = [:]
    for index in sources {
      let file = readings[index].file
      let (clusters, rule) = placement.candidates(for: file.id, path: file.path)
      if clusters.count == 1 || rule == .declared {
        for cluster in clusters { placed[cluster.anchor, default: []].append((index, rule)) }
      } else if clusters.count > 1, readings[index].objects.areRelevant(among: ClusterObjects()) {
        notices.append(Notices.line(forTie: file.path, among: clusters.count, rule: rule))
      }
    }
    let taken = Set(placed.values.joined().map(\.source))
    keepWebhooks(of: sources.filter { !taken.contains($0) }, in: &readings)
    for (anchor, sources) in placed.sorted(by: { $0.key < $1.key }) {
      add(sources, to: anchor, in: &readings)
    }
  }

  private mutating func add(
    _ sources: [(source: Int, rule: AssemblyRule)], to anchor: Span,
    in readings: inout [FileReading]
  ) {
    var objects = ClusterObjects()
    for (index, _) in sources { objects.merge(readings[index].objects) }
    if let problem = objects.webhookLimitProblem, let first = sources.first?.source {
      (readings[first].isRecognized, readings[first].isUnsupported) = (true, false)
      readings[first].problems = [problem]
      return
    }
    var files: [FileID] = []
    for (index, rule) in sources where readings[index].objects.areRelevant(among: objects) {
      if readings[index].isUnsupported { readings[index].problems = [] }
      readings[index].problems = (readings[index].problems + readings[index].objectProblems).uniqued
      (readings[index].isRecognized, readings[index].isUnsupported) = (true, false)
      guard readings[index].documents.isEmpty else { continue }
      let file = readings[index].file
      files.append(file.id)
      dispositions[file.id] = Disposition(.member, rule)
      if rule.isGuess, readings[index].origin != .named,
        readings[index].objects.areRelevant(among: ClusterObjects())
      {
        notices.append(
          "assumed that the cluster includes \(file.path): \(rule.reason) [\(rule.rawValue)]")
      }
    }
    for index in readings.indices {
      guard let place = readings[index].documents.firstIndex(where: { $0.part.anchor == anchor })
      else { continue }
      readings[index].documents[place] = readings[index].documents[place].adding(
        objects, from: files)
    }
  }

  /// Builds a model of the webhooks that belong to no cluster, because their findings need none.
  private mutating func keepWebhooks(of sources: [Int], in readings: inout [FileReading]) {
    var objects = ClusterObjects()
    for index in sources { objects.merge(readings[index].objects) }
    guard let span = objects.webhooks.first?.name.span, let path = file(span.file)?.path else {
      return
    }
    if let problem = objects.webhookLimitProblem {
      return notices.append("skipped the webhooks in \(path): \(problem.message)")
    }
    let part = ClusterFragment(format: .nodeDump, anchor: span, isWhole: false)
    let others = sources.map { readings[$0].file.id }.filter { $0 != span.file }
    let document = Document(part, path: path).adding(objects, from: others)
    let assembly = Assembly([document], options: Assembly.Options()) { [files] in files[$0] }
    unplacedWebhooks = (assembly.clusters + assembly.fragments).filter {
      !$0.stated.webhooks.isEmpty
    }
    let used = Set(unplacedWebhooks.flatMap(\.stated.webhooks).map(\.span.file))
    for index in sources where used.contains(readings[index].file.id) {
      readings[index].isRecognized = true
    }
  }

  /// Names the scanned files whose webhooks or encryption providers are lost to a damaged syntax.
  mutating func noteDamagedObjects(_ readings: [FileReading]) {
    for reading in readings where !reading.isRecognized && reading.limit > .sample {
      let input = FormatInput(reading.file)
      guard input.contains("WebhookConfiguration") || input.contains("EncryptionConfiguration"),
        reading.backup == nil, !input.contains("{{"),
        [".yaml", ".yml", ".json"].contains(where: reading.file.name.hasSuffix),
        let reason = FileReading.problemOfUnsupported(input)?.message
          ?? (input.contains("\u{A0}") && reading.objects.webhooks.isEmpty
            ? "it contains a no-break space (U+00A0)" : nil)
      else { continue }
      notices.append("skipped \(reading.file.path): \(reason)")
    }
  }

  /// Lets webhooks that were passed by name be checked without any description of a control plane.
  private static func addDocumentIfAlone(_ readings: inout [FileReading], sources: [Int]) {
    guard readings.allSatisfy(\.documents.isEmpty) else { return }
    for index in sources where readings[index].origin == .named {
      let reading = readings[index]
      guard
        let span = reading.objects.webhooks.first?.name.span ?? reading.objectProblems.first?.span
      else { continue }
      let part = ClusterFragment(format: .nodeDump, anchor: span, isWhole: false)
      readings[index].documents = [Document(part, path: reading.file.path)]
      return
    }
  }
}

extension FileReading {
  /// Whether the file is not an example, a backup or a template.
  var isInUse: Bool {
    skipReason == nil && (!documents.isEmpty || limit > .sample && backup == nil)
  }
}
