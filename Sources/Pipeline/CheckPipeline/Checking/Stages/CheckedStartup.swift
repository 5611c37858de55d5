internal import ClusterModel
internal import FaultTolerance
internal import Reports
internal import Rules
internal import Syntax
internal import SystemCalls

/// The last stage: the models with their certificates compared to the clock, and with the components
/// that fail to start, so that every command treats them as down.
struct CheckedStartup: Sendable {
  let models: ClusterModels
  /// For each model, the rules that have run and found nothing.
  let silentRules: [[any Rule.Type]]

  /// Adds certificate expiry and etcd's disk quota to every model, and runs the startup rules on the
  /// models in parallel.
  ///
  /// - Parameter webhooks: The models of the webhooks that belong to no cluster, to which no policy applies.
  init(
    _ policy: AppliedPolicy, webhooks: [Cluster], problems: InputProblems, namedFiles: Set<FileID>,
    samples: Set<FileID>,
    options: Options
  ) {
    let uncheckedModels = ClusterModels(
      clusters: policy.models.clusters,
      incompleteClusters: policy.models.incompleteClusters + webhooks)

    // The model itself has no clock, so it needs the time at which to check its certificates.
    let time = options.asOf ?? System.secondsSince1970
    // No cluster is known to run from an unrendered template.
    let samples = problems.isUnrendered ? Set(policy.files.map(\.id)) : samples
    let clusters = uncheckedModels.all.map { cluster in
      cluster.withUpkeepDependencies(at: time, isRequested: options.asOf != nil).doubting(
        samples: samples)
    }

    // If every input is a template, no component reads them as they are, so the rules count as passed.
    if problems.isUnrendered {
      models = uncheckedModels.replacing(with: clusters)
      silentRules = Array(repeating: StartupFailures.rules, count: clusters.count)
      return
    }

    let checker = StartupChecker(
      files: policy.files, namedFiles: namedFiles, settings: policy.settings,
      misreadSpans: problems.all.compactMap(\.problem.misread))
    let results = Parallel.map(count: clusters.count, jobs: options.jobs) { index in
      checker.check(clusters[index])
    }
    models = uncheckedModels.replacing(with: results.map(\.cluster))
    silentRules = results.map(\.silentRules)
  }
}

/// Runs the rules that detect a component which fails to start.
private struct StartupChecker: Sendable {
  let files: [SourceFile]
  let namedFiles: Set<FileID>
  let settings: RuleSettings
  /// The text that parses differently than its author intended.
  let misreadSpans: [Span]

  /// Returns the cluster with its startup failures and doubts recorded, and the rules that found nothing.
  func check(_ cluster: Cluster) -> (cluster: Cluster, silentRules: [any Rule.Type]) {
    let outcome = runRules(on: cluster)
    var checked = cluster.adding(outcome.doubts)
    if !outcome.refused.isEmpty {
      // `supposed` is the same cluster with defaults for the missing facts. It has the same flags, so it
      // fails only if this one does, but its invocations are its own and must be marked again.
      checked = checked.withStartupFailures(outcome.refused).with(supposed: { variant in
        variant.withStartupFailures(runRules(on: variant).refused)
      })
    }
    return (checked, outcome.silentRules)
  }

  /// Runs the startup rules on a cluster. A finding that is ignored, suppressed or about misread text
  /// does not count as a failure.
  private func runRules(on cluster: Cluster) -> StartupFailures.Outcome {
    let view = ClusterView(
      cluster: cluster, assessment: Assessment(cluster), profile: .standard, files: files,
      namedFiles: namedFiles)

    // An inventory's flags are in group_vars, which are not among the cluster's own files. Most
    // clusters have no finding, so the files are searched for suppressions only on demand.
    lazy var flagFiles =
      (cluster.files + cluster.flagSets.flatMap(\.flags).map(\.nameSpan.file)).uniqued
    lazy var suppressions = SuppressionReview(files: flagFiles.compactMap { files[$0] }) {
      CalendarDay(daysSince1970: System.daysSince1970)
    }
    func isAccepted(_ rule: RuleMetadata, _ risk: Risk, _ span: Span) -> Bool {
      settings.isIgnored(rule, in: span.file)
        || suppressions.accepts(rule.name, about: risk, in: cluster.identity, at: span)
        || misreadSpans.contains { $0.overlaps(span) }
    }

    return StartupFailures.check(view, isAccepted: isAccepted)
  }
}

extension Cluster {
  /// Returns the cluster with a doubt about its findings in files that no cluster is known to run from.
  func doubting(samples: Set<FileID>) -> Cluster {
    // A spec is written for haplan, so it is not a guess even among examples.
    let isSpec = formats.contains(.haplan) && !stated.isDescription
    guard !isSpec, stated.declaration?.coversNodes != true, files.contains(where: samples.contains)
    else { return self }
    return adding([Doubt(aboutSampleAt: anchor, reach: .findings(.located(in: samples)))])
  }
}
