import ClusterModel
import Rules
import Testing

/// etcd survives the loss of a failure domain only if that holds fewer than half of the voting members.
@Suite struct ZoneQuorumTests {
  private static let nodes = "controlPlane: {count: 3}"

  private static let spreads: [(members: Members, zones: String, rule: String?, text: String)] = [
    ("vvv", "abc", nil, ""),
    ("vvv", "aab", "two-zone-control-plane", "(a: 2, b: 1), so losing zone a"),
    ("vvv", "abb", "two-zone-control-plane", "(a: 1, b: 2), so losing zone b"),
    ("vvv", "ab-", nil, ""),
    ("vvvv", "aabb", "two-zone-control-plane", "so losing either zone"),
    ("vvvv", "abcd", nil, ""),
    ("vvvv", "aabc", "etcd-domain-loses-quorum", "2 members would remain, but quorum is 3"),
    ("vvvvv", "aabbc", nil, ""),
    ("vvvvv", "abbbc", "etcd-domain-loses-quorum", "zone b has 3 of 5 members"),
    ("vvvvv", "aaab-", nil, ""),
    ("vvvvvv", "aabbcc", nil, ""),
    ("vvvvvv", "aaabbc", "etcd-domain-loses-quorum", "zone a has 3 of 6 members"),
    ("vvvl", "abca", nil, ""),
    ("vvvl", "aabc", "two-zone-control-plane", "(a: 2, b: 1)"),
  ]

  private func zoneFindings(in checked: Checked) -> [Finding] {
    checked.findings(in: .failureDomain).filter {
      ["two-zone-control-plane", "etcd-domain-loses-quorum"].contains($0.rule)
    }
  }

  @Test(arguments: spreads)
  func `no zone may hold half of the voting members`(
    members: Members, zones: String, rule: String?, text: String
  ) throws {
    let found = zoneFindings(in: try Checked(Self.nodes, members.spec(zones: zones)))
    found.expect(rule.map { "error[\($0)]" } ?? "", text: text)
  }

  @Test(arguments: [("aaabb", ["a"]), ("aabb", ["a", "b"]), ("abbbc", ["b"]), ("aabc", ["a"])])
  func `a finding names only the zones that lose quorum`(zones: String, fatal: [String]) throws {
    let members = Members(stringLiteral: String(zones.map { _ in "v" }))
    let found = zoneFindings(in: try Checked(Self.nodes, members.spec(zones: zones)))
    #expect(found.map(\.risk.names) == [fatal])
  }

  @Test(
    arguments: ["aaabb", "aaabc"],
    ["survive: [1 zone]", "survive: [1 node]", "duringMaintenance: {zone: 0}", ""])
  func `a zone that loses quorum is an error, unless the cluster requires only other failures`(
    zones: String, requirement: String
  ) throws {
    let checked = try Checked(
      Self.nodes, ("vvvvv" as Members).spec(zones: zones),
      requirement.isEmpty ? "" : "requirements: {\(requirement)}")
    let omitsZones = !["", "survive: [1 zone]"].contains(requirement)
    #expect(zoneFindings(in: checked).map(\.severity) == [omitsZones ? .warning : .error])
  }

  /// A member on two power feeds survives the loss of either.
  @Test(arguments: [
    (["zone: a, rack: r1", "zone: b, rack: r1", "zone: c, rack: r2"], "(r1: 2, r2: 1)"),
    (["zone: a, rack: r1", "zone: a, rack: r2", "zone: b, rack: r3"], "(a: 2, b: 1)"),
    (["power: a", "power: a", "power: b"], "(a: 2, b: 1)"),
    (["power: a", "power: [a, b]", "power: b"], ""),
  ])
  func `each type of failure domain is counted on its own`(domains: [String], text: String) throws {
    let members = zip(1..., domains).map { "{name: e\($0), domains: {\($1)}}" }
    let checked = try Checked(
      Self.nodes, "etcd: {topology: external, members: [\(members.joined(separator: ", "))]}")
    zoneFindings(in: checked)
      .expect(text.isEmpty ? "" : "error[two-zone-control-plane]", text: text)
  }
}
