import ClusterModel
package import FaultTolerance
internal import Syntax

extension Finding {
  /// Whether the finding is an error that keeps a component from starting.
  package var stopsComponent: Bool {
    canStopService && Catalog.rule(named: rule)?.about.stopsComponent == true
  }

  /// Whether the finding is an error whose fault can stop a service, at once or after one failure.
  package var canStopService: Bool { severity == .error && grade?.canStopService == true }

  /// Whether the finding is an error that can be the reason why the control plane is down.
  package var accountsForOutage: Bool {
    guard severity == .error, let grade else { return false }
    return Catalog.rule(named: rule)?.about.accountsForOutage(grade) == true
  }

  /// Whether the finding is a risk that a team can decide to live with. A startup error, a stale comment,
  /// a placeholder and a run without a cluster are not.
  package var isAcceptable: Bool {
    !stopsComponent && category != .suppression
      && ![PlaceholderLeft.about.name, NoClusterChecked.about.name].contains(rule)
  }

  /// Returns whether the finding rules out the change of topology that produced it. A made-up value does
  /// not, nor does a machine or a failure domain that was a single point of failure before, but hidden by another one.
  package func rulesOutChange(to original: Assessment) -> Bool {
    guard severity == .error, !Catalog.rulesOfMadeUpValues.contains(rule) else { return false }

    // The timings of a replica that does not start are only compared once its own fix is applied.
    let cluster = original.cluster
    let awaitsStartupFix = Component.electing.flatMap(cluster.invocations).contains {
      !cluster.starts($0)
    }
    if awaitsStartupFix, category == .leaderElection, !canStopService { return false }

    let failureClass = FailureClass(risk.type)
    guard failureClass == .machine || cluster.levels.contains(risk.type), !risk.names.isEmpty else {
      return true
    }

    let fatal = original.singlePointsOfFailure(of: .controlPlane).certain.filter {
      $0.failureClass == failureClass
    }
    return !Set(risk.names).isSubset(of: fatal.map(\.name))
  }

  /// Whether the finding says that the cluster lacks redundancy.
  package var concernsRedundancy: Bool {
    concernsTopology || Catalog.rule(named: rule)?.about.reportsSinglePoints == true
  }

  /// Whether the remedy is a change of topology.
  package var callsForOtherTopology: Bool { concernsTopology || !helpSteps.isEmpty }
}

extension [Finding] {
  /// The errors that do not go away once the user has replaced the values that a fix made up.
  package var errorsBesidesMadeUpValues: [Finding] {
    let errors = filter { $0.severity == .error }
    guard errors.contains(where: { $0.rule == Catalog.placeholder.name }) else { return errors }
    return errors.filter { !Catalog.rulesOfMadeUpValues.contains($0.rule) }
  }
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
      result[index].alternative = share?.alternative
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
