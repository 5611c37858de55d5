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

  private static func list(_ numbers: Int...) -> String {
    "initial-cluster=" + numbers.map { "e\($0)=https://10.7.1.\($0):2380" }.joined(separator: ",")
  }

  private static func peerURL(_ number: Int) -> String {
    "initial-advertise-peer-urls=https://10.7.1.\(number):2380"
  }

  /// Checks three sound members, with flags such as `name=other` in place of those of the same name.
  private func check(changing changes: [Int: String], running: Members? = nil) throws -> Checked {
    var files: [String: String] = [:]
    for number in 1...3 {
      let own = changes[number, default: ""].split(separator: " ").map(String.init)
      let sound = [
        "name=e\(number)", Self.list(1, 2, 3), "initial-cluster-state=new", Self.peerURL(number),
        "advertise-client-urls=https://10.7.1.\(number):2379",
      ]
      let kept = sound.filter { flag in
        !own.contains { $0.hasPrefix(flag.prefix { $0 != "=" } + "=") }
      }
      let arguments = (kept + own).map { " --\($0)" }.joined()
      files["e\(number)/etcd.service"] = "[Service]\nExecStart=/usr/bin/etcd\(arguments)\n"
    }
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
    (peerURL(9), error, "differs from --initial-cluster, so it will not start", 0),
    ("\(peerURL(9)) \(joining)", warning, "so it cannot join or be reached", 1),
    // A host name may resolve to the listed address.
    ("initial-advertise-peer-urls=https://e3.test:2380", "", "", 1),
    ("initial-cluster-state=fresh", wrongState, "invalid value `fresh`", 0),
    ("discovery-srv=shop.test", wrongState, "are mutually exclusive", 0),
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
    let checked = try check(changing: [3: Self.list(1, 2)], running: "vvv")
    checked.findings(in: .quorum).expect(Self.warning, text: "will not start if it loses its data")
    #expect(tolerance(of: checked) == 1)
  }

  @Test(arguments: [
    ([3: list(3, 2, 1)], "", ""),
    ([3: list(2, 3)], error, "missing from this list: e1"),
    ([1: list(1, 2, 3, 4)], error, "only in this list: e4"),
    ([3: list(1, 2, 3).replacing("1.1:", with: "1.9:")], error, "URLs differ: e1"),
    ([3: "initial-cluster-token=other"], error, "cluster token is `other` on e3"),
    // A cluster may grow from one member, but only if the others join it.
    ([1: list(1), 2: "\(list(1, 2)) \(joining)", 3: joining], "", ""),
    ([1: list(1)], warning, "e2 and e3 start a new etcd cluster, but e1 lists only itself"),
    ([1: list(1), 2: joining], warning, "e3 starts a new etcd cluster"),
  ])
  func `the members of a new cluster must agree`(
    changes: [Int: String], findings: String, text: String
  ) throws {
    try check(changing: changes).findings(in: .quorum).expect(findings, text: text)
  }

  @Test func `members with data need not have joined the first`() throws {
    try check(changing: [1: Self.list(1)], running: "vvv").findings(in: .quorum).expect("")
  }

  @Test(arguments: [(list(1, 2, 3), false), (list(2, 3), true)])
  func `a member that waits to join must list the existing ones`(list: String, isReported: Bool)
    throws
  {
    let checked = try check(changing: [3: "\(list) \(Self.joining)"], running: "vvu")
    #expect(checked.findings(in: .quorum).text.contains("omits existing member e1") == isReported)
  }

  /// A fix is offered only if the other members show the intended value.
  @Test(arguments: [
    ([3: "initial-cluster-state=New"], Fix.Safety.safe), ([3: "initial-cluster-state=fresh"], nil),
    ([3: "name=e2"], .safe), ([3: peerURL(2)], .safe), ([3: peerURL(9)], nil),
    ([3: list(2, 3)], .safe), ([1: list(1, 2, 3, 4)], nil),
    // These two have a quorum under their list, which a fix must not break up.
    ([2: list(2, 3), 3: list(2, 3)], nil),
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
    let unit = "[Service]\nExecStart=/usr/bin/etcd --name=e3 --initial-cluster=\(list)\n"
    let found = try Checked(files: ["etcd.service": unit]).findings(in: .quorum)
    #expect(found.text.contains("uses the name e1 twice") == isReported)
  }
}
