package import ClusterAssembly
package import ClusterModel
package import InputLoading
package import ProjectConfig
package import Reports
internal import Rules
package import Syntax
internal import SystemCalls

/// The result of reading all inputs of a run: the clusters, and the problems with the inputs.
package struct Reading: Sendable {
  /// The options that the inputs were read with.
  package let options: Options
  /// The inputs, so that they can be read again with some left out.
  package let list: InputList
  /// The files, indexed by `FileID`.
  package let files: [SourceFile]
  package let namedFiles: Set<FileID>
  package let sources: InputList.Sources
  /// The clusters that get a verdict.
  package let describedClusters: [Cluster]
  /// The models of scanned files that are linted, but are too incomplete for a verdict.
  package let incompleteClusters: [Cluster]
  /// For each of the `models`, the rules that have run and found nothing.
  let silentRules: [[any Rule.Type]]
  let templates: RemainingTemplates
  private let outcomes: FileOutcomes
  private let inputProblems: InputProblems
  /// The notices to print on standard error.
  let notices: [Notice]
  let unreadDirectories: UnreadDirectories
  /// The names of the machines that each file describes.
  package let machines: [FileID: [String]]
  /// The `.haplan.yaml` that applies to each file, if any.
  package let configurations: [FileID: Configuration]
  /// The invalid config files. If there are any, the rest of the result must not be used.
  package let faults: [ConfigurationFinder.Fault]

  /// The result for each file, which `haplan inputs` reports.
  package var inputs: [FileReading] { outcomes.inputs }
  /// The outcome for each file.
  package var dispositions: [FileID: Disposition] { outcomes.dispositions }
  /// The files that were set aside, each with its reason.
  package var exclusions: [Exclusion] { outcomes.exclusions }
  /// The files that only illustrate a cluster.
  package var examples: Set<FileID> { outcomes.examples }
  /// The inputs that cannot be read or are invalid.
  package var problems: [ProblemReport.Problem] { inputProblems.all }
  /// The templates and encrypted files that a scan skipped.
  package var skipped: [CheckReport.Skipped] { inputProblems.skipped }
  /// The scanned files that were not checked, although they may describe a cluster.
  package var unchecked: [CheckReport.Skipped] {
    outcomes.possibleClusters.map { (path: $0.file.path, reason: $0.nearMiss ?? "") }
  }
  /// The number of inputs that were read, had problems, or were skipped.
  package var fileCount: Int { inputProblems.fileCount }
  /// Whether every input was skipped as a template or an encrypted file.
  var isUnrendered: Bool { inputProblems.isUnrendered }

  /// The described clusters, followed by the incomplete ones.
  package var models: [Cluster] { describedClusters + incompleteClusters }

  /// The clusters for commands that need one. Incomplete ones are used if there is nothing else.
  package var clusters: [Cluster] {
    describedClusters.isEmpty ? incompleteClusters : describedClusters
  }

  /// The fragments of all documents, before they were merged into clusters.
  package var parts: [ClusterFragment] { inputs.flatMap(\.documents).map(\.part) }

  /// The paths of the files that have a supported format.
  package var recognizedPaths: Set<String> { Set(inputs.filter(\.isRecognized).map(\.file.path)) }

  /// Returns a function that lists a cluster's files and those that were read with them, such as
  /// group_vars. Any of them can have a finding or a suppression.
  package func filesWithCompanions() -> (Cluster) -> [FileID] {
    // The index is built once, because callers ask about every cluster.
    var companionsByFile: [FileID: [FileID]] = [:]
    for input in inputs where !input.readWith.isEmpty && companionsByFile[input.file.id] == nil {
      companionsByFile[input.file.id] = input.readWith.sorted()
    }

    return { [companionsByFile] cluster in
      if companionsByFile.isEmpty { return cluster.files }
      let companions = cluster.files.flatMap { companionsByFile[$0] ?? [] }
      return (cluster.files + companions).uniqued
    }
  }

  /// The paths of the files that the result rests on. A scan also loads others, such as an earlier report.
  package var usedPaths: [String] {
    let usedInputs = inputs.filter { $0.origin == .named || ($0.isRecognized && $0.isInUse) }
    let companions = usedInputs.flatMap(\.readWith)
    let usedFiles = usedInputs.map(\.file.id) + companions + models.flatMap(\.files)

    var paths = usedFiles.compactMap { file($0)?.path }
    for configuration in configurations.values {
      paths.append(configuration.path)
      if let baseline = configuration.baseline { paths.append(baseline) }
    }
    return paths
  }

  /// Returns whether another input repeats the file at `path`, so that changing only one would split them.
  package func isRepeated(_ path: String) -> Bool {
    dispositions.values.contains { $0.rule == .sameMachines && $0.supersededBy == path }
  }

  /// Returns the file with this ID, or `nil` if there is none.
  package func file(_ id: FileID) -> SourceFile? { files[id] }

  /// The reason why no fix can apply to a file, for each file that has one.
  package var reasonsNotToEdit: [FileID: String] {
    var reasons: [FileID: String] = [:]
    for file in files {
      // A large dump is filtered as it is loaded, so only part of it is in memory.
      let isFiltered = file.sourceMap != nil
      if isFiltered {
        reasons[file.id] = "the file is too large to edit"
        continue
      }

      if Encryption.seals(file.bytes) {
        reasons[file.id] = "the file is encrypted, and an edit would keep it from being decrypted"
        continue
      }

      // Removing comments is slow, so it only serves to confirm a match.
      if Self.isClusterDump(file), Self.isClusterDump(file.withoutComments) {
        reasons[file.id] =
          "this file is a dump of a running cluster; edit the manifests on its nodes"
      }
    }
    return reasons
  }

  /// Returns whether a file looks like the output of `kubectl get pods`. Only there does a kube-system
  /// pod have a `nodeName`.
  private static func isClusterDump(_ file: SourceFile) -> Bool {
    guard ByteSearch.contains("kube-system", in: file.bytes) else { return false }
    return ByteSearch.contains("nodeName: ", in: file.bytes)
      || ByteSearch.contains("\"nodeName\":", in: file.bytes)
  }

  /// Whether every input is a well-formed file that is not control-plane config. A file whose problem
  /// gives a next step, such as a pasted error message, does not count as one.
  package var isUnsupported: Bool {
    !inputs.isEmpty
      && inputs.allSatisfy {
        $0.status == .unsupported(isWellFormed: true) && !$0.hasNextStep
      }
  }
}

extension Reading {
  /// Reads the paths in the options, and assembles them into clusters.
  package static func read(_ options: Options) -> Reading {
    read(gather(options), options: options)
  }

  /// Finds and loads the inputs that the options refer to.
  package static func gather(_ options: Options) -> InputList {
    InputGatherer.gather(
      options.paths, standardInputName: options.standardInputName,
      configuration: options.configuration, live: options.live, collectors: options.collectors)
  }

  /// Reads the inputs and assembles them into clusters, by running each stage of the pipeline.
  ///
  /// - Parameters:
  ///   - texts: The contents that replace those of referenced files, by path.
  ///   - isClosed: Whether `texts` holds all files, so that nothing is read from disk.
  package static func read(
    _ list: InputList, options: Options, texts: [String: [UInt8]] = [:], isClosed: Bool = false
  ) -> Reading {
    // Parse the files, and merge the facts of the relevant ones into clusters.
    let read = ReadFiles(list, options: options, texts: texts, isClosed: isClosed)
    let (selected, assembled) = selectAndAssemble(read, options: options)

    // Record the outcome and the problems of each file.
    var outcomes = FileOutcomes(selected, assembled: assembled, list: list, options: options)
    var problems = InputProblems(
      list, outcomes: outcomes, declarations: read.declarations, models: assembled.models,
      files: selected.files, isStrict: options.isStrict)

    // Some templates can be checked outside any cluster, and then no longer count as skipped.
    let templates = RemainingTemplates(
      outcomes.inputs, besides: assembled.models, isUnrendered: problems.isUnrendered,
      cache: read.cache)
    let checkedTemplates = outcomes.record(checked: templates.checked)
    problems.count(checked: checkedTemplates)

    // Apply the user's policy to each cluster, and find the components that fail to start.
    let located = ClusterSites.addingSites(
      to: assembled.models, outcomes: outcomes, configurations: read.configurations, list: list,
      files: selected.files, options: options)
    let skipped = SkippedFiles(
      outcomes, besides: located, templates: templates, list: list,
      configurations: read.configurations, files: selected.files)
    let policy = AppliedPolicy(
      skipped.models, files: read.cache.files, configurations: read.configurations,
      scope: PolicyScope(located, outcomes), options: options)
    let started = CheckedStartup(
      policy, webhooks: assembled.assembly.objects.unplaced, problems: problems,
      namedFiles: list.namedFiles, samples: outcomes.examples, options: options)

    let directories = UnreadDirectories(list)
    let clusterPaths = located.clusters.flatMap(\.files).compactMap { policy.files[$0]?.path }
    var notices = read.notices + directories.notices(besides: clusterPaths)
    notices += selected.notices
    notices += outcomes.notices(of: assembled.assembly, skipped: skipped)
    notices += outcomes.notices(forListed: read.declarations)
    notices += policy.notices
    notices += outcomes.hints(besides: started.models)

    return Reading(
      options: options, list: list, files: policy.files, namedFiles: list.namedFiles,
      sources: list.sources, describedClusters: started.models.clusters,
      incompleteClusters: started.models.incompleteClusters, silentRules: started.silentRules,
      templates: templates, outcomes: outcomes, inputProblems: problems, notices: notices,
      unreadDirectories: directories, machines: assembled.assembly.machines,
      configurations: read.configurations, faults: list.faults + read.declarations.faults)
  }

  /// Selects and assembles the documents. Only a source that is used can displace another, so if no cluster is left,
  /// this tries again without the files that turned out to configure something else.
  private static func selectAndAssemble(_ read: ReadFiles, options: Options)
    -> (SelectedFiles, AssembledClusters)
  {
    let selected = SelectedFiles(read)
    let assembled = AssembledClusters(selected, from: read, options: options)
    let unused = assembled.assembly.exclusions.filter {
      FileOutcomes.belongsElsewhere.contains($0.disposition.rule)
        && assembled.assembly.dispositions[$0.file] == nil
    }
    guard assembled.models.clusters.isEmpty, !unused.isEmpty else { return (selected, assembled) }

    let reselected = SelectedFiles(read.excluding(unused))
    let reassembled = AssembledClusters(reselected, from: read, options: options)
    // If the repository runs etcd for another product, its guides and samples do so too.
    let needsAPIServer = unused.contains { $0.disposition.rule == .unrelatedEtcd }
    let hasCluster = reassembled.models.clusters.contains {
      !needsAPIServer || !$0.controlPlaneNodes.isEmpty
    }
    return hasCluster ? (reselected, reassembled) : (selected, assembled)
  }

  /// Returns the notices. Verbose ones name the assembly rules and every skipped file. Otherwise, if there is no
  /// cluster, one line counts the skipped files that no other line names.
  package func notices(isVerbose: Bool) -> [String] {
    if isVerbose { return notices.map { $0.line(isVerbose: true) } }

    let lines = notices.filter { !$0.isDetail }.map(\.text)
    let directoryCount = unreadDirectories.all.count
    let paths = Set(notices.flatMap(\.countedPaths))
    guard !paths.isEmpty, describedClusters.isEmpty else { return lines }

    let counts = [(paths.count - directoryCount, "file"), (directoryCount, "directory")]
      .filter { count, _ in count > 0 }.map { count, noun in Words.counted(count, noun) }
    let kinds = notices.compactMap(\.countedKind).uniqued
    let ofKinds = kinds.isEmpty ? "" : " (\(kinds.joined(separator: ", ")))"
    return lines + [
      "skipped \(Words.listed(counts))\(ofKinds); -v lists \(paths.count == 1 ? "it" : "them")"
    ]
  }

  /// A line for each cluster and each skipped file, for `--verbose`.
  package var verboseLines: [String] {
    let clusterLines = models.map(verboseLine(for:))
    let skippedLines = skipped.map { "\($0.path): skipped (\($0.reason))" }
    return clusterLines + skippedLines
  }

  /// Returns the line that lists the files and the formats from which a cluster was read.
  private func verboseLine(for cluster: Cluster) -> String {
    // Specs and descriptions share one format, but the user knows them by different names.
    let haplanFormatName = cluster.stated.isDescription ? "description" : "spec"
    let formatNames = cluster.formats.map { $0 == .haplan ? haplanFormatName : $0.rawValue }
    let formats = formatNames.joined(separator: ", ")
    let paths = cluster.files.compactMap { file($0)?.path }.joined(separator: ", ")
    return "read the cluster \(cluster.name) from \(paths) (\(formats))"
  }

  /// Returns the contents of the input at a path, or `nil` if it was not read.
  package func text(ofInput path: String) -> [UInt8]? {
    files.first { $0.path == path }?.bytes
  }

  /// The contents of all inputs and config files by path, for detecting changes.
  package var textsByPath: [String: [UInt8]] {
    var texts: [String: [UInt8]] = [:]
    // A file with an origin is a rendered template, which exists only in memory.
    for file in files where file.origin == nil { texts[file.path] = file.bytes }
    for configuration in configurations.values {
      texts[configuration.path] = try? System.read(
        configuration.path, limit: ConfigurationFinder.maxBytes)
    }
    // An invalid config is not among the `configurations`, but correcting it is a change too.
    for fault in faults { texts[fault.file.path] = fault.file.bytes }
    return texts
  }
}
