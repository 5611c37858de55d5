internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

/// Reads the control-plane node that each kubeadm document configures. The list may be incomplete,
/// because only ClusterStatus lists every node.
extension ClusterFragment {
  /// Reads a MasterConfiguration (v1alpha1, v1alpha2), which covers the cluster and its first node.
  mutating func readKubeadm(master document: DataNode, _ facts: FactReader) {
    let api = facts.mapping(document["api"], "api")
    let registration = facts.mapping(document["nodeRegistration"], "nodeRegistration")
    addNode(
      facts.fact(registration?["name"] ?? document["nodeName"], "nodeRegistration.name"),
      at: facts.fact(api?["advertiseAddress"], "api.advertiseAddress"))
  }

  mutating func readKubeadm(initial document: DataNode, _ facts: FactReader) {
    // v1alpha3 calls it `apiEndpoint`.
    let endpoint = document["localAPIEndpoint"] ?? document["apiEndpoint"]
    readNode(document, endpoint: endpoint, "", facts)
  }

  mutating func readKubeadm(
    joining document: DataNode, controlPlane: DataNode, _ facts: FactReader
  ) {
    // v1alpha3 has `controlPlane: true`, with the address at the top level.
    let isOld = controlPlane.kind == .scalar && controlPlane.bool() == true
    let settings = isOld ? document : facts.mapping(controlPlane, "controlPlane")
    let local = settings?[isOld ? "apiEndpoint" : "localAPIEndpoint"]
    readNode(document, endpoint: local, "controlPlane.", facts)
    guard endpoint == nil, !isWhole else { return }
    let discovery = facts.mapping(document["discovery"], "discovery")
    let token = facts.mapping(discovery?["bootstrapToken"], "discovery.bootstrapToken")
    endpoint = facts.fact(
      token?["apiServerEndpoint"], "discovery.bootstrapToken.apiServerEndpoint")
  }

  /// Reads a ClusterStatus, in which kubeadm listed every API server until 1.21.
  mutating func readKubeadm(status document: DataNode, _ facts: FactReader) {
    guard let entry = document.entry("apiEndpoints"),
      let endpoints = facts.mapping(entry.value, "apiEndpoints"), endpoints.count > 0
    else { return }
    for (name, endpoint) in endpoints.entries {
      addNode(
        Located(name.text, name.valueSpan),
        at: facts.fact(endpoint["advertiseAddress"], "advertiseAddress"))
    }
    nodesStatedAt = entry.key.span
  }

  private mutating func readNode(
    _ document: DataNode, endpoint: DataNode?, _ prefix: String, _ facts: FactReader
  ) {
    let registration = facts.mapping(document["nodeRegistration"], "nodeRegistration")
    let name = "\(prefix)localAPIEndpoint"
    let local = facts.mapping(endpoint, name)
    let arguments = registration?["kubeletExtraArgs"]
    let listed = arguments?.children.first { $0["name"]?.text == "node-labels" }?["value"]
    let node = addNode(
      facts.fact(registration?["name"], "nodeRegistration.name"),
      at: facts.fact(local?["advertiseAddress"], "\(name).advertiseAddress"),
      in: HostEntry.domains(arguments?["node-labels"] ?? listed))
    stated.kubeadmPatches =
      document["patches"]?.located("directory")?.value ?? stated.kubeadmPatches
    if let node {
      stated.setups[node, default: MachineSetup()].registration = Self.registration(in: document)
    }
    // `bindPort` applies only to this node.
    guard let entry = local?.entry("bindPort"), entry.value.int() != 0 else { return }
    guard let node else {
      guard let port = entry.value.int(), port != StandardPort.apiServer else { return }
      return stated.unnamedNodePort = Located(port, entry.value.span)
    }
    guard let port = facts.fact(entry.value, "\(name).bindPort") else { return }
    flagSets.append(
      FlagSet(
        component: .apiServer, machines: .named(node),
        flags: [Flag("secure-port", .text(port.value), in: entry)], style: .derived,
        anchor: port.span, format: .kubeadm))
  }

  private static func registration(in document: DataNode) -> MachineSetup.Registration {
    let registration = document["nodeRegistration"]
    var flags: [String: String] = [:]
    // The arguments are a mapping before v1beta4, and a list since.
    let arguments = registration?["kubeletExtraArgs"]
    for (key, _) in arguments.entries { flags[key.text] = arguments?.located(key.text)?.value }
    for item in arguments?.children ?? [] {
      if let name = item.known("name") { flags[name.value] = item.located("value")?.value }
    }
    return MachineSetup.Registration(
      criSocket: registration?.located("criSocket")?.value,
      patches: document["patches"]?.located("directory")?.value, kubeletFlags: flags)
  }

  /// Adds a node, named after its address if it has no name. Returns the name, or `nil` if the node
  /// already exists or has neither a name nor an address.
  @discardableResult
  private mutating func addNode(
    _ name: Located<String>?, at address: Located<String>?, in domains: [FailureDomain] = []
  ) -> String? {
    let own = address.flatMap { HostEntry.isSpecific($0.value) ? $0 : nil }
    guard let place = name ?? own, !nodes.contains(where: { $0.name == place.value }) else {
      return nil
    }
    var node = NodeFact(name: place.value, span: place.span)
    (node.address, node.domains) = (own, domains)
    nodes.append(node)
    guard let name, let own else { return place.value }
    var host = HostFact(list: HostFact.localEndpoints, span: name.span)
    host.name = name
    host.addresses = [own]
    stated.hosts.append(host)
    return place.value
  }
}
