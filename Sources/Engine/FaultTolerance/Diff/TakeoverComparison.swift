package import ClusterModel
internal import Syntax

/// The takeover times of one component in two revisions. Whatever either revision leaves unknown is left out of both.
package struct TakeoverComparison {
  /// A setting or a wait that differs between the revisions.
  package enum Cause: Equatable {
    /// The longest value of any replica, in nanoseconds.
    case timing(LeaderElection.Timing, before: Int64, after: Int64)
    case etcdElection(beforeSeconds: Double, afterSeconds: Double)
    case deadMember(isNew: Bool)
    case loadBalancer(beforeSeconds: Double, afterSeconds: Double)
  }

  /// Whether the times omit the wait for an etcd election.
  package let omitsElection: Bool
  /// The durations whose defaults stand in for unknown values.
  package let assumedTimings: [LeaderElection.Timing]

  private let component: Component
  private let base: Assessment
  private let head: Assessment

  /// `isElectionUnreadable` is set if the base gives etcd a timing that is invalid or misspelled.
  package init(
    of component: Component, from base: Assessment, to head: Assessment, isElectionUnreadable: Bool
  ) {
    self.component = component
    omitsElection =
      isElectionUnreadable || base.failover.hasUnknownWait || head.failover.hasUnknownWait

    // The lease is most of the time, so without it nothing is left to compare.
    let replicas = [base, head].flatMap { $0.cluster.invocations(of: component) }.map(
      LeaderElection.init
    )
    .filter { $0.lease.value != nil }
    let unknown = LeaderElection.Timing.allCases.filter { timing in
      replicas.contains { $0.duration(timing).value == nil }
    }
    var standIns = unknown.map { ($0.flag, GoDuration.format($0.standard)) }
    if replicas.contains(where: { $0.elect.value == nil }) {
      standIns.append((LeaderElection.electFlag, "true"))
    }

    func completed(_ assessment: Assessment) -> Assessment {
      if standIns.isEmpty { return assessment }
      return Assessment(
        assessment.cluster.setting(standIns, of: component) { invocation in
          let election = LeaderElection(invocation)
          return election.lease.value != nil && election.elect.value != false
        })
    }
    assumedTimings = unknown
    self.base = completed(base)
    self.head = completed(head)
  }

  /// The time in the base.
  package var before: FailoverTime { base.takeover(of: component, after: waits(in: base)) }
  /// The time in the head.
  package var after: FailoverTime { head.takeover(of: component, after: waits(in: head)) }

  private func waits(in assessment: Assessment) -> TakeoverWaits {
    var waits = assessment.failover.waits(of: component)
    if omitsElection { waits.etcdElection = 0 }
    return waits
  }

  /// Returns whether the head is slower than the gains in redundancy and the repairs explain.
  ///
  /// - Parameters:
  ///   - repairedLeases: The versions of the base whose timings for this component are acceptable.
  ///   - repairedElections: The same for etcd's timings.
  package func isRegression(
    given gains: RedundancyGains, repairedLeases: [Assessment], repairedElections: [Assessment]
  ) -> Bool {
    let hadStandby =
      !base.cluster.isControlPlaneComplete || base.cluster.invocations(of: component).count > 1
    guard hadStandby, let seconds = after.latestSeconds else { return false }

    let electionSeconds = ([base] + repairedElections).map(\.failover.electionSeconds).max() ?? 0
    let excusedWaits = gains.excusing(
      waits(in: head), over: waits(in: base), electionSeconds: electionSeconds)

    var acceptable = ([base] + repairedLeases).compactMap { $0.replicaTimings(of: component) }
    if gains.hasLongerLists { acceptable += acceptable.map(outlastingDeadMember) }

    let limits = acceptable.compactMap { TakeoverTimes.latestSeconds(of: $0, after: excusedWaits) }
    return limits.max().map { seconds > $0 } ?? false
  }

  /// Returns the timings with haplan's fix for a renew deadline that the longer lists have made too short.
  private func outlastingDeadMember(_ replicas: [LeaseTimings]) -> [LeaseTimings] {
    replicas.map { timings in
      guard Stall.deadMember.outlasts(renewDeadline: timings.renewDeadline) else { return timings }
      return head.failover.leaseChoices(correcting: .stall, in: timings, of: component).first
        ?? timings
    }
  }

  /// The settings and waits that differ.
  package var causes: [Cause] {
    var causes = changedTimings
    let (old, new) = (waits(in: base), waits(in: head))

    // A short election ends before a standby's next poll, and then explains nothing.
    let isElectionFelt = [base, head].contains { $0.effectiveWaits(of: component).etcdElection > 0 }
    if old.etcdElection != new.etcdElection, isElectionFelt {
      causes.append(.etcdElection(beforeSeconds: old.etcdElection, afterSeconds: new.etcdElection))
    }
    if old.includesDeadMember != new.includesDeadMember {
      causes.append(.deadMember(isNew: new.includesDeadMember))
    }
    if old.loadBalancer != new.loadBalancer {
      causes.append(.loadBalancer(beforeSeconds: old.loadBalancer, afterSeconds: new.loadBalancer))
    }
    return causes
  }

  private var changedTimings: [Cause] {
    guard let old = base.replicaTimings(of: component), let new = head.replicaTimings(of: component)
    else { return [] }

    return LeaderElection.Timing.allCases.compactMap { timing in
      let (before, after) = (old.map { $0[timing] }, new.map { $0[timing] })
      // The quickest standby matters too, so the shortest values are shown if only those differ.
      let ends =
        before.max() == after.max() ? (before.min(), after.min()) : (before.max(), after.max())
      guard case (let from?, let to?) = ends, from != to else { return nil }
      return .timing(timing, before: from, after: to)
    }
  }
}
