internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The nginx configuration format, for API servers behind a `stream` or `http` upstream. Included
/// files are read too.
package enum NginxFormat: Format {
  package static let signature: Signature = .all(
    .any("upstream", "proxy_pass", .all("include", "stream")), .mark(";"), .mark("{"))

  package static func detect(_ input: FormatInput) -> Detection {
    input.mayBeConfiguration && !input.looksLikeScript ? .possible : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    let source = NginxSource(input)
    let known = source.pools.filter(frontsAPIServers)
    let etcdProxies = source.pools.compactMap {
      EtcdProxy(listenAddresses: $0.listenAddresses, backends: $0.servers.map(\.address))
    }
    guard !known.isEmpty else { return .ofEtcdProxies(etcdProxies, format: .nginx) }
    let keywordProblems = NginxKeywords.problems(of: source.directives)
    let refused = keywordProblems.filter { !$0.isUnfamiliar }
    // Skip unused upstreams and `proxy_pass` targets that nginx rejects.
    let used = known.filter { pool in
      !pool.isUnused && !refused.contains { $0.span == pool.name.span }
    }
    let all = used.isEmpty ? known : used
    result.isRecognized = true
    let pools = result.limited(all) { $0.name.span }
    result.problems +=
      source.problems
      + pools.compactMap(\.firstListenOverLimit).prefix(1).map { place in
        InputProblem(
          "more than \(MachineLimit.most) `listen` lines route to one "
            + "upstream; the rest "
            + "were skipped", place)
      }
    result.problems += keywordProblems
    var reader = NginxReader(input)
    var part = reader.part(of: pools)
    part.stated.etcdProxies = etcdProxies
    part.setListenPorts(from: tcpListeners(in: source.directives))
    part.includedFiles = source.includedFiles
    result.problems += [source.limitProblem].compactMap(\.self)
    part.discardSettings(refusedAt: refused.compactMap(\.span))
    result.template = input.controlFlow
    if result.template == nil {
      part.markConfigurationRejected(at: (source.problems + refused).firstResult(\.span))
    }
    result.parts = [part]
    return result
  }

  /// Returns the addresses of the `listen` directives at any depth, except Unix sockets.
  private static func tcpListeners(in directives: [BlockConfig.Directive]) -> [String] {
    directives.flatMap { directive -> [String] in
      guard directive.name == "listen", let address = directive.argument?.text else {
        return tcpListeners(in: directive.children ?? [])
      }
      return address.hasPrefix("unix:") ? [] : [address]
    }
  }

  private static func frontsAPIServers(_ pool: NginxPool) -> Bool {
    let targets =
      pool.servers.isEmpty
      ? [HostPort.parse(pool.name.value)?.port] : pool.servers.map { port(of: $0.address.value) }
    return APIPorts.isAPIServerPool(
      targets: targets, binds: pool.listenAddresses.compactMap { port(of: $0.value) },
      names: [pool.name.value])
  }

  /// Returns the port after the last colon, even if the host is a placeholder.
  private static func port(of address: String) -> Int? {
    address.split(separator: ":").last.flatMap { Int($0) }
  }
}

/// Converts nginx pools to load balancer facts.
struct NginxReader {
  private var facts: FactReader

  init(_ input: FormatInput) { facts = FactReader(input, isRunnable: true) }

  mutating func part(of pools: [NginxPool]) -> ClusterFragment {
    var part = ClusterFragment(format: .nginx, anchor: pools[0].name.span, isWhole: false)
    part.balancers = LoadBalancerFact.ofOneFile(pools.map { (balancer(of: $0), $0.name.value) })
    facts.moveMarksAndMissingFacts(to: &part)
    return part
  }

  private mutating func balancer(of pool: NginxPool) -> LoadBalancerFact {
    var fact = LoadBalancerFact(name: "", span: pool.name.span)
    fact.listenAddresses = pool.listenAddresses
    fact.kind = fact.isNodeLocal ? .nodeLocal : .nginx
    fact.mayHaveMoreBackends = pool.mayHaveMore
    fact.endsTLS = pool.endsTLS
    fact.mismatch = pool.mismatch
    fact.sharedSettingRanges = pool.sharedSettingRanges
    // ngx_stream_proxy_module: 10 minutes.
    fact.idleTimeout = pool.time("proxy_timeout", default: 600_000)
    var backends: [BackendFact] = []
    for server in pool.servers {
      guard server.endpoint != nil, !isUnknown(server.address) else {
        fact.mayHaveMoreBackends = true
        continue
      }
      var backend = BackendFact(text: server.address, entry: server.directive.span)
      backend.isBackup = server.words.contains("backup")
      backend.isDisabled = server.words.contains("down")
      backend.check = pool.healthCheck(of: server)
      // Only an active health check of NGINX Plus can end a session.
      if backend.check?.kind.value == .passive { backend.check?.closesConnections = false }
      backends.append(backend)
    }
    if let first = pool.servers.first, let last = pool.servers.last {
      let list =
        first.directive.span.file == last.directive.span.file
        ? first.directive.span.union(last.directive.span) : first.directive.span
      fact.backends = Located(backends, list)
    } else if HostPort.parse(pool.name.value) != nil, !isUnknown(pool.name) {
      fact.backends = Located([BackendFact(text: pool.name, entry: pool.name.span)], pool.name.span)
    }
    return fact
  }

  private mutating func isUnknown(_ address: Located<String>) -> Bool {
    guard facts.isUnknown(address) else { return false }
    facts.addMissingFact("backends", "a server address is an unresolved placeholder", address.span)
    return true
  }
}
