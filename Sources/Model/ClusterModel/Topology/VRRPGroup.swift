public import Syntax

/// The machines between which a VIP fails over.
public struct VRRPGroup: Sendable {
  /// The keepalived instance of one machine.
  public struct Member: Sendable {
    /// The name of the load balancer, which is also that of its machine.
    public let name: String
    /// The address of its node, if known.
    public let address: Located<String>?
    public let instance: VRRPInstance

    /// The VIPs of the instance, in the form in which addresses are compared.
    public var virtualAddresses: Set<String> {
      Set(instance.addresses.map { HostName.key($0.value) })
    }
  }

  /// The first VIP in string order that all members have.
  public let address: String
  public let members: [Member]

  /// Returns one setting of every member in order, or `nil` if any is unknown.
  public func known<Value>(_ fact: (VRRPInstance) -> Fact<Value>) -> [Value]? {
    let values = members.compactMap { fact($0.instance).value }
    return values.count == members.count ? values : nil
  }

}

extension Cluster {
  /// The VRRP groups, in order of their first instance. Instances that share any address are one
  /// group.
  public var vrrpGroups: [VRRPGroup] {
    if balancers.isEmpty { return [] }
    var groups: [(addresses: Set<String>, members: [VRRPGroup.Member])] = []
    var seen: Set<Span> = []
    for balancer in balancers {
      for instance in balancer.vrrp
      where !instance.addresses.isEmpty && seen.insert(instance.name.span).inserted {
        let member = VRRPGroup.Member(
          name: balancer.name, address: balancer.node.flatMap { nodes[$0].address },
          instance: instance)
        let own = member.virtualAddresses
        let sharing = groups.indices.filter { !groups[$0].addresses.isDisjoint(with: own) }
        guard let first = sharing.first else {
          groups.append((own, [member]))
          continue
        }
        for other in sharing.dropFirst().reversed() {
          let merged = groups.remove(at: other)
          groups[first].addresses.formUnion(merged.addresses)
          groups[first].members += merged.members
        }
        groups[first].addresses.formUnion(own)
        groups[first].members.append(member)
      }
    }
    return groups.map { addresses, members in
      let common =
        addresses.count == 1
        ? addresses : members.reduce(addresses) { $0.intersection($1.virtualAddresses) }
      return VRRPGroup(address: common.min() ?? addresses.min() ?? "", members: members)
    }
  }

  /// Returns whether `--ssh` saw a load balancer's VIP on its machine.
  public func isSeenWithVIP(_ balancer: LoadBalancer) -> Bool {
    guard let vip = balancer.vip else { return false }
    let host = stated.presence.hosts[machine(of: balancer)]
    return host?.addresses.contains(HostName.addressKey(vip.value)) == true
  }

}
