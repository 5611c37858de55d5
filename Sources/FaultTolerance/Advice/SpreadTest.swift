internal import ClusterModel

/// Whether a spread of machines could survive failures, by counting. Whatever fails this test does not
/// survive; what passes it does where machines are reached as usual, which the model itself tells.
struct SpreadTest {
  /// What is lost in turn: a majority of voters, the last API server, the last balancer.
  enum Need: CaseIterable { case votes, serves, balances }

  private struct Losses {
    var domains = 0
    /// By need, what may go beside the domains.
    var single: [Need: Int] = [:]
  }

  private let losses: [(needs: Set<Need>, losses: Losses)]
  /// Places that fall with one domain; redundant feeds are taken never to fall.
  private let isSimple: [Bool]

  init(_ goals: [Requirements.Survive], _ estate: Estate) {
    isSimple = estate.places.map { $0.count == 1 }
    let isOnNodes = estate.machines.allSatisfy { !$0.type.balances || $0.node != nil }
    losses = goals.map { goal in
      var losses = Losses()
      var (machines, nodes, balancers) = (0, 0, 0)
      for failure in goal.failures {
        switch failure.failureClass {
        case .node: nodes += failure.count
        case .machine: machines += failure.count
        case .etcdMember: losses.single[.votes, default: 0] += failure.count
        case .apiServer: losses.single[.serves, default: 0] += failure.count
        case .loadBalancer: balancers += failure.count
        case .controllerManager, .scheduler: break
        case .dependency: break
        case .domain(let level): if level == estate.level { losses.domains += failure.count }
        }
      }
      losses.single[.votes, default: 0] += nodes + machines
      losses.single[.serves, default: 0] += nodes + machines
      losses.single[.balances] = balancers + machines + (isOnNodes ? nodes : 0)
      return (Self.needs(of: goal.service, estate), losses)
    }
  }

  private static func needs(of service: Service, _ estate: Estate) -> Set<Need> {
    let door: Set<Need> = estate.needsBalancer ? [.balances] : []
    return switch service {
    case .etcdQuorum: [.votes]
    // Kubelets and controllers may have a way of their own.
    case .nodeHeartbeats, .scheduling, .reconciliation: [.votes, .serves]
    case .apiWrite, .controlPlane: door.union([.votes, .serves])
    }
  }

  /// Whether so many in each place are enough for one need; `gone` are voters that never answer.
  func holds(_ need: Need, _ counts: [Int], gone: Int) -> Bool {
    let total = counts.reduce(0, +)
    return losses.allSatisfy { entry in
      guard entry.needs.contains(need) else { return true }
      let falling = zip(counts, isSimple + Array(repeating: true, count: counts.count)).filter(\.1)
      let fallen = falling.map(\.0).sorted(by: >).prefix(entry.losses.domains).reduce(0, +)
      let left = total - fallen - (entry.losses.single[need] ?? 0)
      return left >= (need == .votes ? EtcdCluster.quorum(of: total + gone) : 1)
    }
  }

  /// The most domains that a goal loses at once.
  var mostDomains: Int { losses.map(\.losses.domains).max() ?? 0 }
}
