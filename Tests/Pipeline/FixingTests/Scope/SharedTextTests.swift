import CheckPipeline
import ClusterModel
import Fixing
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// A fix to text that several clusters share is made once if they all need it, and otherwise overrides it.
@Suite struct SharedTextTests {
  private static let defaults = """
    defaults:
      etcd: stacked
      masters: 3
      leader_election:
        lease_duration: 15s
        renew_deadline: 10s
    clusters:
      prod:
        masters: 5

    """

  @Test func `the lease goes beside the deadline that overrides the default`() {
    let text = Self.defaults + "  dev:\n    leader_election:\n      renew_deadline: 20s\n"
    #expect(TypedFile(text).fixed.text == text + "      lease_duration: 30s\n")
  }

  @Test func `an override repeats only the changed flag, in the layout of the default`() {
    let text = Self.defaults + "  dev:\n    renewDeadline: 20s\n"
    #expect(
      TypedFile(text).fixed.text == text + "    leader_election:\n      lease_duration: 30s\n")
  }

  @Test func `an override joins a list of flags`() {
    let text = """
      etcd: stacked
      flags: [--leader-elect-lease-duration=15s]
      clusters:
        prod: {masters: 5}
        dev: {masters: 3, flags: [--leader-elect-renew-deadline=20s]}

      """
    #expect(
      TypedFile(text).fixed.text
        == text.replacing("=20s]", with: "=20s, --leader-elect-lease-duration=30s]"))
  }

  @Test func `an override of an alias keeps the link`() {
    let text = """
      x-flags: &flags {leader-elect-lease-duration: 15s}
      prod: {masters: 5, etcd: stacked, flags: *flags}
      dev: {masters: 3, etcd: stacked, flags: *flags, renewDeadline: 20s}

      """
    let override = "{<<: *flags, leader-elect-lease-duration: 30s}, renew"
    #expect(TypedFile(text).fixed.text == text.replacing("*flags, renew", with: override))
  }

  @Test(
    arguments: [
      "defaults: {etcd: stacked, masters: 4, lease: 5s}\nclusters: [{name: a}, {name: b}]\n",
      "etcd: stacked\nmasters: 4\nlease: 5s\nclusters: [{name: a}, {name: b}]\n",
      "prod: &base {etcd: stacked, masters: 4, lease: 5s}\ndev: {<<: *base}\n",
    ].sampled)
  func `a fault that all clusters inherit is fixed where it is written`(text: String) throws {
    let files = try AdvisedFiles(text)
    let evenCounts = files.check.findings.filter { $0.rule == "etcd-even-member-count" }
    #expect(evenCounts.map { $0.plannedFix != nil } == [true, true])
    files.followAdvice()
    #expect(
      try files.text.replacing(/masters: [35]/, with: "masters: 4")
        == text.replacing("5s", with: "15s"))
    #expect(files.faults.isEmpty)
  }

  @Test func `a cluster that adds to an inherited fault gets its own value`() {
    let text =
      "defaults: {etcd: stacked, masters: 3, lease: 5s}\nclusters:\n  dev: {renewDeadline: 20s}\n  prod: {masters: 5}\n"
    #expect(
      TypedFile(text).fixed.text
        == text.replacing("5s", with: "15s").replacing("20s}", with: "20s, lease: 30s}"))
  }

  @Test func `a placeholder in the defaults belongs to the clusters that inherit it`() {
    let text = """
      defaults:
        masters: [n1, n2]
        etcd: stacked
        load_balancer: {count: 1, vip: 10.0.0.1}
      clusters:
        prod: {masters: 3, load_balancer: {count: 2, vip: 10.0.0.2}}
        a: {version: v1.33.2}
        b: {load_balancer: {count: 1, vip: 10.0.0.3}}

      """
    let file = TypedFile(text).improved
    let marked = "n2, n3]  # replace: n3 with a real host"
    #expect(
      file.text == text.replacing("n2]", with: marked).replacing("count: 1", with: "count: 2"))
    #expect(
      file.reading.clusters.filter { !$0.stated.marks.isEmpty }.map(\.name).sorted() == ["a", "b"])
  }

  @Test func `clusters that inherit a single load balancer each get their own VIP`() {
    let defaults = "defaults:\n  etcd: stacked\n  load_balancer: {type: haproxy, count: 1}\n"
    let clusters = "clusters:\n  north:\n    masters: 3\n  south:\n    masters: 5\n"
    let file = TypedFile(defaults + clusters).improved

    #expect(file.text.hasPrefix(defaults + "clusters:"))
    #expect(file.reading.clusters.map(\.balancers.count) == [2, 2])
    #expect(Set(file.reading.clusters.flatMap(\.balancers).compactMap(\.vip?.span)).count == 2)
  }

  @Test func `a count that a sound cluster needs is overridden`() {
    let text =
      "prod: &base\n  masters: 2\n  etcd: {mode: external, count: 3}\nstaging:\n  <<: *base\n  etcd: stacked\n"
    #expect(TypedFile(text).improved.text == text + "  masters: 3\n")
  }

  @Test func `machines that a sound cluster merges are left to the user`() throws {
    let text =
      "staging: &base\n  masters: 2\n  etcd: stacked\nprod:\n  <<: *base\n  etcd: {mode: external, count: 3}\n"
    let result = TypedFile(text).improvement
    #expect(result.changes.isEmpty)
    #expect(
      try #require(result.unwritten.first).obstacle.text.hasSuffix("also change the cluster prod"))
  }

  @Test func `flags that a sound cluster merges get help instead of a fix`() throws {
    let text = """
      dev: &base {masters: 3, etcd: stacked, lease: 15s, renewDeadline: 20s}
      prod: {<<: *base, renewDeadline: 10s}

      """
    let file = TypedFile(text)
    let finding = try #require(file.findings.first { $0.severity == .error })
    #expect(finding.fixes.isEmpty && finding.help?.hasSuffix("30s, but only for dev") == true)
    #expect(file.fixed.text == text)
  }

  @Test func `a cluster's own fix does not hide another's change to it`() {
    let text = """
      defaults: {masters: 2, loadBalancers: {count: 2, vip: 10.0.0.10}}
      clusters:
        edge: {etcd: stacked}
        prod: {etcd: {mode: external, count: 2}}

      """
    let expected = text.replacing("stacked}", with: "stacked, masters: 3}").replacing(
      "count: 2}}\n", with: "count: 3}}\n")
    #expect(TypedFile(text).improved.text == expected)
  }
}
