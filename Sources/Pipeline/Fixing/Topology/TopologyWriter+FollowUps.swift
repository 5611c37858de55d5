internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The work that a change implies, but that no edit to the document can do.
extension TopologyWriter {
  /// The user's tasks, as imperatives.
  var followUps: [String] {
    var tasks = promotionTasks
    if let removalTask { tasks.append(removalTask) }
    if let subnetTask { tasks.append(subnetTask) }
    if let sharedEndpointTask { tasks.append(sharedEndpointTask) }
    if let certificateTask { tasks.append(certificateTask) }
    if let dnsTask { tasks.append(dnsTask) }
    return tasks
  }

  /// A task for each learner that the edited file describes as a voting member.
  private var promotionTasks: [String] {
    let learners = cluster.etcd.members.filter { member in
      option.changes.contains { change in
        if case .promote(let names) = change { names.contains(member.name) } else { false }
      }
    }
    return learners.map { learner in
      if let promoter = cluster.stated.presence.learnerPromoter {
        return "check that \(promoter.rawValue) has promoted \(learner.name), which it does once "
          + "the learner has caught up"
      }
      let command = "etcdctl member promote \(ShellWord.quoted(learner.id ?? "ID"))"
      let lookup = learner.id == nil ? ", with the ID from `etcdctl member list`" : ""
      return "once \(learner.name) has caught up, run `\(command)`\(lookup)"
    }
  }

  /// The names of the machines whose etcd member leaves. A machine that the input only counts may not exist yet.
  var removedMembers: [String] {
    let wording = ImprovementWording(improvement, option)
    return option.changes.compactMap { change in
      guard case .remove(let machine, _) = change, machine.kind != .balancer,
        wording.hasStatedName(change)
      else { return nil }
      return machine.name
    }
  }

  /// A running etcd counts a member until it is removed there, whatever the files say.
  private var removalTask: String? {
    if removedMembers.isEmpty { return nil }
    return "if the cluster is running, remove \(Words.listed(removedMembers)) from etcd first; "
      + "`haplan migrate OLD NEW` prints the steps"
  }

  private var subnetTask: String? {
    let machines = machinesLeavingSubnet
    if machines.isEmpty { return nil }
    return "update the address of \(Words.listed(machines)), if the new location has another subnet"
  }

  /// The task of routing clients to the new nodes when a single node becomes several. Clients of a
  /// single node use its own address, unless the input shows otherwise.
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

  /// The moved machines whose address is in a subnet that only their former failure domain has. They
  /// need a task, because an address that the user wrote is never marked as a placeholder.
  /// An example is 10.0.1.5 leaving zone a, if no host in another zone is in 10.0.1.x.
  private var machinesLeavingSubnet: [String] {
    let hosts = hostsWithIPAddress
    return netChanges.compactMap { change in
      guard case .move(let machine, let formerDomain, _) = change,
        let moved = hosts.first(where: { $0.name == machine.name })
      else { return nil }

      let inOtherDomains = hosts.filter { host in
        let domains = domains(of: host.name, in: cluster)
        return !domains.isEmpty && !domains.contains { $0.names == [formerDomain] }
      }
      if inOtherDomains.isEmpty { return nil }

      let subnetSpansDomains = inOtherDomains.contains {
        HostName.areInSameSubnet($0.address, moved.address)
      }
      return subnetSpansDomains ? nil : machine.name
    }
  }

  /// The nodes, load balancers and etcd members whose address is known, and is not a DNS name.
  private var hostsWithIPAddress: [(name: String, address: String)] {
    let hosts =
      cluster.nodes.map { ($0.name, $0.address) } + cluster.balancers.map { ($0.name, $0.address) }
      + cluster.etcd.members.map { ($0.name, $0.clientURLs.first) }
    return hosts.compactMap { name, address in
      guard let address, let url = EndpointURL.parse(address.value), !url.isNamed else {
        return nil
      }
      return (name, url.host)
    }
  }
}
