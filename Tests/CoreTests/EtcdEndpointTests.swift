import ClusterModel
import Rules
import Testing

/// An endpoint reaches a member only with its host, its client port and its scheme. A host name that
/// matches no machine may still be a DNS alias, and a single one may be a load balancer.
@Suite struct EtcdEndpointTests {
  private static let members = ("vvv" as Members).spec()
  private static let wrongPort = "error[etcd-servers-peer-port]"
  private static let wrongScheme = "error[etcd-servers-scheme-mismatch]"
  private static let incomplete = "warning[etcd-servers-incomplete]"

  /// Returns three members, of which the last has another client URL.
  private static func members(last url: String) -> String {
    members.replacing("https://10.7.1.3:2379", with: url)
  }

  @Test(arguments: [
    ("1 2 3:2380", members, wrongPort, "is etcd's peer port", "safe: 1 2 3"),
    ("1 2 3:2397", members, wrongPort, "2397 is not the client port", "safe: 1 2 3"),
    ("1 2 3:12379", members(last: "https://10.7.1.3:12379"), "", "", "none"),
    ("1 2 3:2380", members(last: "https://10.7.1.3:2380"), "", "", "none"),
    (
      "1 2 3:2380", members(last: "https://10.7.1.3:12379"), wrongPort, "use client port 12379",
      "safe: 1 2 3:12379"
    ),
    // The other members use the listed port, so the member's own is the likelier typo.
    ("1 2 3", members(last: "https://10.7.1.3:2397"), wrongPort, "port 2397 is a typo", "none"),

    ("1 2 http:3", members, wrongScheme, "uses http, but e3 serves https", "safe: 1 2 3"),
    ("http:1 http:2 3", members, wrongScheme, "uses http, but e1 serves https", "safe: 1 2 3"),
    (
      "1 2 3", members(last: "http://10.7.1.3:2379"), wrongScheme, "e3 serves http",
      "safe: 1 2 http:3"
    ),
    ("1 2 http:3", "etcd: external", wrongScheme, "only one scheme can work", "none"),
    ("http:1 http:2 http:3", "etcd: external", "", "", "none"),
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
    ("a.test b.test", members, incomplete, "only 2 endpoints are listed for 3 etcd members"),
    ("a.test", members, "", ""),

    // These members have names, so another one is a typo or an alias.
    ("db1 db2 db3", named, "", ""),
    ("db1 db2 bd3", named, incomplete, "if bd3 is a DNS alias"),
    ("db1 bd2", named, incomplete, "cannot fail over to the rest"),
    ("db1 db2 db3 db9", named, "warning[etcd-servers-unknown-endpoint]", "if db9 is a DNS alias"),

    // These are only counted, so only a surplus shows.
    ("1 2 3", "etcd: {topology: external, count: 3}", "", ""),
    (
      "1 2 3 4", "etcd: {topology: external, count: 3}", "warning[etcd-servers-unknown-endpoint]",
      "4 hosts for 3"
    ),
  ])
  func `a host that may be a member is never an error`(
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
    let etcd = "etcd --name=e1 --listen-client-urls=\(listener) --advertise-client-urls=\(listener)"
    return try Checked(files: [
      "m1/etcd.service": "[Service]\nExecStart=/usr/bin/\(etcd)\n",
      "m1/kube-apiserver.service": "[Service]\nExecStart=/usr/bin/kube-apiserver \(flags)\n",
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
}
