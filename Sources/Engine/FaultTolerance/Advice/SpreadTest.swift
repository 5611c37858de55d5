internal import ClusterModel

/// A quick counting test of whether a distribution of machines can meet the goals. Passing it is
/// necessary but not sufficient, because it ignores how the machines are connected.
struct SpreadTest: Hashable {
  /// The resources that must remain: an etcd quorum, an API server and a load balancer.
  enum Need: CaseIterable { case runsVotingMember, runsAPIServer, runsLoadBalancer }

  private struct Losses: Hashable {
    var needs: Set<Need> = []
    var domains = 0
    /// The individual failures that affect each need, in addition to the lost domains.
    var individualFailures: [Need: Int] = [:]
  }

  private let losses: [Losses]
  /// The locations with redundant feeds, which are assumed never to fail.
  private let redundantPlaces: [Int]

  /// See `ImprovementGoals.oddMemberCounts`.
  private let oddMemberCounts: ClosedRange<Int>?

  init(_ goals: ImprovementGoals, _ layout: MachineLayout) {
    oddMemberCounts = goals.oddMemberCounts
    redundantPlaces = layout.places.indices.filter { layout.places[$0].count != 1 }
    let isOnNodes = layout.machines.allSatisfy { !$0.type.runsLoadBalancer || $0.node != nil }
    losses = goals.all.map { goal in
      var losses = Losses(needs: Self.needs(of: goal.service, layout))
      var (machines, nodes, balancers) = (0, 0, 0)
      for failure in goal.failures {
        switch failure.failureClass {
        case .node: nodes += failure.count
        case .machine: machines += failure.count
        case .etcdMember: losses.individualFailures[.runsVotingMember, default: 0] += failure.count
        case .apiServer: losses.individualFailures[.runsAPIServer, default: 0] += failure.count
        case .loadBalancer: balancers += failure.count
        case .controllerManager, .scheduler, .dependency: break
        case .domain(let level): if level == layout.level { losses.domains += failure.count }
        }
      }
      losses.individualFailures[.runsVotingMember, default: 0] += nodes + machines
      losses.individualFailures[.runsAPIServer, default: 0] += nodes + machines
      losses.individualFailures[.runsLoadBalancer] = balancers + machines + (isOnNodes ? nodes : 0)
      return losses
    }
  }

  private static func needs(of service: Service, _ layout: MachineLayout) -> Set<Need> {
    let balancer: Set<Need> = layout.needsBalancer ? [.runsLoadBalancer] : []
    return switch service {
    case .etcdQuorum: [.runsVotingMember]
    // Kubelets and controllers may bypass the load balancer.
    case .nodeHeartbeats, .scheduling, .reconciliation: [.runsVotingMember, .runsAPIServer]
    case .apiWrite, .controlPlane: balancer.union([.runsVotingMember, .runsAPIServer])
    }
  }

  /// Returns whether the machine counts per domain satisfy a need. `gone` is the number of missing
  /// voting members.
  func holds(_ need: Need, _ counts: [Int], gone: Int) -> Bool {
    let total = counts.reduce(0, +)
    if need == .runsVotingMember,
      !ImprovementGoals.allows(voters: total + gone, oddCounts: oddMemberCounts)
    {
      return false
    }
    return losses.allSatisfy { entry in
      guard entry.needs.contains(need) else { return true }
      let fallen = mostMachines(in: entry.domains, of: counts)
      let left = total - fallen - (entry.individualFailures[need] ?? 0)
      return left >= (need == .runsVotingMember ? EtcdCluster.quorum(of: total + gone) : 1)
    }
  }

  /// Returns the most machines that the loss of this many failure domains takes down.
  private func mostMachines(in domains: Int, of counts: [Int]) -> Int {
    guard domains > 0 else { return 0 }
    if domains == 1, redundantPlaces.isEmpty { return counts.max() ?? 0 }
    var counts = counts
    for place in redundantPlaces { counts[place] = 0 }
    return domains == 1 ? counts.max() ?? 0 : counts.sorted(by: >).prefix(domains).reduce(0, +)
  }

  /// Returns whether a goal is to survive the loss of the load balancer on this machine.
  func losesBalancer(on machine: MachineLayout.Machine) -> Bool {
    let failsWithDomain = machine.place.map { !redundantPlaces.contains($0) } ?? false
    return losses.contains { losses in
      losses.needs.contains(.runsLoadBalancer)
        && (losses.individualFailures[.runsLoadBalancer] != 0
          || losses.domains > 0 && failsWithDomain)
    }
  }

  /// The most failure domains that any goal loses at once.
  var maxDomainsLost: Int { losses.map(\.domains).max() ?? 0 }
}
