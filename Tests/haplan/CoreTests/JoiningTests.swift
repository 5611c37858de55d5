import ClusterModel
import Rules
import Testing

/// One server starts a cluster, and the others join it. k3s needs `cluster-init` to run etcd, and accepts
/// joins on port 6443. RKE2 always runs etcd, and accepts them on port 9345.
@Suite struct JoiningTests {
  private static let rule = "servers-join-nobody"
  private static let error = "error[\(rule)]"
  private static let starts = "cluster-init: true"
  private static let joins = "server: https://10.7.1.1:6443"

  /// Checks the configs of the servers m1, m2 and so on.
  private func check(_ configs: [String], tool: String = "k3s", beside: [String: String] = [:])
    throws -> Checked
  {
    var files = beside
    for (number, config) in zip(1..., configs) {
      files["m\(number)/etc/rancher/\(tool)/config.yaml"] = "tls-san: [api.test]\n\(config)\n"
    }
    return try Checked(files: files)
  }

  @Test(arguments: [
    ([starts, joins, joins], ""),
    (
      [starts, starts],
      "m1 and m2 each start a separate cluster: none is configured to join another"
    ),
    ([starts, starts], "on every server except the first\nalso starts a cluster"),
    ([starts, starts, starts], "m1, m2 and 1 more each start"),

    ([starts, ""], "start m2 with `--server https://m1:6443`"),
    (["\(starts)\ntoken: a", "\(joins)\ntoken: a"], ""),
    (
      ["\(starts)\ntoken: a", "\(joins)\ntoken: b"], "m2 cannot join the cluster: token must match"
    ),
    (
      ["\(starts)\ntoken: a", "\(joins)\ntoken: b", "\(joins)\ntoken: b"],
      "token on m1 differs from the one on m2 and m3\nalso differs"
    ),
  ])
  func `exactly one k3s server starts the cluster`(configs: [String], text: String) throws {
    try check(configs).findings(of: Self.rule).expect(text.isEmpty ? "" : Self.error, text: text)
  }

  @Test func `a first server that others may have joined already is only a warning`() throws {
    try check(["", Self.joins]).findings(of: Self.rule).expect(
      "warning[\(Self.rule)]",
      text: "start m1 with cluster-init, unless other servers have already joined it")
  }

  @Test func `of several servers without etcd, only one may get cluster-init`() throws {
    let found = try check(["", "", Self.joins]).findings(of: Self.rule)
    #expect(found.text.contains("start only the first server with cluster-init"))
  }

  @Test(arguments: [
    ("rke2", "https://10.7.1.1:9345", "", ""),
    (
      "rke2", "https://10.7.1.1:6443", "no server accepts joins at this address",
      "https://10.7.1.1:9345"
    ),
    (
      "k3s", "https://10.7.1.1:9345", "no server accepts joins at this address",
      "https://10.7.1.1:6443"
    ),
    ("k3s", "https://10.7.1.2:6443", "the join address is its own address", ""),
  ])
  func `a server joins another one on the right port`(
    tool: String, address: String, text: String, corrected: String
  ) throws {
    let found = try check([Self.starts, "node-ip: 10.7.1.2\nserver: \(address)"], tool: tool)
      .findings(of: Self.rule)
    found.expect(text.isEmpty ? "" : Self.error, text: text)
    #expect(
      found.flatMap(\.fixes).map { "\($0.safety): \($0.title)" }
        == (corrected.isEmpty ? [] : ["unsafe: replace with \(corrected)"]))
  }

  @Test(arguments: [
    ("rke2", 6443, "use https://10.7.1.1:9345"), ("rke2", 9345, ""), ("k3s", 6443, ""),
  ])
  func `an RKE2 agent registers on the supervisor port`(tool: String, port: Int, text: String)
    throws
  {
    let agent =
      "curl -sfL https://get.\(tool).io | INSTALL_\(tool.uppercased())_TYPE=agent \(tool.uppercased())_URL=https://10.7.1.1:\(port) sh -\n"
    try check([Self.starts], tool: tool, beside: ["agent.sh": agent])
      .findings(of: Self.rule).expect(text.isEmpty ? "" : Self.error, text: text)
  }

  @Test(arguments: [
    ["members.txt": "a1a1a1a1, started, m2, https://10.7.1.2:2380, https://10.7.1.2:2379, false\n"],
    [
      "m2.yaml": """
      apiVersion: v1
      kind: Node
      metadata: {name: m2, labels: {node-role.kubernetes.io/control-plane: 'true', node-role.kubernetes.io/etcd: 'true'}}
      status: {nodeInfo: {kubeletVersion: v1.33.1+k3s1}}

      """
    ],
  ])
  func `a server joins a cluster that exists, instead of starting one`(dump: [String: String])
    throws
  {
    try check(["", Self.joins], beside: dump).findings(of: Self.rule)
      .expect(Self.error, text: "m1 has no `server` setting")
  }

  @Test(arguments: [(1, ""), (2, "SQLite cannot be shared between machines")])
  func `SQLite serves only one server`(count: Int, text: String) throws {
    try Checked("datastore: SQLite", "controlPlane: {count: \(count)}").findings(of: Self.rule)
      .expect(text.isEmpty ? "" : Self.error, text: text)
  }

  /// A member ignores its list once it has data, as a member list shows.
  @Test(arguments: [
    (["e1"], nil as Members?, ""),
    (["e1", "e2"], nil, "no --initial-cluster lists the other members"),
    (["e1", "e2"], "vv", ""),
  ])
  func `etcd members without peers each start a cluster`(
    machines: [String], running: Members?, text: String
  ) throws {
    var files = Unit.etcdFiles(changing: [1: Unit.list(1), 2: Unit.list(2)], machines: machines)
    files["members.txt"] = running?.memberList
    try Checked(files: files).findings(of: Self.rule)
      .expect(text.isEmpty ? "" : Self.error, text: text)
  }

  private static let noServiceLB = "disable: [servicelb]"

  @Test(arguments: [
    (noServiceLB, "", "warning", "servicelb is disabled on only some servers", 1),
    (noServiceLB, noServiceLB, "", "", 0),
    ("disable-agent: true", "", "note", "has no Node object", 0),
    ("disable-agent: true", "disable-agent: true", "note", "also set here", 1),
  ])
  func `a setting that does not suit embedded etcd is reported once`(
    first: String, second: String, severity: String, text: String, relatedCount: Int
  ) throws {
    let found = try check(["\(Self.starts)\n\(first)", "\(Self.joins)\n\(second)"])
      .findings(of: "embedded-etcd-setting")
    found.expect(severity.isEmpty ? "" : "\(severity)[embedded-etcd-setting]", text: text)
    #expect(found.flatMap(\.related).count == relatedCount)
  }

  @Test func `a finding shows at most four more servers`() throws {
    let starting = Array(repeating: Self.starts, count: 6)
    let differing =
      ["\(Self.starts)\ntoken: a"] + Array(repeating: "\(Self.joins)\ntoken: b", count: 6)
    #expect(try check(starting).findings(of: Self.rule).map(\.related.count) == [4])
    #expect(try check(differing).findings(of: Self.rule).map(\.related.count) == [4])
  }

  @Test func `a cut command that loses --cluster-init gets one finding`() throws {
    let install = "#!/bin/sh\ncurl -sfL https://get.k3s.io | sh -s - server"
    let checked = try Checked(files: [
      "m1.sh": "\(install) \\\n  --tls-san api.test\n  --cluster-init\n",
      "m2.sh": "\(install) --server https://10.7.1.1:6443\n",
    ])
    #expect(checked.findings(in: .quorum, .input).map(\.rule) == ["unit-command-ends-early"])
  }
}
