internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Reports
internal import Rules
internal import Syntax

/// Groups the files of clusters that share a file. A fix can affect only the files in its group.
struct FileGroups {
  private let paths: [String]
  private let indices: [String: Int]
  private var sets: DisjointSets

  init(_ reading: Reading) {
    paths = reading.files.map(\.path)
    let indices = Dictionary(zip(paths, paths.indices)) { first, _ in first }
    self.indices = indices
    sets = DisjointSets(count: paths.count)

    for cluster in reading.models {
      let files = cluster.files.compactMap { reading.file($0).flatMap { indices[$0.path] } }
      for file in files { sets.join(files[0], file) }
    }
  }

  /// Returns the path that represents a file's group. A file in no cluster is its own group.
  func group(of path: String) -> String { indices[path].map { paths[sets.leader(of: $0)] } ?? path }
}

/// A harmful or useless effect of a batch of fixes, found by comparing the reports before and after
/// it.
struct FixConflict {
  /// The file in which the effect appears.
  let path: String
  let reason: String
  /// The proposal that causes the effect, if that is clear without trying them one at a time.
  var culprit: Proposal.Identity?
  /// Another fix for the culprit's findings, which may avoid the effect.
  var replacement: Finding.FixEdits?
  /// The error or warning that the batch causes, if that is the effect. A later fix may still resolve it.
  var newError: NewError?

  /// The parts of an error that stay the same while its file is edited.
  struct NewError: Hashable {
    let rule: String
    let path: String
    let cluster: String?

    static func all(in report: CheckReport) -> [NewError] {
      report.findings.filter { $0.severity > .note }.map {
        NewError(rule: $0.rule, path: locate($0, in: report).key.path, cluster: $0.cluster)
      }
    }
  }

  /// The identity and byte range by which a finding is recognized after an edit.
  private struct Place {
    let identity: FindingIdentity
    let range: Range<Int>
    /// The source text, which tells the neighboring items of a list apart.
    let text: String

    /// Returns the place after a file's edits. `positions` is `nil` if the file was not edited.
    func moved(by positions: EditSet.Positions?) -> Place {
      Place(identity: identity, range: positions?.range(after: range) ?? range, text: text)
    }

    /// Returns whether two places of one rule and file belong to the same finding: they overlap, or
    /// they are adjacent and have the same identity and text.
    func matches(_ other: Place) -> Bool {
      let overlaps =
        range.lowerBound < other.range.upperBound && other.range.lowerBound < range.upperBound
      let touches =
        range.lowerBound <= other.range.upperBound && other.range.lowerBound <= range.upperBound
      return overlaps || (touches && identity == other.identity && text == other.text)
    }
  }

  private struct Key: Hashable {
    /// The rule name, or an empty string for an input problem.
    var rule = ""
    let path: String
    var message = ""
  }

  /// Returns the conflicts that a batch causes. `edits` has all of its edits.
  static func all(before: FixState, after: FixState, edits: EditSet, batch: [Proposal])
    -> [FixConflict]
  {
    let broken = brokenFiles(before: before.report, after: after.report)
    // The clusters of a broken file are missing, whichever proposal is at fault.
    let missed = broken.isEmpty ? missedGoals(of: batch, after: after) : []

    let positions = edits.positionsByPath
    let unresolved = unresolvedFindings(
      of: batch, before: before.report, after: after.report, positions: positions)
    let errors = newErrors(
      of: batch, before: before.reportOfAllRules, after: after.reportOfAllRules,
      positions: positions)
    return broken + missed + unresolved + errors
  }

  /// Returns a conflict for each new input problem, such as a syntax error.
  private static func brokenFiles(before: CheckReport, after: CheckReport) -> [FixConflict] {
    let known = Set(
      before.problems.problems.map { Key(path: $0.path, message: $0.problem.message) })
    let newProblems = after.problems.problems.filter {
      !known.contains(Key(path: $0.path, message: $0.problem.message))
    }
    return newProblems.map {
      FixConflict(path: $0.path, reason: "the fix would break the file: \($0.problem.message)")
    }
  }

  /// Returns a conflict for each cluster that is read differently after edits that only add comments.
  static func changedClusters(before: FixState, after: FixState) -> [FixConflict] {
    // A summary for comparison. A cluster has changed if its summary occurs in only one state.
    func shape(_ cluster: Cluster) -> [String] {
      [cluster.name, "\(cluster.etcd.members.count) \(cluster.balancers.count)"]
        + cluster.nodes.map(\.name)
    }
    let changed = Set(before.reading.models.map(shape)).symmetricDifference(
      after.reading.models.map(shape))
    return [before, after].flatMap { state in
      state.reading.models.filter { changed.contains(shape($0)) }.flatMap { cluster in
        cluster.files.map {
          FixConflict(
            path: state.path($0), reason: "the comment would change how \(cluster.name) is read")
        }
      }
    }
  }

  /// Returns a conflict for each topology edit whose cluster does not read back as planned.
  private static func missedGoals(of batch: [Proposal], after: FixState) -> [FixConflict] {
    let clusters = Dictionary(grouping: after.reading.clusters, by: \.name)
    return batch.compactMap { proposal in
      guard let edit = proposal.topology else { return nil }
      if clusters[edit.change.cluster, default: []].contains(where: edit.isAchieved) { return nil }

      return FixConflict(
        path: proposal.identity.path, reason: TopologyPlan.unsupportedNotation,
        culprit: proposal.identity)
    }
  }

  /// Returns a conflict for each finding that is still reported after its fix.
  private static func unresolvedFindings(
    of batch: [Proposal], before: CheckReport, after: CheckReport,
    positions: [String: EditSet.Positions]
  ) -> [FixConflict] {
    // Clusters can share a line, and a fix may resolve the finding of only one of them.
    let remainingByCluster = Dictionary(grouping: after.findings, by: \.cluster).mapValues {
      places(of: $0, in: after)
    }

    // A finding that the batch leaves alone may come to lie where a removed one was.
    let fixed = Set(batch.flatMap(\.findings).map(\.span))
    let untouched = places(of: before.findings.filter { !fixed.contains($0.span) }, in: before)
      .map { key, places in (key, Set(places.map { $0.moved(by: positions[key.path]).range })) }
    let untouchedRanges = Dictionary(uniqueKeysWithValues: untouched)

    // A prerequisite leaves its finding, which must then offer the next one.
    let (prerequisites, others) = (
      batch.filter(\.isPrerequisite), batch.filter { !$0.isPrerequisite }
    )
    let repeated = prerequisites.filter { proposal in
      after.findings.contains {
        $0.cluster == proposal.cluster && $0.checklist == proposal.findings[0].checklist
      }
    }
    return repeated.map {
      FixConflict(path: $0.identity.path, reason: "another setting would override the edit")
    }
      + others.flatMap(\.findings).compactMap { finding in
        let remaining = remainingByCluster[finding.cluster] ?? [:]
        let (key, place) = locate(finding, in: before)
        let movedPlace = place.moved(by: positions[key.path])
        let remains = remaining[key, default: []].contains {
          movedPlace.matches($0) && untouchedRanges[key]?.contains($0.range) != true
        }
        guard remains else { return nil }
        return FixConflict(path: key.path, reason: "the fix would not resolve the finding")
      }
  }

  /// Returns a conflict for each error or warning that was not reported before the batch.
  private static func newErrors(
    of batch: [Proposal], before: CheckReport, after: CheckReport,
    positions: [String: EditSet.Positions]
  ) -> [FixConflict] {
    let oldPlaces = places(of: before.findings, in: before)
    let oldErrors = Set(
      before.findings.filter { $0.severity == .error }.map { [$0.cluster, $0.rule] })
    let topologyProposals = Dictionary(
      grouping: batch.filter { $0.topology != nil }, by: \.topology?.change.cluster)

    func isKnownByPlace(_ place: Place, key: Key) -> Bool {
      oldPlaces[key, default: []].contains { old in
        old.identity == place.identity || old.moved(by: positions[key.path]).matches(place)
      }
    }

    // A component that does not start has no takeover time, and no lease to compare. Its repair matters more
    // than the faults that it reveals, unless one of them can stop a service.
    func isRevealedByRepair(_ error: Finding) -> Bool {
      (error.risk.type == Risk.slowTakeover.type || !error.canStopService)
        && batch.flatMap(\.findings).contains { $0.stopsComponent && $0.cluster == error.cluster }
    }

    // A fix may turn an error into a milder fault of its kind, as from no health check to one that only connects,
    // or an outage into a slow failover. The report after the fix has that warning.
    func isMilderForm(_ warning: Finding) -> Bool {
      batch.flatMap(\.findings).contains { fixed in
        let replacesOutage = fixed.category == .etcdEndpoints && warning.category == .etcdTiming
        return fixed.severity > warning.severity && fixed.cluster == warning.cluster
          && (fixed.category == warning.category || replacesOutage)
      }
    }

    func isKnownByRule(_ error: Finding, before edit: TopologyEdit) -> Bool {
      oldErrors.contains([error.cluster, error.rule])
        || !error.rulesOutChange(to: Assessment(edit.improvement.original))
    }

    // A value that a fix makes up is reported on purpose, until the user replaces it.
    let warnings = after.findings.filter {
      $0.severity == .warning && !Catalog.rulesOfMadeUpValues.contains($0.rule)
    }
    return (after.findings.errorsBesidesMadeUpValues + warnings).compactMap { error in
      let (key, place) = locate(error, in: after)
      let topologyProposal = topologyProposals[error.cluster]?.first
      // A change of topology moves and rewords a cluster's errors, so only their rules are compared.
      let isKnown =
        topologyProposal?.topology.map { isKnownByRule(error, before: $0) }
        ?? isKnownByPlace(place, key: key)
      // An unmet requirement that becomes unproven is not a new fault.
      let wasUnmet =
        error.rule == Catalog.unprovenRequirement.name
        && oldErrors.contains([error.cluster, Catalog.unmetRequirement.name])
      if isKnown || wasUnmet || isRevealedByRepair(error) || isMilderForm(error) { return nil }

      // A stray argument may be a secret, which its message would quote.
      let detail = key.rule == Catalog.refusedArgument.name ? "" : " \(error.message)"
      return FixConflict(
        path: key.path,
        reason: "the fix would cause \(error.severity.rawValue)[\(key.rule)]\(detail)",
        culprit: topologyProposal?.identity,
        newError: NewError(rule: key.rule, path: key.path, cluster: error.cluster))
    }
  }

  /// Returns the places of the findings, by rule and file.
  private static func places(of findings: [Finding], in report: CheckReport) -> [Key: [Place]] {
    let located = findings.map { locate($0, in: report) }
    return Dictionary(grouping: located, by: \.key).mapValues { $0.map(\.place) }
  }

  private static func locate(_ finding: Finding, in report: CheckReport) -> (key: Key, place: Place)
  {
    let path = report.files.file(finding.span.file)?.path ?? ""
    return (
      Key(rule: finding.rule, path: path),
      Place(
        identity: finding.identity, range: finding.span.range,
        text: report.files.file(finding.span.file)?.text(finding.span) ?? "")
    )
  }
}
