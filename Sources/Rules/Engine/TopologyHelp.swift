import ClusterModel
package import FaultTolerance
internal import Syntax

/// Finds the part of a change of topology that resolves each finding.
package struct ChangeAttribution {
  private let improvement: Improvement
  private let option: Improvement.Option
  /// For each part of the option, the cluster with all other parts. It is empty if there is only one part, or
  /// if the option has a stage for each type of failure domain.
  private let without: [ClusterView?]
  private let before: ClusterView
  private let after: ClusterView

  /// `view` supplies the profile and the files.
  package init(_ improvement: Improvement, _ option: Improvement.Option, like view: ClusterView) {
    self.improvement = improvement
    self.option = option
    let isDivisible = option.parts.count > 1 && improvement.stages(of: option).count == 1
    let clusters = isDivisible ? improvement.clusters(omittingEachPartOf: option) : []
    without = clusters.map { $0.map(view.showing) }
    before = view.showing(improvement.original)
    after = view.showing(option.cluster)
  }

  /// Returns whether the changes remove a finding.
  package func resolves(_ finding: Finding) -> Bool {
    !after.hasFault(of: finding) && before.hasFault(of: finding)
  }

  /// Returns the changes without which a finding would remain, or all of them if no single part is needed.
  private func changes(resolving finding: Finding) -> [TopologyChange] {
    let stages = improvement.stages(of: option)
    guard stages.count == 1 else {
      let types = finding.risk.type.split(separator: " ").map(String.init)
      let own = stages.filter { types.contains($0.improvement.level ?? "") }
      return own.isEmpty ? option.changes : own.flatMap(\.option.changes)
    }
    // A requirement is not proven until every machine has a failure domain.
    let needsPlaces = finding.rule == Catalog.unmetRequirement.name
    let needed = zip(option.parts, without).filter { part, rest in
      needsPlaces && part.contains { !$0.requiresWork } || rest?.hasFault(of: finding) != false
    }
    return needed.isEmpty ? option.changes : needed.flatMap(\.0)
  }

  /// Returns the changes for each finding, so that together they are the whole option. A change that no
  /// finding needs, such as a guessed placement, goes to the finding about failure domains, or else the first.
  package func changes(
    resolving findings: [Finding], isPrintedElsewhere: (TopologyChange) -> Bool = { _ in false }
  ) -> [[TopologyChange]] {
    var lists = findings.map(changes(resolving:))
    // A table omits notes.
    let shown = findings.indices.filter { findings[$0].severity > .note }
    guard
      let host = shown.first(where: { findings[$0].category == .failureDomain }) ?? shown.first
        ?? lists.indices.first
    else { return lists }

    let printed = Set((shown + [host]).flatMap { lists[$0] })
    lists[host] += option.parts.joined().filter { !printed.contains($0) && !isPrintedElsewhere($0) }
    return lists
  }

  /// Returns some of the changes as imperatives.
  package func steps(for changes: [TopologyChange]) -> [String] {
    ImprovementWording(improvement, option).clauses(of: changes)
  }
}

extension Finding {
  /// Whether the finding is an error that keeps a component from starting.
  package var stopsComponent: Bool {
    severity == .error && Catalog.rule(named: rule)?.about.stopsComponent == true
  }
}

extension ClusterView {
  /// Returns the findings with help from the verified advice: each gets the part that resolves it.
  package func addingAdvice(to findings: [Finding]) -> [Finding] {
    addingStartupFixes(to: addingTopologyChanges(to: findings))
  }

  private func addingTopologyChanges(to findings: [Finding]) -> [Finding] {
    guard cluster.nodes.count <= Assessment.maxMachinesForFix, let advice = assessment.fixAdvice
    else { return findings }

    let after = showing(advice.cluster)
    let advised = findings.indices.filter { index in
      let finding = findings[index]
      guard finding.helpSteps.isEmpty else { return true }
      return finding.concernsTopology
        && Catalog.rule(named: finding.rule).map(after.violations)?.isEmpty == true
    }
    if advised.isEmpty { return findings }

    let attribution = advice.topology.map { ChangeAttribution($0, $1, like: self) }
    // A faulty setting has a finding with a fix of its own.
    let changes = attribution?.changes(resolving: advised.map { findings[$0] }) { change in
      change.machine == nil
        && findings.indices.contains {
          !advised.contains($0) && attribution?.resolves(findings[$0]) == true
        }
    }

    var result = findings
    for (position, index) in advised.enumerated() {
      let own = changes?[position] ?? []
      result[index].helpSteps =
        advice.remedies.map(\.text).uniqued + (attribution?.steps(for: own) ?? [])
      result[index].help = ImprovementWording.joined(result[index].helpSteps)
      for case .move(let machine, _, _) in own {
        let marked = [result[index].span] + result[index].related.map(\.span)
        guard let span = machine.span, !marked.contains(span) else { continue }
        result[index].related.append(.init("move this one", at: span))
      }
    }
    return result
  }

  /// While a component cannot start, no failure is survived, so a requirement needs that fix first.
  private func addingStartupFixes(to findings: [Finding]) -> [Finding] {
    guard let started = assessment.onceStarted else { return findings }
    let fixes = findings.filter(\.stopsComponent).compactMap { $0.fixes.first?.title ?? $0.help }
      .uniqued
    guard !fixes.isEmpty else { return findings }

    return findings.map { finding in
      guard finding.rule == Catalog.unmetRequirement.name,
        let outcome = started.requirements.first(where: { $0.risk == finding.risk }),
        outcome.status != .notMet || !finding.helpSteps.isEmpty
      else { return finding }
      var finding = finding
      finding.help = ImprovementWording.joined(fixes + finding.helpSteps)
      return finding
    }
  }

  /// Returns a view of a changed version of the cluster.
  fileprivate func showing(_ changed: Cluster) -> ClusterView {
    ClusterView(
      cluster: changed, assessment: Assessment(changed), profile: profile, files: files,
      namedFiles: namedFiles, offersAdvice: false)
  }

  /// Returns whether the finding's rule reports the same kind of risk in this cluster.
  fileprivate func hasFault(of finding: Finding) -> Bool {
    Catalog.rule(named: finding.rule).map(violations)?
      .contains { $0.risk.type == finding.risk.type } ?? false
  }
}

extension Violation {
  /// Sets the help that applies if there is no verified advice. It must hold for any topology.
  mutating func setTopologyHelp(_ fallback: String) { (help, concernsTopology) = (fallback, true) }
}
