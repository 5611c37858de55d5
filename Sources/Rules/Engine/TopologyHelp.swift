import ClusterModel
import FaultTolerance
internal import Syntax

extension Finding {
  /// Whether the finding is an error that keeps a component from starting.
  package var stopsComponent: Bool {
    severity == .error && Catalog.rule(named: rule)?.about.stopsComponent == true
  }

  /// Whether the remedy is a change of topology.
  package var callsForOtherTopology: Bool { concernsTopology || !helpSteps.isEmpty }
}

extension ClusterView {
  /// Returns the findings with help from the verified advice: each gets the part that resolves it.
  package func addingAdvice(to findings: [Finding]) -> [Finding] {
    guard cluster.nodes.count <= Assessment.maxMachinesForFix, let advice = assessment.fixAdvice
    else { return findings }

    let after = showing(advice.cluster)
    let advised = findings.indices.filter { index in
      let finding = findings[index]
      return !finding.helpSteps.isEmpty || finding.concernsTopology && !after.hasFault(of: finding)
    }
    if advised.isEmpty { return findings }

    // A faulty setting gets its share too, but keeps its own fix.
    let shares = advice.topology.map {
      ChangeAttribution.shares(of: $1, in: $0, for: findings, like: self)
    }

    var result = findings
    for index in advised {
      let share = (shares?[index]).map { directShare(for: findings[index], insteadOf: $0) }
      let steps = advice.remedies.map(\.text).uniqued + (share?.steps ?? [])
      guard !steps.isEmpty else { continue }

      result[index].helpSteps = steps
      result[index].guess = share?.guess
      result[index].help = ImprovementWording.joined(steps)
      markMoves(among: share?.changes ?? [], in: &result[index])
    }
    return result
  }

  /// Points at the machines that have to move, and says so if the installer can only replace them.
  private func markMoves(among changes: [TopologyChange], in finding: inout Finding) {
    let reason = cluster.reasonToReplaceMovedNodes
    if let reason, changes.contains(where: { $0.action == "move" }) { finding.notes.append(reason) }

    for case .move(let machine, _, _) in changes {
      let marked = [finding.span] + finding.related.map(\.span)
      guard let span = machine.span, !marked.contains(span) else { continue }
      finding.related.append(.init(reason == nil ? "move this one" : "replace this one", at: span))
    }
  }

  /// Returns changes in the finding's own failure-domain type, if the share's are in another. A user who
  /// cannot add a zone can still fix a shared hypervisor.
  private func directShare(for finding: Finding, insteadOf share: ChangeAttribution.Share)
    -> ChangeAttribution.Share
  {
    guard let level = share.incidentalLevel,
      let improvement = correctedAssessment.improvement(survivingAnyOne: level),
      let option = improvement.best
    else { return share }
    return ChangeAttribution.shares(of: option, in: improvement, for: [finding], like: self)[0]
  }
}

extension Violation {
  /// Sets the help that applies if there is no verified advice. It must hold for any topology.
  mutating func setTopologyHelp(_ fallback: String) { (help, concernsTopology) = (fallback, true) }
}
