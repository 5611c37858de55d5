package import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import Rules
internal import SpecFormats
package import Syntax

/// Builds the `Cluster` spec of a cluster from the model alone, for `convert`, `improve` and `plan`.
package struct SpecBuilder {
  /// Whether to use the short forms of keys, and one line for each machine.
  package var isCompact = false
  /// Whether to write `connectsTo` even if it has its default, because another file leaves it in doubt.
  package var statesLocalPath = false
  /// The files to list under `sources`.
  package var sources: [(path: String, node: String?)] = []
  /// The meaning of each placeholder, for the `replace:` comment on its lines.
  package var placeholders: [String: String] = [:]
  /// The values that a fix made up, which keep their marks.
  package var madeUp: [MadeUpValue]

  let cluster: Cluster
  let flags: ComponentFlags
  /// The etcd endpoint policy of each API server.
  private let policies: [EndpointPolicy?]

  package init(_ cluster: Cluster) {
    self.cluster = cluster
    madeUp = cluster.stated.marks.compactMap(\.madeUpValue)
    flags = ComponentFlags(cluster).pinningDefaults(of: cluster)
    policies = cluster.apiServers.map { server in
      if case .policy(let policy) = server.servers.source { return policy }
      // A spec would assume other members for a running node that has lost its own.
      if server.servers.source == .assumed, server.servers.members.isEmpty,
        cluster.etcd.members.contains(where: { $0.node != nil })
      {
        return .local
      }
      // Unless etcd is stacked, a spec assumes that every member is listed.
      if server.servers.source == .assumed, cluster.etcd.topology?.value != .stacked,
        server.servers.members.count == 1, cluster.etcd.members.count > 1
      {
        return .local
      }
      // External members on the nodes are written as stacked, for which a spec assumes only the local one.
      let isExternalOnNodes =
        cluster.etcd.topology?.value == .external && cluster.placement(of: cluster.etcd) == .stacked
      if server.servers.source == .assumed, isExternalOnNodes { return .all }
      // A new member has no address yet, so the list cannot be written out.
      guard server.listsNewMember else { return nil }
      return server.servers.members.count > 1 ? .all : .local
    }
  }

  /// The document as YAML.
  package var yaml: String {
    SpecYAML(document, isCompact: isCompact, placeholders: placeholders, madeUp: madeUp).text
  }

  /// The whole document.
  package var document: JSONValue {
    var root = SpecMap()
    root.add("apiVersion", ClusterSchema.apiVersion)
    root.add("kind", ClusterSchema.kind)
    root.add("metadata", .object([("name", .text(cluster.name))]))
    root.addEvenIfEmpty("spec", spec)
    return root.value
  }

  /// The value of its `spec` key.
  package var spec: JSONValue {
    var spec = SpecMap()
    let release = cluster.version.map { "\($0.major).\($0.minor)" }
    spec.add("kubernetesVersion", cluster.kubernetesVersion?.value ?? release)
    spec.add(
      "profile",
      cluster.stated.profile.map { $0.value?.rawValue ?? "auto" } ?? impliedProfile?.rawValue)
    spec.add("managedBy", cluster.managingTool?.option)
    spec.add("partial", .texts(partialLists))
    spec.add("seen", .texts(seen))
    spec.add("controlPlane", controlPlane)
    spec.add("datastore", cluster.stated.otherDatastore?.value.withoutCredentials)
    spec.add("etcd", etcd ?? unknownEtcd)
    // The sections of one config fail together, so as separate entries they would look redundant.
    let balancers =
      cluster.balancers.uniqued { [$0.machineName, $0.kind.rawValue, $0.vip?.value] }.map(balancer)
      + newVIP + kubeletPath
    if !balancers.isEmpty || cluster.stated.balancersStatedAt != nil {
      spec.addEvenIfEmpty("loadBalancers", .list(balancers))
    }
    spec.add("workers", cluster.stated.workers.map { .object([("count", .number("\($0.value)"))]) })
    if !isCompact || levels.count > 1 { spec.add("failureDomains", .texts(levels)) }
    spec.add("webhooks", webhooks)
    spec.add("dependencies", dependencies)
    spec.add("sources", .list(sources.map(Self.source)))
    spec.add("requirements", requirements)
    spec.add("assumptions", assumptions)
    return spec.value
  }

  /// Returns the route of a component's instances, unless a spec assumes it: the local API server if there
  /// is one, or else the endpoint.
  private func statedPath(of electors: [ControllerInstance]) -> ControllerInstance.Path? {
    guard cluster.path(of: electors) == .local else { return cluster.path(of: electors) }

    let lacksServer = electors.contains { $0.path == .local && cluster.server(of: $0) == nil }
    return lacksServer || statesLocalPath ? .local : nil
  }

  /// The profile that the input implies, and that a spec has to state.
  private var impliedProfile: Profile? {
    switch ProfileChoice.labReason(for: cluster) {
    case .containers, .environment, .name, .singleNode: .lab
    case .noSecondNode, nil: nil
    }
  }

  /// The failure-domain types to declare. A declared order says that the types nest, and makes the first
  /// one the main type unless there are zones.
  private var levels: [String] {
    let order = cluster.levelsWidestFirst
    let keepsMainLevel = order.contains("zone") || order.first == cluster.mainLevel
    let isDeclared = cluster.stated.levels.count(where: order.contains) > 1
    return isDeclared || cluster.areLevelsNested && keepsMainLevel
      ? order : cluster.stated.levels.filter(order.contains)
  }

  /// The value of `partialLists`: the lists that may be incomplete.
  private var partialLists: [String] {
    var partialLists: [String] = []
    let isNodesSilent =
      cluster.nodes.isEmpty && cluster.formats.allSatisfy { $0.traits.scope == .hosts }
      && !cluster.stated.isPartialView
    if !cluster.isControlPlaneComplete, !isNodesSilent { partialLists.append("nodes") }
    if !cluster.etcd.isComplete, !cluster.etcd.members.isEmpty || cluster.isControlPlaneComplete,
      etcd != nil
    {
      partialLists.append("members")
    }
    // If no known load balancer reaches an API server, no other load balancers are assumed.
    let isShut =
      !cluster.balancers.isEmpty
      && cluster.balancers.allSatisfy { backends(of: $0)?.isEmpty == true }
    if cluster.stated.balancersStatedAt == nil, !isShut,
      !(cluster.balancers.isEmpty && kubeletPath.isEmpty), newVIP.isEmpty
    {
      partialLists.append("loadBalancers")
    }
    return partialLists
  }

  /// The value of `seen`: the lists that were observed and are assumed to be complete.
  private var seen: [String] {
    (cluster.controlPlaneBasis == .seen ? ["nodes"] : [])
      + (cluster.etcd.basis == .seen ? ["members"] : [])
  }

  // MARK: Control plane

  private var controlPlane: JSONValue {
    var map = SpecMap()
    map.add("endpoint", cluster.sharedEndpoint?.text ?? cluster.endpoint?.value)
    map.add("runBy", cluster.stated.managedProvider?.value)
    let nodes = cluster.nodes.filter(\.isControlPlane)
    if keepsNodeCount {
      map.add("count", .number("\(nodes.count)"))
    } else if !nodes.isEmpty || cluster.isControlPlaneComplete {
      map.addEvenIfEmpty("nodes", .list(nodes.map(node)))
    }
    if Set(policies).count == 1, let policy = policies[0] {
      map.add("etcdEndpoints", policy.rawValue)
    }
    for (key, component) in Component.sectionKeys {
      var settings = SpecMap()
      let electors = component == .scheduler ? cluster.schedulers : cluster.controllerManagers
      if component.electsLeader { settings.add("connectsTo", statedPath(of: electors)?.rawValue) }
      settings.add("flags", flags.commonFlags(component))
      map.add(key, settings.value)
    }
    return map.value
  }

  /// Whether the nodes stay a count: they have nothing but made-up names, and the backends have real ones.
  private var keepsNodeCount: Bool {
    let nodes = cluster.controlPlaneNodes
    let backends = cluster.balancers.flatMap(\.listedBackends)
    guard cluster.controlPlaneBasis == .stated, nodes.allSatisfy(\.isUnnamed),
      backends.contains(where: { !$0.isAddress && !nodes.map(\.name).contains($0.fact.host) })
    else { return false }

    return nodes.enumerated().allSatisfy { index, own in
      guard case .object(let keys) = node(own) else { return false }
      return keys.count == 1 && own.name == "master-\(index + 1)"
    }
  }

  private func node(_ node: Node) -> JSONValue {
    var map = SpecMap()
    map.add("name", node.name)
    map.add("address", node.address.map(withPrefix))
    map.add("otherAddresses", .texts(node.otherAddresses.map(\.value)))
    map.add("domains", domains(node.domains))
    map.add("certificates", certificates(of: node))
    let running = runs(node)
    if Set(running) != Set(Component.allCases) {
      map.addEvenIfEmpty("runs", .texts(running.map(\.program)))
    }
    if let server = cluster.apiServers.firstIndex(where: { $0.name == node.name }),
      policies.contains(where: { $0 != policies[server] })
    {
      map.add("etcdEndpoints", policies[server]?.rawValue)
    }
    for (key, component) in Component.sectionKeys {
      map.add(key, flags.own(component, on: node.name).map { .object([("flags", $0)]) })
    }
    return map.value
  }

  /// Returns the components that run on a node. etcd is always included, because a member's `node`
  /// decides where it runs.
  private func runs(_ node: Node) -> [Component] {
    let names: [Component: [String]] = [
      .apiServer: cluster.apiServers.map(\.name),
      .controllerManager: cluster.controllerManagers.map(\.name),
      .scheduler: cluster.schedulers.map(\.name),
    ]
    return Component.allCases.filter { names[$0]?.contains(node.name) ?? true }
  }

  /// Returns an address with the prefix length that the input gives it.
  private func withPrefix(_ address: Located<String>) -> String {
    let network = cluster.stated.networks.first { $0.address == IPAddress.parse(address.value) }
    return network.map { "\(address.value)/\($0.prefixLength)" } ?? address.value
  }

  func domains(_ places: [FailureDomain]) -> JSONValue {
    .object(
      places.map { place in
        (place.level, place.names.count == 1 ? .text(place.names[0]) : .texts(place.names))
      })
  }

  /// The kubelets' path to the API as a node-local load balancer, if it differs from that of other
  /// clients.
  private var kubeletPath: [JSONValue] {
    guard let path = cluster.stated.kubeletPath?.value,
      cluster.endpointNode != nil || !cluster.balancers.isEmpty,
      !cluster.balancers.contains(where: { $0.kind == .nodeLocal })
    else { return [] }
    var map = SpecMap()
    map.add("name", "kubelets")
    map.add("kind", LoadBalancer.Kind.nodeLocal.rawValue)
    if case .machine(let name) = path { map.add("backends", .texts([name])) }
    return [map.value]
  }

  /// The VIP that a shared endpoint needs if the cluster has no load balancer.
  private var newVIP: [JSONValue] {
    guard let endpoint = cluster.sharedEndpoint, endpoint.needsBalancer else { return [] }
    let kind = LoadBalancer.Kind.kubeVIP.rawValue
    // With an entry for each node, any other kind can take the place of kube-vip.
    return cluster.controlPlaneNodes.map { node in
      .object([
        ("name", .text("vip-\(node.name)")), ("kind", .text(kind)), ("node", .text(node.name)),
        ("vip", .text(endpoint.address.host)),
      ])
    }
  }

  private func balancer(_ balancer: LoadBalancer) -> JSONValue {
    var map = SpecMap()
    map.add("name", balancer.name)
    if balancer.kind != .other { map.add("kind", balancer.kind.rawValue) }
    map.add("node", balancer.node.map { cluster.nodes[$0].name })
    map.add("address", balancer.address.map(withPrefix))
    let isShared = balancer.kind.isSelfHosted && cluster.sharedEndpoint?.isPlaceholder == true
    map.add(
      "vip", balancer.vip.map(withPrefix) ?? (isShared ? cluster.sharedEndpoint?.address.host : nil)
    )
    if balancer.usesBGP { map.add("bgp", .boolean(true)) }
    map.add("domains", domains(balancer.domains))
    if let backends = backends(of: balancer) {
      map.addEvenIfEmpty("backends", .texts(backends.map { backend($0, of: balancer) }))
    }
    return map.value
  }

  /// Returns the backends that clients can reach, or `nil` for all API servers. The others are
  /// omitted from a proxy's config, because a spec cannot express why they are unreachable.
  private func backends(of balancer: LoadBalancer) -> [Backend]? {
    // A load balancer that fails to start routes to no backend.
    if balancer.kubeVIP?.isRefused == true || balancer.mismatch != nil { return [] }
    if balancer.bypassedListener != nil { return nil }
    let reached = cluster.apiServers(behind: balancer)
    guard case .stated(let backends, _) = balancer.backends else {
      return reached.isEmpty && !cluster.apiServers.isEmpty ? [] : nil
    }
    if balancer.format == .haplan { return backends }

    return backends.filter { backend in
      let mayBeProxy = backend.isInferred && cluster.blockedListener(of: backend) != nil
      guard let server = backend.apiServer, !mayBeProxy else { return !backend.fact.isDisabled }
      return reached.contains(server)
    }
  }

  /// Returns a backend's address, or its node's name if the load balancer refers to it only by a
  /// label.
  private func backend(_ backend: Backend, of balancer: LoadBalancer) -> String {
    let text = backend.text.value
    let parsed = HostPort.parse(text)
    guard let server = backend.apiServer, let index = cluster.apiServers[server].node else {
      return text
    }
    let node = cluster.nodes[index]
    // A host name would contradict the name that this spec makes up for its node.
    let contradictsName = !backend.isAddress && node.isUnnamed && !keepsNodeCount
    let isAsWritten = backend.isInferred || (balancer.format == .haplan && !text.isEmpty)
    if isAsWritten, !contradictsName { return text }

    let known = [node.name] + node.addresses.map(\.value)
    guard !known.contains(parsed?.host ?? text) else { return text }
    return parsed?.port.map { "\(node.name):\($0)" } ?? node.name
  }

  private static func source(path: String, node: String?) -> JSONValue {
    var map = SpecMap()
    map.add("path", path)
    map.add("node", node)
    return map.value
  }
}
