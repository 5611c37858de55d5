package import ClusterModel
package import FaultTolerance
package import Reporting
package import Rules
internal import Syntax

/// Finds the fewest changes that make each cluster survive the requested failures.
package enum Improving {
  /// Returns the report for `improve`. If `asked` is empty, the goals are each cluster's
  /// requirements, or else any one machine and any one failure domain.
  package static func report(
    of reading: Reading, surviving asked: [Requirements.Survive]
  ) throws(Refusal) -> ImproveReport {
    try validate(asked, for: reading)
    let findings = Checking.report(
      of: reading, options: reading.options.withConfiguredBaseline, detail: .findings
    )
    .findings.filter { $0.severity > .note }
    let byCluster = Dictionary(grouping: findings, by: \.cluster)
    let entries = answers(for: reading, surviving: asked, findings: findings, isDetailed: true).map
    {
      entry in
      var entry = entry
      entry.findings = byCluster[entry.name] ?? []
      return entry
    }
    return ImproveReport(clusters: entries, files: reading.files)
  }

  /// Returns the answer for each cluster. Without `isDetailed`, they have no alternatives and no trade-offs.
  /// Pass the `findings` of `check` if they are known.
  package static func answers(
    for reading: Reading, surviving asked: [Requirements.Survive], findings: [Finding]? = nil,
    isDetailed: Bool = false
  ) -> [ImproveReport.Entry] {
    let isSelective = asked.isEmpty && reading.clusters.count > 1
    let options = reading.options.withConfiguredBaseline
    let findings =
      findings
      ?? Checking.report(of: reading, options: options, detail: isSelective ? .findings : .errors)
      .findings
    let faults = Dictionary(grouping: findings.filter { $0.severity > .note }, by: \.cluster)
    return reading.evaluate(reading.clusters, findings: findings).map { assessment in
      let cluster = assessment.cluster
      let isSkipped = isSelective && !needsChanges(cluster, faults: faults[cluster.name] ?? [])
      let entry = entry(assessment, asked, isDetailed: isDetailed, isSkipped: isSkipped)
      if case .change(_, let best, _) = entry.answer {
        assessment.rules?.usedNames?.reserve(namesOf: best)
      }
      return entry
    }
  }

  /// Returns whether a cluster's errors and warnings justify changing it along with other clusters. A
  /// single node is treated as a lab, so a faulty flag alone does not add machines to it.
  private static func needsChanges(_ cluster: Cluster, faults: [Finding]) -> Bool {
    faults.contains {
      cluster.controlPlaneNodes.count > 1 || $0.concernsTopology || !$0.helpSteps.isEmpty
    }
  }

  /// Throws if `asked` names a failure-domain type that no cluster has.
  package static func validate(_ asked: [Requirements.Survive], for reading: Reading)
    throws(Refusal)
  {
    let levels = Set(reading.clusters.flatMap(\.levels))
    for failure in asked.named(like: levels.sorted()).flatMap(\.failures) {
      guard case .domain(let level) = failure.failureClass, !levels.contains(level),
        level != "zone" || !levels.isEmpty
      else { continue }
      let known = FailureClass.names + levels.sorted()
      throw Refusal(
        "--survive: unknown component type or failure domain `\(level)`; expected one of "
          + known.joined(separator: ", "))
    }
  }

  /// Returns the recommendation for one cluster.
  package static func answer(
    for assessment: Assessment, surviving asked: [Requirements.Survive]
  ) -> ImproveReport.Answer {
    entry(assessment, asked, isDetailed: true).answer
  }

  /// Returns one cluster's entry in the report. With `isSkipped`, no changes are searched for.
  private static func entry(
    _ described: Assessment, _ asked: [Requirements.Survive], isDetailed: Bool,
    isSkipped: Bool = false
  ) -> ImproveReport.Entry {
    let asked = asked.named(like: described.cluster.levels)
    // Startup failures are for the rules' fixes to resolve, so they are assumed to be fixed.
    let supposed =
      described.cluster.isControlPlaneComplete ? described.assumingTypicalTopology : nil
    let assessment = described.onceStarted ?? supposed?.assessment ?? described
    func entry(_ answer: ImproveReport.Answer, goals: ImprovementGoals? = nil)
      -> ImproveReport.Entry
    {
      .init(assessment: described, asked: phrases(for: goals, orElse: asked), answer: answer)
    }

    if let answer = answerUnlessUp(assessment, described: described) { return entry(answer) }

    let goals = asked.isEmpty ? assessment.implicitGoals : assessment.goals(asking: asked)
    if isSkipped, goals != nil {
      var skipped = entry(.kept(open: nil))
      skipped.isSkipped = true
      return skipped
    }

    let outcome = search(assessment, for: goals, areImplicit: asked.isEmpty, isDetailed: isDetailed)
    var result = entry(outcome.answer, goals: outcome.goals)
    if isDetailed, case .change(_, let best, _) = outcome.answer {
      result.losses = Comparison.regressions(from: assessment, to: Assessment(best.cluster))
    }
    return result
  }

  /// Returns the unmet goals in words, such as `any 1 zone`. Without goals, those `asked` are used.
  private static func phrases(for goals: ImprovementGoals?, orElse asked: [Requirements.Survive])
    -> [String]
  {
    let failures = (goals?.unmet ?? asked).map { goal in
      let service = goal.service == .controlPlane ? "" : " (\(goal.service.rawValue))"
      return ImprovementWording.spoken(goal.failures) + service
    }
    return failures.uniqued + (goals?.unavailability == nil ? [] : ["the required availability"])
  }

  /// Returns the answer for a cluster that needs repair or is not known to be up, or else `nil`.
  private static func answerUnlessUp(_ assessment: Assessment, described: Assessment)
    -> ImproveReport.Answer?
  {
    // A node whose address has changed needs a repair, not another topology.
    if case .moved = described.damage { return .kept(open: nil) }
    if case .reported(let error, let next) = described.damage {
      return .unknown("\(error.meaning). First \(next).")
    }

    return switch assessment.status(of: .controlPlane) {
    case .unknown(let reason): answer(unknownFor: reason, assessment, described: described)
    case .down: .impossible("the control plane is down with this config; fix that first.")
    case .works: nil
    }
  }

  /// An answer, and the unmet goals that it is about, if any.
  private typealias Outcome = (answer: ImproveReport.Answer, goals: ImprovementGoals?)

  /// Searches for the changes that meet the goals, which are `nil` if all are met. They are implicit
  /// unless they come from `--survive`.
  private static func search(
    _ assessment: Assessment, for goals: ImprovementGoals?, areImplicit: Bool, isDetailed: Bool
  ) -> Outcome {
    if assessment.cluster.isOnOneComputer, goals != nil {
      let reason = "kind runs every node and its one load balancer as containers on a single host."
      return (.impossible(reason), goals)
    }
    guard let goals, !goals.isOnlyMemberCount else {
      return outcome(
        ofTolerant: assessment, goals: goals, areImplicit: areImplicit, isDetailed: isDetailed)
    }

    let unplaceable = goals.unmet.filter { !assessment.canBePlaced($0) }
    if let answer = unknown(unplaceable, assessment) { return (answer, goals) }

    let improvement = areImplicit ? assessment.improvement : Improvement(assessment, goals)
    let answer =
      bestChange(of: improvement, isDetailed: isDetailed) ?? reason(assessment, goals, improvement)
    return (answer, goals)
  }

  /// Returns the outcome for a cluster that already survives the failures. The only possible goal
  /// is an odd number of etcd members.
  private static func outcome(
    ofTolerant assessment: Assessment, goals: ImprovementGoals?, areImplicit: Bool, isDetailed: Bool
  ) -> Outcome {
    if areImplicit {
      if let reason = assessment.unknownMachinesReason { return (.unknown("\(reason)."), nil) }
      if let answer = settingsAnswer(assessment) { return (answer, nil) }
    }
    if let goals, let change = bestChange(of: assessment.improvement, isDetailed: isDetailed) {
      return (change, goals)
    }

    let placement = areImplicit && isDetailed ? domainImprovement(assessment) : nil
    return (.kept(open: placement), nil)
  }

  /// Returns the best change, if the search found one. With `isDetailed`, it has an alternative.
  private static func bestChange(of improvement: Improvement?, isDetailed: Bool) -> ImproveReport
    .Answer?
  {
    guard let improvement, let best = improvement.best else { return nil }
    return .change(improvement, best, next: isDetailed ? improvement.next : nil)
  }

  /// Returns the answer for unmet requirements that no change of topology affects, if there are any.
  private static func settingsAnswer(_ assessment: Assessment) -> ImproveReport.Answer? {
    let unmet = assessment.requirements.filter { $0.status == .notMet }
    guard !unmet.isEmpty else { return nil }
    let steps = unmet.compactMap(assessment.remedy).map(\.text)
    let rest = steps.count < unmet.count ? " Run `haplan check` for the details." : ""
    return .impossible(
      "no topology change meets the requirements."
        + (steps.isEmpty ? "" : " Instead, \(steps.joined(separator: "; ")).") + rest)
  }

  /// Returns the answer for a control plane whose status is unknown.
  private static func answer(
    unknownFor reason: String, _ assessment: Assessment, described: Assessment
  ) -> ImproveReport.Answer {
    if let runner = assessment.cluster.stated.managedProvider {
      return .unknown("\(runner.value) manages the control plane and does not expose its layout.")
    }
    if described.isStandaloneServer {
      return .impossible("no other server can join until this one is started with --cluster-init.")
    }
    return .unknown("\(reason).\(etcdOnlyAdvice(assessment.cluster))")
  }

  /// Returns advice for an input that describes only an etcd cluster that tolerates no failure.
  private static func etcdOnlyAdvice(_ cluster: Cluster) -> String {
    let etcd = cluster.etcd
    let isAlone = cluster.controlPlaneNodes.isEmpty && cluster.invocations(of: .apiServer).isEmpty
    return isAlone && etcd.isComplete && !etcd.voters.isEmpty && etcd.tolerance == 0
      ? " With 3 voting members, etcd would survive the loss of any 1." : ""
  }

  /// Returns the changes needed to survive any one failure domain, if it is unknown whether the
  /// cluster does.
  private static func domainImprovement(_ assessment: Assessment) -> Improvement? {
    guard assessment.standing == .open else { return nil }
    let level = assessment.cluster.mainLevel ?? "zone"
    let one = Requirements.Survive(
      failures: [.init(className: level, count: 1)], service: .controlPlane,
      span: assessment.cluster.anchor)
    return assessment.goals(asking: [one]).map { Improvement(assessment, $0) }
  }

  /// Returns an `unknown` answer for the first goal that cannot be evaluated.
  private static func unknown(
    _ goals: [Requirements.Survive], _ assessment: Assessment
  ) -> ImproveReport.Answer? {
    for goal in goals {
      if case .unknown(let reason) = assessment.survives(goal.failures, service: goal.service) {
        return .unknown("\(reason).")
      }
    }
    return nil
  }

  private static func reason(
    _ assessment: Assessment, _ goals: ImprovementGoals, _ improvement: Improvement?
  ) -> ImproveReport.Answer {
    if let open = unknown(goals.unmet, assessment) { return open }
    if let advice = improvement.flatMap(assessment.advice) {
      let cause =
        advice.topology == nil
        ? "the cause is a dependency, not the topology"
        : "no topology change is enough by itself"
      return .impossible("\(cause). To fix it, \(advice.text).")
    }
    if let obstacle = improvement.flatMap(ImprovementWording.obstacle) {
      return .impossible("\(obstacle).")
    }
    let blocked =
      improvement.map(ImprovementWording.blockedGoals)
      ?? "none of the changes that haplan tried meets the requirements."
    let limit =
      improvement.flatMap(ImprovementWording.shortage).map { " \($0.capitalizedFirst)." } ?? ""
    return .impossible(
      "\(blocked)\(limit) Run `haplan plan` to design a new topology.")
  }
}
