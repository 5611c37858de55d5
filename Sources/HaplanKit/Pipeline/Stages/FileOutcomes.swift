internal import ClusterAssembly
internal import ClusterModel
internal import Discovery
internal import Reporting
internal import Syntax

/// The one outcome of each file, decided from what reading, selection and assembly found.
struct FileOutcomes: Sendable {
  /// The files that remain inputs, each with its final status and problems.
  private(set) var inputs: [FileReading] = []
  /// The role of each file that has facts or was left out.
  private(set) var dispositions: [FileID: Disposition]
  /// The documents that rules kept out of the clusters.
  let exclusions: [Exclusion]
  /// The named files that were ignored because they are unrelated.
  private(set) var ignored: [SourceFile] = []
  /// The named files whose clients belong to no single cluster.
  private(set) var unplacedClients: [SourceFile] = []
  /// The files that were checked without a verdict, with the reason.
  private(set) var lintedOnly: [(path: String, rule: AssemblyRule)] = []
  /// Whether a scan recognized files, but none of them has any facts.
  private(set) var lacksFacts = false

  init(
    _ selected: SelectedFiles, _ assembled: AssembledClusters, _ options: Options, _ list: InputList
  ) {
    let assembly = assembled.assembly
    dispositions = assembly.dispositions
    // Terraform that yields its machines to another file may still place them.
    let used = Set(assembled.models.clusters.flatMap(\.files))
    func givesPlacement(_ exclusion: Exclusion) -> Bool {
      exclusion.disposition.rule == .terraformCount && used.contains(exclusion.file)
        && assembly.dispositions[exclusion.file] == nil
    }
    let all = selected.exclusions + assembly.exclusions
    for exclusion in all where givesPlacement(exclusion) {
      dispositions[exclusion.file] = Disposition(.member, .terraformPlacement)
    }
    exclusions = all.filter { !givesPlacement($0) }
    for exclusion in exclusions where dispositions[exclusion.file] == nil {
      dispositions[exclusion.file] = exclusion.disposition
    }
    // A playbook may apply a template that selection had set aside.
    let applied = Set(
      assembled.models.clusters.filter { $0.formats.contains(.ansibleInventory) }.flatMap(\.files))
    for exclusion in selected.exclusions
    where applied.contains(exclusion.file) && TemplateScan.isName(exclusion.path) {
      dispositions[exclusion.file] = Disposition(.member, .ansibleTemplate)
    }
    let usage = Usage(assembled, hasDocuments: selected.readings.contains { !$0.documents.isEmpty })
    let settled = assembled.readings.map {
      usage.settling($0, disposition: dispositions[$0.file.id])
    }
    let unrelated = options.isStrict ? [] : UnrelatedFiles.among(settled, list)
    let companions = settled.companions
    for reading in settled {
      let id = reading.file.id
      if unrelated.contains(id), !companions.contains(id) {
        ignored.append(reading.file)
        dispositions[id] = Disposition(.ignored, .unrecognized)
      } else if !(reading.isUnsupported && companions.contains(id)) {
        // A companion of another input need not have a supported format itself.
        add(reading, usage)
      }
    }
    let recognized = inputs.filter(\.isRecognized)
    lacksFacts =
      !recognized.isEmpty && assembled.models.all.isEmpty && assembly.objects.unplaced.isEmpty
      && recognized.allSatisfy {
        $0.origin != .named && $0.status == .read && $0.documents.isEmpty && $0.notes.isEmpty
          && $0.problems.isEmpty
      }
      && !exclusions.contains { Self.belongsElsewhere.contains($0.disposition.rule) }
  }

  /// The rules for files that turn out to configure something other than a control plane.
  private static let belongsElsewhere: [AssemblyRule?] = [.unrelatedEtcd, .unrelatedVIP, .kubelet]

  private mutating func add(_ reading: FileReading, _ usage: Usage) {
    let (id, disposition) = (reading.file.id, dispositions[reading.file.id])
    guard !Self.belongsElsewhere.contains(disposition?.rule) else { return }
    inputs.append(reading)
    if let disposition, disposition.outcome == .fragment {
      lintedOnly.append((reading.file.path, disposition.rule))
    }
    if usage.templates.contains(id) {
      dispositions[id] = Disposition(.member, .ansibleTemplate)
    } else if let rule = reading.skipRule, disposition == nil {
      dispositions[id] = Disposition(.ignored, rule)
    }
    if usage.assembly.clientFiles[id] == false, reading.origin == .named, !reading.isRecognized {
      unplacedClients.append(reading.file)
    }
  }

  /// Records the templates that are checked outside any cluster, and returns them with their earlier status.
  mutating func record(checked templates: Set<FileID>) -> [FileReading] {
    guard !templates.isEmpty else { return [] }
    let earlier = inputs.filter { templates.contains($0.file.id) }
    for index in inputs.indices where templates.contains(inputs[index].file.id) {
      inputs[index].status = .read
      if inputs[index].documents.isEmpty {
        dispositions[inputs[index].file.id] = Disposition(.fragment, .loadBalancerOnly)
      }
    }
    return earlier
  }

  /// The files that only illustrate a cluster.
  var examples: Set<FileID> { Set(inputs.lazy.filter { $0.limit <= .sample }.map(\.file.id)) }

  /// Returns the problems of the inputs.
  func problems(in files: [SourceFile]) -> [ProblemReport.Problem] {
    // A companion file's problem is found twice if the file is also an input of its own.
    var located: Set<InputProblem> = []
    return inputs.filter(\.isRecognized).flatMap { reading in
      // Other problems inside a span that parses differently than intended are only its symptoms.
      let misread = reading.problems.compactMap(\.misread)
      let causes = reading.problems.filter { problem in
        guard problem.misread == nil, let place = problem.span else { return true }
        return !misread.contains {
          $0.file == place.file && ($0.start..<$0.end).contains(place.start)
        }
      }
      return causes.filter { $0.span == nil || located.insert($0).inserted }.map { problem in
        // The problem may be in a companion file.
        let file = problem.span.flatMap { files[$0.file] } ?? reading.file
        return ProblemReport.Problem(path: file.path, problem: problem)
      }
    }
  }
}

/// The use that assembly made of files beyond their documents.
private struct Usage {
  let assembly: Assembly
  /// The skipped templates whose addresses were read with an inventory as part of its cluster.
  let templates: Set<FileID>
  /// The files of the webhooks that were checked without a cluster.
  private let webhooks: Set<FileID>
  private let problems: [FileID?: [InputProblem]]
  /// Whether any file describes a control plane.
  private let hasDocuments: Bool

  init(_ assembled: AssembledClusters, hasDocuments: Bool) {
    (assembly, self.hasDocuments) = (assembled.assembly, hasDocuments)
    let skipped = assembled.readings.filter { $0.skipRule == .template && $0.documents.isEmpty }
    let inventories = assembled.models.clusters.lazy.filter {
      $0.formats.contains(.ansibleInventory)
    }
    templates =
      skipped.isEmpty ? [] : Set(skipped.map(\.file.id)).intersection(inventories.flatMap(\.files))
    webhooks = Set(assembly.objects.unplaced.flatMap(\.stated.webhooks).map(\.span.file))
    problems = Dictionary(grouping: assembled.problems, by: \.span?.file)
  }

  /// Returns a file with its final status and problems.
  func settling(_ reading: FileReading, disposition: Disposition?) -> FileReading {
    var result = reading
    let id = reading.file.id
    result.documents = assembly.objects.adding(to: reading.documents) ?? reading.documents
    // A file of clients needs no format of its own if other files describe a cluster.
    let hasOnlyClients =
      hasDocuments && reading.status == .unsupported(isWellFormed: true) && !reading.clients.isEmpty
    if let limit = assembly.objects.problems[id] {
      (result.status, result.problems) = (.read, [limit])
    } else if assembly.objects.files.contains(id) {
      let own = reading.isUnsupported ? [] : reading.problems
      (result.status, result.problems) = (.read, (own + reading.objectProblems).uniqued)
    } else if hasOnlyClients || reading.status == .unrelated {
      let isUsed = webhooks.contains(id) || assembly.clientFiles[id] == true
      result.status = isUsed ? .read : .unrelated
      if hasOnlyClients { result.problems = [] }
    } else if templates.contains(id) {
      result.status = .read
    }
    result.problems += problems[id] ?? []
    if disposition?.rule == .script {
      // A stray script must not fail the run for the cluster next to it.
      (result.notes, result.problems) = (result.notes + result.problems.map(\.message), [])
    }
    return result
  }
}
