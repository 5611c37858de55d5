import ClusterModel
import FaultTolerance
import Syntax

struct RequirementUnmet: Rule {
  static let about = RuleMetadata(
    name: "requirement-unmet", category: .requirements, grades: [.refused],
    summary: "The cluster does not meet one of its requirements.",
    rationale: """
      Requirements record the fault tolerance and availability that the cluster's users rely on. \
      The finding lists the failures that violate the requirement.
      """,
    remedy: "Change the topology to meet the requirement, or relax the requirement.",
    sources: ["the requirements in the cluster spec, in .haplan.yaml, or from --survive"],
    supersedes: ["requirement-level-unknown", "requirement-unproven"],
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
      .good(
        ExampleCluster.spec(
          "controlPlane: {zones: {a: 1, b: 1, c: 1}}", "etcd: stacked",
          "requirements: {survive: [1 node, 1 zone], controllerTakeover: 30s}")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    guard let requirements = view.cluster.stated.requirements else { return [] }
    return requirements.survive.compactMap { survive($0, view) }
      + [
        maintenanceViolation(requirements, view), availability(requirements, view),
        takeover(requirements, view),
      ].compactMap(\.self) + view.upkeepViolations(isMet: false, "is not met")
  }

  private func survive(_ entry: Requirements.Survive, _ view: ClusterView) -> Violation? {
    guard
      case .fails(let witness) = view.assessment.survives(entry.failures, service: entry.service)
    else { return nil }
    let service = entry.service == .controlPlane ? "the control plane" : entry.service.rawValue
    return violation(
      "requirement \"\(entry.failures.described)\" is not met: \(failureReason(witness, service))",
      at: entry.span, witness, view)
  }

  private func maintenanceViolation(_ requirements: Requirements, _ view: ClusterView) -> Violation?
  {
    guard let entry = requirements.duringMaintenance,
      case .fails(let witness) = view.assessment.duringMaintenance(
        entry.value, service: .controlPlane)
    else { return nil }
    return violation(
      "requirement \"\(entry.value.described)\" is not met with a node drained: "
        + failureReason(witness, "the control plane"), at: entry.span, witness, view)
  }

  private func availability(_ requirements: Requirements, _ view: ClusterView) -> Violation? {
    guard let limit = requirements.unavailability,
      let actual = view.assessment.unavailability(of: .apiWrite), actual > limit.value
    else { return nil }
    return violation(
      "availability requirement is not met: estimated api-write downtime is "
        + "\(minutes(actual * Requirements.minutesPerYear)) min/year "
        + "(limit: \(minutes(limit.value * Requirements.minutesPerYear)))", at: limit.span,
      [], view)
  }

  private func takeover(_ requirements: Requirements, _ view: ClusterView) -> Violation? {
    guard let limit = requirements.controllerTakeover else { return nil }
    for component in [Component.controllerManager, .scheduler] {
      guard let latest = view.assessment.takeover(of: component).latestSeconds,
        latest > Double(limit.value) / 1e9
      else { continue }
      var violation = view.violation(
        "takeover requirement of \(GoDuration.format(limit.value)) is not met: \(component.program) "
          + "can take \(seconds(latest)) to fail over", ofRequirementAt: limit.span)
      violation.help = "shorten --leader-elect-lease-duration on every \(component.program)"
      return violation
    }
    return nil
  }

  private func violation(
    _ message: String, at span: Span, _ witness: [Element], _ view: ClusterView
  ) -> Violation {
    var violation = view.violation(message, ofRequirementAt: span)
    violation.related += witness.compactMap { element in
      view.cluster.place(of: element).map { .init(spoken([element]), at: $0) }
    }
    let isSeen = [view.cluster.controlPlaneBasis, view.cluster.etcd.basis].contains(.seen)
    violation.dependsOnNodeCount = !witness.isEmpty
    if !witness.isEmpty, isSeen { violation.basis = .seen }
    guard let improvement = view.assessment.improvement, let best = improvement.best else {
      let limit = view.assessment.improvement.flatMap(ImprovementWording.limit)
      violation.help = limit ?? "run `haplan plan` to find a topology that meets the requirement"
      return violation
    }
    let words = ImprovementWording(improvement, best)
    violation.help = words.advice
    violation.related += words.steps.compactMap { step in
      step.change.machine?.span.map { .init(step.text, at: $0) }
    }
    return violation
  }

  private func spoken(_ witness: [Element]) -> String {
    witness.map { "\($0.failureClass.name) \($0.name)" }.joined(separator: " plus ")
  }

  private func failureReason(_ witness: [Element], _ service: String) -> String {
    if witness.isEmpty { return "\(service) is already down with this config" }
    return "losing \(spoken(witness)) takes \(service) down"
  }

  /// Formats minutes with at most two decimals.
  private func minutes(_ value: Double) -> String {
    let hundredths = Int64(clamping: Int((value * 100).rounded()))
    let text = "\(hundredths / 100)"
    let rest = hundredths % 100
    return rest == 0 ? text : "\(text).\(rest < 10 ? "0" : "")\(rest)"
  }

  private func seconds(_ value: Double) -> String {
    let tenths = Int((value * 10).rounded())
    return tenths % 10 == 0 ? "\(tenths / 10)s" : "\(tenths / 10).\(tenths % 10)s"
  }
}
