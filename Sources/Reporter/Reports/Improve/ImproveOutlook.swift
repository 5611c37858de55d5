internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Rules
internal import Syntax

/// The words of plain `improve` about one cluster, apart from the changes themselves.
struct ImproveOutlook {
  private let before: ImproveReport.Entry
  /// The answer once the edits are made.
  let after: ImproveReport.Entry
  let edits: [FixText.Edit]
  let summary: Summary
  /// The cluster once the edits and the manual changes are made.
  private let result: Assessment

  private var isChanged: Bool { !edits.isEmpty || after.change != nil }

  /// Pairs each cluster in a report with its proposed file edits and its state after those edits.
  ///
  /// `outlooks` is in the order of `report.clusters`. `others` has the edits that cannot be attributed
  /// to a cluster. If the report has only one cluster, every edit is attributed to it.
  static func all(in report: ImproveReport) -> (outlooks: [ImproveOutlook], others: [FixText.Edit])
  {
    let answers = Dictionary(report.preview.after.map { ($0.name, $0) }) { first, _ in first }
    let edits = Dictionary(grouping: report.preview.edits) { edit -> String? in
      if report.clusters.count == 1 { return report.clusters[0].name }
      return edit.cluster.flatMap { answers[$0]?.name }
    }
    let outlooks = report.clusters.map {
      ImproveOutlook(before: $0, after: answers[$0.name] ?? $0, edits: edits[$0.name] ?? [])
    }
    return (outlooks, edits[nil] ?? [])
  }

  private init(before: ImproveReport.Entry, after: ImproveReport.Entry, edits: [FixText.Edit]) {
    self.before = before
    self.after = after
    self.edits = edits
    summary = before.assessment.summaryWithoutFix
    result =
      after.change.map { Assessment($0.option.cluster, rules: after.assessment.rules) }
      ?? after.assessment
  }

  /// The results of the edits and of the manual changes.
  var outlooks: [LabeledLine] {
    .outlooks(
      ofCommand: edits.isEmpty ? nil : after.assessment, ofAdvice: after.change?.option.cluster)
  }

  /// The reason why haplan suggests no change, or no other one.
  var sentence: String? {
    switch after.answer {
    case .change: return nil
    case .kept where before.assessment.damage != nil:
      return "Repair the cluster first, then run \(before.command("improve"))."
    case .kept: return isChanged ? nil : unchangedSentence
    case .impossible(let reason): return "No \(isChanged ? "other " : "")change found: \(reason)"
    case .unknown where before.assessment.cluster.mayHaveOneNode:
      let command = SuggestedCommand(
        ["improve", "--control-planes", "1"], input: before.assessment.cluster.commandInput)
      return
        "The number of control-plane nodes is unknown. If there is only the one that haplan found, "
        + "run `\(command.text)`."
    case .unknown(let reason):
      return "Cannot suggest \(isChanged ? "other " : "")changes: \(reason)"
    }
  }

  /// The result, its price and the alternative, followed by the limits of the evidence.
  var lines: [LabeledLine] {
    var lines = outlooks
    if let label = lines.last?.label {
      lines += .init(label, [unshownRequirements, newTakeoverTime])
    }
    lines += .init("Not met", requirements(.notMet))
    lines += .init("Not proven", requirements(.notProven))
    lines += .init("Trade-off", tradeOffs + failoverTradeOffs)
    lines += .init("Alternative", [alternative])
    lines += .init(
      "Note", [before.change.flatMap { ImprovementWording.shortage(in: $0.improvement) }, witness])

    lines += summary.caveatLines.filter { $0.text != summary.headline }
    let next = isChanged && before.assessment.damage == nil ? [] : summary.next.map(\.text)
    return lines + .init("Next", [placement] + next)
  }

  /// Says that no machine has to change, and claims no more than `check` shows.
  private var unchangedSentence: String {
    let assessment = before.assessment.onceStarted ?? before.assessment
    if before.isSkipped {
      return "Skipped, because the topology has no error or warning. To change it, pass --survive."
    }
    guard before.asked.isEmpty else {
      let loss = ImprovementWording.loss(of: before.asked)
      if assessment.standing == .fatal {
        return "The topology already survives \(loss). A single point of failure remains; "
          + "to remove it, run \(before.command("improve")) without --survive."
      }
      return before.findings.isEmpty
        ? "No changes needed to survive \(loss)." : "The topology already survives \(loss)."
    }
    let cluster = assessment.cluster
    if !before.findings.isEmpty,
      let even = cluster.overrides.first(where: cluster.needsOddMemberCount)
    {
      return
        "Give \(even.title) an odd number of members by hand: haplan resizes only the main etcd cluster."
    }
    guard before.findings.isEmpty else { return "The machines can stay as they are." }
    let results = assessment.requirements
    guard !results.isEmpty, results.allSatisfy({ $0.status == .met }) else {
      return "No changes needed to the topology."
    }
    let scope = results.firstResult(\.scope).map { " \($0.qualifier)" } ?? ""
    return "No changes needed: all requirements are met\(scope)."
  }

  /// The requirements that the changes meet, unless the new headline shows that.
  private var unshownRequirements: String? {
    guard let goals = before.change?.improvement.goals, after.isFeasible else { return nil }

    let shown = [FailureClass.machine.name, result.cluster.mainLevel]
    let hidden = goals.unmet.filter { goal in
      goal.service != .controlPlane || goal.failures.count > 1
        || !shown.contains(goal.failures.first?.className)
    }
    let names = hidden.map { "the requirement \"\($0.failures.described)\"" }.uniqued
    let all = names + (goals.unavailability == nil ? [] : ["the required availability"])
    return all.isEmpty ? nil : "meets \(Words.listed(all))"
  }

  /// The limit on the takeover time, if the edits meet it.
  private var newTakeoverTime: String? {
    guard before.assessment.requirements.contains(where: { !$0.slowComponents.isEmpty }) else {
      return nil
    }

    return result.requirements.firstResult { outcome in
      guard case .takeover = outcome.kind, outcome.status == .met else { return nil }
      return RequirementResult(outcome, of: result).line
    }
  }

  /// The price of a shorter failover.
  private var failoverTradeOffs: [String] {
    FailoverChange(from: before.assessment.cluster, to: result.cluster)?.tradeOffs ?? []
  }

  /// Returns the requirements that still have a status after the changes to make by hand.
  private func requirements(_ status: RequirementOutcome.Status) -> [String] {
    // Otherwise their findings are listed.
    guard after.change != nil else { return [] }
    return result.requirements.filter { $0.status == status }.map { outcome in
      RequirementResult(outcome, of: result).line
        + (result.remedy(for: outcome).map { "; \($0.text)" } ?? "")
    }
  }

  /// The figures that get worse. The components of a node share one phrase.
  private var tradeOffs: [String] {
    let hasFewerServers = before.losses.contains { $0.failureClass == .apiServer }
    return before.losses.compactMap { loss -> String? in
      guard loss.metric == .tolerance, let failureClass = loss.failureClass,
        let count = Int(loss.after.text)
      else {
        return
          "\(loss.subject ?? loss.title): \(loss.after.spoken) instead of \(loss.before.spoken)"
      }
      if hasFewerServers, [.scheduler, .controllerManager].contains(failureClass) { return nil }
      return
        "\(Words.counted(count, "spare " + Words.noun(of: failureClass))) instead of \(loss.before.spoken)"
    }.uniqued
  }

  /// The changes by which the other option differs.
  private var alternative: String? {
    guard case .change(let improvement, let best, let other?) = before.answer,
      // If the file cannot express the best option, the edits are already this one.
      result.cluster.etcd.voters.count == best.cluster.etcd.voters.count
    else { return nil }

    let own = other.changes.filter { !best.changes.contains($0) }
    let steps = ImprovementWording.joined(
      ImprovementWording(improvement, other).ownClauses(of: own))
    if steps.isEmpty { return nil }

    if best.addsDomains, !other.addsDomains {
      return "\(steps), which needs no new \(DomainType(improvement.level ?? "zone").noun)"
    }

    let (tolerance, reference) = (other.cluster.etcd.tolerance, best.cluster.etcd.tolerance)
    let members = Words.counted(tolerance, "member")
    if tolerance > reference { return "\(steps), so that etcd can lose \(members)" }
    return tolerance < reference ? "\(steps), but etcd can then lose only \(members)" : steps
  }

  private var witness: String? {
    guard let (improvement, option) = before.change, improvement.needsWitnessAlone(option) else {
      return nil
    }
    return
      "one etcd member on a small machine would also be enough in the new "
      + "\(DomainType(improvement.level ?? "zone").noun), as a tiebreaker"
  }

  /// The advice for a cluster in which some machines have no failure domain.
  private var placement: String? {
    guard case .kept(let improvement?) = before.answer, let best = improvement.best,
      let level = improvement.level
    else { return nil }
    return
      "to survive the loss of any 1 \(DomainType(level).noun), \(ImprovementWording(improvement, best).advice)"
  }
}
