import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The servers of k3s, RKE2 and MicroK8s form a cluster as they do upstream.
@Suite struct ServerSettingTests {
  /// Returns the rules that fire if only the first of three servers has `first`.
  private func rules(_ tool: String, first: String, all: String = "") throws -> [String] {
    let directory = try TemporaryDirectory()
    let port = tool == "k3s" ? 6443 : 9345
    for number in 1...3 {
      let start = number > 1 ? "server: https://lb.lan:\(port)" : "cluster-init: true\n\(first)"
      try directory.write(
        "s\(number)/etc/rancher/\(tool)/config.yaml", "tls-san: [lb.lan]\n\(start)\n\(all)\n")
    }
    return try Haplan.run(["check", "-o", "json", "."], cwd: directory.url).findings()
      .compactMap { $0["rule"] as? String }
  }

  /// k3s pkg/daemons/config/types.go: `CriticalControlArgs` has `EncryptProvider`, and its
  /// `DisableServiceLB` is shadowed by that of `Control`. rke2 pkg/cli/cmds/root.go sets
  /// `disable-cloud-controller` for a bundled provider, and server.go drops `disable-helm-controller`.
  @Test(arguments: [
    ("k3s", "secrets-encryption-provider: secretbox", "", false),
    ("k3s", "secrets-encryption-provider: aescbc", "", true),
    ("k3s", "disable: servicelb", "", true),
    ("k3s", "disable-helm-controller: true", "", false),
    ("rke2", "disable-helm-controller: true", "", true),
    ("rke2", "cloud-provider-name: harvester", "", false),
    ("rke2", "disable-cloud-controller: true", "cloud-provider-name: harvester", true),
    ("rke2", "disable-cloud-controller: true", "cloud-provider-name: aws", false),
  ])
  func `only the values that are compared keep a server out`(
    tool: String, first: String, all: String, joins: Bool
  ) throws {
    #expect(try rules(tool, first: first, all: all).contains("servers-join-nobody") != joins)
  }

  /// k3s pkg/cli/server/server.go takes `PrivateIP`, etcd's address, from `node-ip` alone.
  @Test(arguments: [
    ("advertise-address: 10.0.0.1", 1), ("advertise-address: 10.0.0.1\nflannel-iface: eth1", 0),
    ("vpn-auth: name=tailscale", 1), ("vpn-auth: name=tailscale\nnode-ip: 10.0.0.1", 0),
    ("disable-agent: true", 1), ("disable-agent: false", 0), ("disable: [servicelb]", 1),
  ])
  func `a setting that does not suit embedded etcd is reported`(first: String, count: Int) throws {
    #expect(try rules("k3s", first: first).count { $0 == "embedded-etcd-setting" } == count)
  }

  /// go-dqlite app/roles.go keeps one voter below three nodes, and otherwise picks three itself.
  @Test(arguments: [(2, 1), (3, 3), (4, nil)])
  func `a node list shows dqlite's voters only up to three nodes`(nodes: Int, voters: Int?) throws {
    let labels =
      "{microk8s.io/cluster: 'true', node.kubernetes.io/microk8s-controlplane: microk8s-controlplane}"
    let items = (1...nodes).map {
      "- kind: Node\n  metadata: {name: n\($0), labels: \(labels)}\n"
        + "  status: {nodeInfo: {kubeletVersion: v1.33.1}}\n"
    }
    let list = "apiVersion: v1\nkind: List\nitems:\n" + items.joined()
    let result = try Haplan.run(["check", "-o", "json", "-"], text: list)
    let cluster = try (result.json()["clusters"] as? [[String: Any]])?.first
    #expect((cluster?["etcd"] as? [String: Any])?["voters"] as? Int == voters)
    #expect(result.stdout.contains("in dqlite") == (nodes != 3))
  }
}
