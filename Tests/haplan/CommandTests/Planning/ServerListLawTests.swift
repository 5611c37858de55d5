import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A plan depends on the facts of a server list, and not on how they are written.
@Suite(.slow) struct ServerListLawTests {
  struct Server {
    var name: String
    let address: String
    let rack: String
    let power: String
    let isActive: Bool

    var status: String { isActive ? "active" : "offline" }
    var mapping: String {
      "{name: \(name), ip: \(address), rack: \(rack), power: \(power), status: \(status)}"
    }
  }

  static func servers(seed: Int) -> [Server] {
    var random = SeededRandom(UInt64(seed))
    return (1...5 + random.below(4)).map {
      Server(
        name: "box\($0)", address: "10.2.0.\($0)", rack: "r\(random.below(4))",
        power: "p\(random.below(3))", isActive: $0 != 4)
    }
  }

  static func forms(_ servers: [Server]) -> [(file: String, text: String)] {
    func rows(_ row: (Server) -> String) -> String { servers.map { row($0) + "\n" }.joined() }
    let objects = servers.map {
      #"{"name": "\#($0.name)", "primary_ip": {"address": "\#($0.address)/24"}, "rack": {"name": "\#($0.rack)"}, "power": "\#($0.power)", "status": {"value": "\#($0.status)"}}"#
    }
    return [
      ("list.yaml", "servers:\n" + rows { "- \($0.mapping)" }),
      ("bare.yaml", rows { "- \($0.mapping)" }),
      ("api.json", #"{"results": [\#(objects.joined(separator: ","))]}"#),
      (
        "sheet.csv",
        "\u{FEFF}Hardware;;;;\r\nRACK;Host name;Notes;IP Address;Power feed;Status\r\n"
          + rows {
            "\($0.rack);\"\($0.name)\";\"a;b\";\($0.address);\($0.power);\($0.status.uppercased())\r"
          }
      ),
      (
        "hosts.ini",
        "[metal]\n"
          + rows {
            "\($0.name) ansible_host=\($0.address) rack=\($0.rack) power=\($0.power) status=\($0.status)"
          }
      ),
    ]
  }

  /// Returns the number of machines in the plan, and what it tolerates of each type.
  static func outcome(of form: (file: String, text: String)) throws -> [String: Int] {
    let directory = try TemporaryDirectory()
    try directory.write(form.file, form.text)
    let plan = try Haplan.run(["plan", form.file, "--vip", "10.2.0.99"], cwd: directory.url)
    #expect(plan.status == 0 && !plan.stdout.contains("10.2.0.4"), "\(form.text)\(plan.stderr)")
    let cluster = try Haplan.run(["table", "-", "-o", "json"], text: plan.stdout).clusters().first
    var outcome = [
      "machines": try #require(ServerPlanTests.tolerance(cluster, "machine")?["total"] as? Int)
    ]
    for type in ["machine", "rack", "power"] {
      outcome[type] = try #require(ServerPlanTests.tolerance(cluster, type)?["guaranteed"] as? Int)
    }
    return outcome
  }

  @Test(arguments: Array(0..<12).sampled.sliced)
  func `form, order and names change neither cost nor tolerance`(seed: Int) throws {
    let servers = Self.servers(seed: seed)
    let expected = try Self.outcome(of: Self.forms(servers)[0])
    for (index, prefix) in ["cp", "worker", "etcd-", "master", "lb"].enumerated() {
      var other = Array(servers[index...].reversed() + servers[..<index])
      for row in other.indices where row != seed { other[row].name = "\(prefix)\(row)" }
      let form = Self.forms(other)[(index + seed) % 5]
      #expect(try Self.outcome(of: form) == expected, "\(form.text)")
    }
  }

  @Test(arguments: Array(0..<8).sampled.sliced)
  func `the steps of --from arrive at the printed plan, and keep every flag`(seed: Int) throws {
    let servers = Self.servers(seed: seed)
    let flags = ["etcd-cafile: /pki/ca.crt", "audit-log-maxage: ", "quota-backend-bytes: "]
    let nodes = servers.prefix(1 + seed % 3).map {
      "{name: \($0.name), address: \($0.address), domains: {rack: \($0.rack), power: \($0.power)}}"
    }
    let directory = try TemporaryDirectory()
    try directory.write("list.yaml", "vip: 10.2.0.99\n" + Self.forms(servers.reversed())[0].text)
    try directory.write(
      "old.yaml",
      """
      apiVersion: haplan.dev/v1alpha1
      kind: Cluster
      metadata: {name: old}
      spec:
        controlPlane:
          endpoint: 10.2.0.1:6443
          nodes: [\(nodes.joined(separator: ", "))]
          apiServer: {flags: {\(flags[0]), \(flags[1])7}}
        etcd: {topology: stacked, flags: {\(flags[2])4294967296}}

      """)
    let plan = ["plan", "list.yaml", "--from", "old.yaml"]
    let spec = try Haplan.run(plan, cwd: directory.url)
    #expect(
      flags.allSatisfy { spec.stdout.contains($0) } && spec.stdout.contains("name: box"), "\(spec)")
    try directory.write("new.yaml", spec.stdout)
    let planned = try Haplan.run(plan + ["-o", "text"], cwd: directory.url).stdout
    let migration = try Haplan.run(
      ["migrate", "old.yaml", "new.yaml", "-o", "text"], cwd: directory.url)
    func steps(_ text: String) -> [Substring] { text.matches(of: /(?m)^ *\d+\. .*/).map(\.output) }
    #expect(!steps(planned).isEmpty && steps(planned) == steps(migration.stdout), "\(planned)")
    #expect(!planned.contains("audit-log-maxage") && !planned.contains("Left to you"), "\(planned)")
  }

  /// In each list, b shares a rack with a, or is not available.
  static let layouts: [(String, String)] = [
    (
      "hosts.ini",
      "[rack1]\na ansible_host=10.2.0.1\nb ansible_host=10.2.0.2\n[rack2]\nc ansible_host=10.2.0.3\n[rack3]\nd ansible_host=10.2.0.4\n"
    ),
    (
      "vms.yaml",
      "hypervisors:\n"
        + zip(1..., ["a", "b", "c", "d"]).map {
          "- {name: hv\($0), rack: r\(max($0, 2)), vms: [{name: \($1), ip: 10.2.0.\($0)}]}\n"
        }.joined()
    ),
    (
      "flags.yaml",
      zip([2, 1, 3, 4], ["b", "a", "c", "d"]).map {
        "- {name: \($1), ip: 10.2.0.\($0), cluster: {name: pve}, maintenance: \($0 == 2)}\n"
      }.joined()
    ),
    (
      "sheet.csv",
      "Server,BMC IP,Prod IP,Purpose\n"
        + zip([2, 1, 3, 4], ["b", "a", "c", "d"]).map {
          "\($1),10.9.0.\($0),10.2.0.\($0),\($0 == 2 ? "database" : "spare")\n"
        }.joined()
    ),
  ]

  @Test(arguments: layouts)
  func `groups, nesting and other columns decide the choice too`(file: String, text: String) throws
  {
    let directory = try TemporaryDirectory()
    try directory.write(file, text)
    let result = try Haplan.run(["plan", file], cwd: directory.url)
    #expect((1...4).filter { result.stdout.contains("10.2.0.\($0)") } == [1, 3, 4], "\(result)")
  }

  static let three =
    "- {name: a, ip: 10.2.0.1/24}\n- {name: b, ip: 10.2.0.2/24}\n- {name: c, ip: 10.2.0.3/24}\n"

  static let invalidLists: [(String, String, String)] = [
    (three, "10.2.0.255", "broadcast address"), (three, "127.0.0.1", "loopback address"),
    (three, "fd00::9", "the VIP is IPv6"), (three, "10.3.0.9", "ARP does not cross networks"),
    (three + "- {name: sw, ip: 10.2.0.9, role: switch}\n", "10.2.0.9", "the address of sw"),
    (three + "- {name: d, ip: 'fd00::4'}\n", "10.2.0.9", "the address of d is IPv6"),
    (three + "- {name: d, ip: 10.2.0.400}\n", "10.2.0.9", "not a valid IP address"),
    ("pod_cidr: 10.0.0.0/8\nservers:\n" + three, "10.2.0.9", "inside the pod network"),
  ]

  @Test(arguments: invalidLists)
  func `an invalid list is refused before anything is written`(
    list: String, vip: String, message: String
  ) throws {
    let directory = try TemporaryDirectory()
    let result = try Haplan.run(
      ["plan", "-", "--vip", vip, "--emit", "k3s,kube-vip", "--output-dir", directory.url.path],
      text: list)
    #expect(result.status == 2 && result.stderr.contains(message), "\(result.stderr)")
    #expect(try FileManager.default.contentsOfDirectory(atPath: directory.url.path).isEmpty)
  }

  @Test(arguments: ["--output-file cluster.yaml", "--emit k3s,kube-vip --output-dir . --overwrite"])
  func `an input is never overwritten`(options: String) throws {
    let directory = try TemporaryDirectory()
    try directory.write("cluster.yaml", Self.three)
    let result = try Haplan.shell(
      "\"$1\" plan cluster.yaml --vip 10.2.0.9 \(options) || cat cluster.yaml",
      ["sh", Haplan.binary.path], cwd: directory.url)
    #expect(result.stdout == Self.three && result.stderr.contains("is an input"))
  }
}
