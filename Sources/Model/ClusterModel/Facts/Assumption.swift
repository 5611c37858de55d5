/// Something that a verdict takes for granted, with its subject. Code decides from the cases, and only
/// `text` turns them into words.
public enum Assumption: Hashable, Sendable {
  /// The only server keeps its state in SQLite.
  case localDatastore
  /// There are no control-plane nodes besides those that were found.
  case nodesFound(Int)
  /// The number of control-plane nodes comes from the user, or from a tool that creates machines.
  case nodeCount(Int, isProvisioned: Bool)
  /// The nodes without files have the leader election settings of the others.
  case sameLeaseTimings
  /// An API server whose --etcd-servers is unknown lists one member, so a dead one delays no takeover.
  case oneListedMember
  /// Talos's KubePrism sends the controller manager and the scheduler to the API server on their own node.
  case kubePrismStaysLocal
  /// There are no etcd members besides those that were found.
  case membersFound(Int)
  /// The datastore that replaces etcd stays up.
  case datastoreStaysUp(String)
  case stackedEtcd
  /// Every API server lists all etcd members.
  case allEtcdEndpoints
  /// The API servers on these nodes, which have no member of a stacked etcd, list all members.
  case noLocalEtcdMember(nodes: [String])
  /// The controller managers and schedulers on these nodes, which have no API server, use the endpoint.
  case noLocalAPIServer(nodes: [String])
  /// Clients reach the API servers although a fact about their path is missing.
  case clientAccess(MissingFact)
  /// One address leads to these load balancers. The list is empty if the input does not name them.
  case sharedAddress(balancers: [String])
  /// Only clients outside the cluster use the endpoint, which is the address of this node.
  case externalEndpoint(node: String)
  /// Clients use the proxy on their own node. No input shows the path for clients outside the cluster.
  case localProxies
  /// There are no load balancers besides those that were found.
  case balancersFound(Int)
  /// A failure domain that holds the whole control plane stays up.
  case domainStaysUp(level: String, name: String)
  /// A VIP can move between these failure domains.
  case layer2Network(level: String, names: [String])
  /// Nothing has changed since a dump was saved. `time` is its newest timestamp.
  case dumpIsCurrent(time: String?)

  // The defaults that merging applies.

  /// No row of a table has the etcd role, so etcd is stacked.
  case noEtcdRole
  /// A spec has no `etcd` key, so etcd is stacked.
  case noEtcdKey
  /// An inventory has no etcd group, and its playbooks use an installer's default, so etcd is stacked.
  case noEtcdGroup
  /// The cluster was installed with kubespray 2.31 or later, which does not send the controllers through `loadbalancer_apiserver`.
  case currentKubespray
  /// The same for a Kubernetes version that only those releases install. An upgrade would have kept the old path.
  case kubesprayNotUpgraded
  /// The kubeadm patches in this directory, which haplan does not read, leave the leader election timings alone.
  case timingsNotPatched(directory: String)
  /// An installer that haplan does not know keeps the default leader election timings.
  case upstreamTimings
  /// No file says which datastore several k3s servers use.
  case embeddedEtcd
  /// Endpoints that match no member belong to the first members.
  case endpointsInOrder
  /// The machines that match no other are the listed ones, in order.
  case sameMachines([String], listed: [String])
  /// The etcd members that match no node run on these nodes, in order.
  case membersOnNodes([String], nodes: [String])
  /// The counted nodes are these hosts, in order.
  case countedInOrder([String])
  /// The backends that match no node are API servers.
  case backendsAreAPIServers([String])
  /// These nodes exist, although only backends name them and the other nodes have files.
  case backendsAreNodes([String])
  /// The nodes without files are in the failure domain of the one that has them.
  case sharedDomain(level: String, names: [String])
  /// Files that name no machine apply to every control-plane node.
  case sharedConfig(files: [String])
  /// Two spellings name one failure domain.
  case sameDomain(level: String, first: String, second: String)
  /// The endpoint is the address of a node whose address is unknown.
  case endpointIsNode(host: String, node: String)
  /// The nodes without files can hold the VIP, as this one can.
  case everyNodeHoldsVIP(like: String)
  /// A kubeadm config belongs to the list of hosts beside it.
  case configuresHosts(config: String, list: String)
  /// Something forwards a named endpoint to the other `ports` on which the load balancers listen.
  case forwardedEndpoint(String, ports: [Int])
  /// No etcd member has its node's address, as in this example, because etcd has its own network.
  case etcdNetwork(memberAddress: String, nodeAddress: String)
  /// The other API servers do not have the incomplete --etcd-servers of these.
  case otherEtcdServers(unlike: [String])

  // The ambiguities that readers settle.

  case repeatedEntries(node: String)
  case keyIsEtcdServers(String)
  case keyIsControlPlane(String)
  case keyIsRequirement(String, requirement: String)
  /// The keys below this one are zones.
  case keysAreZones(String)
  /// Two lists have the same machines in the same order.
  case sameOrder(String, String)
  /// For a count, an even spread is the documented default. For named machines, it is a guess.
  case evenSpread(level: String, ofNamedMachines: Bool = false)
  /// Lease flags without a component apply to both that elect a leader.
  case sharedLeaseFlags
  case secondsWithoutUnit
  case rolesFromNames
  case noRole(machines: [String])
  /// A load balancer is not in front of the API.
  case ingressOnly(String)
  /// A machine is retired or planned, according to a key and its value.
  case outOfService(machine: String?, key: String, value: String?)
  /// The description does not say where etcd runs.
  case etcdTopology(EtcdCluster.Topology)
  case existingBalancer
  /// Ansible groups like this one are failure domains.
  case groupIsDomain(String, level: String)

  /// The Ansible task that installs this program runs.
  case taskRuns(program: String)
  /// The playbooks install the control plane on these groups, although their names suggest otherwise.
  case installedOnGroups([String])
  /// The hosts in these files are one cluster, because ansible.cfg names their directory.
  case oneInventory(files: [String])
  /// This Terraform variable switches the load balancer off.
  case noBalancer(variable: String, isBoolean: Bool = true)
}

extension Assumption {
  /// Whether the assumption pairs machines, addresses or failure domains by their order.
  public var isPairing: Bool {
    switch self {
    case .endpointsInOrder, .sameMachines, .membersOnNodes, .countedInOrder, .backendsAreAPIServers,
      .sameOrder, .evenSpread(_, ofNamedMachines: true):
      true
    default: false
    }
  }

  /// Whether a declared list of load balancers replaces the assumption.
  public var isAboutFoundBalancers: Bool {
    switch self {
    case .balancersFound, .taskRuns: true
    default: false
    }
  }
}
