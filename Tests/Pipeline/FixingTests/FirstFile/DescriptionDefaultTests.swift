import CheckPipeline
import ClusterModel
import Syntax
import Testing

/// A default never takes the place of something that a description states.
@Suite struct DescriptionDefaultTests {
  private static let unread = "description-key-unread"
  private static let shortLease = "leader-elect-lease-not-greater-than-renew"

  private func file(_ lines: String) -> TypedFile {
    TypedFile("masters: 3\netcd: stacked\n\(lines)\n")
  }

  // MARK: Empty lists

  @Test(arguments: [
    ("etcd: {topology: stacked, external_endpoints: []}", EtcdCluster.Topology.stacked),
    ("etcd: {mode: stacked, external: {endpoints: [], caFile: ca.crt}}", .stacked),
    ("etcd: {local: {}, external: {}}", .stacked),
    ("etcd: stacked\nexternal_etcd_nodes: 0", .stacked),
    ("etcd: stacked\netcd_servers:", .stacked), ("etcd: stacked\netcd_servers: []", .stacked),
    ("etcd: {external: {}}", .external),
    ("etcd: {mode: external, hosts: [e1, e2, e3], local: {}}", .external),
  ])
  func `an empty value yields to a stated topology`(lines: String, topology: EtcdCluster.Topology) {
    let file = TypedFile("controlPlane: {replicas: 3}\n\(lines)\n")
    #expect(file.reading.clusters.map(\.etcd.topology?.value) == [topology])
    #expect(file.warnings == [])
  }

  @Test func `external members still contradict stacked etcd, and need endpoints`() {
    #expect(
      file("external_etcd_hosts: [e1, e2, e3]").warnings == [
        "the etcd topology is both stacked and external; keep one of them"
      ])
    let external = TypedFile("masters: 3\netcd: {mode: external, count: 3}\netcd_servers: []\n")
    #expect(external.warnings == [Self.unread])
  }

  @Test func `an empty section overrides an inherited topology, but an empty list does not`() {
    let file = TypedFile(
      """
      defaults: {masters: 3, etcd: stacked}
      clusters: {a: {external_etcd_hosts: []}, b: {etcd: {external: {}}}}
      """)
    #expect(file.reading.clusters.map(\.etcd.topology?.value) == [.stacked, .external])
  }

  // MARK: Timings

  @Test(arguments: [
    ("timeouts: {lease: 4s, renew: 3s, retry: 500ms}", [String]()),
    ("timeouts: {lease: 8s, renew: 9s, retry: 1s}", [shortLease]),
    ("lease: 30s\nrenew: 20s\nretry: 20", [unread]),
    ("lease: 8s\nrenew_within: 5s", [unread]),
    ("scheduler: {renewDeadline: 20s, leaseDuraton: 30s}", [unread]),
    ("leader_election: {ttl: 30s, renew: 20s}", [unread]),
    ("leader_election: {lease: 3s, renew: 2s, retry_every: 500ms}", [unread]),
    ("lease: 8s\ncerts: {renew: 720h}", [shortLease]),
    ("scheduler: {lease: 8s}\nkcm: {renew_within: 5s}", [shortLease, unread]),
    ("lease: 20s\nhttp: {retry: 30s}\njoin_retry: 30s", []),
  ])
  func `a stated timing is read or unknown`(lines: String, rules: [String]) {
    #expect(Set(file(lines).warnings) == Set(rules))
  }

  // MARK: Command lines

  @Test(
    arguments: [
      "--kubeconfig\n    /etc/kubernetes/kubeconfig", "--leader-elect-resource-lock\n    leases",
      "--leader-elect-resource-name \\\n    kube-scheduler", "--cert-dir\n    /var/lib/etcd",
    ], [">", "|"])
  func `a value on a wrapped line belongs to its flag`(flag: String, style: String) {
    let command =
      "scheduler:\n  command: \(style)\n    kube-scheduler \(flag) --leader-elect-lease-duration"
    #expect(file(command + " 5s").warnings == [Self.shortLease])
    #expect(file(command + " 20s").warnings == [])
  }

  @Test(arguments: [
    "|\n  kube-apiserver --unknown-switch\n  kube-scheduler --leader-elect-lease-duration 5s",
    "\n- kube-apiserver --unknown-switch\n- kube-scheduler --leader-elect-lease-duration 5s",
  ])
  func `a second command may follow an unknown switch`(commands: String) {
    #expect(file("flags: \(commands)").warnings.contains(Self.shortLease))
  }

  // MARK: Switches

  @Test(arguments: ["false", "none", "0", "[]", "null"])
  func `a cluster can turn off an inherited witness`(value: String) {
    let file = TypedFile(
      """
      defaults: {masters: 2, etcd: stacked, witness: {name: tie, ip: 10.0.0.9}}
      clusters: {edge: {witness: \(value)}, prod: {version: v1.33.2}}
      """)
    #expect(file.reading.clusters.map(\.etcd.voters.count) == [2, 3])
    #expect(!file.warnings.contains(Self.unread))
  }

  @Test(arguments: [
    ("loadBalancer: true", 1), ("lb: yes", 1), ("lb: {enabled: true}", 1),
    ("use_load_balancer: true", 1),
    ("haproxy_enabled: true", 1), ("lb: {enabled: true, count: 2, vip: 10.0.0.9}", 2),
    ("loadBalancer: false", 0), ("lb: none", 0), ("ingress: {loadBalancer: true}", 0),
  ])
  func `a switch says whether there is a load balancer`(line: String, count: Int) {
    #expect(file(line).reading.clusters.map(\.balancers.count) == [count])
    #expect(file(line).warnings == [])
  }

  @Test func `a switch that another key contradicts is reported`() {
    #expect(file("lb_enabled: false\nlb_count: 2\nvip: 10.0.0.9").warnings == [Self.unread])
  }

  @Test func `a cluster can turn off the inherited load balancers`() {
    let file = TypedFile(
      """
      defaults: {masters: 3, etcd: stacked, lb: {count: 2, vip: 10.0.0.9}}
      clusters: {a: {lb: false}, b: {lb: {enabled: false}}, c: {lb: true}}
      """)
    #expect(file.reading.clusters.map(\.balancers.count) == [0, 0, 2])
    #expect(file.warnings == [])
  }

  @Test func `improve replaces the switch with a load balancer`() {
    let improved = TypedFile(
      "masters: [10.0.0.1, 10.0.0.2, 10.0.0.3]\netcd: stacked\nendpoint: 10.0.0.1:6443\nlb: false\n"
    ).improved
    #expect(
      improved.text.contains("loadBalancer: {type: kube-vip") && !improved.text.contains("false"))
  }
}
