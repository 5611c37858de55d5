internal import ClusterAssembly
internal import FaultTolerance
internal import Rules
internal import Syntax
internal import SystemCalls

/// Checks the files that were ignored or superseded, so that `check` can say which of them would
/// have had a warning or an error.
enum IgnoredFindings {
  /// Returns the notice, or `nil` if all such files are clean.
  static func notice(for reading: Reading, _ settings: RuleSettings, jobs: Int?) -> String? {
    let relevant = reading.exclusions.filter { !$0.disposition.rule.isLossless }
    let byFile = Dictionary(grouping: relevant.flatMap(\.documents), by: \.file)
      .sorted { $0.key < $1.key }.map(\.value)
    let (files, named) = (reading.files, reading.namedFiles)
    let paths = Parallel.map(count: byFile.count, jobs: jobs) { index in
      hasFindings(byFile[index], files, named, settings) ? byFile[index][0].path : nil
    }.compactMap(\.self)
    guard !paths.isEmpty else { return nil }
    return paths.count == 1
      ? "the ignored file \(paths[0]) has warnings or errors; pass it by name to see them"
      : "the ignored files \(Notices.list(paths)) have warnings or errors; pass them by name to see them"
  }

  private static func hasFindings(
    _ documents: [Document], _ files: [SourceFile], _ named: Set<FileID>, _ settings: RuleSettings
  ) -> Bool {
    let assembly = Assembly(documents, options: Assembly.Options()) { files[$0] }
    return (assembly.clusters + assembly.incompleteClusters).contains { cluster in
      let view = ClusterView(
        cluster: cluster, assessment: Assessment(cluster), profile: settings.profile(of: cluster),
        files: files, namedFiles: named, offersAdvice: false)
      return RuleEngine.findings(
        in: view, rules: Catalog.rules, loudness: settings.severity, edits: { _ in [] }
      ).contains { $0.severity >= .warning }
    }
  }
}
