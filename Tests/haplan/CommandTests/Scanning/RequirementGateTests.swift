import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The exit status and the last line follow the result of each requirement.
@Suite struct RequirementGateTests {
  private static let sound = "name: shop\ncontrolPlane: {count: 3}\netcd: stacked\n"
  private static let strict = "requirements: {survive: [1 machine]}\n"
  private static let kind =
    "apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster\nnodes: [{role: control-plane}]\n"
  private static let oneHost = "[kube_control_plane]\nm1\n[etcd]\nm1\n[kube_node]\nw1\n"

  private func run(_ arguments: [String], _ files: [String: String]) throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    for (path, text) in files { try directory.write(path, text) }
    return try Haplan.run(arguments, cwd: directory.url)
  }

  @Test func `nodes that were only found fail, and the finding says how to declare more`() throws {
    let arguments = ["check", "--isolated", "--survive", "2 machines", "examples/stock/k3s"]
    let result = try Haplan.run(arguments)
    #expect(
      result.status == 1 && result.stdout.contains("if there are more, pass --control-planes N"))
    let declared = try Haplan.run(arguments + ["--control-planes", "5"])
    #expect(!declared.stdout.contains("requirement-unmet"), "\(declared)")
    #expect(try Haplan.run(arguments + ["--severity", "requirement-unmet=warning"]).status == 0)
  }

  @Test func `templates are held to a requirement`() throws {
    func check(nodes: Int) throws -> Haplan.Result {
      let files = (1...nodes).map {
        ("talos/n\($0).yaml.j2", "machine:\n  type: controlplane\n  network: {hostname: n\($0)}\n")
      }
      return try run(["check", "--survive", "1 machine"], Dictionary(uniqueKeysWithValues: files))
    }
    #expect(try check(nodes: 2).stdout.contains("error[requirement-unmet]"))
    #expect(try !check(nodes: 3).stdout.contains("requirement-unmet"))
  }

  @Test func `a kind file or an example beside a real cluster is exempt`() throws {
    let files = [
      ".haplan.yaml": Self.strict, "shop/cluster.yaml": Self.sound, "hack/kind.yaml": Self.kind,
      "examples/hosts.ini": Self.oneHost,
    ]
    let result = try run(["check"], files)
    #expect(result.status == 0, "\(result.stdout)")
    #expect(result.stdout.contains("passed: no findings in 2 files, 1 requirement met for etcd"))
    #expect(try run(["check", "hack/kind.yaml"], files).status == 1)
  }

  @Test func `an example alone leaves the requirement unproven`() throws {
    let files = ["examples/hosts.ini": Self.oneHost]
    let result = try run(["check", "--survive", "1 machine"], files)
    #expect(result.status == 1 && result.stdout.contains("1 requirement not proven"))
    #expect(try run(["check", "--survive", "1 machine", "examples/hosts.ini"], files).status == 1)
  }

  @Test func `a single point of failure breaks a zone requirement even without zones`() throws {
    let arguments = ["check", "--survive", "1 zone"]
    let single = try run(arguments, ["cluster.yaml": Self.sound.replacing("3", with: "1")])
    #expect(single.stdout.contains("error[requirement-unmet]"))
    #expect(try !run(arguments, ["cluster.yaml": Self.sound]).stdout.contains("requirement-unmet"))
  }

  @Test func `one load balancer of an open list proves nothing`() throws {
    let servers = (1...3).map { "  server m\($0) 10.3.0.\($0):6443 check\n" }.joined()
    let files = [
      "kubeadm.yaml":
        "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: api.example:6443\n",
      "lb1/haproxy.cfg": "listen api\n  mode tcp\n  bind :6443\n" + servers,
    ]
    let result = try run(["check", "--survive", "1 machine"], files)
    #expect(
      result.status == 1 && result.stdout.contains("more than the 1 load balancer that was found"))
  }

  @Test func `a requirement that was not understood fails`() throws {
    let files = ["cluster.yaml": Self.sound + "requirements: {survive: [whatever happens]}\n"]
    #expect(
      try run(["check"], files).stdout.contains(
        "failed: 1 error in 1 file, 1 requirement not proven"))

  }

  @Test func `a load balancer without a zone leaves a zone requirement unproven`() throws {
    let spec =
      "controlPlane: {zones: {a: 1, b: 1, c: 1}}\netcd: stacked\npartial: [loadBalancers]\n"
      + "loadBalancers: [{name: front, kind: haproxy}]\n"
    let result = try run(["check", "--survive", "1 zone"], ["cluster.yaml": spec])
    #expect(
      result.status == 1 && result.stdout.contains("cannot be proven: front has no zone"),
      "\(result)")
  }

  @Test func `diff prints a notice once, and ends with its result`() throws {
    let files = [
      "old/shop/cluster.yaml": Self.sound, "old/examples/hosts.ini": "[kube_control_plane]\na\n",
      "new/shop/cluster.yaml": Self.sound.replacing("3", with: "5"),
      "new/examples/hosts.ini": "[kube_control_plane]\na\n",
    ]
    let growth = try run(["diff", "-v", "old", "new"], files)
    #expect(growth.stderr.ranges(of: "examples/hosts.ini").count == 1, "\(growth)")
    #expect(growth.stdout.hasSuffix("\npassed: no regressions\n"))
    #expect(
      try run(["diff", "new", "old"], files).stdout.hasSuffix("\nfailed: 1 cluster got worse\n"))
  }
}
