import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// KMS plugins, as variations of examples/bad/kms-plugin.
@Suite struct KMSTests {
  private func run(_ words: [String], replacing old: String = "", with new: String = "") throws
    -> Haplan.Result
  {
    let directory = try TemporaryDirectory()
    for name in ["cluster.yaml", "encryption.yaml", "plugin.yaml"] {
      let url = Haplan.root.appending(path: "examples/bad/kms-plugin/\(name)")
      let text = try String(contentsOf: url, encoding: .utf8)
      try directory.write(name, old.isEmpty ? text : text.replacingOccurrences(of: old, with: new))
    }
    return try Haplan.run(words + ["."], cwd: directory.url)
  }

  @Test(arguments: [
    ("", "", "error"),
    ("secretRef", "configMapRef", "warning"),
    ("[secrets]", "[configmaps]", "warning"),
    ("[secrets]", "['*.*']", "error"),
    ("{path: /var/run/kms}", "{path: /run/kms/vault.sock}", "error"),
    ("{path: /var/run/kms}", "{path: /var/run}", nil),
    ("{path: /var/run/kms}", "{path: /var/run/kms-other}", nil),
  ])
  func `the severity depends on whether the dependency is circular`(
    old: String, new: String, severity: String?
  ) throws {
    let findings = try run(["check", "-o", "json"], replacing: old, with: new).findings()
    let own = findings.filter { $0["rule"] as? String == "depends-on-itself" }
    #expect(own.map { $0["severity"] as? String } == (severity.map { [$0] } ?? []))
  }

  /// KMS v2 stops writing after kmsv2PluginWriteDEKSourceMaxTTL (k8s.io/apiserver
  /// pkg/server/options/encryptionconfig/config.go).
  @Test(arguments: [
    ("['*.*']", true), ("[leases.coordination.k8s.io]", true), ("['*.']", false),
  ])
  func `encrypted leases need the key service`(resources: String, stops: Bool) throws {
    let words = ["what-if", "--fail", "dependency=vault"]
    let result = try run(words, replacing: "[secrets]", with: resources)
    #expect(result.stdout.contains("KMS vault is down, so within") == stops, "\(result)")
  }

  /// k8s.io/apiserver pkg/server/options/etcd.go, addHealthChecksWithoutLivez, which 1.29 added.
  @Test(arguments: [
    ("/readyz", "1.33", true), ("/healthz", "1.33", true), ("/livez", "1.29", false),
    ("/livez", "1.28", true), ("/healthz?exclude=kms-providers", "1.33", false),
  ])
  func `the key service stops writes behind a probe that checks it`(
    path: String, version: String, stops: Bool
  ) throws {
    let directory = try TemporaryDirectory()
    for name in ["encryption.yaml", "plugin.yaml"] {
      let url = Haplan.root.appending(path: "examples/bad/kms-plugin/\(name)")
      try directory.write(name, String(contentsOf: url, encoding: .utf8))
    }
    let numbers = 1...3
    let nodes = numbers.map { "{name: m\($0), address: 10.0.0.\($0)}" }.joined(separator: ", ")
    try directory.write(
      "cluster.yaml",
      "apiVersion: haplan.dev/v1alpha1\nkind: Cluster\n"
        + "spec: {kubernetesVersion: v\(version).1, controlPlane: {nodes: [\(nodes)]}, etcd: stacked}\n"
    )
    try directory.write(
      "haproxy.cfg",
      "listen api\n  bind :6443\n  mode tcp\n  option httpchk GET \(path)\n"
        + numbers.map { "  server m\($0) 10.0.0.\($0):6443 check check-ssl verify none\n" }.joined()
    )
    let table = try Haplan.run(["table", "-o", "markdown", "."], cwd: directory.url).stdout
    #expect(table.contains("| Dependency vault") == stops, "\(table)")
    #expect(table.contains("A restart of all machines") == stops)
  }
}
