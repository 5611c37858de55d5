package import ClusterModel
internal import ComponentFormats
internal import FormatSupport
package import Syntax

/// Reads the settings of one k3s or RKE2 server.
package struct K3sReader {
  private let file: SourceFile
  /// The sources of the settings: the config file, its drop-ins and the command line.
  private let layers: K3sLayers
  private let keys: Set<String>
  /// The span of the command that starts the server, or `nil` if there is only a config file.
  private let serverCommand: Span?
  private let isKnownRKE2: Bool
  /// Whether the server may have settings that are not in the input, such as a `server` to join.
  private let mayHaveUnseenSettings: Bool
  /// One reader per file, because spans in a drop-in refer to that file.
  private var readers: [FileID: FactReader] = [:]

  package init(
    file: SourceFile, layers: K3sLayers, server: Span? = nil, isRKE2: Bool = false,
    mayJoin: Bool = false
  ) {
    self.file = file
    mayHaveUnseenSettings = mayJoin
    serverCommand = server
    isKnownRKE2 = isRKE2
    self.layers = layers
    keys = layers.keys
    for file in [file] + layers.layers.map(\.file) where readers[file.id] == nil {
      readers[file.id] = FactReader(FormatInput(parsing: file), isRunnable: true)
    }
  }

  /// The problems in this file. A drop-in reports its own when it is read separately.
  var problems: [InputProblem] { readers[file.id]?.problems ?? [] }

  /// Returns the fragment that describes this machine's part of the cluster, or `nil` for an empty
  /// config or an ordinary agent.
  package mutating func part() -> ClusterFragment? {
    guard isServer, let anchor = serverCommand ?? firstKeySpan else { return agentPart() }

    var part = ClusterFragment(format: .k3s, anchor: anchor, isWhole: false)
    let node = readNode(into: &part)
    part.includedFiles = layers.fileIDs.filter { $0 != file.id }
    // Kubelets reach every server through a built-in load balancer (k3s pkg/agent/loadbalancer).
    part.stated.kubeletPath = Located(.everyServer, anchor)
    part.stated.joined = joinedServer()
    part.stated.management = tool.map { Management($0, evidence: .config) }
    part.stated.ownSetup = machineSetup

    readToken(into: &part)
    readDatastore(into: &part)
    readComponentArguments(into: &part)
    part.stated.flagSections = layers.flagSections(of: tool == .rke2 ? .rke2 : .k3s)
    validateDisableEtcd()
    removeDisabledComponents(of: node, from: &part)
    addAPIAddresses(to: &part)
    part.stated.maintenance.serverBackups = [layers.backup(at: anchor)].compactMap(\.self)

    // Pass on the text that was marked as suspect and the unresolved values, for rules to report.
    for id in layers.fileIDs { readers[id]?.moveMarksAndMissingFacts(to: &part) }
    return part
  }

  /// Whether the settings are a server's rather than an agent's.
  private var isServer: Bool {
    if hasServerCommand || !keys.isDisjoint(with: K3sKeys.server) { return true }
    // A `server` to join, without any server-only key, is typical of an agent.
    if keys.contains("server") { return false }

    // If the keys are inconclusive, a file name such as `k3s_agent.yml` decides.
    let name = PathName.base(file.path).inLowercase
    return !["agent", "worker"].contains(where: name.hasSubstring)
  }

  private var hasServerCommand: Bool { serverCommand != nil }
  private var mayJoinServer: Bool { layers.has("server") || mayHaveUnseenSettings }
  private var isDocumentation: Bool { PathName.isPage(file.path) }

  private var firstKeySpan: Span? {
    let layer = layers.layers.first { $0.file.id == file.id } ?? layers.layers.first
    return layer?.document.entries.firstResult { $0.key.span }
  }

  /// Returns a fragment only for an agent that turns off its built-in load balancer, and so
  /// depends on a single server.
  private func agentPart() -> ClusterFragment? {
    guard layers.isOn("disable-apiserver-lb") == true else { return nil }
    return resolvedValue(of: "server").map { .kubeletFragment(asking: $0, .k3s) }
  }

  /// Identifies the fragment's machine by its name or address, and returns the machine's node.
  private func readNode(into part: inout ClusterFragment) -> NodeFact {
    let name = resolvedValue(of: "node-name")
    let addresses = ownAddressKeys.compactMap { resolvedValue(of: $0) }
    // A dual-stack value has one address per family. Use the first.
    part.machineHint = name ?? addresses.first?.map { text in String(text.prefix { $0 != "," }) }

    // A node without a name is the fragment's own machine, which is named when fragments are merged.
    var node = NodeFact(name: "", span: part.anchor)
    node.address = addresses.first
    node.otherAddresses = Array(addresses.dropFirst())
    node.domains = layers.entries("node-label").flatMap { HostEntry.domains($0.value) }

    // A lone name or address is already in `machineHint`, so list the node only if there is more.
    let hasNameAndAddress = name != nil && !addresses.isEmpty
    if hasNameAndAddress || addresses.count > 1 || !node.domains.isEmpty { part.nodes = [node] }
    return node
  }

  /// Reads the flags that keys such as `kube-apiserver-arg` pass to the components.
  private func readComponentArguments(into part: inout ClusterFragment) {
    for (key, component) in K3sKeys.arguments {
      for entry in layers.entries(key) {
        guard let facts = readers[entry.file.id] else { continue }
        part.add(assignments: (entry.key, entry.value), key, of: component, facts)
      }
    }

    for entry in layers.entries("kubelet-arg") {
      readers[entry.file.id]?.markKubelet(flags: entry.value)
    }
  }

  /// Reports `disable-etcd` unless the server can use the embedded etcd of a server that it joins.
  private func validateDisableEtcd() {
    guard let entry = layers.entry("disable-etcd"), layers.isOn("disable-etcd") == true else {
      return
    }
    let canUseJoinedEtcd = mayJoinServer && !layers.has("datastore-endpoint")
    if canUseJoinedEtcd { return }

    let reason =
      layers.has("server") ? "together with `datastore-endpoint`" : "without a `server` to join"
    readers[entry.file.id]?.report("k3s/RKE2 rejects `disable-etcd` \(reason)", entry.key.valueSpan)
  }

  /// The keys whose values are this machine's own addresses, the preferred one first.
  private var ownAddressKeys: [String] {
    (layers.advertisesSharedAddress ? [] : ["advertise-address"]) + ["node-ip", "node-external-ip"]
  }

  /// Records the address that the API server advertises and the hosts in its certificate.
  private func addAPIAddresses(to part: inout ClusterFragment) {
    guard part.flagSets.contains(where: { $0.component == .apiServer }) else { return }
    // Documentation may show only part of a config, and k3sup adds the host that it connects to.
    let isComplete =
      !mayHaveUnseenSettings && !isDocumentation && !ByteSearch.contains("k3sup", in: file.bytes)
    part.stated.servingNames = [
      layers.servingNames(isRKE2: isRKE2, isComplete: isComplete, at: part.anchor)
    ]

    guard let address = layers.entry("advertise-address")?.value.located,
      IPAddress.parse(address.value) != nil
    else { return }
    let flag = Flag("advertise-address", .text(address.value), at: address.span)
    // Insert the flag first, so that `kube-apiserver-arg` overrides it.
    part.flagSets.insert(
      FlagSet(
        component: .apiServer, flags: [flag], style: .derived, anchor: part.anchor, format: .k3s),
      at: 0)
  }

  /// Returns a setting, or `nil` if it is absent or a placeholder, which is recorded as a missing fact.
  private func resolvedValue(of key: String) -> Located<String>? {
    guard let entry = layers.entry(key) else { return nil }
    // If the value is a list, use the first item.
    let node = entry.value.kind == .sequence ? entry.value.item(0) : entry.value
    return readers[entry.file.id]?.fact(node, key)
  }

  /// Returns the server to join, unless it is a shared address listed in `tls-san`.
  private func joinedServer() -> Located<String>? {
    guard let server = resolvedValue(of: "server"), let host = EndpointURL.parse(server.value)?.host
    else {
      return nil
    }
    let shared = layers.entries("tls-san").flatMap(\.value.texts)
    return shared.contains { $0.value.hasSubstring(host) } ? nil : server
  }

  /// Returns how the server bootstraps or joins, located at the deciding key if there is one.
  private func startMode(fallbackSpan: Span) -> Located<ServerStart>? {
    guard layers.has("server") else { return startModeWithoutJoinURL(fallbackSpan: fallbackSpan) }
    guard let writtenURL = resolvedValue(of: "server") else { return nil }

    let rules = K3sJoinURLRules(
      isK3s: isK3sByPathOrCommand, isRKE2: isRKE2, isFromCommand: hasServerCommand)
    let completeURL = rules.completingSchemeAndPort(of: writtenURL.value)
    if let host = EndpointURL.parse(completeURL)?.host, isOwnHost(host) {
      // A server cannot join itself, and there is no right URL to suggest.
      return Located(.joinAddressUnreachable(right: nil), writtenURL.span)
    }

    // A URL whose scheme or port needed a correction does not work as written.
    let rightURL = rules.correctingPort(of: completeURL)
    guard writtenURL.value == rightURL else {
      return Located(.joinAddressUnreachable(right: rightURL), writtenURL.span)
    }
    return Located(.joins(port: EndpointURL.parse(rightURL)?.port), writtenURL.span)
  }

  /// Returns how a server starts without a `server` key, or `nil` if the key may be set elsewhere.
  private func startModeWithoutJoinURL(fallbackSpan: Span) -> Located<ServerStart>? {
    if let bootstrapKey, let entry = layers.entry(bootstrapKey) {
      return Located(.startsNewCluster, entry.key.span)
    }

    // Documentation may show only part of a config.
    let mayBeExcerpt = !hasServerCommand && isDocumentation
    if mayHaveUnseenSettings || mayBeExcerpt { return nil }

    // RKE2 runs etcd by default, but k3s needs `cluster-init`.
    if isRKE2 { return Located(.startsNewCluster, fallbackSpan) }

    // A config that does not identify k3s may still be RKE2's, and then lacks nothing.
    let isK3sAssumed = !isK3sByPathOrCommand && !layers.hasK3sOnlySetting
    return Located(.lacks("cluster-init", isInferred: isK3sAssumed), fallbackSpan)
  }

  /// The enabled key that starts embedded etcd. `disable-apiserver` makes a dedicated etcd node.
  private var bootstrapKey: String? {
    ["cluster-init", "disable-apiserver"].first { layers.isOn($0) == true }
  }

  private var isK3sByPathOrCommand: Bool {
    file.path.hasSubstring("k3s") || (hasServerCommand && !isKnownRKE2)
  }

  private func isOwnHost(_ host: String) -> Bool {
    (ownAddressKeys + ["node-name"]).contains { resolvedValue(of: $0)?.value == host }
  }

  /// The program that reads the config; `nil` if the config fits both k3s and RKE2.
  private var tool: ManagingTool? {
    if isRKE2 { return .rke2 }

    let isK3s =
      isK3sByPathOrCommand || layers.hasK3sOnlySetting || layers.has("cluster-init")
      || layers.entry("server")?.value.text.hasSuffix(":6443") == true
    return isK3s ? .k3s : nil
  }

  /// The data directory and flags that a suggested `--cluster-reset` command has to repeat.
  private var machineSetup: MachineSetup {
    func value(_ key: String) -> String? {
      layers.entry(key)?.value.located.flatMap { Placeholder.isUnknown($0.value) ? nil : $0.value }
    }

    // A reset reads the config file by itself, so only command-line flags need repeating.
    let keys =
      hasServerCommand
      ? ["node-name", "node-ip", "advertise-address", "flannel-iface", "token-file"] : []
    return MachineSetup(
      dataDirectory: value("data-dir"),
      flags: keys.compactMap { key in value(key).map { "--\(key)=\($0)" } })
  }

  /// Whether anything suggests RKE2, such as its registration port or a key that k3s lacks.
  private var isRKE2: Bool {
    let server = layers.entry("server")?.value.text ?? ""
    return isKnownRKE2 || file.path.hasSubstring("rke2") || server.hasSuffix(":9345")
      || !keys.isDisjoint(with: K3sKeys.rke2)
  }

  /// Records the join token, which must be the same on all servers.
  private func readToken(into part: inout ClusterFragment) {
    guard let token = layers.entry("token")?.value.located, !Placeholder.isUnknown(token.value)
    else { return }
    // A full token has the CA hash before the secret: K10…::server:secret.
    part.stated.mustMatchSettings["token"] = token.map {
      String($0.split(separator: ":").last ?? "")
    }
  }

  /// Reads whether the server uses an external datastore, embedded etcd or SQLite.
  private mutating func readDatastore(into part: inout ClusterFragment) {
    let hasEndpoint = layers.has("datastore-endpoint")
    let usesEmbeddedEtcd = !hasEndpoint && (isRKE2 || mayJoinServer || bootstrapKey != nil)
    if !usesEmbeddedEtcd, let servers = etcdServersArgument {
      part.topology = Located(.external, servers)
      part.etcdAnchor = servers
      part.flagSets = K3sDefaults.elsewhere(at: servers, "k3s sets additional flags", isTold: false)
      return
    }
    if hasEndpoint { return readEndpoint(into: &part) }

    part.stated.start = startMode(fallbackSpan: part.anchor)
    let settings = K3sCriticalValues(
      layers: layers, isRKE2: isRKE2, isComplete: !mayHaveUnseenSettings, anchor: part.anchor)
    part.stated.mustMatchSettings.merge(settings.values) { existing, _ in existing }

    let span = layers.entry("cluster-init")?.key.span ?? part.anchor
    guard usesEmbeddedEtcd else { return addSQLite(to: &part, at: span) }

    part.topology = Located(.stacked, span)
    part.etcdAnchor = span
    part.memberList = .onEachNode
    part.flagSets = K3sDefaults.embedded(at: span, startsNewCluster: !mayJoinServer)
    markDoubtfulSettings(of: settings, in: &part)
  }

  /// The location of `etcd-servers` in `kube-apiserver-arg`, which makes the API server bypass the datastore.
  private var etcdServersArgument: Span? {
    layers.entries("kube-apiserver-arg").flatMap(\.value.oneOrMore)
      .first { $0.value.drop { $0 == "-" }.hasPrefix("etcd-servers=") }?.span
  }

  /// Marks the settings that may keep this server from working with the others, for a rule to report.
  private func markDoubtfulSettings(of settings: K3sCriticalValues, in part: inout ClusterFragment)
  {
    // Documentation may show only part of a config.
    guard !isDocumentation else { return }
    part.stated.marks += settings.doubtfulSettings.map { setting, span in
      TextMark(kind: .serverSetting(setting), span: span, text: "", isInUnitOrManifest: true)
    }
  }

  /// A single k3s server uses SQLite (k3s pkg/cluster/storage.go).
  private mutating func addSQLite(to part: inout ClusterFragment, at span: Span) {
    part.flagSets = K3sDefaults.sqlite(at: span)
    part.endpointPolicy = Located(.local, span)

    var doubt = MissingFact(
      about: "cluster", topic: .datastore,
      message: "the datastore is SQLite if this is a k3s server that no other server joins",
      span: span)
    doubt.appliesOnlyToSingleNode = true
    part.missingFacts.append(doubt)
  }

  /// Reads `datastore-endpoint`, which is a list of etcd URLs or a database.
  private mutating func readEndpoint(into part: inout ClusterFragment) {
    guard let text = resolvedValue(of: "datastore-endpoint") else {
      part.flagSets = K3sDefaults.elsewhere(
        at: part.anchor, "the datastore endpoint is unknown")
      return
    }
    if text.value.hasPrefix("http://") || text.value.hasPrefix("https://") {
      part.topology = Located(.external, text.span)
      part.etcdAnchor = text.span
      part.flagSets = K3sDefaults.elsewhere(
        at: text.span, "k3s derives the etcd flags from its datastore settings",
        endpoints: text.value)
      return
    }

    validateMySQLAddress(in: text)
    let scheme = text.value.split(separator: ":").first.map(String.init) ?? text.value
    let name = text.value.hasSubstring("://") ? scheme : "a database"
    part.flagSets = K3sDefaults.elsewhere(at: text.span, "the datastore is \(name), not etcd")
    part.stated.otherDatastore = Located(name, text.span)
    addMissingFact("the datastore is \(name); its fault tolerance is unknown", text.span)
  }

  /// Reports `mysql://user@db:3306/k3s`, which must be `mysql://user@tcp(db:3306)/k3s`.
  private func validateMySQLAddress(in endpoint: Located<String>) {
    guard endpoint.value.hasPrefix("mysql://") else { return }
    let address = endpoint.value.split(separator: "@").last?.prefix { $0 != "/" } ?? ""
    guard address.hasSubstring(":"), !address.hasSubstring("(") else { return }
    readers[file.id]?.report(
      "k3s will not start: the MySQL driver requires the address as `tcp(\(address.prefix(60)))`",
      endpoint.span)
  }

  private mutating func addMissingFact(_ message: String, _ span: Span) {
    readers[file.id]?.addMissingFact(.datastore, message, span)
  }

  /// Removes disabled components, for dedicated etcd nodes and for servers without etcd.
  private func removeDisabledComponents(of node: NodeFact, from part: inout ClusterFragment) {
    let switches: [(String, Component)] = [
      ("disable-etcd", .etcd), ("disable-apiserver", .apiServer),
      ("disable-controller-manager", .controllerManager), ("disable-scheduler", .scheduler),
    ]
    var node = node
    for (key, component) in switches where layers.isOn(key) == true {
      part.flagSets.removeAll { $0.component == component }
      node.components.remove(component)
    }
    guard node.components != Component.all else { return }

    // If etcd and the API server are on separate nodes, one node does not show the topology.
    let runsEtcd = node.components.contains(.etcd)
    if node.runsOnlyEtcd || !runsEtcd { part.topology = nil }

    let clusterHasEmbeddedEtcd = part.memberList == .onEachNode
    if clusterHasEmbeddedEtcd, !runsEtcd {
      // The API server reaches all members through a local proxy (k3s pkg/etcd/etcdproxy.go).
      node.endpointPolicy = Located(.all, node.span)
      part.flagSets = part.flagSets.map { set in
        let isAPIServerDefaults = set.component == .apiServer && set.style == .derived
        return isAPIServerDefaults ? K3sDefaults.apiServerWithoutLocalEtcd(at: node.span) : set
      }
    }
    part.nodes = [node]
  }
}
