import ClusterModel

struct LBHealthCheckWrongPath: Rule {
  private static let healthzGrade = Grade.advice.only("for /healthz")
  private static let livezGrade = Grade.warningInProd.only("for /livez")
  private static let otherPathGrade = Grade.warningExceptInLab.only("for any other path")

  static let about = RuleMetadata(
    name: "lb-health-check-wrong-path", category: .loadBalancer,
    grades: [healthzGrade, livezGrade, otherPathGrade],
    summary: "A load balancer probes a path other than /readyz.",
    rationale: """
      Only /readyz fails as soon as an API server starts shutting down, which lets the load balancer \
      stop routing to it before connections break. /livez and /healthz (deprecated since 1.16) keep \
      passing until the server exits. Other paths may return 200, 401 or 403 regardless of its state.
      """,
    remedy: "Probe /readyz and expect status 200.",
    sources: [
      "kubernetes.io: Kubernetes API health endpoints",
      "apiserver server/genericapiserver.go: readyz fails once the shutdown delay begins",
      "openshift/machine-config-operator#1724",
    ],
    fixRisk: "every backend is marked down if the API servers do not serve /readyz to this probe",
    examples: [
      .bad(
        ExampleLoadBalancer.haproxy(
          "option httpchk GET ⟦/healthz⟧", "server m1 10.0.0.1:6443 check check-ssl verify none"),
        file: "haproxy.cfg", becomes: "/readyz"),
      .bad(
        ExampleLoadBalancer.haproxy(
          "option httpchk", "http-check connect ssl", "http-check send meth GET uri ⟦/version⟧",
          "server m1 10.0.0.1:6443 check verify none"), file: "haproxy.cfg", becomes: "/readyz"),
      .bad(
        ExampleLoadBalancer.haproxyWithWebBackend(
          "option httpchk GET ⟦/healthz⟧", "server m1 10.0.0.1:6443 check check-ssl verify none"),
        file: "haproxy.cfg"),
      .bad(
        ExampleLoadBalancer.haproxy(
          "option httpchk GET ⟦/⟧", "http-check expect status 403",
          "server m1 10.0.0.1:6443 check check-ssl verify none"), file: "haproxy.cfg"),
      .good(
        ExampleLoadBalancer.haproxy(
          "option httpchk GET /readyz?verbose",
          "server m1 10.0.0.1:6443 check check-ssl verify none"), file: "haproxy.cfg"),
      .good(
        ExampleLoadBalancer.haproxy(
          "option httpchk GET /status", "server m1 10.0.0.1:6443 check port 10080"),
        file: "haproxy.cfg"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.loadBalancerChecks { Self.wrongPath($0, view.cluster) }.map { path, checks in
      var violation = checks.violation(
        "\(checks.isSingular ? "probes" : "probe") \(path), which \(Self.effect(path))"
      ) { $0.path?.span ?? $0.span }
      violation.label = "expected /readyz"
      violation.help = "probe /readyz instead"
      violation.grade =
        switch path {
        case "/healthz": Self.healthzGrade
        case "/livez": Self.livezGrade
        default: Self.otherPathGrade
        }
      violation.concernsDefaultValue = checks[0].check.path?.isStated == false
      let places = Set(checks.compactMap { $0.check.path?.span })
      if !places.isEmpty, checks.allSatisfy({ Self.canProbeReadyz($0, view.cluster) }) {
        violation.setFix(
          "probe /readyz instead", safety: .unsafe,
          places.sorted().map { .replaceText($0, "/readyz") })
      }
      return violation
    }
  }

  /// Returns whether the path can safely change to /readyz. The expected response may be specific
  /// to the current path, and other backends may share the setting.
  private static func canProbeReadyz(_ item: LoadBalancerCheck, _ cluster: Cluster) -> Bool {
    item.check.expectation.acceptsReadyResponse && item.canProbeReadyz(cluster)
      && item.check.path?.span.map(cluster.balancers[item.balancer].isShared) != true
  }

  /// Returns the probed path without its query, unless it is /readyz.
  private static func wrongPath(_ item: LoadBalancerCheck, _ cluster: Cluster) -> String? {
    guard item.check.kind.value == .http || item.check.kind.value == .https, item.asksAPIServer,
      !item.alwaysFails, !cluster.predatesReadyz, let path = item.check.path?.value,
      // If every request returns 401, the path makes no difference.
      item.answer.statuses != [401]
    else { return nil }
    let bare = String(path.prefix { $0 != "?" })
    return bare == "/readyz" || cluster.isServedByK3s(bare) ? nil : bare
  }

  private static func effect(_ path: String) -> String {
    switch path {
    case "/healthz", "/livez": "keeps passing while an API server shuts down"
    default: "does not report whether an API server is ready"
    }
  }
}
