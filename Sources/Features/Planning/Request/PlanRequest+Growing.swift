internal import ClusterModel
internal import SpecFormats
internal import Syntax

extension PlanRequest {
  /// Makes the request of a server list start from an existing cluster. The cluster keeps its machines and
  /// every setting that the list does not state.
  mutating func grow(
    _ origin: Cluster, with machines: inout [Machine], of list: ServerList,
    goals: ClusterPlanRequest.Goals
  ) -> [InputProblem] {
    var asWritten = goals
    asWritten.isAsWritten = true
    let old = ClusterPlanRequest.request(for: origin, goals: asWritten)
    var stated = origin.stated
    stated.networks += existing?.stated.networks ?? []
    stated.requirements = existing?.stated.requirements ?? stated.requirements
    existing = origin.with(stated: stated)
    let own = settings
    settings = old.settings
    settings.add(own)
    if survive.isEmpty { survive = old.survive }
    unavailability = unavailability ?? old.unavailability
    takeoverLimit = takeoverLimit ?? old.takeoverLimit
    failureRates = failureRates ?? old.failureRates
    kubernetesVersion = kubernetesVersion ?? old.kubernetesVersion
    usesBGP = usesBGP || old.usesBGP
    if list.topology == nil { layout = old.layout }
    if list.part.endpointPolicy == nil { endpoints = old.endpoints }
    keepClientAccess(of: old, origin)
    let running = old.zones.flatMap(\.machines).filter { machine in
      !origin.nodes.contains { $0.name == machine.name && $0.isUnnamed }
    }
    maxMembers = max(maxMembers, origin.etcd.members.count | 1)
    servers?.running = running.map(\.name)
    return running.flatMap { machine in
      let names =
        list.addresses.filter { $0.address.value == machine.address }.map(\.name) + [machine.name]
      return list.excluded.contains { names.contains($0.name) }
        ? [] : Self.add(machine, of: origin, to: &machines)
    }
  }

  /// Keeps the existing cluster's endpoint, VIP and load balancers, unless the server list replaces them.
  ///
  /// - Parameters:
  ///   - old: The request that describes the existing cluster.
  ///   - origin: The existing cluster.
  private mutating func keepClientAccess(of old: PlanRequest, _ origin: Cluster) {
    // The list's VIP replaces an endpoint that is one machine's address, or another VIP. An old
    // endpoint that is the same VIP or a DNS name can stay, so clients need no new kubeconfig.
    let oldHost = old.endpoint.map(HostName.addressKey)
    let isVIPOrDNSName = oldHost == virtualAddress || oldHost.flatMap(IPAddress.parse) == nil
    let canOldEndpointLeadToVIP = origin.endpointNode == nil && isVIPOrDNSName
    let isOldEndpointAsGood = endpoint == virtualAddress && canOldEndpointLeadToVIP
    if endpoint == nil || isOldEndpointAsGood {
      endpoint = old.endpoint ?? endpoint
    }
    virtualAddress = virtualAddress ?? old.virtualAddress

    let listHasBalancers = !kept.isEmpty || balancers.atLeast != 0
    if listHasBalancers { return }

    kept = old.kept
    // A load balancer on the only control-plane node, such as kube-vip, belongs on the new ones too.
    if !kept.hosted.isEmpty, origin.controlPlaneNodes.count == 1 { kept.isOnEveryNode = true }
    if virtualAddress != old.virtualAddress { kept.vip = virtualAddress }
    balancers = old.balancers
    balancerKind = balancerKind ?? old.balancerKind
  }

  /// Adds a running machine with its role, or gives that role to its row in the list.
  private static func add(_ running: Machine, of origin: Cluster, to machines: inout [Machine])
    -> [InputProblem]
  {
    var machine = running
    machine.domains = origin.machineDomains.first { $0.name == running.name }?.domains ?? []
    let table = HostTable(machines) { [$0.name, $0.address].compactMap(\.self) }
    let index = running.address.flatMap { table[$0] } ?? table[running.name]
    let listed = index.map { machines.remove(at: $0) }
    let conflicts = (listed?.domains ?? []).filter {
      ![[], $0.names].contains(machine.names(at: $0.level))
    }.map {
      InputProblem(
        "\(machine.name) is in \($0.level) \(Words.listed(machine.names(at: $0.level))) in the existing cluster; correct one of the two",
        $0.span)
    }
    machine.address = running.address ?? listed?.address
    machine.domains = ((listed?.domains ?? []) + machine.domains).uniqued(by: \.level)
    machines.insert(machine, at: machines.firstIndex { $0.role == nil } ?? machines.count)
    return conflicts
  }
}
