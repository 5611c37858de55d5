import ClusterModel
import Syntax

struct LBIdleTimeoutShort: Rule {
  static let about = RuleMetadata(
    name: "lb-idle-timeout-short", category: .loadBalancer, grades: [.warning],
    summary: "A load balancer closes idle API server connections after 30 seconds or less.",
    rationale: """
      client-go pings a connection only after 30 seconds of inactivity, and waits 15 seconds for the \
      reply. A shorter idle timeout repeatedly breaks quiet watches, and is most noticeable with \
      `kubectl exec` and `kubectl logs -f`.
      """,
    remedy: "Set the idle timeout to at least 5 minutes. Several hours is also safe.",
    sources: [
      "apimachinery pkg/util/net/http.go: readIdleTimeout 30s, pingTimeout 15s",
      "kubeadm docs/ha-considerations.md: 35s", "kubespray docs/operations/ha-mode.md",
    ],
    fixRisk: "idle connections then stay open longer",
    examples: [
      .bad(
        ExampleLoadBalancer.haproxy("timeout server ⟦30s⟧", "server m1 10.0.0.1:6443 check"),
        file: "haproxy.cfg", becomes: "5m"),
      .bad(
        ExampleLoadBalancer.haproxyWithWebBackend("", "server m1 10.0.0.1:6443 check").replacing(
          "client 4h", with: "client ⟦20s⟧"), file: "haproxy.cfg"),
      .good(
        ExampleLoadBalancer.haproxy("timeout server 35s", "server m1 10.0.0.1:6443 check"),
        file: "haproxy.cfg"),
    ])

  /// The idle time in milliseconds after which client-go sends a ping (`readIdleTimeout`).
  private static let minimumIdleTimeout: Int64 = 30_000

  func violations(in view: ClusterView) -> [Violation] {
    let short = view.cluster.balancers.compactMap {
      balancer -> (LoadBalancer, time: Int64, span: Span)? in
      // A timeout of 0 means no limit.
      guard case .stated(let time, let span) = balancer.idleTimeout else { return nil }
      return (1...Self.minimumIdleTimeout).contains(time) ? (balancer, time, span) : nil
    }
    return short.grouped(by: \.time).map { group in
      let (balancer, time, span) = group[0]
      var violation = Violation(
        "\(balancer.name) closes idle connections after \(DetectionLimit.text(time)), which breaks "
          + "watches", on: balancer.name, at: span)
      violation.related = group.dropFirst().map { .init("also here", at: $0.span) }
      violation.risk = Risk(extent: Int(Self.minimumIdleTimeout - time) + 1)
      violation.label = "must exceed client-go's 30s ping interval"
      violation.help =
        switch balancer.format {
        case .haproxy: "raise this timeout to at least 5m"
        case .nginx: "raise proxy_timeout to at least 5m"
        case .envoy: "raise idle_timeout to at least 300s"
        default: "raise the idle timeout to at least 5 minutes"
        }
      if !balancer.isShared(span) {
        // Envoy accepts only seconds as the unit.
        let time = balancer.format == .envoy ? "300s" : "5m"
        violation.setFix("set the timeout to \(time)", safety: .unsafe, [.replaceText(span, time)])
      }
      return violation
    }
  }
}
