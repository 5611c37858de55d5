internal import ClusterAssembly
internal import ClusterModel
internal import InputLoading
internal import Reports
internal import Syntax

/// The one outcome of each file, decided from what reading, selection and assembly found.
///
/// A file is "named" if the user passed it by name, and "recognized" unless its status is `unrelated`.
/// A "companion" is read together with another input, as group_vars are with an inventory.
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

  /// Decides the role, the status and the problems of every file.
  init(_ selected: SelectedFiles, assembled: AssembledClusters, list: InputList, options: Options) {
    (dispositions, exclusions) = Self.combineDecisions(of: selected, and: assembled)

    let hasDocuments = selected.readings.contains { !$0.documents.isEmpty }
    let usage = Usage(assembled, hasDocuments: hasDocuments)
    let readings = assembled.readings.map { reading in
      usage.finalized(reading, disposition: dispositions[reading.file.id])
    }

    // With `--strict`, an unrelated file remains a problem.
    let unrelated = options.isStrict ? [] : UnrelatedFiles.among(readings, list: list)
    let companions = readings.companions
    for reading in readings {
      let id = reading.file.id
      if companions.contains(id) {
        // A companion of another input need not have a supported format itself.
        if !reading.isUnsupported { add(reading, usage: usage) }
      } else if unrelated.contains(id) {
        ignored.append(reading.file)
        dispositions[id] = Disposition(.ignored, .unrecognized)
      } else {
        add(reading, usage: usage)
      }
    }

    lacksFacts = foundOnlyFilesWithoutFacts(assembled)
  }

  /// Returns the role of each file and the exclusions that remain, given what both stages decided.
  /// A file that one stage excluded counts as a member if a cluster uses it after all.
  private static func combineDecisions(of selected: SelectedFiles, and assembled: AssembledClusters)
    -> (dispositions: [FileID: Disposition], exclusions: [Exclusion])
  {
    let assembly = assembled.assembly
    let clusters = assembled.models.clusters
    var dispositions = assembly.dispositions
    var exclusions: [Exclusion] = []

    let clusterFiles = Set(clusters.flatMap(\.files))
    for exclusion in selected.exclusions + assembly.exclusions {
      // If another file lists the machines, Terraform is excluded but may still give their failure
      // domains. It is then among a cluster's files, although assembly gave it no role.
      let givesPlacement =
        exclusion.disposition.rule == .terraformCount && clusterFiles.contains(exclusion.file)
        && assembly.dispositions[exclusion.file] == nil
      if givesPlacement {
        dispositions[exclusion.file] = Disposition(.member, .terraformPlacement)
      } else {
        exclusions.append(exclusion)
      }
    }

    // An exclusion decides a file's role only if the file has no other.
    for exclusion in exclusions where dispositions[exclusion.file] == nil {
      dispositions[exclusion.file] = exclusion.disposition
    }

    // A playbook may apply a template that selection had set aside.
    let ansibleClusters = clusters.filter { $0.formats.contains(.ansibleInventory) }
    let ansibleFiles = Set(ansibleClusters.flatMap(\.files))
    for exclusion in selected.exclusions
    where ansibleFiles.contains(exclusion.file) && TemplateScan.isName(exclusion.path) {
      dispositions[exclusion.file] = Disposition(.member, .ansibleTemplate)
    }
    return (dispositions, exclusions)
  }

  /// Returns whether a scan recognized files, but they yield no model and nothing else explains why.
  private func foundOnlyFilesWithoutFacts(_ assembled: AssembledClusters) -> Bool {
    let recognized = inputs.filter(\.isRecognized)
    // Webhooks outside any cluster are checked too, so they count as a result.
    let hasUnplacedWebhooks = !assembled.assembly.objects.unplaced.isEmpty
    guard !recognized.isEmpty, assembled.models.all.isEmpty, !hasUnplacedWebhooks else {
      return false
    }

    // Skipped files, excluded documents, notes and problems are all reported elsewhere.
    let hasNothingToReport = recognized.allSatisfy { input in
      input.origin != .named && input.status == .read && input.documents.isEmpty
        && input.notes.isEmpty && input.problems.isEmpty
    }
    guard hasNothingToReport else { return false }

    // A file that configures something else has a notice of its own, which explains the empty result.
    return !exclusions.contains { Self.belongsElsewhere.contains($0.disposition.rule) }
  }

  /// The rules for files that turn out to configure something other than a control plane.
  static let belongsElsewhere: [AssemblyRule?] = [.unrelatedEtcd, .unrelatedVIP, .kubelet]

  /// Keeps a file as an input, unless it configures something other than a control plane. Also records
  /// the role of a skipped file, and adds the file to `lintedOnly` or `unplacedClients` if it belongs there.
  private mutating func add(_ reading: FileReading, usage: Usage) {
    let id = reading.file.id
    let disposition = dispositions[id]
    guard !Self.belongsElsewhere.contains(disposition?.rule) else { return }

    inputs.append(reading)
    if let disposition, disposition.outcome == .fragment {
      lintedOnly.append((path: reading.file.path, rule: disposition.rule))
    }

    if usage.templates.contains(id) {
      // The template was skipped on its own, but a cluster uses it, which outranks any earlier role.
      dispositions[id] = Disposition(.member, .ansibleTemplate)
    } else if let skipRule = reading.skipRule, disposition == nil {
      dispositions[id] = Disposition(.ignored, skipRule)
    }

    // A named file with nothing else to read was passed for its clients, so the user needs to know
    // that they were not checked.
    if usage.hasOnlyUnplacedClients(id), reading.origin == .named, !reading.isRecognized {
      unplacedClients.append(reading.file)
    }
  }

  /// Marks as read the load balancer templates that are checked outside any cluster, and returns them
  /// with their earlier status.
  mutating func record(checked templates: Set<FileID>) -> [FileReading] {
    guard !templates.isEmpty else { return [] }

    let earlierReadings = inputs.filter { templates.contains($0.file.id) }
    for index in inputs.indices where templates.contains(inputs[index].file.id) {
      inputs[index].status = .read
      // A file with documents already has its role from assembly.
      if inputs[index].documents.isEmpty {
        dispositions[inputs[index].file.id] = Disposition(.fragment, .loadBalancerOnly)
      }
    }
    return earlierReadings
  }

  /// The files that only illustrate a cluster: examples and docs, whose facts are trusted no more than
  /// a sample's.
  var examples: Set<FileID> { Set(inputs.lazy.filter { $0.limit <= .sample }.map(\.file.id)) }

  /// Returns the problems of the recognized inputs, each with the path of the file that it is in.
  func problems(in files: [SourceFile]) -> [ProblemReport.Problem] {
    var result: [ProblemReport.Problem] = []
    var seenProblems: Set<InputProblem> = []
    for reading in inputs where reading.isRecognized {
      for problem in Self.withoutSymptoms(reading.problems) {
        guard let span = problem.span else {
          result.append(ProblemReport.Problem(path: reading.file.path, problem: problem))
          continue
        }

        // The problem may be in a companion file, and is found twice if that is also an input of its own.
        guard seenProblems.insert(problem).inserted else { continue }
        let file = files[span.file] ?? reading.file
        result.append(ProblemReport.Problem(path: file.path, problem: problem))
      }
    }
    return result
  }

  /// Removes the problems that start inside text which another problem reports as misread, because
  /// they are only its symptoms.
  private static func withoutSymptoms(_ problems: [InputProblem]) -> [InputProblem] {
    let misreadSpans = problems.compactMap(\.misread)
    return problems.filter { problem in
      guard problem.misread == nil, let span = problem.span else { return true }

      let isSymptom = misreadSpans.contains { misread in
        misread.file == span.file && misread.range.contains(Int(span.start))
      }
      return !isSymptom
    }
  }
}

/// The use that assembly made of files beyond their documents.
private struct Usage {
  let assembly: Assembly
  /// The skipped templates whose addresses were read with an inventory as part of its cluster.
  let templates: Set<FileID>
  /// The files of the webhooks that were checked without a cluster.
  private let unplacedWebhookFiles: Set<FileID>
  /// The problems that only show when files are combined.
  private let problemsByFile: [FileID?: [InputProblem]]
  /// Whether any file describes a control plane.
  private let hasDocuments: Bool

  init(_ assembled: AssembledClusters, hasDocuments: Bool) {
    assembly = assembled.assembly
    self.hasDocuments = hasDocuments
    templates = Self.templatesReadWithInventory(in: assembled)
    let unplacedWebhooks = assembly.objects.unplaced.flatMap(\.stated.webhooks)
    unplacedWebhookFiles = Set(unplacedWebhooks.map(\.span.file))
    problemsByFile = Dictionary(grouping: assembled.problems, by: \.span?.file)
  }

  /// Returns the skipped templates that are among the files of a cluster with an Ansible inventory.
  private static func templatesReadWithInventory(in assembled: AssembledClusters) -> Set<FileID> {
    let skipped = assembled.readings.filter { $0.skipRule == .template && $0.documents.isEmpty }
    if skipped.isEmpty { return [] }

    let ansibleClusters = assembled.models.clusters.lazy.filter {
      $0.formats.contains(.ansibleInventory)
    }
    return Set(skipped.map(\.file.id)).intersection(ansibleClusters.flatMap(\.files))
  }

  /// Returns whether any API client in a file joined a cluster.
  private func hasPlacedClient(_ id: FileID) -> Bool { assembly.clientFiles[id] == true }

  /// Returns whether assembly tried to place a file's API clients, and none joined a cluster.
  func hasOnlyUnplacedClients(_ id: FileID) -> Bool {
    // A file has no entry if it has no clients, is excluded, or is only linted.
    assembly.clientFiles[id] == false
  }

  /// Returns a file with its final documents, status and problems. A file in no supported format still
  /// counts as read if assembly used its objects or clients.
  func finalized(_ reading: FileReading, disposition: Disposition?) -> FileReading {
    var result = reading
    let id = reading.file.id
    // Documents gain the objects, such as webhooks, that assembly attached to them.
    result.documents = assembly.objects.adding(to: reading.documents) ?? reading.documents

    // A file of clients needs no format of its own if other files describe a cluster.
    let hasOnlyClients =
      hasDocuments && reading.status == .unsupported(isWellFormed: true) && !reading.clients.isEmpty
    let objectsJoinedCluster = assembly.objects.files.contains(id)

    if let exceededLimit = assembly.objects.problems[id] {
      // There are too many webhooks. Only a recognized file has its problems reported.
      result.status = .read
      result.problems = [exceededLimit]
    } else if objectsJoinedCluster {
      // The file is of use after all, so the problem of its unsupported format is dropped.
      let formatProblems = reading.isUnsupported ? [] : reading.problems
      result.status = .read
      result.problems = (formatProblems + reading.objectProblems).uniqued
    } else if hasOnlyClients || reading.status == .unrelated {
      let isUsed = unplacedWebhookFiles.contains(id) || hasPlacedClient(id)
      result.status = isUsed ? .read : .unrelated
      // Drop the problem of the unsupported format. Unplaced clients get a notice instead.
      if hasOnlyClients { result.problems = [] }
    } else if templates.contains(id) {
      result.status = .read
    }
    if let problems = problemsByFile[id] {
      // A file that only other files show to be at fault, as a kube-vip for Services may be, is an input after all.
      if !result.isRecognized || result.isUnsupported {
        (result.status, result.problems) = (.read, [])
      }
      result.problems += problems
    }

    if disposition?.rule == .script {
      // A stray script must not fail the run for the cluster next to it.
      result.notes += result.problems.map(\.message)
      result.problems = []
    }
    return result
  }
}
