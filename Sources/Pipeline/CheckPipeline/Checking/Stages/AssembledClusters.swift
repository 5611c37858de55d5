internal import ClusterAssembly
internal import ClusterModel
internal import FormatSupport
internal import InputLoading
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

  /// Groups the selected documents into clusters, and merges the facts of each.
  init(_ selected: SelectedFiles, from read: ReadFiles, options: Options) {
    readings = Self.addingDocumentIfAlone(selected.readings)
    var documents = readings.flatMap(\.documents)
    if let version = options.kubernetesVersion {
      documents = documents.map { $0.upgraded(to: version) }
    }

    var assemblyOptions = Self.assemblyOptions(for: readings, selected: selected, options: options)
    let files = selected.files
    let fromFacts = Assembly(documents, options: assemblyOptions) { files[$0] }

    // Only the clusters show which mentions of a setting matter. Few runs have one that does.
    let unread = UnreadSettings(read, selected: selected, assembly: fromFacts, jobs: options.jobs)
    assemblyOptions.unreadSettings = unread.byCluster
    assembly =
      unread.byCluster.isEmpty
      ? fromFacts : Assembly(documents, options: assemblyOptions) { files[$0] }

    // A model with too many machines to evaluate is reported as a problem instead.
    let allModels = assembly.clusters + assembly.incompleteClusters
    let oversized = allModels.filter(MachineLimit.isExceeded)
    let neededVIPs = readings.filter(\.isInUse).flatMap(\.disabledVIPs).filter { vip in
      allModels.contains(where: vip.isNeeded)
    }
    problems =
      assembly.problems + oversized.map { MachineLimit.problem(at: $0.anchor) }
      + neededVIPs.map(\.problem)

    let clusters = assembly.clusters.filter { !MachineLimit.isExceeded(by: $0) }
    let incompleteClusters = assembly.incompleteClusters.filter { !MachineLimit.isExceeded(by: $0) }
    models = ClusterModels(
      // Flags each cluster that is only the unedited spec from `haplan init`.
      clusters: clusters.map { cluster in
        StarterSpec.marking(cluster, files: files)
          .comparingDeclaredValues(with: unread.mentionsByCluster[cluster.name] ?? [], files: files)
      },
      incompleteClusters: incompleteClusters)
  }

  /// Returns everything that assembly needs besides the documents.
  private static func assemblyOptions(
    for readings: [FileReading], selected: SelectedFiles, options: Options
  ) -> Assembly.Options {
    var result = Assembly.Options()
    result.merges = options.merges
    result.declared = selected.declared
    result.controlPlanes = options.controlPlanes
    result.currentDirectory = System.currentDirectoryName
    result.checkouts = Repository.checkoutNames(of: ["."] + options.paths)
    result.otherFiles = readings.filter { !$0.isRecognized }.map(\.file)
    let excludedFiles = Set(selected.exclusions.map(\.file))
    result.attachments = attachments(of: readings, excludedFiles: excludedFiles)
    // Assembly does not depend on `SystemCalls`, so it gets the parallel map from here.
    result.map = { count, transform in Parallel.map(count: count, jobs: options.jobs, transform) }
    return result
  }

  /// Returns the objects (such as webhooks) and the API clients of each file in use that has any.
  ///
  /// - Parameter excludedFiles: The files from which selection has excluded documents. If such a file
  ///   has none left, its clients are excluded too.
  private static func attachments(of readings: [FileReading], excludedFiles: Set<FileID> = [])
    -> [Attachment]
  {
    readings.compactMap { reading in
      let hasObjectsOrClients = !reading.objects.isEmpty || !reading.clients.isEmpty
      // A file is not in use if it was skipped, or is an example or a backup without documents.
      guard hasObjectsOrClients, reading.isInUse else { return nil }

      let isFullyExcluded = reading.documents.isEmpty && excludedFiles.contains(reading.file.id)
      return Attachment(
        file: reading.file, isNamed: reading.origin == .named,
        hasDocuments: !reading.documents.isEmpty,
        objects: reading.objects, clients: isFullyExcluded ? [] : reading.clients)
    }
  }

  /// Adds an empty document to the first named file with webhooks, if no file describes a control plane.
  /// The rules run on clusters, so the webhooks need a document from which one is assembled.
  private static func addingDocumentIfAlone(_ readings: [FileReading]) -> [FileReading] {
    guard readings.allSatisfy(\.documents.isEmpty) else { return readings }

    let namedAttachments = attachments(of: readings).withRelevantObjects.filter(\.isNamed)
    let namedFiles = Set(namedAttachments.map(\.file.id))
    for (index, reading) in readings.enumerated() where namedFiles.contains(reading.file.id) {
      // A document needs a location: that of the first webhook, or else of the first invalid value.
      let anchor = reading.objects.webhooks.first?.name.span ?? reading.objectProblems.first?.span
      guard let anchor else { continue }

      var result = readings
      result[index].documents = [Document(forObjectsAt: anchor, path: reading.file.path)]
      return result
    }
    return readings
  }
}
