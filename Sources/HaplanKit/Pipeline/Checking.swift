package import ClusterModel
internal import Discovery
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

  /// Returns the report for `check`: runs the rules, and then applies suppressions and the baseline.
  package static func report(of reading: Reading, options: Options, detail: Detail = .complete)
    -> CheckReport
  {
    let settings = RuleSettings(options, reading)
    let checker = ClusterChecker(reading, settings: settings, detail: detail)
    let clusters = checker.checkModels(jobs: options.jobs)
    // A nested `.haplan.yaml` can hide the requirements of an outer one, which are then unproven.
    let hiddenPolicies = HiddenPolicies(reading, options, settings)
    let templates = checker.checkTemplates()

    var findings = reliableFindings(of: clusters, in: reading) + hiddenPolicies.findings
    if let emptyRun = EmptyRun.finding(reading, options, settings) { findings.append(emptyRun) }
    findings += templates.flatMap(\.findings)
    demoteDocumentationFixes(in: &findings, of: reading)

    let suppressed = applySuppressions(
      to: &findings, of: reading, settings: settings,
      profiles: profilesByFile(of: clusters, templates: templates, in: reading),
      singleDomainFiles: Set(clusters.filter(\.acceptsSingleDomain).flatMap(\.cluster.files)))
    SharedFlagFixes.confine(&findings, of: reading)

    var summaries = clusters.compactMap(\.report)
    let unattachedTemplates = attachUncheckedTemplates(of: reading, to: &summaries)
    var report = CheckReport(
      version: HaplanVersion.text, clusters: summaries, findings: deduplicated(findings, reading),
      problems: problems(of: reading), skipped: reading.skipped, fileCount: reading.fileCount,
      rules: checker.rules.map { $0.about }, suppressed: suppressed)
    let tally = RequirementTally(clusters, settings)
    report.unprovenCount = tally.unprovenCount + hiddenPolicies.findings.count
    report.deselectedCount = tally.deselectedCount
    report.limitedScopes = tally.limitedScopes
    report.unchecked = reading.unchecked + unattachedTemplates.map { ($0.path, $0.reason) }

    if let baseline = options.baseline {
      report.notices = baseline.apply(
        to: &report, isChecked: BaselineScope(reading, settings: settings).covers)
    }
    report.notices += hiddenPolicies.notices + tally.notices
    if detail == .complete,
      let notice = IgnoredFindings.notice(for: reading, settings, jobs: options.jobs)
    {
      report.notices.append(notice)
    }
    return report
  }

  /// Returns the clusters' findings, except those about text that parses differently than intended.
  private static func reliableFindings(of clusters: [CheckedCluster], in reading: Reading)
    -> [Finding]
  {
    let misread = reading.problems.compactMap(\.problem.misread)
    return clusters.flatMap { checked in
      removingUnreliable(
        withoutFixesOfUnreadValues(checked),
        misread.filter { checked.cluster.files.contains($0.file) })
    }
  }

  /// Returns a cluster's findings without the fixes that edit a value which haplan did not understand. The
  /// finding about that value may still correct its spelling.
  private static func withoutFixesOfUnreadValues(_ checked: CheckedCluster) -> [Finding] {
    let unread = checked.cluster.stated.unreadKeys.map(\.name.span)
    if unread.isEmpty { return checked.findings }

    return checked.findings.map { finding in
      if finding.rule == Catalog.unreadKey.name { return finding }

      var finding = finding
      finding.fixes.removeAll { fix in
        fix.edits.contains { edit in unread.contains { $0.overlaps(edit.span) } }
      }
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

  /// Removes the findings in `misread` spans. If there is such a span, the other findings keep only
  /// their safe fixes, and only those that involve no misread file.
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
  /// suppressions. Returns the removed findings. `singleDomainFiles` belong to the clusters whose
  /// profile and requirements permit a single failure domain.
  private static func applySuppressions(
    to findings: inout [Finding], of reading: Reading, settings: RuleSettings,
    profiles: [FileID: Profile], singleDomainFiles: Set<FileID>
  ) -> [SuppressedFinding] {
    let files = profiles.keys.sorted().compactMap { reading.file($0) }
    let today = { CalendarDay(daysSince1970: System.daysSince1970) }
    var review = SuppressionReview(files: files) { today() }
    guard !review.isEmpty else { return [] }
    findings = review.filter(findings, of: reading.models.map(\.identity))

    func severity(of rule: RuleMetadata, in file: FileID) -> Severity? {
      guard let profile = profiles[file] else { return nil }
      return settings.severity(of: rule, in: file, graded: rule.grades.first?.severity(in: profile))
    }

    // A suppression counts as unused only if its rule could have reported a finding.
    let pathsWithProblems = Set(reading.problems.map(\.path))
    let isOfStoppedCluster = reading.stoppedClusterTest()
    func couldReport(ruleNamed name: String, in file: FileID) -> Bool {
      let path = reading.file(file)?.path ?? ""
      guard let rule = Catalog.rule(named: name), !pathsWithProblems.contains(path) else {
        return false
      }
      // A single failure domain is permitted in this run, but `--profile prod` needs the suppression.
      if rule.about.tradeoff == .fewDomains, singleDomainFiles.contains(file) { return false }
      return settings.isEnabled(rule.about, in: file) && !isOfStoppedCluster(file)
    }

    findings += review.findings(profileGrade: severity, wasAsked: couldReport)
    return review.accepted
  }

  /// Returns the problems with the inputs, for use in a report.
  package static func problems(of reading: Reading) -> ProblemReport {
    ProblemReport(problems: reading.problems, files: reading.files)
  }

  /// Deduplicates file-level findings, which repeat if a file holds several clusters. Also drops
  /// findings next to an input problem, such as a syntax error, because they only follow from it.
  private static func deduplicated(_ findings: [Finding], _ reading: Reading) -> [Finding] {
    let problemSpans = reading.problems.compactMap(\.problem.span)
    var spansByRule: [String: Set<Span>] = [:]
    return findings.filter { finding in
      if problemSpans.contains(where: { isNear($0, to: finding.span, in: reading) }) {
        return false
      }
      if finding.cluster != nil { return true }
      return spansByRule[finding.rule, default: []].insert(finding.span).inserted
    }
  }

  /// Returns whether two spans are close together on one line.
  private static func isNear(_ first: Span, to second: Span, in reading: Reading) -> Bool {
    let both = first.union(second)
    return first.file == second.file && both.range.count < 200
      && reading.file(first.file)?.text(both).hasSubstring("\n") == false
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
