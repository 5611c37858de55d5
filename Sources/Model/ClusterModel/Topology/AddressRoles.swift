public import Syntax

/// The role of an address or host name in a cluster.
public enum AddressRole: Hashable, Sendable {
  /// Reaches only the machine that connects.
  case loopback
  /// The own address of a node, by index.
  case node(Int)
  /// The own address of a dedicated load balancer machine, by the index of its load balancer.
  case balancerMachine(Int)
  /// A VIP or a managed load balancer's address, with the place that declares it.
  case shared(Span)
  case unknown
}

/// Assigns each address of a cluster its role. A VIP stays a VIP even if a node reports it as its own.
public struct AddressRoles: Sendable {
  private var hosts = HostTable()
  private var roles: [AddressRole] = []

  public init(_ cluster: Cluster) {
    roles.reserveCapacity(2 * (cluster.nodes.count + cluster.balancers.count))
    for balancer in cluster.balancers where !balancer.vrrp.isEmpty {
      // The owner of a VRRP address has it as its real address.
      let owned = balancer.vrrp.filter { $0.healthyPriority.value == VRRPInstance.ownerPriority }
        .flatMap(\.addresses)
      guard let node = balancer.node else { continue }
      for address in owned { add(address.value, .node(node)) }
    }
    for balancer in cluster.balancers where balancer.kind != .nodeLocal {
      if let vip = balancer.vip { add(vip.value, .shared(vip.span)) }
      if let own = balancer.address, !balancer.kind.isSelfHosted {
        add(own.value, .shared(own.span))
      }
      for address in balancer.vrrp.flatMap(\.addresses) {
        add(address.value, .shared(address.span))
      }
    }
    for (index, balancer) in cluster.balancers.enumerated() where balancer.node == nil {
      for host in balancer.boundAddresses { add(host, .balancerMachine(index)) }
    }
    for (index, node) in cluster.nodes.enumerated() {
      for address in node.addresses { add(address.value, .node(index)) }
      add(node.name, .node(index))
    }
    for (index, balancer) in cluster.balancers.enumerated() where balancer.kind.isSelfHosted {
      guard let address = balancer.address else { continue }
      add(address.value, balancer.node.map { .node($0) } ?? .balancerMachine(index))
    }
  }

  /// Assigns a role, unless the address already has one.
  private mutating func add(_ address: String, _ role: AddressRole) {
    if hosts.add(HostName.addressKey(address), at: roles.count) == nil { roles.append(role) }
  }

  /// Returns the role of a host, which may have a scheme and a port.
  public subscript(address: String) -> AddressRole {
    let key = HostName.addressKey(address)
    return HostName.isLoopback(key) ? .loopback : hosts[key].map { roles[$0] } ?? .unknown
  }
}

extension Cluster {
  /// The load balancers on the one machine whose own address clients use. A kubelet has one server URL,
  /// so a load balancer that is added gets no traffic until the endpoint is shared.
  public var endpointBalancers: [Int] {
    let named = balancersNamedByEndpoint
    return named.isEmpty ? loneBalancersWithoutSharedAddress : named
  }

  /// The load balancers on the only machine that has any, unless a VIP or a DNS name could lead to another.
  private var loneBalancersWithoutSharedAddress: [Int] {
    guard stated.balancersStatedAt != nil, !stated.isEndpointShared, endpointNode == nil,
      !balancers.contains(where: \.holdsVIP)
    else { return [] }
    let own = balancers.indices.filter {
      balancers[$0].kind != .nodeLocal && !balancers[$0].isReplica
    }
    guard let first = own.first.map({ balancers[$0] }), first.kind.isSelfHosted,
      own.allSatisfy({ balancers[$0].machineName == first.machineName })
    else { return [] }
    guard let host = endpoint.map({ HostName.addressKey($0.value) }) else { return own }
    let isOwn =
      IPAddress.parse(host).map { !$0.isLoopback }
      ?? HostTable([first.machineName]).contains(host)
    return isOwn ? own : []
  }

  /// The load balancers on the one machine whose own address or name is the endpoint. The list is empty
  /// if the endpoint is a VIP, a control-plane node or unknown.
  public var balancersNamedByEndpoint: [Int] {
    guard let endpoint, endpointNode == nil, !stated.isEndpointShared, !balancers.isEmpty else {
      return []
    }
    let host = HostName.addressKey(endpoint.value)
    // The usual case needs no table of roles, which saves 1% of the specs benchmark.
    let isVIP = balancers.contains { $0.kind != .nodeLocal && $0.vip?.value == host }
    if isVIP, HostName.isNormalized(host), balancers.allSatisfy({ $0.vrrp.isEmpty }) { return [] }
    let candidates = balancers.indices.filter { balancers[$0].kind.isSelfHosted }
    switch AddressRoles(self)[host] {
    case .loopback, .shared: return []
    case .node(let node): return candidates.filter { balancers[$0].node == node }
    case .balancerMachine:
      let named = candidates.filter {
        balancers[$0].address.map { HostName.addressKey($0.value) } == host
      }
      // Several machines can have the same address only if it is a VIP.
      return Set(named.map { balancers[$0].machineName }).count == 1 ? named : []
    case .unknown:
      // A lone load balancer is often named after the endpoint, so its name proves nothing.
      guard Set(candidates.map { balancers[$0].machineName }).count > 1 else { return [] }
      return candidates.filter { HostTable([balancers[$0].machineName]).contains(host) }
    }
  }

  /// Returns whether a backend at this host would lead back to a load balancer instead of an API server.
  public func isLoop(_ host: String, behind balancer: LoadBalancer) -> Bool {
    switch AddressRoles(self)[host] {
    case .shared, .balancerMachine: return true
    case .loopback, .node, .unknown: break
    }

    let port =
      balancer.listedBackends.firstResult { HostPort.parse($0.text.value)?.port }
      ?? StandardPort.apiServer
    let ownAddresses = [endpoint].compactMap(\.self) + balancer.listenAddresses
    let onSamePort = ownAddresses.compactMap { HostPort.parse($0.value) }.filter {
      $0.port ?? StandardPort.apiServer == port
    }
    return HostTable(onSamePort.map(\.host)).contains(HostName.addressKey(host))
  }

  /// The load balancers that get no traffic because the endpoint names another one.
  public var bypassedBalancers: [Int] {
    let named = endpointBalancers
    return named.isEmpty
      ? [] : balancers.indices.filter { balancers[$0].kind != .nodeLocal && !named.contains($0) }
  }

  /// Returns an API server as it is once etcd starts. If kubeadm derived its --etcd-servers from a
  /// shared etcd config that only one node can run, it then lists its local member.
  public func afterEtcdStarts(_ server: APIServer) -> APIServer {
    let isDerived = refused.contains { invocation in
      guard let (flag, set) = invocation.flag("advertise-client-urls") else { return false }
      return flagSets[set].machines == .all && flag.valueSpan == server.servers.span
    }
    guard isDerived, let local = etcd.members.firstIndex(where: { $0.node == server.node }),
      let text = server.servers.endpoints.first?.text
    else { return server }
    return APIServer(
      name: server.name, node: server.node, invocation: server.invocation,
      servers: server.servers.with([EtcdEndpoint(text: text, member: local)]))
  }

  /// Returns the setting that makes a kube-vip instance request its lease through its own VIP, if any.
  /// Such an instance cannot take over the VIP from a failed holder.
  public func leaseLoop(of balancer: LoadBalancer) -> Located<KubeVIPFact.LeaseServer>? {
    guard let fact = balancer.kubeVIP, fact.electsLeader.value == true, !fact.isRefused,
      let server = fact.leaseServer, let vip = balancer.vip.map({ HostName.addressKey($0.value) })
    else { return nil }
    let front = endpoint.map { HostName.addressKey($0.value) }
    // An endpoint that is a DNS name is assumed to resolve to the VIP.
    let isFrontVIP = endpointNode == nil && (front == vip || front.flatMap(IPAddress.parse) == nil)
    switch server.value {
    case .service, .ownNode: return nil
    case .adminConf: return isFrontVIP ? server : nil
    case .address(let address, _):
      let host = HostName.addressKey(address)
      return host == vip || host == front && isFrontVIP ? server : nil
    }
  }
}

extension LoadBalancer {
  /// The name of the machine or process, which all sections of one config share.
  public var machineName: String { program?.name ?? name }
}
