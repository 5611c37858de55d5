import ClusterModel
import FaultTolerance
import Rules
import Testing

/// The expected results are those of Kubernetes 1.34.3.
@Suite struct CoordinatedElectionTests {
  private static let gate = "feature-gates: CoordinatedLeaderElection=true"
  private static let api = "runtime-config: coordination.k8s.io/v1beta1=true"

  private func check(apiServer: [String], controllers: [String]) throws -> Checked {
    func section(_ name: String, _ flags: [String]) -> String {
      "  \(name): {flags: {\(flags.joined(separator: ", "))}}"
    }

    return try Checked(
      "kubernetesVersion: v1.34.3", "etcd: stacked", "controlPlane:", "  count: 3",
      section("apiServer", apiServer),
      section("controllerManager", controllers), section("scheduler", controllers))
  }

  @Test(arguments: [
    ([String](), [gate], 2, "no replica becomes the leader"),
    ([gate], [gate], 1, "never becomes ready"),
    (
      [gate, "runtime-config: 'api/all=true,coordination.k8s.io/v1beta1=false'"], [], 1,
      "never becomes ready"
    ),
    ([gate, api], [gate], 0, ""),
    ([gate, "runtime-config: api/beta=true"], [], 0, ""),
    ([], ["feature-gates: CoordinatedLeaderElection=false"], 0, ""),
  ])
  func `the gate needs its partner and its API`(
    apiServer: [String], controllers: [String], errors: Int, text: String
  ) throws {
    let findings = try check(apiServer: apiServer, controllers: controllers).findings(
      of: "flag-partner-refused")
    findings.expect(
      repeatElement("error[flag-partner-refused]", count: errors).joined(separator: " "), text: text
    )
  }

  @Test func `a long coordinator lease is shortened before the gate is removed`() throws {
    let timings = ["coordinated-leadership-lease-duration: 60s"]
    let assessment = try check(
      apiServer: [Self.gate, Self.api] + timings, controllers: [Self.gate]
    )
    .assessment
    func flags(toMeet seconds: Int64) -> [[FlagAssignment]]? {
      WayOut(toMeet: seconds * LeaseTimings.second, in: assessment.failover)?.prerequisites.map(
        \.flags)
    }

    #expect(flags(toMeet: 45) == [[FlagAssignment("coordinated-leadership-lease-duration", "15s")]])
    // The ballot and the coordinator's checks alone take 15 s.
    #expect(flags(toMeet: 15) == [[]])
  }

  /// `measured` is the slowest takeover after a node with the leader and the coordinator was frozen.
  @Test(arguments: [
    ([String](), 33.7),
    (
      ["coordinated-leadership-lease-duration: 60s", "coordinated-leadership-renew-deadline: 40s"],
      69.8
    ),
  ])
  func `the failover time covers the coordinator's lease`(timings: [String], measured: Double)
    throws
  {
    let coordinated = try check(
      apiServer: [Self.gate, Self.api] + timings, controllers: [Self.gate]
    ).assessment
    let plain = try check(apiServer: timings, controllers: []).assessment

    for component in Component.electing {
      let latest = try #require(coordinated.takeover(of: component).latestSeconds)
      #expect((measured...measured + 15).contains(latest))
      #expect(try #require(plain.takeover(of: component).latestSeconds) <= 24)
    }
  }
}
