import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// If haplan skips a file or cannot answer, it gives the advice for that particular cause.
@Suite struct StatedCauseTests {
  @Test(arguments: [("[kube_control_plane]\nm1\nm2\nm3\n", true), ("[web]\nw2\n", false)])
  func `a file that its inventory merges leads to the directory`(sibling: String, isMerged: Bool)
    throws
  {
    let directory = try TemporaryDirectory(files: [
      "inventory/a.ini": sibling, "inventory/etcd.ini": "[etcd]\nm1\nm2\nm3\n[kube_node]\nw1\n",
    ])
    let result = try directory.haplan("check inventory/etcd.ini")
    let output = (result.stdout + result.stderr).replacing(/\s+/, with: " ")
    #expect(output.contains("only part of an Ansible inventory") == isMerged, "\(result)")
  }

  @Test(arguments: [("", true), ("tls-san: [10.0.0.9]\n", false)])
  func `a k3s config that may be an agent's is named`(serverKey: String, mayBeAgent: Bool) throws {
    let directory = try TemporaryDirectory(files: [
      "node1/etc/rancher/k3s/config.yaml": "cluster-init: true\ntoken: x\n",
      "node2/etc/rancher/k3s/config.yaml": "server: https://10.0.0.1:6443\ntoken: x\n" + serverKey,
    ])
    let result = try directory.haplan("check .")
    #expect(result.stderr.contains("may belong to an agent") == mayBeAgent, "\(result)")
  }

  @Test(arguments: [(300, true), (3, false)])
  func `an exceeded budget is listed as unknown`(nodes: Int, isExceeded: Bool) throws {
    let directory = try TemporaryDirectory(files: [
      "c.yaml": "controlPlane: {count: \(nodes)}\netcd: stacked\n"
    ])
    let report = try directory.haplan("table -o json c.yaml").stdout
    #expect(report.contains("\"budget\"") == isExceeded)
  }

  @Test func `a missing kubectl is not retried`() throws {
    let directory = try TemporaryDirectory()
    let result = try Haplan.run(
      ["can-drain", "m1", "--wait", "30s"], env: ["PATH": directory.url.path], cwd: directory.url)
    #expect(result.status == 2 && result.stderr.contains("kubectl was not found"), "\(result)")
    #expect(!result.stderr.contains("retrying"), "\(result)")
  }
}
