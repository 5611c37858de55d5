import ClusterModel
import TestSupport
import Testing

@testable import FaultTolerance

@Suite struct TakeoverTests {
  /// The means come from a simulation of the election; the bounds and margin follow client-go.
  @Test(arguments: [
    (2, "15s", "10s", "2s", 13.0, 17.35, 23.8, 3.0), (3, "15s", "10s", "2s", 13, 16.52, 23.8, 3),
    (5, "15s", "10s", "2s", 13, 15.87, 23.8, 3), (2, "60s", "40s", "5s", 55, 65.9, 82, 15),
    (3, "1m0s", "40s", "5s", 55, 63.8, 82, 15), (5, "60s", "40s", "5s", 55, 62.1, 82, 15),
    (2, "15.9s", "10s", "2s", 13, 17.35, 23.8, 3),
  ]) func `takeover times after a crash match the reference values`(
    replicas: Int, lease: String, renew: String, retry: String, earliest: Double, mean: Double,
    latest: Double, margin: Double
  ) throws {
    let flags =
      "{leader-elect-lease-duration: \(lease), leader-elect-renew-deadline: \(renew), "
      + "leader-elect-retry-period: \(retry)}"
    let assessment = Assessment(
      cluster("controlPlane: {count: \(replicas), scheduler: {flags: \(flags)}}\netcd: stacked"))
    let takeover = assessment.takeover(of: .scheduler)
    #expect(takeover.earliestSeconds == earliest)
    #expect(abs(try #require(takeover.latestSeconds) - latest) < 1e-9)
    #expect(abs(try #require(takeover.meanSeconds) - mean) < 0.06)
    #expect(takeover.marginSeconds == margin)
    #expect(assessment.takeover(of: .controllerManager).earliestSeconds == 13)
  }

  @Test(arguments: [
    "count: 1", "count: 3, scheduler: {flags: {leader-elect: false}}",
    "count: 3, scheduler: {flags: {leader-elect-lease-duration: 10s}}",
    "count: 3, scheduler: {flags: {leader-elect-lease-duration: $LEASE}}",
  ]) func `the takeover time is unknown if its settings are`(controlPlane: String) {
    let assessment = Assessment(cluster("controlPlane: {\(controlPlane)}\netcd: stacked"))
    #expect(assessment.takeover(of: .scheduler) == .unknown)
    #expect(assessment.takeover(of: .apiServer) == .unknown)
  }

  private func latest(_ spec: String) -> Double? {
    Assessment(cluster(spec)).takeover(of: .scheduler).latestSeconds
  }

  /// Each limit is the first read, plus the lease, plus one poll of 2.2 retry periods.
  @Test(arguments: [
    // The election of 1.9 s ends before the first poll.
    ("15s", "10s", "2s", 100, 1000, 23.8),
    // It ends after the first poll, but before that request times out after 2 s.
    ("6s", "4s", "800ms", 100, 1000, 9.66),
    // The request times out after 1.9 s or 1.5 s, and is repeated one poll later.
    ("6s", "3.8s", "500ms", 100, 1000, 10.1), ("5s", "3s", "600ms", 100, 1000, 9.54),
    // A request never times out in less than a second, which outlasts an election of 0.95 s.
    ("2s", "1s", "200ms", 50, 500, 3.39),
    // These are the defaults of kubespray and k3s, whose elections take 9.75 s and 9.5 s.
    ("15s", "10s", "2s", 250, 5000, 33.55), ("15s", "10s", "2s", 500, 5000, 33.3),
    ("60s", "40s", "5s", 250, 5000, 82),
  ])
  func `the limit includes the wait for an etcd election`(
    lease: String, renew: String, retry: String, heartbeat: Int, timeout: Int, limit: Double
  ) {
    let spec = """
      controlPlane:
        count: 3
        scheduler:
          flags:
            leader-elect-lease-duration: \(lease)
            leader-elect-renew-deadline: \(renew)
            leader-elect-retry-period: \(retry)
      etcd: {topology: stacked, flags: {heartbeat-interval: \(heartbeat), election-timeout: \(timeout)}}
      """
    #expect(latest(spec) == limit)
  }

  @Test(arguments: [
    ("kubeadm", 23.8), ("kubespray", 47.95), ("rke", 47.7), ("k3s", 33.3), ("rke2", 33.3),
  ])
  func `unstated etcd timings are the installer's`(installer: String, limit: Double) {
    #expect(latest("managedBy: \(installer)\ncontrolPlane: {count: 3}\netcd: stacked") == limit)
  }

  @Test(arguments: [
    ("30s", RequirementOutcome.Status.notProven), ("20s", .notMet),
  ])
  func `an unresolved election timeout is not the default`(
    limit: String, status: RequirementOutcome.Status
  ) {
    let spec = """
      controlPlane: {count: 3}
      etcd: {topology: stacked, flags: {election-timeout: $TIMEOUT}}
      requirements: {controllerTakeover: \(limit)}
      """
    #expect(latest(spec) == nil)
    #expect(Assessment(cluster(spec)).requirements.map(\.status) == [status])
  }

  /// Follows client-go's `acquire` loop for one standby. The leader renews and dies at time 0.
  private func simulatedTakeover(
    lease: Double, renew: Double, retry: Double, election: Double, _ random: inout SeededRandom
  ) -> Double {
    // The extremes of the jitter matter most.
    func sleep() -> Double {
      retry * (1 + 1.2 * Double(random.pick([0, 100, 100, random.below(100)])) / 100)
    }
    let timeout = max(1, renew / 2)

    var now = sleep() * Double(random.below(101)) / 100
    var observed: Double?
    while true {
      if let observed, now >= observed + lease { return now }

      let timesOut = now + timeout <= election
      now = timesOut ? now + timeout : max(now, election)
      if !timesOut, observed == nil { observed = now }
      now += sleep()
    }
  }

  @Test(arguments: [
    (15, 10, 2000, 1.9), (15, 10, 2000, 9.75), (6, 4, 800, 1.9), (6, 4, 800, 9.75),
    (5, 3, 250, 1.9), (13, 11, 250, 9.5), (60, 40, 5000, 9.75),
  ])
  func `no simulated takeover exceeds the limit, and the slowest comes close`(
    lease: Int64, renew: Int64, retryMilliseconds: Int64, election: Double
  ) throws {
    let timings = LeaseTimings(
      lease: lease * LeaseTimings.second, renewDeadline: renew * LeaseTimings.second,
      retryPeriod: retryMilliseconds * 1_000_000)
    let limit = try #require(
      TakeoverTimes.latestSeconds(of: [timings], after: TakeoverWaits(etcdElection: election)))

    var random = SeededRandom(3)
    let retry = Double(retryMilliseconds) / 1000
    let times = (0..<500).map { _ in
      simulatedTakeover(
        lease: Double(lease), renew: Double(renew), retry: retry, election: election, &random)
    }
    let slowest = try #require(times.max())
    #expect(slowest <= limit)
    // The worst delays of the two polls cannot always coincide.
    #expect(slowest > limit - 4.4 * retry)
  }
}
