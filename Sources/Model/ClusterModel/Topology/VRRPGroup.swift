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

  /// The reason why the VIP does not move when a check fails on its holder.
  public enum FailoverBlocker: Hashable, Sendable {
    /// The holder is the address owner (priority 255), whose priority tracking never changes.
    case owner
    /// All other members have `nopreempt`.
    case noPeerPreempts
    /// The reduced priority is still at least the highest among the other members.
    case priority(left: Int, next: Int)
  }

  /// The first VIP in string order that all members have.
  public let address: String
  public let members: [Member]

  /// Returns one setting of every member in order, or `nil` if any is unknown.
  public func known<Value>(_ fact: (VRRPInstance) -> Fact<Value>) -> [Value]? {
    let values = members.compactMap { fact($0.instance).value }
    return values.count == members.count ? values : nil
  }

  /// The index of the member with the highest priority, which normally holds the VIP; `nil` if
  /// there is a tie or a priority is unknown.
  public var holder: Int? {
    guard let priorities = known(\.healthyPriority), let top = priorities.max(),
      priorities.filter({ $0 == top }).count == 1
    else { return nil }
    return priorities.firstIndex(of: top)
  }

  /// Returns the reason why the VIP stays on `holder` when `script` fails, or `nil` if it moves or
  /// that is unknown. A script without a weight causes a FAULT, so the VIP always moves.
  public func failoverBlocker(of script: VRRPScript, at holder: Int) -> FailoverBlocker? {
    guard members.count > 1, let weight = script.weight.value, weight != 0,
      let priorities = known(\.healthyPriority), priorities.indices.contains(holder)
    else { return nil }
    if priorities[holder] == VRRPInstance.ownerPriority { return .owner }
    let others = priorities.indices.filter { $0 != holder }
    let preempting = others.filter { members[$0].instance.preempts }
    guard let next = preempting.map({ priorities[$0] }).max() else { return .noPeerPreempts }
    let left = max(1, priorities[holder] - Int(weight.magnitude))
    return left >= next ? .priority(left: left, next: next) : nil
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

  /// Whether a VIP moves after a failed check only if the priorities allow it, and one of them is unknown.
  public var hasUnknownVRRPPriority: Bool {
    let holds = balancers.compactMap(vrrpHold)
    return holds.contains { hold in
      hold.losesPriority && hold.onProxyFailure != .givesUp
        && holds.contains { $0.address == hold.address && $0.priority == nil }
    }
  }

  /// Returns whether `--ssh` saw a load balancer's VIP on its machine.
  public func isSeenWithVIP(_ balancer: LoadBalancer) -> Bool {
    guard let vip = balancer.vip else { return false }
    let host = stated.presence.hosts[machine(of: balancer)]
    return host?.addresses.contains(HostName.addressKey(vip.value)) == true
  }

  /// Returns the failover behavior of a load balancer, or `nil` if it shares no VIP with another
  /// machine.
  public func vrrpHold(of balancer: LoadBalancer) -> VRRPHold? {
    if balancer.vrrp.isEmpty || balancer.isKernelBased { return nil }
    let own = Set(balancer.vrrp.map(\.name.span))
    for group in vrrpGroups where group.members.count > 1 {
      if let member = group.members.first(where: { own.contains($0.instance.name.span) }) {
        return VRRPHold(group.address, member.instance)
      }
    }
    return nil
  }
}

/// The settings that determine whether a machine holds a VIP.
public struct VRRPHold: Sendable {
  /// The effect of a failed proxy on the machine's VRRP instance.
  public enum Loss: Hashable, Sendable {
    /// The machine releases the VIP unconditionally. This is also assumed if the tracking is
    /// unknown.
    case givesUp
    /// The machine stays in the election with this priority, which is `nil` if it is unknown.
    case keeps(priority: Int?)
  }

  public let address: String
  /// The priority while all checks pass; `nil` if it is unknown.
  public let priority: Int?
  /// Whether the machine takes the VIP from a lower-priority peer.
  public let preempts: Bool
  public let onProxyFailure: Loss
  /// Whether a failed check lowers the priority, so that the priorities decide whether the VIP moves.
  let losesPriority: Bool

  init(_ address: String, _ instance: VRRPInstance) {
    self.address = address
    priority = instance.healthyPriority.value
    preempts = instance.preempts
    let weights = instance.bypassingScript == nil ? instance.scripts.map(\.weight.value) : []
    losesPriority = weights.contains { $0 != nil && $0 != 0 }
    if instance.isIncomplete || instance.tracksNonScripts || weights.contains(where: { $0 == nil })
    {
      onProxyFailure = .givesUp
    } else if weights.contains(0), priority != VRRPInstance.ownerPriority {
      onProxyFailure = .givesUp
    } else {
      // It is unknown which script tracks the proxy, so assume the one with the largest weight.
      let cost = weights.compactMap { $0?.magnitude }.max() ?? 0
      let fall = Int(min(cost, UInt(VRRPInstance.ownerPriority)))
      onProxyFailure = .keeps(
        priority: priority.map { $0 == VRRPInstance.ownerPriority ? $0 : max(1, $0 - fall) })
    }
  }

  /// Returns whether `other` holds the VIP while this machine is up but its proxy is down, either
  /// because it already did or because it preempts. An unknown priority proves no outage, unless no
  /// check changes it.
  public func yields(to other: VRRPHold) -> Bool {
    guard case .keeps(let left) = onProxyFailure else { return true }
    guard let left, let priority, let rival = other.priority else { return losesPriority }
    return rival > priority || (other.preempts && rival > left)
  }

  /// Returns whether this machine wins the VIP over `other` when both proxies are down.
  public func winsVIP(_ other: VRRPHold) -> Bool {
    guard case .keeps(let own?) = onProxyFailure else { return false }
    guard case .keeps(let rival) = other.onProxyFailure else { return true }
    return rival.map { $0 <= own } ?? false
  }
}
