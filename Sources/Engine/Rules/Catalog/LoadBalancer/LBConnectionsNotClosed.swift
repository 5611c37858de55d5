import ClusterModel
import FaultTolerance
import Syntax

struct LBConnectionsNotClosed: Rule {
  private static let shutdownSessionsOption = "on-marked-down shutdown-sessions"
  private static let controllersAffectedGrade = Grade.advice.only(
    "if the controller manager or scheduler connects through the endpoint")

  static let about = RuleMetadata(
    name: "lb-connections-not-closed", category: .loadBalancer,
    grades: [Grade(lab: nil, standard: nil, prod: .note), controllersAffectedGrade],
    summary: "HAProxy leaves connections to a dead API server open.",
    rationale: """
      A node that loses power resets no connections, and a failed health check stops only new ones. \
      Kubelets and other client-go clients hang for 45 s, until their HTTP/2 ping times out. A standby \
      controller manager or scheduler on such a connection takes over that much later.
      """,
    remedy: """
      Add `\(shutdownSessionsOption)` to the `server` or `default-server` lines. Every failed health check then also \
      ends the watches and exec sessions on that API server.
      """,
    sources: [
      "haproxy configuration manual 5.2, on-marked-down",
      "k8s.io/apimachinery pkg/util/net/http.go: a ping after 30 s, with a timeout of 15 s",
    ],
    fixRisk: "a brief health check failure then closes open connections",
    examples: [
      .bad(
        servers("⟦server m1 10.0.0.1:6443 check⟧", ""), file: "haproxy.cfg",
        fixed: servers(
          "server m1 10.0.0.1:6443 check \(shutdownSessionsOption)", " \(shutdownSessionsOption)")),
      .good(
        servers(
          "server m1 10.0.0.1:6443 check \(shutdownSessionsOption)", " \(shutdownSessionsOption)"),
        file: "haproxy.cfg"),
    ])

  private static func servers(_ first: String, _ options: String) -> String {
    ExampleLoadBalancer.haproxy(first, "server m2 10.0.0.2:6443 check\(options)")
  }

  func violations(in view: ClusterView) -> [Violation] {
    guard view.cluster.balancers.contains(where: { $0.format == .haproxy }) else { return [] }
    // nginx has no such option, and the option does nothing for a backend without a health check.
    let open = view.assessment.balancersKeepingConnections.filter { $0.format == .haproxy }
      .map { balancer in
        let backends = balancer.listedBackends.filter { backend in
          !backend.fact.isDisabled && backend.check?.closesConnections == false
            && backend.check?.kind.value != HealthCheck.Kind.none
        }
        return (name: balancer.machineName, lines: backends.map(\.fact.entry))
      }.filter { !$0.lines.isEmpty }
    let places = open.compactMap(\.lines.first).uniqued
    guard let first = places.first else { return [] }
    let names = open.map(\.name).uniqued
    var violation = Violation(
      "\(Words.listed(names)) \(names.count == 1 ? "leaves" : "leave") connections to a dead node "
        + "open, so connected clients hang for up to \(Assessment.clientPingSeconds) s", at: first)
    violation.related = places.dropFirst().map { .init("also here", at: $0) }
    if let latest = view.assessment.timing(.takeoverAfterHang).latestDigits {
      let components = Words.listed(view.failover.componentsUsingEndpoint.map(\.program))
      violation.notes = ["a takeover of \(components) can take \(latest) s"]
      violation.grade = Self.controllersAffectedGrade
    }
    violation.setFix(
      "add `\(Self.shutdownSessionsOption)` to every `server` line", safety: .unsafe,
      open.flatMap(\.lines).uniqued.map {
        .replaceText(Span($0.file, Int($0.end), Int($0.end)), " \(Self.shutdownSessionsOption)")
      })
    return [violation]
  }
}
