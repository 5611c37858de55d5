internal import ClusterModel
internal import FaultTolerance
internal import Reporting
internal import Rules
internal import Syntax
internal import SystemCalls

/// The last stage: the models with their certificates compared to the clock, and with the components
/// that fail to start, so that every command treats them as down.
struct CheckedStartup: Sendable {
  let models: ClusterModels
  /// For each model, the `StartupFailures` rules that found nothing.
  let silentRules: [[any Rule.Type]]

  private typealias Result = (
    refused: [Invocation], silentRules: [any Rule.Type], doubts: [FindingDoubt]
  )

  /// `webhooks` are the models of the webhooks that belong to no cluster, to which no policy applies.
  init(
    _ policy: AppliedPolicy, webhooks: [Cluster], problems: InputProblems, named: Set<FileID>,
    _ options: Options
  ) {
    let all = ClusterModels(
      clusters: policy.models.clusters,
      incompleteClusters: policy.models.incompleteClusters + webhooks)
    // The model itself has no clock.
    let time = options.asOf ?? System.secondsSince1970
    let clusters = all.all.map {
      $0.withUpkeepDependencies(at: time, isRequested: options.asOf != nil)
    }
    guard !problems.isUnrendered else {
      (models, silentRules) = (
        all.replacing(with: clusters), clusters.map { _ in StartupFailures.rules }
      )
      return
    }
    let (files, settings) = (policy.files, policy.settings)
    let misread = problems.all.compactMap(\.problem.misread)
    @Sendable func check(
      _ cluster: Cluster
    ) -> Result {
      let needsDoubts = cluster.stated.requirements != nil || options.comparesDesigns
      return Self.startupFailures(
        of: cluster, files, named, settings, misread, needsDoubts: needsDoubts)
    }
    let checked = Parallel.map(count: clusters.count, jobs: options.jobs) { index in
      let (refused, silent, doubts) = check(clusters[index])
      let doubted = clusters[index].with(doubts: doubts)
      guard !refused.isEmpty else { return (cluster: doubted, silent: silent) }
      let cluster = doubted.withStartupFailures(refused).with(supposed: {
        $0.withStartupFailures(check($0).refused)
      })
      return (cluster, silent)
    }
    models = all.replacing(with: checked.map(\.cluster))
    silentRules = checked.map(\.silent)
  }

  private static func startupFailures(
    of cluster: Cluster, _ files: [SourceFile], _ named: Set<FileID>, _ settings: RuleSettings,
    _ misread: [Span], needsDoubts: Bool
  ) -> Result {
    let view = ClusterView(
      cluster: cluster, assessment: Assessment(cluster), profile: .standard, files: files,
      namedFiles: named)
    // An inventory's flags are in group_vars, which are not among the cluster's own files.
    lazy var flagFiles =
      (cluster.files + cluster.flagSets.flatMap(\.flags).map(\.nameSpan.file)).uniqued
    lazy var comments = SuppressionReview(files: flagFiles.compactMap { files[$0] }) {
      CalendarDay(daysSince1970: System.daysSince1970)
    }
    func isAccepted(_ rule: RuleMetadata, _ risk: Risk, _ place: Span) -> Bool {
      settings.isIgnored(rule, in: place.file)
        || comments.accepts(rule.name, about: risk, in: cluster.identity, at: place)
        || misread.contains { $0.overlaps(place) }
    }

    let (refused, silentRules) = StartupFailures.check(view, isAccepted: isAccepted)
    guard needsDoubts else { return (refused, silentRules, []) }

    let doubts = FindingDoubts.all(in: view, skipping: silentRules, isAccepted: isAccepted)
    return (refused, silentRules, doubts)
  }
}
