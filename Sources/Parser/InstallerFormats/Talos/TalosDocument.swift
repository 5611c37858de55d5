internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

/// One document of a Talos machine config: the main v1alpha1 document with `machine` and `cluster`,
/// or one of the documents that replaced its network settings in 1.12, its Kubernetes settings
/// in 1.14 and its etcd settings in 1.15 (pkg/machinery/config/types/network, k8s, etcd).
struct TalosDocument {
  static let version = "v1alpha1"

  /// Each component's document kind and its former key under `cluster`.
  static let components: [(kind: String, key: String, component: Component)] = [
    ("KubeAPIServerConfig", "apiServer", .apiServer),
    ("KubeControllerManagerConfig", "controllerManager", .controllerManager),
    ("KubeSchedulerConfig", "scheduler", .scheduler), ("EtcdMemberConfig", "etcd", .etcd),
  ]

  let root: DataNode
  let facts: FactReader
  /// Whether the document is for Talos 1.14 or later.
  var isRecent = false
  /// The links whose addresses the machine announces by BGP.
  var announcedLinks: [String] = []

  private var kind: String { root["kind"]?.text ?? "" }
  private var isMainConfig: Bool { kind.isEmpty }
  private var machine: DataNode? { isMainConfig ? facts.mapping(root["machine"], "machine") : nil }
  private var cluster: DataNode? { isMainConfig ? facts.mapping(root["cluster"], "cluster") : nil }

  /// Returns the root of this document if it has the given kind.
  private func document(ofKind wanted: String) -> DataNode? { kind == wanted ? root : nil }

  /// Whether `root` is an additional document rather than the main one.
  static func isAdditionalDocument(_ root: DataNode) -> Bool {
    root.kind == .mapping && root["apiVersion"]?.text == version && root["kind"]?.isNull == false
  }

  /// Whether `root` is the main document of a machine's config, rather than a patch for it.
  static func startsMachineConfig(_ root: DataNode) -> Bool {
    root["kind"] == nil && (root["version"] != nil || root["machine"]?["type"] != nil)
  }

  /// The kinds of the documents that set a component's flags.
  static let componentKinds = components.map(\.kind)

  /// Returns the additional documents of each machine in a stream, by the location of its main document.
  /// They follow that document, unless the stream starts with one of them and ends with a main document.
  static func additionalDocumentsByMachine(in stream: [DataNode]) -> [Span: [DataNode]] {
    let documents = stream.filter { startsMachineConfig($0) || isAdditionalDocument($0) }
    let isMainLast =
      documents.first.map(isAdditionalDocument) == true
      && documents.last.map(startsMachineConfig) == true
    guard var main = documents.first(where: startsMachineConfig) else { return [:] }

    var result: [Span: [DataNode]] = [:]
    for document in isMainLast ? documents.reversed() : documents {
      if startsMachineConfig(document) {
        main = document
      } else {
        result[main.span, default: []].append(document)
      }
    }
    return isMainLast ? result.mapValues { $0.reversed() } : result
  }

  /// Adds the document's cluster and node settings. Earlier documents take precedence, since Talos
  /// rejects duplicate settings anyway.
  func read(into part: inout ClusterFragment) {
    let base = kind == "KubeClusterConfig" ? root : cluster
    if isMainConfig {
      Self.mark(version: root["machine"]?["install"]?.located("image"), facts)
    }
    part.name = part.name ?? facts.label(base?["clusterName"], "clusterName")
    let plane = facts.mapping(cluster?["controlPlane"], "cluster.controlPlane")
    let endpoint = isMainConfig ? plane?["endpoint"] : base?["endpoint"]
    part.endpoint =
      part.endpoint
      ?? TalosEndpoint.read(
        endpoint, isMainConfig ? "cluster.controlPlane.endpoint" : "endpoint", facts: facts)
    part.kubernetesVersion = part.kubernetesVersion ?? version
    readNetwork(into: &part)
    addFlags(to: &part)
    readImages(into: &part)
    let kubelet = isMainConfig ? root["machine"]?["kubelet"] : document(ofKind: "KubeletConfig")
    facts.markKubelet(flags: kubelet?["extraArgs"])
    facts.markKubelet(gates: kubelet?["extraConfig"]?["featureGates"])
  }

  /// Records the Talos release, because each one supports only some Kubernetes versions.
  static func mark(version text: Located<String>?, _ facts: FactReader) {
    let tag = text?.value.split(separator: ":").last.map(String.init) ?? ""
    guard let text, let version = KubernetesVersion.parse(tag) else { return }
    facts.mark(
      text.map { _ in "\(version.major).\(version.minor)" },
      .configurationVersion(of: ManagingTool.talos.rawValue))
  }

  /// The Kubernetes version, taken from the kubelet image.
  private var version: Located<String>? {
    let kubelet = facts.mapping(machine?["kubelet"], "machine.kubelet")
    let node = kind == "KubeletConfig" ? root["image"] : kubelet?["image"]
    guard let image = facts.label(node, "machine.kubelet.image"),
      let tag = image.value.split(separator: "@").first?.split(separator: ":").last,
      tag.hasPrefix("v"), tag.hasSubstring(".")
    else { return nil }
    return Located(String(tag), image.span)
  }

  /// Reads each component's version from its image, and marks embedded configs for version checks.
  /// The API server's version becomes the cluster's.
  private func readImages(into part: inout ClusterFragment) {
    if let version {
      let name = part.machineHint?.value ?? "this machine"
      part.stated.versions.append(RunningVersion(.kubelet, of: name, version))
    }
    for (kind, key, component) in Self.components {
      let own = isMainConfig ? cluster?[key] : document(ofKind: kind)
      ConfigurationVersions.mark(own?["auditPolicy"] ?? own?["config"], facts)
      let image = own?.located("image")
      guard let version = ContainerReader.version(in: image, of: component.program) else {
        continue
      }
      part.flagSets = part.flagSets.map { set in
        set.component == component ? set.of(version: version) : set
      }
      if component == .apiServer { part.kubernetesVersion = version }
    }
  }

  // MARK: Network

  private func readNetwork(into part: inout ClusterFragment) {
    switch kind {
    case "HostnameConfig":
      if let name = facts.fact(root["hostname"], "hostname") { part.machineHint = name }
    case "Layer2VIPConfig", "HCloudVIPConfig":
      addVIP(facts.fact(root["name"], "name"), to: &part)
    case "":
      let network = facts.mapping(machine?["network"], "machine.network")
      part.machineHint =
        facts.fact(network?["hostname"], "machine.network.hostname") ?? part.machineHint
      let interfaces = facts.items(network?["interfaces"], "machine.network.interfaces") ?? []
      // The first address identifies a node without a hostname, so the physical interfaces go first.
      let (all, isVirtual) = (interfaces.enumerated(), Self.isVirtual(interface:))
      for (index, item) in all.filter({ !isVirtual($1) }) + all.filter({ isVirtual($1) }) {
        let name = "machine.network.interfaces[\(index)]"
        readAddress(
          item["addresses"]?.item(0), "\(name).addresses", isVirtual: isVirtual(item), into: &part)
        addVIP(
          facts.fact(item["vip"]?["ip"], "\(name).vip.ip") ?? TalosSettings.vip(of: item), to: &part
        )
      }
    default:
      // Link documents of every kind have `addresses`.
      let node = root["addresses"]?.item(0)?["address"]
      guard let address = node?.located?.map({ String($0.prefix { $0 != "/" }) }),
        announcedLinks.contains(root["name"]?.text ?? ""),
        part.endpoint.map({ HostName.addressKey($0.value) }) == HostName.addressKey(address.value)
      else {
        let isVirtual = kind == "DummyLinkConfig" || root["name"]?.text == "lo"
        return readAddress(node, "addresses", isVirtual: isVirtual, into: &part)
      }

      // Any number of nodes can announce the endpoint's address, so it is not this node's own.
      addVIP(address, to: &part)
      part.balancers[part.balancers.count - 1].usesBGP = true
    }
  }

  static func isVirtual(interface: DataNode) -> Bool {
    interface["dummy"]?.bool() == true || interface["interface"]?.text == "lo"
  }

  /// Records an address, which identifies the node if it has no hostname. The endpoint's address on a
  /// virtual interface does not, because any node may have it.
  private func readAddress(
    _ node: DataNode?, _ name: String, isVirtual: Bool, into part: inout ClusterFragment
  ) {
    guard let address = facts.fact(node, name)?.map({ String($0.prefix { $0 != "/" }) }) else {
      return
    }
    let isEndpoint =
      part.endpoint.map { HostName.addressKey($0.value) } == HostName.addressKey(address.value)
    if part.machineHint == nil, !(isVirtual && isEndpoint) { return part.machineHint = address }

    if part.nodes.isEmpty { part.nodes = [NodeFact(name: "", span: part.anchor)] }
    part.nodes[0].otherAddresses.append(address)
    if isVirtual { part.nodes[0].virtualAddresses.append(address.value) }
  }

  private func addVIP(_ address: Located<String>?, to part: inout ClusterFragment) {
    guard let address else { return }
    if IPAddress.parse(address.value) == nil {
      facts.report(
        "Talos expects a plain IP address here, not `\(address.value.prefix(60))`", address.span)
    }
    part.balancers.append(TalosEndpoint.virtualAddress(address, node: part.machineHint))
  }

  // MARK: Flags

  /// Adds the `extraArgs` of each component, and marks those that Talos rejects.
  func addFlags(to part: inout ClusterFragment) {
    for (kind, key, component) in Self.components {
      let path = isMainConfig ? "cluster.\(key)" : kind
      let own = isMainConfig ? facts.mapping(cluster?[key], path) : document(ofKind: kind)
      // Talos writes `config` to the scheduler's config file (controllers/k8s/control_plane_final.go).
      if component == .scheduler, let config = own?["config"], config["leaderElection"] != nil {
        part.flagSets.append(ComponentConfigReader(facts: facts).leaderElection(of: config))
      }
      guard let entry = own?.entry("extraArgs") else { continue }
      KubeadmArguments(
        facts: facts, name: "\(path).extraArgs", listsArguments: false, allowsListValues: true
      ).add(entry, of: component, to: &part)
      if component == .etcd, let image = own?.located("image"), let set = part.flagSets.popLast() {
        part.flagSets.append(
          set.of(version: image.map { String($0.split(separator: ":").last ?? "") }))
      }
      for (key, _) in entry.value.entries
      where TalosDeniedArguments.contains(
        key.text, of: component, isInDocument: !isMainConfig, isRecent: isRecent)
      {
        facts.mark(
          Located(key.text, key.valueSpan), .refusedArgument(component, .settled(by: "Talos")))
      }
    }
  }
}
