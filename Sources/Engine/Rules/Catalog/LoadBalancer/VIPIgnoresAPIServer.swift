import ClusterModel
import FaultTolerance
import Syntax

struct VIPIgnoresAPIServer: Rule {
  static let about = RuleMetadata(
    name: "vip-ignores-api-server", category: .loadBalancer,
    grades: [.warningInProd],
    summary: "kube-vip or Talos keeps the VIP on a node whose API server has stopped.",
    rationale: """
      A VIP without a proxy leads only to the API server of the node that holds it. It moves when \
      that node fails, but not always when only its API server does. A kube-vip DaemonSet renews its \
      lease through the other API servers. With BGP and no election, kube-vip keeps announcing the \
      route. Talos renews its lease in etcd for as long as the API server's pod exists. Clients of \
      the VIP then fail, although other API servers are up.
      """,
    remedy: """
      In a kube-vip DaemonSet, set KUBERNETES_SERVICE_HOST to the node's own address and \
      KUBERNETES_SERVICE_PORT to the API server's port. With BGP, also set \
      vip_leaderelection to "true", so that only the leader announces the route. Talos has no such setting, so use a load \
      balancer with health checks.
      """,
    sources: [
      "kube-vip pkg/manager/manager.go New", "kube-vip pkg/cluster/service.go",
      "kube-vip/kube-vip#1145",
      "talos internal/app/machined/pkg/controllers/network/operator/vip.go",
    ],
    examples: [
      .bad(daemonSet(account: "⟦kube-vip⟧"), file: "kube-vip.yaml", beside: beside),
      .bad(
        daemonSet("{name: bgp_enable, value: \"⟦true⟧\"}"), file: "kube-vip.yaml", beside: beside),
      .good(
        daemonSet(
          "{name: KUBERNETES_SERVICE_HOST, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}",
          "{name: KUBERNETES_SERVICE_PORT, value: \"6443\"}"), file: "kube-vip.yaml", beside: beside
      ),
    ])

  private static let beside = [
    "cluster.yaml": ExampleCluster.spec(
      "controlPlane: {count: 3, endpoint: \"10.0.0.9:6443\"}", "etcd: stacked")
  ]

  private static func daemonSet(account: String = "kube-vip", _ variables: String...) -> String {
    """
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: kube-vip, namespace: kube-system}
    spec:
      template:
        spec:
          nodeSelector: {node-role.kubernetes.io/control-plane: ""}
          serviceAccountName: \(account)
          containers:
            - name: kube-vip
              image: ghcr.io/kube-vip/kube-vip:v1.2.3
              env:
                - {name: address, value: 10.0.0.9}
                - {name: cp_enable, value: "true"}

    """ + variables.map { "            - \($0)\n" }.joined()
  }

  func violations(in view: ClusterView) -> [Violation] {
    guard view.cluster.apiServers.count >= 2 || !view.cluster.isControlPlaneComplete else {
      return []
    }
    return view.assessment.holdersKeepingVIP.uniqued(by: \.cause.value).map {
      violation($0.cause, of: $0.holder)
    }
  }

  private func violation(_ cause: Located<VIPRelease.Cause>, of holder: LoadBalancer) -> Violation {
    let program = cause.value == .talosLease ? "Talos" : "kube-vip"
    var violation = Violation(
      "\(program) does not move the VIP if the API server on its node stops, so clients cannot reach the others",
      at: cause.span)
    switch cause.value {
    case .leaseThroughService:
      violation.label = "renews its lease through any API server"
      violation.help =
        "set KUBERNETES_SERVICE_HOST to the node's own address (fieldRef status.hostIP), and "
        + "KUBERNETES_SERVICE_PORT to \(holder.directPort ?? StandardPort.apiServer)"
    case .uncheckedRoute:
      violation.label = "announces the route without an election"
      violation.help = holder.electionAdvice
    case .talosLease:
      violation.label = "stays while the API server's pod exists, even if it has crashed"
      violation.help = "point the endpoint at a load balancer with health checks instead of the VIP"
    }
    return violation
  }
}
