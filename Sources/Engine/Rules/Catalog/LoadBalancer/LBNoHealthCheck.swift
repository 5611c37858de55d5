import ClusterModel
import Syntax

struct LBNoHealthCheck: Rule {
  static let about = RuleMetadata(
    name: "lb-no-health-check", category: .loadBalancer, grades: [.refused],
    summary: "A load balancer routes to API servers without a health check.",
    rationale: """
      A backend without a health check is always considered up. When its machine is down, every \
      connection routed to it hangs until it times out. With one of three API servers down, a third \
      of the calls from kubelets and clients fail.
      """,
    remedy: """
      Enable health checks for every backend. Add `check` in HAProxy, or set max_fails above 0 in nginx.
      """,
    sources: [
      "haproxy configuration manual 5.2, check: a server without it is always available",
      "nginx ngx_stream_upstream_module: max_fails=0 disables the accounting of attempts",
      "kubespray roles/kubernetes/node/templates/loadbalancer",
    ],
    supersedes: ["lb-health-check-tcp-only", "lb-detection-time"],
    examples: [
      .bad(
        ExampleLoadBalancer.haproxy(
          "server m1 10.0.0.1:6443 check", "server m2 10.0.0.2:6443 check",
          "server m3 ⟦10.0.0.3:6443⟧"), file: "haproxy.cfg", becomes: "10.0.0.3:6443 check"),
      .bad(
        ExampleLoadBalancer.haproxy(
          "option httpchk GET /readyz", "server m1 ⟦10.0.0.1:6443⟧",
          "server m2 10.0.0.2:6443"), file: "haproxy.cfg",
        fixed: ExampleLoadBalancer.haproxy(
          "option httpchk GET /readyz", "server m1 10.0.0.1:6443 check check-ssl verify none",
          "server m2 10.0.0.2:6443 check check-ssl verify none")),
      .good(
        ExampleLoadBalancer.haproxy(
          "default-server check inter 2s fall 3", "server m1 10.0.0.1:6443",
          "server m2 10.0.0.2:6443"), file: "haproxy.cfg"),
      .good(
        ExampleLoadBalancer.haproxy(
          "server m1 10.0.0.1:6443 check", "server m2 10.0.0.2:6443 check",
          "server m3 10.0.0.3:6443 disabled"), file: "haproxy.cfg"),
      .good(ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443"), file: "haproxy.cfg"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.loadBalancerChecks.compactMap { item in
      guard case .stated(.none, let span) = item.check.kind else { return nil }
      let balancer = view.cluster.balancers[item.balancer]
      // With a single backend, there is nothing to fail over to.
      if balancer.hasAllBackends, balancer.listedBackends.count == 1 { return nil }
      let count = item.backends.count
      let backends =
        switch count {
        case 0: "its backends"
        case 1: item.backends[0].text.value
        default: "\(count) backends"
        }
      var violation = Violation(
        "\(item.name) has no health check for \(backends), so it keeps routing to "
          + "\(count == 1 ? "that backend" : "them") after a failure", on: item.name, at: span)
      violation.label = "no health check"
      violation.related = item.backends.compactMap { backend in
        guard let place = backend.check?.kind.span, place != span else { return nil }
        return .init("no health check here either", at: place)
      }
      // nginx has no active health checks; it only counts failed connections.
      let isNginx = balancer.format == .nginx
      let help =
        if isNginx {
          "set max_fails above 0"
        } else if balancer.format == .haproxy {
          "add `check` to every `server` line"
        } else {
          "enable a health check for every backend"
        }
      violation.help = help
      violation.subject = item.subject
      if Self.wouldPass(item, view.cluster) {
        violation.setFix(help, safety: .safe, [.changeBalancer(item.balancer, .enableChecks)])
      }
      return violation
    }
  }

  /// Returns whether the API servers would pass the configured check once it is enabled.
  private static func wouldPass(_ item: LoadBalancerCheck, _ cluster: Cluster) -> Bool {
    guard item.check.path != nil else { return true }
    var check = item.check
    check.kind = .defaulted(.https)
    return item.backends.allSatisfy { cluster.answer(to: check, from: $0).passes != false }
  }
}
