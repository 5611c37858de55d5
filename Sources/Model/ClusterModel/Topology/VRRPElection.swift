internal import Syntax

/// What a machine's proxy failure does to its part in the election for a VIP.
extension VRRPInstance {
  /// The effect of a failed proxy on the instance.
  public enum Loss: Hashable, Sendable {
    /// The machine releases the VIP unconditionally.
    case releases
    /// The machine stays in the election with this priority, which is `nil` if it is unknown.
    case keeps(priority: Int?)
  }

  /// The checks that keepalived runs. It drops the weighted ones of the address owner (vrrp.c).
  private var activeScripts: [VRRPScript] {
    priority.value == Self.ownerPriority ? scripts.filter { $0.weight.value ?? 0 == 0 } : scripts
  }

  /// The checks that each release the VIP. An unknown weight is assumed to be absent.
  private var releasingScripts: [VRRPScript] {
    activeScripts.filter {
      $0.onProxyFailure == .stopsKeepalived
        || $0.onProxyFailure == .fails && $0.weight.value ?? 0 == 0
    }
  }

  /// The checks that decide if and when the VIP leaves a failed proxy.
  public var decidingScripts: [VRRPScript] {
    let fastest = releasingScripts.min { $0.detection ?? .max < $1.detection ?? .max }
    return fastest.map { [$0] } ?? scripts.filter(\.onProxyFailure.isNoticed)
  }

  /// The first check whose reaction to a failed proxy is unknown.
  public var unknownScript: VRRPScript? { activeScripts.first { $0.onProxyFailure == .unknown } }

  /// Whether anything that the instance tracks may react to a failed proxy.
  public var mayNoticeProxyFailure: Bool {
    isIncomplete || tracksOutsideState || scripts.contains { $0.onProxyFailure != .unaffected }
  }

  /// The effect of the checks that are known to react, and of those that are not in the input.
  public var knownLoss: Loss {
    if isIncomplete || tracksOutsideState || !releasingScripts.isEmpty { return .releases }

    let failing = activeScripts.filter { $0.onProxyFailure == .fails }
    guard let healthy = healthyPriority.value else { return .keeps(priority: nil) }
    if healthy == Self.ownerPriority { return .keeps(priority: healthy) }

    // Positive weights may add up to more than the highest priority.
    let gains = scripts.filter { $0.onProxyFailure != .fails }.compactMap(\.weight.value).filter {
      $0 > 0
    }
    let losses = failing.compactMap(\.weight.value).filter { $0 < 0 }
    let left = (gains + losses).reduce(priority.value ?? healthy, +)
    return .keeps(priority: min(max(1, left), healthy))
  }

  /// The effect that the tables show. A check whose reaction is unknown proves no outage, but raises a doubt.
  public var onProxyFailure: Loss { unknownScript == nil ? knownLoss : .releases }

  /// Returns whether `peer` takes the VIP from this machine while its proxy is down, or `nil` if a priority
  /// that decides it is unknown. On a tie, the VIP stays.
  public func isPreempted(by peer: VRRPInstance) -> Bool? {
    guard case .keeps(let left) = knownLoss else { return true }
    guard peer.preempts else { return false }
    guard let left, let rival = peer.healthyPriority.value else {
      return decidingScripts.isEmpty ? false : nil
    }
    return rival > left
  }

  /// Returns whether `peer` holds the VIP while this machine is up but its proxy is down, either because it
  /// already did or because it takes over. An unknown priority proves no outage.
  public func yields(to peer: VRRPInstance) -> Bool {
    onProxyFailure == .releases || peer.outranks(self) || isPreempted(by: peer) != false
  }

  /// Returns whether the priorities are known to favor this machine while all checks pass.
  public func outranks(_ peer: VRRPInstance) -> Bool {
    healthyPriority.value ?? 0 > peer.healthyPriority.value ?? .max
  }

  /// Returns whether this machine wins the VIP over `peer` when both proxies are down.
  public func winsVIP(over peer: VRRPInstance) -> Bool {
    guard case .keeps(let own?) = onProxyFailure else { return false }
    guard case .keeps(let rival) = peer.onProxyFailure else { return true }
    return rival.map { $0 <= own } ?? false
  }
}

extension VRRPGroup {
  /// Returns the other members.
  public func peers(of member: Member) -> [Member] {
    members.filter { $0.instance.name.span != member.instance.name.span }
  }

  /// The members that may hold the VIP while all are healthy, and that keep it after their proxy has failed.
  public var strandingHolders: [Member] {
    guard members.count > 1, known(\.healthyPriority) != nil else { return [] }
    return members.filter { member in
      !peers(of: member).contains { member.instance.yields(to: $0.instance) }
    }
  }

  /// The checks with an unknown reaction, on which it depends whether the VIP leaves a failed proxy.
  public var decisiveUnknownScripts: [VRRPScript] {
    members.compactMap { member in
      let (own, peers) = (member.instance, peers(of: member).map(\.instance))
      let leavesAnyway =
        !own.decidingScripts.isEmpty && peers.allSatisfy { own.isPreempted(by: $0) != false }
      return leavesAnyway || own.knownLoss == .releases ? nil : own.unknownScript
    }
  }
}

extension Cluster {
  /// Whether a VIP moves after a failed check only if the priorities allow it, and one of them is unknown.
  public var hasUnknownVRRPPriority: Bool {
    let candidates = balancers.compactMap(vrrpCandidate)
    return candidates.contains { own in
      candidates.contains { peer in
        peer.address == own.address && own.instance.isPreempted(by: peer.instance) == nil
      }
    }
  }

  /// Returns the instance with which a load balancer competes for a VIP, or `nil` if it shares none with
  /// another machine.
  public func vrrpCandidate(of balancer: LoadBalancer) -> (address: String, instance: VRRPInstance)?
  {
    if balancer.vrrp.isEmpty || balancer.isKernelBased { return nil }
    let own = Set(balancer.vrrp.map(\.name.span))
    return vrrpGroups.filter { $0.members.count > 1 }.firstResult { group in
      group.members.first { own.contains($0.instance.name.span) }.map {
        (group.address, $0.instance)
      }
    }
  }
}
