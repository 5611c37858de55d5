import ClusterModel
import Syntax

struct LBRouteNeverMatches: Rule {
  private static let raceConditionGrade = Grade.alwaysWarning.only(
    "if the condition does not wait for the SNI, or some clients send none")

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
      if fault.value == .needsName { return missingName(at: fault.span, of: balancer, view) }
      let isCertain = fault.value.isCertain
      var violation = Violation(
        "\(balancer.name) routes to the API servers on a condition that "
          + (isCertain
            ? "never matches in TCP mode, so clients cannot reach them"
            : "rarely matches, because HAProxy does not wait for the SNI"),
        on: balancer.name, at: fault.span)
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
      violation.cause = "\(fault.value)"
      return violation
    }
  }

  /// Reports a route that needs a server name if a client sends none. Go omits it for an IP address,
  /// and k3s and RKE2 agents dial their own proxy at 127.0.0.1 (k3s pkg/agent/loadbalancer).
  private func missingName(at place: Span, of balancer: LoadBalancer, _ view: ClusterView)
    -> Violation?
  {
    let cluster = view.cluster
    let agent = cluster.stated.clients.first { client in
      client.kind == .joiningAgent
        && cluster.routes(of: client, roles: view.addressRoles).allSatisfy {
          if case .apiServer = $0 { false } else { $0 != .local }
        }
    }
    let endpoint = cluster.endpoint.flatMap { endpoint in
      cluster.endpointNode == nil && IPAddress.parse(HostName.addressKey(endpoint.value)) != nil
        ? endpoint : nil
    }
    guard let address = endpoint ?? agent?.servers.first else { return nil }
    var violation = Violation(
      "\(balancer.name) routes to the API servers only by server name (SNI), but "
        + (endpoint == nil ? "k3s and RKE2 agents" : "clients of an IP address") + " send none",
      on: balancer.name, at: place)
    violation.related = [.init("clients connect here", at: address.span)]
    violation.help = "make the API servers the `default_backend`, or give them their own port"
    violation.grade = Self.raceConditionGrade
    violation.cause = "no server name"
    return violation
  }
}
