internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The work that a change implies, but that no edit to the document can do.
extension TopologyWriter {
  /// The user's tasks, as imperatives.
  var followUps: [String] {
    [subnetTask, sharedEndpointTask, certificateTask, dnsTask].compactMap(\.self)
  }

  private var subnetTask: String? {
    let machines = strandedMachines
    if machines.isEmpty { return nil }
    return "update the address of \(Words.listed(machines)), if the new location has another subnet"
  }

  /// Clients of a single node use its own address, unless the input shows otherwise.
  private var sharedEndpointTask: String? {
    let growsSingleNode = cluster.apiServers.count == 1 && option.cluster.apiServers.count > 1
    let hasSharedBalancer = cluster.balancers.contains { $0.kind != .nodeLocal }
    guard growsSingleNode, !hasSharedBalancer, cluster.endpointNode == nil,
      option.cluster.sharedEndpoint == nil
    else { return nil }

    if cluster.endpoint != nil { return "make sure that the endpoint also routes to the new nodes" }
    let setting = cluster.managingTool == .kubeadm ? "`controlPlaneEndpoint`" : "the endpoint"
    return "before the new nodes join, set up a load balancer or VIP as \(setting), and add its "
      + "address to the API server's certificate"
  }

  private var certificateTask: String? {
    guard option.changes.contains(.shareEndpoint) else { return nil }
    return "add the new endpoint to the API servers' certificates, then update every kubeconfig"
  }

  /// Without a VIP, only DNS can lead clients to another load balancer.
  private var dnsTask: String? {
    guard addedMachines.contains(where: { $0.kind == .balancer }),
      option.cluster.sharedEndpoint == nil, !cluster.balancers.contains(where: \.holdsVIP),
      let endpoint = cluster.endpoint.flatMap({ EndpointURL.parse($0.value) }), endpoint.isNamed
    else { return nil }
    return "add the new load balancer to the DNS records of \(endpoint.host)"
  }

  /// The moved machines whose address is in a subnet that only their former failure domain has.
  /// A user's address is never marked as a placeholder.
  private var strandedMachines: [String] {
    let hosts =
      cluster.nodes.map { ($0.name, $0.address) } + cluster.balancers.map { ($0.name, $0.address) }
      + cluster.etcd.members.map { ($0.name, $0.clientURLs.first) }
    let addresses = hosts.compactMap { name, address in
      address.flatMap { EndpointURL.parse($0.value) }.flatMap { $0.isNamed ? nil : (name, $0.host) }
    }

    return netChanges.compactMap { change in
      guard case .move(let machine, let from, _) = change,
        let own = addresses.first(where: { $0.0 == machine.name })?.1
      else { return nil }
      let elsewhere = addresses.filter { name, _ in
        let domains = domains(of: name, in: cluster)
        return !domains.isEmpty && !domains.contains { $0.names == [from] }
      }
      let isShared = elsewhere.contains { HostName.areInSameSubnet($1, own) }
      return elsewhere.isEmpty || isShared ? nil : machine.name
    }
  }
}
