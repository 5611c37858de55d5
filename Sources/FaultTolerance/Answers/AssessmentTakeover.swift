package import ClusterModel

extension Assessment {
  /// Returns the time from a leader's crash until a standby controller manager or scheduler takes
  /// over.
  ///
  /// The time is unknown if there is one replica, or if the flags are unknown, invalid or disable
  /// leader election. The mean requires a known number of replicas with identical timings.
  package func takeover(of component: Component) -> Takeover {
    let invocations = cluster.invocations(of: component)
    let replicas = cluster.isControlPlaneComplete ? invocations.count : nil
    guard component.electsLeader, !invocations.isEmpty, replicas ?? 2 > 1 else { return .unknown }
    var timings: [TakeoverTimes] = []
    for invocation in representativeInvocations(of: component) ?? invocations {
      let election = LeaderElection(invocation)
      guard election.elect.value == true, let timing = election.timings.flatMap(TakeoverTimes.init)
      else { return .unknown }
      timings.append(timing)
    }
    let isUniform = Set(timings).count == 1
    let mean = isUniform ? replicas.flatMap { timings.first?.meanSeconds(standbys: $0 - 1) } : nil
    return Takeover(
      earliestSeconds: timings.map(\.earliestSeconds).min(), meanSeconds: mean,
      latestSeconds: latest(timings), marginSeconds: timings.map(\.marginSeconds).min())
  }

  /// Returns the command lines that stand for all nodes, if the user gave the number of nodes but
  /// the flags of only some. Otherwise returns `nil`.
  package func representativeInvocations(of component: Component) -> [Invocation]? {
    guard cluster.controlPlaneBasis == .assumed else { return nil }
    let all = cluster.invocations(of: component)
    let seen = all.filter { $0.hasKnownFlags || $0.incompletenessReason == nil }
    return seen.count < all.count && seen.contains(where: \.hasKnownFlags) ? seen : nil
  }

  /// Returns the worst case over all possible leaders, in which the fastest standby takes over.
  private func latest(_ timings: [TakeoverTimes]) -> Double? {
    timings.indices.map { holder in
      let others = timings.indices.filter { $0 != holder }.map { timings[$0].retrySeconds }
      return timings[holder].latestSeconds(
        standbyRetry: others.min() ?? timings[holder].retrySeconds)
    }.max()
  }
}
