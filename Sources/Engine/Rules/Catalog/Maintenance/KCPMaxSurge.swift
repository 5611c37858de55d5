import ClusterModel
import Syntax

struct KCPMaxSurge: Rule {
  private static let shrinksToTwoGrade = Grade.warningExceptInLab.only(
    "if 3 replicas shrink to 2 during a rollout")

  static let about = RuleMetadata(
    name: "kcp-max-surge", category: .maintenance, grades: [.refused, shrinksToTwoGrade],
    summary: "A KubeadmControlPlane's maxSurge is invalid or leaves no redundancy in a rollout.",
    rationale: """
      Cluster API replaces control-plane machines one at a time. With maxSurge 1 it creates the new \
      machine first, and with 0 it deletes the old one first. It rejects any other value, and rejects 0 \
      with fewer than 3 replicas. With 3 stacked etcd members and maxSurge 0, the cluster runs on 2 \
      members during the rollout and tolerates no failures.
      """,
    remedy: "Set maxSurge to 1. This requires capacity for one extra machine.",
    sources: ["Cluster API controlplane/kubeadm/webhooks, validateRolloutStrategy"],
    examples: [
      .bad(example(replicas: 3, surge: "⟦2⟧"), becomes: "1"),
      .bad(example(replicas: 1, surge: "⟦0⟧"), becomes: "1"),
      .bad(example(replicas: 3, surge: "⟦0⟧")),
      .good(example(replicas: 3, surge: "1")),
      .good(example(replicas: 5, surge: "0")),
    ])

  private static func example(replicas: Int, surge: String) -> String {
    """
    apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    metadata: {name: prod}
    spec:
      replicas: \(replicas)
      version: v1.33.0
      rolloutStrategy:
        rollingUpdate:
          maxSurge: \(surge)

    """
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.machineGroups.compactMap { group in
      guard group.kind == "KubeadmControlPlane", group.role == .controlPlane,
        let surge = group.maxSurge
      else { return nil }
      // A non-numeric string counts as 0 (apimachinery util/intstr `IntValue`).
      let number = Int(surge.value) ?? 0
      let size = number == 0 ? group.size?.value ?? 0 : 0
      let isBare = size == 3 && view.cluster.etcd.topology?.value == .stacked
      let fault: String
      if number != 0, number != 1 {
        fault = " is invalid: Cluster API accepts only 0 or 1"
      } else if size == 1 || size == 2 {
        fault =
          " is invalid with \(Words.counted(size, "replica")): Cluster API requires at least 3"
      } else if isBare {
        fault = " leaves 2 of 3 etcd members during a rollout, so one failure loses quorum"
      } else {
        return nil
      }
      var violation = Violation("maxSurge \(surge.value)\(fault)", at: surge.span)
      violation.help = "set maxSurge to 1, and allow capacity for one extra machine"
      violation.grade = isBare ? Self.shrinksToTwoGrade : nil
      violation.setFix(
        "set maxSurge to 1", safety: isBare ? .suggestion : .safe, [.replaceText(surge.span, "1")])
      return violation
    }
  }
}
