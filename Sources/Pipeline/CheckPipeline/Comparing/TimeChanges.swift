package import ClusterModel
package import FaultTolerance
internal import Reports
internal import Syntax

/// The failover times of the controller manager, the scheduler and etcd's leader that differ between two revisions.
///
/// A time is worse only if it is longer than new facts, more redundancy and repairs explain. Its label never
/// contradicts the figures beside it.
struct TimeChanges {
  /// The base and the head.
  typealias Revisions = (before: Assessment, after: Assessment)

  private(set) var facts: [DiffReport.Fact] = []
  /// Whether a time gets longer only because the head states more facts.
  private(set) var isAnyExplainedByNewFacts = false

  private let real: Revisions
  /// Both revisions on the facts that they share.
  private let shared: Revisions
  private let repairs: TimingRepairs

  init(real: Revisions, shared: Revisions, repairs: TimingRepairs) {
    self.real = (ClusterFigures.timed(real.before), ClusterFigures.timed(real.after))
    self.shared = (ClusterFigures.timed(shared.before), ClusterFigures.timed(shared.after))
    self.repairs = repairs

    let gains = RedundancyGains(from: self.real.before, to: self.real.after)
    addTakeover(
      of: .controllerManager, .controllerManagerTakeover, named: "controller manager", gains: gains)
    addTakeover(of: .scheduler, .schedulerTakeover, named: "scheduler", gains: gains)
    addElection()
  }

  /// A time in both revisions, as a line shows it.
  private struct Times {
    var before: FailoverTime
    var after: FailoverTime
    /// The parts of the real times that these leave out.
    var omissions: [String] = []
    var causes: [String] = []

    var areKnown: Bool { before.latestSeconds != nil && after.latestSeconds != nil }
    var isLonger: Bool { areKnown && after.latestSeconds ?? 0 > before.latestSeconds ?? 0 }
    var isShorter: Bool { areKnown && after.latestSeconds ?? 0 < before.latestSeconds ?? 0 }
  }

  private mutating func addTakeover(
    of component: Component, _ timing: Timing, named name: String, gains: RedundancyGains
  ) {
    func comparison(_ revisions: Revisions) -> TakeoverComparison {
      TakeoverComparison(
        of: component, from: revisions.before, to: revisions.after,
        isElectionUnreadable: repairs.isElectionUnreadable)
    }
    let onSharedFacts = comparison(shared)
    let isRegression = onSharedFacts.isRegression(
      given: gains, repairedLeases: repairs.versions(for: component),
      repairedElections: repairs.versions(for: .etcd))

    // If the comparable parts are equal, the line only says that the whole time has become known or unknown.
    var times = Self.times(of: comparison(real))
    if !times.isLonger, !times.isShorter, !isRegression {
      times = Times(before: real.before.timing(timing), after: real.after.timing(timing))
    }
    add(
      timing, "worst-case \(name) failover", real: times, shared: Self.times(of: onSharedFacts),
      isRegression: isRegression)
  }

  private mutating func addElection() {
    func times(_ revisions: Revisions) -> Times {
      var times = Times(
        before: revisions.before.timing(.etcdElection), after: revisions.after.timing(.etcdElection)
      )
      if let old = revisions.before.cluster.longestElectionTimeout,
        let new = revisions.after.cluster.longestElectionTimeout, old != new
      {
        times.causes = ["--\(EtcdTiming.electionFlag) \(old) → \(new)"]
      } else {
        times.causes = ["another --\(EtcdTiming.heartbeatFlag)"]
      }
      return times
    }
    let onSharedFacts = times(shared)
    let limits = ([shared.before] + repairs.versions(for: .etcd)).compactMap {
      $0.timing(.etcdElection).latestSeconds
    }
    let exceedsLimits = limits.max().map { onSharedFacts.after.latestSeconds ?? 0 > $0 } ?? false

    add(
      .etcdElection, "worst-case etcd election", real: times(real), shared: onSharedFacts,
      isRegression: exceedsLimits && !repairs.isElectionUnreadable)
  }

  private mutating func add(
    _ timing: Timing, _ subject: String, real: Times, shared: Times, isRegression: Bool
  ) {
    // A new fact can shorten the real time and so hide a loss, which only the shared facts then show.
    var shown = real
    if isRegression, !real.isLonger, shared.isLonger {
      shown = shared
      shown.omissions.append("the facts that only one revision states")
    }
    if real.isLonger, !shared.isLonger { isAnyExplainedByNewFacts = true }

    let direction: DiffReport.Direction =
      if isRegression, !shown.isShorter {
        .worse
      } else if real.isShorter, shared.isShorter {
        .better
      } else {
        .changed
      }

    let before = ClusterFigures.value(of: shown.before)
    let after = ClusterFigures.value(of: shown.after)
    guard before.text != after.text || direction == .worse else { return }

    var fact = DiffReport.Fact(
      .latestSeconds(timing), subject: subject, before: before.distinguished(from: after),
      after: after.distinguished(from: before), direction: direction)
    fact.causes = shown.areKnown ? shown.causes : []
    if direction == .worse, !repairs.versions(for: timing.component).isEmpty {
      fact.causes.append("slower than haplan's own fix and the defaults")
    }
    fact.omissions = shown.omissions
    facts.append(fact)
  }

  // MARK: Words

  private static func times(of comparison: TakeoverComparison) -> Times {
    let election = comparison.omitsElection ? ["an etcd election of unknown length"] : []
    let timings = comparison.assumedTimings.map { "the unknown \($0.title)" }
    return Times(
      before: comparison.before, after: comparison.after, omissions: election + timings,
      causes: comparison.causes.map(words))
  }

  private static func words(for cause: TakeoverComparison.Cause) -> String {
    func wait(for subject: String, _ before: Double, _ after: Double) -> String {
      let (old, new) = (ClusterFigures.formatNumber(before), ClusterFigures.formatNumber(after))
      if before == 0 { return "new wait of \(new) s for \(subject)" }
      return after == 0 ? "no more wait for \(subject)" : "wait for \(subject) \(old) s → \(new) s"
    }
    switch cause {
    case .timing(let timing, let before, let after):
      return "\(timing.title) \(GoDuration.format(before)) → \(GoDuration.format(after))"
    case .etcdElection(let before, let after): return wait(for: "an etcd election", before, after)
    case .loadBalancer(let before, let after): return wait(for: "the load balancer", before, after)
    case .deadMember(let isNew):
      return "\(isNew ? "new" : "no more") wait for a dead member in --etcd-servers"
    }
  }
}

extension Timing {
  /// The component whose timings decide a takeover or an etcd election.
  package var component: Component {
    switch self {
    case .controllerManagerTakeover: .controllerManager
    case .schedulerTakeover: .scheduler
    default: .etcd
    }
  }
}
