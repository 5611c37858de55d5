import ClusterModel
import FaultTolerance
import Rules
import Testing

/// A member without data exits unless `--initial-cluster` has its name with its peer URL (etcd's
/// `VerifyBootstrap`). The members derive their cluster ID from that list and from the token.
@Suite struct BootstrapTests {
  private static let error = "error[etcd-initial-cluster-mismatch]"
  private static let warning = "warning[etcd-initial-cluster-mismatch]"
  private static let wrongState = "error[etcd-bootstrap-state-wrong]"

  private func check(changing changes: [Int: String], running: Members? = nil) throws -> Checked {
    var files = Unit.etcdFiles(changing: changes)
    files["members.txt"] = running?.memberList
    return try Checked(files: files)
  }

  private func tolerance(of checked: Checked) -> Int? {
    checked.assessment.tolerance(of: .etcdQuorum, against: .etcdMember)?.tolerance.proven
  }

  private static let joining = "initial-cluster-state=existing"

  /// Each row changes the third member.
  @Test(arguments: [
    (joining, "", "", 1),
    (
      "name=other", error, "other is not in --initial-cluster (e1, e2, e3), so etcd will not start",
      0
    ),
    ("name=other \(joining)", error, "so etcd will not start", 0),
    (Unit.peerURL(9), error, "differs from --initial-cluster, so it will not start", 0),
    ("\(Unit.peerURL(9)) \(joining)", warning, "so it cannot join or be reached", 1),
    // A host name may resolve to the listed address.
    ("initial-advertise-peer-urls=https://e3.test:2380", "", "", 1),
    ("initial-cluster-state=fresh", wrongState, "invalid value `fresh`", 0),
    ("discovery-srv=shop.test", wrongState, "are mutually exclusive", 0),
    ("discovery-srv=", "", "", 1),
  ])
  func `a member that will not start counts as down`(
    flags: String, findings: String, text: String, left: Int
  ) throws {
    let checked = try check(changing: [3: flags])
    checked.findings(in: .quorum).expect(findings, text: text)
    #expect(tolerance(of: checked) == left)
  }

  @Test func `etcd has no quorum if no member starts`() throws {
    let checked = try check(changing: [1: "name=a", 2: "name=b", 3: "name=c"])
    #expect(checked.assessment.status(of: .etcdQuorum) == .down)
  }

  @Test func `a member that has started ignores its list`() throws {
    let checked = try check(changing: [3: Unit.list(1, 2)], running: "vvv")
    checked.findings(in: .quorum).expect(Self.warning, text: "will not start if it loses its data")
    #expect(tolerance(of: checked) == 1)
  }

  @Test(arguments: [
    ([3: Unit.list(3, 2, 1)], "", ""),
    ([3: Unit.list(2, 3)], error, "missing from this list: e1\nthe other list"),
    ([1: Unit.list(1, 2, 3, 4)], error, "only in this list: e4"),
    (
      [3: Unit.list(1, 2, 3).replacing("1.1:", with: "1.9:")], error,
      "members\nURLs differ: e1\nthe other list"
    ),
    ([3: "initial-cluster-token=other"], error, "cluster token is `other` on e3"),
    // A cluster may grow from one member, but only if the others join it.
    ([1: Unit.list(1), 2: "\(Unit.list(1, 2)) \(joining)", 3: joining], "", ""),
    ([1: Unit.list(1)], warning, "e2 and e3 start a new etcd cluster, but e1 lists only itself"),
    ([1: Unit.list(1), 2: joining], warning, "e3 starts a new etcd cluster"),
    ([1: Unit.list(1), 2: Unit.list(1, 2), 3: joining], warning, "e2 starts a new etcd cluster"),
    // These two do not list the first member, so they form a cluster of their own.
    ([1: Unit.list(1), 2: Unit.list(2, 3), 3: Unit.list(2, 3)], "", ""),
  ])
  func `the members of a new cluster must agree`(
    changes: [Int: String], findings: String, text: String
  ) throws {
    try check(changing: changes).findings(in: .quorum).expect(findings, text: text)
  }

  @Test func `members with data need not have joined the first`() throws {
    try check(changing: [1: Unit.list(1)], running: "vvv").findings(in: .quorum).expect("")
  }

  @Test(arguments: [
    ("\(Unit.list(2, 3)) \(joining)", "vvu" as Members?, true), (joining, "vvu", false),
    // The member has joined already, it does not join, or no member list shows that it waits.
    ("\(Unit.list(2, 3)) \(joining)", "vvv", false), (Unit.list(2, 3), "vvu", false),
    ("\(Unit.list(2, 3)) \(joining)", nil, false),
    ("\(Unit.list(2, 3)) \(joining)", "vvvu", false),
  ])
  func `a member that waits to join must list the existing ones`(
    flags: String, running: Members?, isReported: Bool
  ) throws {
    let checked = try check(changing: [3: flags], running: running)
    let text = checked.findings(in: .quorum).text
    #expect(text.contains("omits existing") == isReported)
    #expect(text.contains("omits existing member e1,") == isReported)
  }

  /// A spec may describe a plan. Only `etcdctl member list` proves which members a new one has to list.
  @Test func `a spec does not show that a member waits to join`() throws {
    let members = (1...3).map {
      "{name: e\($0), peerURL: 'https://10.7.1.\($0):2380', started: \($0 != 3)}"
    }
    var files = Unit.etcdFiles(changing: [3: "\(Unit.list(2, 3)) \(Self.joining)"])
    files["shop.yaml"] = """
      name: shop
      controlPlane: {count: 3}
      etcd: {topology: external, members: [\(members.joined(separator: ", "))]}
      """
    let checked = try Checked(files: files)

    #expect(checked.cluster.etcd.members.map(\.isStarted) == [true, true, false])
    #expect(!checked.findings(in: .quorum).text.contains("omits existing"))
  }

  /// A fix is offered only if the other members show the intended value.
  @Test(arguments: [
    ([3: "initial-cluster-state=New"], Fix.Safety.safe), ([3: "initial-cluster-state=fresh"], nil),
    ([3: "name=e2"], .safe), ([3: Unit.peerURL(2)], .safe), ([3: Unit.peerURL(9)], nil),
    ([3: Unit.list(2, 3)], .safe), ([1: Unit.list(1, 2, 3, 4)], nil),
    ([3: "initial-cluster-token=other"], .unsafe),
    // A member that joins may already be registered under its name.
    ([3: "name=e2 \(joining)"], nil),
    // These two have a quorum under their list, which a fix must not break up.
    ([2: Unit.list(2, 3), 3: Unit.list(2, 3)], nil),
  ])
  func `a fix restores the intended flags`(changes: [Int: String], safety: Fix.Safety?) throws {
    let checked = try check(changing: changes)
    let fix = try checked.applyingFix(of: #require(checked.findings(in: .quorum).first))
    #expect(fix?.safety == safety)
    fix?.result.findings(in: .quorum).expect("")
  }

  /// If every name has two URLs, each member has two addresses. Otherwise the name was copied.
  @Test(arguments: [
    ("e1=https://10.7.1.1:2380,e1=https://10.7.1.2:2380,e3=https://10.7.1.3:2380", true),
    (
      "e1=https://10.7.1.1:2380,e1=https://10.8.1.1:2380,e3=https://10.7.1.3:2380,e3=https://10.8.1.3:2380",
      false
    ),
  ])
  func `a name may not stand for two hosts`(list: String, isReported: Bool) throws {
    let unit = Unit.text("etcd", "--name=e3 --initial-cluster=\(list)")
    let found = try Checked(files: ["etcd.service": unit]).findings(in: .quorum)
    found.filter { $0.message.contains("uses the name e1 twice") }
      .expect(isReported ? Self.warning : "")
  }

  @Test(
    arguments: [
      ("discovery=https://discovery.test/1", true), ("discovery-endpoints=https://d.test", true),
      ("discovery-srv=shop.test", false),
    ], ["new", "existing"])
  func `only DNS discovery can join an existing cluster`(
    row: (flag: String, isForNewClusters: Bool), state: String
  ) throws {
    let unit = Unit.text("etcd", "--name=e1 --\(row.flag) --initial-cluster-state=\(state)")
    let isRejected = row.isForNewClusters && state == "existing"
    try Checked(files: ["etcd.service": unit]).findings(of: "etcd-bootstrap-state-wrong")
      .expect(isRejected ? Self.wrongState : "", text: isRejected ? "cannot be used to join" : "")
  }

  @Test(arguments: [("--name=other", "other", 1), ("", "e1=https://10.7.1.1:2380", 0)])
  func `a missing entry is reported at the name, or else at the list`(
    name: String, source: String, relatedCount: Int
  ) throws {
    let checked = try Checked(files: [
      "etcd.service": Unit.text("etcd", "\(name) --\(Unit.list(1))")
    ])
    let found = checked.findings(of: "etcd-initial-cluster-mismatch")
    #expect(found.map(checked.source) == [source])
    #expect(found.map(\.related.count) == [relatedCount])
  }

  /// A host name may resolve to the advertised address, and another rule reports a URL without a port.
  @Test(arguments: [
    ("https://10.7.1.9:2380", error), ("https://e1.test:2380", ""), ("https://10.7.1.9", ""),
  ])
  func `only valid URLs with IP addresses are compared`(listed: String, findings: String) throws {
    let unit = Unit.text("etcd", "--name=e1 --\(Unit.peerURL(1)) --initial-cluster=e1=\(listed)")
    try Checked(files: ["etcd.service": unit]).findings(of: "etcd-initial-cluster-mismatch")
      .expect(findings)
  }

  @Test func `a machine that fails to join takes nothing from the cluster`() throws {
    var files = Unit.etcdFiles()
    files["members.txt"] = ("vvv" as Members).memberList
    files["e4/etcd.service"] = Unit.text(
      "etcd", "--name=e4 --\(Unit.list(1, 2, 3)) --\(Self.joining) --\(Unit.peerURL(4))")

    let checked = try Checked(files: files)
    let outsider = try #require(checked.cluster.invocations(of: .etcd).first { $0.machine == "e4" })
    checked.findings(of: "etcd-initial-cluster-mismatch").expect(Self.error, text: "e4 is not in")
    #expect(checked.cluster.starts(outsider))
    #expect(tolerance(of: checked) == 1)
  }

  @Test(arguments: ["--name=other", "--name=e1 --initial-cluster-state=fresh"])
  func `a member with a wrong name or state does not start`(flags: String) throws {
    let unit = Unit.text("etcd", "\(flags) --\(Unit.list(1, 2, 3))")
    let cluster = try Checked(files: ["etcd.service": unit]).cluster
    #expect(cluster.invocations(of: .etcd).map(cluster.starts) == [false])
  }

  @Test(arguments: [("false", [Fix.Safety.unsafe]), ("0", [.unsafe]), ("true", [])])
  func `etcd should reject a change that loses quorum`(value: String, fixes: [Fix.Safety]) throws {
    let found = try check(changing: [3: "strict-reconfig-check=\(value)"]).findings(in: .quorum)
    #expect(found.flatMap(\.fixes).map(\.safety) == fixes)
  }

  /// A wrong list is replaced unless two or more members have a quorum under it.
  @Test(arguments: [(Unit.list(1, 2, 4, 5), true), (Unit.list(1, 4, 5), false)])
  func `a fix does not break up a quorum`(list: String, hasFix: Bool) throws {
    let whole = Unit.list(1, 2, 3, 4, 5)
    let files = Unit.etcdFiles(
      changing: [1: whole, 2: whole, 3: whole, 4: list, 5: list],
      machines: ["e1", "e2", "e3", "e4", "e5"])
    let found = try Checked(files: files).findings(of: "etcd-initial-cluster-mismatch")
    #expect(found.map(\.fixes.isEmpty) == [!hasFix])
  }

  /// Each machine runs etcd with the shared flags, so no one value would be right.
  @Test(arguments: [
    ("name: e1", "initial-advertise-peer-urls: 'https://10.7.1.§:2380'"),
    ("initial-advertise-peer-urls: 'https://10.7.1.1:2380'", "name: e§"),
  ])
  func `a fix does not change a flag that the members share`(shared: String, own: String) throws {
    let members = ["1", "2"].map { "{node: m\($0), flags: {\(own.replacing("§", with: $0))}}" }
    let list = Unit.list(1, 2).replacing("initial-cluster=", with: "")
    let found = try Checked(
      "controlPlane: {nodes: [{name: m1}, {name: m2}]}",
      "etcd: {topology: stacked, flags: {\(shared), initial-cluster: '\(list)'}, members: [\(members.joined(separator: ", "))]}"
    ).findings(of: "etcd-initial-cluster-mismatch")
    #expect(found.map(\.fixes.isEmpty) == [true])
  }

  @Test func `an unresolved peer URL is not compared`() throws {
    try check(changing: [3: "initial-advertise-peer-urls=${PEER_URL}"]).findings(in: .quorum)
      .expect("")
  }

  @Test func `differing lists are one finding, although they give different members`() throws {
    try check(changing: [3: Unit.list(2, 3)]).findings(in: .quorum, .drift).expect(Self.error)
  }
}
