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
  private let after: ClusterView

  /// `view` supplies the profile and the files.
  package init(_ improvement: Improvement, _ option: Improvement.Option, like view: ClusterView) {
    self.improvement = improvement
    self.option = option
    let isDivisible = option.parts.count > 1 && improvement.stages(of: option).count == 1
    let clusters = isDivisible ? improvement.clusters(omittingEachPartOf: option) : []
    without = clusters.map { $0.map(view.showing) }
    after = view.showing(option.cluster)
  }

  /// Returns whether the changes remove a finding.
  package func resolves(_ finding: Finding) -> Bool { !after.hasFault(of: finding) }

  /// Returns the changes without which a finding would remain, or all of them if no single part is needed.
  package func changes(resolving finding: Finding) -> [TopologyChange] {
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

  /// Returns those changes as imperatives.
  package func steps(resolving finding: Finding) -> [String] {
    ImprovementWording(improvement, option).clauses(of: changes(resolving: finding))
  }
}

extension ClusterView {
  /// Returns the findings with help from the verified advice: each gets the part that resolves it.
  package func addingAdvice(to findings: [Finding]) -> [Finding] {
    guard cluster.nodes.count <= Assessment.maxMachinesForFix, let advice = assessment.fixAdvice
    else { return findings }
    let after = showing(advice.cluster)
    let attribution = advice.topology.map { ChangeAttribution($0, $1, like: self) }
    return findings.map { finding in
      guard let rule = Catalog.rule(named: finding.rule),
        !finding.helpSteps.isEmpty || finding.concernsTopology && after.violations(of: rule).isEmpty
      else { return finding }
      var finding = finding
      finding.helpSteps =
        advice.remedies.map(\.text).uniqued + (attribution?.steps(resolving: finding) ?? [])
      finding.help = ImprovementWording.joined(finding.helpSteps)
      for case .move(let machine, _, _) in attribution?.changes(resolving: finding) ?? [] {
        let marked = [finding.span] + finding.related.map(\.span)
        guard let span = machine.span, !marked.contains(span) else { continue }
        finding.related.append(.init("move this one", at: span))
      }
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
