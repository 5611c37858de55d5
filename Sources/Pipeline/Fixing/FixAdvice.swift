package import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
package import InputLoading
internal import OutputSupport
package import Reports
internal import Rules
internal import Syntax
internal import SystemCalls

/// Chooses the command that `check` recommends, and finds out what it does by running it in memory.
package struct FixAdvice {
  private let list: InputList
  private let reading: Reading
  private let options: Options
  private let acceptedRisks: AcceptedRisks

  /// A command that has run in memory.
  private struct Run {
    let command: SuggestedCommand
    let result: FixResult
    /// The findings that `check` would report afterward, except those in `unaffected` files.
    let after: CheckReport
    /// The clusters of `after`, whose file IDs may differ from those before the run.
    let clusters: [Cluster]
    /// The paths of the files whose findings the command cannot change.
    var unaffected: Set<String> = []
  }

  package init(_ list: InputList, reading: Reading, options: Options) {
    self.list = list
    self.reading = reading
    self.options = options
    acceptedRisks = AcceptedRisks(in: reading, options: options)
  }

  /// Returns the report with the command, with its part in the fix of each finding, and without the fixes that
  /// `Fixer` rejects. With `isTopologyOnly`, no command is recommended for other fixes, which saves time.
  package func added(to report: CheckReport, isTopologyOnly: Bool = false) -> CheckReport {
    var report = report
    report.withdrawAdvice { cluster, advised in
      acceptedRisks.areOverruled(from: (cluster, reading.files), to: (advised, reading.files))
    }

    // The recommended command must be able to read the same inputs, which rules out standard input.
    let canRecommend = options.isRepeatable && report.problems.isEmpty
    let run = canRecommend ? bestRun(for: report, isTopologyOnly: isTopologyOnly) : nil
    report = run.flatMap { recommending($0, in: report) } ?? verified(report)

    if canRecommend, !isTopologyOnly, hasUnsafeFixToPreview(report) {
      report.previewCommand = options.command(["check", "--diff", "--unsafe-fixes"])
    }
    return report
  }

  /// Returns whether there is an unsafe fix that the recommended command omits, and that a patch can show.
  private func hasUnsafeFixToPreview(_ report: CheckReport) -> Bool {
    let omitted = report.findings.filter { $0.plannedFix == nil && $0.needsUnsafeFix }
    if omitted.isEmpty { return false }

    let scope = WriteScope(list)
    let reasonsNotToEdit = reading.reasonsNotToEdit
    return omitted.map(\.span.file).uniqued.contains { file in
      isLocal(path(file)) && reasonsNotToEdit[file] == nil && scope.refusal(of: path(file)) == nil
    }
  }

  private func verified(_ report: CheckReport) -> CheckReport {
    var report = report
    report.findings = FixVerifier(list, reading: reading, options: options)
      .verified(report.findings)
    return report
  }

  /// Returns the report with a command and with verified fixes, or `nil` if the command fixes nothing.
  private func recommending(_ run: Run, in report: CheckReport) -> CheckReport? {
    guard fixedCount(report, after: run) > 0 else { return nil }

    var report = report
    report.findings = FixAttribution(run.result, to: report, leaving: run.after).findings
    report = verified(report)

    // Repeated findings are merged only if they have the same fixes, so they are counted as they are shown.
    let count = fixedCount(report, after: run)
    report.recommend(
      .init(run.command, fixedCount: count),
      changed: Set(run.result.topologyChanges.map(\.cluster)), fixed: run.result.changedClusters)
    return report
  }

  // MARK: Choosing

  private func bestRun(for report: CheckReport, isTopologyOnly: Bool) -> Run? {
    runImproveKeepingAcceptances(for: report) ?? (isTopologyOnly ? nil : runCheckFix(for: report))
  }

  /// Runs `check --fix`, if a finding has a fix.
  private func runCheckFix(for report: CheckReport) -> Run? {
    let fixable = report.findings.filter(\.hasApplicableFix)
    if fixable.isEmpty { return nil }

    let (isPatch, refusal) = access(to: fixable.map { path($0.span.file) }.uniqued, in: list)
    let result = Fixer.recommendedFix(
      list, reading: reading, report: report, options: options, goals: nil, refusal: refusal)

    let arguments = ["check", "--fix"] + (isPatch ? ["--diff"] : []) + result.unsafeFlag
    return Run(
      command: options.command(arguments), result: result,
      after: result.report, clusters: result.reading.describedClusters)
  }

  /// Runs `improve --write` in memory, without the clusters in which it would remove an accepted risk. For
  /// example, a team that has accepted two sites does not want a third.
  private func runImproveKeepingAcceptances(for report: CheckReport) -> Run? {
    guard let run = runImprove(for: report, sparing: []) else { return nil }
    let overruled = run.result.clusters(overruling: acceptedRisks)
    if overruled.isEmpty { return run }

    guard let narrower = runImprove(for: report, sparing: overruled) else { return nil }
    return narrower.result.clusters(overruling: acceptedRisks).isEmpty ? narrower : nil
  }

  /// Runs `improve --write` in memory, if a cluster in an editable file needs another topology.
  private func runImprove(for report: CheckReport, sparing spared: Set<String>) -> Run? {
    let faulty = clustersWithFaultyTopology(in: report)
    // `improve` also completes a spec's `--etcd-servers`, even if the machines stay as they are.
    let withFaultyList = report.findings.filter(\.needsImproveToListMembers).compactMap(\.cluster)
    let candidates = editableClusters(
      of: report, among: faulty.union(withFaultyList).subtracting(spared))
    if candidates.isEmpty { return nil }

    let clustersByFile = Dictionary(grouping: report.clusters, by: \.cluster.editedFile)
    let files = candidates.map(\.cluster.editedFile).uniqued.filter { file in
      // Each cluster in the file costs a search.
      let hasFewClusters = clustersByFile[file, default: []].count <= CheckReport.maxFixes
      return hasFewClusters && !hasCopy(path(file))
    }
    if files.isEmpty { return nil }

    // If several files need edits, reuse the paths of `check`: `improve --write .` is shorter than a
    // list of files, and also applies the fixes in files whose topology is fine.
    let fixableFiles = report.findings.filter(\.hasApplicableFix).map(\.span.file)
    let editsSeveralFiles = Set(files + fixableFiles).count > 1
    if editsSeveralFiles, spared.isEmpty, canImproveAllInputs(of: report) {
      let paths = options.paths.isEmpty ? ["."] : options.paths
      return improve(report.clusters, at: paths, changingOnly: faulty, of: report)
    }

    let clusters = files.flatMap { clustersByFile[$0] ?? [] }
    let paths = clusters.flatMap { inputPaths(of: $0.cluster) }.uniqued
    return improve(clusters, at: paths, changingOnly: faulty, of: report)
  }

  /// Returns the names of the clusters that have an error or a warning for `improve` to resolve.
  private func clustersWithFaultyTopology(in report: CheckReport) -> Set<String> {
    let clustersWithAdvice = Set(report.clusters.filter { $0.advisedCluster != nil }.map(\.name))
    let topologyFindings = report.findings.filter { finding in
      if finding.callsForOtherTopology { return finding.severity > .note }

      // An error without a fix may be about a setting that `improve` changes, such as the endpoint.
      guard finding.severity == .error, !finding.hasApplicableFix, let cluster = finding.cluster
      else { return false }
      return clustersWithAdvice.contains(cluster)
    }
    return Set(topologyFindings.compactMap(\.cluster))
  }

  /// Returns the paths that give `improve` all of a cluster's evidence, such as a proxy's config.
  private func inputPaths(of cluster: Cluster) -> [String] {
    cluster.formats.count == 1 ? [path(cluster.editedFile)] : cluster.commandInput.paths
  }

  /// Returns whether the clusters are few and fully known, and all files are local and have no copy.
  private func canImproveAllInputs(of report: CheckReport) -> Bool {
    func isTopologyKnown(_ cluster: Cluster) -> Bool {
      cluster.isControlPlaneComplete && !cluster.hasSupposed
    }
    return report.clusters.count <= CheckReport.maxFixes
      && report.clusters.allSatisfy { isTopologyKnown($0.cluster) }
      && reading.files.allSatisfy { !hasCopy($0.path) && isLocal($0.path) }
  }

  /// Returns whether another input lists the same machines. Editing only one would make them disagree.
  private func hasCopy(_ path: String) -> Bool { reading.isRepeated(path) }

  /// Returns the faulty clusters for which `improve` is worth trying: it may write their file, and its search
  /// can succeed. Only the first `maxFixes` are considered, because each trial is slow.
  private func editableClusters(of report: CheckReport, among faulty: Set<String>)
    -> [ClusterReport]
  {
    let clusters = report.clusters.filter {
      faulty.contains($0.name) && !$0.cluster.editableDocuments.isEmpty
    }
    if clusters.isEmpty { return [] }

    let scope = WriteScope(list)
    let fixable = Set(report.findings.filter(\.hasApplicableFix).map(\.cluster))
    return clusters.prefix(CheckReport.maxFixes).filter { cluster in
      let path = path(cluster.cluster.editedFile)
      // The search has failed once. With no other goal and no fix to apply first, it would fail again.
      let isHopeless =
        cluster.isSearchExhausted && options.survive.isEmpty && !fixable.contains(cluster.name)
      if isHopeless { return false }
      return isLocal(path) && scope.refusal(of: path) == nil && System.kind(of: path) == .file
    }
  }

  /// Runs `improve --write` on `paths` in memory. Returns `nil` unless the command sees these clusters
  /// as `check` does, and changes the machines of only faulty ones.
  private func improve(
    _ clusters: [ClusterReport], at paths: [String], changingOnly faulty: Set<String>,
    of report: CheckReport
  ) -> Run? {
    var improveOptions = options.withoutCheckOptions
    improveOptions.paths = paths
    let optionsWithBaseline = improveOptions.withConfiguredBaseline

    // Read the files again only if `improve` has other paths or options than `check`.
    let matchesCheck = optionsWithBaseline == options
    let improveList = matchesCheck ? list : Reading.gather(improveOptions)
    let improveReading = matchesCheck ? reading : Reading.read(improveList, options: improveOptions)
    guard isValidForImprove(improveReading), improveReading.hasSameClusters(as: clusters) else {
      return nil
    }

    let (isPatch, refusal) = access(to: paths, in: improveList)
    let result = Fixer.recommendedFix(
      improveList, reading: improveReading, report: matchesCheck ? report : nil,
      options: optionsWithBaseline, goals: options.survive,
      refusal: refusal)

    // Recommend the command only if it has work to do, and leaves the machines of sound clusters
    // alone. `.listMembers` changes only `--etcd-servers`, so it is allowed in any cluster.
    let isNeeded =
      !result.topologyEdits.isEmpty || report.findings.contains(where: \.needsImproveToListMembers)
    let machineEdits = result.topologyEdits.filter { $0.option.changes != [.listMembers] }
    let changesOnlyFaulty = faulty.isSuperset(of: machineEdits.map(\.change.cluster))
    guard isNeeded, changesOnlyFaulty, result.isConclusive else { return nil }

    // The fixer took `--survive` as its goal, so the printed command needs that flag too.
    var printedOptions = improveOptions
    printedOptions.survive = options.survive
    let command = printedOptions.command(
      ["improve", isPatch ? "--diff" : "--write"] + result.unsafeFlag)
    guard matchesCheck else { return recheck(after: command, result: result) }
    return Run(
      command: command, result: result, after: result.report,
      clusters: result.reading.describedClusters)
  }

  /// Returns how the command can edit `paths`. `isPatch` is true if haplan may write none of them,
  /// as with read-only files, so that the command needs `--diff`. `refusal` gives the reason why it
  /// would skip a file.
  private func access(to paths: [String], in list: InputList)
    -> (isPatch: Bool, refusal: (String) -> String?)
  {
    let refusal = FixedFiles.refusal(for: list, standardInput: nil)
    let isPatch = paths.allSatisfy {
      isLocal($0) && System.kind(of: $0) == .file && refusal($0) != nil
    }
    // A patch writes no file, so only the encoding can prevent it.
    return (isPatch, isPatch ? FixedFiles.encodingRefusal : refusal)
  }

  private func isValidForImprove(_ reading: Reading) -> Bool {
    reading.problems.isEmpty && (try? Improving.validate(options.survive, for: reading)) != nil
  }

  /// Checks the original inputs again, with the edits of a command that had other paths or options.
  private func recheck(after command: SuggestedCommand, result: FixResult) -> Run {
    // Skip the specs that the edits cannot affect. Only tests turn this shortcut off.
    let editedPaths = result.texts.keys
    let unaffected = options.usesShortcuts ? standaloneSpecs.subtracting(editedPaths) : []
    let after = FixState(list.without(unaffected), options: options, texts: result.texts)
    return Run(
      command: command, result: result, after: after.report,
      clusters: after.reading.describedClusters, unaffected: unaffected)
  }

  /// The paths of the specs that need no other file, and that no other cluster needs. A change
  /// elsewhere does not affect them, so a fleet is not evaluated twice.
  private var standaloneSpecs: Set<String> {
    let filesOfCluster = reading.filesWithCompanions()
    var standalone: Set<FileID> = []
    var shared: Set<FileID> = []
    for cluster in reading.models {
      let files = filesOfCluster(cluster)
      if cluster.formats == [.haplan], files.count == 1 {
        standalone.formUnion(files)
      } else {
        shared.formUnion(files)
      }
    }
    return Set(standalone.subtracting(shared).map(path))
  }

  private func path(_ id: FileID) -> String { reading.file(id)?.path ?? "" }

  private func isLocal(_ path: String) -> Bool {
    if case .local = reading.sources[path] { true } else { false }
  }

  // MARK: The effect

  /// Returns the number of findings that are gone, counting repeated ones once, as text output does.
  private func fixedCount(_ before: CheckReport, after run: Run) -> Int {
    // Edits change lines and messages, so findings are counted by rule, severity and file.
    func counts(_ report: CheckReport, of clusters: [Cluster]) -> [[String]: Int] {
      var report = report
      let files = report.files
      report.findings.removeAll { run.unaffected.contains(files.file($0.span.file)?.path ?? "") }
      let keys = report.mergingDuplicates(of: clusters).findings.map {
        [$0.rule, $0.severity.rawValue, report.files.path($0.span.file)]
      }
      return Dictionary(keys.map { ($0, 1) }, uniquingKeysWith: +)
    }

    let remaining = counts(run.after, of: run.clusters)
    return counts(before, of: before.clusters.map(\.cluster))
      .map { key, count in max(0, count - remaining[key, default: 0]) }
      .reduce(0, +)
  }
}

extension Cluster {
  /// The file that `improve` tries first.
  fileprivate var editedFile: FileID { (editableDocuments.first?.anchor ?? anchor).file }
}

extension Reading {
  /// Returns whether the clusters have the same names and machines as those in the reports.
  fileprivate func hasSameClusters(as reports: [ClusterReport]) -> Bool {
    if clusters.elementsEqual(reports, by: { $0 === $1.cluster }) { return true }
    return Set(clusters.map { [$0.name] + $0.machineOutline })
      == Set(reports.map { [$0.name] + $0.cluster.machineOutline })
  }
}

extension FixResult {
  /// Whether every file could be edited, and every cluster could be evaluated.
  fileprivate var isConclusive: Bool {
    !obstacles.contains(where: \.isRefusal)
      && !answers.contains { if case .unknown = $0.answer { true } else { false } }
  }
}

extension Finding {
  /// Whether the fix is a list of members that `check --fix` would write only as an unsafe fix.
  fileprivate var needsImproveToListMembers: Bool {
    severity > .note && listsMembersInSpec && needsUnsafeFix
  }
}
