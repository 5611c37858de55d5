internal import ClusterFormats
internal import ClusterModel
internal import FaultTolerance
internal import Reporting
internal import Rules
internal import Syntax
internal import SystemCalls

extension Reading {
  /// The startup stage, between assembly and assessment. Records in each cluster which components
  /// fail to start, so that every command treats them as down.
  mutating func checkStartup(_ options: Options) {
    if isUnrendered { return }
    let settings = RuleSettings(options, self)
    let (clusters, files, named) = (models, files, namedFiles)
    let misread = problems.compactMap(\.problem.misread)
    @Sendable func check(
      _ cluster: Cluster
    ) -> (refused: [Invocation], silentRules: [any Rule.Type]) {
      Self.startupFailures(of: cluster, files, named, settings, misread)
    }
    let checked = Parallel.map(count: clusters.count, jobs: options.jobs) { index in
      let (refused, silent) = check(clusters[index])
      guard !refused.isEmpty else { return (cluster: clusters[index], silent: silent) }
      let cluster = clusters[index].with(
        refused: refused, supposed: { $0.with(refused: check($0).refused) })
      return (cluster, silent)
    }
    fragments = checked.suffix(fragments.count).map(\.cluster)
    describedClusters = checked.dropLast(fragments.count).map(\.cluster)
    silentRules = checked.map(\.silent)
  }

  private static func startupFailures(
    of cluster: Cluster, _ files: [SourceFile], _ named: Set<FileID>, _ settings: RuleSettings,
    _ misread: [Span]
  ) -> (refused: [Invocation], silentRules: [any Rule.Type]) {
    let view = ClusterView(
      cluster: cluster, assessment: Assessment(cluster), profile: .standard, files: files,
      namedFiles: named)
    lazy var comments = SuppressionReview(files: cluster.files.compactMap { files[$0] }) {
      CalendarDay(daysSince1970: System.daysSince1970)
    }
    return StartupFailures.check(view) { rule, place in
      settings.isIgnored(rule, in: place.file) || comments.accepts(rule.name, at: place)
        || misread.contains { $0.overlaps(place) }
    }
  }
}
