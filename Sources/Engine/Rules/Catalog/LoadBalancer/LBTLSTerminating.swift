import ClusterModel
import Syntax

struct LBTLSTerminating: Rule {
  private static let connectionFailure = Grade.refused.only("if no client can connect")

  static let about = RuleMetadata(
    name: "lb-tls-terminating", category: .loadBalancer, grades: [.warning, connectionFailure],
    summary: "A load balancer terminates TLS instead of passing it through to the API servers.",
    rationale: """
      Kubelets and kubeadm's kubeconfig files authenticate with client certificates, which are visible \
      only where TLS terminates. Behind a load balancer that terminates TLS, their requests are \
      anonymous and get rejected. If the load balancer uses TLS on only one side, or wraps the client's \
      TLS in a second layer, no client can connect at all.
      """,
    remedy: """
      Use TLS passthrough: `mode tcp` in HAProxy, a `stream` block in nginx, or a TCP listener on a \
      cloud load balancer.
      """,
    sources: [
      "kubernetes.io: creating highly available clusters with kubeadm, TCP forwarding",
      "haproxy configuration manual 5.2: `ssl` is for all traffic to a server, `check-ssl` for checks",
    ],
    fixRisk: "HTTP rules in this section stop working",
    examples: [
      .bad(
        ExampleLoadBalancer.haproxy("mode ⟦http⟧", "server m1 10.0.0.1:6443 check"),
        file: "haproxy.cfg", becomes: "tcp"),
      .bad(
        ExampleLoadBalancer.haproxy("mode ⟦http⟧", "server m1 10.0.0.1:6443 check").replacing(
          "  bind", with: "  mode http\n  bind"), file: "haproxy.cfg",
        fixed: ExampleLoadBalancer.haproxy("mode tcp", "server m1 10.0.0.1:6443 check").replacing(
          "  bind", with: "  mode tcp\n  bind")),
      .bad(
        ExampleLoadBalancer.haproxyWithWebBackend("mode ⟦http⟧", "server m1 10.0.0.1:6443 check"),
        file: "haproxy.cfg"),
      .bad(
        ExampleLoadBalancer.haproxy("mode ⟦http⟧", "server m1 10.0.0.1:6443 check").replacing(
          "bind *:6443", with: "mode http\n  bind *:6443 ssl crt /etc/haproxy/api.pem"),
        file: "haproxy.cfg"),
      .bad(
        ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443 check ssl verify none").replacing(
          "bind *:6443", with: "bind *:6443 ⟦ssl⟧ crt /etc/haproxy/api.pem"), file: "haproxy.cfg"),
      .bad(
        ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443 check ⟦ssl⟧ verify none"),
        file: "haproxy.cfg", becomes: "check-ssl"),
      .bad(
        ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443 ⟦send-proxy⟧ check"),
        file: "haproxy.cfg",
        fixed: ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443 check")),
      .bad(
        listener("⟦TLS⟧"), file: "main.tf"),
      .good(listener("TCP"), file: "main.tf"),
      .good(ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443 check"), file: "haproxy.cfg"),
      .good(
        ExampleLoadBalancer.haproxy("mode tcp", "server m1 10.0.0.1:6443 check").replacing(
          "defaults\n  mode tcp", with: "defaults\n  mode http"
        ).replacing("  bind", with: "  mode tcp\n  bind"), file: "haproxy.cfg"),
    ])

  private static func listener(_ proto: String) -> String {
    """
    resource "aws_lb_target_group" "api" {
      port     = 6443
      protocol = "TCP"
    }

    resource "aws_lb_listener" "api" {
      load_balancer_arn = aws_lb.api.arn
      port              = 6443
      protocol          = "\(proto)"
      default_action {
        type             = "forward"
        target_group_arn = aws_lb_target_group.api.arn
      }
    }

    """
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.balancers.indices.compactMap { index in
      let balancer = view.cluster.balancers[index]
      guard let sign = balancer.mismatch?.span ?? balancer.endsTLS?.span,
        balancer.mismatch?.value.blocksConnections != true,
        !balancer.listedBackends.isEmpty || balancer.kind == .cloud
      else { return nil }
      var violation = Violation(
        "\(balancer.name) "
          + (balancer.mismatch.map { Self.connectionFailure($0.value) }
            ?? tlsTerminationPhrase(balancer)),
        on: balancer.name, at: sign)
      let announces = balancer.mismatch?.value == .announces
      let awaits = balancer.mismatch?.value == .awaitsHeader
      violation.label =
        if announces {
          "sent before the TLS handshake"
        } else if awaits {
          "requires a PROXY header"
        } else {
          "prevents TLS passthrough"
        }
      violation.help =
        awaits || announces
        ? "disable the PROXY protocol" : "use TLS passthrough" + Self.passthroughHint(balancer)
      if balancer.mismatch != nil { violation.grade = Self.connectionFailure }
      let isDoubled = balancer.mismatch?.value == .wrapsTwice
      if isDoubled || announces || balancer.endsTLS?.value == "http" {
        let title =
          if isDoubled {
            "use TLS only for health checks"
          } else if announces {
            "disable the PROXY protocol"
          } else {
            "use `mode tcp`"
          }
        violation.setFix(
          title, safety: isDoubled || announces ? .safe : .unsafe,
          [.changeBalancer(index, .passThroughTLS)]
        )
      }
      return violation
    }
  }

  /// Returns the settings that enable TLS passthrough in this load balancer, in parentheses.
  private static func passthroughHint(_ balancer: LoadBalancer) -> String {
    switch balancer.format {
    case .haproxy: " (`mode tcp`, and no `ssl` on `bind` or `server` lines)"
    case .nginx: " (a `stream` block without `ssl` or `proxy_ssl`)"
    default: " (a TCP listener)"
    }
  }

  private static func connectionFailure(_ mismatch: ConnectionFault) -> String {
    switch mismatch {
    case .readsPlain: "expects plain HTTP but clients use TLS, so every request fails"
    case .sendsPlain:
      "terminates TLS and forwards plain HTTP to kube-apiserver, so every request fails"
    case .announces:
      "sends a PROXY protocol header that kube-apiserver does not support, so every request fails"
    case .awaitsHeader:
      "requires a PROXY protocol header that clients do not send, so every request fails"
    case .wrapsTwice: "wraps client TLS in a second TLS layer, so every request fails"
    case .listensElsewhere: "does not listen on the endpoint, so clients cannot connect"
    case .refused, .hasNoRoute, .hasNoListener, .neverRouted: "does not accept connections"
    }
  }

  private func tlsTerminationPhrase(_ balancer: LoadBalancer) -> String {
    let sign = balancer.endsTLS?.value.inLowercase ?? ""
    let isTLS = ["ssl", "tls", "https", "terminated_https"].contains(sign)
    return "\(isTLS ? "terminates TLS" : "proxies HTTP instead of passing TLS through")"
      + ", so client certificates do not reach the API servers"
  }
}
