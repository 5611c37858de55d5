import ClusterModel
import Rules
import Testing

/// etcd exits if it cannot bind a listen URL, and rejects a member whose peer URL is in use. The other
/// members reach a member only at a routable address and on its peer port.
@Suite struct PeerURLTests {
  private static let duplicateRule = "etcd-duplicate-peer-url"
  private static let duplicate = "error[\(duplicateRule)]"

  private static func listening(peers: String, clients: String? = nil) -> String {
    "listen-peer-urls=https://\(peers)"
      + (clients.map { " listen-client-urls=https://\($0)" } ?? "")
  }

  private static func everywhere(_ flags: String) -> [Int: String] {
    [1: flags, 2: flags, 3: flags]
  }

  @Test(arguments: [
    (
      [3: listening(peers: "10.7.1.1:2380")],
      "e3 will not start: its listen address 10.7.1.1 belongs to e1"
    ),
    (
      [1: listening(peers: "10.7.1.3:2380")],
      "e1 will not start: its listen address 10.7.1.3 belongs to e3"
    ),
    // A member is reported once, however many of its listen URLs are wrong.
    ([3: listening(peers: "10.7.1.1:2380", clients: "10.7.1.1:2379")], "e3 will not start"),
    (
      [3: listening(peers: "10.7.1.3:2380", clients: "10.7.1.3:2380")],
      "port 2380 for both clients and peers"
    ),
    // Every machine has these addresses, and a host name may resolve differently on each.
    (everywhere(listening(peers: "0.0.0.0:2380")), ""),
    (everywhere(listening(peers: "127.0.0.1:2380")), ""),
    (everywhere(listening(peers: "self.test:2380")), ""),
    (
      [
        1: listening(peers: "0.0.0.0:2381", clients: "0.0.0.0:2380"),
        2: listening(peers: "0.0.0.0:2380"),
      ], ""
    ),
  ])
  func `a member can listen only on its own address, with a port for each purpose`(
    changes: [Int: String], text: String
  ) throws {
    try Checked(files: Unit.etcdFiles(changing: changes)).findings(of: Self.duplicateRule)
      .expect(text.isEmpty ? "" : Self.duplicate, text: text)
  }

  @Test func `a shared port is reported at the client URL`() throws {
    let flags = "listen-client-urls=http://10.7.1.3:2380"
    let checked = try Checked(files: Unit.etcdFiles(changing: [3: flags]))
    #expect(
      checked.findings(of: Self.duplicateRule).map(checked.source) == ["http://10.7.1.3:2380"])
  }

  /// Both machines listen on 10.7.1.1.
  @Test(arguments: [
    ("--name=a", "--name=m2", "belongs to m2"), ("--name=m1", "--name=b", "belongs to m1"),
    ("--name=m1", "--name=b --advertise-client-urls=https://10.7.1.1:2379", "belongs to m2"),
  ])
  func `an address belongs to the member that uses it most, or else is named after its machine`(
    first: String, second: String, text: String
  ) throws {
    let listener = "--listen-peer-urls=https://10.7.1.1:2380"
    try Checked(files: [
      "m1/etcd.service": Unit.text("etcd", "\(first) \(listener)"),
      "m2/etcd.service": Unit.text("etcd", "\(second) \(listener)"),
    ]).findings(of: Self.duplicateRule).expect(Self.duplicate, text: text)
  }

  @Test func `a member that is seen to be healthy has bound its listen URLs`() throws {
    var files = Unit.etcdFiles(changing: [3: Self.listening(peers: "10.7.1.1:2380")])
    files["health.txt"] = (1...3).map {
      "https://10.7.1.\($0):2379 is healthy: successfully committed proposal: took = 2ms\n"
    }.joined()
    try Checked(files: files).findings(of: Self.duplicateRule).expect("")
  }

  @Test func `flags that all members share are not a conflict`() throws {
    let flags =
      "name: e1, listen-peer-urls: 'https://10.7.1.1:2380', listen-client-urls: 'https://10.7.1.1:2380'"
    try Checked("controlPlane: {count: 3}", "etcd: {topology: stacked, flags: {\(flags)}}")
      .findings(of: Self.duplicateRule).expect("")
  }

  private static func copy(of number: Int) -> String { "name=e\(number) \(Unit.peerURL(number))" }

  private static func copied(host: String) -> [Int: String] {
    everywhere("name=e1 initial-advertise-peer-urls=https://\(host):2380")
  }

  @Test(arguments: [
    ([3: copy(of: 1)], "e3 uses the same member name and peer URL as e1"),
    ([1: copy(of: 3)], "e1 uses the same member name and peer URL as e3"),
    ([2: copy(of: 1), 3: copy(of: 1)], "e2, e3 use the same member name and peer URL as e1"),
    ([3: "\(copy(of: 1)) \(listening(peers: "10.7.1.1:2380"))"], "e3 uses the same member name"),
    // These URLs lead to each member's own machine, or may do so.
    (copied(host: "127.0.0.1"), ""), (copied(host: "self.test"), ""),
    // A member without peers joins no cluster.
    (everywhere("\(copy(of: 1)) \(Unit.list(1))"), ""),
  ])
  func `only one machine can join with a name and a peer URL`(changes: [Int: String], text: String)
    throws
  {
    try Checked(files: Unit.etcdFiles(changing: changes)).findings(of: Self.duplicateRule)
      .expect(text.isEmpty ? "" : Self.duplicate, text: text)
  }

  @Test(arguments: [
    (
      ["10.7.1.1", "10.7.1.2", "10.7.1.3"],
      "10.7.1.1 uses the same member name and peer URL as 10.7.1.3"
    ),
    (["m1", "m2", "m3"], "m1 uses the same member name and peer URL as m3"),
  ])
  func `the machine that has the address is the original`(machines: [String], text: String) throws {
    var files = Unit.etcdFiles(changing: [1: Self.copy(of: 3)], machines: machines)
    let nodes = zip(1..., machines).map { "{name: \($1), address: 10.7.1.\($0)}" }
    files["shop.yaml"] = "name: shop\ncontrolPlane: {nodes: [\(nodes.joined(separator: ", "))]}\n"
    #expect(try Checked(files: files).findings(of: Self.duplicateRule).text.contains(text))
  }

  @Test(arguments: [
    ("https://10.7.1.1:2380", duplicate), ("https://10.7.1.1:2381", ""),
    ("https://10.7.1.2:2380", ""),
  ])
  func `two listed members cannot have one peer URL`(url: String, findings: String) throws {
    let members = "[{name: e1, peerURL: 'https://10.7.1.1:2380'}, {name: e2, peerURL: '\(url)'}]"
    try Checked("etcd: {topology: external, members: \(members)}").findings(of: Self.duplicateRule)
      .expect(findings)
  }

  /// The member serves clients on port 2379, and peers on `peerPort`.
  @Test(arguments: [
    (2380, "10.7.1.1:2379", "10.7.1.2:2380", "the peer URL uses client port 2379"),
    (2380, "10.7.1.1:2380", "10.7.1.2:2379", "--initial-cluster uses client port 2379"),
    (2380, "127.0.0.1:2380", "10.7.1.2:2380", "uses the local address 127.0.0.1"),
    (2380, "0.0.0.0:2380", "10.7.1.2:2380", "uses the local address 0.0.0.0"),
    // Another port may be forwarded, and one port can serve clients and peers on different addresses.
    (2380, "10.7.1.1:12380", "10.7.1.2:12380", ""), (2379, "10.7.1.1:2379", "10.7.1.2:2379", ""),
    // All members of a test cluster may run on one machine.
    (2380, "127.0.0.1:2380", "127.0.0.2:2380", ""), (2380, "127.0.0.1:2380", "127.0.0.2:2379", ""),
  ])
  func `a peer URL needs a routable address and no client port`(
    peerPort: Int, own: String, other: String, text: String
  ) throws {
    let flags = [
      "--name=e1", "--listen-client-urls=https://10.8.1.1:2379",
      "--listen-peer-urls=https://10.7.1.1:\(peerPort)",
      "--initial-advertise-peer-urls=https://\(own)",
      "--initial-cluster=e1=https://\(own),e2=https://\(other)",
    ]
    try Checked(files: ["etcd.service": Unit.text("etcd", flags.joined(separator: " "))])
      .findings(of: "etcd-peer-url-client-port")
      .expect(text.isEmpty ? "" : "error[etcd-peer-url-client-port]", text: text)
  }

  @Test func `without addresses, the machine that has the member's name is the original`() throws {
    let files = Unit.etcdFiles(
      changing: [1: Self.copy(of: 2), 3: Self.copy(of: 2)].mapValues {
        "\($0) \(Self.listening(peers: "0.0.0.0:2380", clients: "0.0.0.0:2379")) advertise-client-urls=https://10.7.1.2:2379"
      })
    try Checked(files: files).findings(of: Self.duplicateRule)
      .expect(Self.duplicate, text: "e1, e3 use the same member name and peer URL as e2")
  }

  /// A member may repeat its own URL.
  @Test(arguments: [("e1", ""), ("e2", duplicate)])
  func `two entries of --initial-cluster cannot have one peer URL`(name: String, findings: String)
    throws
  {
    let list = "\(Unit.list(1, 3)),\(name)=https://10.7.1.1:2380"
    try Checked(files: [
      "e1/etcd.service": Unit.text("etcd", "--name=e1 --\(list)"),
      "e3/etcd.service": Unit.text("etcd", "--name=e3 --\(list)"),
    ]).findings(of: Self.duplicateRule).expect(findings)
  }

  @Test func `a list with client ports is reported at the first of them`() throws {
    let list = Unit.list(1, 2, 3).replacing(/1\.([23]):2380/) { "1.\($0.1):2379" }
    let checked = try Checked(files: Unit.etcdFiles(changing: [1: list], machines: ["e1"]))
    #expect(
      checked.findings(of: "etcd-peer-url-client-port").map(checked.source) == [
        "https://10.7.1.2:2379"
      ])
  }

  @Test func `a member with one port for clients and peers does not start`() throws {
    let files = Unit.etcdFiles(changing: [3: "listen-client-urls=https://10.7.1.3:2380"])
    let cluster = try Checked(files: files).cluster
    #expect(cluster.invocations(of: .etcd).map(cluster.starts) == [true, true, false])
  }
}
