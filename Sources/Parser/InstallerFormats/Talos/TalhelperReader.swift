internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads talhelper's `talconfig.yaml`, which lists every machine in a cluster.
struct TalhelperReader {
  let facts: FactReader

  /// One machine of a `nodes` entry.
  private struct Machine {
    let host: Located<String>?
    let address: Located<String>?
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
    func layer(_ list: DataNode?, _ name: String) -> [TalosPatch] {
      let patches = facts.talosPatches(list, name, isRecent: isRecent)
      part.account(for: patches, evaluation: rendering)
      return patches
    }
    let shared = facts.mapping(document["controlPlane"], "controlPlane")
    let global = layer(document["patches"], "patches")
    let ofWorkers = layer(document["worker"]?["patches"], "worker.patches")
    let group = layer(shared?["patches"], "controlPlane.patches")
    var entries: [(node: NodeFact, config: TalosConfig)] = []
    var workers: [(span: Span, settings: TalosSettings)] = []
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
      let inherited = inherits ? isPlane ? group : ofWorkers : []
      if isPlane { base.vip = vip(of: node, shared) }
      let config = TalosConfig(base, applying: inherited + own + global)
      if isPlane {
        for machine in machines(of: node, index) {
          entries.append(
            (self.node(machine, at: node.span, after: entries.map(\.node), in: &part), config))
        }
      } else {
        workers += repeatElement(
          (span: node.span, settings: config.settings),
          count: max(1, replicaAddresses(of: node).count))
        if let name = node.located("hostname") { part.stated.workerNames.insert(name.value) }
      }
    }
    let access = Set(entries.map(\.config.settings.healthAccess))
    TalosCluster.setStacked(
      at: anchor, access: access.count > 1 ? .unknown : access.first ?? .closed, &part)
    part.add(entries)
    if isComplete { part.nodesStatedAt = anchor }
    if isComplete, let first = workers.first {
      part.stated.workers = Located(workers.count, first.span)
    }
    let isUsual = hasKubePrism(document)
    let kubelets = workers.isEmpty ? entries.map(\.config.settings) : workers.map(\.settings)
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

  /// The command that checks the machine configs as talhelper generates them.
  private var rendering: MissingFact.Evaluation {
    let command = "talhelper genconfig && haplan check --merge clusterconfig/*.yaml"
    guard let directory = PathName.directory(of: facts.file.path), directory != "." else {
      return .command(command)
    }
    return .command("cd \(ShellWord.quoted(directory)) && \(command)")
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

  /// Returns a control-plane node, whose name is numbered if the file gives none, and records its entry.
  private func node(
    _ machine: Machine, at span: Span, after others: [NodeFact], in part: inout ClusterFragment
  ) -> NodeFact {
    // A repeated address is a mistake in the file, and still a separate machine.
    let unique = machine.address.flatMap { text in
      others.contains { $0.name == text.value } ? nil : text
    }
    let name = machine.host ?? unique ?? Located("node-\(others.count + 1)", span)
    var fact = NodeFact(name: name.value, span: name.span)
    fact.hasPlaceholderName = machine.host == nil && machine.address == nil
    fact.address = machine.address

    var own = HostFact(list: "nodes", span: name.span)
    own.name = machine.host
    own.addresses = [fact.address].compactMap(\.self)
    part.stated.hosts.append(own)
    return fact
  }

  private func vip(of node: DataNode, _ shared: DataNode?) -> Located<String>? {
    let interfaces = Self.nodeOrGroupValue("networkInterfaces", node, shared)
    return (facts.items(interfaces, "networkInterfaces") ?? []).enumerated().compactMap {
      facts.fact($1["vip"]?["ip"], "networkInterfaces[\($0)].vip.ip") ?? TalosSettings.vip(of: $1)
    }.first
  }
}
