internal import ClusterModel
internal import ComponentFormats
package import FormatSupport
internal import Syntax

/// The KubeOne manifest format. The hosts may come from Terraform output instead of the manifest.
package enum KubeOneFormat: Format {
  /// The current and the former API group of KubeOne's config.
  package static let groups = ["kubeone.k8c.io/", "kubeone.io/"]

  package static let signature: Signature = .words(groups)

  package static func detect(_ input: FormatInput) -> Detection {
    guard input.outline.has(anyGroup: groups) else { return .none }
    return input.looksLikeScript ? .possible : .certain
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    ReadResult(input, detect: detect(input), keys: .kubeOne, documents: KubeOneReader.read)
  }
}

/// Reads one `KubeOneCluster`. KubeOne uses kubeadm, so etcd is stacked and each API server uses
/// its local member.
struct KubeOneReader {
  private let root: DataNode
  private var part: ClusterFragment
  private var facts: FactReader

  static func read(_ root: DataNode, _ facts: FactReader) -> [ClusterFragment]? {
    guard root.kind == .mapping, let version = root["apiVersion"],
      KubeOneFormat.groups.contains(where: { version.text.hasPrefix($0) }),
      let kind = root["kind"], kind.kind == .scalar
    else { return nil }
    guard kind.text == "KubeOneCluster" else {
      return facts.skipDocument("the KubeOne kind \(kind.text.prefix(60)) does not define hosts")
    }
    var reader = KubeOneReader(
      root: root, part: ClusterFragment(format: .kubeone, anchor: kind.valueSpan, isWhole: true),
      facts: facts)
    reader.read()
    return [reader.part]
  }

  private mutating func read() {
    part.name = facts.fact(root["name"], "name")
    part.kubernetesVersion = facts.fact(
      root["versions"]?["kubernetes"], "versions.kubernetes", topic: .distributionVersion)
    part.setStacked(at: part.anchor)
    readHosts()
    readEndpoint()
    readFlags()
  }

  private mutating func readHosts() {
    let controlPlane = facts.mapping(root["controlPlane"], "controlPlane")
    let field = controlPlane?.entry("hosts")
    guard let items = facts.items(field?.value, "controlPlane.hosts"), let field, !items.isEmpty
    else {
      if readNodeSets(controlPlane) { return }
      facts.addMissingFact(
        .nodeCount,
        "no control-plane hosts are listed; KubeOne reads them from the Terraform output",
        part.anchor)
      return
    }
    var list = HostList(field: "controlPlane.hosts")
    for (index, item) in items.enumerated() {
      if var entry = readHost(item, "controlPlane.hosts[\(index)]") {
        entry.isControlPlane = true
        list.append(entry)
      }
    }
    let place = list.entries.count == items.count ? field.key.span : nil
    let workers = facts.mapping(root["staticWorkers"], "staticWorkers")?["hosts"]
    for (index, item) in (facts.items(workers, "staticWorkers.hosts") ?? []).enumerated() {
      if var entry = readHost(item, "staticWorkers.hosts[\(index)]") {
        entry.isWorker = true
        list.append(entry)
      }
    }
    list.addNodes(to: &part, facts: facts, statedAt: place)
    // The worker count is unknown because machine-controller may create more workers.
    part.stated.workers = nil
  }

  /// Reads `nodeSets` (KubeOne 1.13), the machines that KubeOne provisions. Returns whether any exist.
  private mutating func readNodeSets(_ controlPlane: DataNode?) -> Bool {
    guard let field = controlPlane?.entry("nodeSets"),
      let sets = facts.items(field.value, "controlPlane.nodeSets"), !sets.isEmpty
    else { return false }
    var list = HostList(field: "controlPlane.nodeSets")
    var isComplete = true
    for (index, set) in sets.enumerated() {
      let name = "controlPlane.nodeSets[\(index)]"
      let replicas = facts.number(set["replicas"], "\(name).replicas")
      let label = facts.known(set["name"], "\(name).name")?.value ?? "control-plane-\(index + 1)"
      isComplete = list.add(replicas, named: label) { $0.isControlPlane = true } && isComplete
    }
    list.addNodes(to: &part, facts: facts, statedAt: isComplete ? field.key.span : nil)
    part.stated.workers = nil
    return true
  }

  private mutating func readHost(_ node: DataNode, _ name: String) -> HostEntry? {
    guard let host = facts.mapping(node, name) else { return nil }
    var entry = HostEntry(place: host.span)
    let inner = facts.known(host["privateAddress"], "\(name).privateAddress")
    let outer = facts.known(host["publicAddress"], "\(name).publicAddress")
    entry.place = inner?.span ?? outer?.span ?? host.span
    entry.name = facts.known(host["hostname"], "\(name).hostname")
    entry.add(address: inner)
    // Hosts with a custom SSH port may share one address.
    entry.add(address: outer, isOwn: (host["sshPort"]?.text ?? "22") == "22")
    entry.domains = HostEntry.domains(host["labels"])
    return entry
  }

  private mutating func readEndpoint() {
    let endpoint = facts.mapping(root["apiEndpoint"], "apiEndpoint")
    guard let host = facts.fact(endpoint?["host"], "apiEndpoint.host") else {
      guard part.nodes.count > 1, endpoint?["host"] == nil else { return }
      // The default is the first host's public address (pkg/apis/kubeone/v1beta2/defaults.go,
      // SetDefaults_APIEndpoints).
      let first = root["controlPlane"]?["hosts"]?.item(0)
      let key = first?.located("publicAddress") == nil ? "privateAddress" : "publicAddress"
      if let address = first?.known(key) {
        part.endpoint = address.withPort(String(StandardPort.apiServer))
      }
      facts.addMissingFact(
        "endpoint",
        "apiEndpoint is not set, so KubeOne uses the first host's address unless the Terraform "
          + "output defines a load balancer", part.anchor)
      return
    }
    let port =
      facts.fact(endpoint?["port"], "apiEndpoint.port")?.value ?? String(StandardPort.apiServer)
    part.endpoint = host.withPort(port)
  }

  private mutating func readFlags() {
    let lacksComponents = ["v1alpha1", "v1beta1"].contains {
      root["apiVersion"]?.text.hasSuffix($0) == true
    }
    if !lacksComponents { part.addFlagSections(of: .kubeOne, in: root.span) }

    let components = facts.mapping(root["controlPlaneComponents"], "controlPlaneComponents")
    for (key, component) in Component.sectionKeys {
      // kubeadm enables leader election (cmd/kubeadm/app/phases/controlplane/manifests.go).
      if component.electsLeader { part.addDerived(component, [("leader-elect", "true")]) }
      part.add(
        mapping: components?[key]?.entry("flags"), "controlPlaneComponents.\(key).flags",
        of: component, by: "KubeOne", facts)
    }
  }
}
