import ClusterModel
import FaultTolerance
import Syntax

struct RequirementUnmet: Rule {
  static let about = RuleMetadata(
    name: "requirement-unmet", category: .requirements, grades: [.refused],
    summary: "The cluster does not meet one of its requirements.",
    rationale: """
      Requirements record the fault tolerance and availability that the cluster's users rely on. \
      The finding lists the failures that violate the requirement. It is an error even if the files \
      are templates, or may show only some of the nodes.
      """,
    remedy: "Change the topology to meet the requirement, or relax the requirement.",
    sources: [
      "the requirements in the cluster spec, in .haplan.yaml, or from --survive or --failover"
    ],
    supersedes: ["requirement-level-unknown", "requirement-unproven"],
    fixRisk: "quicker timings leave less room for a slow API",
    examples: [
      .bad(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd: stacked", "requirements: {survive: [⟦2 nodes⟧]}")),
      .bad(
        ExampleCluster.spec(
          "controlPlane: {zones: {a: 1, b: 1, c: 1}}", "etcd: stacked",
          "requirements: {survive: [1 zone, ⟦1 zone + 1 node⟧]}")),
      .bad(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd: stacked",
          "requirements: {controllerTakeover: ⟦20s⟧}")),
      .bad(
        ExampleCluster.spec(
          "controlPlane: {count: 3, scheduler: {flags: {leader-elect-lease-duration: 137s}}}",
          "etcd: stacked", "requirements: {controllerTakeover: ⟦45s⟧}")),
      .good(
        ExampleCluster.spec(
          "controlPlane: {zones: {a: 1, b: 1, c: 1}}", "etcd: stacked",
          "requirements: {survive: [1 node, 1 zone], controllerTakeover: 30s}")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.assessment.requirements.filter { $0.status == .notMet }.map { outcome in
      var violation = view.violation(message(outcome, view), ofRequirementAt: outcome.span)
      violation.risk = Risk(
        outcome.risk.type, names: Self.fatalDomains(of: outcome, view.assessment),
        extent: outcome.isAlreadyDown ? Risk.extentOfOutage : nil)
      let onceStarted = view.assessment.onceStarted?.requirements.first { $0.risk == outcome.risk }
      if let onceStarted, onceStarted.status == .met {
        violation.help = "fix the errors that keep components from starting"
      } else if outcome.concernsTopology {
        explainFailures(outcome.witness, in: &violation, view)
      } else {
        explainSettings(outcome, in: &violation, view)
      }
      let hidden = view.assessment.corrected?.requirements.first { $0.risk == outcome.risk }?
        .witness
      if outcome.witness.isEmpty, let hidden, !hidden.isEmpty {
        violation.notes.append(
          "once it is up, it will not survive losing \(view.cluster.loss(of: hidden))")
      }
      // The requirement may be the line that changed, unless it is in a policy.
      if !violation.causes.isEmpty, view.isOwn(requirementAt: outcome.span) {
        violation.causes.append(outcome.span)
      }
      return violation
    }
  }

  /// Returns the failure domains whose loss breaks a requirement, so that accepting one accepts no other.
  private static func fatalDomains(of outcome: RequirementOutcome, _ assessment: Assessment)
    -> [String]
  {
    guard case .survive(let entry, _) = outcome.kind, !outcome.witness.isEmpty else { return [] }

    let classes = entry.failures.map(\.failureClass)
    let single = assessment.singlePointsOfFailure(of: entry.service).certain.filter {
      classes.contains($0.failureClass)
    }
    return (single + outcome.witness).filter {
      assessment.cluster.levels.contains($0.failureClass.name)
    }
    .map(\.name).uniqued
  }

  private func message(_ outcome: RequirementOutcome, _ view: ClusterView) -> String {
    switch outcome.kind {
    case .survive(let entry, _):
      return "requirement \"\(entry.failures.described)\" is not met: "
        + failureReason(outcome.witness, entry.service, view)
    case .maintenance(let failures, _):
      return "requirement \"\(failures.described)\" is not met with a node drained: "
        + failureReason(outcome.witness, .controlPlane, view)
    case .availability(let limit, let expected?):
      return "availability requirement is not met: estimated api-write downtime is "
        + "\(minutes(expected * Requirements.minutesPerYear)) min/year "
        + "(limit: \(minutes(limit * Requirements.minutesPerYear)))"
    case .availability:
      return "availability requirement is not met: \(failureReason([], .apiWrite, view))"
    case .takeover(let limit, let latest):
      let slow = outcome.slowComponents.map {
        (name: $0.program, time: view.assessment.takeoverDigits(latest[$0] ?? 0))
      }
      let clauses = slow.map(\.time).uniqued.map { time in
        "\(Words.listed(slow.filter { $0.time == time }.map(\.name))) can take \(time) s"
      }
      return
        "takeover requirement of \(GoDuration.format(limit)) is not met: \(Words.listed(clauses)) to fail over"
    case .certificateOrBackup(let result):
      return "requirement \"\(result.key) \(result.limit.value)\" is not met: \(result.detail)"
    case .unread(let key): return "requirement `\(key)` was not understood"
    }
  }

  private func explainSettings(
    _ outcome: RequirementOutcome, in violation: inout Violation, _ view: ClusterView
  ) {
    if case .takeover(let limit, _) = outcome.kind {
      let advice = TakeoverAdvice(
        limit: Located(limit, outcome.span), slow: outcome.slowComponents, view: view)
      advice.add(to: &violation)
    } else if case .certificateOrBackup(let result) = outcome.kind {
      let remedy = view.offersAdvice ? view.assessment.remedy(for: outcome) : nil
      violation.help = remedy?.text ?? result.help
    }
  }

  private func explainFailures(
    _ witness: [Element], in violation: inout Violation, _ view: ClusterView
  ) {
    let label =
      witness.count == 1
      ? "\(view.cluster.loss(of: witness)) is a single point of failure" : "lost together"
    violation.related += witness.compactMap(view.cluster.definitionSpan).uniqued.map {
      .init(label, at: $0)
    }
    violation.notes += [Self.incompleteInputNote(view)].compactMap { witness.isEmpty ? nil : $0 }
    guard view.offersAdvice else { return }
    violation.causes = witness.isEmpty ? [] : view.causes(ofLosing: witness)
    guard let advice = view.advice else {
      violation.help =
        view.assessment.improvement.flatMap(ImprovementWording.obstacle)
        ?? (view.assessment.status(of: .controlPlane) == .down
          ? "bring the control plane up first"
          : "run `haplan plan` to find a topology that meets the requirement")
      return
    }
    violation.help = advice.text
    violation.helpSteps = advice.steps
    violation.related += advice.remedies.compactMap { remedy in
      remedy.dependency.map { .init("\($0.kind.noun) \($0.name)", at: $0.span) }
    }
  }

  /// Says how to declare the machines that haplan may have missed, if no file states their number.
  private static func incompleteInputNote(_ view: ClusterView) -> String? {
    let cluster = view.cluster
    if cluster.controlPlaneBasis == .seen || cluster.stated.countSource != nil {
      let found = Words.counted(cluster.controlPlaneNodes.count, "control-plane node")
      return "haplan found \(found); if there are more, pass --control-planes N, "
        + "or set `control-planes` under `clusters` in .haplan.yaml"
    }
    guard cluster.etcd.basis == .seen else { return nil }
    return "haplan found \(Words.counted(cluster.etcd.members.count, "etcd member")); if there are "
      + "more, add their config or the output of `etcdctl member list`"
  }

  private func failureReason(_ witness: [Element], _ service: Service, _ view: ClusterView)
    -> String
  {
    let name = service == .controlPlane ? "the control plane" : service.rawValue
    if witness.isEmpty { return "\(name) is already down with this config" }
    let lost = view.assessment.dependencies(stopping: service, afterFailing: witness).prefix(2)
    let through = lost.map { "\($0.kind.noun) \($0.name)" }
    return "losing \(view.cluster.loss(of: witness)) takes \(Words.listed(through + [name])) down"
  }

  /// Formats minutes with at most two decimals.
  private func minutes(_ value: Double) -> String {
    let hundredths = Int64(clamping: Int((value * 100).rounded()))
    let text = "\(hundredths / 100)"
    let rest = hundredths % 100
    if rest == 0 { return text }
    return "\(text).\(rest < 10 ? "0" : "")\(rest)"
  }
}
