internal import ClusterModel
internal import ComponentFormats
package import FormatSupport
internal import Syntax

/// The RKE `cluster.yml` format: nodes, their roles and service settings.
package enum RKEFormat: Format {
  package static let signature: Signature = .all(.key("nodes"), "controlplane")

  package static func detect(_ input: FormatInput) -> Detection {
    let outline = input.outline
    guard outline.has(key: "nodes"), !outline.has(key: "apiVersion") else { return .none }
    return input.contains("role:") && input.contains("address:") ? .certain : .possible
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    ReadResult(input, detect: detect(input), keys: .rke, documents: RKEReader.read)
  }
}

/// Reads one `cluster.yml`.
struct RKEReader {
  private let root: DataNode
  private var part: ClusterFragment
  private var facts: FactReader

  static func read(_ root: DataNode, _ facts: FactReader) -> [ClusterFragment]? {
    guard root.kind == .mapping, root["apiVersion"] == nil, let nodes = root.entry("nodes"),
      nodes.value.kind == .sequence, nodes.value.children.contains(where: hasRole)
    else { return nil }
    var reader = RKEReader(
      root: root, part: ClusterFragment(format: .rke, anchor: nodes.key.span, isWhole: true),
      facts: facts)
    reader.read(nodes)
    reader.part.addFlagSections(of: .rke, in: root.span)
    return [reader.part]
  }

  /// Whether a node has an RKE role, which distinguishes the file from others with a `nodes` key.
  private static func hasRole(_ node: DataNode) -> Bool {
    guard let role = node["role"] else { return false }
    return roles(role).contains(where: known.contains)
  }

  private static let known = ["controlplane", "etcd", "worker"]

  private static func roles(_ node: DataNode) -> [String] {
    if node.kind == .scalar {
      return node.text.split(separator: ",").map { $0.filter { $0 != " " } }
    }
    return node.texts.map(\.value)
  }

  private mutating func read(_ nodes: (key: DataNode, value: DataNode)) {
    part.name = facts.fact(root["cluster_name"], "cluster_name")
    part.kubernetesVersion = facts.fact(
      root["kubernetes_version"], "kubernetes_version", topic: .distributionVersion)
    var list = HostList(field: "nodes")
    for (index, node) in nodes.value.items.enumerated() {
      if let entry = readNode(node, "nodes[\(index)]") { list.append(entry) }
    }
    let place = list.entries.count == nodes.value.count ? nodes.key.span : nil
    list.addNodes(to: &part, facts: facts, statedAt: place)
    readEtcd(list, place)
    readFlags()
    // RKE runs nginx on each node that has no API server (cluster/plan.go, BuildProxyProcess).
    part.balancers.append(LoadBalancerFact(.nodeLocal, "nginx-proxy", at: part.anchor))
  }

  private mutating func readNode(_ node: DataNode, _ name: String) -> HostEntry? {
    guard let node = facts.mapping(node, name) else { return nil }
    let given = KeyTable.of(.rke)?.value(of: "role", in: node, at: "nodes")
    if let role = given?.oneOrMore.first(where: { Placeholder.isUnknown($0.value) }) {
      facts.mark(role)
      facts.addMissingFact(
        "\(name).role", "\(name).role contains an unresolved placeholder", role.span)
      return nil
    }
    let roles = (given.map(Self.roles) ?? []).map { role in
      guard !Self.known.contains(role), !Placeholder.isUnknown(role) else { return role }
      facts.report(
        "RKE does not recognize the role `\(role.prefix(60))`", node["role"]?.span ?? node.span)
      return Spelling.nearest(to: role, among: Self.known) ?? role
    }
    let address = facts.known(node["address"], "\(name).address")
    var entry = HostEntry(place: address?.span ?? node.span)
    entry.isControlPlane = roles.contains("controlplane")
    entry.isEtcd = roles.contains("etcd")
    entry.isWorker = roles.contains("worker")
    // The name that RKE gives the node (hosts/hosts.go).
    entry.name = facts.known(node["hostname_override"], "\(name).hostname_override")
    entry.label = address
    let inner = facts.known(node["internal_address"], "\(name).internal_address")
    entry.add(address: inner)
    entry.add(address: address)
    entry.domains = HostEntry.domains(node["labels"])
    return entry
  }

  private mutating func readEtcd(_ list: HostList, _ place: Span?) {
    let services = facts.mapping(root["services"], "services")
    let etcd = services?.entry("etcd")
    part.etcdAnchor = etcd?.key.span ?? part.anchor
    if let urls = etcd?.value.entry("external_urls"), urls.value.count > 0 {
      part.topology = Located(.external, urls.key.span)
      part.endpointList = facts.knownTexts(urls.value, "services.etcd.external_urls")
      return
    }
    list.addMembers(to: &part, statedAt: place)
    // Every API server lists every member (services/etcd.go, GetEtcdConnString).
    part.endpointPolicy = Located(.all, place ?? part.anchor)
    // cluster/defaults.go.
    part.addDerived(
      .etcd, Installer.rke.etcdFlags, at: part.etcdAnchor,
      absence: .isUnknown("RKE sets additional flags"))
  }

  private mutating func readFlags() {
    let services = root["services"]
    let components: [(String, Component)] = [
      ("etcd", .etcd), ("kube-api", .apiServer), ("kube-controller", .controllerManager),
      ("scheduler", .scheduler),
    ]
    // kontainer-driver-metadata rke/k8s_service_options.go.
    part.addAnonymousAuthDisabled()
    let isNew = part.kubernetesVersion.flatMap { KubernetesVersion.parse($0.value) }.map {
      $0 >= KubernetesVersion(major: 1, minor: 25, patch: nil)
    }
    if let policy = services?["kube-api"]?["pod_security_policy"], policy.bool() == true,
      isNew == true
    {
      facts.report(
        "RKE rejects this setting on Kubernetes 1.25 and later; remove it", policy.valueSpan)
    }
    facts.markKubelet(flags: services?["kubelet"]?["extra_args"])
    for (key, component) in components {
      if component.electsLeader { part.addDerived(component, [("leader-elect", "true")]) }
      part.addUnresolvedFlags(of: component, in: services?[key])
      part.add(
        mapping: services?[key]?.entry("extra_args"), "services.\(key).extra_args", of: component,
        by: "RKE", facts)
    }
  }
}
