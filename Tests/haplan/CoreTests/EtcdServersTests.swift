import ClusterModel
import FaultTolerance
import Rules
import Testing

/// An API server works while one voting member in its `--etcd-servers` is up. A list is therefore an error
/// if etcd survives the loss of all its members.
@Suite struct EtcdServersTests {
  private static let incomplete = "[etcd-servers-incomplete]"
  private static let unknown = "[etcd-servers-unknown-endpoint]"

  private static let shared: [(members: Members, list: String, findings: String, fix: String)] = [
    ("vvv", "1 2 3", "", "none"),
    ("vvv", "3 1 2", "", "none"),
    ("vvv", "1 3", "error\(incomplete)", "safe: 1 2 3"),
    ("vvv", "2", "error\(incomplete)", "safe: 1 2 3"),
    ("vvvvv", "1 2 3", "error\(incomplete)", "safe: 1 2 3 4 5"),
    ("vvvvv", "1 2", "error\(incomplete)", "safe: 1 2 3 4 5"),

    // A learner serves no writes, and a member that never started serves nothing.
    ("vvvl", "1 2 3", "", "none"),
    ("vvvl", "1 2", "error\(incomplete)", "safe: 1 2 3"),
    ("vvvvu", "1 2 3 4", "", "none"),

    // An unknown endpoint is a typo if it takes the place of a member. A spare one may be intended.
    ("vvv", "1 9 3", "error\(incomplete)", "safe: 1 2 3"),
    ("vvv", "1 2 8 9", "error\(incomplete)", "safe: 1 2 8 9 3"),
    ("vvv", "1 2 3 9", "error\(unknown)", "unsafe: 1 2 3"),
    ("vvv", "9", "error\(unknown)", "safe: 1 2 3"),
    ("vvv", "6 7 8 9", "error\(unknown)", "safe: 1 2 3"),

    // A host name may be any member, so only the number of endpoints counts.
    ("vvv", "1 2 a.test", "", "none"),
    ("vvv", "1 2 3 a.test", "", "none"),
    (
      "vvvvvvv", "1 2 3 4 a.test b.test", "error\(incomplete)",
      "unsafe: 1 2 3 4 a.test b.test 192.0.2.11"
    ),

    // The port and the scheme must be those of the member's client URL.
    ("vvv", "1 2 3:2380", "error[etcd-servers-peer-port]", "safe: 1 2 3"),
    ("vvv", "1 2 http:3", "error[etcd-servers-scheme-mismatch]", "safe: 1 2 3"),
    ("vvv", "localhost", "error[etcd-servers-localhost-no-member]", "none"),
    ("vvv", "", "error[etcd-servers-missing]", "none"),
  ]

  @Test(arguments: shared)
  func `a shared list needs every voting member`(
    members: Members, list: String, findings: String, fix: String
  ) throws {
    let checked = try Checked(lists: [list], etcd: members.spec())
    #expect(checked.findings(in: .etcdEndpoints).summary == findings)
    #expect(try checked.listFix() == fix)
  }

  @Test(arguments: [
    ("1 2 3", 1), ("1 2", 1), ("1", 0), ("1 9", 0), ("1 2:2380", 0), ("9", nil), ("localhost", nil),
    ("", nil),
  ])
  func `the API survives the loss of a member only if another is listed`(
    list: String, tolerance: Int?
  )
    throws
  {
    let assessment = try Checked(lists: [list], etcd: ("vvv" as Members).spec()).assessment
    #expect(
      assessment.tolerance(of: .apiWrite, against: .etcdMember)?.tolerance.proven == tolerance)
    #expect(assessment.status(of: .apiWrite) == (tolerance == nil ? .down : .works))
  }

  private static let own: [(lists: [String], findings: String, text: String)] = [
    (["1 2 3", "3 2 1"], "", ""),
    (
      ["1 2", "1 2 3"], "error\(incomplete)",
      "2 of 3 etcd members are listed, so the API server cannot"
    ),
    (
      ["1", "1 2 3"], "error\(incomplete)",
      "is listed, so losing that member takes this API server down"
    ),
    (["1", "2"], "error\(incomplete) error\(incomplete)", "takes this API server down"),
    (["1", "1"], "error\(incomplete) error\(incomplete)", "takes every API server down"),
    (["1 9", "1 2 3"], "error\(incomplete)", "(10.7.1.9 matches no member)"),
    (["2", "1 2 3"], "error\(incomplete)", "missing e1, e3"),
    (
      ["2", "1 2 3"], "error\(incomplete)",
      "add e1 and e3 to --etcd-servers\nadd e1 and e3 to --etcd-servers"
    ),
    (
      ["1 8 9", "1 2 3"], "error\(incomplete)",
      "replace 10.7.1.8 and 10.7.1.9 with the URLs of e2 and e3"
    ),
    // The second API server may reach any member through this name.
    (["1", "lb.test"], "error\(incomplete)", "takes this API server down"),
  ]

  @Test(arguments: own)
  func `each API server's own list needs every voting member`(
    lists: [String], findings: String, text: String
  ) throws {
    let found = try Checked(lists: lists, etcd: ("vvv" as Members).spec()).findings(
      in: .etcdEndpoints)
    found.expect(findings, text: text)
  }

  @Test(arguments: [
    ("1 2 3", "safe: 1 2 3"), ("1 2 3 7", "safe: 1 2 8 9 3"), ("1 2", "safe: 1 2 8 9 3"),
    ("1 2 3 a.test", "safe: 1 2 3"),
  ])
  func `another API server's exact list shows that spare endpoints are typos`(
    other: String, fix: String
  ) throws {
    let checked = try Checked(lists: ["1 2 8 9", other], etcd: ("vvv" as Members).spec())
    #expect(try checked.listFix() == fix)
  }

  @Test(arguments: [
    ("1 2 3", ""), ("1 2", "m2 has 1 fewer"), ("1 2 3 4", "m2 has 1 more"),
    ("1 2 4", "m2 has 1 missing and 1 extra"),
  ])
  func `without a list of members, the API servers must agree`(other: String, text: String) throws {
    let found = try Checked(lists: ["1 2 3", other], etcd: "etcd: external").findings(
      in: .etcdEndpoints)
    found.expect((text.isEmpty ? "" : "error[etcd-servers-differ]"), text: text)
  }

  /// kubeadm lists only the local member, which fails together with its API server.
  @Test(arguments: [(Profile.standard, ""), (.prod, "note\(incomplete)")])
  func `a stacked API server may list only its local member`(profile: Profile, findings: String)
    throws
  {
    let checked = try Checked(lists: ["localhost"], etcd: "etcd: stacked", profile: profile)
    #expect(checked.findings(in: .etcdEndpoints).summary == findings)
    #expect(checked.assessment.tolerance(against: .machine) == .exact(1))
  }

  private static let addressed = "[{address: 10.7.1.1}, {address: 10.7.1.2}, {address: 10.7.1.3}]"

  /// A fix is safe only if the input gives the new URL's host, and leaves no doubt about its port.
  @Test(arguments: [
    ("members: \(addressed)", "1 2", "safe: 1 2 3"),
    ("members: \(addressed)", "1:12379 2:12379", "unsafe: 1:12379 2:12379 3:12379"),
    ("members: [{name: a}, {name: b}, {name: c}]", "a.test b.test", "unsafe: a.test b.test c.test"),
    ("count: 3", "etcd-1 etcd-2", "unsafe: etcd-1 etcd-2 etcd-3"),
    ("count: 3", "1 2", "unsafe: 1 2 192.0.2.11"),
  ])
  func `a guessed or made-up URL is never a safe fix`(members: String, list: String, fix: String)
    throws
  {
    let checked = try Checked(lists: [list], etcd: "etcd: {topology: external, \(members)}")
    #expect(try checked.listFix() == fix)
  }

  @Test func `a list that kubeadm writes gets only a suggestion`() throws {
    let config = """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      etcd:
        external: {endpoints: ['http://10.7.1.1:2379', 'http://10.7.1.2:2379', 'http://10.7.1.3:2379']}
      apiServer:
        extraArgs: [{name: etcd-servers, value: 'http://10.7.1.1:2379,http://10.7.1.2:2379'}]

      """
    let found = try Checked(files: ["kubeadm.yaml": config]).findings(in: .etcdEndpoints)
    #expect(found.flatMap(\.fixes).map(\.safety) == [.suggestion])
  }

  @Test(arguments: [("", "every API server"), ("partial: [nodes]", "this API server")])
  func `a list takes every API server down only if all of them are known`(
    header: String, text: String
  )
    throws
  {
    try Checked(lists: ["1"], etcd: "\(("vvv" as Members).spec())\n\(header)")
      .findings(in: .etcdEndpoints).expect("error\(Self.incomplete)", text: text)
  }

  private static let stacked = """
    etcd: {topology: stacked, members: [\
    {node: m1, clientURL: 'https://10.7.1.1:2379'}, {node: m2, clientURL: 'https://10.7.1.2:2379'}]}
    partial: [members]
    """

  /// These lists are expected to differ: each has only the local member, or a name that may reach any.
  @Test(arguments: [
    (["1", "2"], stacked, ""), (["localhost", "1 2"], stacked, ""),
    (["localhost", "1 2"], "etcd: unknown", ""),
    (["1 9", "1 2"], stacked, "error[etcd-servers-differ]"),
    (["localhost 2 3", "1 2"], "etcd: unknown", "error[etcd-servers-differ]"),
    (["1 2", "1 2:2380"], stacked, ""),
    (["1 2 a.test", "1 2 3"], ("vvv" as Members).spec(), ""),
  ])
  func `a local list need not match the others`(lists: [String], etcd: String, findings: String)
    throws
  {
    try Checked(lists: lists, etcd: etcd).findings(of: "etcd-servers-differ").expect(findings)
  }

  @Test(arguments: [
    ("members: [{name: a}, {name: b}, {name: c}]", "a b", "missing c\nadd c to"),
    ("count: 3", "1 2", "missing 1 member\nadd the missing members to"),
    // The addresses are paired with the names by position, so any member may be the missing one.
    ("members: [{name: a}, {name: b}, {name: c}]", "1 2", "missing 1 member\n"),
    (
      "members: [{name: a, clientURL: 'https://10.7.1.1:2379'}, {name: b}, {name: c}]", "1 2",
      "missing 1 member\n"
    ),
  ])
  func `a missing member is named only if the input shows which it is`(
    members: String, list: String, text: String
  ) throws {
    try Checked(lists: [list], etcd: "etcd: {topology: external, \(members)}")
      .findings(in: .etcdEndpoints).expect("error\(Self.incomplete)", text: text)
  }

  /// An API server runs from a unit, so its list must not get a host that may not exist. An address in a
  /// separate spec may not be the one on which the member serves clients.
  @Test(arguments: [
    ("members: \(addressed)", "https://10.7.1.1:2379,https://10.7.1.2:2379", [Fix.Safety.unsafe]),
    ("count: 3", "https://10.7.1.1:2379,https://10.7.1.2:2379", []),
    ("count: 3", "https://etcd-1:2379,https://etcd-2:2379", []),
    ("members: \(addressed)", "https://a.test:2379,https://b.test:2379", []),
  ])
  func `a unit gets only URLs that the input gives`(
    members: String, list: String, fixes: [Fix.Safety]
  )
    throws
  {
    let found = try Checked(files: [
      "shop.yaml": "name: shop\netcd: {topology: external, \(members)}\n",
      "kube-apiserver.service": Unit.text("kube-apiserver", "--etcd-servers=\(list)"),
    ]).findings(of: "etcd-servers-incomplete")
    #expect(found.map(\.listsMembersInSpec) == [false])
    #expect(found.flatMap(\.fixes).map(\.safety) == fixes)
  }

  /// etcd survives the loss of the first member, and the only API server does not.
  @Test func `a local list is an error if every API server depends on one member`() throws {
    try Checked(
      "controlPlane: {nodes: [{name: m1}], apiServer: {flags: {etcd-servers: 'https://localhost:2379'}}}",
      "etcd: {members: [{node: m1}, {name: e2, address: 10.7.1.2}, {name: e3, address: 10.7.1.3}]}"
    ).findings(in: .etcdEndpoints)
      .expect("error\(Self.incomplete)", text: "takes every API server down")
  }

  @Test func `a list is not compared with only some of the members`() throws {
    try Checked(lists: ["1"], etcd: "\(("vvv" as Members).spec())\npartial: [members]")
      .findings(in: .etcdEndpoints).expect("")
  }

  /// The fourth member is a learner.
  @Test(arguments: [
    ("9", "and the API server lists no other member", "replace 10.7.1.9 with the URLs"),
    ("9 4", "is not an etcd member\nremove the endpoint", "remove https://10.7.1.9:2379"),
  ])
  func `an unknown endpoint is replaced only if no member is listed`(
    list: String, text: String, fix: String
  ) throws {
    let found = try Checked(lists: [list], etcd: ("vvvl" as Members).spec())
      .findings(of: "etcd-servers-unknown-endpoint")
    #expect(found.text.contains(text), "\(found.text)")
    #expect(found.first?.fixes.first?.title.hasPrefix(fix) == true, "\(found.text)")
  }
}
