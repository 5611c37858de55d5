internal import ClusterModel
internal import Syntax

/// The gains in redundancy that cost a standby some time. Each excuses one wait, and no more than it causes.
package struct RedundancyGains {
  /// Whether the API servers list several etcd members for the first time.
  package let hasLongerLists: Bool
  /// Whether the nodes or the etcd members are in more failure domains, or there are more members. The cluster can
  /// then survive the loss of a domain that holds both.
  private let hasMoreDomains: Bool
  /// Whether a load balancer or VIP takes the place of a direct connection.
  private let hasNewEndpoint: Bool
  /// The seconds in which the VIP moves, if a load balancer gets its first peer. Otherwise zero.
  private let newVIPFailoverSeconds: Double

  package init(from base: Assessment, to head: Assessment) {
    let (before, after) = (base.cluster, head.cluster)
    hasLongerLists = !base.failover.listsSeveralMembers && head.failover.listsSeveralMembers
    hasMoreDomains =
      after.etcd.voters.count > before.etcd.voters.count
      || before.levels.contains { level in
        zip(before.domainCounts(at: level), after.domainCounts(at: level)).contains { $0 < $1 }
      }

    // An endpoint that stays the same had a load balancer all along, even if no file showed it.
    let hosts = [before, after].map { $0.endpoint.map { HostName.addressKey($0.value) } }
    let hadNoSharedAddress = hosts[0] == nil || hosts[0] != hosts[1] || before.endpointNode != nil
    let gainsBalancer =
      after.hasSharedBalancer || hosts[0] == nil && hosts[1] != nil && after.endpointNode == nil
    hasNewEndpoint = !before.hasSharedBalancer && hadNoSharedAddress && gainsBalancer

    let gainsPeer = before.sharedBalancerCount == 1 && after.sharedBalancerCount > 1
    newVIPFailoverSeconds = gainsPeer ? head.vipFailover.latestSeconds ?? 0 : 0
  }

  /// Returns the waits of the base, lengthened to those of the head as far as the gains explain them.
  /// `electionSeconds` is the length of an etcd election with the timings of the base.
  func excusing(_ head: TakeoverWaits, over base: TakeoverWaits, electionSeconds: Double)
    -> TakeoverWaits
  {
    var waits = base
    if hasLongerLists || hasMoreDomains {
      waits.includesDeadMember = base.includesDeadMember || head.includesDeadMember
    }

    let waitsForElection = base.etcdElection > 0 || hasMoreDomains && head.etcdElection > 0
    if waitsForElection { waits.etcdElection = max(base.etcdElection, electionSeconds) }

    if hasNewEndpoint, base.loadBalancer == 0 {
      waits.loadBalancer = head.loadBalancer
    } else if base.loadBalancer > 0 {
      waits.loadBalancer = max(base.loadBalancer, min(head.loadBalancer, newVIPFailoverSeconds))
    }
    return waits
  }
}

extension Cluster {
  fileprivate var sharedBalancerCount: Int { balancers.count { $0.kind != .nodeLocal } }

  /// Returns the number of failure domains that hold a control-plane node, and of those that hold a member.
  fileprivate func domainCounts(at level: String) -> [Int] {
    let ofMembers = etcd.voters.flatMap { places($0.domains, on: $0.node) }
    return [controlPlaneNodes.flatMap(\.domains), ofMembers].map { domains in
      Set(domains.filter { $0.level == level }.flatMap(\.names)).count
    }
  }
}
