import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// Each statement in a description becomes a fact, an unread key, a warning or a problem.
@Suite struct DescriptionReadingTests {
  private static let sound = "masters: [m1, m2, m3]\netcd: stacked\nlb: {count: 2, vip: 10.0.0.9}\n"

  @Test(arguments: [
    ("schedular: {leaseDuration: 5s}", "schedular", true), ("endpiont: 10.0.0.9", "endpiont", true),
    ("flags: [--etcd-server=https://m1:2379, --leader-elect]", "--etcd-server", true),
    ("scheduler: {flags: --leader-elect false}", "scheduler.flags", true),
    ("leaderElection: disabled", "leaderElection", true), ("profile: production", "profile", true),
    ("cordoned: [m2]", "cordoned", true), ("sla: {survives_fire: true}", "sla.survives_fire", true),
    ("zones: {a: 5, b: 5}", "zones", true), ("dr: {masters: 1}", "dr.masters", true),
    ("scheduler: &s {leaseDuration: 20s}\nkcmm: *s", "kcmm.leaseDuration", true),
    ("---\nflags: [--leader-elect=false]", "--leader-elect", true),
    ("distribution: none", "distribution", false),
    ("latency: 40ms\netcd_version: 3.5.9", "latency, etcd_version", false),
    (
      "owner: {team: a}\nworkers: [{name: w, zone: c}]\nnetwork: {pod_cidr: 10.8.0.0/16}", "", false
    ),
    (
      (1...9).map { "k\($0): 1" }.joined(separator: "\n"), "k1, k2, k3, k4, k5, k6, k7, k8, k9",
      false
    ),
  ])
  func `an unread key is named, and gets a warning if it could matter`(
    extra: String, names: String, isWarned: Bool
  ) throws {
    let file = TypedFile(Self.sound + extra)
    #expect(
      file.reading.clusters.flatMap(\.stated.unreadKeys).map(\.name.value).joined(separator: ", ")
        == names)
    #expect(!isWarned || file.notRead == names)
    #expect(file.findings.map(\.rule) == (isWarned ? ["description-key-unread"] : []))
    let cluster = try #require(file.reading.clusters.first)
    #expect(Assessment(cluster).designSummary.mark == (isWarned ? "? " : "  "))
  }

  @Test func `a repeated node is counted once, and that is labeled`() throws {
    let cluster = try #require(
      TypedFile("masters: [m1, m1, m2]\netcd: stacked").reading.clusters.first)
    #expect(cluster.controlPlaneNodes.count == 2)
    #expect(cluster.stated.guesses.map(\.value) == [.repeatedEntries(node: "m1")])
  }

  @Test(arguments: [
    ("masters: three\netcd: stacked", "did you mean `3`?"),
    ("masters: 3.5\netcd: stacked", "must be an integer"),
    ("masters: 3\netcd: extrenal", "did you mean `external`?"),
    ("masters: 3\netcd: {mode: stakced}", "did you mean `stacked`?"),
    ("masters: 3\netcd: not stacked", "must be `stacked` or"),
    ("masters: 3\netcd: non-stacked", "must be `stacked` or"),
    ("masters: [m1, m2 m3]\netcd: stacked", "not one host"),
    (
      "nodes: [{name: a, role: master}, {name: b, role: mastr}]\netcd: stacked",
      "did you mean `master`?"
    ),
    ("masters: [{name: \"a\\nreboot\"}]\netcd: stacked", "control character"),
    (
      "all: {children: {kube_control_plane: {hosts: {\"a\\nb\": {}}}}}",
      "control character"
    ),
  ])
  func `a value that is not understood whole is a problem`(text: String, message: String) {
    let reading = TypedFile(text).reading
    #expect(
      reading.problems.map { $0.problem.message.contains(message) && $0.problem.span != nil } == [
        true
      ])
    #expect(reading.clusters.isEmpty)
  }

  @Test(arguments: [
    ("masters: 3\nlb: {type: haproxy, provider: aws, count: 1}", "lb-single-instance"),
    ("masters: 3\nlb: {provider: aws, type: haproxy, count: 1}", "lb-single-instance"),
    ("masters: [m1, m2, {name: m3, etcd: false}]", "etcd-two-members"),
    ("masters: [m1, m2, {name: m3, voting: false}]", "etcd-learner-counted"),
    ("masters: {count: 3, hosts: [m1, m2, {name: m3, enabled: false}]}", "etcd-two-members"),
    (
      "masters: [{name: m1}, {name: m2}, {name: m3}]\nworkers: 9\nloadBalancers: 1",
      "lb-single-instance"
    ),
    (
      "masters: [m1, m2, m3]\ntuning: {m2: {scheduler: {leaseDuration: 5s}}}",
      "leader-elect-lease-not-greater-than-renew"
    ),
    (
      "masters: 3\nservices: {kube-scheduler: {args: [--leader-elect-lease-duration=5s]}}",
      "leader-elect-lease-not-greater-than-renew"
    ),
  ])
  func `a decisive statement is read`(text: String, rule: String) {
    let file = TypedFile(text + "\netcd: stacked", path: "prod.yaml")
    #expect(file.findings.map(\.rule).contains(rule) && file.notRead.isEmpty)
  }

  @Test(arguments: [
    "defaults: {etcd: stacked, masters: 3}\nclusters: [{name: infra}, {name: prod, masters: 5}]",
    "etcd: stacked\nenvironments: {infra: {masters: 3}, prod: {masters: 5}}",
    "infra: {masters: 3, etcd: stacked}\nprod: {masters: 5}",
    "fleet: {infra: {masters: 3}, prod: {masters: 5, etcd: stacked}}",
    "name: infra\nmasters: 3\n---\nname: prod\nmasters: 5\netcd: stacked",
    "etcd: {mode: external, count: 3}\nclusters: {infra: {masters: 2}, prod: {masters: 5, etcd: stacked}}",
  ])
  func `siblings are clusters, and inherit the keys beside them`(text: String) {
    let file = TypedFile(text)
    #expect(
      file.reading.clusters.map { "\($0.name) \($0.etcd.voters.count)" } == ["infra 3", "prod 5"])
    #expect(file.notRead.isEmpty)
  }

  @Test(.slow) func `too many clusters are refused by name`() {
    let file = TypedFile(
      "etcd: stacked\nclusters:\n" + String(repeating: "- masters: 3\n", count: 1001))
    #expect(file.reading.problems.map { $0.problem.message.contains("limit of 1000") } == [true])
  }

  @Test func `credentials are no part of a name`() throws {
    let file = TypedFile(
      "masters: ['root:hun=ter2@m1', m2]\netcd: {members: ['https://u:hunter2@e1:2379']}")
    let cluster = try #require(file.reading.clusters.first)
    #expect(cluster.nodes.map(\.name) == ["m1", "m2", "e1"])
    #expect(!String(decoding: Converting(file.reading).yaml, as: UTF8.self).contains("ter2"))
  }

  @Test func `machines that are in doubt are not edited`() {
    let text = "masters: [m1, m2, m3, {name: m4, standby: true}]\netcd: stacked\n"
    #expect(TypedFile(text).improved.text == text)
  }
}
