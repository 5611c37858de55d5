internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

/// Reads one KubeKey document.
struct KubeKeyReader {
  let spec: DataNode?
  var part: ClusterFragment
  var facts: FactReader
  /// The hosts, keyed by name.
  var hosts: [String: HostEntry] = [:]

  static func read(_ root: DataNode, _ facts: FactReader) -> [ClusterFragment]? {
    guard root.kind == .mapping, root["apiVersion"]?.text.hasPrefix(KubeKeyFormat.group) == true,
      let kind = root["kind"], kind.kind == .scalar
    else { return nil }
    var reader = KubeKeyReader(
      spec: root["spec"],
      part: ClusterFragment(format: .kubekey, anchor: kind.valueSpan, isWhole: true), facts: facts)
    reader.part.name = root["metadata"]?.located("name")
    switch kind.text {
    case "Cluster":
      reader.readCluster()
      reader.part.addFlagSections(of: .kubeKey3, in: root.span)
    case "Inventory": reader.readInventory()
    default:
      return facts.skipDocument("the KubeKey kind \(kind.text.prefix(60)) does not define hosts")
    }
    return [reader.part]
  }

  private mutating func readCluster() {
    guard let spec = facts.mapping(spec, "spec") else { return }
    part.kubernetesVersion = facts.fact(
      spec["kubernetes"]?["version"], "kubernetes.version", topic: .distributionVersion)
    let items = facts.items(spec["hosts"], "spec.hosts") ?? []
    for (index, item) in items.enumerated() { readHost(item, "spec.hosts[\(index)]") }
    guard let groups = facts.mapping(spec["roleGroups"], "spec.roleGroups"), !items.isEmpty else {
      facts.addMissingFact(.nodeCount, "no hosts are listed", part.anchor)
      return
    }
    let masters = ["control-plane", "master", "controlPlane", "control_plane"]
    let controlPlane = masters.compactMap { groups.entry($0) }.first
    let place = assign(controlPlane, "roleGroups") { $0.isControlPlane = true }
    _ = assign(groups.entry("worker"), "roleGroups") { $0.isWorker = true }
    let etcd = groups.entry("etcd")
    let etcdPlace = assign(etcd, "roleGroups") { $0.isEtcd = true }
    let list = makeList(items)
    list.addNodes(to: &part, facts: facts, statedAt: place)
    readEtcd(list, spec.entry("etcd"), etcdPlace)
    readAPIEndpoint(spec["controlPlaneEndpoint"])
    readFlags(spec)
  }

  private func makeList(_ items: [DataNode]) -> HostList {
    var list = HostList(field: "spec.hosts")
    for item in items {
      guard let name = item.located("name"), var entry = hosts[name.value] else { continue }
      // Each entry keeps its own span and addresses so that duplicate names can be reported.
      if entry.place != name.span {
        let again = self.entry(item, name)
        entry.name = name
        entry.place = name.span
        entry.addresses = again.addresses
        entry.exclusiveAddresses = again.exclusiveAddresses
      }
      list.append(entry)
    }
    for (name, entry) in hosts.sorted(by: { $0.key < $1.key })
    where !items.contains(where: { $0["name"]?.text == name }) { list.append(entry) }
    return list
  }

  private mutating func readHost(_ item: DataNode, _ field: String) {
    guard let host = facts.mapping(item, field) else { return }
    guard let name = facts.fact(host["name"], "\(field).name") else { return }
    for key in ["address", "internalAddress"] { _ = facts.known(host[key], "\(field).\(key)") }
    if hosts[name.value] == nil { hosts[name.value] = entry(host, name) }
  }

  /// Builds a host entry. `internalAddress` may have an IPv6 address after a comma.
  private func entry(_ host: DataNode, _ name: Located<String>) -> HostEntry {
    var entry = HostEntry(place: name.span)
    entry.name = name
    let inner = host.known("internalAddress")
    entry.add(address: inner?.pieces.first)
    // Hosts with a custom SSH port may share one address.
    entry.add(address: host.known("address"), isOwn: (host["port"]?.text ?? "22") == "22")
    entry.domains = HostEntry.domains(host["labels"])
    return entry
  }

  /// Assigns a role to a group's hosts. Returns the group's span if it is nonempty and fully known.
  private mutating func assign(
    _ group: (key: DataNode, value: DataNode)?, _ field: String,
    _ role: (inout HostEntry) -> Void
  ) -> Span? {
    guard let group, let items = facts.items(group.value, "\(field).\(group.key.text)") else {
      return nil
    }
    var isKnown = !items.isEmpty
    for (index, item) in items.enumerated() {
      let name = "\(field).\(group.key.text)[\(index)]"
      guard let text = facts.fact(item, name) else {
        isKnown = false
        continue
      }
      for host in expand(text) {
        var entry = hosts[host] ?? HostEntry(place: text.span)
        if hosts[host] == nil {
          facts.report(
            "`\(host.prefix(60))` is in group \(group.key.text) but is not listed in `hosts`",
            text.span
          )
          // Keep a host that is named explicitly, but not one from a range that may overshoot.
          if host != text.value { continue }
          entry.name = text
        }
        role(&entry)
        hosts[host] = entry
      }
    }
    return isKnown ? group.key.span : nil
  }

  /// Expands a range such as `node[1:3]`. KubeKey does not pad the numbers and drops any suffix
  /// (apis/kubekey/v1alpha2/cluster_types.go, getHostsRange).
  private mutating func expand(_ text: Located<String>) -> [String] {
    guard text.value.hasSubstring("["), text.value.hasSubstring("]"), text.value.hasSubstring(":")
    else {
      return [text.value]
    }
    let pieces = text.value.split(separator: "[", maxSplits: 1, omittingEmptySubsequences: false)
    let range = (pieces.last ?? "").prefix { $0 != "]" }
    let bounds = range.split(separator: ":", omittingEmptySubsequences: false).map { Int($0) }
    guard bounds.count == 2, let first = bounds[0], let last = bounds[1], first >= 0, last >= 0,
      last - first < HostList.maxHosts
    else {
      facts.report("[\(range.prefix(60))] is not a valid host range", text.span)
      return []
    }
    return first > last ? [] : (first...last).map { "\(pieces[0])\($0)" }
  }
}

extension KubeKeyReader {
  // MARK: KubeKey 4 and later

  /// Reads `spec.hosts`, which is keyed by name, and `spec.groups`, which may be nested.
  private mutating func readInventory() {
    guard let spec = facts.mapping(spec, "spec") else { return }
    let machines = facts.mapping(spec["hosts"], "spec.hosts")
    var list = HostList(field: "spec.hosts")
    for entry in machines.entries where entry.key.kind == .scalar {
      let name = Located(entry.key.text, entry.key.valueSpan)
      var host = HostEntry(place: name.span)
      host.name = name
      let inner = facts.known(entry.value["internal_ipv4"], "\(name.value).internal_ipv4")
      host.add(address: inner)
      let outer = facts.known(entry.value["connector"]?["host"], "\(name.value).connector.host")
      host.add(address: outer, isOwn: inner == nil)
      hosts[name.value] = host
    }
    guard let groups = facts.mapping(spec["groups"], "spec.groups") else {
      facts.addMissingFact(.nodeCount, "no role groups are listed", part.anchor)
      return
    }
    let place = assignGroup(groups, "kube_control_plane") { $0.isControlPlane = true }
    _ = assignGroup(groups, "kube_worker") { $0.isWorker = true }
    let etcd = assignGroup(groups, "etcd") { $0.isEtcd = true }
    for (_, entry) in hosts.sorted(by: { $0.key < $1.key }) { list.append(entry) }
    list.addNodes(to: &part, facts: facts, statedAt: place)
    part.etcdAnchor = groups.entry("etcd")?.key.span ?? part.anchor
    list.addMembers(to: &part, statedAt: etcd)
    // The API servers list every host of the group, unless a `Config` leaves etcd to kubeadm.
    part.endpointPolicy = etcd.map { Located(.all, $0) }
    addEtcdDefaults()
  }

  /// Assigns a role to the hosts of a group and its subgroups. A host that appears only in a group
  /// is treated as if it were listed in `spec.hosts`.
  private mutating func assignGroup(
    _ groups: DataNode, _ name: String, _ role: (inout HostEntry) -> Void
  ) -> Span? {
    var names = [name]
    var places: [Span?] = []
    // Visit each group once, because groups may contain each other.
    for index in 0..<groups.count where names.indices.contains(index) {
      guard let group = groups.entry(names[index]),
        let body = facts.mapping(group.value, names[index])
      else { continue }
      names += (body["groups"]?.texts ?? []).map(\.value).filter { !names.contains($0) }
      guard let list = body.entry("hosts") else { continue }
      for text in list.value.texts where hosts[text.value] == nil {
        var host = HostEntry(place: text.span)
        host.name = text
        hosts[text.value] = host
      }
      places.append(assign((group.key, list.value), "spec.groups", role))
    }
    return places.contains(nil) ? nil : places.first ?? nil
  }

  /// Reads `etcd.type`: systemd units on the hosts of the `etcd` group (the default), kubeadm
  /// static pods, or an external cluster (apis/kubekey/v1alpha2/etcd_types.go, default.go).
  mutating func readEtcd(
    _ list: HostList, _ etcd: (key: DataNode, value: DataNode)?, _ place: Span?
  ) {
    part.etcdAnchor = etcd?.key.span ?? place ?? part.anchor
    let settings = facts.mapping(etcd?.value, "etcd")
    let type = facts.fact(settings?["type"], "etcd.type")
    switch type?.value {
    case "kubeadm":
      part.setKubeadmEtcd(at: type?.span ?? part.anchor)
    case "external":
      part.topology = Located(.external, type?.span ?? part.anchor)
      let external = facts.mapping(settings?["external"], "etcd.external")
      part.endpointList = facts.knownTexts(external?["endpoints"], "etcd.external.endpoints")
    default:
      list.addMembers(to: &part, statedAt: place)
      part.endpointPolicy = Located(.all, place ?? part.anchor)
      addEtcdDefaults()
    }
    part.addEtcdFields(
      of: .kubeKey3, and: ["quota-backend-bytes": "quotaBackendBytes"], in: settings, facts)
  }

  /// Adds the timings of the etcd units that KubeKey writes.
  private mutating func addEtcdDefaults() {
    part.addDerived(
      .etcd, Installer.kubeKey.etcdFlags, at: part.etcdAnchor,
      absence: .isUnknown("KubeKey sets additional flags"))
  }

  /// Reads the API endpoint: HAProxy on every worker, kube-vip on the control-plane nodes, or an
  /// external load balancer. The default is the first node (default.go, SetDefaultLBCfg).
  mutating func readAPIEndpoint(_ node: DataNode?) {
    let settings = facts.mapping(node, "controlPlaneEndpoint")
    let kind = facts.fact(
      settings?["internalLoadbalancer"], "controlPlaneEndpoint.internalLoadbalancer")
    let address = facts.fact(settings?["address"], "controlPlaneEndpoint.address")
    let domain = facts.fact(settings?["domain"], "controlPlaneEndpoint.domain")
    let port =
      facts.fact(settings?["port"], "controlPlaneEndpoint.port")?.value
      ?? String(StandardPort.apiServer)
    if kind?.value == "haproxy", let kind {
      part.balancers.append(LoadBalancerFact(.nodeLocal, "haproxy", at: kind.span))
      return
    }
    if kind?.value == "kube-vip", let kind, let address {
      part.addVIP(address, heldBy: .kubeVIP, at: kind.span)
    }
    let isOutside = settings?["externalDNS"]?.bool() == true
    let isDirect = part.hasNode(at: address) || kind?.value == "kube-vip"
    let usesDomain = !isDirect && (address != nil || isOutside)
    let host = usesDomain ? (domain ?? address) : address
    guard let host else {
      if !isOutside, let first = part.nodes.first {
        part.endpoint = (first.address ?? Located(first.name, first.span)).withPort(port)
      }
      return
    }
    part.endpoint = host.withPort(port)
    if !isOutside, host != address { part.stated.endpointAddress = address }
  }

  /// Reads `apiserverArgs` and its siblings, which are lists of `name=value`.
  mutating func readFlags(_ spec: DataNode) {
    let kubernetes = facts.mapping(spec["kubernetes"], "kubernetes")
    for (key, component) in [
      ("apiserverArgs", Component.apiServer), ("controllerManagerArgs", .controllerManager),
      ("schedulerArgs", .scheduler),
    ] {
      if component.electsLeader { part.addDerived(component, [("leader-elect", "true")]) }
      part.add(
        assignments: kubernetes?.entry(key), "kubernetes.\(key)", of: component, facts,
        absence: component.electsLeader ? .isDefault : .isUnknown("KubeKey sets additional flags"))
    }
  }
}
