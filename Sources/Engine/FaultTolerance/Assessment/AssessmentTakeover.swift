package import ClusterModel

extension Assessment {
  /// Returns the time from the loss of a leader until a standby controller manager or scheduler takes over.
  ///
  /// The worst case is that of the slowest single failure that leaves a standby. The mean has no waits, and
  /// requires a known number of replicas with identical timings.
  ///
  /// The time is unknown if there is one replica, if the flags are unknown, invalid or disable leader
  /// election, or if it depends on an unknown timing of etcd.
  package func takeover(of component: Component) -> FailoverTime {
    let model = failover
    guard !model.hasUnknownWait, !model.hasUnknownCoordinator else { return .unknown }

    return takeover(of: component, after: model.waits(of: component))
  }

  /// Returns the takeover time after a failure that causes these waits.
  func takeover(of component: Component, waitingFor waits: Set<Wait>) -> FailoverTime {
    let model = failover
    let isElectionUnknown = waits.contains(.etcdElection) && model.elections == nil
    return isElectionUnknown || model.hasUnknownCoordinator
      ? .unknown : takeover(of: component, after: model.durations(of: waits, for: component))
  }

  /// Returns the takeover time if these waits delay the standbys.
  package func takeover(of component: Component, after waits: TakeoverWaits) -> FailoverTime {
    let replicaCount = cluster.invocations(of: component).count
    let standbys = cluster.isControlPlaneComplete ? replicaCount - 1 : nil
    guard standbys != 0, let replicas = replicaTimings(of: component),
      let latest = TakeoverTimes.latestSeconds(of: replicas, after: waits)
    else { return .unknown }

    let times = replicas.compactMap(TakeoverTimes.init)
    let isUniform = Set(times).count == 1
    var mean: Double?
    if isUniform, !waits.isCoordinated, let standbys {
      mean = times.first?.meanSeconds(standbys: standbys)
    }
    return FailoverTime(
      earliestSeconds: times.map(\.earliestSeconds).min(), meanSeconds: mean,
      latestSeconds: latest, marginSeconds: times.map(\.marginSeconds).min(),
      needsTenths: needsTenths(forTakeover: latest))
  }

  /// Returns whether only an unknown timing of etcd keeps the takeover time unknown.
  package func lacksOnlyEtcdTimings(forTakeoverOf component: Component) -> Bool {
    failover.hasUnknownWait && takeover(of: component, after: TakeoverWaits()) != .unknown
  }

  /// The waits that make the takeover of this component longer than its lease timings do.
  package func effectiveWaits(of component: Component) -> TakeoverWaits {
    effective(failover.waits(of: component), for: component)
  }

  /// Returns the waits without an election that adds nothing to the takeover time.
  func effective(_ allWaits: TakeoverWaits, for component: Component) -> TakeoverWaits {
    var waits = allWaits
    var withoutElection = waits
    withoutElection.etcdElection = 0

    // An election that ends before the standby's next poll delays nothing.
    let isElectionHidden =
      takeover(of: component, after: waits) == takeover(of: component, after: withoutElection)
    if isElectionHidden { waits.etcdElection = 0 }
    return waits
  }

  /// Returns the timings of each replica, or `nil` unless all are known to elect a leader with known timings.
  package func replicaTimings(of component: Component) -> [LeaseTimings]? {
    let invocations = representativeInvocations(of: component) ?? cluster.invocations(of: component)
    guard component.electsLeader else { return nil }

    if invocations.isEmpty {
      return cluster.isKnownToHaveDefaultFlags(component) ? [.standard] : nil
    }

    let timings = invocations.map(LeaderElection.init).compactMap { election in
      election.elect.value == true ? election.timings : nil
    }
    return timings.count == invocations.count ? timings : nil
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
}

extension Assessment {
  /// Whether the limit on the failover time is the only requirement that is not met.
  package var missesOnlyFailoverLimit: Bool {
    let unmet = requirements.filter { $0.status == .notMet }
    return !unmet.isEmpty
      && unmet.allSatisfy { if case .takeover = $0.kind { true } else { false } }
  }
}
