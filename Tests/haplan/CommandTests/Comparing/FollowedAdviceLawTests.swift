import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A team that runs the command that haplan recommends gets a green build.
@Suite(.slow) struct FollowedAdviceLawTests {
  private static let topologies = [
    "controlPlane: {count: 2, FLAGS}\netcd: {topology: stacked, ETCD}",
    "controlPlane: {count: 3, FLAGS}\netcd: {topology: stacked, ETCD}\nloadBalancers: {count: 2, vip: 10.3.0.9}",
    "controlPlane: {count: 4, FLAGS}\netcd: {topology: stacked, ETCD}\ndistribution: k3s",
    "controlPlane: {zones: {a: 1, b: 1, c: 1}, FLAGS}\netcd: {topology: external, zones: {a: 1, b: 1, c: 1}, ETCD}",
    "controlPlane: {count: 3, FLAGS}\netcd: {topology: external, count: 4, ETCD}",
  ]
  private static let leases = [
    (15, 10, 2), (10, 10, 2), (3, 3, 3), (5, 4, 1), (11, 10, 2), (15, 30, 2),
  ]
  private static let etcdTimings = [(100, 1000), (500, 1000), (1000, 10000)]

  private static let specs: [String] = topologies.flatMap { topology in
    leases.flatMap { lease, deadline, retry in
      etcdTimings.map { heartbeat, election in
        let flags =
          "scheduler: {flags: {leader-elect-lease-duration: \(lease)s, leader-elect-renew-deadline: \(deadline)s, "
          + "leader-elect-retry-period: \(retry)s}}"
        let etcd = "flags: {heartbeat-interval: \(heartbeat), election-timeout: \(election)}"
        return "name: prod\n"
          + topology.replacing("FLAGS", with: flags).replacing("ETCD", with: etcd) + "\n"
      }
    }
  }

  @Test func `the specs include a cluster with a recommended edit`() throws {
    let files = try TemporaryDirectory(files: ["new.yaml": try #require(Self.specs.first)])

    let report = try files.haplan("check -o json new.yaml").json()
    #expect(report["fixCommand"] as? String == "haplan improve --write new.yaml")
  }

  @Test(arguments: specs.sliced)
  func `diff passes the recommended edit`(_ spec: String) throws {
    let files = try TemporaryDirectory(files: ["old.yaml": spec, "new.yaml": spec])
    let report = try files.haplan("check -o json new.yaml").json()
    let findings = try #require(report["findings"] as? [[String: Any]])

    // A sound cluster needs no advice, and the fix for a note is not recommended.
    if findings.isEmpty { return }
    let recommended = report["fixCommand"] as? String
    let hasOnlyNotes = findings.allSatisfy { $0["severity"] as? String == "note" }
    #expect(recommended != nil || hasOnlyNotes)

    let command = recommended ?? "haplan check --fix --unsafe-fixes new.yaml"
    let edit = try files.haplan(String(command.dropFirst("haplan ".count)))
    #expect(edit.status == 0, "\(command)\n\(edit.stdout)\(edit.stderr)")
    #expect(try files.read("new.yaml") != spec, "\(command) edited nothing")

    // The user confirms the values that the edit made up.
    let edited = try files.read("new.yaml").replacing(/\s+# (replace|confirm): .*/, with: "")
    try files.write("new.yaml", edited)

    let result = try files.haplan("diff old.yaml new.yaml")
    #expect(result.status == 0, "\(edited)\(result.stdout)")
  }
}
