import ClusterModel
import FaultTolerance
import Rules
import Testing

/// etcd commits a write once a majority of its voting members have it. A learner does not vote, and a
/// member that never started counts toward the majority without helping to reach it.
@Suite struct QuorumTests {
  private static let nodes = "controlPlane: {count: 3}"

  /// The first nine rows are the table in etcd's FAQ.
  private static let figures: [(members: Members, quorum: Int, tolerance: Int)] = [
    ("v", 1, 0), ("vv", 2, 0), ("vvv", 2, 1), ("vvvv", 3, 1), ("vvvvv", 3, 2), ("vvvvvv", 4, 2),
    ("vvvvvvv", 4, 3), ("vvvvvvvv", 5, 3), ("vvvvvvvvv", 5, 4),
    ("vl", 1, 0), ("vvl", 2, 0), ("vvvl", 2, 1), ("vvvvl", 3, 1),
    ("vvu", 2, 0), ("vvvu", 3, 0), ("vvvvu", 3, 1), ("vvvuu", 3, 0),
  ]

  @Test(arguments: figures)
  func `quorum is a majority of the voting members`(members: Members, quorum: Int, tolerance: Int)
    throws
  {
    let checked = try Checked(Self.nodes, members.spec())
    #expect(checked.cluster.etcd.quorum == quorum)
    #expect(checked.cluster.etcd.tolerance == tolerance)

    let row = checked.assessment.tolerance(of: .etcdQuorum, against: .etcdMember)
    #expect(row?.tolerance == .exact(tolerance))
    #expect(row?.figures?.weakestCut?.count == tolerance + 1)
  }

  @Test(arguments: ["vu", "vuu", "vvuu"] as [Members])
  func `without a majority, etcd is down and tolerates nothing`(members: Members) throws {
    let checked = try Checked(Self.nodes, members.spec())
    #expect(checked.assessment.status(of: .etcdQuorum) == .down)
    #expect(checked.cluster.etcd.tolerance == 0)
  }

  private static let counts: [(members: Members, findings: String, text: String)] = [
    (
      "v", "error[etcd-single-member]", "the only member is a single point of failure for the 3 API"
    ),
    ("vv", "error[etcd-two-members]", "quorum is 2 of 2"),
    ("vvv", "", ""),
    ("vvvv", "error[etcd-even-member-count]", "4 members tolerate only 1 failure, the same as 3"),
    (
      "vvvv", "error[etcd-even-member-count]",
      "run 5 members to tolerate 2 failures, or scale down to 3"
    ),
    ("vvvvv", "", ""),
    ("vvvvvv", "error[etcd-even-member-count]", "quorum is 4 of 6; 7 members would tolerate 3"),
    ("vvvvvvv", "note[etcd-too-many-members]", "7 members tolerate 3 failures"),
    ("vvvvvvvv", "error[etcd-even-member-count] warning[etcd-too-many-members]", "5 of 8"),
    ("vvvvvvvvv", "warning[etcd-too-many-members]", "exceed the recommended maximum of 7"),

    // A learner is reported if its promotion would add tolerance, or if only one member votes.
    ("vl", "error[etcd-single-member] warning[etcd-learner-counted]", "e2 is still a learner"),
    ("vvl", "error[etcd-learner-counted]", "only 2 of 3 members vote"),
    ("vvvl", "", ""),
    ("vvvvl", "error[etcd-learner-counted]", "tolerates 1 failure instead of 2"),
    ("vvvvvl", "", ""),

    // etcd allows one learner by default.
    ("vvvll", "error[etcd-learner-counted] warning[etcd-learner-counted]", "the limit of 1"),
  ]

  @Test(arguments: counts)
  func `only voting members count as too few, even or too many`(
    members: Members, findings: String, text: String
  ) throws {
    let found = try Checked(Self.nodes, members.spec()).findings(in: .quorum)
    found.expect(findings, text: text)
  }

  @Test(arguments: [
    (1, Profile.lab, "note"), (1, .standard, "error"), (1, .prod, "error"),
    (2, .standard, "error"),
  ])
  func `a single member is an error outside a lab`(
    servers: Int, profile: Profile, severity: String
  ) throws {
    let checked = try Checked(
      "controlPlane: {count: \(servers)}", ("v" as Members).spec(), profile: profile)
    let found = checked.findings(in: .quorum)
    #expect(found.summary == "\(severity)[etcd-single-member]")
    #expect(found.text.contains("also has only 1 API server") == (servers == 1))
    #expect(found.text.contains("for the \(servers) API servers") == (servers == 2))
  }

  @Test(arguments: [(0, "error[control-plane-empty]"), (1, "")])
  func `a control plane needs a node`(count: Int, findings: String) throws {
    let checked = try Checked("controlPlane: {count: \(count)}", ("vvv" as Members).spec())
    #expect(checked.findings(in: .quorum).summary == findings)
  }

  private static let stale: [(members: Members, findings: String, text: String)] = [
    ("vvv", "", ""),
    ("vvu", "error[etcd-stale-member]", "quorum needs 2 of the 3 members, and only 2 can be"),
    ("vvvu", "error[etcd-stale-member]", "was added but never started, and still counts toward"),
    ("vvvvu", "error[etcd-stale-member]", "quorum needs 3 of the 5 members, and only 4 can be"),
    ("vvvvu", "error[etcd-stale-member]", "start the member, or remove it with `etcdctl member"),
    ("vvvvu", "error[etcd-stale-member]", "an etcd member (a5a5a5a5a5a5a5a5) was added"),
    (
      "vvvw", "warning[etcd-stale-member]",
      "an etcd learner (a4a4a4a4a4a4a4a4) was added but never started, and blocks new learners"
    ),
  ]

  @Test(arguments: stale)
  func `a member that never started is an error unless it is a learner`(
    members: Members, findings: String, text: String
  ) throws {
    let found = try Checked(files: ["members.txt": members.memberList]).findings(in: .quorum)
    found.expect(findings, text: text)
  }

  @Test(arguments: [
    ("vvvlll" as Members, 1, "3 learners exceed the limit of 1"),
    ("vvvlll", 2, "3 learners exceed the limit of 2"), ("vvvlll", 3, ""), ("vvvl", 0, ""),
  ])
  func `--max-learners limits the learners`(members: Members, limit: Int, text: String) throws {
    let etcd = members.spec().replacing(
      "external,", with: "external, flags: {max-learners: \(limit)},")
    let found = try Checked(Self.nodes, etcd).findings(in: .quorum).filter {
      $0.message.contains("limit")
    }
    found.expect(text.isEmpty ? "" : "warning[etcd-learner-counted]", text: text)
  }

  /// The other members have the default limit of 1, so only a third learner exceeds every limit.
  @Test(arguments: [("vvvll" as Members, false), ("vvvlll", true)])
  func `the highest --max-learners applies`(members: Members, isReported: Bool) throws {
    var files = Unit.etcdFiles(changing: [2: "max-learners=2"])
    files["members.txt"] = members.memberList
    let text = try Checked(files: files).findings(of: "etcd-learner-counted").text
    #expect(text.contains("exceed the limit") == isReported)
  }

  @Test(arguments: ["v", "vv", "vvvv"] as [Members])
  func `another number of members is the remedy`(members: Members) throws {
    #expect(
      try Checked(Self.nodes, members.spec()).findings(in: .quorum).map(\.concernsTopology) == [
        true
      ])
  }

  @Test(arguments: ["v", "vv", "vvvv"] as [Members])
  func `an incomplete list has no wrong count`(members: Members) throws {
    let checked = try Checked("partial: [members]", Self.nodes, members.spec())
    #expect(!checked.cluster.etcd.hasEvenMemberCount)
    #expect(!checked.cluster.needsOddMemberCount(checked.cluster.etcd))
    checked.findings(in: .quorum).expect("")
  }

  @Test(arguments: [
    ("e1", "error[etcd-duplicate-member-name]"), ("default", "warning[etcd-duplicate-member-name]"),
  ])
  func `each member needs a name of its own`(name: String, findings: String) throws {
    let list = ("vvv" as Members).memberList.replacing(" e3,", with: " \(name),")
    let text = name == "e1" ? "remove the old member" : "every unnamed member"
    try Checked(files: ["members.txt": list]).findings(in: .quorum).expect(findings, text: text)
  }

  @Test(arguments: [
    ("", "error", "losing either"),
    ("seen: [members]", "warning", "whether there are more members"),
  ])
  func `two members are an error only if there are no others`(
    basis: String, severity: String, text: String
  ) throws {
    let found = try Checked(basis, Self.nodes, ("vv" as Members).spec()).findings(in: .quorum)
    found.expect("\(severity)[etcd-two-members]", text: text)
    #expect(found.map(\.concernsTopology) == [basis.isEmpty])
  }

  @Test(arguments: [("v" as Members, ""), ("vv", "warning[etcd-duplicate-member-name]")])
  func `the default name is a risk only beside another member`(members: Members, findings: String)
    throws
  {
    let list = members.memberList.replacing(" e1,", with: " default,")
    try Checked(files: ["members.txt": list]).findings(of: "etcd-duplicate-member-name")
      .expect(findings)
  }

  @Test(arguments: [
    ("v" as Members, "etcd-single-member", "members"), ("vl", "etcd-single-member", "e1"),
    ("vvvll", "etcd-learner-counted", "e5"),
  ])
  func `a finding about learners points at the member in question`(
    members: Members, rule: String, source: String
  ) throws {
    let checked = try Checked(Self.nodes, members.spec())
    #expect(checked.findings(of: rule).map(checked.source).last == source)
  }

  @Test func `a member that a spec only plans is not stale`() throws {
    try Checked(Self.nodes, ("vvvvu" as Members).spec()).findings(of: "etcd-stale-member").expect(
      "")
  }

  @Test func `a learner that never started does not raise the quorum`() throws {
    let found = try Checked(files: ["members.txt": ("vvvw" as Members).memberList]).findings(
      in: .quorum)
    #expect(found.map(\.notes) == [[]])
  }

  /// An installer defaults to one machine, but a spec states the team's intent.
  @Test func `a single member of a running cluster is an error in production`() throws {
    try Checked(files: ["members.txt": ("v" as Members).memberList], profile: .prod)
      .findings(in: .quorum).expect("error[etcd-single-member]")
  }

  /// k0s lists its members without IDs.
  @Test(arguments: [(3, ""), (2, "k0s etcd leave --peer-address 10.7.1.3")])
  func `a member whose machine is gone is stale`(nodeCount: Int, help: String) throws {
    let members = (1...3).map { #""e\#($0)": "https://10.7.1.\#($0):2380""# }
    try Checked(files: [
      "members.json": #"{"members": {\#(members.joined(separator: ", "))}}"#,
      "shop.yaml": Self.spec(nodeCount: nodeCount),
    ]).findings(in: .quorum).expect(help.isEmpty ? "" : "error[etcd-stale-member]", text: help)
  }

  @Test func `a spec that lacks the stale member gets no second finding`() throws {
    let etcd = "etcd: {topology: stacked, members: [{node: e1}, {node: e2}]}\n"
    let checked = try Checked(files: [
      "members.txt": ("vvv" as Members).memberList, "shop.yaml": Self.spec(nodeCount: 2) + etcd,
    ])
    checked.findings(in: .quorum, .drift).expect("error[etcd-stale-member]")
  }

  /// Returns a spec whose nodes have the names and addresses of the first members.
  private static func spec(nodeCount: Int) -> String {
    let nodes = (1...nodeCount).map { "{name: e\($0), address: 10.7.1.\($0)}" }
    return "name: shop\ncontrolPlane: {nodes: [\(nodes.joined(separator: ", "))]}\n"
  }
}
