import ClusterModel

struct APIServerSingle: Rule {

  static let about = RuleMetadata(
    name: "apiserver-single", category: .apiServer,
    grades: [.error],
    summary: "The only API server is a single point of failure.",
    rationale: """
      When the only API server goes down, nothing can reach etcd, no matter how many members it has. \
      Nodes turn NotReady and no pods are scheduled.
      """,
    remedy:
      "Run at least 2 API servers behind a load balancer. Two are enough to survive 1 failure.",
    sources: ["AWS EKS best practices: at least two API servers and three etcd members"],
    outages: [.otherMachine],
    tradeoff: .singleInstance,
    examples: [
      .bad(
        ExampleCluster.spec("controlPlane: {count: ⟦1⟧}", "etcd: {topology: external, count: 3}")),
      .good(
        ExampleCluster.spec("controlPlane: {count: 2}", "etcd: {topology: external, count: 3}")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    guard let place = view.cluster.controlPlaneStatedAt, view.cluster.apiServers.count == 1 else {
      return []
    }
    let voters = view.cluster.etcd.isComplete ? view.cluster.etcd.voters.count : 0
    let isWasted = voters >= 3
    var violation = Violation(
      "the only API server is a single point of failure"
        + (isWasted ? ", even though etcd has \(voters) voting members" : ""), at: place)
    violation.label = "1 API server tolerates no failures"
    violation.setTopologyHelp("run at least 2 API servers behind a load balancer")
    violation.basis = view.cluster.controlPlaneBasis
    violation.subject = view.cluster.etcd.subject
    return [violation]
  }
}
