internal import ClusterModel
internal import FaultTolerance
internal import Reports
internal import Rules
internal import Syntax
internal import SystemCalls

/// Selects the rules for each cluster of a run, and runs them.
struct ClusterChecker: Sendable {
  /// The rules that may report a finding in this run.
  let rules: [any Rule.Type]
  /// The rules for a cluster whose components all start. Most do, so the list is built only once. If
  /// every input is a template, it has only the rules on requirements and single points of failure.
  private let rulesAfterStartup: [any Rule.Type]
  private let reading: Reading
  private let settings: RuleSettings
  private let includesSummaries: Bool
  /// Verifies advice by running the rules on the changed cluster; `nil` if no advice is needed.
  private let adviceCheck: RuleCheck?
  private let editors = ClusterEditors()

  init(_ reading: Reading, settings: RuleSettings, detail: Checking.Detail) {
    self.reading = reading
    self.settings = settings
    includesSummaries = detail == .complete
    adviceCheck = detail == .complete ? reading.ruleCheck(settings) : nil

    let catalog = detail == .errors ? settings.rulesBehindErrors : Catalog.rules
    // If the settings differ between files, a rule that is off for one file may be on for another.
    let canSkipDisabledRules = settings.isUniform && !settings.runsAllRules
    rules = canSkipDisabledRules ? catalog.filter { settings.isEnabled($0.about) } : catalog

    if reading.isUnrendered {
      // Every input is a template. Those are not linted, but their verdict gets its findings.
      rulesAfterStartup = rules.filter {
        $0.about.category == .requirements || $0.about.reportsSinglePoints
      }
    } else {
      rulesAfterStartup = rules.without(StartupFailures.rules)
    }
  }

  /// Checks the models in parallel. The search for a fix is slow, so only the first
  /// `maxFixes` failing clusters get one.
  func checkModels(jobs: Int?) -> [CheckedCluster] {
    let models = reading.models
    // A cluster this early in the list is certain to be among the first to fail, if it fails at all.
    var results = Parallel.map(count: models.count, jobs: jobs) { index in
      check(models[index], at: index, findsFix: index < CheckReport.maxFixes)
    }

    // Only now is it known which of the later clusters are among the first to fail.
    let failingIndices = results.indices.filter { results[$0].report?.needsFix == true }
    for index in failingIndices.prefix(CheckReport.maxFixes) {
      let wasCheckedWithFix = index < CheckReport.maxFixes
      if !wasCheckedWithFix { results[index] = check(models[index], at: index, findsFix: true) }
    }
    return results
  }

  /// Runs the load balancer rules on the templates that belong to no cluster.
  func checkTemplates() -> [CheckedCluster] {
    reading.templates.models.map { model in
      // A template that may not be deployed gets at most a warning, as an example does.
      let samples = Doubt.Reach.findings(.located(in: reading.templates.checked))
      let template = model.adding([Doubt(aboutSampleAt: model.anchor, reach: samples)])
      // A template shows too little of a cluster to tell whether that is a lab.
      let profile = settings.chosenProfile(of: template) ?? .standard
      let view = ClusterView(
        cluster: template, assessment: Assessment(template), profile: profile, files: reading.files,
        namedFiles: reading.namedFiles, offersAdvice: false)

      let findings = run(rules.filter { $0.about.category == .loadBalancer }, in: view)
      // The template alone does not show how many machines there are, or where they run.
      return CheckedCluster(view, findings: findings.filter { !$0.concernsTopology }, report: nil)
    }
  }

  /// Runs the rules on a cluster, and builds its summary if the caller needs one.
  ///
  /// - Parameters:
  ///   - index: The position of the cluster in `reading.models`.
  ///   - findsFix: Whether to run the slow search for a topology change, if the cluster needs one.
  private func check(_ cluster: Cluster, at index: Int, findsFix: Bool) -> CheckedCluster {
    // These startup rules found nothing while the cluster was read, and need not run again.
    let silentRules = reading.silentRules[index]
    let assessment = Assessment(cluster, rules: adviceCheck)
    let profile = settings.profile(of: cluster)
    let view = ClusterView(
      cluster: cluster, assessment: assessment, profile: profile, files: reading.files,
      namedFiles: reading.namedFiles, silentRules: silentRules, offersAdvice: adviceCheck != nil)

    var findings = run(remainingRules(after: silentRules), in: view)
    // The incomplete clusters follow the described ones, and get no verdict.
    let isIncomplete = index >= reading.describedClusters.count
    guard includesSummaries, !isIncomplete else {
      return CheckedCluster(view, findings: findings, report: nil)
    }

    let paths = cluster.files.compactMap { reading.file($0)?.path }
    var report = ClusterReport(cluster, assessment: assessment, profile: profile, paths: paths)
    if findsFix, report.needsFix {
      // The findings about topology and the summary get the same verified advice.
      findings = view.addingAdvice(to: findings)
      let isPrintedWithFinding = findings.contains { !$0.helpSteps.isEmpty }
      report.addFix(from: assessment, isPrinted: isPrintedWithFinding)
    }
    return CheckedCluster(view, findings: findings, report: report)
  }

  /// Returns the rules to run, given the startup rules that have already run and found nothing.
  private func remainingRules(after silentRules: [any Rule.Type]) -> [any Rule.Type] {
    let passedAllStartupRules = silentRules.count == StartupFailures.rules.count
    if passedAllStartupRules { return rulesAfterStartup }
    return silentRules.isEmpty ? rules : rules.without(silentRules)
  }

  /// Returns the findings of these rules, with the text edits for their fixes.
  private func run(_ rules: [any Rule.Type], in view: ClusterView) -> [Finding] {
    let editBuilder = EditBuilder(cluster: view.cluster, files: reading.files, editors: editors)
    let findings = RuleEngine.findings(
      in: view, rules: rules, loudness: settings.severity, edits: editBuilder.edits)
    return findings.map { finding in
      var finding = finding
      if let step = finding.need.flatMap(view.assessment.step) {
        finding.help = step.textWithLine
      }
      if view.cluster.formats.contains(.clusterAPI) {
        finding.notes +=
          reading.stepsForTemplates(changedBy: finding.fixes.first?.edits ?? []).map(\.value)
          .uniqued
      }
      return finding
    }
  }
}

/// The result for one cluster. An incomplete cluster or a template has no report.
final class CheckedCluster: Sendable {
  let cluster: Cluster
  let findings: [Finding]
  let profile: Profile
  let report: ClusterReport?
  let requirements: [RequirementOutcome]
  let acceptsSingleDomain: Bool

  fileprivate init(_ view: ClusterView, findings: [Finding], report: ClusterReport?) {
    let assessment = view.assessment
    cluster = view.cluster
    profile = view.profile
    requirements = assessment.requirements
    acceptsSingleDomain = assessment.cluster.levels.contains {
      assessment.domainRisk(at: $0) == .assumed
    }
    self.findings = findings
    self.report = report
  }
}

extension [any Rule.Type] {
  fileprivate func without(_ excluded: Self) -> Self {
    filter { rule in !excluded.contains { $0 == rule } }
  }
}
