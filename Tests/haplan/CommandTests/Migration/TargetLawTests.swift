import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A runbook ends at its target: every difference has a step, or is listed under "Left to you".
@Suite struct TargetLawTests {
  private static let spec = """
    name: oak
    managedBy: kubeadm
    kubernetesVersion: v1.33.2
    controlPlane:
      endpoint: 10.4.0.9:6443
      scheduler: {flags: {v: 2}}
      nodes:
        - {name: m1, address: 10.4.0.1, domains: {zone: a}}
        - {name: m2, address: 10.4.0.2, domains: {zone: b}}
        - {name: m3, address: 10.4.0.3, domains: {zone: c}}
    etcd: {topology: stacked, backup: {every: 12h}}
    loadBalancers:
      - {name: p1, kind: haproxy, address: 10.4.0.5, vip: 10.4.0.9, domains: {zone: a}}
      - {name: p2, kind: haproxy, address: 10.4.0.6, vip: 10.4.0.9, domains: {zone: b}}
    dependencies: [{name: vault, kind: kms, domains: {zone: a}}]

    """
  private static let endpoint = "  endpoint: 10.4.0.9:6443\n"

  /// An edit of the spec, and a text that only a runbook for that edit has.
  private static let edits: [(old: String, new: String, sign: String)] = [
    ("v1.33.2", "v1.34.1", "1.34.1"), ("10.4.0.9:6443", "api.oak.test:6443", "api.oak.test"),
    (":6443", ":7443", "7443"), ("10.4.0.9", "10.4.0.77", "10.4.0.77"), ("v: 2", "v: 7", "--v=7"),
    ("{flags:", "{connectsTo: endpoint, flags:", "kubeconfig of kube-scheduler"),
    ("m3, address: 10.4.0.3", "m8, address: 10.4.0.8", "10.4.0.8"),
    ("zone: c", "zone: w", "zone w"),
    ("every: 12h", "every: 5h", "5h"), ("kind: haproxy", "kind: nginx", "nginx"),
    ("p2, kind: haproxy, address: 10.4.0.6", "p7, kind: haproxy, address: 10.4.0.7", "p7"),
    ("name: vault", "name: hsm", "hsm"),
    ("  nodes:", "  etcdEndpoints: all\n  nodes:", "--etcd-servers"),
  ]

  private static func migrate(_ old: String, to new: String) throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    try directory.write("old.yaml", old)
    try directory.write("new.yaml", new)
    return try Haplan.run(["migrate", "old.yaml", "new.yaml", "-o", "json"], cwd: directory.url)
  }

  /// Returns the steps and the remaining work as one text, without the summary of the changes.
  private static func work(_ old: String, to new: String) throws -> String {
    let result = try migrate(old, to: new)
    #expect(result.status == 0, "\(result)")
    let report = try result.json()
    return
      "\(report["steps"] ?? "") \(report["environment"] ?? "") \(report["remaining"] ?? "")"
  }

  @Test(arguments: edits.indices, [true, false])
  func `every difference has a step or is left to the user`(first: Int, statesEndpoint: Bool) throws
  {
    let old = statesEndpoint ? Self.spec : Self.spec.replacing(Self.endpoint, with: "")
    let chosen = [Self.edits[first], Self.edits[(first + 4) % Self.edits.count]]
    for edits in [[chosen[0]], chosen] {
      var (new, signs) = (old, [String]())
      for edit in edits where new.contains(edit.old) {
        new = new.replacing(edit.old, with: edit.new)
        signs.append(edit.sign)
      }
      let work = try Self.work(old, to: new)
      #expect(signs.filter { !work.contains($0) } == [], "\(new)")
    }
  }

  @Test func `another spelling is no difference`() throws {
    let respelled = Self.spec.replacing("v1.33.2", with: "1.33.2").replacing(
      Self.endpoint, with: "")
    let report = try Self.migrate(Self.spec, to: respelled).json()
    #expect((report["steps"] as? [Any])?.isEmpty == true)
    #expect((report["remaining"] as? [Any] ?? []).isEmpty, "\(report)")
  }

  private static func nodes(_ count: Int, endpoint: String?, _ kind: String? = nil) -> String {
    let numbers = 1...count
    let nodes = numbers.map { "{name: m\($0), address: 10.4.0.\($0)}" }.joined(separator: ", ")
    let balancers = kind.map { kind in
      numbers.map { "- {name: l\($0), kind: \(kind), node: m\($0), vip: 10.4.0.9}\n" }.joined()
    }
    return "name: oak\nmanagedBy: kubeadm\netcd: stacked\ncontrolPlane:\n  nodes: [\(nodes)]\n"
      + (endpoint.map { "  endpoint: \($0)\n" } ?? "")
      + (balancers.map { "loadBalancers:\n\($0)" } ?? "")
  }

  @Test(arguments: [("kube-vip", 6443), ("haproxy", 8443)], [nil, "10.4.0.1:6443"])
  func `a VIP is the endpoint`(target: (kind: String, port: Int), old: String?) throws {
    let work = try Self.work(
      Self.nodes(1, endpoint: old), to: Self.nodes(3, endpoint: nil, target.kind))
    #expect(work.contains("Point every kubelet at 10.4.0.9:\(target.port)"))
  }

  @Test func `a new proxy cannot have the API server's port`() throws {
    let result = try Self.migrate(
      Self.nodes(1, endpoint: nil), to: Self.nodes(3, endpoint: "10.4.0.9:6443", "haproxy"))
    #expect(result.status != 0 && result.stdout.contains("would need port 6443"), "\(result)")
  }

  @Test func `a VIP changes its port only while the old one is served`() throws {
    let proxied = Self.nodes(3, endpoint: "10.4.0.9:8443", "haproxy")
    let work = try Self.work(Self.nodes(3, endpoint: "10.4.0.9:6443", "keepalived"), to: proxied)
    #expect(work.contains("kubelet at 10.4.0.9:8443") && !work.contains("remove-load-balancer"))

    let moved = try Self.migrate(Self.nodes(3, endpoint: "10.4.0.9:6443", "kube-vip"), to: proxied)
    #expect(moved.status != 0 && moved.stdout.contains("another VIP"), "\(moved)")

    let named = try Self.work(
      Self.spec, to: Self.spec.replacing("10.4.0.9:6443", with: "a.test:7443"))
    #expect(named.contains("make p1 and p2 listen on port 7443") && named.contains("DNS record"))

    let kept = try Self.work(Self.spec, to: Self.spec.replacing(":6443", with: ":7443"))
    #expect(kept.contains("7443 as well as 6443") && kept.contains("remove port 6443"))
  }

  @Test func `the pods of RKE2 get no kubeadm commands`() throws {
    let pods = ["etcd-", "kube-apiserver-", "rke2-canal-"].flatMap { name in
      (1...3).map { "\(name)s\($0)  1/1  Running  0  2d  10.4.0.\($0)  s\($0)\n" }
    }
    let list = "NAME  READY  STATUS  RESTARTS  AGE  IP  NODE\n" + pods.joined()
    let result = try Haplan.run(["migrate", "-", "--dead", "s3"], text: list)
    #expect(result.stdout.contains("rke2") && !result.stdout.contains("kubeadm"), "\(result)")
  }
}
