import ClusterModel
import FaultTolerance

struct WebhookBlocksControlPlane: Rule {
  private static let singlePointGrade = Grade.mistake.only("it has a single point of failure")
  private static let unrecoverableGrade = Grade.refused.only(
    "it is down, or one machine can take it down for good")

  static let about = RuleMetadata(
    name: "webhook-blocks-control-plane", category: .recovery,
    grades: [.alwaysWarning, singlePointGrade, unrecoverableGrade],
    summary: "A fail-closed admission webhook intercepts requests that the control plane needs.",
    rationale: """
      While a webhook with failurePolicy Fail is down, the API server rejects every request that it \
      matches. If those include leases, the scheduler and the controller manager lose leadership and \
      nodes become NotReady. If they include the webhook's own pods, nothing can replace those pods, and \
      the outage lasts until an operator deletes the webhook configuration. /readyz passes throughout.
      """,
    remedy: """
      Narrow the webhook's rules, or exempt kube-system, kube-node-lease and its own namespace with a \
      namespaceSelector. Run its pods on at least two machines.
      """,
    sources: [
      "kubernetes.io, Admission Webhook Good Practices",
      "k8s.io/apiserver pkg/admission/plugin/webhook/predicates",
    ],
    examples: [
      .bad(spec("{name: ⟦policy⟧, blocks: [leases, own-pods], nodes: [w1]}")),
      .good(spec("{name: policy, blocks: [leases], failurePolicy: Ignore, timeoutSeconds: 3}")),
    ])

  /// Returns an example spec with one webhook.
  static func spec(_ webhook: String) -> String {
    ExampleCluster.spec("controlPlane: {count: 3}", "etcd: stacked", "webhooks:", "  - \(webhook)")
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.stated.webhooks.compactMap { webhook in
      guard let dependency = webhook.dependency else { return nil }
      var violation = Violation(
        dependency.hasFailed
          ? dependency.failure
          : "webhook \(webhook.name) fails closed, so its outage blocks \(webhook.blockedRequests)",
        at: webhook.span)
      let machines = Set(dependency.replicas.map(\.machine))
      let only = machines.count == 1 ? dependency.replicas[0].machine : nil
      violation.label = only.map { "its ready pods are all on \($0)" }
      if dependency.hasFailed || only != nil && webhook.preventsOwnRecovery {
        violation.grade = Self.unrecoverableGrade
      } else if hasSinglePointOfFailure(dependency, view.correctedAssessment) {
        violation.grade = Self.singlePointGrade
      }
      if let recovery = dependency.recovery {
        violation.notes = ["once its pods are lost, the outage is stuck until you \(recovery)"]
      }
      violation.help =
        "exempt kube-system, kube-node-lease and the webhook's own namespace with a "
        + "namespaceSelector, and remove nodes from its rules"
      return violation
    }
  }

  /// Returns whether the loss of one machine or failure domain stops the control plane through a webhook.
  private func hasSinglePointOfFailure(_ webhook: Dependency, _ assessment: Assessment) -> Bool {
    assessment.standing == .fatal
      && assessment.singlePointsOfFailure(of: .controlPlane).certain.contains { point in
        assessment.dependencies(stopping: .controlPlane, afterFailing: [point])
          .contains { $0.kind == .webhook && $0.name == webhook.name }
      }
  }
}
