internal import ClusterModel
internal import Syntax

/// Plans the path from clients to the API servers.
extension PlanRequest {
  /// Replaces the VIP, along with an endpoint or a managed load balancer that had the old address.
  package mutating func setVirtualAddress(_ address: String) {
    guard address != virtualAddress else { return }
    if let old = endpoint.flatMap(HostPort.parse), old.host == virtualAddress {
      endpoint = HostPort(host: address, port: old.port).text
    }
    virtualAddress = address
    kept.managed.removeAll { $0.kind != .nodeLocal }
    kept.vip = address
  }

  /// Applies what follows from the other settings and from the tools that will run the cluster.
  package mutating func complete(for tools: [ArtifactTool]) {
    self.tools = tools
    // Only a standby can take over.
    if takeoverLimit != nil, maxNodes > 1 { minControlPlaneNodes = max(minControlPlaneNodes, 2) }
    if layout == .any, tools.contains(where: \.embedsEtcd) { layout = .stacked }
    if existing == nil, virtualAddress != nil, balancers.atLeast == 0 {
      balancers.atLeast = min(
        balancers.atMost, zones.flatMap(\.machines).count { $0.role == .loadBalancer })
    }
    let emitted = ArtifactTool.allCases.filter(tools.contains).firstResult(\.balancerKind)
    // Talos has a VIP of its own.
    let isTalos = tools.contains(.talos) || tools.isEmpty && existing?.managingTool == .talos
    kept.kind = emitted ?? (tools.contains(.talos) ? .other : nil)
    if let virtualAddress, balancers.atLeast == 0, kept.hosted.isEmpty,
      kept.managed.allSatisfy({ $0.kind == .nodeLocal })
    {
      kept.hostOnEveryNode(balancerKind ?? (isTalos ? .other : .kubeVIP), vip: virtualAddress)
      balancers.atMost = 0
    }
    if emitted != nil, !kept.hosted.isEmpty { kept.vip = virtualAddress }
    if existing == nil || servers != nil || kept.vip != nil || !tools.isEmpty,
      let virtualAddress,
      let address = endpoint.map(HostPort.parse) ?? HostPort(host: virtualAddress, port: nil),
      address.port == nil
    {
      endpoint = HostPort(host: address.host, port: defaultEndpointPort).text
    }
  }

  /// Whether a proxy shares its machine with an API server.
  var hasProxyOnNodes: Bool {
    kept.hosted.contains { (kept.kind ?? $0.balancer.kind).isProxy }
  }

  var defaultEndpointPort: Int {
    hasProxyOnNodes ? StandardPort.proxyOnNodes : StandardPort.apiServer
  }

  /// The request with the nodes' failure rate for load balancer machines; `nil` unless they have none.
  var withBalancerFailureRate: PlanRequest? {
    guard let failureRates, let rate = failureRates.classes[FailureClass.node.name],
      [FailureClass.machine, .loadBalancer].allSatisfy({ failureRates.classes[$0.name] == nil })
    else { return nil }
    var request = self
    request.failureRates = FailureRates(
      classes: failureRates.classes.merging([FailureClass.machine.name: rate]) { $1 },
      elements: failureRates.elements)
    request.assumesBalancerFailureRate = true
    return request
  }
}
