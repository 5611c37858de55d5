import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A control plane in an inventory is checked or named.
@Suite struct InventoryControlPlaneTests {
  private static func play(_ hosts: String, _ task: String) -> String {
    "- hosts: \(hosts)\n  tasks:\n    - \(task)\n"
  }

  private static func service(_ name: String) -> String {
    "systemd: {name: \(name), state: started}"
  }

  private func members(group: String, _ playbook: String) throws -> String {
    let inventory = "[\(group)]\nn1\n[rke2_servers]\nn2\nn3\n[rke2_agents]\nn4\n"
    return try TemporaryDirectory(files: ["hosts.ini": inventory, "site.yml": playbook]).haplan(
      "check ."
    ).stdout
  }

  @Test(arguments: ["first_node", "init_node", "seed_node", "primary_nodes", "nodes"])
  func `a play that starts a server outranks the group's name`(group: String) throws {
    let others = Self.play("rke2_servers", Self.service("rke2-server"))
    let asServer = try members(group: group, Self.play(group, Self.service("rke2-server")) + others)
    #expect(
      asServer.contains("3 control-plane nodes") && asServer.contains("no findings"), "\(asServer)")

    let asAgent = try members(group: group, Self.play(group, Self.service("rke2-agent")) + others)
    #expect(asAgent.contains("2 control-plane nodes"), "\(asAgent)")
  }

  @Test(arguments: [
    ("nodes:rke2_servers", "{\(service("rke2-server")), when: probe.rc == 0}"),
    ("all", "command: systemctl is-active rke2-server"),
  ])
  func `a play that may skip the workers makes none a server`(hosts: String, task: String) throws {
    let text = try members(group: "nodes", Self.play(hosts, task))
    #expect(text.contains("2 control-plane nodes"), "\(text)")
  }

  @Test(arguments: [("prod_masters[0]:test_masters[0]", false), ("prod_masters[0]", true)])
  func `two hosts that start a cluster are not one cluster`(hosts: String, isOneCluster: Bool)
    throws
  {
    let files = try TemporaryDirectory(files: [
      "hosts.ini": "[prod_masters]\np1\np2\n[test_masters]\nt1\n",
      "site.yml": Self.play(hosts, "command: kubeadm init")
        + Self.play("prod_masters[1]:test_masters", "command: kubeadm join --control-plane"),
    ])
    let result = try files.haplan("check .")
    #expect(result.stdout.contains("3 control-plane nodes") == isOneCluster, "\(result)")
  }

  private static func inventory(with group: String, hosts: Int = 3, more: String = "") -> String {
    "[kube_control_plane]\nk1\nk2\nk3\n[etcd:children]\nkube_control_plane\n[kube_node]\nk4\n[\(group)]\n"
      + (1...hosts).map { "x\($0) ansible_host=10.8.0.\($0)\n" }.joined() + more
  }

  @Test(arguments: [
    "talos_cp", "rke2_servers", "lab_k8s_masters", "talos_masters", "edge_control_plane",
  ])
  func `a second control plane is named until it is declared`(group: String) throws {
    let files = try TemporaryDirectory(files: [
      "old/hosts.ini": Self.inventory(with: group),
      "new/hosts.ini": Self.inventory(with: group, hosts: 1),
    ])
    let hint = "control-plane-group: \(group)"
    #expect(try files.haplan("check old").stdout.contains(hint))
    #expect(try files.haplan("diff old new").stdout.contains(hint))
    #expect(try !files.haplan("diff old old").stdout.contains(hint))

    let entries = ["kube_control_plane", group].map {
      "{name: \($0.prefix(3)), paths: [hosts.ini], control-plane-group: \($0)}"
    }
    try files.write("old/.haplan.yaml", "clusters: [\(entries.joined(separator: ", "))]\n")
    let declared = try files.haplan("check old").stdout
    #expect(
      !declared.contains("Not checked") && declared.contains("\(group.prefix(3)):"), "\(declared)")
  }

  @Test(arguments: [
    ("mysql_masters", ""), ("patroni_control_plane", ""), ("controller", ""),
    ("master", "[slave]\ny1\n"), ("servers", ""),
  ])
  func `another product's group stays quiet`(group: String, more: String) throws {
    let files = try TemporaryDirectory(files: ["hosts.ini": Self.inventory(with: group, more: more)]
    )
    let text = try files.haplan("check .").stdout
    #expect(text.contains("control-plane nodes") && !text.contains("Not checked"), "\(text)")
  }

  @Test func `a group whose hosts another file describes is checked`() throws {
    let nodes = (1...3).map { "{name: t\($0), address: 10.8.0.\($0)}" }.joined(separator: ", ")
    let files = try TemporaryDirectory(files: [
      "ansible/hosts.ini": Self.inventory(with: "talos_cp"),
      "talos/cluster.yaml": "name: edge\ncontrolPlane: {nodes: [\(nodes)]}\netcd: stacked\n",
    ])
    let text = try files.haplan("check .").stdout
    #expect(text.contains("edge:") && !text.contains("talos_cp"), "\(text)")
  }

  @Test(arguments: [1, 3])
  func `only a single server may use SQLite`(servers: Int) throws {
    let files = try TemporaryDirectory(files: [
      "hosts.ini": "[rke2_servers]\n" + (1...servers).map { "s\($0)\n" }.joined(),
      "roles/server/files/config.yaml": "tls-san: [api.example]\nwrite-kubeconfig-mode: \"0600\"\n",
    ])
    let text =
      try files.haplan("inputs .").stdout.components(separatedBy: "(a cluster of").last ?? ""
    #expect(text.contains("SQLite") == (servers == 1), "\(text)")
  }
}
