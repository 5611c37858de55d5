internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// A `backend` or `listen` section with its servers, and the frontends that route to it.
struct HAProxyPool {
  let section: HAProxyConfig.Section
  let settings: HAProxySettings
  /// The servers, at most `MachineLimit.most`.
  let servers: [HAProxyServer]
  /// The first server beyond the limit.
  let firstSkippedServer: Span?
  /// The `server-template` lines, whose servers cannot be enumerated.
  let templates: [HAProxyConfig.Line]
  /// The listen addresses from its own `bind` lines and those of its frontends.
  let binds: [Located<String>]
  /// Its name and those of its frontends.
  let names: [String]
  /// Its section, and those of its frontends.
  let sections: [HAProxyConfig.Section]
  /// The effective `mode` values of the pool and its frontends.
  let modes: [ConfigWord]
  /// A frontend's `mode http`, if the pool is in TCP mode.
  let conflictingMode: ConfigWord?
  /// Whether a `bind` line in front of it has `ssl`.
  let acceptsTLS: Bool
  /// The setting that prevents TLS passthrough: the pool's `mode http`, or `ssl` on a `bind` line.
  let endsTLS: Located<String>?
  private(set) var mismatch: Located<ConnectionFault>?
  /// The fault in the conditions, if no frontend has a working route to the pool.
  private(set) var routeFault: Located<RouteFault>?
  /// Whether it is disabled, or its frontends are.
  private(set) var isPoolDisabled = false
  /// The shortest of the frontends' `timeout client` and the pool's `timeout server`, or `nil` if
  /// one is unset. HAProxy warns about an unset timeout and treats it as infinite.
  let idleTimeout: Fact<Int64>?

  /// The section's name.
  var name: Located<String> {
    section.header.arguments.first?.located ?? Located(section.keyword, section.header.span)
  }

  /// Returns a config's pools in order. Skips unused pools, and disabled ones unless all are
  /// disabled.
  static func all(of layers: HAProxyLayers) -> [HAProxyPool] {
    let enabled = pools(of: layers, includingDisabled: false)
    return enabled.isEmpty ? pools(of: layers, includingDisabled: true) : enabled
  }

  private static func pools(of layers: HAProxyLayers, includingDisabled: Bool) -> [HAProxyPool] {
    let routes = Routes(layers, includingDisabled: includingDisabled)

    return layers.sections.compactMap { section, base in
      guard isPool(section), !routes.isUnused(section) else { return nil }

      var pool = HAProxyPool(section, base, routes.frontends(of: section))
      guard includingDisabled || !pool.settings.isDisabled else { return nil }

      // Disabled pools are included only if no pool is enabled.
      pool.isPoolDisabled = includingDisabled
      pool.mismatch = pool.reachabilityFault(routes: routes, layers: layers) ?? pool.mismatch
      return pool
    }
  }

  /// HAProxy rejects servers in a frontend, but they show that it was meant as a pool.
  private static func isPool(_ section: HAProxyConfig.Section) -> Bool {
    section.keyword != "frontend" || section.lines.contains { $0.keyword == "server" }
  }

  /// Returns the fault if clients cannot reach the pool for lack of a `bind` line or of a route.
  private func reachabilityFault(routes: Routes, layers: HAProxyLayers) -> Located<ConnectionFault>?
  {
    if routes.isUnreferencedBackend(section) {
      return routes.frontendWithoutRoute.map { Located(.hasNoRoute, $0.section.header.span) }
    }

    // An excerpt may omit the `bind` line.
    guard binds.isEmpty, !layers.lacksDefaultsAndGlobal else { return nil }
    let frontend = routes.frontends(of: section).first?.section ?? section
    return Located(.hasNoListener, frontend.header.span)
  }

  /// The problem if a backend without a frontend has a `bind` line, which HAProxy ignores.
  var ignoredBindProblem: InputProblem? {
    guard section.keyword == "backend", sections.count == 1 else { return nil }
    return section.lines.first { $0.keyword == "bind" }.map {
      InputProblem(
        "HAProxy ignores `bind` in a backend, so clients cannot connect; did you mean `listen`?",
        $0.span)
    }
  }

  /// Returns the references to undefined backends, resolvers and ACLs, which stop HAProxy from
  /// starting.
  static func undefinedReferenceProblems(in config: HAProxyConfig) -> [InputProblem] {
    func names(_ keywords: String...) -> [String] {
      config.sections.filter { keywords.contains($0.keyword) }.map(\.name)
    }
    let lines = config.sections.filter(\.isCoreSection).flatMap(\.lines)
    let targets = lines.filter { ["default_backend", "use_backend"].contains($0.keyword) }
      .compactMap(\.arguments.first)
    let resolvers = lines.filter { $0.keyword.hasSubstring("server") }
      .compactMap { $0.words.word(behind: "resolvers") }.uniqued(by: \.text)
    return missing(targets, "backend", among: names("backend", "listen"))
      + missing(resolvers, "resolvers section", among: names("resolvers") + ["default"])
      + config.sections.filter(\.isCoreSection).flatMap(HAProxyConditions.problems)
  }

  private static func missing(
    _ words: [ConfigWord], _ what: String, among names: [String]
  ) -> [InputProblem] {
    let known = Set(names)
    return words.filter {
      !known.contains($0.text) && !ValueConstraint.containsPlaceholder($0.text)
    }
    .prefix(SyntaxLimits.problems).map { word in
      let meant = Spelling.nearest(to: word.text, among: names)
      return InputProblem(
        "HAProxy rejects the undefined \(what) `\(word.text.prefix(60))`"
          + (meant.map { "; did you mean `\($0)`?" } ?? ""), word.span)
    }
  }

  /// The routes from a config's frontends to its backends.
  private struct Routes {
    /// The first API frontend that names no backend. It was probably meant for an unreferenced one.
    private(set) var frontendWithoutRoute: Listener?
    private var frontendsByTarget: [String: [Listener]] = [:]
    /// Whether any frontend, even a disabled one, names a backend.
    private var hasAnyRoute = false
    private var areAllRoutesKnown = false

    init(_ layers: HAProxyLayers, includingDisabled: Bool) {
      for (section, base) in layers.sections where section.keyword != "backend" {
        var listener = Listener(section: section, settings: base.reading(section))
        listener.faults = listener.routeFaults(in: layers)

        let targets = Set(HAProxyPool.targets(of: section, listener.settings))
        if !targets.isEmpty { hasAnyRoute = true }
        guard includingDisabled || !listener.settings.isDisabled else { continue }
        for target in targets { frontendsByTarget[target, default: []].append(listener) }
      }

      // An undefined target may be a typo or computed at run time, so it could mean any backend.
      let names = Set(layers.sections.map(\.section.name))
      areAllRoutesKnown = !layers.isFragment && names.isSuperset(of: frontendsByTarget.keys)
      guard areAllRoutesKnown else { return }

      let listeners = layers.sections.lazy.map { Listener(section: $0, settings: $1.reading($0)) }
      frontendWithoutRoute = listeners.first(where: \.hasNoRoute)
    }

    /// Returns the frontends that route to a section, or the one that was probably meant to.
    func frontends(of section: HAProxyConfig.Section) -> [Listener] {
      if isUnreferencedBackend(section), let frontendWithoutRoute { return [frontendWithoutRoute] }
      return frontendsByTarget[section.name] ?? []
    }

    func isUnreferencedBackend(_ section: HAProxyConfig.Section) -> Bool {
      section.keyword == "backend" && frontendsByTarget[section.name] == nil
    }

    /// Returns whether the section is a leftover backend: all traffic is known to go elsewhere.
    func isUnused(_ section: HAProxyConfig.Section) -> Bool {
      let isRoutingComplete = hasAnyRoute && areAllRoutesKnown && frontendWithoutRoute == nil
      return isRoutingComplete && isUnreferencedBackend(section)
    }
  }

  /// A frontend, or the frontend half of a `listen` section.
  private struct Listener {
    let section: HAProxyConfig.Section
    let settings: HAProxySettings
    /// The backends that it names but cannot reach.
    var faults: [String: Located<RouteFault>] = [:]

    /// Returns the faults in the routing conditions by backend, if the frontend passes TLS through.
    func routeFaults(in layers: HAProxyLayers) -> [String: Located<RouteFault>] {
      // A frontend without a `mode` may get one from defaults in another file.
      let isTCP = settings.mode.map { $0.text == "tcp" } ?? !layers.lacksDefaultsAndGlobal
      guard isTCP, tls == nil else { return [:] }

      let routing = HAProxyRouting(
        section, defaultsHaveTCPRequestRules: layers.defaultsHaveTCPRequestRules)
      var faults = routing.faults
      // The default backend is reachable even if no condition matches.
      if let name = settings.defaultBackend { faults[name] = nil }
      return faults
    }

    /// Whether this is an API frontend that has no backend and serves no responses itself.
    var hasNoRoute: Bool {
      let answers = ["server", "stats", "http-request", "redirect", "monitor-uri", "use-fcgi-app"]
      let ports = HAProxyPool.binds(of: section).compactMap { HAProxyAddress($0)?.port }
      return section.keyword == "frontend" && !settings.isDisabled
        && HAProxyPool.targets(of: section, settings).isEmpty
        && !section.lines.contains { answers.contains($0.keyword) }
        && APIPorts.isAPIServerPool(targets: [], binds: ports, names: [section.name])
    }

    /// The `ssl` option on one of its `bind` lines, if any.
    var tls: Located<String>? {
      section.lines.filter { $0.keyword == "bind" }
        .compactMap { $0.arguments.dropFirst().first { $0.text == "ssl" } }.first?.located
    }
  }

  private init(
    _ section: HAProxyConfig.Section, _ base: HAProxySettings, _ frontends: [Listener]
  ) {
    self.section = section
    settings = base.reading(section)
    (servers, firstSkippedServer) = Self.servers(of: section, base.serverOptions)
    templates = section.lines.filter { $0.keyword == "server-template" }
    let isListener = section.keyword != "backend"
    let frontendListeners =
      (isListener ? [Listener(section: section, settings: settings)] : []) + frontends
    binds = frontendListeners.flatMap { Self.binds(of: $0.section) }
    names = [section.name] + frontends.map(\.section.name)
    sections = [section] + frontends.map(\.section)
    modes = [settings.mode].compactMap(\.self) + frontendListeners.compactMap(\.settings.mode)
    conflictingMode =
      [nil, "tcp"].contains(settings.mode?.text)
      ? frontends.compactMap(\.settings.mode).first { $0.text == "http" } : nil
    acceptsTLS = frontendListeners.contains { $0.tls != nil }
    let http = settings.mode.flatMap { $0.text == "http" ? $0.located : nil }
    endsTLS = http ?? frontendListeners.firstResult(\.tls)
    mismatch = Self.mismatch(frontendListeners, servers, http: http)
    let faults = frontendListeners.compactMap { $0.faults[section.name] }
    if mismatch == nil, http == nil, faults.count == frontendListeners.count {
      routeFault = faults.first { !$0.value.isCertain } ?? faults.first
      if let routeFault, routeFault.value.isCertain {
        mismatch = Located(.neverRouted, routeFault.span)
      }
    }
    // In TCP mode, `timeout tunnel` supersedes both timeouts (configuration manual 4.2).
    idleTimeout =
      (http == nil ? settings.timeout("tunnel") : nil)
      ?? Self.shortestTimeout(
        frontendListeners.map { $0.settings.timeout("client") } + [settings.timeout("server")])
  }

  /// Returns the TLS or PROXY protocol mismatch, if it affects all frontends and all servers.
  private static func mismatch(
    _ frontendListeners: [Listener], _ servers: [HAProxyServer], http: Located<String>?
  ) -> Located<ConnectionFault>? {
    let announcing = servers.compactMap(\.options.proxyProtocolOption)
    if let word = announcing.first, announcing.count == servers.count {
      return Located(.announces, word.span)
    }
    let (tls, own) = (frontendListeners.compactMap(\.tls), servers.map(\.options.isTLS))
    // Clients on port 80 are not expected to use TLS.
    let ports = Set(
      frontendListeners.flatMap { binds(of: $0.section) }.map { HAProxyAddress($0)?.port })
    if http != nil, ports == [80], own.allSatisfy(\.self) { return nil }
    guard !frontendListeners.isEmpty, tls.isEmpty || tls.count == frontendListeners.count,
      let sends = own.first,
      own.allSatisfy({ $0 == sends }),
      let mismatch = ConnectionFault(reads: http != nil, accepts: !tls.isEmpty, sends: sends)
    else {
      let binds = frontendListeners.flatMap(\.section.lines).filter { $0.keyword == "bind" }
      let waiting = binds.compactMap { line in line.arguments.first { $0.text == "accept-proxy" } }
      return waiting.count == binds.count
        ? waiting.first.map { Located(.awaitsHeader, $0.span) } : nil
    }
    let word = servers.firstResult { $0.line.words.last { $0.text == "ssl" } }
    let sign = http?.span ?? tls.first?.span ?? word?.span ?? servers[0].line.span
    return Located(mismatch, sign)
  }

  /// Returns the server problems that stop HAProxy from starting: a duplicate name, a health check
  /// without a port, or TLS without a CA. `isWhole` is true if no other file can add settings, and
  /// `places` are the spans that are already reported.
  func serverProblems(
    isWhole: Bool, isVerifying: Bool, besides places: [Span]
  ) -> [InputProblem] {
    var names: Set<String> = []
    let found = servers.compactMap { server -> InputProblem? in
      let label = server.label
      if !names.insert(label.value).inserted, !label.value.hasSubstring(PlaceholderWords.unknown) {
        return InputProblem(
          "HAProxy rejects the duplicate server name \(label.value)", label.span)
      }
      let isRefused = places.contains { $0.range.overlaps(server.line.span.range) }
      guard isWhole, !isRefused else { return nil }
      let options = server.options
      if let address = server.address, address.port == nil, options.isChecked,
        !options.isTracking, settings.healthCheck(of: server).port == nil,
        !ValueConstraint.containsPlaceholder(server.line.words[2].text)
      {
        return InputProblem(
          "HAProxy has no port for this health check; add one, such as `\(address.host):6443`",
          address.span)
      }
      guard isVerifying,
        options.isTLS || options.isChecked && (options.checkTLS == true || settings.checksByTLS),
        [nil, "required"].contains(options.values["verify"]?.text),
        options.values["ca-file"] == nil
      else { return nil }
      let word = server.line.words.last { ["ssl", "check-ssl"].contains($0.text) }
      return InputProblem(
        "HAProxy requires a CA to verify this server's certificate; add `verify none` or "
          + "`ca-file FILE`", word?.span ?? server.line.span)
    }
    return Array(found.uniqued(by: \.message).prefix(SyntaxLimits.problems))
  }

  private static func shortestTimeout(_ times: [Fact<Int64>?]) -> Fact<Int64>? {
    let known = times.compactMap(\.self)
    guard known.count == times.count else { return nil }
    return known.min { ($0.value ?? .max) < ($1.value ?? .max) }
  }

  /// Returns a section's servers. A `default-server` line applies only to the servers below it.
  private static func servers(
    of section: HAProxyConfig.Section, _ base: HAProxyServerOptions
  ) -> (servers: [HAProxyServer], firstSkippedServer: Span?) {
    var options = base
    var servers: [HAProxyServer] = []
    for line in section.lines {
      if line.keyword == "default-server" { options.read(line.arguments) }
      // A misspelled `server` is reported elsewhere. Count it, because the fix will restore it.
      guard
        line.keyword == "server"
          || line.keyword.hasPrefix("s") && Spelling.distance(line.keyword, "server") == 1
      else { continue }
      guard servers.count < MachineLimit.most else { return (servers, line.span) }
      if let server = HAProxyServer(line, defaults: options) { servers.append(server) }
    }
    return (servers, nil)
  }

  /// Returns the backends that a frontend routes to, including an inherited `default_backend`.
  static func targets(
    of frontend: HAProxyConfig.Section, _ settings: HAProxySettings
  ) -> [String] {
    frontend.lines.filter { $0.keyword == "use_backend" }.compactMap { $0.arguments.first?.text }
      + [settings.defaultBackend].compactMap(\.self)
  }

  /// Returns the addresses on `bind` lines, and on the section header as old versions allowed.
  private static func binds(of section: HAProxyConfig.Section) -> [Located<String>] {
    let lines = section.lines.filter { $0.keyword == "bind" }.map(\.arguments)
    let old = section.header.arguments.dropFirst().prefix(1).filter { $0.text.hasSubstring(":") }
    return (lines + [old[...]]).flatMap { words -> [Located<String>] in
      guard let word = words.first else { return [] }
      // Without `v6only`, `::` includes all IPv4 addresses.
      let every = words.contains { $0.text == "v6only" } ? ["*"] : ["*", "::"]
      return word.text.split(separator: ",").compactMap { piece in
        HAProxyAddress(Located(String(piece), word.located.span)).map {
          Located(every.contains($0.host) ? ":\($0.port ?? 0)" : $0.text, word.located.span)
        }
      }
    }
  }
}
