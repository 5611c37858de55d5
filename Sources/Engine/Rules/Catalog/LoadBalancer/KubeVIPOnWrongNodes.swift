import ClusterModel
import Syntax

struct KubeVIPOnWrongNodes: Rule {
  static let about = RuleMetadata(
    name: "kube-vip-on-wrong-nodes", category: .loadBalancer, grades: [.weakness],
    summary: "The kube-vip DaemonSet runs on workers, or on no control-plane node.",
    rationale: """
      Any node that runs kube-vip can hold the control-plane VIP. A worker has no API server, so \
      connections to the VIP are refused while a worker holds or announces it. `lb_enable` helps only \
      with an `lb_fwdmethod` other than the default, `local`. If the selector matches \
      no node, nothing holds the VIP at all.
      """,
    remedy: """
      Require the label node-role.kubernetes.io/control-plane with `operator: Exists` in the \
      DaemonSet's node affinity. `kube-vip manifest daemonset --taint` generates it.
      """,
    sources: [
      "kube-vip pkg/kubevip/config_generator.go", "kube-vip/kube-vip#300", "kube-vip/kube-vip#825",
    ],
    examples: [
      .bad(daemonSet("⟦containers⟧:"), file: "kube-vip.yaml", beside: beside),
      .bad(
        daemonSet(
          "⟦nodeSelector⟧: {node-role.kubernetes.io/control-plane: \"true\"}", "containers:"),
        file: "kube-vip.yaml", beside: beside),
      .good(
        daemonSet("nodeSelector: {node-role.kubernetes.io/control-plane: \"\"}", "containers:"),
        file: "kube-vip.yaml", beside: beside),
    ])

  private static let beside = [
    "nodes.txt": """
    NAME   STATUS   ROLES           AGE   VERSION   LABELS
    m1     Ready    control-plane   20d   v1.33.2   node-role.kubernetes.io/control-plane=
    m2     Ready    control-plane   20d   v1.33.2   node-role.kubernetes.io/control-plane=
    m3     Ready    control-plane   20d   v1.33.2   node-role.kubernetes.io/control-plane=
    w1     Ready    <none>          20d   v1.33.2   kubernetes.io/os=linux

    """
  ]

  private static func daemonSet(_ lines: String...) -> String {
    """
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: kube-vip, namespace: kube-system}
    spec:
      template:
        spec:
          \(lines.joined(separator: "\n      "))
            - name: kube-vip
              image: ghcr.io/kube-vip/kube-vip:v1.2.3
              env:
                - {name: address, value: 10.0.0.9}
                - {name: cp_enable, value: "true"}

    """
  }

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    return cluster.balancers.compactMap { balancer in
      guard balancer.kind == .kubeVIP, let placement = balancer.placement else { return nil }
      let vip = balancer.vip.map { "VIP \($0.value)" } ?? "the VIP"
      let workers = cluster.stated.workers(selectedBy: placement)
      let nodes = cluster.controlPlaneNodes
      var violation: Violation
      if !workers.isEmpty, balancer.kubeVIP?.forwardsToOtherNodes.value == false {
        violation = Violation(
          "kube-vip also runs on workers, so \(vip) can move to a node without an API server",
          at: placement.span)
        violation.label = "runs on \(Words.truncated(workers, after: 1))"
      } else if cluster.controlPlaneBasis == .stated, !nodes.isEmpty, workers.isEmpty,
        nodes.allSatisfy({
          placement.selects(cluster.stated.nodeLabels[$0.name], isControlPlane: true) == false
        })
      {
        violation = Violation(
          "kube-vip's selector matches no control-plane node, so no API server is behind \(vip)",
          at: placement.span)
        violation.label = "matches none of \(nodes.count) nodes"
      } else {
        return nil
      }
      violation.help =
        "select the nodes by affinity for node-role.kubernetes.io/control-plane, with `operator: Exists`"
      violation.cause = vip
      return violation
    }
  }
}
