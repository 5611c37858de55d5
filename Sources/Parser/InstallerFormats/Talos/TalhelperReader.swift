internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads talhelper's `talconfig.yaml`, which lists every machine in a cluster.
struct TalhelperReader {
  let facts: FactReader

  /// The effect of one list of patches.
  private struct Layer {
    var flagSets: [FlagSet] = []
    var settings = TalosSettings()
  }

  /// One machine of a `nodes` entry.
  private struct Machine {
    let host: Located<String>?
    let address: Located<String>?
  }

  /// One control-plane entry of `nodes`, with its own patches.
  private struct Entry {
    let names: [String]
    let own: Layer
    let inherits: Bool
    let settings: TalosSettings
  }

  /// talhelper applies the group's patches, then the node's, then the top-level ones. `overridePatches`
  /// skips the group's (pkg/config/nodeconfigs.go, pkg/generate/config.go).
  func read(_ document: DataNode) -> ClusterFragment {
    let anchor = document.entry("nodes")?.key.span ?? document.span
    var part = ClusterFragment(format: .talos, anchor: anchor, isWhole: true)
    readEnvironment(into: &part)
    part.name = facts.label(document["clusterName"], "clusterName")
    part.endpoint = TalosEndpoint.read(document["endpoint"], "endpoint", facts: facts)
    part.kubernetesVersion = facts.fact(document["kubernetesVersion"], "kubernetesVersion")
    let talosVersion = facts.label(document["talosVersion"], "talosVersion")
    TalosDocument.mark(version: talosVersion, facts)
    TalosCluster.setStacked(at: anchor, &part)
    guard let items = facts.items(document["nodes"], "nodes") else { return part }
    let isRecent = TalosDeniedArguments.isRecent(talosVersion?.value ?? "")
    part.addFlagSections(of: .talhelper(hasDocuments: isRecent), in: document.span)
    func layer(_ list: DataNode?, _ name: String) -> Layer {
      self.layer(list, name, isRecent: isRecent, &part)
    }
    let shared = facts.mapping(document["controlPlane"], "controlPlane")
    let global = layer(document["patches"], "patches")
    let ofWorkers = layer(document["worker"]?["patches"], "worker.patches")
    let group = layer(shared?["patches"], "controlPlane.patches")
    var (entries, workers): ([Entry], [(span: Span, settings: TalosSettings)]) = ([], [])
    var isComplete = true
    for (index, item) in items.enumerated() {
      guard let node = facts.mapping(item, "nodes[\(index)]"),
        let isPlane = isControlPlane(node, "nodes[\(index)]")
      else {
        isComplete = false
        continue
      }
      let own = layer(node["patches"], "nodes[\(index)].patches")
      let inherits = node["overridePatches"]?.bool() != true
      var base = isRecent ? TalosSettings.generated : TalosSettings()
      base.domains = HostEntry.domains(Self.nodeOrGroupValue("nodeLabels", node, shared))
      let roleLayer = isPlane ? group : ofWorkers
      let layers = inherits ? [roleLayer, own, global] : [own, global]
      let settings = layers.reduce(base) { $0.overridden(by: $1.settings) }
      if isPlane {
        let names = machines(of: node, index).map { add($0, node, shared, settings, to: &part) }
        entries.append(Entry(names: names, own: own, inherits: inherits, settings: settings))
      } else {
        workers += repeatElement(
          (span: node.span, settings: settings), count: max(1, replicaAddresses(of: node).count))
        if let name = node.located("hostname") { part.stated.workerNames.insert(name.value) }
      }
    }
    let access = Set(entries.map(\.settings.healthAccess))
    TalosCluster.setStacked(
      at: anchor, access: access.count > 1 ? .unknown : access.first ?? .closed, &part)
    part.flagSets += flagSets(of: entries, group: group, global: global)
    if isComplete { part.nodesStatedAt = anchor }
    if isComplete, let first = workers.first {
      part.stated.workers = Located(workers.count, first.span)
    }
    let isUsual = hasKubePrism(document)
    let kubelets = workers.isEmpty ? entries.map(\.settings) : workers.map(\.settings)
    if kubelets.allSatisfy({ $0.hasKubePrism ?? isUsual }) {
      part.stated.kubeletPath = Located(.everyServer, anchor)
    }
    return part
  }

  /// Reads the variables that talhelper substitutes by default. Those in `talenv.sops.yaml` are encrypted.
  private func readEnvironment(into part: inout ClusterFragment) {
    for name in ["talenv.yaml", "talenv.yml"] {
      guard let file = facts.input.companion(facts.input.directory + name) else { continue }
      part.includedFiles.append(file.id)
      for (key, value) in YAMLParser.parse(file).documents.flatMap(\.root.entries)
      where value.isNonEmptyScalar && value.text.utf8.count <= Self.maxVariableBytes {
        facts.substitutions[key.text] = value.text
      }
    }
  }

  /// The length of a DNS name with a port, which is the longest value that haplan reads.
  private static let maxVariableBytes = 260

  private func layer(
    _ list: DataNode?, _ name: String, isRecent: Bool, _ part: inout ClusterFragment
  ) -> Layer {
    var scratch = ClusterFragment(format: .talos, anchor: part.anchor, isWhole: false)
    var patches = TalosPatches(facts: facts, isRecent: isRecent)
    patches.read(list, name, into: &scratch)
    part.missingFacts += scratch.missingFacts
    part.stated.patchedFlags += scratch.flagSets
    for file in scratch.includedFiles where !part.includedFiles.contains(file) {
      part.includedFiles.append(file)
    }
    return Layer(flagSets: scratch.flagSets, settings: patches.settings)
  }

  /// Returns the flags of all patches. A machine's own flags take precedence over shared ones in the
  /// model, so those that a top-level patch overrides are dropped here.
  private func flagSets(of entries: [Entry], group: Layer, global: Layer) -> [FlagSet] {
    func surviving(_ set: FlagSet) -> FlagSet? {
      let flags = set.flags.filter { flag in
        !global.flagSets.contains { $0.component == set.component && $0.flag(flag.name) != nil }
      }
      guard flags.count < set.flags.count else { return set }
      return flags.isEmpty
        ? nil
        : FlagSet(
          component: set.component, flags: flags, style: set.style, anchor: set.anchor,
          format: set.format, arePassedAsFlags: set.arePassedAsFlags)
    }
    let isShared = entries.allSatisfy(\.inherits)
    return (isShared ? group.flagSets : []) + global.flagSets
      + entries.flatMap { entry -> [FlagSet] in
        let inherited = entry.inherits && !isShared ? group.flagSets : []
        let sets = (inherited + entry.own.flagSets).compactMap(surviving)
        return entry.names.flatMap { name in sets.map { $0.on(machine: name) } }
      }
  }

  /// Returns a node's own value for a key, or else its group's. talhelper does not merge the two.
  private static func nodeOrGroupValue(_ key: String, _ node: DataNode, _ group: DataNode?)
    -> DataNode?
  {
    node[key].flatMap { $0.isNull ? nil : $0 } ?? group?[key]
  }

  /// Whether KubePrism is enabled by default, as it is since Talos 1.6
  /// (pkg/machinery/config/contract.go). Without a version, talhelper uses the latest Talos.
  private func hasKubePrism(_ document: DataNode) -> Bool {
    guard
      let text = facts.fact(document["talosVersion"], "talosVersion", topic: .distributionVersion),
      let version = KubernetesVersion.parse(text.value)
    else { return true }
    return version >= KubernetesVersion(major: 1, minor: 6, patch: nil)
  }

  /// Returns a node's `controlPlane` value, which defaults to `false`, or `nil` if it is unknown.
  private func isControlPlane(_ node: DataNode, _ name: String) -> Bool? {
    facts.check(node, by: .talhelper, at: "nodes")
    let keys = KeyTable.of(.talhelper)
    guard let value = keys?.value(of: "controlPlane", in: node, at: "nodes"), !value.isNull else {
      return false
    }
    if let answer = value.bool() { return answer }
    if facts.fact(value, "\(name).controlPlane") != nil {
      facts.report("\(name).controlPlane must be true or false", value.span)
    }
    return nil
  }

  /// Returns the addresses of an entry with `ignoreHostname`, each of which is a separate machine
  /// (docs/guides.md, Generate single config file for multiple nodes).
  private func replicaAddresses(of node: DataNode) -> [Located<String>] {
    guard node["ignoreHostname"]?.bool() == true, let value = node["ipAddress"],
      value.isNonEmptyScalar
    else { return [] }
    let text = value.mappedText
    return text.bytes.split(separator: UInt8(ascii: ",")).compactMap { field in
      guard let first = field.firstIndex(where: { $0 > UInt8(ascii: " ") }),
        let last = field.lastIndex(where: { $0 > UInt8(ascii: " ") })
      else { return nil }
      return Located(text.string(first..<last + 1), text.span(of: first..<last + 1))
    }
  }

  private func machines(of node: DataNode, _ index: Int) -> [Machine] {
    let host = facts.fact(node["hostname"], "nodes[\(index)].hostname")
    let address = facts.fact(node["ipAddress"], "nodes[\(index)].ipAddress")
    let replicaAddresses = replicaAddresses(of: node)
    guard replicaAddresses.count > 1 else {
      let first = address?.map { String($0.prefix { $0 != "," }) }
      return [Machine(host: host, address: first)]
    }
    guard replicaAddresses.count <= MachineLimit.most else {
      facts.report(
        "ipAddress lists more than \(MachineLimit.most) machines", replicaAddresses[0].span
      )
      return []
    }
    return replicaAddresses.map {
      Machine(host: nil, address: Placeholder.isUnknown($0.value) ? nil : $0)
    }
  }

  /// Adds a control-plane node and returns its name, which is numbered if the file gives none.
  private func add(
    _ machine: Machine, _ node: DataNode, _ shared: DataNode?, _ settings: TalosSettings,
    to part: inout ClusterFragment
  ) -> String {
    // A repeated address is a mistake in the file, and still a separate machine.
    let unique = machine.address.flatMap { text in
      part.nodes.contains { $0.name == text.value } ? nil : text
    }
    let name = machine.host ?? unique ?? Located("node-\(part.nodes.count + 1)", node.span)
    var fact = NodeFact(name: name.value, span: name.span)
    fact.hasPlaceholderName = machine.host == nil && machine.address == nil
    fact.address = machine.address
    fact.domains = settings.domains
    for component in settings.disabled { fact.components.remove(component) }
    part.nodes.append(fact)
    var own = HostFact(list: "nodes", span: name.span)
    own.name = machine.host
    own.addresses = [fact.address].compactMap(\.self)
    part.stated.hosts.append(own)
    let interfaces = Self.nodeOrGroupValue("networkInterfaces", node, shared)
    let vips = (facts.items(interfaces, "networkInterfaces") ?? []).enumerated().compactMap {
      facts.fact($1["vip"]?["ip"], "networkInterfaces[\($0)].vip.ip") ?? TalosSettings.vip(of: $1)
    }
    for vip in vips.isEmpty ? [settings.vip].compactMap(\.self) : vips {
      part.balancers.append(TalosEndpoint.virtualAddress(vip, node: name))
    }
    return name.value
  }
}
