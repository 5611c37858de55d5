import ClusterModel

struct LBHealthCheckPlainHTTP: Rule {
  static let about = RuleMetadata(
    name: "lb-health-check-plain-http", category: .loadBalancer, grades: [.refused, .failsOpen],
    summary: "A load balancer probes the API servers over plain HTTP instead of HTTPS.",
    rationale: """
      kube-apiserver returns 400 for a plain HTTP request on its TLS port. The health check fails for \
      every backend, so the load balancer routes to none of them.
      """,
    remedy: """
      Probe over TLS. Use `check-ssl` or `http-check connect ssl` in HAProxy, and an HTTPS health check \
      in other load balancers.
      """,
    sources: [
      "Go net/http server.go: \"Client sent an HTTP request to an HTTPS server\", 400",
      "haproxy configuration manual 5.2, check-ssl",
      "kubespray roles/kubernetes/node/templates/loadbalancer/haproxy.cfg.j2",
    ],
    examples: [
      .bad(
        ExampleLoadBalancer.haproxy(
          "⟦option httpchk GET /readyz⟧", "server m1 10.0.0.1:6443 check inter 2s",
          "server m2 10.0.0.2:6443 check inter 2s"), file: "haproxy.cfg",
        fixed: ExampleLoadBalancer.haproxy(
          "option httpchk GET /readyz",
          "server m1 10.0.0.1:6443 check check-ssl verify none inter 2s",
          "server m2 10.0.0.2:6443 check check-ssl verify none inter 2s")),
      .bad(
        ExampleLoadBalancer.haproxy(
          "⟦option httpchk⟧", "http-check connect port 6443",
          "http-check send meth GET uri /readyz", "server m1 10.0.0.1:6443 check"),
        file: "haproxy.cfg"),
      .bad(
        ExampleLoadBalancer.haproxy(
          "⟦option httpchk GET /readyz⟧", "server m1 10.0.0.1:6443 check check-ssl verify none",
          "server m2 10.0.0.2:6443 check"), file: "haproxy.cfg",
        fixed: ExampleLoadBalancer.haproxy(
          "option httpchk GET /readyz", "server m1 10.0.0.1:6443 check check-ssl verify none",
          "server m2 10.0.0.2:6443 check check-ssl verify none")),
      .bad(
        ExampleLoadBalancer.haproxy("⟦option httpchk⟧", "server m1 10.0.0.1:6443 check"),
        file: "haproxy.cfg",
        fixed: ExampleLoadBalancer.haproxy(
          "option httpchk GET /readyz", "server m1 10.0.0.1:6443 check check-ssl verify none")),
      .good(
        ExampleLoadBalancer.haproxy(
          "option httpchk", "http-check connect ssl", "http-check send meth GET uri /readyz",
          "server m1 10.0.0.1:6443 check verify none"), file: "haproxy.cfg"),
      .good(
        ExampleLoadBalancer.haproxy(
          "option httpchk GET /readyz", "server m1 10.0.0.1:6443 check port 10080"),
        file: "haproxy.cfg"),
      .good(
        ExampleLoadBalancer.haproxy(
          "option httpchk GET /", "http-check expect status 400",
          "server m1 10.0.0.1:6443 check"), file: "haproxy.cfg"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let groups = view.loadBalancerChecks { item in
      item.check.kind.value == .http && item.alwaysFails && !item.check.canNeverPass
        ? item.check.kind.span : nil
    }
    return groups.map { span, checks in
      var violation = Violation(
        "\(checks.names) \(checks.isSingular ? "probes" : "probe") over HTTP but kube-apiserver serves "
          + "HTTPS, so "
          + checks.loss(in: view.cluster), on: checks[0].name, at: span)
      violation.label = "health check without TLS"
      if checks.failOpen { violation.grade = .failsOpen }
      let changes = checks.map { Self.change($0, view.cluster) }
      let help =
        if changes.contains(.probeReadyz) {
          "probe /readyz over HTTPS"
        } else if changes.contains(.probeTCP) {
          "use a TCP health check"
        } else {
          "probe over HTTPS"
        }
      violation.help =
        changes.contains(.probeTCP)
        ? help : help + checks.haproxyHint("check-ssl", in: view.cluster)
      if checks.areScripts { return violation }
      violation.setFix(help, safety: .safe, checks.changes { Self.change($0, view.cluster) })
      return violation
    }
  }

  /// Returns the smallest change that makes the check pass: TLS alone, /readyz, or a TCP check.
  private static func change(_ item: LoadBalancerCheck, _ cluster: Cluster) -> BalancerChange {
    var check = item.check
    check.kind = .defaulted(.https)
    guard cluster.answer(to: check, from: item.backends.first).passes == false else {
      return .encryptChecks
    }
    return item.canProbeReadyz(cluster) ? .probeReadyz : .probeTCP
  }
}
