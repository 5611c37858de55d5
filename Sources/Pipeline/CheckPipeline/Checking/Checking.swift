package import ClusterModel
internal import FaultTolerance
internal import InputLoading
internal import ProjectConfig
package import Reports
package import Rules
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

  /// Returns the report for `check`: runs the rules, and then applies suppressions and the baseline.
  package static func report(of reading: Reading, options: Options, detail: Detail = .complete)
    -> CheckReport
  {
    report(of: reading, options: options, settings: RuleSettings(options, reading), detail: detail)
  }

  /// Returns the findings of every rule, or `nil` if no rule is turned off, so that `report` has them all.
  package static func reportOfAllRules(of reading: Reading, options: Options) -> CheckReport? {
    var settings = RuleSettings(options, reading)
    guard settings.turnsOffRules else { return nil }

    settings.disregardsSelection = true
    return report(of: reading, options: options, settings: settings, detail: .findings)
  }

  private static func report(
    of reading: Reading, options: Options, settings: RuleSettings, detail: Detail
  ) -> CheckReport {
    let checker = ClusterChecker(reading, settings: settings, detail: detail)
    let clusters = checker.checkModels(jobs: options.jobs)
    // A nested `.haplan.yaml` can hide the requirements of an outer one, which are then unproven.
    let hiddenPolicies = HiddenPolicies(reading, options, settings)
    let templates = checker.checkTemplates()

    // Collect the findings, and then remove the suppressed ones and the fixes that would do harm.
    var findings = reliableFindings(of: clusters, in: reading) + hiddenPolicies.findings
    if let emptyRun = EmptyRun.finding(reading, options, settings) { findings.append(emptyRun) }
    findings += templates.flatMap(\.findings)
    demoteDocumentationFixes(in: &findings, of: reading)

    let profiles = profilesByFile(of: clusters, templates: templates, in: reading)
    let singleDomainFiles = Set(clusters.filter(\.acceptsSingleDomain).flatMap(\.cluster.files))
    let suppressed = applySuppressions(
      to: &findings, of: reading, settings: settings, profiles: profiles,
      singleDomainFiles: singleDomainFiles)
    SharedFlagFixes.confine(&findings, of: reading)

    var summaries = clusters.compactMap(\.report)
    let unattachedTemplates = attachUncheckedTemplates(of: reading, to: &summaries)
    var report = CheckReport(
      version: HaplanVersion.text, clusters: summaries,
      findings: deduplicated(findings, in: reading),
      problems: problems(of: reading), skipped: reading.skipped, fileCount: reading.fileCount,
      rules: checker.rules.map { $0.about }, suppressed: suppressed)

    // A run without findings may still have left requirements or files unchecked, so report those.
    let tally = RequirementTally(clusters, settings: settings)
    report.unprovenCount = tally.unprovenCount + hiddenPolicies.findings.count
    report.deselectedCount = tally.deselectedCount
    report.limitedScopes = tally.limitedScopes
    report.changesRules = settings.changesRules
    report.unchecked = reading.unchecked + unattachedTemplates.map { ($0.path, $0.reason) }

    if let baseline = options.baseline {
      report.notices = baseline.apply(
        to: &report, isChecked: BaselineScope(reading, settings: settings).covers)
    }
    report.notices += hiddenPolicies.notices + tally.notices
    if detail == .complete,
      let notice = IgnoredFindings.notice(for: reading, settings: settings, jobs: options.jobs)
    {
      report.notices.append(notice)
    }
    return report
  }

  /// Returns the clusters' findings, except those about text that parses differently than intended.
  private static func reliableFindings(of clusters: [CheckedCluster], in reading: Reading)
    -> [Finding]
  {
    let misreadSpans = reading.problems.compactMap(\.problem.misread)
    var result: [Finding] = []
    for checked in clusters {
      let findings = withoutFixesOfUnreadValues(checked)
      let misreadInCluster = misreadSpans.filter { checked.cluster.files.contains($0.file) }
      result += removingUnreliable(findings, misreadSpans: misreadInCluster)
    }
    return result
  }

  /// Returns a cluster's findings without the fixes that edit a value which haplan did not understand.
  private static func withoutFixesOfUnreadValues(_ checked: CheckedCluster) -> [Finding] {
    let unreadSpans = checked.cluster.stated.unreadKeys.map(\.name.span)
    if unreadSpans.isEmpty { return checked.findings }

    func touchesUnreadValue(_ edit: TextEdit) -> Bool {
      unreadSpans.contains { $0.overlaps(edit.span) }
    }

    return checked.findings.map { finding in
      // The finding about the value itself may still correct its spelling.
      if finding.rule == Catalog.unreadKey.name { return finding }

      var finding = finding
      finding.fixes.removeAll { $0.edits.contains(where: touchesUnreadValue) }
      return finding
    }
  }

  /// Turns the fixes that would edit notes or transcripts into suggestions. Such files record what
  /// someone did, so a scan never edits them.
  private static func demoteDocumentationFixes(in findings: inout [Finding], of reading: Reading) {
    // An install script may count as documentation too, but it runs again, so it is worth fixing.
    let notes = reading.inputs.filter {
      $0.limit == .documentation && !$0.file.name.hasSuffix(".sh")
    }
    if notes.isEmpty { return }

    let files = Set(notes.map(\.file.id))
    for index in findings.indices { findings[index].suggestFixes(thatEdit: files) }
  }

  /// Returns the profile that each file was checked with. The first choice is the cluster that owns the
  /// file, then a cluster that reads it as a companion (such as group_vars), then a template.
  private static func profilesByFile(
    of clusters: [CheckedCluster], templates: [CheckedCluster], in reading: Reading
  ) -> [FileID: Profile] {
    var profiles: [FileID: Profile] = [:]
    for checked in clusters {
      for file in checked.cluster.files { profiles[file] = checked.profile }
    }

    func setDefault(_ profile: Profile, for files: [FileID]) {
      for file in files where profiles[file] == nil { profiles[file] = profile }
    }
    let filesWithCompanions = reading.filesWithCompanions()
    for checked in clusters {
      setDefault(checked.profile, for: filesWithCompanions(checked.cluster))
    }
    for checked in templates { setDefault(checked.profile, for: checked.cluster.files) }
    return profiles
  }

  /// Adds each template that was not checked in full to the summary of its cluster. Returns
  /// those that have no cluster and were not checked at all.
  private static func attachUncheckedTemplates(
    of reading: Reading, to reports: inout [ClusterReport]
  )
    -> [UncheckedTemplate]
  {
    var unattached: [UncheckedTemplate] = []
    for (template, inventory) in reading.templates.unchecked.uniqued(by: \.template.path) {
      // The reports are in the same order as `describedClusters`.
      func usesInventory(_ index: Int) -> Bool {
        guard let inventory else { return false }
        return reading.describedClusters[index].files.contains(inventory)
      }
      // With only one cluster, the template can belong to no other.
      let owner = reports.count == 1 ? 0 : reports.indices.first(where: usesInventory)
      guard let owner else {
        if !template.isPartlyChecked { unattached.append(template) }
        continue
      }

      let alreadyListed = reading.describedClusters[owner].stated.uncheckedTemplates
      if !alreadyListed.contains(where: { $0.path == template.path }) {
        reports[owner].summary.notChecked.append(.template(template))
      }
    }
    return unattached
  }

  /// Removes the findings about text that parses differently than its author intended. If there is
  /// such text, the other findings keep only their safe fixes, and only those that involve no misread file.
  private static func removingUnreliable(_ findings: [Finding], misreadSpans: [Span]) -> [Finding] {
    let misreadFiles = Set(misreadSpans.map(\.file))
    if misreadFiles.isEmpty { return findings }

    var reliable: [Finding] = []
    for var finding in findings {
      let isAboutMisreadText = misreadSpans.contains { $0.overlaps(finding.span) }
      if isAboutMisreadText { continue }

      let findingSpans = [finding.span] + finding.related.map(\.span)
      finding.fixes.removeAll { fix in
        if fix.safety != .safe { return true }
        let involvedSpans = findingSpans + fix.edits.map(\.span)
        return involvedSpans.contains { misreadFiles.contains($0.file) }
      }
      reliable.append(finding)
    }
    return reliable
  }

  /// Removes the findings that comments suppress, and adds findings for faulty or unused
  /// suppressions. Returns the removed findings.
  ///
  /// - Parameters:
  ///   - profiles: The profile that each file was checked with. Only these files are searched for comments.
  ///   - singleDomainFiles: The files of the clusters whose profile and requirements permit a single
  ///     failure domain.
  private static func applySuppressions(
    to findings: inout [Finding], of reading: Reading, settings: RuleSettings,
    profiles: [FileID: Profile], singleDomainFiles: Set<FileID>
  ) -> [SuppressedFinding] {
    let files = profiles.keys.sorted().compactMap { reading.file($0) }
    var review = SuppressionReview(files: files) {
      CalendarDay(daysSince1970: System.daysSince1970)
    }
    let hasSuppressions = !review.isEmpty
    guard hasSuppressions else { return [] }
    findings = review.filter(findings, of: reading.models.map(\.identity))
    findings = review.filterAcceptedOutages(findings) { name in
      reading.models.first { $0.name == name }.map { Assessment($0) }
    }

    func severity(of rule: RuleMetadata, in file: FileID) -> Severity? {
      guard let profile = profiles[file] else { return nil }
      let defaultSeverity = rule.grades.first?.severity(in: profile)
      return settings.severity(of: rule, in: file, graded: defaultSeverity)
    }

    // A suppression counts as unused only if its rule could have reported a finding.
    let pathsWithProblems = Set(reading.problems.map(\.path))
    let isOfStoppedCluster = reading.stoppedClusterTest()
    func couldReport(ruleNamed name: String, in file: FileID) -> Bool {
      // A file with an input problem may not have been read in full.
      let path = reading.file(file)?.path ?? ""
      guard let rule = Catalog.rule(named: name), !pathsWithProblems.contains(path) else {
        return false
      }
      // A single failure domain is permitted in this run, but `--profile prod` needs the suppression.
      if rule.about.tradeoff == .fewDomains, singleDomainFiles.contains(file) { return false }
      // An outage or a component that fails to start hides the cluster's other findings.
      return settings.isEnabled(rule.about, in: file) && !isOfStoppedCluster(file)
    }

    findings += review.findings(profileGrade: severity, wasAsked: couldReport)
    return review.accepted
  }

  /// Returns the problems with the inputs, for use in a report.
  package static func problems(of reading: Reading) -> ProblemReport {
    ProblemReport(problems: reading.problems, files: reading.files)
  }

  /// Returns the findings without those that repeat another finding or an input problem.
  private static func deduplicated(_ findings: [Finding], in reading: Reading) -> [Finding] {
    let problemSpans = reading.problems.compactMap(\.problem.span)
    var seenSpansByRule: [String: Set<Span>] = [:]
    return findings.filter { finding in
      // A finding next to an input problem, such as a syntax error, only follows from that problem.
      let isNextToProblem = problemSpans.contains { isNear($0, to: finding.span, in: reading) }
      if isNextToProblem { return false }

      // A finding that names no cluster is about a file, and repeats for each cluster in that file.
      if finding.cluster != nil { return true }
      return seenSpansByRule[finding.rule, default: []].insert(finding.span).inserted
    }
  }

  /// Returns whether two spans are close together on one line.
  private static func isNear(_ first: Span, to second: Span, in reading: Reading) -> Bool {
    guard first.file == second.file else { return false }

    // Being on one line is not enough, because a whole JSON document can be a single line.
    let maxBytes = 200
    let coveringSpan = first.union(second)
    guard coveringSpan.range.count < maxBytes, let file = reading.file(first.file) else {
      return false
    }
    return !file.text(coveringSpan).hasSubstring("\n")
  }

  /// Checks generated files before they are written to a directory of their own. Returns each
  /// finding with the path of its file.
  package static func findings(
    inDrafts drafts: [(path: String, text: String)], profile: Profile?
  ) -> [(path: String, finding: Finding)] {
    var options = Options()
    options.profile = profile
    options.allowsEmpty = true
    options.configuration = .none

    // Present the drafts as the result of scanning a directory that exists only in memory.
    let directory = "draft"
    let pathPrefix = "\(directory)/"
    var list = InputList()
    var texts: [String: [UInt8]] = [:]
    for (index, draft) in drafts.enumerated() {
      let path = pathPrefix + draft.path
      let bytes = Array(draft.text.utf8)
      texts[path] = bytes
      let file = SourceFile(id: FileID(UInt32(index)), path: path, bytes: bytes)
      list.inputs.append(InputList.Input(file: file, origin: .scanned(directory: directory)))
    }

    let reading = Reading.read(list, options: options, texts: texts, isClosed: true)
    let findings = report(of: reading, options: options, detail: .findings).findings
    return findings.compactMap { finding in
      guard let file = reading.file(finding.span.file) else { return nil }
      let draftPath = String(file.path.dropFirst(pathPrefix.count))
      return (path: draftPath, finding: finding)
    }
  }
}
