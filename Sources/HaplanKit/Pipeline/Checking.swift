package import ClusterModel
internal import Discovery
internal import FaultTolerance
package import Reporting
package import Rules
internal import Settings
internal import Syntax
internal import SystemCalls

/// Runs the rules on the clusters that were read.
package enum Checking {
  /// The parts of a report that a caller needs.
  package enum Detail {
    case complete
    /// The findings, without summaries or advice.
    case findings
    /// The same, except that findings below the severity of an error may be missing.
    case errors
  }

  /// Returns the report for `check`.
  package static func report(of reading: Reading, options: Options, detail: Detail = .complete)
    -> CheckReport
  {
    let settings = RuleSettings(options, reading)
    let isComplete = detail == .complete
    let catalog = detail == .errors ? settings.rulesBehindErrors : Catalog.rules
    let verifying = isComplete ? reading.ruleCheck(settings) : nil
    let rules =
      settings.isUniform && !settings.runsAllRules
      ? catalog.filter { settings.isEnabled($0.about) } : catalog
    @Sendable func without(_ silent: [any Rule.Type]) -> [any Rule.Type] {
      rules.filter { rule in !silent.contains { $0 == rule } }
    }
    // Templates are not linted, but their verdict must meet the requirements.
    let others =
      reading.isUnrendered
      ? rules.filter { $0.about.category == .requirements } : without(StartupFailures.rules)
    let models = reading.models
    let illustrative = reading.examples
    @Sendable func check(_ index: Int, findsFix: Bool) -> CheckedCluster {
      let silent = reading.silentRules[index]
      let own =
        silent.count == StartupFailures.rules.count
        ? others : silent.isEmpty ? rules : without(silent)
      return checkCluster(
        models[index], own, silent: silent,
        hasSummary: isComplete && index < reading.describedClusters.count, findsFix: findsFix,
        verifying: verifying, of: reading, settings, illustrative: illustrative)
    }
    // Only the first failing clusters get a fix. Which of the later ones qualify is not known yet.
    var judged = Parallel.map(count: models.count, jobs: options.jobs) { index in
      check(index, findsFix: index < CheckReport.maxFixes)
    }
    let failing = judged.indices.filter { judged[$0].report?.needsFix == true }
    for index in failing.prefix(CheckReport.maxFixes) where index >= CheckReport.maxFixes {
      judged[index] = check(index, findsFix: true)
    }
    let misread = reading.problems.compactMap(\.problem.misread)
    var findings = zip(models, judged).flatMap { cluster, judged in
      removingUnreliable(judged.findings, misread.filter { cluster.files.contains($0.file) })
    }
    let hidden = HiddenPolicies(reading, options, settings)
    findings += hidden.findings + [EmptyRun.finding(reading, options, settings)].compactMap(\.self)
    var profiles: [FileID: Profile] = [:]
    for (cluster, judged) in zip(models, judged) {
      for file in cluster.files { profiles[file] = judged.profile }
    }
    let allFiles = reading.filesWithCompanions()
    for (cluster, judged) in zip(models, judged) {
      for file in allFiles(cluster) where profiles[file] == nil { profiles[file] = judged.profile }
    }
    for model in reading.templates.models {
      // A template that may not be deployed gets at most a warning, as an example does.
      let checked = checkCluster(
        model, rules.filter { $0.about.category == .loadBalancer }, silent: [], hasSummary: false,
        verifying: nil, of: reading, settings, illustrative: reading.templates.checked)
      findings += checked.findings.filter { !$0.concernsTopology }
      for file in model.files where profiles[file] == nil { profiles[file] = checked.profile }
    }
    // Notes and transcripts record what someone did, so a scan never edits them.
    let notes = Set(
      reading.inputs.filter { $0.limit == .documentation && !$0.file.name.hasSuffix(".sh") }.map(
        \.file.id))
    for index in findings.indices where !notes.isEmpty {
      findings[index].suggestFixes(thatEdit: notes)
    }
    var summaries = judged.compactMap(\.report)
    let unplaced = nameUncheckedTemplates(of: reading, in: &summaries)
    let singleDomainFiles = Set(
      zip(models, judged).filter(\.1.acceptsSingleDomain).flatMap(\.0.files))
    let accepted = applySuppressions(
      &findings, reading, settings, profiles, singleDomainFiles: singleDomainFiles)
    var report = CheckReport(
      version: HaplanVersion.text,
      clusters: summaries,
      findings: deduplicated(findings, reading), problems: problems(of: reading),
      skipped: reading.skipped,
      fileCount: reading.fileCount, rules: rules.map { $0.about }, suppressed: accepted)
    if let baseline = options.baseline { report.notices = baseline.apply(to: &report) }
    report.unprovenCount = judged.reduce(hidden.findings.count) { $0 + $1.unprovenCount }
    report.notices += hidden.notices
    report.unchecked = reading.unchecked + unplaced.map { ($0.path, $0.reason) }
    if isComplete, let notice = IgnoredFindings.notice(for: reading, settings, jobs: options.jobs) {
      report.notices.append(notice)
    }
    return report
  }

  /// Adds each template that was not checked in full to the summary of the nearest cluster. Returns
  /// those that have no such cluster and were not checked at all.
  private static func nameUncheckedTemplates(of reading: Reading, in reports: inout [ClusterReport])
    -> [UncheckedTemplate]
  {
    reading.templates.unchecked.uniqued(by: \.template.path).compactMap { template, inventory in
      let owner = reports.indices.first {
        reports.count == 1 || inventory.map(reading.describedClusters[$0].files.contains) == true
      }
      guard let owner else { return template.isPartlyChecked ? nil : template }
      if !reading.describedClusters[owner].stated.uncheckedTemplates.contains(where: {
        $0.path == template.path
      }) {
        reports[owner].summary.notChecked.append(.template(template))
      }
      return nil
    }
  }

  /// Removes the findings in spans that parse differently than intended. Of the remaining fixes,
  /// only safe ones that involve no such file are kept.
  private static func removingUnreliable(_ findings: [Finding], _ misread: [Span]) -> [Finding] {
    let files = Set(misread.map(\.file))
    if files.isEmpty { return findings }
    return findings.compactMap { finding in
      if misread.contains(where: { $0.overlaps(finding.span) }) { return nil }
      var finding = finding
      let places = [finding.span] + finding.related.map(\.span)
      finding.fixes.removeAll { fix in
        fix.safety != .safe
          || (places + fix.edits.map(\.span)).contains { files.contains($0.file) }
      }
      return finding
    }
  }

  /// Removes the findings that comments suppress, and adds findings for faulty or unused
  /// suppressions.
  private static func applySuppressions(
    _ findings: inout [Finding], _ reading: Reading, _ settings: RuleSettings,
    _ profiles: [FileID: Profile], singleDomainFiles: Set<FileID>
  ) -> [SuppressedFinding] {
    let files = profiles.keys.sorted().compactMap { reading.file($0) }
    var review = SuppressionReview(files: files) {
      CalendarDay(daysSince1970: System.daysSince1970)
    }
    guard !review.isEmpty else { return [] }
    findings = review.filter(findings)
    let broken = Set(reading.problems.map(\.path))
    let grade: (RuleMetadata, FileID) -> Severity? = { about, file in
      guard let profile = profiles[file] else { return nil }
      return settings.severity(
        of: about, in: file, graded: about.grades.first?.severity(in: profile))
    }
    findings += review.findings(profileGrade: grade) { name, file in
      guard let rule = Catalog.rule(named: name),
        !broken.contains(reading.file(file)?.path ?? "")
      else { return false }
      // The `prod` profile would report the single failure domain, and so need the suppression.
      if rule.about.tradeoff == .fewDomains, singleDomainFiles.contains(file) { return false }
      return settings.isEnabled(rule.about, in: file)
    }
    return review.accepted
  }

  /// The result for one cluster. A fragment has no report.
  private final class CheckedCluster: Sendable {
    let findings: [Finding]
    let profile: Profile
    let report: ClusterReport?
    let unprovenCount: Int
    let acceptsSingleDomain: Bool

    init(findings: [Finding], profile: Profile, report: ClusterReport?, assessment: Assessment) {
      unprovenCount = assessment.requirements.count { $0.status == .notProven }
      acceptsSingleDomain = assessment.cluster.levels.contains(
        where: assessment.acceptsSingleDomain)
      self.findings = findings
      self.profile = profile
      self.report = report
    }
  }

  /// Runs `rules` on one cluster. The `silent` ones have already run and found nothing.
  private static func checkCluster(
    _ cluster: Cluster, _ rules: [any Rule.Type], silent: [any Rule.Type], hasSummary: Bool,
    findsFix: Bool = false,
    verifying: RuleCheck?, of reading: Reading, _ settings: RuleSettings, illustrative: Set<FileID>
  ) -> CheckedCluster {
    let assessment = Assessment(cluster, rules: verifying)
    // A template shows too little of a cluster to tell whether that is a lab.
    let isTemplate = reading.templates.models.contains { $0 === cluster }
    let profile =
      isTemplate ? settings.chosenProfile(of: cluster) ?? .standard : settings.profile(of: cluster)
    let view = ClusterView(
      cluster: cluster, assessment: assessment, profile: profile, files: reading.files,
      namedFiles: reading.namedFiles, silentRules: silent, offersAdvice: verifying != nil)
    view.examples = illustrative
    let edits = EditBuilder(cluster: cluster, files: reading.files)
    var findings = RuleEngine.findings(
      in: view, rules: rules,
      loudness: { settings.severity(of: $0, in: $1, graded: $2) },
      edits: edits.edits)
    var report =
      hasSummary
      ? ClusterReport(
        cluster, assessment: assessment, profile: profile,
        paths: cluster.files.compactMap { reading.file($0)?.path }) : nil
    if findsFix, report?.needsFix == true {
      // The findings about topology and the summary get the same verified advice.
      report?.addFix(from: assessment)
      findings = view.addingAdvice(to: findings)
    }
    return CheckedCluster(
      findings: findings, profile: profile, report: report,
      assessment: assessment)
  }

  /// Returns the problems with the inputs, for use in a report.
  package static func problems(of reading: Reading) -> ProblemReport {
    ProblemReport(problems: reading.problems, files: reading.files)
  }

  /// Deduplicates file-level findings, which repeat if a file holds several clusters. Also drops
  /// findings on a line that has an input problem, which is the real mistake, unless the two are
  /// far apart on a long line.
  private static func deduplicated(_ findings: [Finding], _ reading: Reading) -> [Finding] {
    var seen: [String: Set<Span>] = [:]
    let refused = reading.problems.compactMap(\.problem.span)
    return findings.filter { finding in
      let isOnRefusedLine = refused.contains { place in
        let both = place.union(finding.span)
        return place.file == finding.span.file && both.range.count < 200
          && reading.file(place.file)?.text(both).hasSubstring("\n") == false
      }
      return !isOnRefusedLine
        && (finding.cluster != nil
          || seen[finding.rule, default: []].insert(finding.span).inserted)
    }
  }

  /// Checks generated files before they are written to a directory of their own. Returns each
  /// finding with the path of its file.
  package static func findings(
    inDrafts drafts: [(path: String, text: String)], profile: Profile?
  ) -> [(path: String, finding: Finding)] {
    let directory = "draft"
    var options = Options()
    options.profile = profile
    options.allowsEmpty = true
    options.configuration = .none
    var list = InputList()
    var texts: [String: [UInt8]] = [:]
    for (index, draft) in drafts.enumerated() {
      let (path, bytes) = ("\(directory)/\(draft.path)", Array(draft.text.utf8))
      texts[path] = bytes
      let file = SourceFile(id: FileID(UInt32(index)), path: path, bytes: bytes)
      list.inputs.append(.init(file: file, origin: .scanned(directory: directory)))
    }
    let reading = Reading.read(list, options: options, texts: texts, isClosed: true)
    return report(of: reading, options: options, detail: .findings).findings.compactMap { finding in
      reading.file(finding.span.file).map {
        (String($0.path.dropFirst(directory.count + 1)), finding)
      }
    }
  }
}
