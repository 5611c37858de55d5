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
  /// The fault that keeps every client from reaching the servers.
  private(set) var connectionFault: Located<ConnectionFault>?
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
  /// disabled. `layers` pairs each section with the `defaults` that it inherits.
  static func all(of layers: HAProxyLayers) -> [HAProxyPool] {
    let enabled = pools(of: layers, includingDisabled: false)
    guard enabled.isEmpty else { return enabled }

    var disabled = pools(of: layers, includingDisabled: true)
    for index in disabled.indices { disabled[index].isPoolDisabled = true }
    return disabled
  }

  private static func pools(of layers: HAProxyLayers, includingDisabled: Bool) -> [HAProxyPool] {
    let routes = Routes(layers, includingDisabled: includingDisabled)

    return layers.sections.compactMap { section, defaults in
      guard isPool(section), !routes.isUnused(section) else { return nil }

      var pool = HAProxyPool(section, defaults: defaults, frontends: routes.frontends(of: section))
      guard includingDisabled || !pool.settings.isDisabled else { return nil }

      // An unreachable pool takes precedence over a fault in the pool's own settings.
      pool.connectionFault =
        pool.reachabilityFault(routes: routes, layers: layers) ?? pool.connectionFault
      return pool
    }
  }

  /// Returns true for a `backend` or `listen` section, and for a `frontend` with `server` lines,
  /// which is invalid but was meant as a pool.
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
    let mayBeExcerpt = layers.lacksDefaultsAndGlobal
    guard binds.isEmpty, !mayBeExcerpt else { return nil }
    let frontend = routes.frontends(of: section).first?.section ?? section
    return Located(.hasNoListener, frontend.header.span)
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
      for (section, defaults) in layers.sections where section.keyword != "backend" {
        var listener = Listener(section: section, settings: defaults.reading(section))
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

      let listeners = layers.sections.lazy.map { section, defaults in
        Listener(section: section, settings: defaults.reading(section))
      }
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
      guard isTCP, sslOption == nil else { return [:] }

      let routing = HAProxyRouting(
        section, defaultsHaveTCPRequestRules: layers.defaultsHaveTCPRequestRules)
      var faults = routing.faults
      // The default backend is reachable even if no condition matches.
      if let name = settings.defaultBackend { faults[name] = nil }
      return faults
    }

    /// Whether this is an API frontend that has no backend and serves no responses itself.
    var hasNoRoute: Bool {
      let respondingKeywords = [
        "server", "stats", "http-request", "redirect", "monitor-uri", "use-fcgi-app",
      ]
      let ports = HAProxyPool.binds(of: section).compactMap { HAProxyAddress($0)?.port }
      return section.keyword == "frontend" && !settings.isDisabled
        && HAProxyPool.targets(of: section, settings).isEmpty
        && !section.lines.contains { respondingKeywords.contains($0.keyword) }
        && APIPorts.isAPIServerPool(targets: [], binds: ports, names: [section.name])
    }

    /// The `ssl` option on one of its `bind` lines, if any.
    var sslOption: Located<String>? {
      section.lines.filter { $0.keyword == "bind" }
        .compactMap { $0.arguments.dropFirst().first { $0.text == "ssl" } }.first?.located
    }
  }

  private init(
    _ section: HAProxyConfig.Section, defaults: HAProxySettings, frontends: [Listener]
  ) {
    self.section = section
    settings = defaults.reading(section)
    (servers, firstSkippedServer) = Self.servers(of: section, defaults.serverOptions)
    templates = section.lines.filter { $0.keyword == "server-template" }
    names = [section.name] + frontends.map(\.section.name)
    sections = [section] + frontends.map(\.section)

    // A `listen` section is its own frontend.
    let isListener = section.keyword != "backend"
    let listeners = (isListener ? [Listener(section: section, settings: settings)] : []) + frontends
    binds = listeners.flatMap { Self.binds(of: $0.section) }
    acceptsTLS = listeners.contains { $0.sslOption != nil }
    idleTimeout = Self.idleTimeout(of: settings, behind: listeners)

    let isTCP = settings.mode == nil || settings.mode?.text == "tcp"
    let httpMode = settings.mode?.text == "http" ? settings.mode?.located : nil
    modes = [settings.mode].compactMap(\.self) + listeners.compactMap(\.settings.mode)
    conflictingMode =
      isTCP ? frontends.compactMap(\.settings.mode).first { $0.text == "http" } : nil
    endsTLS = httpMode ?? listeners.firstResult(\.sslOption)

    connectionFault = protocolMismatch(with: listeners, httpMode: httpMode)
    // Routing conditions are evaluated only for working TLS passthrough.
    if connectionFault == nil, httpMode == nil { recordRouteFault(of: listeners) }
  }

  /// Records a fault if no listener has a working route to the pool.
  private mutating func recordRouteFault(of listeners: [Listener]) {
    let faults = listeners.compactMap { $0.faults[section.name] }
    guard faults.count == listeners.count else { return }

    // An uncertain fault takes precedence, because its route may still work.
    routeFault = faults.first { !$0.value.isCertain } ?? faults.first
    if let routeFault, routeFault.value.isCertain {
      connectionFault = Located(.neverRouted, routeFault.span)
    }
  }

  /// Returns the TLS or PROXY protocol mismatch, if it affects all listeners and all servers.
  private func protocolMismatch(with listeners: [Listener], httpMode: Located<String>?) -> Located<
    ConnectionFault
  >? {
    // `send-proxy` announces the client in a PROXY header, which API servers reject.
    let sendProxyOptions = servers.compactMap(\.options.proxyProtocolOption)
    if let option = sendProxyOptions.first, sendProxyOptions.count == servers.count {
      return Located(.announces, option.span)
    }

    // Clients on port 80 are not expected to use TLS.
    let ports = Set(binds.map { HAProxyAddress($0)?.port })
    if httpMode != nil, ports == [80], servers.allSatisfy(\.options.isTLS) { return nil }

    return tlsMismatch(with: listeners, httpMode: httpMode) ?? Self.acceptProxyFault(of: listeners)
  }

  /// Returns the fault if the mode and the `ssl` options conflict, such as `ssl` only on `bind` lines.
  private func tlsMismatch(with listeners: [Listener], httpMode: Located<String>?) -> Located<
    ConnectionFault
  >? {
    guard !listeners.isEmpty, let firstServer = servers.first else { return nil }

    // With mixed settings, some connections may work.
    let bindSSLOptions = listeners.compactMap(\.sslOption)
    let sendsTLS = firstServer.options.isTLS
    let listenersAgree = bindSSLOptions.isEmpty || bindSSLOptions.count == listeners.count
    let serversAgree = servers.allSatisfy { $0.options.isTLS == sendsTLS }
    guard listenersAgree, serversAgree else { return nil }

    let readsHTTP = httpMode != nil
    guard let fault = ConnectionFault(reads: readsHTTP, accepts: acceptsTLS, sends: sendsTLS) else {
      return nil
    }

    let serverSSLOption = servers.firstResult { server in
      server.line.words.last { $0.text == "ssl" }
    }
    let cause = httpMode?.span ?? bindSSLOptions.first?.span ?? serverSSLOption?.span
    return Located(fault, cause ?? firstServer.line.span)
  }

  /// Returns the fault if every `bind` line requires a PROXY header, which clients do not send.
  private static func acceptProxyFault(of listeners: [Listener]) -> Located<ConnectionFault>? {
    let bindLines = listeners.flatMap(\.section.lines).filter { $0.keyword == "bind" }
    let options = bindLines.compactMap { line in line.arguments.first { $0.text == "accept-proxy" }
    }
    guard let option = options.first, options.count == bindLines.count else { return nil }
    return Located(.awaitsHeader, option.span)
  }

  private static func idleTimeout(of settings: HAProxySettings, behind listeners: [Listener])
    -> Fact<Int64>?
  {
    // In TCP mode, `timeout tunnel` supersedes the other timeouts (configuration manual 4.2).
    if settings.mode?.text != "http", let tunnel = settings.timeout("tunnel") { return tunnel }

    let clientTimeouts = listeners.map { $0.settings.timeout("client") }
    return shortestTimeout(clientTimeouts + [settings.timeout("server")])
  }

  /// Returns the shortest timeout, or `nil` if any is unset.
  private static func shortestTimeout(_ times: [Fact<Int64>?]) -> Fact<Int64>? {
    let known = times.compactMap(\.self)
    guard known.count == times.count else { return nil }
    return known.min { ($0.value ?? .max) < ($1.value ?? .max) }
  }

  /// Returns a section's servers. A `default-server` line applies only to the servers below it.
  private static func servers(
    of section: HAProxyConfig.Section, _ defaults: HAProxyServerOptions
  ) -> (servers: [HAProxyServer], firstSkippedServer: Span?) {
    var options = defaults
    var servers: [HAProxyServer] = []
    for line in section.lines {
      if line.keyword == "default-server" { options.read(line.arguments) }
      // A misspelled `server` is reported elsewhere. Count it, because the fix will restore it.
      let isServerLine =
        line.keyword == "server"
        || (line.keyword.hasPrefix("s") && Spelling.distance(line.keyword, "server") == 1)
      guard isServerLine else { continue }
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
    let bindArguments = section.lines.filter { $0.keyword == "bind" }.map(\.arguments)
    // The address follows the name: `listen api 0.0.0.0:6443`.
    let headerAddress = section.header.arguments.dropFirst().prefix(1).filter {
      $0.text.hasSubstring(":")
    }
    return bindArguments.flatMap(listenAddresses) + listenAddresses(in: headerAddress[...])
  }

  /// Returns the addresses in `bind` arguments such as `*:6443,10.0.0.1:443 ssl`. A wildcard host is
  /// omitted, as in `:6443`.
  private static func listenAddresses(in arguments: ArraySlice<ConfigWord>) -> [Located<String>] {
    guard let addressList = arguments.first else { return [] }

    // Without `v6only`, `::` includes all IPv4 addresses.
    let wildcards = arguments.contains { $0.text == "v6only" } ? ["*"] : ["*", "::"]
    let span = addressList.located.span
    return addressList.text.split(separator: ",").compactMap { text in
      guard let address = HAProxyAddress(Located(String(text), span)) else { return nil }
      let isWildcard = wildcards.contains(address.host)
      return Located(isWildcard ? ":\(address.port ?? 0)" : address.text, span)
    }
  }
}
