import ClusterModel
import Syntax

struct LBHealthCheckRefused: Rule {
  private static let otherProcessGrade = Grade.alwaysWarning.only(
    "if another process may serve the probed port")

  static let about = RuleMetadata(
    name: "lb-health-check-refused", category: .loadBalancer,
    grades: [.refused, .failsOpen, otherProcessGrade],
    summary: "A load balancer's health check fails even for healthy API servers.",
    rationale: """
      Anonymous clients can only GET /readyz, /livez, /healthz and /version. Other paths return 403, \
      as do HEAD and OPTIONS (HAProxy's default method). k3s, RKE2, Talos, k0s, kOps and RKE disable \
      anonymous auth and return 401. The load balancer then marks every backend down and routes to \
      none of them. kube-vip's BGP health check also verifies TLS, so it needs the cluster's CA and a \
      host name that is in the API server's certificate. A keepalived script always fails if nothing \
      listens on the port that it probes.
      """,
    remedy: "Probe with GET /readyz. If anonymous auth is disabled, use a TCP health check.",
    sources: [
      "plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go: system:public-info-viewer",
      "haproxy configuration manual 4.2, option httpchk: OPTIONS unless a method is given",
      "k3s pkg/daemons/control/server.go: anonymous-auth=false",
      "haproxy src/tcpcheck.c: a section's own http-check lines replace its defaults', from 2.2 on",
    ],
    examples: [
      .bad(
        ExampleLoadBalancer.haproxy(
          "⟦option httpchk⟧", "server m1 10.0.0.1:6443 check check-ssl verify none"),
        file: "haproxy.cfg", becomes: "option httpchk GET /readyz"),
      .bad(
        ExampleLoadBalancer.haproxy(
          "option httpchk ⟦HEAD⟧ /readyz", "server m1 10.0.0.1:6443 check check-ssl verify none"),
        file: "haproxy.cfg", becomes: "GET"),
      .bad(
        ExampleLoadBalancer.haproxy(
          "option httpchk", "http-check connect ssl", "http-check send meth GET uri ⟦/readyz/⟧",
          "server m1 10.0.0.1:6443 check verify none"), file: "haproxy.cfg", becomes: "/readyz"),
      .bad(
        ExampleLoadBalancer.haproxyWithWebBackend(
          "⟦option httpchk GET /readyz⟧", "http-check expect status 200",
          "server m1 10.0.0.1:6443 check check-ssl verify none"), file: "haproxy.cfg"),
      .bad(
        ExampleLoadBalancer.haproxy(
          "⟦option httpchk GET /readyz⟧", "http-check expect status 200",
          "server m1 10.0.0.1:6443 check check-ssl verify none"), file: "lb-1/haproxy.cfg",
        beside: ["m1/config.yaml": "cluster-init: true\ntls-san: [10.0.0.4]\n"],
        fixed: ExampleLoadBalancer.haproxy(
          "option tcp-check", "server m1 10.0.0.1:6443 check check-ssl verify none")),
      .good(
        ExampleLoadBalancer.haproxy(
          "option httpchk GET /readyz", "server m1 10.0.0.1:6443 check check-ssl verify none"),
        file: "haproxy.cfg"),
    ])

  /// The reason why a health check always fails.
  private enum Cause: Hashable {
    /// The check expects a response without sending a request.
    case silence
    /// The check sends an SSL hello inside a TLS connection.
    case greeting
    /// The check expects a string that the API server never sends.
    case text
    /// The path returns 401 because anonymous auth is disabled.
    case name(String)
    case method(String)
    case path(String)
    /// The check does not accept the status that a healthy API server returns.
    case answer(Int)
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.loadBalancerChecks(grouped: Self.cause).map { cause, checks in
      let (sentence, label) = Self.described(cause, isSingular: checks.isSingular)
      var violation = checks.violation("\(sentence), so \(checks.loss(in: view.cluster))") {
        Self.sourceRange(cause, $0)
      }
      violation.label = label
      if checks.failOpen { violation.grade = .failsOpen }
      if cause == .silence {
        violation.notes = [
          "a section with its own `http-check` lines does not inherit the request from `defaults`"
        ]
      }
      if case .name = cause {
        if let sourceRange = view.cluster.anonymousRefusal(of: checks[0].backends.first) {
          violation.related.append(.init("anonymous auth is disabled here", at: sourceRange))
        } else if let tool = view.cluster.stated.distribution {
          violation.related.append(
            .init("\(tool.value.rawValue) disables anonymous auth by default", at: tool.span))
        }
        if checks.areScripts {
          violation.help = "use a client certificate in the check script"
        } else {
          violation.setFix("use a TCP health check", safety: .safe, checks.changes(.probeTCP))
        }
      } else {
        violation.help =
          "probe with GET /readyz"
          + checks.haproxyHint("option httpchk GET /readyz", in: view.cluster)
        if case .answer = cause {
          violation.help =
            "expect status 200"
            + checks.haproxyHint("http-check expect status 200", in: view.cluster)
        }
        if !checks.areScripts, checks.allSatisfy({ $0.canProbeReadyz(view.cluster) }) {
          violation.setFix("probe with GET /readyz", safety: .safe, checks.changes(.probeReadyz))
        }
      }
      return violation
    } + insecurePortViolations(in: view) + routeCheckViolations(in: view.cluster)
      + scriptPortViolations(in: view.cluster)
  }

  /// Finds the keepalived scripts that probe a port on which nothing in the input listens.
  private func scriptPortViolations(in cluster: Cluster) -> [Violation] {
    cluster.unservedPortProbes.grouped(by: \.ports.value).map { probes in
      let (script, ports) = (probes[0].script, probes[0].ports)
      var violation = Violation(
        "keepalived probes \(Words.noun("port", for: ports.value.count)) "
          + "\(Words.listed(ports.value.map(String.init))), on which nothing in the input listens",
        at: ports.span)
      let effect =
        script.weight.value == 0
        ? "this machine never holds the VIP"
        : "the VIP does not move when the service behind it fails"
      violation.notes = [
        "unless another process listens there, the check always fails and \(effect)"
      ]
      violation.related = probes.dropFirst().map { .init("also here", at: $0.ports.span) }
      violation.grade = Self.otherProcessGrade
      violation.help =
        "make \(script.name.value) probe "
        + (probes[0].servedPort.map { "port \($0)" } ?? "the port that the proxy listens on")
      return violation
    }
  }

  /// Finds the kube-vip instances that never announce their BGP route.
  private func routeCheckViolations(in cluster: Cluster) -> [Violation] {
    let failing = cluster.balancers.filter { $0.kubeVIP != nil }.compactMap { holder in
      cluster.alwaysFailingVIPCheck(of: holder).map { (holder: holder, check: $0) }
    }.uniqued(by: \.check.span)
    guard let (holder, check) = failing.first else { return [] }

    let status = cluster.answer(to: check).statuses?.last
    let fault =
      switch status {
      case nil: "cannot verify the API server's certificate"
      case 400: "uses HTTP but kube-apiserver serves HTTPS"
      case 401: "sends no credentials but anonymous auth is disabled"
      default: "probes \(check.path?.value ?? "/"), which kube-apiserver rejects"
      }
    var violation = Violation(
      "kube-vip's health check \(fault), so the route to the VIP is never announced", at: check.span
    )
    violation.label =
      status.map { "returns \($0)" } ?? "control_plane_health_check_ca_path is not set"
    violation.related = failing.dropFirst().map { .init("also here", at: $0.check.span) }
    violation.help = "remove control_plane_health_check_address, and \(holder.electionAdvice)"
    return [violation]
  }

  /// Finds checks on the insecure port that kube-apiserver stopped serving in 1.20
  /// (kubernetes#95856), unless a load balancer listens there.
  private func insecurePortViolations(in view: ClusterView) -> [Violation] {
    let port = 8080
    guard let version = view.cluster.version,
      version >= KubernetesVersion(major: 1, minor: 20, patch: nil),
      !view.cluster.balancers.flatMap(\.listenAddresses).contains(where: {
        $0.value.hasSuffix(":\(port)")
      })
    else { return [] }
    return view.loadBalancerChecks { item in
      let isApart = item.backends.allSatisfy { !$0.text.value.hasSuffix(":\(port)") }
      return item.check.port?.value == port && item.check.detection != nil && isApart ? port : nil
    }.map { _, checks in
      var violation = checks.violation(
        "\(checks.isSingular ? "probes" : "probe") port \(port), which kube-apiserver stopped serving in 1.20"
      ) { $0.port?.span ?? $0.span }
      violation.notes = ["every backend is marked down unless another process serves this port"]
      violation.grade = Self.otherProcessGrade
      violation.help = "probe /readyz over HTTPS on the backend's own port"
      return violation
    }
  }

  /// Returns `nil` if the check may pass, or uses plain HTTP, which another rule reports.
  private static func cause(_ item: LoadBalancerCheck) -> Cause? {
    guard item.alwaysFails, let statuses = item.answer.statuses else { return nil }
    let check = item.check
    if check.canNeverPass {
      return switch check.kind.value {
      case .tls: .greeting
      case .tcp: .text
      default: .silence
      }
    }
    guard check.kind.value == .https else { return nil }
    let path = check.path?.value ?? "/"
    if statuses == [401] { return .name(path) }
    if let method = check.method.value, method.inLowercase != "get" { return .method(method) }
    return statuses.contains(403) || !path.hasPrefix("/")
      ? .path(path) : statuses.first.map { .answer($0) }
  }

  private static func sourceRange(_ cause: Cause, _ check: HealthCheck) -> Span {
    let own: Span? =
      switch cause {
      case .method: check.method.span
      case .path: check.path?.span
      case .silence, .greeting, .text, .name, .answer: nil
      }
    return own ?? check.kind.span ?? check.span
  }

  private static func described(_ cause: Cause, isSingular: Bool) -> (
    sentence: String, label: String
  ) {
    let s = isSingular ? "s" : ""
    return switch cause {
    case .silence: ("expect\(s) a health check response without sending a request", "never sent")
    case .greeting:
      ("send\(s) an SSL hello inside a TLS health check", "conflicts with check-ssl")
    case .text: ("expect\(s) a string that kube-apiserver never sends", "never matches")
    case .name(let path):
      ("probe\(s) \(path) but anonymous auth is disabled", "returns 401")
    case .method(let method):
      ("probe\(s) with \(method) but kube-apiserver allows only GET", "returns 403")
    case .path(let path):
      ("probe\(s) \(path), which kube-apiserver rejects for health checks", "request is rejected")
    case .answer(let status):
      ("reject\(s) status \(status), which a healthy API server returns", "never matches")
    }
  }
}
