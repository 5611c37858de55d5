internal import ClusterAssembly
internal import ClusterModel
internal import Discovery
internal import FormatSupport
internal import Syntax
internal import SystemCalls

/// The clusters of a run, and the models that are too incomplete for a verdict.
struct ClusterModels: Sendable {
  var clusters: [Cluster]
  var incompleteClusters: [Cluster]

  var all: [Cluster] { clusters + incompleteClusters }

  /// Returns the models with each one replaced, given in the order of `all`.
  func replacing(with models: [Cluster]) -> ClusterModels {
    ClusterModels(
      clusters: Array(models.prefix(clusters.count)),
      incompleteClusters: Array(models.dropFirst(clusters.count)))
  }
}

/// The third stage: the models that the selected files describe, with their objects and clients.
struct AssembledClusters {
  /// The selected files. If none describes a control plane, one has a document for the webhooks.
  let readings: [FileReading]
  let assembly: Assembly
  let models: ClusterModels
  /// The problems that only show when files are combined.
  let problems: [InputProblem]

  init(_ selected: SelectedFiles, _ options: Options) {
    readings = Self.addingDocumentIfAlone(selected.readings)
    var documents = readings.flatMap(\.documents)
    if let version = options.kubernetesVersion {
      documents = documents.map { $0.upgraded(to: version) }
    }
    var settings = Assembly.Options()
    settings.merges = options.merges
    settings.declared = selected.declared
    settings.controlPlanes = options.controlPlanes
    settings.currentDirectory = System.currentDirectoryName
    settings.otherFiles = readings.filter { !$0.isRecognized }.map(\.file)
    settings.attachments = Self.attachments(
      of: readings, excluding: Set(selected.exclusions.map(\.file)))
    settings.map = { Parallel.map(count: $0, jobs: options.jobs, $1) }
    assembly = Assembly(documents, options: settings) { [files = selected.files] in files[$0] }
    let oversized = (assembly.clusters + assembly.incompleteClusters).filter(
      MachineLimit.isExceeded)
    problems = assembly.problems + oversized.map { MachineLimit.problem(at: $0.anchor) }
    models = ClusterModels(
      clusters: assembly.clusters.filter { !MachineLimit.isExceeded(by: $0) }
        .map { StarterSpec.marking($0, files: selected.files) },
      incompleteClusters: assembly.incompleteClusters.filter { !MachineLimit.isExceeded(by: $0) })
  }

  private static func attachments(of readings: [FileReading], excluding excluded: Set<FileID> = [])
    -> [Attachment]
  {
    readings.compactMap { reading in
      guard !reading.objects.isEmpty || !reading.clients.isEmpty, reading.isInUse else {
        return nil
      }
      let isExcluded = reading.documents.isEmpty && excluded.contains(reading.file.id)
      return Attachment(
        file: reading.file, isNamed: reading.origin == .named,
        hasDocuments: !reading.documents.isEmpty,
        objects: reading.objects, clients: isExcluded ? [] : reading.clients)
    }
  }

  /// Lets webhooks that were passed by name be checked without any description of a control plane.
  private static func addingDocumentIfAlone(_ readings: [FileReading]) -> [FileReading] {
    guard readings.allSatisfy(\.documents.isEmpty) else { return readings }
    let named = Set(attachments(of: readings).withRelevantObjects.filter(\.isNamed).map(\.file.id))
    for (index, reading) in readings.enumerated() where named.contains(reading.file.id) {
      guard
        let span = reading.objects.webhooks.first?.name.span ?? reading.objectProblems.first?.span
      else { continue }
      var result = readings
      result[index].documents = [Document(forObjectsAt: span, path: reading.file.path)]
      return result
    }
    return readings
  }
}
