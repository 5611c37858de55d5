internal import Syntax

extension Assumption {
  /// The assumption as a clause.
  public var text: String {
    switch self {
    case .localDatastore:
      "this server keeps its state in SQLite, as no other datastore is configured"
    case .nodesFound(let count):
      "there are no control-plane nodes besides the \(count) that were found"
    case .sameLeaseTimings: "all nodes have the same leader election settings"
    case .oneListedMember: "each API server lists only one etcd member"
    case .kubePrismStaysLocal:
      "KubePrism uses the node's own API server; if it picks another, a takeover can take 30 s longer"
    case .currentKubespray, .kubesprayNotUpgraded:
      "the cluster was installed with kubespray 2.31 or later, so the controller manager and the scheduler do not "
        + "use `loadbalancer_apiserver`"
    case .timingsNotPatched(let directory):
      "the kubeadm patches in \(directory) do not change the leader election timings"
    case .upstreamTimings: "the installer keeps the default leader election timings"
    case .nodeCount(let count, let isProvisioned):
      "there \(count == 1 ? "is" : "are") \(Words.counted(count, "control-plane node")) "
        + (isProvisioned ? "(one for each provisioned machine)" : "(as you specified)")
    case .membersFound(1): "the etcd member that was found is the only one"
    case .membersFound(let count): "there are no etcd members besides the \(count) that were found"
    case .datastoreStaysUp(let name): "\(name) stays available"
    case .stackedEtcd: "etcd runs on each control-plane node"
    case .allEtcdEndpoints: "every API server lists all etcd members in --etcd-servers"
    case .noLocalEtcdMember(let nodes):
      "--etcd-servers lists all members on \(Words.few(nodes)), where no member runs"
    case .noLocalAPIServer(let nodes):
      "the components on \(Words.few(nodes)), where no API server runs, use the control-plane endpoint"
    case .clientAccess(let gap): gap.message
    case .sharedAddress(let names):
      "\(names.isEmpty ? "the load balancers" : Words.listed(names)) share a VIP or a DNS name"
    case .externalEndpoint(let node):
      "nodes use a local proxy, so only external clients depend on \(node)"
    case .localProxies:
      "clients use the proxy on their own node; those outside the cluster are not covered"
    case .balancersFound(1): "the load balancer that was found is the only one"
    case .balancersFound(let count):
      "there are no load balancers besides the \(count) that were found"
    case .domainStaysUp(let level, let name):
      "\(DomainType(level).noun) \(name) stays up; it holds the whole control plane"
    case .layer2Network(let level, let names):
      "\(Words.plural(DomainType(level).noun)) \(Words.listed(names)) share one layer 2 network, which the VIP needs unless it is announced by BGP"
    case .dumpIsCurrent(let time):
      "nothing has changed since the moment of the dump" + (time.map { " (\($0))" } ?? "")
    case .embeddedEtcd: "the servers use embedded etcd, because no file sets a datastore"
    case .noEtcdKey: "etcd runs on each control-plane node; to confirm, add `etcd: stacked`"
    case .noEtcdRole: "etcd runs on each control-plane node, because no row has that role"
    case .noEtcdGroup: "etcd runs on each control-plane node, because no task sets it up elsewhere"
    case .endpointsInOrder:
      "the etcd endpoints, which match no member, belong to the first ones listed"
    case .sameMachines(let names, let listed):
      "\(Self.unmatched(names, "known name or address")) \(names.count == 1 ? "is" : "are") \(Self.inOrder(listed))"
    case .membersOnNodes(let names, let nodes):
      "etcd \(Words.noun("member", for: names.count)) \(Self.unmatched(names, "node")) "
        + "\(names.count == 1 ? "runs" : "run") on \(Self.inOrder(nodes))"
    case .countedInOrder(let names): "the counted nodes are \(Self.inOrder(names))"
    case .backendsAreAPIServers(let hosts), .backendsAreNodes(let hosts):
      "\(Words.noun("backend", for: hosts.count)) \(Self.unmatched(hosts, "known node")) "
        + (hosts.count == 1 ? "is an API server" : "are API servers")
    case .sharedDomain(let level, let names):
      "every control-plane node is in \(level) \(Words.listed(names, "or"))"
    case .sharedConfig(let files): "the nodes without config of their own use \(Words.few(files))"
    case .sameDomain(let level, let first, let second):
      "\(first) and \(second) are one \(DomainType(level).noun)"
    case .endpointIsNode(let host, let node):
      "\(host) is the address of \(node), since there is no load balancer"
    case .everyNodeHoldsVIP(let node): "every control-plane node can hold the VIP, as \(node) can"
    case .configuresHosts(let config, let list): "\(config) configures the hosts in \(list)"
    case .forwardedEndpoint(let endpoint, let ports):
      "something forwards \(endpoint) to the load balancers, which listen only on "
        + "\(Words.noun("port", for: ports.count)) \(Words.listed(ports.map(String.init)))"
    case .etcdNetwork(let member, let node):
      "etcd has a network of its own, since no member has its node's address (\(member) is on \(node))"
    case .otherEtcdServers(let names):
      "the other API servers do not have the incomplete --etcd-servers of \(Words.few(names))"
    case .repeatedEntries(let node): "the repeated entries for \(node) are one node"
    case .keyIsEtcdServers(let key): "`\(key)` is the API servers' --etcd-servers"
    case .keyIsControlPlane(let key): "`\(key)` refers to the control-plane nodes"
    case .keyIsRequirement(let key, let requirement):
      "`\(key)` is the requirement \"\(requirement)\""
    case .keysAreZones(let key): "the keys of `\(key)` are zones"
    case .sameOrder(let first, let second): "`\(first)` and `\(second)` are in the same order"
    case .evenSpread(let level, _):
      "the machines are spread evenly over the listed \(Words.plural(level))"
    case .sharedLeaseFlags: "the lease flags apply to the controller manager and the scheduler"
    case .secondsWithoutUnit: "a duration without a unit is in seconds"
    case .rolesFromNames: "the machines' names show their roles"
    case .noRole(let names):
      "\(Words.few(names)) \(names.count == 1 ? "has" : "have") no role in the control plane"
    case .ingressOnly(let name): "\(name) serves applications, not the API"
    case .outOfService(let machine, let key, let value):
      "\(machine ?? "an unnamed machine") is not in the cluster, because of its `\(key)`"
        + (value.map { " (\($0))" } ?? "")
    case .etcdTopology(let topology):
      "etcd runs on \(topology == .stacked ? "each control-plane node" : "its own machines"); to "
        + "change that, set `topology`"
    case .existingBalancer: "the load balancer exists already, and stays up"
    case .groupIsDomain(let group, let level):
      "each group such as `\(group)` is a \(DomainType(level).noun)"
    case .taskRuns(let program):
      "the Ansible task for \(program) runs (its `when` was not evaluated)"
    case .installedOnGroups(let groups):
      "the control plane is \(Words.noun("group", for: groups.count)) \(Words.listed(groups)), "
        + "where the playbooks install it"
    case .oneInventory(let files):
      "the hosts in \(Words.listed(files)) are one cluster, as ansible.cfg names their directory"
    case .noBalancer(let variable, let isBoolean):
      "there is no load balancer, because `\(variable)` is not \(isBoolean ? "enabled" : "set")"
    }
  }

  private static func unmatched(_ names: [String], _ noun: String) -> String {
    "\(Words.few(names)), which \(names.count == 1 ? "matches" : "match") no \(noun),"
  }

  private static func inOrder(_ names: [String]) -> String {
    Words.few(names) + (names.count > 1 ? ", in that order" : "")
  }
}
