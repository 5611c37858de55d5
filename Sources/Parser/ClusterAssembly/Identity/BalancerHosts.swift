internal import ClusterModel
internal import Syntax

/// The names and addresses at which the documents put a load balancer.
struct BalancerHosts {
  /// The keys of the addresses that belong to no node: VIPs, and those of managed or dedicated proxies.
  private var shared: [String] = []
  /// The load balancers' machines, any of which may also be a node.
  private var others: [String] = []
  /// The control-plane endpoints, which should lead to a load balancer, but may be a node's address.
  private var endpoints: [String] = []
  /// The load balancers in front of etcd.
  private(set) var etcdProxies: [EtcdProxy] = []

  init(_ documents: [Document]) {
    for document in documents {
      if let endpoint = document.part.endpoint { endpoints.append(endpoint.value) }
      for balancer in document.part.balancers { add(balancer, on: document.machine) }
      for balancer in document.part.stated.declaration?.balancers?.value ?? [] {
        add(balancer, on: nil)
      }
      etcdProxies += document.part.stated.etcdProxies
    }
  }

  private mutating func add(_ balancer: LoadBalancerFact, on machine: String?) {
    guard balancer.kind != .nodeLocal else { return }

    if let vip = balancer.vip { shared.append(HostName.addressKey(vip.value)) }
    // The owner of a VRRP address has it as its real address.
    for instance in balancer.vrrp where instance.healthyPriority.value != VRRPInstance.ownerPriority
    {
      shared += instance.addresses.map { HostName.addressKey($0.value) }
    }
    shared += balancer.boundAddresses.map(HostName.key)

    if let address = balancer.address {
      if balancer.kind.isSelfHosted {
        others.append(address.value)
      } else {
        shared.append(HostName.addressKey(address.value))
      }
    }
    if !balancer.isUnnamed, let name = balancer.name.isEmpty ? machine : balancer.name {
      others.append(name)
    }
  }

  /// Returns whether a host leads to a load balancer even if a node reports it as its own.
  func isShared(_ host: String) -> Bool { !shared.isEmpty && shared.contains(HostName.key(host)) }

  /// Returns whether a host that is not a node's leads to a load balancer.
  func contains(_ host: String) -> Bool {
    guard !HostName.isLoopback(host) else { return false }
    return isStated(host) || HostTable(endpoints.map(HostName.addressKey)).contains(host)
  }

  /// Returns whether a file gives a load balancer this host, rather than only using it as the endpoint.
  func isStated(_ host: String) -> Bool {
    isShared(host) || HostTable(others.map(HostName.addressKey)).contains(host)
  }
}
