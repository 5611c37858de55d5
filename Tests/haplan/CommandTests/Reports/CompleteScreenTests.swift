import CommandTestSupport
import TestSupport
import Testing

/// A screen answers the question that was asked, and needs no editing.
@Suite(.slow) struct CompleteScreenTests {
  @Test func `a pair of load balancers from config has a row`() throws {
    let files = try TemporaryDirectory(files: SampleConfig.proxies(on: ["lb1", "lb2"]))
    try files.write("kubeadm.yaml", SampleConfig.kubeadm)
    #expect(try files.haplan("table .").stdout.contains("| Both load balancers | unknown"))
  }

  @Test func `a plan confirms the requirement, and accepts the endpoint`() throws {
    let files = try TemporaryDirectory()
    let plan = "plan --zones 3 -o text"
    #expect(try files.haplan("\(plan) --survive '2 nodes'").stdout.contains("survive 2 nodes: met"))

    let output = try files.haplan("\(plan) --endpoint api.shop.internal:6443").stdout
    #expect(output.contains("Not covered") && !output.contains("--vip"))
  }

  @Test(arguments: [("servers.csv", true), ("kubeadm.yaml", false)])
  func `a plan says if it ignores the node count`(file: String, isIgnored: Bool) throws {
    let files = try TemporaryDirectory(files: [
      "servers.csv": "name,ip,rack\na,10.7.0.1,r1\nb,10.7.0.2,r2\nc,10.7.0.3,r3\n",
      "kubeadm.yaml": SampleConfig.kubeadm,
    ])
    let notices = try files.haplan("plan \(file) --control-planes 5").stderr
    #expect(notices.contains("--control-planes is ignored") == isIgnored)
  }

  @Test func `a runbook says early that kubeadm needs an endpoint`() throws {
    let files = try TemporaryDirectory(files: [
      "c.yaml": "controlPlane: {count: 1}\netcd: stacked\n"
    ])
    let output = try files.haplan("migrate c.yaml --survive '1 node' --tool kubeadm -o text").stdout
    #expect(output.split(separator: "\n").prefix(6).contains { $0.contains("shared endpoint") })
  }

  @Test func `a man page lists the values of an option`() throws {
    #expect(try Haplan.run(["man", "haplan-diff"]).stdout.contains("values: text"))
  }
}
