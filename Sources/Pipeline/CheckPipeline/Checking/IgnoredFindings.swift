internal import ClusterAssembly
internal import ClusterModel
internal import FaultTolerance
internal import Rules
internal import Syntax
internal import SystemCalls

/// Checks the files that were ignored or superseded, so that `check` can say which of them would
/// have had a warning or an error.
enum IgnoredFindings {
  /// Returns a notice that names the ignored files with warnings or errors, or `nil` if all are clean.
  static func notice(for reading: Reading, settings: RuleSettings, jobs: Int?) -> String? {
    // The faults of a sample, a backup or a guide matter to no cluster, unless the user asked about that file.
    let namedElsewhere = Set(reading.describedClusters.flatMap(\.skippedPaths))
    let uncheckedExclusions = reading.exclusions.filter { exclusion in
      let isNamed =
        reading.namedFiles.contains(exclusion.file) && !exclusion.disposition.rule.isLossless
      let mayBeDeployed = exclusion.isRealConfig && exclusion.disposition.rule != .backup
      return (mayBeDeployed || isNamed) && !namedElsewhere.contains(exclusion.path)
    }
    let documentsByFile = Dictionary(grouping: uncheckedExclusions.flatMap(\.documents), by: \.file)
    let documentGroups = documentsByFile.sorted { $0.key < $1.key }.map(\.value)

    let files = reading.files
    let namedFiles = reading.namedFiles
    let results = Parallel.map(count: documentGroups.count, jobs: jobs) { index -> String? in
      let documents = documentGroups[index]
      let isFaulty = hasWarningsOrErrors(
        documents, files: files, namedFiles: namedFiles, settings: settings)
      return isFaulty ? documents[0].path : nil
    }

    let paths = results.compactMap(\.self)
    guard !paths.isEmpty else { return nil }
    return paths.count == 1
      ? "the ignored file \(paths[0]) has warnings or errors; pass it by name to see them"
      : "the ignored files \(Notices.list(paths)) have warnings or errors; pass them by name to see them"
  }

  /// Returns whether the documents of one file have a warning or an error when checked by themselves.
  private static func hasWarningsOrErrors(
    _ documents: [Document], files: [SourceFile], namedFiles: Set<FileID>, settings: RuleSettings
  ) -> Bool {
    let assembly = Assembly(documents, options: Assembly.Options()) { files[$0] }
    for cluster in assembly.clusters + assembly.incompleteClusters {
      let view = ClusterView(
        cluster: cluster, assessment: Assessment(cluster), profile: settings.profile(of: cluster),
        files: files, namedFiles: namedFiles, offersAdvice: false)
      let findings = RuleEngine.findings(
        in: view, rules: Catalog.rules, loudness: settings.severity, edits: { _ in [] })
      if findings.contains(where: { $0.severity >= .warning }) { return true }
    }
    return false
  }
}

extension Cluster {
  /// The paths of the unused files that the cluster's summary names.
  fileprivate var skippedPaths: [String] {
    let rivalPaths = stated.rivals.compactMap { rival -> String? in
      if case .file(let path, _, _) = rival.source { path } else { nil }
    }
    return rivalPaths + stated.skippedFiles.map(\.path)
  }
}
