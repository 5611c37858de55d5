import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// In a spec without its header, neither an unrelated key nor a slip changes an answer silently.
@Suite struct SlipLawTests {
  private typealias Entries = [(key: String, value: YAMLTree)]

  private static let unreadRule = "description-key-unread"

  /// The mappings in which every key is valid, so that a new key is data.
  private static let openKeys = [
    "zones", "domains", "flags", "survive", "duringMaintenance", "assumptions", "events",
  ]

  /// Specs with the keys that `RandomSpec` lacks.
  private static let written = [
    """
    controlPlane:
      nodes:
        - {name: m1, domains: {feed: a}, certificates: {apiserver: 2001-01-01}}
        - {name: m2, domains: {feed: A}}
        - {name: m3, domains: {feed: b}, runs: [kube-apiserver]}
    etcd: {topology: stacked, backup: {every: 6h}}
    workers: {count: 6}
    requirements: {survive: [1 feed], dataLoss: 1h}
    """,
    """
    managedBy: k3s
    controlPlane: {zones: {a: 1, A: 1, b: 1}}
    etcd: {topology: stacked, flags: {quota-backend-bytes: 8589934592}}
    dependencies: [{name: vault, kind: kms, domains: {zone: b}}]
    requirements: {survive: [1 zone], controllerTakeover: 10s}
    """,
    """
    controlPlane: {nodes: [m1, m2, m3]}
    etcd:
      topology: external
      members: [{name: e1, node: db1}, {name: e2, node: db1}, {name: e3, started: false}]
      overrides: [{name: events, resources: [/events], topology: external, members: [{name: ev1}]}]
    loadBalancers: [{name: l1, kind: haproxy, node: m1, vip: 10.0.0.9}]
    """,
    """
    controlPlane: {count: 2}
    requirements: {survive: [1 machine]}
    """,
  ]

  private static let seeds = (0..<10).sampled(every: 5).sliced

  private func spec(_ seed: Int) throws -> YAMLTree {
    let text = seed < Self.written.count ? Self.written[seed] : RandomSpec(seed: UInt64(seed)).text
    let document = try #require(YAMLTree.documents(text).first)
    return YAMLTree.mapping([("name", .scalar("prod"))]).merging(document["spec"] ?? document)
  }

  /// Scans a file whose name does not show that it is a cluster.
  private func scan(_ spec: YAMLTree) throws -> LawCase {
    try LawCase("spec", [("prod.yaml", spec.document)])
  }

  private func answer(_ report: CheckReport) -> [String] {
    let verdicts = report.clusters.map { $0.summary.mark + $0.summary.title }
    let findings = report.findings.filter { $0.rule != Self.unreadRule }
    return verdicts + findings.map { "\($0.severity) \($0.message)" }.sorted()
  }

  /// Returns a copy of the tree for each change to one of its mappings with fixed keys.
  private func variants(of tree: YAMLTree, under key: String = "", _ change: (Entries) -> [Entries])
    -> [YAMLTree]
  {
    switch tree {
    case .scalar: return []
    case .list(let items):
      return items.indices.suffix(1).flatMap { index in
        variants(of: items[index], under: key, change).map { .list(items.dropLast() + [$0]) }
      }
    case .mapping(let entries):
      let own = Self.openKeys.contains(key) ? [] : change(entries).map(YAMLTree.mapping)
      return own
        + entries.flatMap { key, value in
          variants(of: value, under: key, change).map { tree.merging(.mapping([(key, $0)])) }
        }
    }
  }

  /// Returns the entries with one typo, wrong type or wrong level in the entry at `index`.
  private func slips(at index: Int, of entries: Entries) -> [Entries] {
    let (key, value) = entries[index]
    let letters = Array(key)
    let typos = [
      String([letters[0]] + letters[2...]),
      String([letters[0], letters[2], letters[1]] + letters[3...]),
      key.hasSuffix("s") ? String(key.dropLast()) : key + "s",
    ]
    var replacements: [Entries] = typos.map { [($0, value)] }
    var tooDeep: [Entries] = []

    switch value {
    case .scalar(let text) where Int(text) != nil:
      replacements.append([(key, .scalar("'\(text)'"))])
    case .list(let items) where items.count == 1: replacements.append([(key, items[0])])
    case .mapping(let inner):
      replacements.append([(key, .list([value]))])
      guard !Self.openKeys.contains(key), let last = inner.last else { break }
      let rest: YAMLTree = inner.count > 1 ? .mapping(inner.dropLast()) : .scalar("~")
      replacements.append([(key, rest), last])
      guard index + 1 < entries.count else { break }
      tooDeep = [entries]
      tooDeep[0].replaceSubrange(
        index...index + 1, with: [(key, .mapping(inner + [entries[index + 1]]))])
    default: break
    }
    return tooDeep + replacements.map { Array(entries[..<index]) + $0 + entries[(index + 1)...] }
  }

  @Test(arguments: seeds)
  func `an unrelated key at any depth changes no answer`(seed: Int) throws {
    var random = SeededRandom(UInt64(seed))
    let spec = try spec(seed)
    let expected = answer(try scan(spec).check)
    let unrelated: Entries = [
      ("os", .scalar("ubuntu")), ("purchased", .scalar("2024")), ("wiki", .list([.scalar("ops")])),
      ("owner", .mapping([("team", .scalar("platform"))])),
    ]

    for variant in variants(of: spec, { [$0 + [random.pick(unrelated)]] }).sampled(every: 11) {
      // In `requirements`, a key that is not known to be harmless is a requirement.
      if ["purchased", "wiki"].contains(where: { variant["requirements"]?[$0] != nil }) {
        continue
      }

      let item = try scan(variant)
      let report = item.check
      #expect(answer(report) == expected, item.comment)
      #expect(!report.findings.contains { $0.rule == Self.unreadRule }, item.comment)
    }
  }

  @Test(arguments: seeds)
  func `a description's key leaves the meaning of the spec's keys`(seed: Int) throws {
    var strict = try spec(seed)
    var loose = strict
    strict["kubernetesVersion"] = .scalar("v1.33.2")
    loose["kubernetesVersion"] = nil
    loose["version"] = .scalar("v1.33.2")

    let item = try scan(loose)
    #expect(answer(item.check) == answer(try scan(strict).check), item.comment)
  }

  @Test(arguments: seeds)
  func `a slip gives the same answer, a refusal, or a warning without a clean verdict`(seed: Int)
    throws
  {
    var random = SeededRandom(UInt64(seed))
    let spec = try spec(seed)
    let expected = answer(try scan(spec).check)
    let all = variants(of: spec) { entries in entries.indices.flatMap { slips(at: $0, of: entries) }
    }

    for variant in all.shuffled(using: &random).prefix(20).sampled(every: 11) {
      let item = try scan(variant)
      let report = item.check
      let isFlagged =
        report.findings.contains { $0.rule == Self.unreadRule }
        && report.clusters.allSatisfy { $0.summary.mark != "  " }
      #expect(
        answer(report) == expected || !item.reading.problems.isEmpty || isFlagged, item.comment)
    }
  }

  @Test(arguments: [("", true), ("etcd: unknown", false), ("datastore: postgres", false)])
  func `a spec without etcd is stacked, as documented`(
    line: String, isAssumed: Bool
  ) throws {
    let item = try LawCase("omitted", spec: "name: a\ncontrolPlane: {count: 2}\n\(line)\n")
    let cluster = try #require(item.cluster)
    let severities = item.check.findings.filter { $0.rule == "etcd-two-members" }.map(\.severity)

    #expect(cluster.stated.guesses.map(\.value) == (isAssumed ? [.noEtcdKey] : []))
    #expect(severities == (isAssumed ? [.error] : []))
  }

  @Test(arguments: ["", "owner: platform", "version: v1.33.2"])
  func `a source that gives etcd replaces the assumption`(line: String) throws {
    let spec = "name: a\ncontrolPlane: {count: 2}\nsources: [{path: kubeadm.yaml}]\n\(line)\n"
    let kubeadm = """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      etcd: {external: {endpoints: [https://e1:2379, https://e2:2379, https://e3:2379]}}
      """
    let item = try LawCase("merged", [("cluster.yaml", spec), ("kubeadm.yaml", kubeadm)])
    let cluster = try #require(item.cluster)

    #expect(cluster.etcd.topology?.value == .external && cluster.etcd.members.count == 3)
    #expect(
      cluster.conflicts.isEmpty && !cluster.stated.guesses.contains { $0.value == .noEtcdKey })
  }

  @Test func `an unreadable requirement is unproven, and its neighbors are checked`() throws {
    let item = try LawCase(
      "unreadable",
      spec: "name: a\n\(Self.written[2])\nrequirements: {survive: [a big fire, 3 nodes]}")
    #expect(
      Assessment(try #require(item.cluster)).requirements.map(\.status) == [.notMet, .notProven])
  }

  @Test(arguments: ["zones", "az", "Zone"].sampled)
  func `a dependency may use a synonym for the nodes' failure-domain type`(type: String) throws {
    let item = try LawCase(
      type,
      spec: """
        name: prod
        controlPlane: {zones: {a: 1, b: 1, c: 1}}
        etcd: stacked
        dependencies: [{name: vault, kind: kms, domains: {\(type): a}}]
        requirements: {survive: [1 zone]}
        """)
    #expect(item.check.findings.map(\.rule).contains("requirement-unmet"))
  }

  @Test(arguments: ["", "owner: platform", "version: v1.33.2"])
  func `an unrelated etcd flag leaves the installer's timings`(line: String) throws {
    let item = try LawCase("k3s", spec: "name: prod\n\(Self.written[1])\n\(line)\n")
    #expect(Assessment(try #require(item.cluster)).timing(.etcdElection).earliestSeconds == 4)
  }
}
