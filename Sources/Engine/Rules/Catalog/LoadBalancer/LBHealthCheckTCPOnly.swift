import ClusterModel

struct LBHealthCheckTCPOnly: Rule {
  static let about = RuleMetadata(
    name: "lb-health-check-tcp-only", category: .loadBalancer,
    grades: [.warningInProd],
    summary: "A load balancer only checks that the API servers accept connections.",
    rationale: """
      An API server that cannot reach etcd, or is shutting down, still accepts connections. It keeps \
      receiving its share of the traffic and returns errors.
      """,
    remedy: """
      Probe /readyz over HTTPS and expect status 200. If anonymous auth is disabled (k3s, RKE2, Talos, \
      k0s, kOps, RKE), only a TCP check is possible.
      """,
    sources: [
      "kube-hetzner/terraform-hcloud-kube-hetzner#2176",
      "syself/cluster-api-provider-hetzner#1339", "kube-vip/kube-vip#890",
      "openshift/installer#4012",
      "kubernetes.io: Kubernetes API health endpoints",
    ],
    fixRisk: "every probe fails if the API servers reject anonymous requests",
    examples: [
      .bad(
        ExampleLoadBalancer.haproxy(
          "server m1 10.0.0.1:6443 ⟦check⟧", "server m2 10.0.0.2:6443 check"),
        file: "haproxy.cfg",
        fixed: ExampleLoadBalancer.haproxy(
          "option httpchk GET /readyz", "http-check expect status 200",
          "server m1 10.0.0.1:6443 check check-ssl verify none",
          "server m2 10.0.0.2:6443 check check-ssl verify none")),
      .bad(
        ExampleLoadBalancer.haproxy(
          "⟦option ssl-hello-chk⟧", "default-server inter 2s", "server m1 10.0.0.1:6443 check",
          "server m2 10.0.0.2:6443 check"), file: "haproxy.cfg"),
      .good(
        ExampleLoadBalancer.haproxy(
          "option httpchk GET /readyz", "http-check expect status 200",
          "server m1 10.0.0.1:6443 check check-ssl verify none"), file: "haproxy.cfg"),
      .good(
        ExampleLoadBalancer.haproxy("option tcp-check", "server m1 10.0.0.1:6443 check"),
        file: "lb-1/haproxy.cfg",
        beside: ["m1/config.yaml": "cluster-init: true\ntls-san: [10.0.0.4]\n"]),
      .good(
        ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443 check"), file: "haproxy.cfg",
        beside: [
          "nodes.txt": """
          NAME   STATUS   ROLES           AGE   VERSION
          m1     Ready    control-plane   9d    v1.33.4+k0s

          """
        ]),
      .good(
        ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443 check")
          + "\nlisten supervisors\n  bind *:9345\n  server m1 10.0.0.1:9345 check\n",
        file: "haproxy.cfg"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    // The installer or the API server's flags show whether it accepts anonymous requests.
    let isTold =
      view.cluster.managingTool != nil
      || view.cluster.invocations(of: .apiServer).contains { !$0.layers.isEmpty }
    let groups = view.loadBalancerChecks { item in
      let isBare = item.check.kind.value == .tcp || item.check.kind.value == .tls
      // nginx would have to terminate TLS to probe a path.
      let isAble = view.cluster.balancers[item.balancer].format != .nginx
      return isBare && isAble && !item.alwaysFails && item.asksAPIServer
        && item.canProbeReadyz(view.cluster) ? true : nil
    }
    return groups.map { _, checks in
      var violation = checks.violation(
        "only \(checks.isSingular ? "checks" : "check") that the port is open, so an API server that "
          + "cannot reach etcd still gets traffic"
      ) { $0.kind.span ?? $0.span }
      violation.label = "connection check only"
      violation.help =
        "probe /readyz over HTTPS and expect status 200"
        + checks.haproxyHint("option httpchk GET /readyz", "check-ssl", in: view.cluster)
      if !isTold {
        violation.notes = ["keep this check on k3s, RKE2, Talos and k0s, where /readyz returns 401"]
      }
      violation.concernsDefaultValue = !checks[0].check.kind.isStated
      violation.setFix("probe /readyz over HTTPS", safety: .unsafe, checks.changes(.probeReadyz))
      return violation
    }
  }
}
