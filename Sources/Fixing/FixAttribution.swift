internal import ClusterModel
internal import FaultTolerance
package import HaplanKit
package import Reporting
package import Rules
internal import Syntax

/// Gives each change of a run to the finding that it resolves. `check`, the table and the editor print the
/// result, so none of them can tell another story than `improve --write`.
package struct FixAttribution {
  /// The findings, each with its part of the run as `plannedFix`.
  private(set) var findings: [Finding]
  /// The changes that no finding calls for, by cluster.
  private(set) var otherChanges: [String?: [String]] = [:]
  /// The imperatives that each planned fix joins, by the index of its finding.
  private var steps: [Int: [String]] = [:]
  private let identities: [Finding.Identity]
  private let indicesByCluster: [String?: [Int]]

  /// `after` has the findings that are left after the run.
  package init(
    _ result: FixResult, to report: CheckReport, of reading: Reading, leaving after: CheckReport
  ) {
    findings = report.findings
    identities = report.findings.map { $0.identity(in: report.files) }
    indicesByCluster = Dictionary(grouping: report.findings.indices) { report.findings[$0].cluster }

    let uncovered = assignOwnFixes(result.applied)

    let remaining = Set(after.findings.map { $0.identity(in: after.files) })
    let edits = Dictionary(grouping: result.topologyEdits, by: \.change.cluster)
    for cluster in report.clusters {
      let resolved = indicesByCluster[cluster.name, default: []].filter {
        findings[$0].plannedFix == nil && !remaining.contains(identities[$0])
      }
      assignStartupFixes(to: resolved, in: cluster)
      for edit in edits[cluster.name] ?? [] {
        assign(edit, to: resolved, profile: cluster.profile, files: reading.files)
      }
    }

    for entry in uncovered { assign(uncovered: entry) }
  }

  /// The findings for a layout that has no other place for a change than a finding's fix.
  package var findingsWithEveryChange: [Finding] {
    var result = self
    for (cluster, steps) in otherChanges {
      guard let index = indicesByCluster[cluster]?.last(where: { findings[$0].plannedFix != nil })
      else { continue }
      result.plan(steps, for: index)
    }
    return result.findings
  }

  /// Gives each finding the fix of its own rule. Returns the fixes for findings that appeared during the run.
  private mutating func assignOwnFixes(_ applied: [FixResult.Entry]) -> [FixResult.Entry] {
    var unassigned = Dictionary(grouping: applied.indices) { applied[$0].finding }
    for (index, finding) in findings.enumerated() {
      findings[index].plannedFix = nil
      guard let own = unassigned[identities[index]], !own.isEmpty else { continue }

      let position = own.firstIndex { applied[$0].title == finding.fixes.first?.title } ?? 0
      let entry = applied[own[position]]
      unassigned[identities[index]]?.remove(at: position)
      findings[index].plannedFix =
        finding.fixes.first { $0.title == entry.title }
        ?? .init(title: entry.title, safety: entry.isUnsafe ? .unsafe : .safe, edits: [])
    }
    return unassigned.values.joined().sorted().map { applied[$0] }
  }

  /// Gives the unmet requirements of a cluster that is down the fixes that let its components start.
  private mutating func assignStartupFixes(to resolved: [Int], in cluster: ClusterReport) {
    let unmet = resolved.filter { findings[$0].rule == Catalog.unmetRequirement.name }
    guard !unmet.isEmpty, Assessment(cluster.cluster).onceStarted != nil else { return }

    let errors = indicesByCluster[cluster.name, default: []].map { findings[$0] }.filter(
      \.stopsComponent)
    for index in unmet { plan(errors.compactMap(\.plannedFix?.title), for: index) }
  }

  private mutating func assign(
    _ edit: TopologyEdit, to resolved: [Int], profile: Profile, files: [SourceFile]
  ) {
    let original = edit.improvement.original
    let view = ClusterView(
      cluster: original, assessment: Assessment(original), profile: profile, files: files,
      namedFiles: [], offersAdvice: false)
    let attribution = ChangeAttribution(edit.improvement, edit.option, like: view)

    var owners = resolved.filter { attribution.resolves(findings[$0]) }
    // The first of several edits may resolve nothing by itself.
    if owners.isEmpty { owners = resolved.filter { findings[$0].callsForOtherTopology } }
    guard !owners.isEmpty else {
      otherChanges[edit.change.cluster, default: []] += edit.change.steps
      return
    }

    let removed = edit.option.changes.filter { $0.action == "remove" }.compactMap(\.machine?.name)
    for (index, changes) in zip(owners, attribution.changes(resolving: owners.map { findings[$0] }))
    {
      plan(attribution.steps(for: changes), for: index)
      findings[index].mentionRemoval(of: removed)
    }
  }

  /// Adds a fix to the one that most likely uncovered it: the gravest about the same component or file.
  private mutating func assign(uncovered entry: FixResult.Entry) {
    let own = entry.finding
    let planned = [own.cluster, nil].uniqued.flatMap { indicesByCluster[$0] ?? [] }
      .filter { findings[$0].plannedFix != nil }.sorted {
        findings[$0].severity > findings[$1].severity
      }
    // A new machine may copy a fault that already has this fix.
    if planned.contains(where: {
      identities[$0].rule == own.rule && findings[$0].plannedFix?.title == entry.title
    }) {
      return
    }

    let cause =
      planned.first { own.component != nil && identities[$0].component == own.component }
      ?? planned.first { identities[$0].path == own.path }
    guard let cause else {
      return otherChanges[entry.finding.cluster, default: []].append(entry.title)
    }
    plan([entry.title], for: cause, isUnsafe: entry.isUnsafe)
  }

  /// Adds steps to the planned fix of a finding.
  private mutating func plan(_ added: [String], for index: Int, isUnsafe: Bool = false) {
    let fix = findings[index].plannedFix
    let earlier = steps[index] ?? fix.map { [$0.title] } ?? []
    let all = (earlier + added).uniqued
    guard all != earlier else { return }

    steps[index] = all
    findings[index].plannedFix = .init(
      title: ImprovementWording.joined(all), safety: isUnsafe ? .unsafe : fix?.safety ?? .safe,
      edits: [])
  }
}

extension Finding {
  /// Whether the remedy is a change of topology.
  package var callsForOtherTopology: Bool { concernsTopology || !helpSteps.isEmpty }

  /// Explains why the fix for a short list omits a machine that the label calls missing.
  fileprivate mutating func mentionRemoval(of machines: [String]) {
    let named = risk.names.filter(machines.contains)
    guard let label, !named.isEmpty, !callsForOtherTopology else { return }
    self.label = "\(label) (\(Words.listed(named)) to be removed)"
  }
}
