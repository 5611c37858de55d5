import ClusterModel

struct EndpointReconcilerMixed: Rule {
  static let about = RuleMetadata(
    name: "endpoint-reconciler-mixed", category: .apiServer, grades: [.warning],
    summary: "API servers in the same cluster use different endpoint reconcilers.",
    rationale: """
      The lease reconciler lists every live API server in the kubernetes Service. The master-count \
      reconciler adds its own address and truncates the list to a fixed count. When mixed, they \
      overwrite each other, so pods are routed to failed API servers or never reach some healthy ones.
      """,
    remedy: "Set the same --endpoint-reconciler-type on all API servers (default: lease).",
    sources: ["pkg/controlplane/reconcilers/lease.go, mastercount.go ReconcileEndpoints"],
    supersedes: ["apiserver-count-deprecated"],
    fixRisk: "it changes how the API servers publish their addresses",
    examples: [
      .bad(
        ExampleText.nodes(
          "apiServer", "endpoint-reconciler-type: lease", "endpoint-reconciler-type: ⟦master-count⟧"
        ), becomes: "lease"),
      .bad(
        ExampleText.nodes(
          "apiServer", "profiling: false", "endpoint-reconciler-type: ⟦master-count⟧"),
        becomes: "lease"),
      .good(
        ExampleText.nodes(
          "apiServer", "endpoint-reconciler-type: lease", "profiling: false", "profiling: false")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let flag = APIServerCount.reconcilerFlag
    guard view.cluster.apiServers.contains(where: { $0.invocation.flag(flag) != nil }) else {
      return []
    }
    let replicas = view.cluster.apiServers.map {
      ReplicaFlag(
        name: $0.name, invocation: $0.invocation, flag: flag,
        fact: $0.invocation.text(flag, default: APIServerCount.defaultReconciler))
    }
    guard let drift = ReplicaDrift(replicas, preferring: APIServerCount.defaultReconciler) else {
      return []
    }
    var violation = Violation(
      "--\(flag) is \(drift.other.text) on \(drift.other.name) but \(drift.usual.text) on "
        + "\(drift.usual.name), so they overwrite each other's endpoints", at: drift.span)
    violation.related = drift.related { "\($0) reconciler" }
    violation.help = "set --\(flag)=lease on all API servers"
    violation.subject = "kube-apiserver"
    violation.additionalSubjects = view.cluster.flagSets.indices.map(APIServerCount.subject)
    violation.fix = drift.fix(to: APIServerCount.defaultReconciler)
    return [violation]
  }
}
