import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The output of the main job, from a faulty file to a clean one.
@Suite struct ScreenTests {
  private static let faulty = """
    name: prod
    controlPlane:
      count: 3
      apiServer:
        flags: {etcd-servers: "https://10.0.0.21:2379"}
    etcd:
      topology: external
      members:
        - {name: e1, address: 10.0.0.21}
        - {name: e2, address: 10.0.0.22}
        - {name: e3, address: 10.0.0.23}
        - {name: e4, address: 10.0.0.24}
    loadBalancers: {count: 2, vip: 10.0.0.10}

    """

  private func run(_ arguments: [String], on text: String, path: String = "cluster.yaml") throws
    -> String
  {
    let directory = try TemporaryDirectory()
    try directory.write(path, text)
    let result = try Haplan.run(arguments + [path], env: ["COLUMNS": "80"], cwd: directory.url)
    return result.stderr + result.stdout
  }

  @Test func `each finding has its own part of the fix, which omits the member that is removed`()
    throws
  {
    let lines = try run(["check"], on: Self.faulty).split(separator: "\n")
    #expect(
      lines.filter { $0.hasPrefix("fix: ") } == [
        "fix: add e2 and e3 to --etcd-servers",
        "fix: remove e4; or add one, so that 5 members tolerate 2 failures",
      ])
    #expect(lines.contains("    After the fix  survives the loss of any 1 machine"))
    #expect(
      lines.suffix(5) == [
        "To fix both findings, run:", "  haplan improve --write cluster.yaml",
        "To accept the risk instead, run:",
        "  haplan check --add-ignore --reason 'YOUR REASON' cluster.yaml",
        "failed: 2 errors in 1 file",
      ])
  }

  @Test func `findings that have one fix share a block, and the required zone is marked`() throws {
    let spec = """
      controlPlane: {nodes: [{name: m1, zone: a}, {name: m2, zone: a}, {name: m3, zone: b}, {name: m4, zone: c}]}
      etcd: stacked
      requirements: {survive: [1 zone]}

      """
    let text = try run(["check"], on: spec)
    #expect(text.hasPrefix("error[requirement-unmet]") && text.ranges(of: "\nfix: ").count == 1)
    #expect(text.contains("error[etcd-even-member-count]") && text.contains("(required)"))
  }

  @Test func `an endpoint on one node comes with its command, and makes its etcd member essential`()
    throws
  {
    let spec = """
      controlPlane:
        endpoint: 10.0.0.1:6443
        nodes: [{name: m1, address: 10.0.0.1}, {name: m2, address: 10.0.0.2}, {name: m3, address: 10.0.0.3}]
      etcd: stacked

      """
    #expect(try run(["check"], on: spec).contains("\n  haplan improve --write cluster.yaml\n"))
    // Clients reach only m1, whose API server uses only its own member.
    #expect(
      try run(["table"], on: spec).contains("| etcd (stacked) | 3 | 2 | **0**: clients connect"))
    #expect(try run(["improve"], on: spec).ranges(of: "with your VIP").count == 1)
  }

  @Test func `a process that is the only single point of failure is named and marked`() throws {
    let directory = try TemporaryDirectory()
    for (name, priority) in [("lb1", 150), ("lb2", 100)] {
      try directory.write(
        "\(name)/keepalived.conf",
        """
        vrrp_script alive {
          script "/usr/bin/killall -0 haproxy"
          weight 2
        }
        vrrp_instance api {
          interface eth0
          virtual_router_id 5
          priority \(priority)
          virtual_ipaddress {
            10.0.0.4
          }
          track_script {
            alive
          }
        }

        """)
      let servers = (1...3).map { "  server m\($0) 10.0.0.\($0):6443 check\n" }.joined()
      try directory.write("\(name)/haproxy.cfg", "listen api\n  bind *:6443\n" + servers)
    }
    let nodes = (1...3).map { "{name: m\($0), address: 10.0.0.\($0)}" }.joined(separator: ", ")
    try directory.write(
      "c.yaml",
      "controlPlane: {nodes: [\(nodes)]}\netcd: stacked\nloadBalancers: {count: 2, vip: 10.0.0.4}\nsources: [lb1, lb2]\n"
    )
    func output(_ command: String) throws -> String {
      try Haplan.run([command, "c.yaml"], cwd: directory.url).stdout
    }

    #expect(
      try output("check").contains(
        "x c: survives the loss of any 1 machine, but not a crash of the load balancer on lb-1"))
    #expect(try output("diagram").contains(/class balancer\d fatal/))
    #expect(try !output("table").contains("also pass"))
  }

  @Test func `the help for k3s names its own setting`() throws {
    let members = (1...3).map {
      "\($0)a2b3c4d5e6f7a81, started, e\($0), https://10.0.0.2\($0):2380, https://10.0.0.2\($0):2379, false\n"
    }
    let directory = try TemporaryDirectory()
    try directory.write("members.txt", members.joined())
    try directory.write("s1/config.yaml", "datastore-endpoint: https://10.0.0.21:2379\ntoken: x\n")
    let text = try Haplan.run(["check", "."], cwd: directory.url).stdout
    #expect(text.contains("help: add e2 and e3 to `datastore-endpoint`"))
  }

  @Test func `a management address is the machine's address`() throws {
    let rows = (1...3).map { "n\($0),control plane + etcd,10.1.0.\($0)\n" }.joined()
    let spec = try run(["convert"], on: "Name,Role,Mgmt IP\n" + rows, path: "servers.csv")
    #expect(spec.contains("address: 10.1.0.3"))
  }

  @Test func `what-if only names the clusters that a failure does not affect`() throws {
    let directory = try TemporaryDirectory()
    for (name, zone) in [("oak", "x"), ("elm", "p")] {
      let spec = "name: \(name)\ncontrolPlane: {zones: {\(zone): 1, q: 1, r: 1}}\netcd: stacked\n"
      try directory.write("\(name).yaml", spec)
    }
    let text = try Haplan.run(["what-if", "--fail", "x", "."], cwd: directory.url).stdout
    #expect(text.hasPrefix("oak without zone x") && text.hasSuffix("Not affected: elm.\n"))
  }

  @Test func `improve shortens the lease to meet a takeover requirement`() throws {
    let spec = """
      controlPlane: {count: 3, scheduler: {flags: {leader-elect-lease-duration: 137s}}}
      etcd: stacked
      requirements: {controllerTakeover: 45s}

      """
    let text = try run(["improve"], on: spec)
    #expect(text.contains("--leader-elect-lease-duration=28s") && text.contains("improve --write"))
    #expect(!text.contains("no safe") && !text.contains("No change found"))
  }

  @Test(arguments: [
    ("{zones: {us-east-2a: 1, us-east-2b: 1, us-east-2c: 1}}", "kind: cloud"),
    ("{zones: {dc-1: 1, dc-2: 1, dc-3: 1}}", "vip: IP"),
    ("{count: 3, endpoint: api.example.org:6443}", "kind: dns"),
  ])
  func `the suggested load balancer fits the input`(controlPlane: String, hint: String) throws {
    let text = try run(["check"], on: "controlPlane: \(controlPlane)\netcd: stacked\n")
    #expect(text.replacing(/\s+/, with: " ").contains(hint), "\(text)")
  }

  @Test func `table --update adds the first table to a page, and keeps a byte order mark`() throws {
    let directory = try TemporaryDirectory()
    func update(count: Int) throws -> Data {
      try directory.write("cluster.yaml", "controlPlane: {count: \(count)}\netcd: stacked\n")
      #expect(
        try Haplan.run(["table", "--update", "page.md", "cluster.yaml"], cwd: directory.url).status
          == 0)
      return try Data(contentsOf: directory.file("page.md"))
    }

    for start in ["\u{FEFF}", "# Design\n"] {
      try directory.write("page.md", Data(start.utf8))
      #expect(try update(count: 3).starts(with: start.utf8))
      let page = try update(count: 5)
      let text = String(decoding: page, as: UTF8.self)
      #expect(page.starts(with: start.utf8) && text.ranges(of: "<!-- haplan table").count == 1)
      #expect(text.contains("any 2 machines"))
    }
    let spec = ["table", "--update", "cluster.yaml", "cluster.yaml"]
    #expect(try Haplan.run(spec, cwd: directory.url).status == 2)
    #expect(try !directory.read("cluster.yaml").contains("haplan table"))
  }

  @Test func `a spec can list a directory under sources`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "cluster.yaml", "controlPlane: {count: 3}\netcd: stacked\nsources: [edge1/]\n")
    try directory.write("edge1/notes.txt", "Rebooted in May.\n")
    try directory.write(
      "edge1/haproxy.cfg",
      "listen api\n  mode tcp\n  bind *:6443\n  server a 10.0.0.1:6443\n  server b 10.0.0.2:6443\n")
    let result = try Haplan.run(["check", "cluster.yaml"], cwd: directory.url)
    #expect(
      result.stdout.contains("edge1 routes to only 2 of 3") && result.status == 1,
      "\(result.stdout)")
  }

  @Test func `a runbook for static etcd pods does not manage a systemd unit`() throws {
    let rows = ["etcd", "kube-apiserver"].flatMap { pod in
      (1...3).map {
        "\(pod)-n\($0)  \(pod == "etcd" && $0 == 3 ? "0/1  Error" : "1/1  Running")  10.0.0.\($0)  n\($0)\n"
      }
    }
    let nodes = (1...3).map { "n\($0)  Ready  control-plane  9d  v1.33.1\n" }
    let dump =
      "NAME  STATUS  ROLES  AGE  VERSION\n\(nodes.joined())\nNAME  READY  STATUS  IP  NODE\n\(rows.joined())"
    let text = try run(["migrate", "--dead", "n3"], on: dump, path: "dump.txt")
    #expect(
      text.contains("These steps use kubeadm, based on the static etcd pods"), "\(text.prefix(600))"
    )
    #expect(!text.contains("etcd.service"))
  }

  @Test func `improve --write lists the changes by line, and then the verdict`() throws {
    #expect(
      try run(["improve", "--write"], on: Self.faulty) == """
        Changed cluster.yaml:
           5  added e2 and e3 to --etcd-servers
          12  removed the etcd member e4

        prod now survives the loss of any 1 machine.

        Left for you:
          cluster.yaml  if the cluster is running, remove e4 from etcd first;
            `haplan migrate OLD NEW` prints the steps

        """)
  }

  @Test func `a placeholder is the last thing that improve --write prints`() throws {
    let text = "name: a\ncontrolPlane:\n  zones: {a: 2, b: 1}\netcd: stacked\n"
    let output = try run(["improve", "--write"], on: text)
    #expect(
      output.contains(
        /now survive.*\n(.*\n)?\nLeft for you:\n  cluster.yaml:3  replace `c` with a real zone\n$/),
      "\(output)")
  }

  @Test func `each cluster in a file lists its own placeholder, with the number of uses`() throws {
    let text = [("one", "a: 2, b: 1"), ("two", "a: 2, b: 1"), ("three", "p: 2, q: 1")]
      .map { "name: \($0)\ncontrolPlane:\n  zones: {\($1)}\netcd: stacked\n" }
      .joined(separator: "---\n")
    let output = try run(["improve", "--write"], on: text)
    #expect(
      output.hasSuffix(
        """
        Left for you:
          cluster.yaml:3  replace `c` with a real zone (2 places)
          cluster.yaml:8  replace `c` with a real zone (2 places)
          cluster.yaml:13  replace `r` with a real zone

        """), "\(output)")
  }

  @Test func `the command keeps the options of check, and is never wrapped`() throws {
    let path = "clusters/production/europe-west/payments/cluster.yaml"
    let text = "masters: 3\netcd: stacked\nscheduler: {leader-elect: false}\n"
    let output = try run(
      ["check", "--isolated", "--select", "leader-election"], on: text, path: path)
    #expect(output.contains("\n  haplan check --fix --select leader-election --isolated \(path)\n"))
  }

  @Test func `an unmet requirement is in the headline, without invented names`() throws {
    let output = try run(["check"], on: "name: b\nmasters: 3\netcd: stacked\nfaultTolerance: 2\n")
    #expect(
      output.split(whereSeparator: \.isWhitespace).joined(separator: " ").contains(
        "any 1 machine, but the cluster does not meet the requirement to survive 2 "))
    #expect(!output.contains("master-"), "\(output)")
  }

  @Test(arguments: [("120", true), ("80", false)])
  func `an addition to a list is previewed only if the whole line fits`(columns: String, fits: Bool)
    throws
  {
    let text = """
      masters: 3
      etcd: {topology: external, members: [10.1.1.1, 10.1.1.2, 10.1.1.3]}
      apiServer: {etcd-servers: "https://10.1.1.1:2379,https://10.1.1.2:2379"}

      """
    let files = try TemporaryDirectory(files: ["c.yaml": text])
    let output = try Haplan.run(["check", "c.yaml"], env: ["COLUMNS": columns], cwd: files.url)
      .stdout
    let preview = fits ? "  - apiServer: " : "\n"
    #expect(output.contains("\nfix: add 10.1.1.3 to --etcd-servers\n" + preview), "\(output)")
  }

  @Test func `only -v lists the unread keys that cannot matter`() throws {
    let text = "masters: 3\netcd: stacked\ncostCenter: 7\nlb: {count: 2, vip: 10.0.0.9, ha: yes}\n"
    #expect(try !run(["check"], on: text).contains("costCenter"))
    #expect(try run(["check", "-v"], on: text).contains("costCenter"))
  }

  @Test(
    .slow,
    arguments: [
      ("host=db.example.com user=k3s password=hunter2x", "a database at db.example.com"),
      ("postgres://k3s:hunter2x@db.example.com:5432/k3s", "postgres at db.example.com"),
      ("mysql://k3s:hunter2x@tcp(db:3306)/k3s", "mysql at db"),
      ("postgres://db/k3s?password=a@hunter2x", "postgres"),
      ("Server=db;Pwd=hunter2x", "a database at db"),
    ])
  func `only the kind and the host of a datastore are printed`(datastore: String, name: String)
    throws
  {
    let text = "k3s: {servers: 2}\ndatastore: \"\(datastore)\"\n"
    #expect(try run(["check"], on: text).contains(name))
    for command in ["check", "table", "report", "diagram", "convert"] {
      #expect(try !run([command], on: text).contains("hunter2x"), "\(command)")
    }
  }

  @Test func `beside an existing file, init writes only the schema`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("cluster.yaml", Self.faulty)
    let result = try Haplan.run(["init"], cwd: directory.url)
    #expect(
      result.status == 0 && result.stderr.hasPrefix("Wrote cluster.schema.json for your editor.\n"))
    #expect(try String(contentsOf: directory.file("cluster.yaml"), encoding: .utf8) == Self.faulty)
  }
}
