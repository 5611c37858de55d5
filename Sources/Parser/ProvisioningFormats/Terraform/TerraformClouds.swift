internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads the load balancers of clouds other than AWS.
extension TerraformReader {
  /// The Azure load balancers. Probes default to `interval_in_seconds` 15 and `probe_threshold` 1.
  /// Azure ignores `number_of_probes` (Load Balancer health probes, limitations).
  var azure: [LoadBalancerFact] {
    resources.all("azurerm_lb_rule").compactMap { rule in
      let bind = rule.int("frontend_port")
      guard frontsAPIServers(rule, to: [rule.int("backend_port")], at: [bind]) else { return nil }
      var fact = balancer(resource("loadbalancer_id", of: rule) ?? rule, port: bind)
      fact.mayHaveMoreBackends = true
      if let probe = resource("probe_id", of: rule) {
        fact.check = TerraformCheck(
          body: probe.body, span: probe.name.span, path: "request_path",
          interval: "interval_in_seconds", fall: "probe_threshold", defaultInterval: 15,
          defaultFall: 1, fastestDetectionSettings: "interval_in_seconds = 5, probe_threshold = 2"
        ).healthCheck()
      }
      return fact
    }
    // A dual-stack load balancer has one rule per IP family.
    .uniqued(by: \.span)
  }

  /// The Google Cloud backend services. Health checks default to 5 s and thresholds of 2.
  var google: [LoadBalancerFact] {
    let services = resources.all(
      "google_compute_backend_service", "google_compute_region_backend_service",
      "google_compute_target_pool")
    let forwardingRules = Dictionary(
      grouping: resources.all(
        "google_compute_forwarding_rule", "google_compute_global_forwarding_rule"),
      by: backendService)
    return services.compactMap { service in
      let references = (service.body["health_checks"]?.items ?? []).compactMap(\.reference)
      let check = references.compactMap(TerraformResources.address)
        .compactMap { resources[$0] }.first
      let ports = (forwardingRules[service.address] ?? []).flatMap { rule in
        ["port_range", "ports"].compactMap { rule.body[$0] }.flatMap(\.items)
      }
      let binds = ports.compactMap { value in
        value.text.flatMap { text in
          text.value.split(separator: "-").first.flatMap { Int($0) }.map { Located($0, text.span) }
        }
      }
      guard frontsAPIServers(service, to: [check.flatMap(Self.probedPort)], at: binds) else {
        return nil
      }
      var fact = balancer(service, port: binds.first)
      fact.mayHaveMoreBackends = true
      fact.check = check.flatMap(googleCheck)
      // A passthrough load balancer routes to all backends if none is healthy.
      fact.check?.failsOpen = service.type == "google_compute_region_backend_service"
      return fact
    }
  }

  /// Returns the backend service of a forwarding rule, following at most one proxy.
  private func backendService(_ rule: TerraformResource) -> String {
    let target = rule.target("backend_service") ?? rule.target("target") ?? ""
    return resources[target]?.target("backend_service") ?? target
  }

  private static let googleKinds: [(block: String, kind: HealthCheck.Kind)] = [
    ("tcp_health_check", .tcp), ("ssl_health_check", .tls), ("http_health_check", .http),
    ("https_health_check", .https),
  ]

  private static func probedPort(_ check: TerraformResource) -> Located<Int>? {
    googleKinds.firstResult { check.body.all($0.block).first?.body["port"]?.int }
  }

  private func googleCheck(_ check: TerraformResource) -> HealthCheck? {
    let found = Self.googleKinds.firstResult { item in
      check.body.all(item.block).first.map { (block: $0, kind: item.kind) }
    }
    guard let found else { return nil }
    var result = TerraformCheck(
      body: check.body, span: found.block.type.span, interval: "check_interval_sec",
      timeout: "timeout_sec", defaultInterval: 5, defaultFall: 2,
      fastestDetectionSettings: "check_interval_sec = 2, timeout_sec = 2, unhealthy_threshold = 3"
    ).healthCheck(kind: .stated(found.kind, found.block.type.span))
    if found.kind == .http || found.kind == .https {
      result.path = found.block.body["request_path"]?.textFact ?? .defaulted("/")
    }
    result.port = found.block.body["port"]?.intFact
    return result
  }

  /// The Hetzner load balancers. Health checks default to TCP every 15 s, with 3 retries.
  var hetzner: [LoadBalancerFact] {
    let allTargets = resources.all("hcloud_load_balancer_target", by: "load_balancer_id")
    return resources.all("hcloud_load_balancer_service").compactMap { service in
      let bind = service.int("listen_port")
      guard frontsAPIServers(service, to: [service.int("destination_port")], at: [bind]) else {
        return nil
      }
      let lb = resource("load_balancer_id", of: service)
      var fact = balancer(lb ?? service, port: bind)
      fact.check = hetznerCheck(service)
      fact.endsTLS = service.endsTLS("protocol", "HTTPS", "HTTP")
      fact.mismatch = service.announces("proxyprotocol")
      let targets = lb.flatMap { allTargets[$0.address] } ?? []
      setBackends(
        targets.map { target in
          (
            machine(target.body["ip"] ?? target.body["server_id"]),
            service.int("destination_port")?.value, target.span
          )
        }, isPartial: targets.isEmpty || targets.contains(where: \.isCounted), in: &fact)
      return fact
    }
  }

  private func hetznerCheck(_ service: TerraformResource) -> HealthCheck {
    guard let block = service.body.all("health_check").first else {
      return HealthCheck(
        kind: .defaulted(.tcp), interval: .defaulted(15_000), fall: .defaulted(3),
        span: service.name.span)
    }
    let check = TerraformCheck(
      body: block.body, span: block.type.span, fall: "retries", defaultInterval: 15,
      defaultFall: 3, fastestDetectionSettings: "interval = 3, timeout = 2, retries = 3")
    guard let http = block.body.all("http").first, check.kind(default: .tcp).value == .http else {
      return check.healthCheck()
    }
    let isTLS: Bool
    if case .bool(let value) = http.body["tls"] { isTLS = value.value } else { isTLS = false }
    var result = check.healthCheck(kind: .stated(isTLS ? .https : .http, http.span))
    result.path = http.body["path"]?.textFact ?? .defaulted("/")
    // The default is `2??` and `3??`.
    if let codes = http.body["status_codes"] {
      let texts = codes.items.compactMap(\.text?.value)
      let list = texts.map { $0.hasSubstring("?") ? Self.range($0) : $0 }.joined(separator: ",")
      result.expectation =
        Expectation.statuses(list).map { Expectation(statuses: $0) } ?? .unknown
    }
    if http.body["response"] != nil { result.expectation.matchesContent = true }
    return result
  }

  /// Converts `2??` to `200-299`.
  private static func range(_ pattern: String) -> String {
    pattern.replacing("?", with: "0") + "-" + pattern.replacing("?", with: "9")
  }

  /// The DigitalOcean load balancers. Health checks default to every 10 s and three failures.
  var digitalOcean: [LoadBalancerFact] {
    resources.all("digitalocean_loadbalancer").compactMap { lb in
      let rules = lb.body.all("forwarding_rule")
      let binds = rules.compactMap { $0.body["entry_port"]?.int }
      guard frontsAPIServers(lb, to: rules.map { $0.body["target_port"]?.int }, at: binds) else {
        return nil
      }
      var fact = balancer(lb, port: binds.first)
      fact.mayHaveMoreBackends = true
      fact.mismatch = lb.announces("enable_proxy_protocol")
      fact.endsTLS = rules.filter { $0.body["tls_passthrough"] == nil }
        .compactMap { $0.body["entry_protocol"]?.text }
        .first { ["https", "http", "http2", "http3"].contains($0.value) }
      if let block = lb.body.all("healthcheck").first {
        fact.check = TerraformCheck(
          body: block.body, span: block.type.span, interval: "check_interval_seconds",
          timeout: "response_timeout_seconds", defaultInterval: 10, defaultFall: 3,
          fastestDetectionSettings:
            "check_interval_seconds = 3, response_timeout_seconds = 3, unhealthy_threshold = 2"
        ).healthCheck()
      }
      return fact
    }
  }

  /// The OpenStack load balancers, built from each pool's members, monitor and listener.
  var openStack: [LoadBalancerFact] {
    let allMembers = resources.all("openstack_lb_member_v2", by: "pool_id")
    let monitors = resources.all("openstack_lb_monitor_v2", by: "pool_id")
    return resources.all("openstack_lb_pool_v2").compactMap { pool in
      let members = allMembers[pool.address] ?? []
      let listener = resource("listener_id", of: pool)
      let bind = listener?.int("protocol_port")
      guard frontsAPIServers(pool, to: members.map { $0.int("protocol_port") }, at: [bind]) else {
        return nil
      }
      let lb = resource("loadbalancer_id", of: listener) ?? resource("loadbalancer_id", of: pool)
      var fact = balancer(lb ?? pool, port: bind)
      let monitor = monitors[pool.address]?.first
      // If the members are defined here, a monitor would be too, so there is no health check.
      fact.check =
        monitor.map(openStackCheck)
        ?? (members.isEmpty
          ? nil
          : HealthCheck(
            kind: .stated(.none, pool.name.span), interval: .defaulted(0), fall: .defaulted(0),
            span: pool.name.span))
      // The `HTTPS` protocol passes TLS through.
      fact.endsTLS = listener?.endsTLS("protocol", "TERMINATED_HTTPS", "HTTP")
      fact.mismatch = pool.endsTLS("protocol", "PROXY", "PROXYV2")
        .map { Located(.announces, $0.span) }
      setBackends(
        members.map {
          (machine($0.body["address"]), $0.int("protocol_port")?.value, $0.span)
        }, isPartial: members.isEmpty || members.contains(where: \.isCounted), in: &fact)
      return fact
    }
  }

  private func openStackCheck(_ monitor: TerraformResource) -> HealthCheck {
    // `max_retries` is the healthy threshold (octavia api/root_controller, HealthMonitor).
    return TerraformCheck(
      body: monitor.body, span: monitor.name.span, proto: "type", path: "url_path",
      interval: "delay", fall: "max_retries_down", defaultInterval: 5,
      defaultFall: 3, fastestDetectionSettings: "delay = 2, timeout = 2, max_retries_down = 3"
    ).healthCheck()
  }
}
