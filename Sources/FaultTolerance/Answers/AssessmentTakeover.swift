package import ClusterModel

extension Assessment {
  /// Returns the time from a leader's crash until a standby controller manager or scheduler takes
  /// over.
  ///
  /// The time is unknown if there is one replica, or if the flags are unknown, invalid or disable
  /// leader election. The mean requires a known number of replicas with identical timings.
  package func takeover(of component: Component) -> Takeover {
    let invocations = cluster.invocations(of: component)
    guard component.electsLeader, !invocations.isEmpty else { return .unknown }

    let standbys = cluster.isControlPlaneComplete ? invocations.count - 1 : nil
    if standbys == 0 { return .unknown }

    var timings: [TakeoverTimes] = []
    for invocation in representativeInvocations(of: component) ?? invocations {
      let election = LeaderElection(invocation)
      guard election.elect.value == true, let timing = election.timings.flatMap(TakeoverTimes.init)
      else { return .unknown }
      timings.append(timing)
    }

    let isUniform = Set(timings).count == 1
    var mean: Double?
    if isUniform, let standbys { mean = timings.first?.meanSeconds(standbys: standbys) }
    return Takeover(
      earliestSeconds: timings.map(\.earliestSeconds).min(), meanSeconds: mean,
      latestSeconds: latest(timings), marginSeconds: timings.map(\.marginSeconds).min())
  }

  /// Returns the command lines that stand for all nodes, if the user gave the number of nodes but
  /// the flags of only some. Otherwise returns `nil`.
  package func representativeInvocations(of component: Component) -> [Invocation]? {
    guard cluster.controlPlaneBasis == .assumed else { return nil }

    let all = cluster.invocations(of: component)
    // A command line without flags is known too, if it is complete and so uses the defaults.
    let seen = all.filter { $0.hasKnownFlags || $0.incompletenessReason == nil }
    let areSomeMissing = seen.count < all.count
    guard areSomeMissing, seen.contains(where: \.hasKnownFlags) else { return nil }
    return seen
  }

  /// Returns the longest possible failover in seconds, given the timings of each replica. Any
  /// replica may be the leader that crashes, and the standby with the shortest retry period bounds
  /// the wait.
  private func latest(_ timings: [TakeoverTimes]) -> Double? {
    let latestByLeader = timings.indices.map { leader in
      let standbyRetries = timings.indices.filter { $0 != leader }.map { timings[$0].retrySeconds }
      // If only one replica is known, its standbys are assumed to have the same timings.
      let fastestRetry = standbyRetries.min() ?? timings[leader].retrySeconds
      return timings[leader].latestSeconds(standbyRetry: fastestRetry)
    }
    return latestByLeader.max()
  }
}
