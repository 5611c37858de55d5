import ClusterModel
import FaultTolerance
import Syntax

struct LBSingleInstance: Rule {
  static let about = RuleMetadata(
    name: "lb-single-instance", category: .loadBalancer, grades: [.error],
    summary: "The only load balancer is a single point of failure.",
    rationale: """
      The load balancer is part of the control plane. If there is only one and it goes down, kubelets \
      and clients cannot reach any API server, and nodes turn NotReady.
      """,
    remedy: "Add a second load balancer that shares a virtual IP, or use a managed load balancer.",
    sources: ["kubeadm docs/ha-considerations.md"],
    outages: [.otherMachine], tradeoff: .singleInstance,
    examples: [
      .bad(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd: stacked", "loadBalancers:",
          "  - {name: ⟦lb-1⟧, kind: haproxy, address: 10.0.0.5}")),
      .bad(
        ExampleLoadBalancer.haproxy(
          "server m1 10.0.0.1:6443 check", "server m2 10.0.0.2:6443 check"
        )
        .replacing("masters", with: "⟦masters⟧").replacing(
          "default_backend ⟦masters⟧", with: "default_backend masters")
          + "\nlisten api-int\n  bind *:7443\n  server m1 10.0.0.1:6443 check\n",
        file: "lb-1/haproxy.cfg",
        beside: [
          "cluster.yaml": ExampleCluster.spec(
            "controlPlane:", "  nodes:", "    - {name: m1, address: 10.0.0.1}",
            "    - {name: m2, address: 10.0.0.2}", "etcd: {topology: external, count: 3}",
            "loadBalancers:", "  - {name: lb-1, kind: haproxy}")
        ]),
      .good(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd: stacked", "loadBalancers:",
          "  - {name: lb-1, kind: haproxy, vip: 10.0.0.4}",
          "  - {name: lb-2, kind: haproxy, vip: 10.0.0.4}")),
      .good(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd: stacked", "loadBalancers:",
          "  - {name: elb, kind: cloud}")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    let entry = view.assessment.entryPoint
    // Other rules report an endpoint that bypasses a load balancer.
    guard entry.kind == .oneMachine, entry.isComplete, let balancer = entry.balancers.first,
      cluster.apiServers.count >= 2 || !cluster.isControlPlaneComplete,
      cluster.bypassedBalancers.isEmpty,
      entry.balancers.allSatisfy({ $0.machineName == balancer.machineName }),
      // Kubelets with a proxy of their own do not depend on it.
      !cluster.balancers.contains(where: { $0.kind == .nodeLocal })
    else { return [] }
    var violation = Violation(
      balancer.isUnnamed && balancer.node == nil
        ? "there is only one load balancer, so it is a single point of failure"
        : "\(cluster.title(of: balancer)) is the only load balancer, so it is a single point of failure",
      at: balancer.span)
    violation.label =
      cluster.apiServers.count >= 2
      ? "the only route to \(cluster.apiServers.count) API servers" : "the only route to the API"
    violation.help =
      cluster.formats.contains(.kind)
      ? "use separate machines if you need HA; kind supports only one load balancer"
      : "add a second load balancer that shares a VIP, or use a managed load balancer"
    violation.concernsTopology = cluster.soleVIPHolder == nil
    if cluster.soleVIPHolder != nil {
      violation.help = "configure the VIP on every control-plane node"
    }
    if cluster.mayHaveSecondBalancer { violation.basis = .seen }
    if cluster.isProvisioned {
      violation.notes = [
        "if there are others, list them as `load-balancers` under `clusters` in .haplan.yaml"
      ]
    }
    return [violation]
  }
}
