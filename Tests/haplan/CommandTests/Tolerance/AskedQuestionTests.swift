import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A question is answered as it was asked.
@Suite struct AskedQuestionTests {
  private static let specs = [
    "{controlPlane: {count: 3}, etcd: {topology: external, count: 3}, loadBalancers: {count: 3}}",
    "{controlPlane: {count: 3}, etcd: {topology: external, count: 5}, loadBalancers: {count: 2}}",
    "{controlPlane: {count: 5}, etcd: stacked, loadBalancers: {count: 3}}",
    "{controlPlane: {count: 12}, etcd: {topology: external, count: 3}, loadBalancers: {count: 3}}",
  ]

  @Test(arguments: zip(specs, [false, false, true, false]))
  func `two unnamed machines are the worst pair`(spec: String, isUp: Bool) throws {
    let result = try TemporaryDirectory(files: ["c.yaml": spec]).haplan(
      "what-if c.yaml --fail machine,machine")
    #expect(result.stdout.contains(isUp ? /control plane +up/ : /control plane +down/), "\(result)")
  }

  @Test func `the known load balancers are the worst pair`() throws {
    let proxy =
      "listen api\n  mode tcp\n  bind *:6443\n"
      + (1...3).map { "  server n\($0) 10.5.0.\($0):6443 check\n" }.joined()
    let members = (1...5).map { "https://10.4.0.\($0):2379" }.joined(separator: ", ")
    let directory = try TemporaryDirectory(files: [
      "lb1/haproxy.cfg": proxy, "lb2/haproxy.cfg": proxy,
      "kubeadm.yaml":
        "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: api.mill.test\netcd: {external: {endpoints: [\(members)]}}\n",
    ])
    let text = try directory.haplan("what-if . --fail machine,machine").stdout
    #expect(text.contains("without machine lb1 and machine lb2"), "\(text)")
  }

  @Test func `the order of failures makes no difference`() throws {
    let spec =
      "{controlPlane: {zones: {a: 2, b: 2, c: 1}}, etcd: stacked, loadBalancers: [{name: front, kind: cloud}]}"
    let directory = try TemporaryDirectory(files: ["c.yaml": spec])
    for failures in ["zone,node", "node,zone"] {
      #expect(
        try directory.haplan("what-if c.yaml --fail \(failures)").stdout.contains(
          /control plane +down/))
    }
  }

  @Test func `a repeated number of zones compares the layouts`() throws {
    let directory = try TemporaryDirectory()
    let table = "table -o text --topology stacked --members 5"
    #expect(
      try directory.haplan("\(table) --zones 2 --zones 3").stdout.contains(/per zone +3-2 +2-2-1/))
    #expect(
      try directory.haplan("\(table) --zones 1,2,3").stdout.contains("zone names"))
    #expect(try !directory.haplan("\(table) --zones x,y").stdout.contains("zone names"))
    #expect(try directory.haplan("plan --survive '1 zone' --zones 2 --zones 3").status == 2)
  }

  @Test func `the summary has each cluster's figures`() throws {
    let directory = try TemporaryDirectory(files: [
      "a.yaml": "{name: east, controlPlane: {zones: {a: 1, b: 1, c: 1}}, etcd: stacked}",
      "b.yaml":
        "{name: west, controlPlane: {count: 2, etcdEndpoints: all}, etcd: {topology: external, count: 5}}",
    ])
    let text = try directory.haplan("table --summary -o text a.yaml b.yaml").stdout
    #expect(
      text.contains(/NODES +ETCD +ZONES +FAILOVER/) && text.contains(/east .* 3 +3 +3 +24 s/),
      "\(text)")
    #expect(text.contains(/west .* 2 +5 +- +\d+ s/), "\(text)")
  }

  @Test func `the next step offers the VIP of the cluster's own nodes`() throws {
    func patch(_ host: String, _ vip: String) -> String {
      "machine:\n  network:\n    hostname: \(host)\n    interfaces:\n    - interface: eth0\n      vip:\n        ip: \(vip)\n"
    }
    let directory = try TemporaryDirectory(files: [
      "infra/main.tf":
        "# talos\nresource \"libvirt_domain\" \"control_plane\" {\n  for_each = toset([\"oak-1\", \"oak-2\", \"oak-3\"])\n}\n",
      "a-lab/elm-1.yaml": patch("elm-1", "10.3.0.50"),
      "patches/oak-1.yaml": patch("oak-1", "10.3.0.10"),
    ])
    let text = try directory.haplan("check .").stdout
    #expect(text.contains("10.3.0.10") && !text.contains("10.3.0.50"), "\(text)")
  }

  @Test func `a repeated failover limit needs no change`() throws {
    let config =
      "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: api.mill.test:6443\n"
    let directory = try TemporaryDirectory(files: ["kubeadm.yaml": config])
    for _ in 1...2 {
      #expect(
        try directory.haplan("improve --failover 20s --write --unsafe-fixes kubeadm.yaml").status
          == 0)
    }
  }

  @Test func `SARIF doubles a literal brace`() throws {
    let directory = try TemporaryDirectory(files: [
      "c.yaml": "{controlPlane: {zones: {'a{0}': 2, b: 1}}, etcd: stacked}"
    ])
    let sarif = try directory.haplan("check -o sarif c.yaml").stdout
    #expect(sarif.contains("a{{0}}") && !sarif.contains(/"text": ?"[^"]*a\{0\}/), "\(sarif)")
  }
}
