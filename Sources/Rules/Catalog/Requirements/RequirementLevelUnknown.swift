import ClusterModel
import FaultTolerance
import Syntax

struct RequirementLevelUnknown: Rule {
  static let about = RuleAbout(
    name: "requirement-level-unknown", category: .requirements, grades: [.warning],
    summary: "A requirement cannot be checked because failure domains or assumptions are missing.",
    rationale: """
      A zone requirement can be checked only if the zone of each machine is known. If no node, etcd \
      member or load balancer uses the failure-domain type, or it is spelled differently there, \
      the requirement would go unchecked. The same applies to an availability requirement without \
      failure rates.
      """,
    remedy: """
      Set the failure domain under `domains` on each node, or correct its name in the requirement. \
      For an availability requirement, set failure rates under `assumptions`.
      """,
    sources: ["the requirements in the cluster spec"],
    examples: [
      .bad(
        ExampleCluster.spec(
          "controlPlane: {zones: {a: 1, b: 1, c: 1}}", "etcd: stacked",
          "requirements: {survive: [1 zone, ⟦1 zonne⟧]}")),
      .bad(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd: stacked",
          "requirements: {duringMaintenance: ⟦{rack: 1}⟧}")),
      .bad(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd: stacked", "requirements: {availability: ⟦99.95%⟧}")),
      .good(
        ExampleCluster.spec(
          "controlPlane: {zones: {a: 1, b: 1, c: 1}}", "etcd: stacked",
          "requirements: {survive: [1 zone, 1 node], availability: 99%}",
          "assumptions: {node: {unavailability: 0.001}}")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    guard let requirements = view.cluster.stated.requirements else { return [] }
    let hasBalancers = !view.cluster.balancers.isEmpty
    return requirements.unjudged(view.cluster.levels, hasBalancers: hasBalancers).map { entry in
      var violation = Violation(
        "requirement \"\(entry.failures.described)\" cannot be checked: \(entry.reason)",
        at: entry.span)
      violation.label = "no \(entry.level) is defined"
      let known = view.cluster.levels
      violation.help =
        entry.level == FailureClass.loadBalancer.name
        ? "add the load balancers under `loadBalancers`"
        : "set `domains.\(entry.level)` on each node"
          + (known.isEmpty ? "" : ", or require \(known.joined(separator: " or ")) instead")
      violation.subject = RequirementUnmet.subject(at: entry.span)
      return violation
    } + [availability(requirements, view)].compactMap(\.self)
  }

  private func availability(_ requirements: Requirements, _ view: ClusterView) -> Violation? {
    let assessment = view.assessment
    guard let limit = requirements.unavailability, assessment.status(of: .apiWrite) != .down,
      assessment.unavailability(of: .apiWrite) == nil
    else { return nil }
    let assumptions = view.cluster.stated.assumptions
    // Where they cannot be read, that is said.
    if let assumptions, assumptions.classes.isEmpty, assumptions.elements.isEmpty { return nil }
    let reason =
      assessment.status(of: .apiWrite).reason
      ?? (assumptions == nil
        ? "no failure rates are set" : "the failure rates apply to nothing in this cluster")
    var violation = Violation(
      "the availability requirement for api-write cannot be checked: \(reason)", at: limit.span)
    violation.help = "set failure rates for nodes, load balancers or zones under `assumptions`"
    return violation
  }
}
