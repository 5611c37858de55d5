package import ClusterModel
internal import ComponentFormats
package import FormatSupport
package import Syntax

/// The k3s or RKE2 config file of one machine, with its drop-ins.
package enum K3sFormat: Format {
  /// The note for a file that may not belong to a server.
  package static let agentNote =
    "skipped because this k3s or RKE2 config may belong to an agent; to confirm, add "
    + "`kubectl get nodes` output"

  package static let signature: Signature = .any(
    .words(K3sKeys.identifyingKeys), "etc/rancher/", .test(isInPlace),
    .all(
      .key("token"),
      .any(.key("server"), .words(K3sKeys.server), .test { $0.file.name == "config.yaml" })),
    .test { $0.file.path.hasSubstring("/config.yaml.d/") })

  package static func detect(_ input: FormatInput) -> Detection {
    let keys = input.outline.documents.first?.keys ?? []
    guard let document = input.outline.documents.first, document.apiVersion.isEmpty,
      document.kind.isEmpty, !input.file.bytes.starts(with: "#!".utf8)
    else { return .none }
    let isOurs = keys.contains { K3sKeys.identifyingKeys.contains(K3sKeys.bare($0)) }
    if isOurs || isInPlace(input) { return .certain }
    let hasToken = keys.contains("token") || input.file.path.hasSubstring("/config.yaml.d/")
    // Keys with underscores could belong to any tool, so accept them only in `config.yaml`.
    let isNamed = PathName.base(input.file.path) == "config.yaml"
    let isServer = keys.contains { key in
      let key = isNamed ? key.replacing("_", with: "-") : key
      return key == "server" || K3sKeys.server.contains(K3sKeys.bare(key))
    }
    return hasToken && isServer ? .possible : .none
  }

  /// Returns whether the file is at the path that the server reads.
  private static func isInPlace(_ input: FormatInput) -> Bool {
    ["rke2", "k3s"].contains { input.file.path.hasSuffix("etc/rancher/\($0)/config.yaml") }
  }

  /// The words in a file name that suggest a config shared by all joining servers.
  private static let sharedConfigWords: Set<Substring> = [
    "other", "others", "additional", "further", "subsequent", "remaining", "rest",
  ]

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    let roots = input.documents.documents.map(\.root)
    guard let first = roots.first, first.kind == .mapping else {
      result.addSyntaxProblems(of: input, detect: detect(input), documents: [])
      return result
    }
    // The server reads only the first document. At other paths, each may be for a different
    // machine.
    let others = isInPlace(input) ? [] : roots.dropFirst().filter(K3sKeys.areKnown)
    for document in [first] + others { result.merge(read(document, of: input)) }
    result.addSyntaxProblems(
      of: input, detect: detect(input), documents: ([first] + others).map(\.span))
    return result
  }

  /// Reads one machine's config.
  private static func read(_ document: DataNode, of input: FormatInput) -> ReadResult {
    var result = ReadResult()
    result.isRecognized = true
    var reader = K3sReader(file: input.file, layers: K3sLayers.layers(of: document, in: input))
    if var part = reader.part() {
      // A file such as `others.yaml`, or an Ansible template, covers an unknown number of servers.
      let name = PathName.stem(input.file.path)
      let isTemplate = input.directory.hasSubstring("templates/") && input.contains("{{")
      if document["server"] != nil, part.machineHint == nil,
        isTemplate
          || name.split(whereSeparator: { !$0.isLetter }).contains(
            where: sharedConfigWords.contains)
      {
        part.stated.isPartialView = true
      }
      result.parts = [part]
    } else {
      result.notes = [agentNote]
    }
    result.problems = reader.problems + K3sKeys.problems(in: document)
    return result
  }
}

/// Reads the settings of one k3s or RKE2 server.
package struct K3sReader {
  private let file: SourceFile
  private let layers: K3sLayers
  private let keys: Set<String>
  /// The span of the command that starts the server, or `nil` if there is only a config file.
  private let server: Span?
  private let isKnownRKE2: Bool
  /// Whether settings that are not in the input may name a server to join.
  private let mayJoin: Bool
  /// One reader per file, because spans in a drop-in refer to that file.
  private var readers: [FileID: FactReader] = [:]

  package init(
    file: SourceFile, layers: K3sLayers, server: Span? = nil, isRKE2: Bool = false,
    mayJoin: Bool = false
  ) {
    self.file = file
    self.mayJoin = mayJoin
    self.server = server
    isKnownRKE2 = isRKE2
    self.layers = layers
    keys = layers.keys
    for file in [file] + layers.layers.map(\.file) where readers[file.id] == nil {
      readers[file.id] = FactReader(FormatInput(parsing: file), isRunnable: true)
    }
  }

  /// The problems in this file. A drop-in reports its own when it is read separately.
  var problems: [InputProblem] { readers[file.id]?.problems ?? [] }

  /// Returns the fragment for a server, or for an agent that connects to a single server. Returns
  /// `nil` if the file may belong to any other agent.
  package mutating func part() -> ClusterFragment? {
    // If the keys are inconclusive, a file name such as `k3s_agent.yml` decides.
    let name = PathName.base(file.path).inLowercase
    let isOfAgent =
      keys.contains("server") || ["agent", "worker"].contains(where: name.hasSubstring)
    let isServer = server != nil || !keys.isDisjoint(with: K3sKeys.server) || !isOfAgent
    let own = layers.layers.first { $0.file.id == file.id } ?? layers.layers.first
    let first = own?.document.entries.first { _ in true }
    guard isServer, let anchor = server ?? first?.key.span else {
      let isDirect = layers.isOn("disable-apiserver-lb") == true
      return isDirect ? fact("server").map { .kubeletFragment(asking: $0, .k3s) } : nil
    }
    var part = ClusterFragment(format: .k3s, anchor: anchor, isWhole: false)
    let nodeName = fact("node-name")
    let addresses = ownAddressKeys.compactMap { fact($0) }
    // A dual-stack value has one address per family. Use the first.
    part.machineHint =
      nodeName ?? addresses.first.map { $0.map { String($0.prefix { $0 != "," }) } }
    part.includedFiles = layers.layers.map(\.file.id).filter { $0 != file.id }
    // Agents have a built-in load balancer across all servers (k3s pkg/agent/loadbalancer).
    part.stated.kubeletPath = Located(.everyServer, anchor)
    part.stated.joined = joined()
    part.stated.management = tool.map { Management($0, evidence: .config) }
    part.stated.setups[MachineSetup.unnamed] = setup
    readDatastore(into: &part)
    for (key, component) in K3sKeys.arguments {
      for entry in layers.entries(key) {
        guard let facts = readers[entry.file.id] else { continue }
        part.add(assignments: (entry.key, entry.value), key, of: component, facts)
      }
    }
    var node = NodeFact(name: "", span: part.anchor)
    node.address = addresses.first
    node.otherAddresses = Array(addresses.dropFirst())
    node.domains = layers.entries("node-label").flatMap { HostEntry.domains($0.value) }
    if nodeName != nil && !addresses.isEmpty || addresses.count > 1 || !node.domains.isEmpty {
      part.nodes = [node]
    }
    for entry in layers.entries("kubelet-arg") {
      readers[entry.file.id]?.markKubelet(flags: entry.value)
    }
    if let entry = layers.entry("disable-etcd"), layers.isOn("disable-etcd") == true,
      layers.has("datastore-endpoint") || !layers.has("server") && !mayJoin
    {
      readers[entry.file.id]?.report(
        "k3s/RKE2 rejects `disable-etcd` "
          + (layers.has("server")
            ? "together with `datastore-endpoint`" : "without a `server` to join"),
        entry.key.valueSpan)
    }
    removeDisabled(from: &part, node)
    addAPIAddresses(to: &part)
    part.stated.maintenance.serverBackups = [layers.backup(at: anchor)].compactMap(\.self)
    for layer in layers.layers { readers[layer.file.id]?.moveMarksAndMissingFacts(to: &part) }
    return part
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
      !mayJoin && !PathName.isPage(file.path) && !ByteSearch.contains("k3sup", in: file.bytes)
    part.stated.servingNames = [
      layers.servingNames(isRKE2: isRKE2, isComplete: isComplete, at: part.anchor)
    ]
    guard let address = layers.entry("advertise-address")?.value.located,
      IPAddress.parse(address.value) != nil
    else { return }
    let flag = Flag("advertise-address", .text(address.value), at: address.span)
    part.flagSets.insert(
      FlagSet(
        component: .apiServer, flags: [flag], style: .derived, anchor: part.anchor, format: .k3s),
      at: 0)
  }

  private mutating func fact(_ key: String) -> Located<String>? {
    guard let entry = layers.entry(key) else { return nil }
    // If the value is a list, use the first item.
    let node = entry.value.kind == .sequence ? entry.value.item(0) : entry.value
    return readers[entry.file.id]?.fact(node, key)
  }

  /// Returns the server to join, unless it is a shared address listed in `tls-san`.
  private mutating func joined() -> Located<String>? {
    guard let server = fact("server"), let host = EndpointURL.parse(server.value)?.host else {
      return nil
    }
    let shared = layers.entries("tls-san").flatMap(\.value.texts)
    return shared.contains { $0.value.hasSubstring(host) } ? nil : server
  }

  /// Returns how the server bootstraps or joins. RKE2 registers servers on port 9345, and k3s on
  /// the API port.
  private mutating func start(or anchor: Span) -> Located<ServerStart>? {
    let isK3s = file.path.hasSubstring("k3s") || self.server != nil && !isKnownRKE2
    guard layers.has("server") else {
      let switches = ["cluster-init", "disable-apiserver"].filter { layers.isOn($0) == true }
      let place = switches.first.flatMap { layers.entry($0) }?.key.span
      // Documentation may show only part of a config.
      if place == nil, mayJoin || self.server == nil && PathName.isPage(file.path) { return nil }
      return Located(
        isRKE2 || place != nil
          ? .startsNewCluster : .lacks("cluster-init", isInferred: !isK3s && !layers.identifiesK3s),
        place ?? anchor
      )
    }
    guard let server = fact("server") else { return nil }
    let (port, other) = isK3s ? (StandardPort.apiServer, 9345) : (9345, StandardPort.apiServer)
    var right = server.value
    let scheme = right.prefix(while: \.isLetter)
    let rest = right.dropFirst(["http", "https"].contains(scheme) ? scheme.count : 0)
    // k3sup takes a bare host, and Rancher's agent takes Rancher's URL.
    let isOfFile = self.server == nil
    if isOfFile || right.hasSubstring(":") { right = "https://" + rest.drop { ":/".contains($0) } }
    // RKE2's registration port is not a URL default, so it must be explicit.
    if isOfFile, isRKE2, !isK3s, right.dropFirst(8).allSatisfy({ $0 != ":" && $0 != "/" }) {
      right += ":9345"
    }
    let url = EndpointURL.parse(right)
    if let asked = url?.port, isK3s || isRKE2,
      asked == other || HostPort.isTypo(asked, of: port)
        || !isK3s && Spelling.distance(String(asked), String(port)) == 1,
      right.hasSuffix(":\(asked)")
    {
      right = right.dropLast(String(asked).count) + String(port)
    }
    let own = ownAddressKeys + ["node-name"]
    if let host = url?.host, own.contains(where: { fact($0)?.value == host }) {
      return server.map { _ in .joinAddressUnreachable(right: nil) }
    }
    return server.map {
      $0 == right
        ? .joins(port: EndpointURL.parse(right)?.port) : .joinAddressUnreachable(right: right)
    }
  }

  /// The program that reads the config; `nil` if it fits both.
  private var tool: ManagingTool? {
    let isK3s =
      server != nil || file.path.hasSubstring("k3s") || layers.identifiesK3s
      || layers.has("cluster-init")
      || layers.entry("server")?.value.text.hasSuffix(":6443") == true
    return isRKE2 ? .rke2 : isK3s ? .k3s : nil
  }

  /// A reset reads the config file, but not the unit's flags, and these select the peer URL.
  private var setup: MachineSetup {
    func value(_ key: String) -> String? {
      layers.entry(key)?.value.located.flatMap { Placeholder.isUnknown($0.value) ? nil : $0.value }
    }
    let keys =
      server == nil
      ? [] : ["node-name", "node-ip", "advertise-address", "flannel-iface", "token-file"]
    return MachineSetup(
      dataDirectory: value("data-dir"),
      flags: keys.compactMap { key in value(key).map { "--\(key)=\($0)" } })
  }

  private var isRKE2: Bool {
    let server = layers.entry("server")?.value.text ?? ""
    return isKnownRKE2 || file.path.hasSubstring("rke2") || server.hasSuffix(":9345")
      || !keys.isDisjoint(with: K3sKeys.rke2)
  }

  private mutating func readDatastore(into part: inout ClusterFragment) {
    let place = layers.entry("cluster-init")?.key.span ?? part.anchor
    // A full token has the CA hash before the secret: K10…::server:secret.
    if let token = layers.entry("token")?.value.located, !Placeholder.isUnknown(token.value) {
      part.stated.mustMatchSettings["token"] = token.map {
        String($0.split(separator: ":").last ?? "")
      }
    }
    if layers.entry("datastore-endpoint") != nil { return readEndpoint(into: &part) }
    let joins = layers.has("server") || mayJoin
    part.stated.start = start(or: part.anchor)
    let settings = K3sCriticalValues(
      layers: layers, isRKE2: isRKE2, isComplete: !mayJoin, anchor: part.anchor)
    part.stated.mustMatchSettings.merge(settings.values) { token, _ in token }
    // A server with `disable-apiserver` is a dedicated etcd node.
    let starts = ["cluster-init", "disable-apiserver"].contains {
      layers.isOn($0) == true
    }
    if isRKE2 || joins || starts {
      part.topology = Located(.stacked, place)
      part.etcdAnchor = place
      part.memberList = .onEachNode
      // Documentation may show only part of a config.
      for (setting, span) in PathName.isPage(file.path) ? [] : settings.doubtfulSettings {
        part.stated.marks.append(
          TextMark(kind: .serverSetting(setting), span: span, text: "", isInUnitOrManifest: true))
      }
      part.flagSets = K3sDefaults.embedded(at: place, startsNewCluster: !joins)
    } else {
      // A single k3s server uses SQLite (k3s pkg/cluster/storage.go).
      part.flagSets = K3sDefaults.elsewhere(
        at: place, "k3s uses SQLite as its datastore", isTold: false)
      part.endpointPolicy = Located(.local, place)
      addMissingFact(
        "the datastore is SQLite if this is a k3s server that no other server joins", place)
    }
  }

  /// Reads `datastore-endpoint`, which is a list of etcd URLs or a database.
  private mutating func readEndpoint(into part: inout ClusterFragment) {
    guard let text = fact("datastore-endpoint") else {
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
    let place = text.value.split(separator: "@").last?.prefix { $0 != "/" } ?? ""
    if text.value.hasPrefix("mysql://"), place.hasSubstring(":"), !place.hasSubstring("(") {
      readers[file.id]?.report(
        "k3s will not start: the MySQL driver requires the address as `tcp(\(place.prefix(60)))`",
        text.span)
    }
    let database = text.value.split(separator: ":").first.map(String.init) ?? text.value
    let name = text.value.hasSubstring("://") ? database : "a database"
    part.flagSets = K3sDefaults.elsewhere(at: text.span, "the datastore is \(name), not etcd")
    part.stated.otherDatastore = Located(name, text.span)
    addMissingFact("the datastore is \(name); its fault tolerance is unknown", text.span)
  }

  private mutating func addMissingFact(_ message: String, _ span: Span) {
    readers[file.id]?.addMissingFact(.datastore, message, span)
  }

  /// Removes disabled components, for dedicated etcd nodes and for servers without etcd.
  private func removeDisabled(from part: inout ClusterFragment, _ node: NodeFact) {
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
    if node.runsOnlyEtcd || !node.components.contains(.etcd) { part.topology = nil }
    if !node.components.contains(.etcd), part.memberList == .onEachNode {
      // The API server reaches all members through a local proxy (k3s pkg/etcd/etcdproxy.go).
      node.endpointPolicy = Located(.all, node.span)
      part.flagSets = part.flagSets.map { set in
        set.component == .apiServer && set.style == .derived
          ? K3sDefaults.withoutMember(at: node.span) : set
      }
    }
    part.nodes = [node]
  }
}
