import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// `clusters` in `.haplan.yaml` replaces automatic detection.
@Suite struct DeclaredClustersTests {
  private static let fleet = """
    [north_heads]
    n1 ansible_host=10.72.0.1
    n2 ansible_host=10.72.0.2
    n3 ansible_host=10.72.0.3
    [north_store]
    e1 ansible_host=10.72.0.11
    [south_heads]
    s1 ansible_host=10.73.0.1
    s2 ansible_host=10.73.0.2

    """
  private static let kubeadm = """
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    controlPlaneEndpoint: api.example.com:6443

    """
  private static let kubespray = "[kube_control_plane]\nm1\nm2\nm3\n[etcd]\nm1\nm2\nm3\n"

  private func run(
    _ entries: [String], _ files: [String: String] = ["fleet.ini": fleet],
    _ arguments: [String] = ["check"]
  ) throws -> (status: Int32, text: String) {
    let directory = try TemporaryDirectory()
    try directory.write(".haplan.yaml", "clusters:\n" + entries.map { "  - {\($0)}\n" }.joined())
    for (path, text) in files { try directory.write(path, text) }
    let result = try Haplan.run(arguments, env: ["COLUMNS": "400"], cwd: directory.url)
    return (result.status, result.stdout + result.stderr)
  }

  @Test func `two clusters share one inventory`() throws {
    let result = try run([
      "name: north, paths: [fleet.ini], control-plane-group: north_heads",
      "name: south, paths: [.], control-plane-group: [south_heads]",
    ])
    #expect(result.text.contains("north: etcd and the API servers survive"), "\(result.text)")
    #expect(result.text.contains("2 control-plane nodes, stacked etcd"))
    #expect(result.text.contains("x south: not highly available: s1 and s2"))
    #expect(!result.text.contains("guessed"))
  }

  @Test func `the etcd group, endpoint and requirements apply`() throws {
    let entry = "name: north, paths: [fleet.ini], control-plane-group: north_heads, "
    let etcd = try run([entry + "etcd-group: north_store, requirements: {survive: [1 machine]}"])
    #expect(etcd.status == 1 && etcd.text.contains("e1 is a single point"), "\(etcd.text)")
    let endpoint = try run([entry + "endpoint: '10.72.0.1:6443'"])
    #expect(endpoint.text.contains("control-plane-endpoint-is-a-node"), "\(endpoint.text)")
    #expect(endpoint.text.contains(".haplan.yaml:2:"))
  }

  @Test(arguments: [
    ("paths: [fleet.ini], control-plane-group: north_head", "did you mean `north_heads`?"),
    ("paths: [fleet.ini, lb/]", "no such file or directory: lb/"),
    ("paths: [fleet.ini]", "contain no control-plane config"),
    ("paths: [fleet.ini], control-planes: {}", "must add up to"),
    ("paths: [fleet.ini], endpoint: 'https://a'", "must be a host"),
  ])
  func `a mistake is a located error`(keys: String, message: String) throws {
    let result = try run(["name: north, \(keys)"])
    #expect(result.status == 2 && result.text.contains(message), "\(result.text)")
    #expect(result.text.contains(".haplan.yaml:2:"))
  }

  @Test(arguments: [
    ["a/kubeadm.yaml": kubeadm], ["a/Vagrantfile": "Vagrant.configure('2')\n"],
    ["a/hosts.ini": kubespray],
    ["a/main.tf": "variable \"control_plane_count\" {\n  default = 1\n}\n"],
  ])
  func `a zone map gives the nodes and their zones`(files: [String: String]) throws {
    let result = try run(["name: edge, paths: [a], control-planes: {a: 2, b: 1}"], files)
    #expect(result.text.contains("x edge:") && result.text.contains("zone a"), "\(result.text)")
    #expect(!result.text.contains("conflicting-facts") && !result.text.contains("--control-planes"))
  }

  @Test func `a declared count does not hide the nodes of an inventory`() throws {
    let result = try run(["name: a, paths: [h.ini], control-planes: 5"], ["h.ini": Self.kubespray])
    #expect(result.text.contains("conflicting-facts"), "\(result.text)")
  }

  @Test func `a listed file is read even if a scan skips it`() throws {
    let files = ["tests/hosts.ini": Self.kubespray, "other/kubeadm.yaml": Self.kubeadm]
    let result = try run(["name: north, paths: [tests/hosts.ini]"], files)
    #expect(result.text.contains("north: survives the loss of any 1 machine"), "\(result.text)")
  }

  @Test func `a partial run names the paths that it lacks`() throws {
    let files = ["hosts.ini": Self.kubespray, "kubeadm.yaml": Self.kubeadm]
    let entry = "name: north, paths: [hosts.ini, kubeadm.yaml]"
    let result = try run([entry], files, ["check", "./kubeadm.yaml"])
    #expect(result.text.contains("checking cluster north without hosts.ini"), "\(result.text)")
  }
}
