import ClusterModel
import FormatRegistry
import FormatSupport
import Syntax
import Testing

/// A spec without its header is read as it was meant, and each correction is reported.
@Suite struct SpecRecoveryTests {
  private static let base = "name: prod\ncontrolPlane: {count: 3}\netcd: stacked\n"

  private func scan(_ text: String) -> ReadResult {
    Formats.read(FormatInput(SourceFile(id: FileID(0), path: "prod.yaml", text: text + "\n")))
  }

  private func part(_ text: String) throws -> ClusterFragment {
    let result = scan(text)
    #expect(result.problems.map(\.message) == [])
    return try #require(result.parts.first)
  }

  /// Returns one line for each mark that causes a warning.
  private func warnings(_ part: ClusterFragment) -> [String] {
    part.stated.marks.compactMap { mark in
      switch mark.kind {
      case .recoveredKey(.renamed(let key)): "\(mark.text) as \(key)"
      case .recoveredKey(.moved(let section, _)): "\(mark.text) in \(section ?? "root")"
      case .recoveredKey(.ignored(let section)): "\(mark.text) left in \(section)"
      case .unreadKey(let concern?): "\(mark.text) \(concern.isRequirement ? "unproven" : "unread")"
      default: nil
      }
    }
  }

  private func goals(_ part: ClusterFragment) -> [String] {
    part.stated.requirements?.survive.map(\.failures.described) ?? []
  }

  @Test(arguments: [
    ("requirements: {survie: [2 nodes]}", ["survie as survive"]),
    ("requirments: {survive: [2 nodes]}", ["requirments as requirements"]),
    ("requirements:\nsurvive: [2 nodes]", ["survive in requirements"]),
    (
      "loadBalancers:\n  count: 2\n  requirements:\n    survive: [2 nodes]",
      ["requirements in root"]
    ),
    ("loadBalancers:\n  count: 2\n  requirements:\n  survive: [2 nodes]", ["requirements in root"]),
    ("x-goal: &goal [2 nodes]\nrequirements: {survie: *goal}", ["survie as survive"]),
    ("requirements: {survive: 2 nodes}", []), ("requirements:\n- survive: [2 nodes]", []),
    ("requirements: {survive: [2 nodes, a big fire]}", ["requirements.survive unproven"]),
    ("requirements: {survive: [2 nodes], dataLoss: little}", ["requirements.dataLoss unproven"]),
    ("requirements: {survive: [2 nodes], survie: [1 rack]}", ["requirements.survie unproven"]),
  ])
  func `a requirement outlasts a slip in or beside it`(lines: String, expected: [String]) throws {
    let part = try part(Self.base + lines)
    #expect(goals(part) == ["2 nodes"])
    #expect(warnings(part) == expected)
  }

  @Test(arguments: [
    ("workers:\n  count: 9\n  requirements:\n    survive: [2 nodes]", "workers"),
    ("workers:\n  count: 9\n  requirements:\n  survive: [2 nodes]", "workers"),
    ("owner:\n  team: a\n  requirements: {survive: [2 nodes]}", "owner"),
  ])
  func `requirements in another section are reported, but not moved`(lines: String, section: String)
    throws
  {
    let part = try part(Self.base + lines)
    #expect(goals(part) == [])
    #expect(warnings(part) == ["requirements left in \(section)"])
  }

  @Test func `commas separate the items of a list without brackets`() throws {
    let part = try part(Self.base + "requirements:\n  survive: 1 zone, 2 nodes")
    #expect(goals(part) == ["1 zone", "2 nodes"])
  }

  @Test(arguments: [
    ("note: db1", []), ("mode: db1", []), ("code: db1", ["etcd.members.code unread"]),
  ])
  func `another word is not read as a key that it resembles`(field: String, expected: [String])
    throws
  {
    let part = try part(
      "controlPlane: {count: 3}\netcd: {topology: external, members: [{name: e1, \(field)}]}")
    #expect(part.members.map(\.node) == [nil] && warnings(part) == expected)
  }

  @Test(arguments: [
    "loadBalancers: {count: 2, vip: 10.0.0.9, haproxy: {balance: roundrobin}}",
    "loadBalancer: {kind: kube-vip, vip: 10.0.0.9}", "loadBalancers: {count: 2}\nvip: 10.0.0.9",
    "endpoint: 10.0.0.9:6443", "scheduler: {flags: [--leader-elect-lease-duration=30s]}",
  ])
  func `a description's own form is not a slip`(lines: String) throws {
    #expect(warnings(try part(Self.base + lines)) == [])
  }

  @Test func `a key that fits several places is reported instead of moved`() throws {
    let part = try part("controlPlane: {count: 3, connectsTo: local}\netcd: stacked")
    #expect(part.connections.isEmpty && warnings(part) == ["controlPlane.connectsTo unread"])
  }

  @Test(arguments: [("kind: kube-vip", true), ("kind: haproxy", false), ("os: linux", false)])
  func `load balancers without a count are not dropped`(field: String, isComplete: Bool) throws {
    let part = try part(Self.base + "loadBalancers: {vip: 10.0.0.9, \(field)}")
    #expect(part.balancers.map(\.vip?.value) == ["10.0.0.9"])
    #expect((part.stated.balancersStatedAt != nil) == isComplete)
  }

  @Test func `the number of backups is not the number of members`() throws {
    let part = try part(
      "controlPlane: {count: 3}\netcd: {topology: stacked, backup: {every: 6h, count: 2}}")
    #expect(part.members.isEmpty && warnings(part) == [])
  }

  @Test func `a machine keeps its spec keys beside those of a description`() throws {
    let part = try part(
      """
      controlPlane:
        nodes:
          - {name: m1, ip: 10.0.0.1, runs: [etcd], domains: {feed: a}, rack: r1}
          - {name: m2, ip: 10.0.0.2, certificates: {apiserver: 2099-01-01}}
          - {name: m3, status: retired, certificates: {apiserver: 2001-01-01}}
      etcd: {mode: external, members: [{name: e1, node: db1}], backup: {every: 1h}}
      """)
    #expect(part.nodes.map(\.address?.value) == ["10.0.0.1", "10.0.0.2"])
    #expect(part.nodes[0].components == [.etcd])
    #expect(part.nodes[0].domains.map(\.level) == ["feed", "rack"])
    #expect(part.members.map(\.node?.value) == ["db1"])
    #expect(part.stated.maintenance.certificates.map(\.machine) == ["m2"])
    #expect(part.stated.maintenance.declaredBackup?.interval == 3600)
  }

  @Test func `with the header, a misspelled key is a problem`() {
    let result = scan(
      "apiVersion: haplan.dev/v1alpha1\nkind: Cluster\nspec: {controlPlane: {cuont: 3}}")
    #expect(result.parts.isEmpty)
    #expect(result.problems.map { $0.message.hasPrefix("unknown key `cuont`") } == [true])
  }

  @Test func `a scan lists a file with only a name and requirements`() {
    let result = scan("name: prod\nrequirements: {survive: [1 zone]}")
    #expect(result.outcomes.map(\.kind) == [.notChecked(step: "add `controlPlane`")])
  }

  @Test(arguments: [
    "name: mesh\ncontrolPlane: {replicas: 2, mode: zone, logLevel: info}\ncni: {enabled: true}",
    "name: role\nrequirements: [python3]", "name: app\nsource: [{path: src}]\netc: local",
  ])
  func `a scan skips another tool's file`(text: String) {
    let result = scan(text)
    #expect(result.parts.isEmpty && result.problems.isEmpty)
  }

  @Test func `a scan lists machines with roles under an unknown key`() {
    let result = scan("core_nodes: [{name: a, role: control-plane}, {name: b, role: worker}]")
    #expect(result.outcomes.map(\.kind) == [.notChecked(step: "rename `core_nodes` to `nodes`")])
  }

  @Test func `a certificate request is no cluster`() {
    let result = scan("CN: kubernetes\nhosts: [master-1, master-2]\nkey: {algo: rsa}")
    #expect(result.parts.isEmpty && result.outcomes.map(\.kind) == [.unrelated])
  }

  @Test func `a round trip is listed as unread`() throws {
    let marks = try part(Self.base + "rtt: 450ms").stated.marks
    #expect(marks.filter { !$0.isIncidental }.map(\.text) == ["rtt"])
  }

  @Test func `a list of arguments is not a flag`() throws {
    let part = try part(Self.base + "options: {scheduler: {args: [--leader-elect=false]}}")
    #expect(part.flagSets.flatMap(\.flags).map(\.name) == ["leader-elect"])
  }
}
