internal import ClusterModel
internal import FormatSupport
internal import InstallerFormats
internal import Syntax

extension KubesprayReader {
  /// Adds an etcd member for each host in the etcd group, or stacked etcd if kubeadm manages it.
  mutating func readEtcd() {
    part.etcdAnchor = groups.etcd.compactMap({ inventory[$0]?.span }).first ?? part.anchor
    switch groups.isEtcdDeclared ? .other : groups.tool {
    case .k3s: return readK3sDatastore()
    case .k0s: return part.setStacked(at: part.anchor)
    case .microk8s: return part.setDqlite(at: part.anchor)
    default: break
    }
    if let place = kubeadmEtcd() {
      part.stated.delegatesEtcdToKubeadm = true
      part.etcdAnchor = place
      part.setStacked(at: place)
      return
    }
    // `etcd_hosts` falls back to the control plane if there is no etcd group
    // (roles/kubespray_defaults/defaults/main/main.yml).
    let isAbsent = groups.etcd.isEmpty
    guard !isAbsent || groups.tool != .other else { return }
    let hosts = isAbsent ? controlPlane : etcd
    let place = statedAt(isAbsent ? groups.controlPlane : groups.etcd, "members")
    guard let place else {
      if part.stated.isPartialView { part.memberList = .open }
      return addMembers(hosts)
    }
    part.memberList = .complete(place)
    addMembers(hosts)
    let isStacked = hosts.allSatisfy { controlPlaneNames.contains($0.value) }
    if part.nodesStatedAt != nil {
      part.topology = Located(isStacked ? .stacked : .external, place)
    }
    if groups.tool != .other {
      // Every API server lists every member (`etcd_access_addresses`).
      part.endpointPolicy = Located(.all, place)
      addEventsCluster(hosts, place)
    }
  }

  /// Determines the k3s or RKE2 datastore from the variables. If they do not state it, it is assumed to be
  /// that of the usual playbooks: embedded etcd with several servers, and SQLite with one k3s server.
  private mutating func readK3sDatastore() {
    // Agents have a built-in load balancer across all servers (k3s pkg/agent/loadbalancer).
    part.stated.kubeletPath = Located(.everyServer, part.anchor)
    let settings = inventory.variableNames(files).sorted().compactMap { name in
      clusterVariable(name)?.text?.map { "\(name) \($0)" }
    }
    let store = settings.first {
      ["datastore-endpoint", "datastore_endpoint"].contains(
        where: $0.value.inLowercase.hasSubstring)
    }
    if let place = store?.span {
      part.flagSets = K3sDefaults.elsewhere(at: place, "the datastore endpoint determines this")
      part.stated.otherDatastore = Located("another datastore", place)
    } else if controlPlane.count > 1 || groups.isRKE2 {
      part.topology = Located(.stacked, part.anchor)
      part.memberList = .onEachNode
      part.flagSets = K3sDefaults.embedded(at: part.anchor)
      // RKE2 always embeds etcd, unless it is given a datastore.
      guard !groups.isRKE2,
        !settings.contains(where: { $0.value.hasSubstring("cluster-init") })
      else { return }
      part.stated.guesses.append(Located(.embeddedEtcd, part.anchor))
    } else {
      part.flagSets = K3sDefaults.elsewhere(at: part.anchor, "k3s uses SQLite as its datastore")
      part.stated.otherDatastore = Located("SQLite", part.anchor)
      part.stated.guesses.append(Located(.localDatastore, part.anchor))
    }
  }

  /// Returns the span of the setting that makes kubeadm manage etcd: `etcd_deployment_type:
  /// kubeadm`, or `etcd_kubeadm_enabled` up to kubespray 2.16.
  private mutating func kubeadmEtcd() -> Span? {
    guard groups.tool == .kubespray else { return nil }
    if let type = fact("etcd_deployment_type") {
      facts.check(
        "etcd_deployment_type", type, of: "kubespray", .fixedChoice("host docker kubeadm"))
      return type.value == "kubeadm" ? type.span : nil
    }
    guard let old = fact("etcd_kubeadm_enabled") else { return nil }
    return LooseBoolean.parse(old.value) == true ? old.span : nil
  }

  private mutating func addMembers(_ hosts: [Located<String>]) {
    for (index, host) in hosts.prefix(MachineLimit.most).enumerated() {
      part.members.append(member(host, index, suffix: ""))
      if !controlPlaneNames.contains(host.value) { part.etcdHosts.append(node(host)) }
    }
  }

  /// Returns the member on `host`. By default, kubespray names members `etcd1`, `etcd2`, … in group
  /// order, and kubeasz names them after their hosts.
  private func member(_ host: Located<String>, _ index: Int, suffix: String) -> MemberFact {
    let stated = known("etcd_member_name", of: host.value)
    let standard = groups.tool == .kubespray ? "etcd\(index + 1)" : host.value
    let name = (stated ?? Located(standard, host.span)).map { $0 + suffix }
    return MemberFact(name: name, node: host, at: host.span)
  }

  /// Adds the separate etcd cluster for events if `etcd_events_cluster_enabled` is set.
  private mutating func addEventsCluster(_ hosts: [Located<String>], _ place: Span) {
    guard groups.tool == .kubespray, let enabled = fact("etcd_events_cluster_enabled"),
      LooseBoolean.parse(enabled.value) == true
    else { return }
    var events = OverrideFact(name: "events", span: enabled.span)
    events.resources = [Located("/events", enabled.span)]
    events.topology = part.topology
    events.members = hosts.prefix(MachineLimit.most).enumerated().map {
      member($1, $0, suffix: "-events")
    }
    events.memberList = .complete(place)
    part.overrides.append(events)
  }
}
