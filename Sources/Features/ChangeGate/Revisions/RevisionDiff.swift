package import CheckPipeline
internal import ClusterAssembly
internal import ClusterModel
internal import FaultTolerance
internal import InputLoading
internal import OutputSupport
package import Reports
internal import Rules
internal import Syntax
internal import SystemCalls

/// Compares two sets of inputs, cluster by cluster.
package struct RevisionDiff {
  let base: Side
  let head: Side
  let changedFiles: ChangedFiles
  let pairs: ClusterPairs

  init(base: Side, head: Side) {
    self.base = base
    self.head = head
    changedFiles = ChangedFiles(from: base, to: head)
    pairs = ClusterPairs(base, head)
  }

  /// Returns the changes from `base` to `head`. Without the `oldBaseline` of the base, an entry counts
  /// as old if it was written for one of the base's findings. With `isStrict`, every file that is not compared fails.
  package static func report(
    from base: Side, to head: Side, oldBaseline: Baseline? = nil, isStrict: Bool = false
  )
    -> DiffReport
  {
    var head = head
    let messages = Set(base.report.findings.map(\.message))
    let entries =
      oldBaseline?.entries ?? head.baseline?.entries.filter { messages.contains($0.message) } ?? []
    head.oldBaseline = Set(entries.map(\.wording))
    let first = RevisionDiff(base: base, head: head).report(isStrict: isStrict)

    // Only a comparison shows which clusters rely on each comment.
    head.sharedComments = first.reliance.sharedWordings
    return head.sharedComments.isEmpty
      ? first.report : RevisionDiff(base: base, head: head).report(isStrict: isStrict).report
  }

  private func report(isStrict: Bool) -> (report: DiffReport, reliance: CommentReliance) {
    var pairs = pairs.pairs.sorted { ByteSearch.isOrdered($0.name, $1.name) }

    // A cluster cannot be compared if one of its files is invalid in either revision.
    let broken = head.reading.problems.map(\.path)
    let unreadable = pairs.filter { $0.after == nil && hasFile($0.before, among: broken) }.map(
      \.name)
    pairs.removeAll { $0.after == nil && unreadable.contains($0.name) }
    let repairs = RepairedFiles(from: base, to: head)
    let decrypted = decryptedPaths
    pairs.removeAll { rests($0, on: decrypted) }
    let repaired = pairs.filter { repairs.preventsComparing($0.before, with: $0.after) }
    pairs.removeAll { repairs.preventsComparing($0.before, with: $0.after) }

    let uncompared = UncomparedFiles(changedFiles, from: base, to: head)
    var entries = entries(for: pairs, besides: uncompared)
    entries += repaired.compactMap {
      repairs.entryForCut(in: $0.name, from: $0.before, to: $0.after)
    }
    entries.sort { ByteSearch.isOrdered($0.name, $1.name) }
    if let entry = entryOutsideClusters(besides: repairs, decrypted) { entries.append(entry) }

    // A file that was set aside can still cause a failure, as Terraform's count does.
    let causes = Set(entries.flatMap(\.files))
    let usedPaths = Set(head.reading.models.flatMap(head.paths))
    let notCompared =
      (repairs.problems.map(\.path)
      + decrypted.intersection(usedPaths).sorted().map(head.displayPath)
      + uncompared.paths.filter { !causes.contains($0) }).uniqued
    let hunks = DecidingChanges(in: self, uncompared: uncompared).hunks(skipping: decrypted).filter
    {
      !causes.contains($0.change.path)
    }
    let deciding = hunks.map { hunk in
      var change = hunk.change
      change.reason =
        hunk.comments.first { $0.covers(hunk.owner, shared: head.sharedComments) }?.suppression
        .reason
      change.cluster = hunk.owner.text
      return change
    }
    let problems = [ownProblemsOfBase, head.report.problems].filter { !$0.isEmpty }
    let outcome = DiffVerdict.outcome(
      of: entries, deciding: deciding, uncompared: notCompared, problems: problems,
      isStrict: isStrict)

    var report = DiffReport(entries: entries, outcome: outcome)
    report.unreadable = unreadable
    report.repaired = repairs.problems
    report.uncompared = notCompared
    report.decidingChanges = deciding
    report.problems = problems
    report.isSelfComparison =
      !base.isHistory && base.root == head.root && entries.allSatisfy(\.isUnchanged)
      && changedFiles.paths.isEmpty
    report.hasSharedComment = !head.sharedComments.isEmpty
    return (report, CommentReliance(of: entries, hunks, in: self))
  }

  /// The files that only the base has encrypted, as with git-crypt. They may or may not have changed.
  private var decryptedPaths: Set<Substring> {
    let tree = base.reading.list.tree
    let paths = changedFiles.paths.filter { path in
      guard let file = head.file(at: path), !Encryption.seals(file.bytes) else { return false }

      let old =
        base.file(at: path)?.bytes
        ?? (try? tree.read(base.fullPath(path), limit: SyntaxLimits.fileBytes))
      return old.map { Encryption.header(in: $0) != nil } ?? false
    }
    return Set(paths)
  }

  /// Returns whether one of these files gives a cluster's nodes, or could account for its change. Any other file, such
  /// as one with passwords, must not switch the comparison off.
  private func rests(
    _ pair: (name: String, before: Cluster?, after: Cluster?), on paths: Set<Substring>
  ) -> Bool {
    guard let after = pair.after, !paths.isDisjoint(with: head.paths(of: after)) else {
      return false
    }

    let mainPath = head.reading.file(after.mainFile).map(head.relativePath(of:))
    return mainPath.map(paths.contains) == true
      || changedPaths(from: pair.before, to: after).allSatisfy(paths.contains)
  }

  /// Returns the entries of the clusters, each with what could not be seen of it.
  private func entries(
    for pairs: [(name: String, before: Cluster?, after: Cluster?)],
    besides uncompared: UncomparedFiles
  ) -> [DiffReport.Entry] {
    let described = Set(
      (base.reading.describedClusters + head.reading.describedClusters).map(ObjectIdentifier.init))
    let configChanges = ConfigChanges(from: base, to: head)

    return pairs.compactMap { name, before, after in
      var entry = entry(named: name, from: before, to: after, configChanges: configChanges)
      let sides = [before, after].compactMap(\.self)
      guard sides.contains(where: { described.contains(ObjectIdentifier($0)) }) else {
        // `check` has no summary for an incomplete cluster, so only findings and regressions are reported.
        let hasLoss = entry.isWorse || entry.facts.contains(where: \.isAccepted)
        let findings = entry.newFindings + entry.gone + entry.suppressed + entry.revealed
        entry.isCounted = entry.facts.contains { $0.direction == .worse }
        return hasLoss || !findings.isEmpty ? entry : nil
      }

      if let after, !after.isGuarded {
        entry.blindSpot = head.blindSpot(of: after, besides: uncompared)
        return entry
      }

      let isPartlyRead = sides.contains {
        !$0.unevaluatedFacts.isEmpty || !$0.isControlPlaneComplete || $0.stated.declaration != nil
      }
      entry.isCounted = !(entry.isUnchanged && isPartlyRead && !uncompared.paths.isEmpty)
      return entry
    }
  }

  /// The problems of the base that the user can fix, and that the head does not repeat.
  private var ownProblemsOfBase: ProblemReport {
    func identity(of item: ProblemReport.Problem, in side: Side) -> [Substring] {
      [side.relativePath(item.path), item.problem.message[...]]
    }
    let shared = Set(head.reading.problems.map { identity(of: $0, in: head) })
    let own = base.reading.problems.filter { !shared.contains(identity(of: $0, in: base)) }
    return ProblemReport(problems: base.isHistory ? [] : own, files: base.reading.files)
  }

  /// Returns the changes to the findings that belong to no cluster, if there are any.
  private func entryOutsideClusters(besides repairs: RepairedFiles, _ decrypted: Set<Substring>)
    -> DiffReport.Entry?
  {
    let changes = FindingChanges(
      base: base, baseName: nil, head: head, headName: nil,
      acceptance: Acceptance(base: base, nil, head: head, nil))
    let new = changes.new.filter { located in
      let file = located.finding.span.file
      return !repairs.contains(file)
        && head.reading.file(file).map { decrypted.contains(head.relativePath(of: $0)) } != true
    }
    if new.isEmpty, changes.gone.isEmpty { return nil }

    var entry = DiffReport.Entry(
      name: "files", change: .changed, before: nil, after: nil, isSummaryChanged: false,
      facts: [], newFindings: new, gone: changes.gone,
      failure: DiffVerdict.failure(facts: [], newFindings: new, in: nil))
    entry.acceptance = head.acceptance(of: new, in: nil)
    return entry
  }

  /// Returns whether a cluster of the base has one of these files of the head.
  private func hasFile(_ cluster: Cluster?, among paths: [String]) -> Bool {
    let own = (cluster?.files ?? []).compactMap {
      base.reading.file($0).map(base.relativePath(of:))
    }
    return paths.contains { own.contains(head.relativePath($0)) }
  }
}
