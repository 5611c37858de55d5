internal import ClusterModel
internal import ComponentFormats
package import FormatSupport
internal import Syntax

/// k0sctl configs, which list hosts and roles and embed a k0s config, and standalone k0s configs.
package enum K0sctlFormat: Format {
  /// The API group of k0sctl's config.
  package static let group = "k0sctl.k0sproject.io/"
  /// The API group of k0s's own per-controller config.
  static let k0sConfigGroup = "k0s.k0sproject.io/"

  package static let signature: Signature = .words([group, k0sConfigGroup])

  package static func detect(_ input: FormatInput) -> Detection {
    guard input.outline.has(anyGroup: [group, k0sConfigGroup]) else { return .none }
    return input.looksLikeScript ? .possible : .certain
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    // k0sctl merges the k0s configs beside a cluster into that cluster's own.
    let roots = input.documents.documents.map(\.root)
    let hasOneCluster = roots.count { $0["apiVersion"]?.text.hasPrefix(group) == true } == 1
    let merged = hasOneCluster ? roots.filter(K0sConfig.isDocument) : []
    return ReadResult(input, detect: detect(input)) { root, facts in
      merged.contains { $0.span == root.span }
        ? [] : K0sctlReader.read(root, merging: merged, facts)
    }
  }
}

/// Reads one k0sctl document.
struct K0sctlReader {
  private let spec: DataNode?
  private let config: K0sConfig
  private var part: ClusterFragment
  private var facts: FactReader
  /// The span of the setting that selects single-node mode.
  private var single: Span?

  static func read(_ root: DataNode, merging configs: [DataNode], _ facts: FactReader)
    -> [ClusterFragment]?
  {
    guard root.kind == .mapping, let version = root["apiVersion"]?.text,
      let kind = root["kind"] ?? root["apiVersion"], kind.kind == .scalar
    else { return nil }
    if K0sConfig.isDocument(root) {
      facts.check(root["spec"], by: .k0s, at: "spec")
      var part = controller(root["spec"], at: kind.valueSpan, single: nil, facts)
      part.addFlagSections(of: .k0s, in: root.span)
      return [part]
    }
    guard version.hasPrefix(K0sctlFormat.group) else { return nil }
    if root["kind"] != nil, kind.text.inLowercase != "cluster" {
      guard root["spec"]?["hosts"] == nil else {
        facts.report("k0sctl accepts only `kind: Cluster`", kind.valueSpan)
        return []
      }
      return facts.skipDocument("the k0sctl kind \(kind.text.prefix(60)) does not define hosts")
    }
    var reader = K0sctlReader(
      spec: root["spec"],
      config: K0sConfig([root["spec"]?["k0s"]?["config"]?["spec"]] + configs.map { $0["spec"] }),
      part: ClusterFragment(format: .k0sctl, anchor: kind.valueSpan, isWhole: true), facts: facts)
    facts.check(root, by: .k0sctl)
    for layer in reader.config.layers { facts.check(layer, by: .k0s, at: "spec") }
    reader.part.name = root["metadata"]?.located("name")
    reader.single = reader.place(of: "single")
    reader.read()
    reader.part.addFlagSections(
      of: configs.isEmpty ? .k0sctl : .k0s, in: (configs.last ?? root).span)
    return [reader.part]
  }

  /// Returns the node fragment for one controller, from its `k0s.yaml` if there is one.
  static func controller(
    _ spec: DataNode?, at place: Span, single: Span?, _ facts: FactReader
  ) -> ClusterFragment {
    let config = K0sConfig([spec])
    let part = ClusterFragment(format: .k0sctl, anchor: place, isWhole: false)
    var reader = K0sctlReader(spec: nil, config: config, part: part, facts: facts, single: single)
    reader.part.machineHint =
      facts.known(config["storage", "etcd", "peerAddress"], "storage.etcd.peerAddress")
      ?? facts.known(config["api", "address"], "api.address")
    reader.readStorage(at: place)
    reader.readFlags()
    if !reader.part.flagSets.contains(where: { $0.component == .apiServer }) {
      reader.part.addDerived(.apiServer, [], absence: .isUnknown("k0s sets additional flags"))
    }
    _ = reader.readExternalAddress()
    if config["network", "nodeLocalLoadBalancing", "enabled"]?.bool() == true {
      reader.part.stated.kubeletPath = Located(.everyServer, place)
    } else if reader.lacksSharedAddress {
      let assumption = Assumption.noBalancer(variable: "spec.api.externalAddress", isBoolean: false)
      reader.part.stated.guesses.append(Located(assumption, place))
    }
    return reader.part
  }

  /// Whether there is a k0s config, and it sets up neither an external load balancer nor a VIP.
  private var lacksSharedAddress: Bool {
    guard !config.layers.isEmpty, config["api", "externalAddress"]?.isNonEmptyScalar != true else {
      return false
    }
    return config["network", "controlPlaneLoadBalancing", "enabled"]?.bool() != true
  }

  /// Returns the span of the first host with the given role.
  private func place(of role: String) -> Span? {
    spec?["hosts"]?.children.compactMap { $0.located("role") }.first {
      $0.value.split(separator: " ").joined() == role
    }?.span
  }

  private mutating func read() {
    guard let spec = facts.mapping(spec, "spec") else { return }
    readVersion(spec)
    guard let hosts = facts.items(spec["hosts"], "spec.hosts"), let entry = spec.entry("hosts"),
      !hosts.isEmpty
    else {
      facts.addMissingFact(.nodeCount, "no hosts are listed", part.anchor)
      return
    }
    // k0sctl removes hosts with `reset: true` from the cluster (phase/reset_controllers.go).
    let staying = hosts.enumerated().filter { $0.element["reset"]?.bool() != true }
    var list = HostList(field: "spec.hosts")
    for (index, host) in staying {
      if let entry = readHost(host, "spec.hosts[\(index)]") { list.append(entry) }
    }
    let place = list.entries.count == staying.count ? entry.key.span : nil
    list.addNodes(to: &part, facts: facts, statedAt: place)
    readStorage(at: place ?? entry.key.span)
    readSharedAddress()
    readFlags()
    readAPIEndpoint()
  }

  /// k0sctl copies `api.address` to every controller, whose API server then advertises it.
  private mutating func readSharedAddress() {
    guard part.nodes.count > 1, config["api", "externalAddress"] == nil,
      let address = facts.known(config["api", "address"], "api.address")
    else { return }
    part.addDerived(
      .apiServer, [("advertise-address", address.value)], at: address.span,
      absence: .isUnknown("k0s sets additional flags"))
  }

  private mutating func readVersion(_ spec: DataNode) {
    guard
      let text = facts.fact(
        spec["k0s"]?["version"], "spec.k0s.version", topic: .distributionVersion)
    else { return }
    let digits = text.value.hasPrefix("v") ? text.value.dropFirst() : text.value[...]
    // Up to 0.13, k0s versions did not follow Kubernetes versions.
    if digits.hasPrefix("1.") { part.kubernetesVersion = text }
  }

  private mutating func readHost(_ node: DataNode, _ name: String) -> HostEntry? {
    guard let host = facts.mapping(node, name) else { return nil }
    var entry = HostEntry(place: host.span)
    let stated = KeyTable.of(.k0sctl)?.value(of: "role", in: host, at: "spec.hosts")
    guard let role = facts.fact(stated, "\(name).role") else { return nil }
    let roles = ["controller", "controller+worker", "single", "worker"]
    let given = role.map { $0.split(separator: " ").joined() }
    facts.check("role", given, of: "k0sctl", .fixedChoice(roles.joined(separator: " ")))
    let meant = roles.first { $0 == given.value } ?? Spelling.nearest(to: given.value, among: roles)
    guard let meant else { return nil }
    entry.isControlPlane = meant != "worker"
    entry.isWorker = meant != "controller"
    entry.place = role.span
    entry.isEtcd = entry.isControlPlane
    entry.name = facts.known(host["hostname"], "\(name).hostname")
    let flags = host["installFlags"]?.texts ?? []
    entry.domains = HostEntry.domains([flags.value(of: "--labels")].compactMap(\.self))
    let way = ["ssh", "openSSH", "winRM"].compactMap { host[$0] }.first
    let address = facts.known(way?["address"], "\(name).ssh.address")
    let port = way?.located("port")
    let isPlain = port == nil || port?.value == "22"
    let own = facts.known(host["privateAddress"], "\(name).privateAddress")
    entry.add(address: own)
    entry.add(address: address, isOwn: isPlain)
    if let address, own == nil, !isPlain, let port {
      entry.label = Located("\(address.value):\(port.value)", address.span)
    } else if let address, entry.addresses.isEmpty {
      entry.label = address
    }
    let roleFlags =
      (entry.isWorker ? ["--enable-worker"] : [])
      + (host["noTaints"]?.bool() == true ? ["--no-taints"] : [])
    // Other flags may hold a secret or name a local file.
    let kept = ["--disable-", "--enable-", "--labels", "--taints", "--no-taints", "--profile"]
    let installFlags = (host["installFlags"]?.oneOrMore ?? []).filter {
      kept.contains(where: $0.value.hasPrefix)
    }
    .map {
      $0.value.filter { !"\"'".contains($0) }.split(separator: " ", maxSplits: 1).joined(
        separator: "=")
    }
    .filter { !$0.hasSubstring(" ") }
    for key in [entry.name, own, address].compactMap({ $0?.value }) where entry.isControlPlane {
      part.stated.setups[key] = MachineSetup(
        dataDirectory: host.known("dataDir")?.value, flags: roleFlags + installFlags)
    }
    return entry
  }

  // MARK: etcd

  /// Reads the datastore. The default is stacked etcd, but single-node mode and kine use no etcd
  /// (k0s cmd/controller, pkg/apis/k0s/v1beta1/storage.go).
  private mutating func readStorage(at hosts: Span) {
    let storage = config.entry("storage")
    part.etcdAnchor = storage?.key.span ?? hosts
    if let type = facts.fact(config["storage", "type"], "storage.type") {
      if type.value == "kine" { return readKine(config["storage", "kine"], type) }
      guard Spelling.isTypo(type.value, of: "etcd") else {
        return facts.addMissingFact(.datastore, "the datastore may not be etcd", type.span)
      }
    }
    let external = config.entry("storage", "etcd", "externalCluster")
    if let external, !external.value.isNull {
      part.topology = Located(.external, external.key.span)
      part.endpointList = facts.knownTexts(
        external.value["endpoints"], "externalCluster.endpoints")
      return
    }
    if storage == nil, let single = single {
      part.stated.otherDatastore = Located("SQLite", single)
      facts.addMissingFact(.datastore, "single-node k0s uses SQLite instead of etcd", single)
      return
    }
    part.setStacked(at: part.etcdAnchor ?? hosts)
  }

  /// Reads kine's `dataSource`, which defaults to SQLite and may also be an etcd endpoint
  /// (pkg/apis/k0s/v1beta1/storage.go).
  private mutating func readKine(_ kine: DataNode?, _ type: Located<String>) {
    let source = facts.fact(kine?["dataSource"], "storage.kine.dataSource")
    let scheme = source.flatMap { $0.value.split(separator: ":").first.map(String.init) }
    if let scheme, scheme.hasPrefix("http") || scheme == "etcd" {
      facts.addMissingFact(.datastore, "k0s uses kine, so the datastore may not be etcd", type.span)
      return
    }
    let name = scheme ?? "SQLite"
    part.stated.otherDatastore = Located(name, source?.span ?? type.span)
    facts.addMissingFact(
      .datastore, "the datastore is \(name); its fault tolerance is unknown", type.span)
  }

  // MARK: Flags

  /// Reads the component flags. k0s sets `leader-elect` but not its timings
  /// (pkg/component/controller/controllermanager.go, scheduler.go). For the API server and etcd, it
  /// sets more flags than the config shows.
  private mutating func readFlags() {
    let more = FlagSet.Absence.isUnknown("k0s sets additional flags")
    for (key, component) in Component.sectionKeys where component.electsLeader {
      part.addDerived(component, [("leader-elect", single == nil ? "true" : "false")])
      part.addUnresolvedFlags(of: component, in: config[key])
      part.add(
        mapping: config.entry(key, "extraArgs"), "\(key).extraArgs", of: component, by: "k0s",
        facts)
    }
    if let gates = config.entry("featureGates") {
      let given = gates.value.children.compactMap { gate -> Located<String>? in
        let programs = gate["components"]?.texts.map(\.value) ?? []
        guard programs.isEmpty || programs.contains("kube-apiserver") else { return nil }
        return gate.located("name")?.map { "\($0)=\(gate["enabled"]?.bool() ?? false)" }
      }
      part.add(gates: given, at: gates.key.span, absence: more)
    }
    // k0s disables anonymous auth (pkg/component/controller/apiserver.go).
    part.addAnonymousAuthDisabled()
    part.add(
      mapping: config.entry("api", "extraArgs"), "api.extraArgs", of: .apiServer, by: "k0s",
      facts)
    part.add(
      mapping: config.entry("storage", "etcd", "extraArgs"), "storage.etcd.extraArgs",
      of: .etcd, by: "k0s", facts)
    config.addRawArguments(to: &part, facts)
  }

  // MARK: API endpoint

  /// Reads how clients reach the API: `api.externalAddress`, or else the keepalived VIP, or else
  /// the first controller (k0sctl spec.go, `clusterExternalAddress`). Without node-local load
  /// balancing, workers use the external address or the controller that they joined (k0s
  /// pkg/token/kubeconfig.go).
  private mutating func readAPIEndpoint() {
    let port = apiPort
    let address = config.addVIP(to: &part, facts)
    let local = config.entry("network", "nodeLocalLoadBalancing")
    let isLocal = local?.value["enabled"]?.bool() == true
    if let local, isLocal {
      part.balancers.append(LoadBalancerFact(.nodeLocal, "node-local", at: local.key.span))
    }
    if readExternalAddress() {
      // pkg/apis/k0s/v1beta1/clusterconfig_types.go, ValidateNodeLocalLoadBalancing
      guard isLocal, let key = config.entry("api", "externalAddress")?.key else { return }
      return facts.mark(
        Located(key.text, key.span),
        .refusedArgument(.apiServer, .excluded(by: "nodeLocalLoadBalancing", tool: "k0s")))
    }
    // The first controller is the endpoint only if nothing else may be.
    let balancing = config["network", "controlPlaneLoadBalancing", "enabled"]
    let unresolvedSwitches = [local?.value["enabled"], balancing].compactMap(\.self).filter(
      \.isUnresolved)
    for node in unresolvedSwitches { _ = facts.fact(node, "enabled", topic: .endpoint) }
    let hasUnknownAddress =
      config["api", "externalAddress"]?.isUnresolved == true
      || balancing?.bool() == true && address == nil
    if hasUnknownAddress || !unresolvedSwitches.isEmpty { return }

    // A controller's kubelet uses the local API server (k0s cmd/controller, `startWorker`).
    guard isLocal || part.stated.workers?.value != 0 || place(of: "controller+worker") == nil else {
      part.stated.kubeletPath = Located(.everyServer, part.anchor)
      part.endpoint = address?.withPort(port)
      return
    }
    let first = part.nodes.first
    if !isLocal, let first {
      part.stated.kubeletPath = Located(.machine(first.name), address?.span ?? first.span)
    }
    if let address {
      part.endpoint = address.withPort(port)
    } else if !isLocal, part.nodes.count > 1, let first {
      part.endpoint = (first.address ?? Located(first.name, first.span)).withPort(port)
    }
  }

  private mutating func readExternalAddress() -> Bool {
    guard let external = facts.fact(config["api", "externalAddress"], "api.externalAddress")
    else { return false }
    let isBare =
      IPAddress.parse(external.value) != nil || HostPort.parse(external.value)?.port == nil
    part.endpoint = isBare ? external.withPort(apiPort) : external
    if !part.hasNode(at: external) { part.stated.externalBalancer = external.span }
    return true
  }

  private var apiPort: String {
    config["api", "port"]?.located?.value ?? String(StandardPort.apiServer)
  }

}
