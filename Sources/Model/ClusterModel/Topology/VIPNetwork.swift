public import Syntax

/// The machines to which a VIP can move. ARP and VRRP do not cross routers.
extension Cluster {
  /// Returns the IP addresses of the machine that runs a load balancer.
  public func machineAddresses(of balancer: LoadBalancer) -> [Located<IPAddress>] {
    let own = [balancer.address] + balancer.vrrp.map(\.unicastSource)
    return (own.compactMap(\.self) + (balancer.node.map { nodes[$0].addresses } ?? [])).compactMap {
      text in
      text.value == balancer.vip?.value
        ? nil : IPAddress.parse(text.value).map { Located($0, text.span) }
    }
  }

  /// The prefixes that say something about a network, which a host route does not.
  private var statedNetworks: [IPNetwork] {
    (stated.networks + balancers.flatMap(\.vrrp).flatMap(\.networks)).filter { $0.hostBits > 0 }
  }

  /// Returns the network of a VIP, if a prefix on it or on a machine gives one.
  public func network(ofVIP vip: IPAddress) -> IPNetwork? {
    statedNetworks.filter { $0.contains(vip) }.max { $0.hostBits < $1.hostBits }
  }

  /// The indices of the load balancers that cannot hold their VIP, because they are in another network.
  public var holdersOutsideVIPNetwork: [Int] {
    let networks = statedNetworks
    if networks.isEmpty { return [] }
    let madeUp = stated.marks.compactMap(\.madeUpValue).compactMap { IPAddress.parse($0.text) }
    return Dictionary(grouping: balancers.indices) { balancers[$0].layer2VIP }.flatMap {
      vip, holders -> [Int] in
      guard let vip else { return [] }
      let network = network(ofVIP: vip)
      // A placeholder stands for an address in the right network.
      if network == nil, vip.isDocumentation { return [] }
      let addresses = holders.map {
        machineAddresses(of: balancers[$0]).map(\.value).filter {
          $0.bytes.count == vip.bytes.count && !madeUp.contains($0)
        }
      }
      let isInside = addresses.map { $0.contains { network?.contains($0) == true } }
      // If no known address is in the VIP's network, the machines may use another interface for it.
      return holders.indices.filter { index in
        !isInside[index] && !addresses[index].isEmpty
          && (isInside.contains(true)
            || addresses[index].allSatisfy(networks.map(\.address).contains))
      }.map { holders[$0] }
    }.sorted()
  }
}

extension LoadBalancer {
  /// The VIP, if it is an IP address that moves between machines by ARP.
  public var layer2VIP: IPAddress? {
    kind.isSelfHosted && !usesBGP ? vip.flatMap { IPAddress.parse($0.value) } : nil
  }
}
