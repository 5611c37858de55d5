internal import ClusterModel

/// Decides whether a request allows enough load balancers, wherever the other machines are placed.
///
/// An even spread over the zones survives the most failures, and another load balancer never hurts. It is
/// therefore enough to test that spread of the largest allowed number.
struct BalancerBound {
  private let request: PlanRequest
  private let goals: [Requirements.Survive]
  /// The number of zones that can have a load balancer.
  private let zoneCount: Int

  init(_ request: PlanRequest) {
    self.request = request
    goals = request.countableGoals
    zoneCount = max(1, request.zones.count { !$0.isWitness })
  }

  /// Whether the limits on load balancers rule out every placement.
  var rulesOutRequest: Bool {
    let limits = request.balancers
    let room = limits.perZone.map { $0 * zoneCount } ?? limits.atMost
    let most = min(limits.atMost, room)
    guard most >= limits.atLeast else { return true }

    return !allowedCounts(upTo: most).contains { count in
      goals.allSatisfy { survives($0, with: count) }
    }
  }

  /// Returns whether the goal at an index of `survive` could only be met with more load balancers.
  func needsMoreBalancers(forGoalAt index: Int) -> Bool {
    let goal = goals[index]
    let isMet = allowedCounts(upTo: request.balancers.atMost).contains { survives(goal, with: $0) }
    return !isMet && survives(goal, with: sufficientCount)
  }

  /// The fewest load balancers that are redundant and meet every goal, whatever the request's limits are.
  /// It is 2 if no number meets them.
  var recommendedCount: Int {
    let counts = 2...max(2, sufficientCount)
    return counts.first { count in goals.allSatisfy { survives($0, with: count) } } ?? 2
  }

  /// A count that gives each zone more load balancers than any goal can lose.
  private var sufficientCount: Int {
    let failureCounts = goals.map { goal in goal.failures.reduce(0) { $0 + $1.count } }
    return ((failureCounts.max() ?? 0) + 1) * zoneCount
  }

  /// Returns the counts that are worth testing. Without any load balancer, there is none to lose.
  private func allowedCounts(upTo most: Int) -> [Int] {
    request.balancers.atLeast == 0 ? [0, most] : [most]
  }

  private func survives(_ goal: Requirements.Survive, with count: Int) -> Bool {
    // Load balancers on the control-plane nodes depend on the placement of those nodes.
    guard request.kept.hosted.isEmpty else { return true }

    let spread = (0..<zoneCount).map { zone in
      ZoneLoad(balancers: count / zoneCount + (zone < count % zoneCount ? 1 : 0))
    }
    return SurvivalTest(for: request).survives(goal, spread, needs: [.balancers])
  }
}
