import ClusterModel
import FaultTolerance
import Syntax

struct RequirementLevelUnknown: Rule {

  static let about = RuleMetadata(
    name: "requirement-level-unknown", category: .requirements,
    grades: [.unverified],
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
    sources: ["the requirements in the cluster spec, in .haplan.yaml, or from --survive"],
    examples: [
      .bad(
        ExampleCluster.spec(
          "controlPlane: {zones: {a: 1, b: 1, c: 1}}", "etcd: stacked",
          "requirements: {survive: [1 zone, ⟦1 zonne⟧]}")),
      .bad(
        ExampleCluster.spec(
          "controlPlane: {count: 5}", "etcd: stacked",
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
    return requirements.uncheckable(view.cluster.levels, hasBalancers: hasBalancers).map { entry in
      let isOwn = view.isOwn(requirementAt: entry.span)
      return LevelName.isPlausible(entry.level, in: view.cluster, isOwn: isOwn)
        ? missingLevelViolation(entry, view) : unknownLevelViolation(entry, view)
    } + [availabilityViolation(requirements, view)].compactMap(\.self)
  }

  private func missingLevelViolation(
    _ entry: Requirements.UncheckableRequirement, _ view: ClusterView
  )
    -> Violation
  {
    var violation = view.violation(
      "requirement \"\(entry.failures.described)\" cannot be checked: \(entry.reason)",
      ofRequirementAt: entry.span)
    violation.label = "no \(entry.level) is defined"
    violation.help =
      entry.level == FailureClass.loadBalancer.name
      ? "add the load balancers under `loadBalancers`" : help(entry.level, view.cluster)
    return violation
  }

  private func unknownLevelViolation(
    _ entry: Requirements.UncheckableRequirement, _ view: ClusterView
  )
    -> Violation
  {
    let meant = LevelName.suggestion(for: entry.level, in: view.cluster)
    var violation = view.violation(
      "unknown failure domain \"\(entry.level)\" in requirement \"\(entry.failures.described)\""
        + (meant.map { "; did you mean \"\($0)\"?" } ?? ""), ofRequirementAt: entry.span)
    violation.help =
      meant.map { "write `\($0)` instead of `\(entry.level)`" } ?? help(entry.level, view.cluster)
    return violation
  }

  private func help(_ level: String, _ cluster: Cluster) -> String {
    let known = cluster.levels.joined(separator: " or ")
    return
      "set `domains.\(level)` on each node\(cluster.formats.contains(.haplan) ? "" : " in a spec")"
      + (known.isEmpty ? "" : ", or require \(known) instead")
  }

  private func availabilityViolation(_ requirements: Requirements, _ view: ClusterView)
    -> Violation?
  {
    let assessment = view.assessment
    guard let limit = requirements.unavailability,
      assessment.requirements.contains(where: {
        $0.span == limit.span && $0.status == .notProven && $0.doubt == nil
      })
    else { return nil }
    let failureRates = view.cluster.stated.failureRates
    let reason =
      assessment.status(of: .apiWrite).reason
      ?? (failureRates == nil
        ? "no failure rates are set" : "the failure rates apply to nothing in this cluster")
    var violation = view.violation(
      "the availability requirement for api-write cannot be checked: \(reason)",
      ofRequirementAt: limit.span)
    violation.help = "set failure rates for nodes, load balancers or zones under `assumptions`"
    return violation
  }
}
