package import ClusterModel
internal import Syntax

/// The verified changes that end an outage, meet the requirements on failures, or remove the single
/// points of failure.
package struct Advice: Sendable {
  /// The other changes, which are proposed only if no change of topology is enough.
  package let remedies: [Remedy]
  /// The changes to the topology; `nil` if the remedies are enough.
  package let topology: (improvement: Improvement, option: Improvement.Option)?
  /// The cluster after all changes.
  package let cluster: Cluster

  /// The changes, each as an imperative.
  package var steps: [String] {
    remedies.map(\.text).uniqued + (topology.map { ImprovementWording($0, $1).clauses } ?? [])
  }

  /// The changes in one line.
  package var text: String { steps.joined(separator: "; ") }
}

extension Assessment {
  /// Each remedy is tested for being necessary, which costs a search, up to this number.
  private static let maxRemediesToMinimize = 6

  /// The search is too slow for a summary above this size; `improve` has no such limit.
  package static let maxMachinesForFix = 16

  /// The advice that removes the fault in the verdict or meets a requirement on failures.
  package var fixAdvice: Advice? {
    let isNeeded =
      standing == .fatal || requirements.contains { $0.concernsTopology && $0.status == .notMet }
    guard isNeeded, let advice, advice.topology?.improvement.goals.isOnlyMemberCount != true else {
      return nil
    }
    return advice
  }

  /// Computes the value that `advice` caches.
  func findAdvice() -> Advice? {
    let lost = dependencies(stopping: .controlPlane).map(Remedy.restore)
    if !lost.isEmpty {
      let restored = lost.reduce(cluster) { $1.applied(to: $0) }
      let result = verifier.evaluate(restored) { $0.dependencies(stopping: .controlPlane).isEmpty }
      return result == .verified ? Advice(remedies: lost, topology: nil, cluster: restored) : nil
    }
    guard let improvement else { return nil }
    return (onceStarted ?? self).advice(from: improvement)
  }

  /// Returns the improvement's best option, or else the changes to dependencies that its goals need.
  package func advice(from improvement: Improvement) -> Advice? {
    let rejected = cluster.serversRejectedByClients.map { cluster.apiServers[$0].name }
    if !rejected.isEmpty, let host = cluster.endpointHost {
      return advice(with: [.reissue(on: rejected, host: host)], improvement.goals)
    }
    if let best = improvement.best {
      return Advice(remedies: [], topology: (improvement, best), cluster: best.cluster)
    }
    let goals = improvement.goals
    var all = cluster.dependencies.compactMap { remedy(for: $0, goals) }
    // A first standby turns an unproven takeover time into one that may be too long.
    if !improvement.blockingRules.isEmpty,
      let limit = cluster.stated.requirements?.controllerTakeover,
      let retiming = retiming(within: limit.value)
    {
      all.append(retiming)
    }
    guard var advice = all.isEmpty ? nil : advice(with: all, goals) else { return nil }
    for remedy in all where all.count <= Self.maxRemediesToMinimize {
      let others = advice.remedies.filter { $0.dependency?.element != remedy.dependency?.element }
      if !others.isEmpty, let smaller = self.advice(with: others, goals) { advice = smaller }
    }
    return advice
  }

  private func advice(with remedies: [Remedy], _ goals: ImprovementGoals) -> Advice? {
    let changed = remedies.reduce(cluster) { $1.applied(to: $0) }
    if verifier.evaluate(changed, isFixed: { $0.keeps(goals) }) == .verified {
      return Advice(remedies: remedies, topology: nil, cluster: changed)
    }
    let improvement = Improvement(changed, goals, verifier: verifier)
    return improvement.best.map {
      Advice(remedies: remedies, topology: (improvement, $0), cluster: $0.cluster)
    }
  }

  /// Returns the change after which none of the goals' failures can take a dependency down.
  private func remedy(for dependency: Dependency, _ goals: ImprovementGoals) -> Remedy? {
    guard !dependency.replicas.isEmpty, !dependency.dependents.isEmpty else { return nil }
    guard dependency.kind == .external else {
      return dependency.remedy == nil ? nil : .decouple(dependency)
    }

    // Each failure is assumed to take down one replica, and there is at least one failure. The
    // failures of one goal happen together, so they add up.
    var mostReplicasLost = 1
    for goal in goals.all {
      var replicasLost = 0
      for failure in goal.failures { replicasLost += min(failure.count, cluster.nodes.count) }
      mostReplicasLost = max(mostReplicasLost, replicasLost)
    }

    // One more replica has to remain, and no two may share a failure domain that can fail.
    let failingTypes = Set(goals.all.flatMap(\.failures).map(\.className))
    return .replicate(
      dependency, copies: mostReplicasLost + 1, levels: cluster.levels.filter(failingTypes.contains)
    )
  }
}
