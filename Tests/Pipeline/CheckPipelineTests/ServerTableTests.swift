import CheckPipeline
import ClusterModel
import FaultTolerance
import PipelineTestSupport
import Planning
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// The rows and cells of server lists, as `check` and `plan` read them.
@Suite struct ServerTableTests {
  static func read(_ text: String, as path: String = "list.csv") throws -> Reading {
    try TestRepository([(path, text)]).read([path])
  }

  static func findings(_ reading: Reading) -> [String] {
    Checking.report(of: reading, options: Options()).findings.filter { $0.severity > .note }.map {
      "\($0.severity.rawValue)[\($0.rule)]"
    }
  }

  static func plan(_ text: String) throws -> Plan {
    try MachineListLawTests.plan(("list.csv", text))
  }

  static func chosen(_ plan: Plan) -> [String] { (plan.cluster?.nodes.map(\.name) ?? []).sorted() }

  // MARK: Rows

  @Test(
    arguments: [
      "", ",,,", "Name,Role,Disk,Rack", "Total,,,3", "Total: 3,,,3", ",,12,3",
      "# spare,master,x,r9",
      "Second floor,,,", "db,MySQL master,x,r9", "ad,Domain controller,x,r9", "sw,switch,x,r9",
    ].sampled(every: 5))
  func `a line that is not a control-plane node changes nothing`(line: String) throws {
    let text = """
      Address,1 Quay Road
      Name,Role,Disk,Rack
      a,master,2.5" SSD,r1
      \(line)
      b,K8s master (second),"the ""big"", slow\none",r2
      c,CP,,r3

      """
    let cluster = try #require(try Self.read(text).clusters.first)
    #expect(cluster.nodes.map { $0.name + $0.domains[0].names[0] } == ["ar1", "br2", "cr3"])
    #expect(Self.chosen(try Self.plan(text)) == ["a", "b", "c"])
  }

  @Test(arguments: [
    ("b,pass,word,master,active", "this row has 5 cells"),
    ("b,master,active", "this row has 3 cells"),
    ("b,\"word,master,active", "this quote is never closed"),
    ("b,word,mastr,active", "unknown role"),
    (",word,master,active", "this server has neither"),
  ])
  func `an invalid row is a problem at its line`(row: String, message: String) throws {
    let head = "Name,Password,Role,Status\na,x,master,active\n"
    let text = head + row + "\nc,\"y\",master,active\n"
    let checked = try Self.read(text)
    let listed = ServerListReading(SourceFile(id: FileID(0), path: "list.csv", text: text))
    for problems in [
      Checking.problems(of: checked).problems.map(\.problem),
      ServerPlanRequest.request(for: try #require(listed)).problems,
    ] {
      let problem = try #require(problems.first)
      #expect(problem.message.hasPrefix(message) && !problem.message.contains("word"))
      #expect((0...row.count).contains(Int(problem.span?.start ?? 0) - head.count))
    }
    #expect(checked.clusters.isEmpty)
  }

  @Test func `a note does not disable a table, but replicas make its master a database`() throws {
    let noted = "NAME,ROLE,NOTES\na,master,a replica of b\nb,master,enclave\n"
    #expect(Self.findings(try Self.read(noted)) == ["error[etcd-two-members]"])
    #expect(try Self.read("name,role\na,master\nb,replica\n").clusters.isEmpty)
  }

  @Test func `masters beside another system's settings are not a control plane`() throws {
    let nodes = "nodes: {h1: {role: master}, h2: {role: master}}\n"
    #expect(try Self.read(nodes, as: "c.yaml").clusters.count == 1)
    #expect(try Self.read("queue: batch\n" + nodes, as: "c.yaml").clusters.isEmpty)
  }

  @Test(.slow) func `workers do not count toward the limit`() throws {
    let rows = (0..<1010).map { "s\($0),\($0 < 3 ? "" : "worker")\n" }.joined()
    #expect(Self.chosen(try Self.plan("name,role\n" + rows)) == ["s0", "s1", "s2"])
  }

  // MARK: Cells

  @Test(arguments: ["", "TBD", "N/A", "#N/A", "?", "unknown", "-"])
  func `an unknown cell is not a third failure domain`(cell: String) throws {
    let rows = ["r1", "r1", "r2", cell].enumerated().map { "\($1),s\($0),10.1.0.\($0 + 1)\n" }
    for heading in ["Rack", "Host"] {
      let plan = try Self.plan("\(heading),VM,IP\n" + rows.joined())
      #expect(Self.chosen(plan) == ["s0", "s1", "s2"])
      #expect(plan.notes.contains("Skipped: s3 (\(heading.lowercased()) unknown)."))
    }
  }

  @Test(arguments: [
    ("A+B", ["A", "B"]), ("A/B", ["A", "B"]), ("pdu9/pdu10", ["pdu9", "pdu10"]),
    ("pdu1/3", ["pdu1"]),
    ("pdu1/3 & pdu2/3", ["pdu1", "pdu2"]), ("N/A", []), ("750W", []), ("on", []),
  ])
  func `a power cell names its feeds`(cell: String, feeds: [String]) throws {
    let cluster = try #require(try Self.read("name,role,power\na,master,\(cell)\n").clusters.first)
    #expect(cluster.nodes[0].domains.flatMap(\.names) == feeds)
  }

  @Test func `a machine that is offline is down, and still a member`() throws {
    let rows = ["active", "In use", "offline"].enumerated().map { "m\($0),master+etcd,\($1)\n" }
    let reading = try Self.read("Name,Role,Device Status\n" + rows.joined())
    #expect(reading.clusters.first?.etcd.members.count == 3)
    #expect(Self.findings(reading) == ["error[component-down]"])
  }

  @Test func `a load balancer that is down does not count`() throws {
    let rows = "a,master,up\nb,master,up\nc,master,up\np,lb,up\nq,lb,down\n"
    #expect(
      Self.findings(try Self.read("name,role,state\n" + rows)) == ["error[lb-single-instance]"])
  }

  @Test func `check names the columns that may matter, and plan names every unused one`() throws {
    let rows = (1...3).map { "\($0),m\($0),master,sw1,S\($0),new,b\n" }.joined()
    let text = "No,Name,Role,Switch,Serial,Notes,Bay\n" + rows
    let keys = try #require(try Self.read(text).clusters.first).stated.unreadKeys
    #expect(keys.map(\.name.value) == ["Switch", "Bay"] && keys[0].concern != nil)
    let hint = "To give the servers' addresses, add a column or key named IP."
    #expect(try Self.plan(text).notes.contains("Not read: Switch, Bay, No, Serial, Notes. \(hint)"))
  }

  @Test func `a server below kubeadm's minimum is the last choice, and is named`() throws {
    let text = "Name,Cores,Memory\ntiny,4,1024\nb,4,16 GB\nc,2,2\n"
    #expect(Self.chosen(try Self.plan(text + "d,8,32\n")) == ["b", "c", "d"])
    #expect(try Self.plan(text).notes.contains { $0.hasPrefix("Server tiny has only 1024 MB") })
  }

  // MARK: Other files

  @Test func `a listed load balancer is not counted beside its config`() throws {
    let table = "Name,Role\nm1,master\nm2,master\nm3,master\nfront,HAProxy\n"
    #expect(Self.findings(try Self.read(table)) == ["error[lb-single-instance]"])
    let config =
      "listen api\n  bind *:6443\n  mode tcp\n"
      + (1...3).map { "  server m\($0) m\($0):6443\n" }.joined()
    let both = try TestRepository([("list.txt", table), ("haproxy.cfg", config)]).read()
    #expect(both.clusters.map(\.balancers.count) == [1])
  }

  @Test func `a scan names a spreadsheet only if it has control-plane roles`() throws {
    let files = [("a.csv", "name,role\nm1,master\n"), ("b.csv", "name,role\nann,admin\n")]
    let repository = try TestRepository(files)
    let reading = repository.read()
    #expect(reading.clusters.isEmpty && repository.outcomes(of: reading).keys.sorted() == ["a.csv"])
  }

  @Test func `one variable for all hosts is used if it is a rack, and named if it is a zone`()
    throws
  {
    let text =
      "[kube_control_plane]\na\nb\nc\n[all:vars]\nzone=corp.example\nrack=r1\noffline=true\n"
    let cluster = try #require(try Self.read(text, as: "hosts.ini").clusters.first)
    #expect(cluster.levels == ["rack"] && cluster.stated.outages == nil)
    #expect(cluster.stated.unreadKeys.map(\.name.value) == ["zone"])
  }

  static let nodes = "masters: [{name: a, rack: r1}, {name: b, rack: r2}, {name: c, rack: r3}]\n"

  @Test(arguments: [
    "datacenters: {east: {racks: [r1, r2]}, west: {racks: [r3]}}",
    "racks: [{name: r1, dc: east}, {name: r2, dc: east}, {name: r3, dc: west}, {name: r4, dc: west}]",
  ])
  func `a description may say which datacenter a rack is in`(line: String) throws {
    let more = "\netcd: stacked\nticket: OPS-7\nvlan: 12\nbackup: {every: 1h}\n"
    let balancers = "lb: {type: f5, count: 2, keepalived: true, vip: 10.0.0.9}\n"
    let cluster = try #require(
      try Self.read(Self.nodes + line + more + balancers, as: "c.yaml").clusters.first)
    #expect(
      cluster.nodes.map { $0.domains.first { $0.level == "datacenter" }?.names } == [
        ["east"], ["east"], ["west"],
      ])
    #expect(cluster.stated.unreadKeys.isEmpty)
  }

  @Test(arguments: [
    "etcd_servers: https://e1:2379", "etcd_endpoints: 'https://e1:2379,https://e2:2379'",
  ])
  func `etcd endpoints under a node are its flag`(field: String) throws {
    let nodes = (1...3).map { "- name: m\($0)\n  \(field)\n" }.joined()
    let reading = try Self.read("etcd: {members: [e1, e2, e3]}\nmasters:\n" + nodes, as: "c.yaml")
    #expect(Self.findings(reading).contains { $0.hasSuffix("[etcd-servers-incomplete]") })
    #expect(reading.clusters.first?.controlPlaneNodes.compactMap(\.address).isEmpty == true)
  }

  // MARK: Search

  @Test(arguments: [["2 racks", "1 power"], ["1 power", "2 racks"]])
  func `a second goal does not hide the plan that meets both`(goals: [String]) throws {
    let rows = (0..<21).map { "s\($0),r\($0 / 3),p\($0 % 3)\n" }.joined()
    let file = SourceFile(id: FileID(0), path: "list.csv", text: "name,rack,power\n" + rows)
    var wanted = ClusterPlanRequest.Goals()
    wanted.survive = try goals.map(PlanFlag.survive)
    var request = ServerPlanRequest.request(
      for: try #require(ServerListReading(file)), goals: wanted
    ).request
    request.complete(for: [])
    let plan = Plan(request, steps: 200_000)
    #expect(plan.isProven && plan.isFeasible && Self.chosen(plan).count == 5)
  }
}
