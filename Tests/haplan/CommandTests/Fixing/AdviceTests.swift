import CommandTestSupport
import TestSupport
import Testing

/// A fix covers every occurrence in a list, and the help text is actionable.
@Suite struct AdviceTests {
  private static func kubeadm(_ lines: String) -> String {
    "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n" + lines + "\n"
  }

  private static func scheduler(_ name: String, _ value: String) -> String {
    kubeadm("scheduler:\n  extraArgs:\n  - {name: \(name), value: \(value)}")
  }

  private static func endpoints(_ scheme: String) -> String {
    let hosts = (1...3).map { "\(scheme)10.62.0.\($0):2379" }.joined(separator: ", ")
    return kubeadm(
      "etcd:\n  external: {endpoints: [\(hosts)], caFile: /a, certFile: /b, keyFile: /c}")
  }

  private static func gates(_ value: String) -> String {
    kubeadm(
      "kubernetesVersion: v1.33.4\nscheduler:\n  extraArgs:\n"
        + "  - {name: feature-gates, value: \"\(value)\"}")
  }

  @Test(arguments: [
    (gates("TTLAfterFinished=true,EphemeralContainers=true,NodeSwap=true"), gates("NodeSwap=true")),
    (endpoints(""), endpoints("https://")),
    (
      scheduler("leader-elect-lease-duratoin", "90s"),
      scheduler("leader-elect-lease-duration", "90s")
    ),
  ])
  func `every entry of a list is fixed`(_ text: String, _ onceStarted: String) throws {
    #expect(try Haplan.run(["check", "--fix", "-"], text: text).stdout == onceStarted)
  }

  @Test func `a new control-plane node does not reuse a worker's name`() throws {
    let table = """
      NAME    STATUS   ROLES                       AGE   VERSION
      node1   Ready    control-plane,etcd,master   90d   v1.33.5+rke2r1
      node2   Ready    control-plane,etcd,master   90d   v1.33.5+rke2r1
      node3   Ready    <none>                      90d   v1.33.5+rke2r1

      """
    let improved = try Haplan.run(["improve", "-o", "json", "-"], text: table)
    #expect(improved.stdout.contains(#""name": "node4""#))
    let directory = try TemporaryDirectory()
    try directory.write("nodes.txt", table)
    let migrated = try Haplan.run(
      ["migrate", "nodes.txt", "--survive", "node=1"], cwd: directory.url)
    #expect(migrated.stderr.contains("RKE2, which manages etcd itself"))
  }

  @Test func `a new control-plane node does not reuse a worker's name from a host list`() throws {
    let nodes = (1...4).map { number in
      "- {address: n\(number), role: [\(number < 3 ? "controlplane, etcd" : "worker")]}\n"
    }
    let improved = try Haplan.run(
      ["improve", "-o", "json", "-"], text: "nodes:\n" + nodes.joined())
    #expect(improved.stdout.contains(#""name": "n5""#), "\(improved)")
  }

  @Test func `an invalid value on one machine is set to the value on the others`() throws {
    let directory = try TemporaryDirectory()
    for number in 1...3 {
      try directory.write(
        "m\(number)/kube-scheduler.service",
        "[Service]\nExecStart=/usr/bin/kube-scheduler "
          + "--leader-elect-renew-deadline=\(number == 2 ? 20 : 10)s\n")
    }
    let fixed = try Haplan.run(["check", "--fix", "--diff", "."], cwd: directory.url)
    #expect(fixed.stdout.contains("\n+ExecStart=/usr/bin/kube-scheduler "), "\(fixed)")
    #expect(fixed.stdout.contains("--leader-elect-renew-deadline=10s\n"), "\(fixed)")
  }
}
