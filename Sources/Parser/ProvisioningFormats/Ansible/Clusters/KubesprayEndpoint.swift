internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension KubesprayReader {
  /// Reads the k3s or RKE2 endpoint: a kube-vip VIP (techno-tim/k3s-ansible) or the join address.
  mutating func readServersEndpoint() {
    let address = fact("apiserver_endpoint") ?? fact("api_endpoint") ?? fact("rke2_api_ip")
    guard let address else { return }
    part.endpoint = Located("\(address.value):\(StandardPort.apiServer)", address.span)
    let isNode = part.hasNode(at: address) || part.nodes.contains { $0.name == address.value }
    if clusterVariable("api_endpoint") != nil { part.stated.installer = .k3sAnsible }
    if clusterVariable("rke2_api_ip") != nil { part.stated.installer = .rke2Ansible }
    guard !isNode, IPAddress.parse(address.value) != nil, let kind = vipHolder() else { return }
    part.addVIP(address, heldBy: kind, at: address.span)
  }

  /// Returns the program that the role runs on each server to hold the endpoint (lablabs.rke2,
  /// defaults/main.yml).
  private mutating func vipHolder() -> LoadBalancer.Kind? {
    if clusterVariable("apiserver_endpoint") != nil { return .kubeVIP }
    guard flag("rke2_ha_mode", default: false) else { return nil }
    // The role installs kube-vip only if keepalived is off (tasks/main.yml).
    if flag("rke2_ha_mode_keepalived", default: true) { return .keepalived }
    return flag("rke2_ha_mode_kubevip", default: false) ? .kubeVIP : nil
  }

  /// Reads how clients and workers reach the API servers.
  mutating func readAPIEndpoint() {
    readVirtualAddress()
    if readEndpoints() { return }
    if let balancer = clusterVariable("loadbalancer_apiserver") {
      part.kubesprayBalancer = balancer.nameSpan
      if let mapping = balancer.collection, mapping.kind == .mapping { readBalancer(mapping) }
      guard flag("loadbalancer_apiserver_localhost", default: false) else { return }
    } else {
      // The node-local load balancer is enabled unless an external one is defined
      // (roles/kubespray_defaults/defaults/main/main.yml).
      guard flag("loadbalancer_apiserver_localhost", default: true) else { return readFirstNode() }
    }
    let place = clusterVariable("loadbalancer_apiserver_localhost")?.nameSpan
    part.balancers.append(LoadBalancerFact(.nodeLocal, "node-local", at: place ?? part.anchor))
  }

  /// Reads `kube_apiserver_endpoint` and the optional internal endpoint for nodes
  /// (docs/operations/ha-mode.md). Returns whether either is set.
  private mutating func readEndpoints() -> Bool {
    let names = ["kube_apiserver_endpoint", "kube_apiserver_cluster_internal_endpoint"]
    guard let place = names.compactMap({ clusterVariable($0)?.nameSpan }).first else {
      return false
    }
    let texts = names.map { name in
      fact(name)?.map { text in
        String(text.split(separator: "/").dropFirst(text.hasSubstring("://") ? 1 : 0).first ?? "")
      }
    }
    part.endpoint = texts[0] ?? texts[1]
    if flag("loadbalancer_apiserver_localhost", default: false) {
      part.balancers.append(LoadBalancerFact(.nodeLocal, "node-local", at: place))
    } else if let inner = texts[1], let host = HostPort.parse(inner.value)?.host,
      part.nodes.contains(where: { $0.addresses.contains { $0.value == host } })
    {
      part.stated.kubeletPath = Located(.machine(host), inner.span)
    }
    return true
  }

  /// Sets the endpoint to the first control-plane node, which workers and clients use without
  /// `loadbalancer_apiserver`, even next to kube-vip (`kube_apiserver_endpoint` in roles/kubespray_defaults).
  private mutating func readFirstNode() {
    guard part.nodes.count > 1, let first = part.nodes.first else { return }
    let place = clusterVariable("loadbalancer_apiserver_localhost")?.nameSpan ?? first.span
    let port = fact("kube_apiserver_port")?.value ?? String(StandardPort.apiServer)
    part.stated.kubeletPath = Located(.machine(first.name), place)
    part.endpoint = Located(first.address?.value ?? first.name, place).withPort(port)
  }

  /// Reads `loadbalancer_apiserver`, an external load balancer known only by its address. Clients
  /// use `apiserver_loadbalancer_domain_name`, which resolves to that address.
  private mutating func readBalancer(_ mapping: DataNode) {
    let address = mapping.located("address").flatMap {
      resolvedValue($0, "loadbalancer_apiserver.address")
    }
    let domain = fact("apiserver_loadbalancer_domain_name")
    guard let host = part.hasNode(at: address) ? address : domain ?? address else { return }
    let port =
      mapping.located("port").flatMap { resolvedValue($0, "loadbalancer_apiserver.port") }?.value
      ?? fact("kube_apiserver_port")?.value ?? String(StandardPort.apiServer)
    part.endpoint = host.withPort(port)
    if host != address { part.stated.endpointAddress = address }
    guard !part.hasNode(at: address) else { return }

    part.stated.externalBalancer = mapping.span
    readBalancers(apiAddress: address?.value)
  }

  /// Returns kube-vip's lease timings, with the role's defaults (roles/kubernetes/node/defaults).
  private mutating func kubeVIPElection(at place: Span, usesBGP: Bool) -> KubeVIPFact {
    let names = ["kube_vip_leaseduration", "kube_vip_renewdeadline", "kube_vip_retryperiod"]
    let timings = zip(names, [Int64(5), 3, 1]).map { name, standard -> Fact<Int64> in
      guard clusterVariable(name) != nil else { return .defaulted(standard) }
      guard let text = fact(name), let seconds = Int32(text.value) else {
        return .unknown("\(name) is not a number")
      }
      return .stated(Int64(seconds), text.span)
    }
    var election = KubeVIPFact(span: place)
    election.variablePrefix = "kube_"
    election.lease = timings[0]
    election.renewDeadline = timings[1]
    election.retryPeriod = timings[2]
    election.usesBGP = .defaulted(usesBGP)
    election.electsLeader = .defaulted(kubeVIPElectsLeader())
    return election
  }

  private mutating func kubeVIPElectsLeader() -> Bool {
    flag("kube_vip_leader_election_enabled", default: flag("kube_vip_arp_enabled", default: false))
  }

  /// Returns the behavior of the role's static pod, which uses the local API server
  /// (roles/kubernetes/node/templates/manifests/kube-vip.manifest.j2).
  private mutating func kubeVIPRelease(at place: Span, usesBGP: Bool) -> VIPRelease {
    var settings = KubeVIPFact(span: clusterVariable("kube_vip_bgp_enabled")?.nameSpan ?? place)
    settings.usesBGP = .defaulted(usesBGP)
    settings.electsLeader = .defaulted(kubeVIPElectsLeader())
    settings.leaseServer = Located(.ownNode, place)
    // kubespray 2.31 ignores this variable, and a release that uses it may get a check that cannot pass.
    if usesBGP, clusterVariable("kube_vip_control_plane_health_check_address") != nil {
      return .unknown
    }
    if flag("kube_vip_lb_enable", default: false), let method = fact("kube_vip_lb_fwdmethod") {
      settings.forwardsToOtherNodes = .defaulted(
        KubeVIPFact.forwardingMethods.contains(method.value.inLowercase))
    }
    return settings.vipRelease
  }

  /// Whether `loadbalancer_apiserver` is kube-vip's address whatever its value is, or is not set at all.
  private var isEndpointTheVIPVariable: Bool {
    guard let balancer = clusterVariable("loadbalancer_apiserver") else { return true }
    guard let endpoint = balancer.collection?.located("address")?.value else { return false }

    let reference = endpoint.filter { !$0.isWhitespace }
    return reference == "{{kube_vip_address}}"
      || endpoint == clusterVariable("kube_vip_address")?.text?.value
  }

  /// Reads the VIP that kube-vip holds on the control-plane nodes (roles/kubernetes/node).
  private mutating func readVirtualAddress() {
    guard flag("kube_vip_enabled", default: false),
      flag("kube_vip_controlplane_enabled", default: false),
      let written = clusterVariable("kube_vip_address")?.text
    else { return }

    // kube-vip runs even if Ansible computes its address, but may then hold another than the endpoint.
    let knownAddress = fact("kube_vip_address")
    guard knownAddress != nil || isEndpointTheVIPVariable else { return }

    // Both modes are off by default, and kube-vip exits without one (pkg/manager/manager.go).
    let hasMode = ["kube_vip_arp_enabled", "kube_vip_bgp_enabled"].contains {
      clusterVariable($0) != nil && flag($0, default: true)
    }
    if hasMode {
      let place = knownAddress?.span ?? written.span
      part.addVIP(knownAddress, heldBy: .kubeVIP, at: place)
      let usesBGP = flag("kube_vip_bgp_enabled", default: false)
      let election = kubeVIPElection(at: place, usesBGP: usesBGP)
      let release = kubeVIPRelease(at: place, usesBGP: usesBGP)
      for index in part.balancers.indices {
        part.balancers[index].kubeVIP = election
        part.balancers[index].installedVIPRelease = release
        part.balancers[index].usesBGP = usesBGP
        part.balancers[index].directPort =
          fact("kube_apiserver_port").map { Int($0.value) } ?? StandardPort.apiServer
      }
      return
    }
    guard let address = knownAddress else { return }

    let message = "kube-vip exits without `kube_vip_arp_enabled` or `kube_vip_bgp_enabled`"
    let endpoint = clusterVariable("loadbalancer_apiserver")?.collection?.located("address")
    guard
      endpoint.flatMap({ resolvedValue($0, "loadbalancer_apiserver.address") })?.value
        == address.value
    else {
      return facts.addMissingFact(.vip, "who holds \(address.value): \(message)", address.span)
    }
    facts.report(message, address.span)
    part.addVIP(address, heldBy: .kubeVIP, at: address.span)
    for index in part.balancers.indices where part.balancers[index].kind == .kubeVIP {
      part.balancers[index].mismatch = Located(.refused, address.span)
    }
  }
}
