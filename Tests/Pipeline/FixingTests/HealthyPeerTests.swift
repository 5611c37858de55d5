import Foundation
import Reports
import Rules
import Syntax
import Testing

/// Checks that fixes do not change working configuration.
struct HealthyPeerTests {
  private static func fixes(of rule: String, in files: [String: String]) throws -> [String] {
    let report = try FixSandbox().check(files)
    let found = report.findings.filter { $0.rule == rule }
    #expect(!found.isEmpty)
    return found.flatMap(\.fixes).map(\.title)
  }

  private static func unit(_ name: String, _ members: String...) -> String {
    let list = members.map { "\($0)=http://10.92.0.\($0.dropFirst()):2380" }.joined(separator: ",")
    return """
      [Service]
      ExecStart=/usr/bin/etcd --name=\(name) --initial-cluster=\(list)

      """
  }

  @Test func `three consistent members are not changed to match a fourth`() throws {
    let fixes = try Self.fixes(
      of: "etcd-initial-cluster-mismatch",
      in: [
        "m1/etcd.service": Self.unit("e1", "e1", "e2", "e3"),
        "m2/etcd.service": Self.unit("e2", "e1", "e2", "e3"),
        "m3/etcd.service": Self.unit("e3", "e1", "e2", "e3"),
        "m4/etcd.service": Self.unit("e4", "e1", "e2", "e4"),
      ])
    #expect(fixes.isEmpty)
  }

  @Test func `a misspelled key is not renamed to a key that already exists`() throws {
    let fixes = try Self.fixes(
      of: "kubeadm-key-ignored",
      in: [
        "kubeadm.yaml": """
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: ClusterConfiguration
        controlplaneEndpoint: 10.92.0.1:6443
        controlPlaneEndpoint: api.lan:6443

        """
      ])
    #expect(fixes.isEmpty)
  }
}
