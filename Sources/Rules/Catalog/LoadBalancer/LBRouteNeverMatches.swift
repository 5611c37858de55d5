import ClusterModel
import Syntax

struct LBRouteNeverMatches: Rule {
  private static let raceConditionGrade = Grade.alwaysWarning.only(
    "if the condition does not wait for the SNI")

  static let about = RuleMetadata(
    name: "lb-route-never-matches", category: .loadBalancer,
    grades: [.refused, raceConditionGrade],
    summary: "HAProxy routes to the API servers on a condition that cannot match in TCP mode.",
    rationale: """
      With TLS passthrough, HAProxy sees neither the HTTP request nor the TLS session, so conditions on \
      hdr(), path or ssl_fc_sni are never true. req.ssl_sni works, but only if HAProxy waits for the \
      ClientHello. HAProxy starts and the health checks pass, but API clients reach another backend.
      """,
    remedy: """
      Route on req.ssl_sni, after `tcp-request inspect-delay 5s` and `tcp-request content accept if \
      { req.ssl_hello_type 1 }`. Or give the API a frontend with its own port.
      """,
    sources: ["haproxy configuration manual 7.3.5, req.ssl_sni; seen with 2.6"],
    examples: [
      .bad(exampleRouting(on: "⟦hdr(host)⟧"), file: "haproxy.cfg"),
      .bad(exampleRouting(on: "⟦req.ssl_sni⟧"), file: "haproxy.cfg"),
      .good(
        exampleRouting(
          on: "req.ssl_sni",
          after: "tcp-request inspect-delay 5s\n  "
            + "tcp-request content accept if { req.ssl_hello_type 1 }\n  "), file: "haproxy.cfg"),
    ])

  private static func exampleRouting(on fetch: String, after lines: String = "") -> String {
    ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443 check", "server m2 10.0.0.2:6443 check")
      .replacing(
        "default_backend masters", with: "\(lines)use_backend masters if { \(fetch) -i api.lan }")
  }

  private static let exampleInspectDelay =
    "`tcp-request inspect-delay 5s` and `tcp-request content accept if { req.ssl_hello_type 1 }`"

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.balancers.compactMap { balancer in
      guard let fault = balancer.routeFault else { return nil }
      let isCertain = fault.value.isCertain
      var violation = Violation(
        "\(balancer.name) routes to the API servers on a condition that "
          + (isCertain
            ? "never matches in TCP mode, so clients cannot reach them"
            : "rarely matches, because HAProxy does not wait for the SNI"),
        at: fault.span)
      violation.label =
        switch fault.value {
        case .needsHTTP: "the HTTP request is encrypted"
        case .needsTermination: "set only if `bind` has `ssl`"
        case .needsDelay, .needsName: "read before the ClientHello arrives"
        }
      violation.help =
        isCertain
        ? "match on req.ssl_sni, after \(Self.exampleInspectDelay)"
        : "add \(Self.exampleInspectDelay)"
      violation.grade = isCertain ? nil : Self.raceConditionGrade
      violation.cause = violation.label
      return violation
    }
  }
}
