import ChangeGate
import CheckPipeline
import ClusterModel
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// The leaves of a description decide what is read and reported, not the names of its sections.
@Suite struct DescriptionLeafTests {
  private func file(_ lines: String) -> TypedFile {
    TypedFile(
      "etcd: stacked\nlb: cloud\n" + (lines.hasPrefix("masters") ? "" : "masters: 3\n") + lines
        + "\n")
  }

  private func rules(_ lines: String) -> [String] {
    let file = file(lines)
    return file.reading.problems.map(\.problem.message)
      + file.findings.filter { $0.severity > .note }.map(\.rule).uniqued
  }

  @Test(
    arguments: [
      "failures_to_tolerate: 2", "max_master_failures: 2", "leader_election: {lease_duration: 5s}",
      "controller_manager_retry_period: 9s", "scheduler: {lease: 20s, renew: 20s}",
      "must_withstand: 2 node failures",
    ].sampled)
  func `a key with one meaning is read under any parent but another product or time`(leaf: String) {
    #expect(file(leaf).findings.contains { $0.severity == .error })
    for parent in ["sla", "tuning", "targets", "knobs"] {
      #expect(rules("\(parent): {\(leaf)}") == rules(leaf), "\(parent)")
      #expect(rules("\(parent): {more: {\(leaf)}}") == rules(leaf), "\(parent)")
    }
    for parent in ["redis", "previous", "cert_manager"] {
      #expect(rules("\(parent): {\(leaf)}") == [])
    }
  }

  @Test(arguments: [
    ("snapshot: {etcd: daily}", "snapshot.etcd"), ("dns: {zone: corp.test}", "dns.zone"),
    ("ntp: {servers: [10.0.0.2, 10.0.0.3]}", "ntp.servers"),
    ("scheduler: {replicas: 3}", "scheduler.replicas"),
    ("masters: [{name: a, slot: b1}, {name: b, slot: b2}, {name: c}]", "masters.slot"),
  ])
  func `a leaf that cannot change the verdict is named without a warning`(
    lines: String, name: String
  ) {
    #expect(rules(lines) == [])
    #expect(file(lines).reading.clusters.flatMap(\.stated.unreadKeys).map(\.name.value) == [name])
  }

  @Test(arguments: [
    ("requirements: [survive two master failures]", "requirements: {survive: [2 machines]}"),
    ("slo: {max_failover_seconds: 30}", "requirements: {controllerTakeover: 30s}"),
    ("survive_11_nodes: true", "requirements: {survive: [11 machines]}"),
    ("survive_2_nodes: true", "requirements: {survive: [2 machines]}"),
    (
      "masters: [{name: a, xen_host: x}, {name: b, xen_host: x}, {name: c, xen_host: x}]",
      "{name: m1, host: a}"
    ),
  ])
  func `the warning suggests a form that fits the key and is read`(lines: String, form: String) {
    #expect(file(lines).findings.contains { $0.help?.contains("`\(form)`") == true })
    let restated = file(form.hasPrefix("{") ? "masters: [\(form)]" : form)
    #expect(restated.reading.clusters.map(\.stated.unreadKeys.count) == [0])
  }

  @Test(arguments: [
    "scheduler: {leaseDuration:5s}", "haproxy: {count:1}", "sla: {survive:2 machines}",
    "haproxy:\n  count:1",
  ])
  func `a missing space after a colon is a problem`(lines: String) {
    #expect(rules(lines).first?.hasPrefix("add a space after the colon") == true)
  }

  @Test(arguments: ["monitoring", "team-b", "shared", "global"])
  func `a cluster is checked whatever its name`(name: String) {
    for text in [
      "defaults: {etcd: stacked}\nshop: {masters: 3}\n\(name): {masters: 2}",
      "clusters:\n  shop: {masters: 3, etcd: stacked}\n  \(name): {masters: 2, etcd: stacked}",
    ] {
      #expect(Set(TypedFile(text).reading.clusters.map(\.name)) == ["shop", name])
    }
  }

  @Test(arguments: [
    ("masters: 3\netdc: embedded", "did you mean `etcd`?"),
    ("master: {count: 2}\nworkers: 10", "`etcd: stacked`"),
    ("servers: [{name: ash, ip: 10.0.0.1}]", "`haplan plan lab.yaml`"),
  ])
  func `a named file that nearly is a description gets the reason`(text: String, ending: String) {
    #expect(
      TypedFile(text, path: "lab.yaml").reading.problems.map {
        $0.problem.message.hasSuffix(ending)
      } == [true])
  }

  @Test func `a cloud load balancer in one zone is lost with that zone`() {
    let text =
      "zones: [a, b, c]\nsurvive_zone_loss: true\nload_balancer: {type: azure-standard, zones: "
    #expect(rules(text + "[a]}").contains("requirement-unmet"))
    #expect(rules(text + "[a, b]}") == [])
  }

  @Test func `diff reports an unread key, and a change of its value, under its cluster`() {
    func diff(_ old: String, _ new: String) -> [DiffReport.Entry] {
      let sides = [old, new].map {
        RevisionDiff.Side(file("name: shop\n" + $0).reading, options: Options(), root: ".")
      }
      return RevisionDiff.report(from: sides[0], to: sides[1]).entries
    }
    let added = diff("", "lease_duraton: 20s")
    #expect(added.map(\.name) == ["shop"] && added.flatMap(\.newFindings).count == 1)
    let changed = diff("lease_duraton: 20s", "lease_duraton: 5s").flatMap(\.facts)
    #expect(changed.map { [$0.before.text, $0.after.text] } == [["20s", "5s"]])
  }
}
