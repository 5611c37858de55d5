internal import ClusterModel
package import FormatSupport
internal import Syntax

/// An Envoy bootstrap config with static clusters of API servers.
package enum EnvoyFormat: Format {
  package static let signature: Signature = .all(.key("static_resources"), "clusters")

  package static func detect(_ input: FormatInput) -> Detection {
    input.outline.has(key: "static_resources") ? .certain : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    // Envoy has many uses, so report a broken config only if it mentions an API server.
    ReadResult(input, detect: .possible, isRunnable: true, documents: EnvoyReader.read)
  }
}

/// Reads the load balancers in a bootstrap config.
struct EnvoyReader {
  private let facts: FactReader

  static func read(_ root: DataNode, _ facts: FactReader) -> [ClusterFragment]? {
    guard let resources = root["static_resources"] else { return nil }
    let reader = EnvoyReader(facts: facts)
    let frontendListeners = reader.listeners(of: resources)
    let clusters = resources["clusters"]?.children ?? []
    let balancers = LoadBalancerFact.ofOneFile(
      clusters.compactMap { reader.balancer(of: $0, frontendListeners) })
    guard let first = balancers.first else { return nil }
    var part = ClusterFragment(format: .envoy, anchor: first.span, isWhole: false)
    part.balancers = balancers
    let listeners = (resources["listeners"]?.children ?? []) + [root["admin"]].compactMap(\.self)
    part.setListenPorts(from: listeners.compactMap { socket($0["address"])?.value })
    return [part]
  }

  /// A listener's filter chain that routes to a cluster.
  private struct Listener {
    let address: Located<String>
    /// The `tcp_proxy` idle timeout. It defaults to one hour, and 0 disables it.
    let idleTimeout: Fact<Int64>
    let endsTLS: Located<String>?
  }

  /// Returns the filter chains that route to each cluster, keyed by cluster name.
  private func listeners(of resources: DataNode) -> [String: [Listener]] {
    var frontendListeners: [String: [Listener]] = [:]
    for listener in resources["listeners"]?.children ?? [] {
      guard let address = Self.socket(listener["address"]) else { continue }
      for chain in listener["filter_chains"]?.children ?? [] {
        for filter in chain["filters"]?.children ?? [] {
          let config = filter["typed_config"] ?? filter["config"]
          guard let cluster = config?["cluster"], cluster.kind == .scalar else { continue }
          let idle = config?["idle_timeout"].map(duration) ?? .defaulted(3_600_000)
          frontendListeners[cluster.text, default: []].append(
            Listener(
              address: address, idleTimeout: idle.map { $0 == 0 ? .max : $0 },
              endsTLS: chain.entry("transport_socket").map { Located("tls", $0.key.span) }))
        }
      }
    }
    return frontendListeners
  }

  /// `address: {socket_address: {address, port_value}}`.
  private static func socket(_ node: DataNode?) -> Located<String>? {
    guard let socket = node?["socket_address"], let host = socket["address"], host.kind == .scalar
    else { return nil }
    let port = socket["port_value"].flatMap { $0.int() }
    let name = host.text == "0.0.0.0" || host.text == "::" ? "" : host.text
    return Located(HostPort(host: name, port: port).text, host.valueSpan)
  }

  private func balancer(
    of cluster: DataNode, _ frontendListeners: [String: [Listener]]
  ) -> (fact: LoadBalancerFact, name: String)? {
    guard let name = facts.scalar(cluster["name"], "name") else { return nil }
    let check = check(of: cluster, name.span)
    let endpoints = endpoints(of: cluster, check)
    let own = frontendListeners[name.value] ?? []
    let listenAddresses = own.map(\.address)
    guard let firstEndpoint = endpoints.first, let lastEndpoint = endpoints.last,
      APIPorts.isAPIServerPool(
        targets: endpoints.map { HostPort.parse($0.text.value)?.port },
        binds: listenAddresses.compactMap { HostPort.parse("x" + $0.value)?.port },
        names: [name.value])
    else { return nil }
    var fact = LoadBalancerFact(name: "", span: name.span)
    fact.listenAddresses = listenAddresses
    fact.kind = fact.isNodeLocal ? .nodeLocal : .envoy
    fact.check = check
    fact.idleTimeout = own.map(\.idleTimeout).min { ($0.value ?? .max) < ($1.value ?? .max) }
    fact.endsTLS = own.firstResult(\.endsTLS)
    let accepts = own.map { $0.endsTLS != nil }
    if let first = accepts.first, accepts.allSatisfy({ $0 == first }) {
      let own = cluster.entry("transport_socket")
      let sign = fact.endsTLS?.span ?? own?.key.span ?? name.span
      fact.mismatch = ConnectionFault(reads: false, accepts: first, sends: own != nil)
        .map { Located($0, sign) }
    }
    let known = endpoints.filter { !facts.isUnknown($0.text) }
    fact.mayHaveMoreBackends = known.count < endpoints.count
    fact.backends = Located(known, firstEndpoint.entry.union(lastEndpoint.entry))
    return (fact, name.value)
  }

  /// Returns the backends in `load_assignment.endpoints[].lb_endpoints[]` or the legacy `hosts`.
  private func endpoints(of cluster: DataNode, _ check: HealthCheck) -> [BackendFact] {
    var found: [BackendFact] = []
    for group in cluster["load_assignment"]?["endpoints"]?.children ?? [] {
      for item in group["lb_endpoints"]?.children ?? [] {
        guard let text = Self.socket(item["endpoint"]?["address"]) else { continue }
        var backend = BackendFact(text: text, entry: item.span)
        if let status = item["health_status"], status.kind == .scalar {
          backend.isDisabled = ["UNHEALTHY", "DRAINING"].contains(status.text)
        }
        // The health check may probe a different port or address than the traffic uses.
        if let config = item["endpoint"]?["health_check_config"], config.kind == .mapping {
          var own = check
          own.port = config["port_value"].map(port) ?? own.port
          if config["address"] != nil {
            own.port = .unknown("the health check probes a different address")
          }
          backend.check = own
        }
        found.append(backend)
      }
    }
    for item in cluster["hosts"]?.children ?? [] {
      if let text = Self.socket(item) { found.append(BackendFact(text: text, entry: item.span)) }
    }
    return found
  }

  /// Returns the cluster's health check. Envoy runs none by default, and the timing fields of
  /// `health_checks` are required (config.core.v3.HealthCheck).
  private func check(of cluster: DataNode, _ name: Span) -> HealthCheck {
    guard let item = cluster["health_checks"]?.children.first, item.kind == .mapping else {
      let isWatched = cluster["outlier_detection"] != nil
      return HealthCheck(
        kind: .stated(isWatched ? .passive : .none, name),
        interval: .unknown("no health check is configured"),
        fall: .unknown("no health check is configured"),
        span: name)
    }
    let isTLS = ["transport_socket", "transport_socket_matches", "tls_context"].contains {
      cluster[$0] != nil
    }
    var check = HealthCheck(
      kind: kind(of: item, isTLS: isTLS), interval: duration(item["interval"]),
      fall: count(item["unhealthy_threshold"]), span: item.span)
    if let timeout = item["timeout"] { check.timeout = duration(timeout) }
    if let other = item["alt_port"] { check.port = port(other) }
    // Below `healthy_panic_threshold`, 50% by default, Envoy routes to all hosts.
    let threshold = cluster["common_lb_config"]?["healthy_panic_threshold"]?["value"]
    check.failsOpen = threshold?.int() != 0
    check.fastestDetectionSettings = "interval: 1s, timeout: 2s, unhealthy_threshold: 3"
    if let http = item["http_health_check"] {
      check.path =
        facts.fact(http["path"], "path").map { .stated($0.value, $0.span) }
        ?? .unknown("the health check has no path")
      if let method = http["method"] {
        check.method =
          facts.fact(method, "method").map { .stated($0.value, $0.span) }
          ?? .unknown("the health check has no method")
      }
      check.expectation = Self.expectation(of: http)
      // Added headers or a client certificate may authenticate the probe.
      check.isAnonymous =
        http["request_headers_to_add"] == nil && !Self.presentsClientCertificate(cluster)
    }
    return check
  }

  /// Returns the accepted statuses, by default only 200
  /// (config.core.v3.HealthCheck.HttpHealthCheck).
  private static func expectation(of http: DataNode) -> Expectation {
    guard http["receive"] == nil else { return .unknown }
    guard let ranges = http["expected_statuses"] else { return Expectation(statuses: [200...200]) }
    guard ranges.kind == .sequence else { return .unknown }
    var statuses: [ClosedRange<Int>] = []
    for range in ranges.items {
      // The end of the range is exclusive.
      guard let start = range["start"]?.int(), let end = range["end"]?.int(), start < end else {
        return .unknown
      }
      statuses.append(start...(end - 1))
    }
    return Expectation(statuses: statuses)
  }

  private static func presentsClientCertificate(_ cluster: DataNode) -> Bool {
    let matches = cluster["transport_socket_matches"]?.children ?? []
    let sockets = (matches.map { $0["transport_socket"] } + [cluster["transport_socket"]])
      .map { $0?["typed_config"] }
    return (sockets + [cluster["tls_context"]]).contains { socket in
      let common = socket?["common_tls_context"]
      return ["tls_certificates", "tls_certificate_sds_secret_configs"].contains {
        common?[$0] != nil
      }
    }
  }

  private func kind(of item: DataNode, isTLS: Bool) -> Fact<HealthCheck.Kind> {
    if let http = item.entry("http_health_check") {
      return .stated(isTLS ? .https : .http, http.key.span)
    }
    if let tcp = item.entry("tcp_health_check") {
      if tcp.value.kind == .mapping, tcp.value["send"] != nil {
        return .unknown("the health check sends a custom payload")
      }
      return .stated(isTLS ? .tls : .tcp, tcp.key.span)
    }
    return .unknown("a custom health check is used")
  }

  private func duration(_ node: DataNode?) -> Fact<Int64> {
    guard let node, node.kind == .scalar else { return .unknown("the value is not set") }
    guard let value = GoDuration.parse(node.text) else {
      return .unknown("`\(node.text.prefix(60))`")
    }
    return .stated(value / 1_000_000, node.valueSpan)
  }

  private func port(_ node: DataNode) -> Fact<Int> {
    node.int().map { .stated($0, node.valueSpan) } ?? .unknown("the value is not a number")
  }

  private func count(_ node: DataNode?) -> Fact<Int> {
    guard let node, let value = node.int() else { return .unknown("the value is not set") }
    return .stated(value, node.valueSpan)
  }
}
