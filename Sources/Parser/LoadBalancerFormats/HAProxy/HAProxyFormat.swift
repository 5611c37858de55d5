internal import ClusterModel
package import FormatSupport
internal import Syntax

/// HAProxy configs that route to API servers or to etcd. Unrelated sections are ignored, and a file with only
/// those is not recognized.
package enum HAProxyFormat: Format {
  package static let signature: Signature = .all(
    "server", .words(["backend ", "listen ", "frontend "], ignoringCase: true),
    .test { input in
      // In a paste, a line may have a prefix such as `>` or its number.
      !input.outline.isManifest
        && input.file.unpaddedLines.contains {
          startsSection(input.file.bytes[$0].drop { !$0.isLetter })
        }
    })

  package static func detect(_ input: FormatInput) -> Detection {
    input.mayBeConfiguration && !input.looksLikeScript && hasSection(input.file) ? .possible : .none
  }

  /// Ignores case, to detect `Backend masters`, which HAProxy rejects.
  private static func startsSection(_ line: some Collection<UInt8>) -> Bool {
    guard let first = line.first, "bfl".utf8.contains(first | 0x20) else { return false }
    return ["backend ", "frontend ", "listen "].contains {
      line.lazy.map { $0 | 0x20 }.starts(with: $0.utf8)
    }
  }

  /// Returns whether a line starts a proxy section and does not end like an nginx directive.
  private static func hasSection(_ file: SourceFile) -> Bool {
    file.unpaddedLines.contains { range in
      let line = file.bytes[range].drop(while: \.isBlank)
      return startsSection(line) && !";{,".utf8.contains(line.last { $0 > 0x20 } ?? 0)
    }
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    let config = HAProxyConfig(input.file)
    let main = HAProxyLayers.isFragment(config) ? mainFile(of: input) : nil
    let layers = HAProxyLayers(config, after: main.map { HAProxyConfig($0) })
    let everything = HAProxyPool.all(of: layers)
    let all = everything.filter(frontsAPIServers)
    let etcdProxies = everything.compactMap { pool in
      let backends = pool.servers.compactMap(\.address).map { Located($0.text, $0.span) }
      return EtcdProxy(listenAddresses: pool.binds, backends: backends)
    }
    guard !all.isEmpty else { return .ofEtcdProxies(etcdProxies, format: .haproxy) }
    result.isRecognized = true
    result.problems = config.problems
    let pools = result.limited(all) { $0.name.span }
    result.problems += layers.duplicateProxyHeaders.prefix(SyntaxLimits.problems).map { header in
      InputProblem(
        "\(header.words.prefix(2).map(\.text).joined(separator: " ")) is defined twice, which "
          + "HAProxy rejects",
        header.span)
    }
    let own = pools.flatMap(\.sections) + config.sections.filter(\.isCoreSection)
    let keywordProblems = HAProxyKeywords.problems(of: own.uniqued(by: \.header.span))
    let refused = keywordProblems.filter { !$0.isUnfamiliar }
    result.problems += refused
    // An invalid name that is already reported would be reported again as undefined.
    if result.problems.isEmpty, !layers.isFragment {
      result.problems += routingProblems(
        of: pools, in: config, lacksDefaultsAndGlobal: layers.lacksDefaultsAndGlobal)
    }
    let isVerifying = !config.sections.contains { section in
      section.lines.contains { $0.begins("ssl-server-verify", "none") }
    }
    result.problems += pools.flatMap {
      $0.serverProblems(
        isWhole: !layers.lacksDefaultsAndGlobal, isVerifying: isVerifying,
        besides: refused.compactMap(\.span))
    }
    let fault = all.count == pools.count ? result.problems.firstResult(\.span) : nil
    for pool in pools {
      guard let place = pool.firstSkippedServer else { continue }
      result.problems.report(
        "\(pool.name.value) has more than \(MachineLimit.most) servers; the rest were "
          + "skipped", place)
    }
    result.problems += own.uniqued(by: \.header.span).compactMap(HAProxyRequest.limitProblem)
    let reader = HAProxyReader(input, beside: everything)
    let shared = HAProxySharing(layers, besides: pools).places.sorted()
    var part = reader.part(of: pools, shared)
    part.stated.etcdProxies = etcdProxies
    // The other files of a `conf.d` directory may have more listeners.
    if !layers.isFragment { part.setListenPorts(from: tcpListeners(of: config)) }
    part.includedFiles = [main?.id].compactMap(\.self)
    part.stated.marks += releaseRejections(of: config, input)
    let about = (pools.flatMap(\.sections) + config.sections.filter { $0.keyword == "defaults" })
      .flatMap(\.lines).filter { !["timeout", "log", "balance", "bind"].contains($0.keyword) }
    part.discardSettings(
      refusedAt: refused.compactMap(\.span).filter { place in
        about.contains { $0.span.range.overlaps(place.range) }
      })
    result.template = input.controlFlow
    if result.template == nil { part.markConfigurationRejected(at: fault) }
    result.problems += keywordProblems.filter(\.isUnfamiliar)
    result.parts = [part]
    return result
  }

  /// Returns the addresses on `bind` and `stats socket` lines and in section headers, except Unix sockets.
  private static func tcpListeners(of config: HAProxyConfig) -> [String] {
    let lists = config.sections.flatMap { section -> [ConfigWord] in
      let inLines = section.lines.compactMap { line in
        line.keyword == "bind"
          ? line.arguments.first
          : line.begins("stats", "socket") ? line.arguments.dropFirst().first : nil
      }
      let inHeader = section.header.arguments.dropFirst().prefix(1)
      return inLines + inHeader.filter { $0.text.hasSubstring(":") }
    }
    return lists.flatMap { $0.text.split(separator: ",") }.map(String.init).filter { address in
      !["/", "unix@", "abns@"].contains(where: address.hasPrefix)
    }
  }

  /// Returns the references and combinations of settings that HAProxy rejects or ignores.
  private static func routingProblems(
    of pools: [HAProxyPool], in config: HAProxyConfig, lacksDefaultsAndGlobal: Bool
  ) -> [InputProblem] {
    var problems =
      HAProxyPool.undefinedReferenceProblems(in: config) + pools.compactMap(\.ignoredBindProblem)
    problems += pools.compactMap(\.settings.stepOrderProblem).uniqued(by: \.span)
    for mode in lacksDefaultsAndGlobal
      ? [] : pools.compactMap(\.conflictingMode).uniqued(by: \.span)
    {
      problems.report(
        "HAProxy rejects a `mode http` frontend that routes to a `mode tcp` backend", mode.span)
    }
    return problems
  }

  /// Returns marks for what some releases reject, including a missing final newline,
  /// which HAProxy treats as a truncated file (src/cfgparse.c).
  private static func releaseRejections(of config: HAProxyConfig, _ input: FormatInput)
    -> [TextMark]
  {
    var places = HAProxyKeywords.releaseRejections(in: config.sections)
    let bytes = input.file.bytes
    if input.isFile, input.fileExtension == "cfg", let last = bytes.last, last != 0x0A {
      let place = input.file.located(bytes.count - 1..<bytes.count)
      places.append(("2.3 and later reject a file that does not end with a newline", place))
    }
    var marks: [(kind: TextMark.Kind, place: Located<String>)] = places.map {
      (.ignoredSetting("HAProxy \($0.what)", losesFlags: false), $0.place)
    }
    if let name = HAProxyKeywords.sharedName(in: config.sections) {
      let why = "HAProxy 3.3 and later reject a backend that has the same name as a frontend"
      marks.append((.upgradeBlocker(why), name))
    }
    return marks.map { kind, place in
      TextMark(kind: kind, span: place.span, text: place.value, isInUnitOrManifest: true)
    }
  }

  /// Returns the `haproxy.cfg` next to a fragment's `conf.d` directory, which HAProxy reads first.
  private static func mainFile(of input: FormatInput) -> SourceFile? {
    let directories = input.file.path.split(separator: "/", omittingEmptySubsequences: false)
      .dropLast()
    guard directories.last?.hasSuffix(".d") == true else { return nil }
    return input.companion((directories.dropLast() + ["haproxy.cfg"]).joined(separator: "/"))
  }

  private static func frontsAPIServers(_ pool: HAProxyPool) -> Bool {
    let targets = pool.servers.map { $0.address?.port }
    let templates = pool.templates.map { line in
      line.words.dropFirst(3).first.flatMap { HAProxyAddress($0)?.port }
    }
    guard !(targets + templates).isEmpty else { return false }
    return APIPorts.isAPIServerPool(
      targets: targets + templates,
      binds: pool.binds.compactMap { HAProxyAddress($0)?.port }, names: pool.names)
  }
}

/// Converts pools into load balancer facts.
struct HAProxyReader {
  private let facts: FactReader
  /// The ports that the config routes to, keyed by host.
  private var ports: [String: Set<Int>] = [:]

  init(_ input: FormatInput, beside pools: [HAProxyPool]) {
    for address in pools.flatMap(\.servers).compactMap(\.address) {
      if let port = address.port { ports[address.host, default: []].insert(port) }
    }
    facts = FactReader(input, isRunnable: true)
  }

  func part(of pools: [HAProxyPool], _ shared: [Span]) -> ClusterFragment {
    let anchor = pools[0].section.header.span
    var part = ClusterFragment(format: .haproxy, anchor: anchor, isWhole: false)
    part.balancers = LoadBalancerFact.ofOneFile(pools.map { (balancer(of: $0), $0.name.value) })
    for index in part.balancers.indices { part.balancers[index].sharedSettingRanges = shared }
    facts.moveMarksAndMissingFacts(to: &part)
    return part
  }

  private func balancer(of pool: HAProxyPool) -> LoadBalancerFact {
    var fact = LoadBalancerFact(name: "", span: pool.name.span)
    fact.listenAddresses = pool.binds
    fact.kind = fact.isNodeLocal ? .nodeLocal : .haproxy
    fact.mayHaveMoreBackends = !pool.templates.isEmpty || pool.firstSkippedServer != nil
    fact.endsTLS = pool.endsTLS
    fact.mismatch = pool.connectionFault
    fact.routeFault = pool.routeFault
    fact.idleTimeout = pool.idleTimeout
    var backends: [BackendFact] = []
    for server in pool.servers {
      guard let address = readAddress(of: server) else {
        fact.mayHaveMoreBackends = true
        continue
      }
      var backend = BackendFact(
        text: Located(address.text, address.span), entry: server.line.span)
      backend.label = server.label
      backend.isBackup = server.options.isBackup
      backend.isDisabled = !server.options.receivesConnections || pool.isPoolDisabled
      backend.check = pool.settings.healthCheck(of: server)
      backend.access = APIPorts.access(
        ports: ports[address.host] ?? [], names: pool.names + [server.label.value])
      backends.append(backend)
    }
    if backends.isEmpty { fact.check = sharedCheckOfTemplatedServers(in: pool) }
    if let step = pool.settings.ignoredStep {
      let why = "HAProxy ignores this line without `option httpchk`"
      facts.mark(Located("", step), .ignoredSetting(why, losesFlags: false))
    }
    let entries = pool.servers.map(\.line.span)
    if let first = entries.first, let last = entries.last {
      fact.backends = Located(backends, first.union(last))
    }
    return fact
  }

  /// Returns the health check that all servers of a template share, although their addresses are unknown.
  private func sharedCheckOfTemplatedServers(in pool: HAProxyPool) -> HealthCheck? {
    func isUnknown(_ text: String) -> Bool { text.hasSubstring(PlaceholderWords.unknown) }
    let options = pool.servers.map {
      $0.line.words.dropFirst(3).map(\.text).filter { $0 != "backup" }
    }
    // A loop over an unknown list leaves one server, whose name is unknown.
    guard let first = pool.servers.first, options.count > 1 || isUnknown(first.label.value) else {
      return nil
    }

    let isTemplated = first.line.words.contains { isUnknown($0.text) }
    let shareKnownOptions =
      options.allSatisfy { $0 == options[0] } && !options[0].contains(where: isUnknown)
    guard isTemplated, shareKnownOptions else { return nil }

    var check = pool.settings.healthCheck(of: first)
    check.span = first.line.words[0].span
    if case .stated(.none, _) = check.kind { check.kind = .stated(.none, check.span) }
    return check
  }

  /// Returns the server's address. If a placeholder hides it, records a missing fact instead.
  private func readAddress(of server: HAProxyServer) -> HAProxyAddress? {
    guard let address = server.address else { return nil }
    guard facts.isUnknown(Located(address.text, address.span)) else { return address }

    facts.addMissingFact(
      "backends", "the address of server \(server.label.value) is an unresolved placeholder",
      address.span)
    return nil
  }
}

/// Finds the settings that also affect sections unrelated to the API: those in `defaults`, and in
/// frontends that also route to other backends.
struct HAProxySharing {
  private(set) var places: Set<Span> = []

  /// Collects the shared settings. `pools` are the pools that serve the API.
  init(_ layers: HAProxyLayers, besides pools: [HAProxyPool]) {
    places.formUnion(layers.mainFileDefaults)
    let own = Set(pools.flatMap(\.sections).map(\.header.span))
    let targets = Set(pools.map(\.section.name))
    for (section, base) in layers.sections {
      let settings = base.reading(section)
      let acceptsClients = section.keyword != "backend"
      let sent = acceptsClients ? HAProxyPool.targets(of: section, settings) : []
      let isOwn = own.contains(section.header.span) && targets.isSuperset(of: sent)
      if !isOwn { add(section, settings, sends: !sent.isEmpty) }
    }
  }

  private mutating func add(
    _ section: HAProxyConfig.Section, _ settings: HAProxySettings, sends: Bool
  ) {
    if let mode = settings.mode { places.insert(mode.span) }
    let hasServers = section.lines.contains { $0.keyword.hasPrefix("server") }
    // Timeouts and health checks do not matter for a stats page.
    guard hasServers || sends else { return }
    places.formUnion(settings.timeouts.values.map(\.span))
    guard hasServers else { return }
    places.formUnion(settings.rules.map(\.span))
    if let line = settings.checkLine { places.insert(line) }
    places.formUnion(settings.serverOptions.values.values.map(\.span))
  }
}
