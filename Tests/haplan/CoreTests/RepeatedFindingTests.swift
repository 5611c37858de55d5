import CommandTestSupport
import TestSupport
import Testing

/// The text shows one fault once, and merges findings only if they have the same identity.
@Suite struct RepeatedFindingTests {
  private func output(_ files: [String: String]) throws -> String {
    try TemporaryDirectory(files: files).haplan("check --merge .").stdout
  }

  private func unit(_ program: String, lease: String) -> String {
    "[Service]\nExecStart=/usr/bin/\(program) --leader-elect-lease-duration=\(lease)\n"
  }

  @Test(arguments: [
    ("kube-scheduler", "5s", 1), ("kube-scheduler", "6s", 2), ("kube-controller-manager", "5s", 2),
  ])
  func `another machine repeats a finding only with the same component and value`(
    program: String, lease: String, count: Int
  ) throws {
    let text = try output([
      "m1/kube-scheduler.service": unit("kube-scheduler", lease: "5s"),
      "m2/\(program).service": unit(program, lease: lease),
    ])

    #expect(text.ranges(of: "error[leader-elect-lease").count == count, "\(text)")
    #expect(text.contains("(also m2)") == (count == 1), "\(text)")
  }

  @Test func `instance groups with the same fault are one finding`() throws {
    let groups = ["a", "b"].map { zone in
      "---\napiVersion: kops.k8s.io/v1alpha2\nkind: InstanceGroup\nmetadata: {name: cp-\(zone), labels: {kops.k8s.io/cluster: shop}}\n"
        + "spec: {role: Master, minSize: 1, maxSize: 4, subnets: [\(zone)]}\n"
    }
    let cluster =
      "apiVersion: kops.k8s.io/v1alpha2\nkind: Cluster\nmetadata: {name: shop}\nspec:\n  etcdClusters:\n"
      + "  - {name: main, etcdMembers: [{name: a, instanceGroup: cp-a}, {name: b, instanceGroup: cp-b}]}\n"
    let text = try output(["cluster.yaml": cluster + groups.joined()])

    #expect(
      text.ranges(of: "[etcd-auto-scaling-group]").count == 1 && text.contains("(also cp-b)"),
      "\(text)")
  }

  @Test func `clusters that miss one requirement by different times each have a finding`() throws {
    let fleet = """
      defaults: {masters: 3, etcd: stacked, controllerTakeover: 10s}
      clusters:
        east: {version: "1.33"}
        west: {etcd: {topology: stacked, heartbeat_interval: 500, election_timeout: 5000}}

      """
    let text = try TemporaryDirectory(files: ["fleet.yaml": fleet]).haplan("check fleet.yaml")
      .stdout

    #expect(text.ranges(of: "error[requirement-unmet]").count == 2, "\(text)")
  }
}
