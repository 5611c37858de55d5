import ClusterModel
import Rules
import Testing

/// An endpoint reaches a member only with its host, its client port and its scheme. A host name that
/// matches no machine may still be a DNS alias, and a single one may be a load balancer.
@Suite struct EtcdEndpointTests {
  private static let members = ("vvv" as Members).spec()
  private static let wrongPort = "error[etcd-servers-peer-port]"
  private static let wrongScheme = "error[etcd-servers-scheme-mismatch]"
  private static let incomplete = "error[etcd-servers-incomplete]"

  /// Returns three members, of which the last has another client URL.
  private static func members(last url: String) -> String {
    members.replacing("https://10.7.1.3:2379", with: url)
  }

  /// Returns three members, of which the last has a peer URL.
  private static func members(peer url: String) -> String {
    members.replacing("name: e3,", with: "name: e3, peerURL: '\(url)',")
  }

  @Test(arguments: [
    (
      "1 2 3:2380", members, wrongPort, "is etcd's peer port, not its client port\npeer port",
      "safe: 1 2 3"
    ),
    (
      "1 2 3:2397", members, wrongPort,
      "2397 is not the client port of this etcd member\nwrong port", "safe: 1 2 3"
    ),
    ("1 2 3:12379", members(last: "https://10.7.1.3:12379"), "", "", "none"),
    ("1 2 3:2380", members(last: "https://10.7.1.3:2380"), "", "", "none"),
    (
      "1 2 3:2380", members(last: "https://10.7.1.3:12379"), wrongPort, "use client port 12379",
      "safe: 1 2 3:12379"
    ),
    // The other members use the listed port, so the member's own is the likelier typo.
    ("1 2 3", members(last: "https://10.7.1.3:2397"), wrongPort, "port 2397 is a typo", "none"),
    (
      "1 2", ("vv" as Members).spec().replacing("1.2:2379", with: "1.2:2397"), wrongPort,
      "use client port 2397", "safe: 1 2:2397"
    ),
    (
      "1:2380 2:2380 3:2380",
      members.replacing(":2379", with: ":2380").replacing("1.3:2380", with: "1.3:2379"), wrongPort,
      "use client port 2379", "safe: 1:2380 2:2380 3"
    ),
    (
      "1 2:12379 3",
      members(last: "https://10.7.1.3:2397").replacing("1.2:2379", with: "1.2:12379"),
      wrongPort, "use client port 2397", "safe: 1 2:12379 3:2397"
    ),
    // A member may have its peers on another port, and share its host with a second member.
    (
      "1 2 3:7001", members(peer: "https://10.7.1.3:7001"), wrongPort, "use client port 2379",
      "safe: 1 2 3"
    ),
    ("1 2 3", members(peer: "https://10.7.1.3:2379"), "", "", "none"),
    ("1 2 2:12379", members(last: "https://10.7.1.2:12379"), "", "", "none"),
    // The node has a member, so only the port is wrong.
    ("localhost:2380", "etcd: stacked", wrongPort, "use client port 2379", "safe: localhost"),

    ("1 2 http:3", members, wrongScheme, "uses http, but e3 serves https", "safe: 1 2 3"),
    ("1 2 http:3", members, wrongScheme, "e3's client URL", "safe: 1 2 3"),
    ("http:1 http:2 3", members, wrongScheme, "uses http, but e1 serves https", "safe: 1 2 3"),
    (
      "1 2 3", members(last: "http://10.7.1.3:2379"), wrongScheme, "e3 serves http",
      "safe: 1 2 http:3"
    ),
    ("1 2 http:3", "etcd: external", wrongScheme, "only one scheme can work", "none"),
    ("http:1 http:2 http:3", "etcd: external", "", "", "none"),
    ("http:1 unix://etcd.sock:0", "etcd: external", "", "", "none"),
  ])
  func `an endpoint needs the member's port and scheme`(
    list: String, etcd: String, findings: String, text: String, fix: String
  ) throws {
    let checked = try Checked(lists: [list], etcd: etcd)
    checked.findings(in: .etcdEndpoints).expect(findings, text: text)
    #expect(try checked.listFix() == fix)
  }

  private static let named = "etcd: {topology: external, members: [db1, db2, db3]}"

  @Test(arguments: [
    // These names cannot be matched to addresses, so only their number counts.
    ("a.test b.test c.test", members, "", ""),
    (
      "a.test b.test", members, incomplete,
      "only 2 endpoints are listed for 3 etcd members, so the API server cannot fail over to the rest\nmissing 1 member"
    ),
    ("a.test", members, "", ""),
    ("a.test b.test c.test d.test", members, "", ""),

    // These members have names, so another one is a typo or an alias.
    ("db1 db2 db3", named, "", ""),
    ("db1 db2 bd3", named, incomplete, "if bd3 is a DNS alias"),
    ("db1 db2 archive", named, "warning[etcd-servers-incomplete]", "if archive is a DNS alias"),
    ("db1 bd2", named, incomplete, "cannot fail over to the rest"),
    ("db1 db2 db3 db9", named, "error[etcd-servers-unknown-endpoint]", "if db9 is a DNS alias"),
    (
      "db1 db2 db3 bd4", named.replacing("db3", with: "db3, {name: db4, learner: true}"),
      "error[etcd-servers-unknown-endpoint]", "replace bd4 with db4"
    ),

    // These are only counted, so only a surplus shows.
    ("1 2 3", "etcd: {topology: external, count: 3}", "", ""),
    ("1 2 3 3:12379", "etcd: {topology: external, count: 3}", "", ""),
    (
      "1 2", "etcd: {topology: external, count: 1}", "error[etcd-servers-unknown-endpoint]",
      "2 hosts for 1"
    ),
    (
      "1 2 3 4", "etcd: {topology: external, count: 3}", "error[etcd-servers-unknown-endpoint]",
      "4 hosts for 3"
    ),
  ])
  func `a host that may be a member is an error only if it cannot be an alias of a missing one`(
    list: String, etcd: String, findings: String, text: String
  )
    throws
  {
    try Checked(lists: [list], etcd: etcd).findings(in: .etcdEndpoints).expect(findings, text: text)
  }

  @Test(arguments: [
    ("db1 db2", named, "safe: db1 db2 db3", true),
    ("db1 db2 bd3", named, "unsafe: db1 db2 db3", false),
    ("a.test b.test", members, "none", false),
  ])
  func `a fix that replaces a possible alias is unsafe`(
    list: String, etcd: String, fix: String, onlyAdds: Bool
  )
    throws
  {
    let checked = try Checked(lists: [list], etcd: etcd)
    #expect(try checked.listFix() == fix)
    #expect(checked.findings(in: .etcdEndpoints).map(\.listsMembersInSpec) == [onlyAdds])
  }

  @Test(arguments: [
    ("etcd: stacked", ""), ("etcd: unknown", ""),
    ("etcd: external", "error[etcd-servers-localhost-no-member]"),
    // The list of members may lack the one on this node.
    ("etcd: {topology: stacked, members: [{node: m1}, {node: m2}]}\npartial: [members]", ""),
    ("etcd: {topology: external, members: [{node: m1}]}\npartial: [members]", ""),
    (
      "etcd: {topology: stacked, members: [{node: m1}, {node: m2}]}",
      "error[etcd-servers-localhost-no-member]"
    ),
  ])
  func `a loopback endpoint needs a member on its node`(etcd: String, findings: String) throws {
    try Checked(lists: ["localhost", "localhost", "localhost"], etcd: etcd).findings(
      in: .etcdEndpoints
    )
    .filter { $0.rule == "etcd-servers-localhost-no-member" }.prefix(1).map(\.self).expect(findings)
  }

  /// Checks the units of an API server and of its local member, which listens on one URL.
  private func check(listener: String, apiServer flags: String) throws -> Checked {
    let etcd = "--name=e1 --listen-client-urls=\(listener) --advertise-client-urls=\(listener)"
    return try Checked(files: [
      "m1/etcd.service": Unit.text("etcd", etcd),
      "m1/kube-apiserver.service": Unit.text("kube-apiserver", flags),
    ])
  }

  @Test(arguments: [
    ("http://127.0.0.1:2379", "", ""), ("http://0.0.0.0:2379", "", ""),
    ("http://10.7.1.1:2379", "error[etcd-servers-localhost-no-member]", "does not listen there"),
  ])
  func `the local member must listen on the loopback address`(
    listener: String, findings: String, text: String
  ) throws {
    let checked = try check(listener: listener, apiServer: "--etcd-servers=http://127.0.0.1:2379")
    checked.findings(in: .etcdEndpoints).filter { $0.rule.hasPrefix("etcd-servers") }.expect(
      findings, text: text)
  }

  /// Without the right TLS files, the other scheme would fail too.
  @Test(arguments: [
    ("https", "--etcd-cafile=/ca.crt", "change the scheme to https://", true),
    ("https", "", "use https://, and set --etcd-cafile", false),
    ("http", "", "change the scheme to http://", true),
    ("http", "--etcd-certfile=/a.crt --etcd-keyfile=/a.key", "configure e1 to serve https", false),
  ])
  func `a scheme is fixed only if the TLS flags fit it`(
    served: String, flags: String, text: String, hasFix: Bool
  ) throws {
    let used = served == "http" ? "https" : "http"
    let checked = try check(
      listener: "\(served)://10.7.1.1:2379",
      apiServer: "--etcd-servers=\(used)://10.7.1.1:2379 \(flags)")
    let found = checked.findings(in: .etcdEndpoints)
    found.expect(Self.wrongScheme, text: text)
    #expect(found.flatMap(\.fixes).isEmpty != hasFix)
  }

  @Test(arguments: [
    ("count: 3", true),
    ("members: [{address: 10.7.1.1}, {address: 10.7.1.2}, {address: 10.7.1.3}]", false),
  ])
  func `a fix says if it made up an address`(members: String, isMadeUp: Bool) throws {
    let found = try Checked(lists: ["1 2"], etcd: "etcd: {topology: external, \(members)}")
      .findings(in: .etcdEndpoints)
    #expect(
      found.map { $0.fixRisk == "the input has no address for a missing member" } == [isMadeUp])
  }

  /// Checks the unit of an API server, and a member list of three members.
  private func check(apiServer flags: String, beside: [String: String] = [:]) throws -> Checked {
    var files = beside
    files["members.txt"] = ("vvv" as Members).memberList
    files["e1/kube-apiserver.service"] = Unit.text("kube-apiserver", flags)
    return try Checked(files: files)
  }

  private static let allURLs = (1...3).map { "https://10.7.1.\($0):2379" }.joined(separator: ",")

  /// A member list shows the client URLs that a member had when it last started.
  @Test(arguments: [
    ("10.8.1.1:2379", ""), ("10.8.1.2:2379", "error[etcd-servers-unknown-endpoint]"),
  ])
  func `an endpoint that a member advertises is not unknown`(advertised: String, findings: String)
    throws
  {
    let member = Unit.text("etcd", "--name=e1 --advertise-client-urls=https://\(advertised)")
    try check(
      apiServer: "--etcd-servers=\(Self.allURLs),https://10.8.1.1:2379",
      beside: ["e1/etcd.service": member]
    ).findings(of: "etcd-servers-unknown-endpoint").expect(findings)
  }

  /// The member list lacks the member of this unit.
  @Test(arguments: [(2379, ""), (12379, "error[etcd-servers-unknown-endpoint]")])
  func `an endpoint that an unlisted member advertises is not unknown`(port: Int, findings: String)
    throws
  {
    let member = Unit.text("etcd", "--name=e4 --advertise-client-urls=https://10.8.1.1:\(port)")
    try check(
      apiServer: "--etcd-servers=\(Self.allURLs),https://10.8.1.1:2379",
      beside: ["e4/etcd.service": member]
    ).findings(of: "etcd-servers-unknown-endpoint").expect(findings)
  }

  /// The TLS files may be among the options that haplan cannot read.
  @Test(arguments: [
    ("", false), ("$OPTIONS", true), ("--etcd-cafile=/ca.crt --etcd-certfile=/a.crt", true),
  ])
  func `https needs a CA file`(flags: String, hasFix: Bool) throws {
    let list = Self.allURLs.replacing("https", with: "http")
    let found = try check(apiServer: "--etcd-servers=\(list) \(flags)").findings(in: .etcdEndpoints)
    found.expect(Self.wrongScheme)
    #expect(found.flatMap(\.fixes).isEmpty != hasFix)
  }

  @Test(arguments: [
    ("caFile: /ca.crt, certFile: /a.crt, keyFile: /a.key", "", wrongScheme), ("caFile: ''", "", ""),
    // kubeadm validates only its own fields.
    ("caFile: ''", "{name: etcd-cafile, value: /ca.crt}", ""),
    ("caFile: /ca.crt", "{name: etcd-servers, value: 'http://10.7.1.1:2379'}", ""),
  ])
  func `kubeadm rejects http endpoints with TLS files`(
    fields: String, argument: String, findings: String
  ) throws {
    let config = """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      etcd: {external: {endpoints: ['http://10.7.1.1:2379'], \(fields)}}
      apiServer: {extraArgs: [\(argument)]}

      """
    try Checked(files: ["kubeadm.yaml": config]).findings(of: "etcd-servers-scheme-mismatch")
      .expect(findings, text: findings.isEmpty ? "" : "kubeadm rejects the config")
  }

  /// The member has two client URLs, and the endpoint is https://10.7.1.3:2379.
  @Test(arguments: [
    ("http://10.7.1.3:2379,https://10.7.1.3:12379", wrongScheme),
    ("http://10.7.1.3:2379,https://10.8.1.3:2379", wrongScheme),
    ("http://10.7.1.3:2379,https://10.7.1.3:2379", ""),
  ])
  func `only the client URL with the same host and port gives the scheme`(
    urls: String, findings: String
  )
    throws
  {
    try Checked(files: [
      "members.txt": ("vvv" as Members).memberList.replacing("https://10.7.1.3:2379", with: urls),
      "kube-apiserver.service": Unit.text("kube-apiserver", "--etcd-servers=\(Self.allURLs)"),
    ]).findings(of: "etcd-servers-scheme-mismatch").expect(findings)
  }

  @Test(arguments: [
    ("https://10.8.1.3:7001", wrongPort, "port 7001 is etcd's peer port"),
    // Another rule reports a URL without a port.
    ("https://10.7.1.3", "", ""),
  ])
  func `a peer URL is not an endpoint, whatever its port`(
    url: String, findings: String, text: String
  ) throws {
    try Checked(lists: ["1 2 \(url)"], etcd: Self.members(peer: "https://10.8.1.3:7001"))
      .findings(of: "etcd-servers-peer-port").expect(findings, text: text)
  }

  @Test func `an unknown address is not called an alias`() throws {
    let found = try Checked(lists: ["1 2 3 9"], etcd: Self.members).findings(in: .etcdEndpoints)
    #expect(found.map(\.notes) == [[]])
  }

  /// Only m1 and m2 are seen to run etcd, and the same URL reaches a member on each of them.
  @Test(arguments: [
    ("127.0.0.1", "warning[etcd-servers-localhost-no-member]"), ("127.0.0.2", ""),
  ])
  func `a node without a member cannot use the others' loopback URL`(host: String, findings: String)
    throws
  {
    var files = Unit.etcdFiles(machines: ["m1", "m2"]).mapValues {
      $0.replacing(/listen-client-urls=\S+/, with: "listen-client-urls=https://0.0.0.0:2379")
        .replacing(/--initial-cluster=\S+/, with: "--discovery-srv=shop.test")
    }
    for (machine, host) in [("m1", "127.0.0.1"), ("m2", "127.0.0.1"), ("m3", host)] {
      files["\(machine)/kube-apiserver.service"] = Unit.text(
        "kube-apiserver", "--etcd-servers=https://\(host):2379")
    }
    try Checked(files: files).findings(of: "etcd-servers-localhost-no-member").expect(findings)
  }

  @Test func `a member that listens only on loopback is not a loopback fault`() throws {
    try Checked(files: [
      "m1/etcd.service": Unit.text(
        "etcd",
        "--name=e1 --listen-client-urls=http://127.0.0.1:2379 --advertise-client-urls=http://10.7.1.1:2379"
      ),
      "m1/kube-apiserver.service": Unit.text(
        "kube-apiserver", "--etcd-servers=http://10.7.1.1:2379"),
    ]).findings(of: "etcd-servers-localhost-no-member").expect("")
  }

  @Test func `a URL with a variable gets no fix for its port`() throws {
    let unit =
      Unit.text("kube-apiserver", "--etcd-servers=https://${FIRST_HOST}:2380")
      + "Environment=FIRST_HOST=10.7.1.1\n"
    let found = try Checked(files: ["kube-apiserver.service": unit])
      .findings(of: "etcd-servers-peer-port")
    found.expect(Self.wrongPort)
    #expect(found.flatMap(\.fixes).isEmpty)
  }

  @Test(arguments: [
    ("http://127.0.0.1:2379", true), ("https://127.0.0.1:2379", false),
    ("http://10.7.1.1:2379", false),
  ])
  func `an API server that reaches no member does not start`(listener: String, starts: Bool) throws
  {
    let cluster = try check(listener: listener, apiServer: "--etcd-servers=http://127.0.0.1:2379")
      .cluster
    #expect(cluster.invocations(of: .apiServer).map(cluster.starts) == [starts])
  }
}
