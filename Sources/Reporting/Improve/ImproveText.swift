internal import ClusterModel
internal import FaultTolerance
internal import Rules
internal import Syntax

/// Renders the result of `improve` for a terminal.
package enum ImproveText {
  /// Returns the report as UTF-8. `goals` are the values of `--survive`, which a suggested command repeats.
  package static func render(
    _ report: ImproveReport, goals: [String] = [], on terminal: Terminal
  ) -> [UInt8] {
    let blocks = report.clusters.map { entry in
      (headingLines(entry, terminal) + [""] + startupNote(entry, terminal)
        + body(entry, report.files, terminal) + settings(entry, terminal)
        + runbookStep(entry, goals: goals, terminal))
        .joined(separator: "\n") + "\n"
    }
    return Array(blocks.joined(separator: "\n").utf8)
  }

  /// Returns the way to the runbook for a new kubeadm endpoint, which takes more than an edit.
  private static func runbookStep(
    _ entry: ImproveReport.Entry, goals: [String], _ terminal: Terminal
  )
    -> [String]
  {
    guard case .change(_, let best, _) = entry.answer, best.cluster.stated.isEndpointShared,
      best.cluster.managingTool == .kubeadm
    else { return [] }
    var input = entry.assessment.cluster.commandInput
    // The new specs must not become part of the input.
    let directory = input.paths.contains(".") ? "../" : ""
    let target = directory + "new.yaml"
    let flags = goals.flatMap { ["--survive", $0] }
    var commands = [
      SuggestedCommand(["improve"] + flags, input: input, trailing: ["-o", "yaml"]).text
        + " >\(target)"
    ]
    // migrate takes one path for each side.
    if input.paths.count != 1 {
      let source = directory + "old.yaml"
      commands.append(SuggestedCommand(["convert"], input: input).text + " >\(source)")
      input = CommandInput(paths: [source])
    }
    input.merges = false
    commands.append(SuggestedCommand(["migrate"], input: input, trailing: [target]).text)
    return [""]
      + terminal.paragraph(
        "For the steps, save the new spec, fill in its addresses, and pass it to migrate:")
      + commands.map { "  " + terminal.shown($0) }
  }

  private static func headingLines(_ entry: ImproveReport.Entry, _ terminal: Terminal) -> [String] {
    let summary = entry.assessment.summaryWithoutFix
    return summary.text(name: entry.name, on: terminal)
  }

  private static func startupNote(_ entry: ImproveReport.Entry, _ terminal: Terminal) -> [String] {
    guard entry.assessment.onceStarted != nil else { return [] }
    return terminal.paragraph(
      "The settings that keep components from starting need a fix too; \(entry.command("check")) shows them."
    )
  }

  private static func body(
    _ entry: ImproveReport.Entry, _ files: FileTexts, _ terminal: Terminal
  ) -> [String] {
    switch entry.answer {
    case .kept where entry.assessment.damage != nil:
      return terminal.paragraph("Repair the cluster first, then run \(entry.command("improve")).")
    case .kept(let improvement):
      return terminal.paragraph(unchanged(entry)) + remainingFindings(entry, files, terminal)
        + (improvement.flatMap(Self.placementAdvice).map { terminal.paragraph($0) } ?? [])
    case .impossible(let reason): return terminal.paragraph("No change found: \(reason)")
    case .unknown where entry.assessment.cluster.mayHaveOneNode:
      let command = SuggestedCommand(
        ["improve", "--control-planes", "1"], input: entry.assessment.cluster.commandInput)
      return terminal.paragraph(
        "The number of control-plane nodes is unknown. If there is only the one that haplan found, "
          + "run `\(command.text)`.")
    case .unknown(let reason): return terminal.paragraph("Cannot suggest changes: \(reason)")
    case .change(let improvement, let best, let next):
      return change(entry, improvement, best, files, terminal)
        + (next.map { self.next($0, improvement, terminal) } ?? [])
    }
  }

  /// Says that no machine has to change, and claims no more than `check` shows.
  private static func unchanged(_ entry: ImproveReport.Entry) -> String {
    let assessment = entry.assessment.onceStarted ?? entry.assessment
    if entry.isSkipped {
      return "Skipped, because the topology has no error or warning. To change it, pass --survive."
    }
    guard entry.asked.isEmpty else {
      let loss = ImprovementWording.loss(of: entry.asked)
      if assessment.standing == .fatal {
        return "The topology already survives \(loss). A single point of failure remains; "
          + "to remove it, run \(entry.command("improve")) without --survive."
      }
      return entry.findings.isEmpty
        ? "No changes needed to survive \(loss)." : "The topology already survives \(loss)."
    }
    guard entry.findings.isEmpty else { return "The machines can stay as they are." }
    let results = assessment.requirements.map(\.status)
    return !results.isEmpty && results.allSatisfy { $0 == .met }
      ? "No changes needed: all requirements are met." : "No changes needed to the topology."
  }

  /// Lists the faults that `check` reports and that no change of machines removes.
  private static func remainingFindings(
    _ entry: ImproveReport.Entry, _ files: FileTexts, _ terminal: Terminal
  ) -> [String] {
    guard !entry.findings.isEmpty else { return [] }
    return terminal.paragraph("These findings remain:")
      + entry.findings.flatMap { finding in
        let help = finding.help.map { "; \($0)" } ?? ""
        return terminal.paragraph(
          "\(finding.message)\(help) (\(files.place(finding.span)))", first: "  - ", rest: "    ")
      }
  }

  /// Returns a paragraph for each requirement that the changes of topology leave open.
  private static func settings(_ entry: ImproveReport.Entry, _ terminal: Terminal) -> [String] {
    let assessment = entry.assessment
    var after = assessment.onceStarted ?? assessment
    switch entry.answer {
    case .change(_, let best, _): after = Assessment(best.cluster, rules: assessment.rules)
    case .kept: break
    case .impossible, .unknown: return []
    }
    return after.requirements.filter { $0.status != .met }.flatMap { outcome in
      let result = RequirementResult(outcome, of: after)
      let remedy = after.remedy(for: outcome).map { " To meet it, \($0.text)." } ?? ""
      return terminal.paragraph("Still \(result.status.word): \(result.line).\(remedy)")
    }
  }

  /// Returns placement advice for a cluster in which some machines have no failure domain.
  private static func placementAdvice(_ improvement: Improvement) -> String? {
    guard let best = improvement.best, let level = improvement.level else { return nil }
    let advice = ImprovementWording(improvement, best).advice
    return
      "Some machines have no \(DomainType(level).noun), so it is unknown whether the cluster survives the loss "
      + "of any 1 \(DomainType(level).noun). To make sure that it does, \(advice)."
  }

  /// Returns the purpose of the changes: `survive the loss of any 1 zone, as required`.
  private static func purpose(_ entry: ImproveReport.Entry, _ goals: ImprovementGoals) -> String {
    // The availability requirement, if there is one, is the last entry of `asked`.
    let failures = goals.unavailability == nil ? entry.asked : Array(entry.asked.dropLast())
    let survival =
      "survive \(ImprovementWording.loss(of: failures))"
      + (goals.isRequirement && goals.unavailability == nil ? ", as required" : "")
    return Words.listed(
      (failures.isEmpty ? [] : [survival])
        + (goals.unavailability == nil ? [] : ["meet the required availability"])
        + (goals.oddMemberCounts == nil ? [] : ["run an odd number of etcd members"]))
  }

  private static func change(
    _ entry: ImproveReport.Entry, _ improvement: Improvement, _ best: Improvement.Option,
    _ files: FileTexts, _ terminal: Terminal
  ) -> [String] {
    let words = ImprovementWording(improvement, best)
    let goal = purpose(entry, improvement.goals)
    let count = Words.counted(best.count, "change")
    let verb = best.count == 1 ? "is" : "are"
    let title =
      best.count == 0
      ? "Only the placement of the machines matters to \(goal):"
      : "\(count) \(verb) \(improvement.isProvenMinimal ? "needed" : "enough") to \(goal):"
    var lines = terminal.paragraph(title, .strong)
    for (index, step) in words.steps.enumerated() {
      let place = step.change.machine?.span.map { " (\(files.place($0)))" } ?? ""
      let first = "  \(index + 1). "
      lines += terminal.paragraph(
        step.text + place, first: first, rest: String(repeating: " ", count: first.count))
    }
    let implied = words.impliedSteps
    if !implied.isEmpty {
      lines += terminal.paragraph("Also \(Words.listed(implied)).", first: "  ", rest: "  ")
    }
    let losses = entry.lossPhrases
    let spread = words.spread.map { " (\($0))" } ?? ""
    let notes = [
      result(entry, improvement.goals, best, spread: spread), quorum(improvement.goals, best),
      losses.isEmpty
        ? nil
        : "The trade-off is a change in \(Words.listed(losses)).",
      ImprovementWording.limit(of: improvement),
      improvement.needsWitnessAlone(best)
        ? "The new \(DomainType(improvement.level ?? "zone").noun) needs only an etcd member, on a small machine, "
          + "as a tiebreaker." : nil,
    ]
    return lines + [""] + terminal.paragraph(notes.compactMap(\.self).joined(separator: " "))
  }

  /// States the result, starting with any goal that the headline of the changed cluster does not show.
  private static func result(
    _ entry: ImproveReport.Entry, _ goals: ImprovementGoals, _ best: Improvement.Option,
    spread: String
  ) -> String {
    let after = Assessment(best.cluster)
    let shown = [FailureClass.machine.name, best.cluster.mainLevel]
    let isInHeadline =
      goals.unavailability == nil
      && goals.unmet.allSatisfy { goal in
        goal.service == .controlPlane && goal.failures.count == 1
          && shown.contains(goal.failures[0].className)
      }
    guard !isInHeadline else { return "Result: \(after.verdict)\(spread)." }
    return "Result: the cluster can then \(purpose(entry, goals))\(spread). "
      + "Overall: \(after.verdict)."
  }

  /// States what etcd tolerates after a change to its even number of members.
  private static func quorum(_ goals: ImprovementGoals, _ option: Improvement.Option) -> String? {
    let etcd = option.cluster.etcd
    return goals.oddMemberCounts.map { _ in
      "With \(etcd.voters.count) members, etcd tolerates \(Words.counted(etcd.tolerance, "failure"))."
    }
  }

  private static func next(
    _ option: Improvement.Option, _ improvement: Improvement, _ terminal: Terminal
  ) -> [String] {
    let words = ImprovementWording(improvement, option)
    let kind =
      improvement.best?.addsDomains == true && !option.addsDomains
      ? "Without a new \(DomainType(improvement.level ?? "zone").noun)" : "Alternative"
    let result = quorum(improvement.goals, option).map {
      " Result: \(Assessment(option.cluster).verdict). \($0)"
    }
    return terminal.paragraph(
      "\(kind) (\(Words.counted(option.count, "change"))): \(words.advice).\(result ?? "")")
  }
}

extension ImproveReport.Entry {
  /// Returns a command for this cluster, in backticks.
  package func command(_ name: String) -> String {
    "`\(SuggestedCommand([name], input: assessment.cluster.commandInput).text)`"
  }
}
