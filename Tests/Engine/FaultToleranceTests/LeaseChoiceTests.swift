import ClusterModel
import Syntax
import Testing

@testable import FaultTolerance

@Suite struct LeaseChoiceTests {
  private static let stacked = "controlPlane: {count: 3}\netcd: stacked"
  private static let kubespray =
    "managedBy: kubespray\ncontrolPlane: {count: 3, etcdEndpoints: local}\netcd: stacked"
  private static let external = "controlPlane: {count: 3}\netcd: {topology: external, count: 3}"

  private func choice(_ spec: String, within limit: String) throws -> LeaseChoice {
    Assessment(cluster(spec)).failover.leaseChoice(within: try #require(GoDuration.parse(limit)))
  }

  private func text(of choice: LeaseChoice) -> String {
    switch choice {
    case .keep: "keep"
    case .unknown: "unknown"
    case .impossible(let shortest): "at least \(GoDuration.format(shortest.limit))"
    case .set(let timings, _): Remedy.flags(timings).map(\.value).joined(separator: " ")
    }
  }

  @Test(arguments: [
    (stacked, "23.8s", "keep"), (stacked, "23.7s", "14s 9s 1.8s"), (stacked, "10s", "6s 4s 800ms"),
    (stacked, "9.6s", "5s 3s 600ms"), (stacked, "9.1s", "5s 3s 500ms"),
    (stacked, "8s", "5s 3s 250ms"), (stacked, "7.99s", "at least 8s"),
    // An election can take 10 s here, so the renew deadline must be at least 11 s, and the lease 17 s.
    (kubespray, "34s", "keep"), (kubespray, "32s", "17s 11s 1s"),
    (kubespray, "28s", "17s 11s 250ms"), (kubespray, "10s", "at least 27.9s"),
    // No member fails with a leader, but the renew deadline must still outlast a dead one.
    (external, "23.8s", "keep"), (external, "20s", "17s 11s 500ms"),
    (external, "7s", "at least 18.1s"),
  ])
  func `the longest timings that meet the limit are chosen`(
    spec: String, limit: String, expected: String
  ) throws {
    #expect(text(of: try choice(spec, within: limit)) == expected)
  }

  @Test func `only the slow component changes, and it keeps as long a lease as it can`() throws {
    let spec = """
      controlPlane: {count: 3, scheduler: {flags: {leader-elect-lease-duration: 137s}}}
      etcd: stacked
      """
    let choice = try choice(spec, within: "45s")
    #expect(text(of: choice) == "28s 18s 3.6s")
    guard case .set(_, let components) = choice else { return }
    #expect(components == [.scheduler])
  }

  @Test func `an impossible limit names the election timeout`() throws {
    guard case .impossible(let shortest) = try choice(Self.kubespray, within: "10s") else {
      Issue.record("the limit should be impossible")
      return
    }
    #expect(shortest.obstacles == [.etcdElection(timeoutMilliseconds: 5000)])
  }

  @Test func `no timings are chosen for an unresolved election timeout`() throws {
    let spec =
      "controlPlane: {count: 3}\netcd: {topology: external, count: 3, flags: {election-timeout: $T}}"
    #expect(try choice(spec, within: "10s") == .unknown)
    #expect(try choice(spec, within: "30s") == .keep)
  }

  /// A renewal times out after half the renew deadline, so a delay of 3 s needs a deadline of 7 s.
  @Test(arguments: [("Ignore", "at least 13.5s"), ("Fail", "6s 4s 800ms")])
  func `the renew deadline outlasts a webhook that fails open`(policy: String, expected: String)
    throws
  {
    let webhook = "{name: audit, blocks: [leases], failurePolicy: \(policy), timeoutSeconds: 3}"
    let spec = Self.stacked + "\nwebhooks: [\(webhook)]"
    #expect(text(of: try choice(spec, within: "10s")) == expected)
  }
}
