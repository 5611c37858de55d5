internal import ClusterModel
internal import FaultTolerance
package import Reports
package import Rules
internal import Syntax

/// Gives each change of a run to the finding that it resolves. `check`, the table and the editor print the
/// result, so all of them agree with `improve --write`.
package struct FixAttribution {
  /// The findings, each with its part of the run as `plannedFix`.
  package private(set) var findings: [Finding]
  private let identities: [Finding.Identity]
  private let indicesByCluster: [String?: [Int]]

  /// `after` has the findings that are left after the run.
  package init(_ result: FixResult, to report: CheckReport, leaving after: CheckReport) {
    findings = report.findings
    identities = report.findings.map { $0.identity(in: report.files) }
    indicesByCluster = Dictionary(grouping: report.findings.indices) { report.findings[$0].cluster }

    let uncovered = assignOwnFixes(result.applied)

    // A finding that is gone without a fix of its own was resolved by the cluster's other changes.
    let remaining = Set(after.findings.map { $0.identity(in: after.files) })
    let editsByCluster = Dictionary(grouping: result.topologyEdits, by: \.change.cluster)
    for cluster in report.clusters {
      let resolved = indicesByCluster[cluster.name, default: []].filter {
        findings[$0].plannedFix == nil && !remaining.contains(identities[$0])
      }
      for edit in editsByCluster[cluster.name] ?? [] {
        assign(edit, to: resolved, profile: cluster.profile)
      }
      assignPrerequisites(to: resolved, in: cluster.cluster)
    }

    assignSharedFixes(toFindingsNotIn: remaining)
    for entry in uncovered { assign(uncovered: entry) }
    // If the run does something other than the rule's own fix, the help must describe the run.
    for index in findings.indices
    where findings[index].followsPlan && findings[index].checklist == nil {
      findings[index].help = findings[index].plannedFix?.title
    }
  }

  /// Gives each finding the fix of its own rule. Returns the fixes for findings that appeared during the run.
  private mutating func assignOwnFixes(_ applied: [FixResult.Entry]) -> [FixResult.Entry] {
    var unassigned = Dictionary(grouping: applied.indices) { applied[$0].finding }
    // A finding without a fix must not take that of another finding with the same identity.
    let withFixFirst = findings.enumerated().sorted {
      !$0.element.fixes.isEmpty && $1.element.fixes.isEmpty
    }
    for (index, finding) in withFixFirst {
      findings[index].plannedFix = nil
      let identity = identities[index]
      guard let candidates = unassigned[identity], !candidates.isEmpty else { continue }

      // Several findings may share an identity, so prefer the entry with the title of this one's fix.
      let position = candidates.firstIndex { applied[$0].title == finding.fixes.first?.title } ?? 0
      let entry = applied[candidates[position]]
      unassigned[identity]?.remove(at: position)

      // A later edit may have changed the title.
      let offeredFix = finding.fixes.first { $0.title == entry.title }
      var fix = offeredFix ?? .init(title: entry.title, safety: .safe, edits: [])
      fix.safety = entry.isUnsafe ? .unsafe : .safe
      findings[index].plannedFix = fix
    }
    return unassigned.values.joined().sorted().map { applied[$0] }
  }

  /// Gives each finding at the `resolved` indices the steps of a topology edit that resolve it.
  /// For example, a finding on an even member count gets the step that adds a member.
  private mutating func assign(_ edit: TopologyEdit, to resolved: [Int], profile: Profile) {
    let original = edit.improvement.original
    let view = ClusterView(
      cluster: original, assessment: Assessment(original), profile: profile, files: edit.files,
      namedFiles: [], offersAdvice: false)
    let shares = ChangeAttribution.shares(
      of: edit.option, in: edit.improvement, for: resolved.map { findings[$0] }, like: view)

    // Only one finding mentions this guess.
    var supposition: String? =
      edit.change.madeUp.contains(.stackedEtcd)
      ? "the input does not say where etcd runs, so the fix assumes stacked etcd for you to confirm"
      : nil
    let removed = edit.option.changes.filter { $0.action == "remove" }.compactMap(\.machine?.name)
    for (index, share) in zip(resolved, shares) where !share.steps.isEmpty {
      appendSteps(share.steps, toFixAt: index)
      findings[index].guess = share.guess ?? supposition
      findings[index].alternative = share.alternative
      if share.guess == nil { supposition = nil }
      findings[index].mentionRemoval(of: removed)
      if edit.option.cluster.etcd.voters.count > original.etcd.voters.count {
        findings[index].mentionGrowth(ofEtcdTo: edit.option.cluster.etcd.voters.count)
      }
    }
  }

  /// Gives the one fix for an inherited fault to the findings of the other clusters that it resolves.
  private mutating func assignSharedFixes(toFindingsNotIn remaining: Set<Finding.Identity>) {
    let planned = Dictionary(grouping: findings.filter { $0.plannedFix != nil }, by: \.span)
    for (index, finding) in findings.enumerated()
    where finding.plannedFix == nil && !remaining.contains(identities[index]) {
      let twin = planned[finding.span]?.first {
        $0.rule == finding.rule && $0.cluster != finding.cluster
      }
      findings[index].plannedFix = twin.flatMap {
        $0.followsPlan ? $0.plannedFix : finding.fixes.first
      }
    }
  }

  /// Completes the planned fix of each unmet requirement among the `resolved` findings.
  ///
  /// A cluster whose API server does not start meets no requirement, so the fixes of startup errors
  /// come before any topology change. If there is neither, the cause is unknown, and the
  /// requirement gets the fixes of all other errors.
  private mutating func assignPrerequisites(to resolved: [Int], in cluster: Cluster) {
    let unmet = resolved.filter { findings[$0].rule == Catalog.unmetRequirement.name }
    if unmet.isEmpty { return }

    let fileFindings = indicesByCluster[nil, default: []].filter {
      cluster.files.contains(findings[$0].span.file)
    }
    let errors = (indicesByCluster[cluster.name, default: []] + fileFindings).map { findings[$0] }
      .filter { $0.severity == .error && $0.rule != Catalog.unmetRequirement.name }
    let startupErrors = errors.filter(\.stopsComponent)

    for index in unmet {
      let topologySteps = findings[index].plannedFix?.steps ?? []
      let hasKnownCause = !topologySteps.isEmpty || !startupErrors.isEmpty
      let causes = hasKnownCause ? startupErrors : errors
      let prerequisites = causes.flatMap { $0.plannedFix?.steps ?? [] }

      // Rebuild the fix, because the prerequisites must come first.
      findings[index].plannedFix = nil
      appendSteps(prerequisites + topologySteps, toFixAt: index)
    }
  }

  /// Adds the fix of a finding that appeared during the run to the fix that most likely uncovered it:
  /// that of the most severe finding about the same component or file.
  private mutating func assign(uncovered entry: FixResult.Entry) {
    let uncovered = entry.finding
    // Findings about a file have no cluster.
    let related = [uncovered.cluster, nil].uniqued.flatMap { indicesByCluster[$0] ?? [] }
    let candidates = related.filter { findings[$0].plannedFix != nil }
      .sorted { findings[$0].severity > findings[$1].severity }

    // A later fix may only have changed the value of an earlier one.
    let isListed = candidates.contains {
      findings[$0].plannedFix?.steps.contains(entry.title) == true
    }
    if isListed { return }

    let ofSameComponent = candidates.first { index in
      uncovered.component != nil && identities[index].component == uncovered.component
    }
    let inSameFile = candidates.filter { identities[$0].path == uncovered.path }
    let bestInSameFile = inSameFile.first { !findings[$0].fixes.isEmpty } ?? inSameFile.first
    guard let cause = ofSameComponent ?? bestInSameFile ?? candidates.first else { return }
    appendSteps([entry.title], toFixAt: cause, isUnsafe: entry.isUnsafe)
  }

  /// Adds steps to the planned fix of a finding.
  private mutating func appendSteps(_ added: [String], toFixAt index: Int, isUnsafe: Bool = false) {
    let earlier = findings[index].plannedFix
    let steps = ((earlier?.steps ?? []) + added).uniqued
    guard !steps.isEmpty, steps != earlier?.steps else { return }
    findings[index].plannedFix = .init(
      steps: steps, safety: isUnsafe ? .unsafe : earlier?.safety ?? .safe)
  }
}

extension Finding {
  /// Explains why the fix for an incomplete list has more etcd members than the message.
  fileprivate mutating func mentionGrowth(ofEtcdTo count: Int) {
    guard let label, category == .etcdEndpoints else { return }
    self.label = "\(label) (etcd grows to \(count) members)"
  }

  /// Extends a label such as "missing m4" with "(m4 to be removed)", to explain why the fix does
  /// not add that machine to the list.
  fileprivate mutating func mentionRemoval(of machines: [String]) {
    let named = risk.names.filter(machines.contains)
    guard let label, !named.isEmpty, !callsForOtherTopology else { return }
    self.label = "\(label) (\(Words.listed(named)) to be removed)"
  }
}
