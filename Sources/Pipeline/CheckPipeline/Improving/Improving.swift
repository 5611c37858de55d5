package import ClusterModel
package import FaultTolerance
package import OutputSupport
package import Reports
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
      let entry = entry(
        for: assessment, surviving: asked, isDetailed: isDetailed, isSkipped: isSkipped)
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
    entry(for: assessment, surviving: asked, isDetailed: true).answer
  }

  /// Returns one cluster's entry in the report. `described` is the cluster as the input gives it, and
  /// `asked` holds the `--survive` flags. `isDetailed` adds an alternative change and the trade-offs.
  /// `isSkipped` leaves the cluster as it is, even if it has unmet goals.
  private static func entry(
    for described: Assessment, surviving asked: [Requirements.Survive], isDetailed: Bool,
    isSkipped: Bool = false
  ) -> ImproveReport.Entry {
    // Use the cluster's own names for its failure-domain types.
    let asked = asked.named(like: described.cluster.levels)
    func makeEntry(_ answer: ImproveReport.Answer, goals: ImprovementGoals? = nil)
      -> ImproveReport.Entry
    {
      .init(assessment: described, asked: phrases(for: goals, orElse: asked), answer: answer)
    }

    let start = startingPoint(for: described)
    if let answer = answerIfBrokenOrUnknown(start, described: described) {
      return makeEntry(answer)
    }

    // Both branches give only unmet goals. The implicit ones are the defaults without `--survive`.
    let unmetGoals = asked.isEmpty ? start.implicitGoals : start.goals(asking: asked)
    if isSkipped, unmetGoals != nil {
      var skipped = makeEntry(keepTopology)
      skipped.isSkipped = true
      return skipped
    }

    let outcome = search(
      start, for: unmetGoals, areImplicit: asked.isEmpty, isDetailed: isDetailed)
    var result = makeEntry(outcome.answer, goals: outcome.goals)
    if isDetailed, case .change(_, let best, _) = outcome.answer {
      result.losses = FigureChanges(from: start, to: Assessment(best.cluster)).regressions.filter {
        isProven(before: $0, in: start)
      }
    }
    return result
  }

  /// Returns `false` for a tolerance that was only an upper bound, because the change may not lower it.
  private static func isProven(before loss: DiffReport.Fact, in start: Assessment) -> Bool {
    guard loss.metric == .tolerance, let failureClass = loss.failureClass else { return true }
    let row = start.tolerance(of: loss.service ?? .controlPlane, against: failureClass)
    return row?.tolerance.isInDoubt != true
  }

  /// The answer that proposes no change, whether or not the goals are met.
  private static var keepTopology: ImproveReport.Answer { .kept(open: nil) }

  /// Returns the cluster to search from. Startup failures count as fixed, because the rules have fixes
  /// for them. A typical topology may fill in facts about etcd, but not the control-plane nodes.
  private static func startingPoint(for described: Assessment) -> Assessment {
    let areAllNodesKnown = described.cluster.isControlPlaneComplete
    let typical = areAllNodesKnown ? described.assumingTypicalTopology : nil
    return described.onceStarted ?? typical?.assessment ?? described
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
  private static func answerIfBrokenOrUnknown(_ assessment: Assessment, described: Assessment)
    -> ImproveReport.Answer?
  {
    // A node whose address has changed needs a repair, not another topology.
    if case .moved = described.damage { return keepTopology }
    if case .reported(let error, let next) = described.damage {
      return .unknown("\(error.meaning). First \(next).")
    }

    return switch (assessment.corrected ?? assessment).status(of: .controlPlane) {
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
    // Only the tool `kind` (Kubernetes in Docker) puts a whole cluster on one computer.
    if assessment.cluster.isOnOneComputer, goals != nil {
      let reason = "kind runs every node and its one load balancer as containers on a single host."
      return (.impossible(reason), goals)
    }
    guard let goals, !goals.isOnlyMemberCount else {
      return outcome(
        ofTolerant: assessment, goals: goals, areImplicit: areImplicit, isDetailed: isDetailed)
    }

    // The search can assign missing failure domains, but cannot supply any other missing fact.
    let unplaceable = goals.unmet.filter { !assessment.canBePlaced($0) }
    if let answer = unknownAnswer(for: unplaceable, in: assessment) { return (answer, goals) }

    // The assessment caches the search for its implicit goals.
    let improvement = areImplicit ? assessment.improvement : Improvement(assessment, goals)
    let answer =
      bestChange(of: improvement, isDetailed: isDetailed)
      ?? explainFailure(of: improvement, goals: goals, in: assessment)
    return (answer, improvement?.goals ?? goals)
  }

  /// Returns the outcome for a cluster that already survives the failures. The only goal that can
  /// still be unmet is an odd number of etcd members.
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

    // Nothing has to change, but machines whose failure domain is unknown may need a placement.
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
    var text = "no topology change meets the requirements."
    if !steps.isEmpty { text += " Instead, \(steps.joined(separator: "; "))." }
    if steps.count < unmet.count { text += " Run `haplan check` for the details." }
    return .impossible(text)
  }

  /// Returns the answer for a control plane whose status is unknown.
  private static func answer(
    unknownFor reason: String, _ assessment: Assessment, described: Assessment
  ) -> ImproveReport.Answer {
    if let provider = assessment.cluster.stated.managedProvider {
      return .unknown("\(provider.value) manages the control plane and does not expose its layout.")
    }
    if described.isStandaloneServer {
      return .impossible("no other server can join until this one is started with --cluster-init.")
    }
    return .unknown("\(reason).\(etcdOnlyAdvice(assessment.cluster))")
  }

  /// Returns advice for an input that describes only an etcd cluster that tolerates no failure.
  private static func etcdOnlyAdvice(_ cluster: Cluster) -> String {
    let etcd = cluster.etcd
    let isEtcdOnly =
      cluster.controlPlaneNodes.isEmpty && cluster.invocations(of: .apiServer).isEmpty
    guard isEtcdOnly, etcd.isComplete, !etcd.voters.isEmpty else { return "" }
    return etcd.tolerance == 0
      ? " With 3 voting members, etcd would survive the loss of any 1." : ""
  }

  /// Returns the changes needed to survive any one failure domain, if it is unknown whether the
  /// cluster does.
  private static func domainImprovement(_ assessment: Assessment) -> Improvement? {
    guard assessment.standing != .fatal, !assessment.hasProvenTolerance else { return nil }
    return assessment.improvement(survivingAnyOne: assessment.cluster.mainLevel ?? "zone")
  }

  /// Returns an `unknown` answer for the first goal that cannot be evaluated.
  private static func unknownAnswer(
    for goals: [Requirements.Survive], in assessment: Assessment
  ) -> ImproveReport.Answer? {
    for goal in goals {
      if case .unknown(let reason) = assessment.survives(goal.failures, service: goal.service) {
        return .unknown("\(reason).")
      }
    }
    return nil
  }

  /// Returns the answer for a search that found no change, with the most specific reason available.
  private static func explainFailure(
    of improvement: Improvement?, goals: ImprovementGoals, in assessment: Assessment
  ) -> ImproveReport.Answer {
    if let answer = unknownAnswer(for: goals.unmet, in: assessment) { return answer }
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
