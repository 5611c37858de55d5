import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Plans for real servers, and reads the generated files back.
@Suite(.slow) struct ServerPlanTests {
  static func tolerance(_ cluster: [String: Any]?, _ type: String) -> NSDictionary? {
    let service = (cluster?["services"] as? [[String: Any]])?.first {
      $0["name"] as? String == "control-plane"
    }
    let row = (service?["tolerance"] as? [[String: Any]])?.first { $0["class"] as? String == type }
    return row.map {
      NSDictionary(dictionary: $0.filter { ["total", "guaranteed"].contains($0.key) })
    }
  }

  @Test func `a struck-through server is skipped, and a colo is a site`() throws {
    let rows = zip(["a", "~~`b`~~", "c", "d"], ["x", "y", "y", "z"]).map { "| \($0) | \($1) |\n" }
    let directory = try TemporaryDirectory()
    try directory.write("s.md", "| Host | Colo |\n|---|---|\n" + rows.joined())
    let text = try Haplan.run(["plan", "s.md", "-o", "text"], cwd: directory.url).stdout
    #expect(
      text.contains("any 1 site") && text.contains(/Skipped +b \(struck through\)/), "\(text)")
  }

  /// The second list has a rack with only hard disks, and the third has too few racks with an SSD.
  @Test(arguments: [
    ("a:hdd a:nvme b:hdd b:ssd c:ssd c:hdd", ["s2", "s4", "s5"]),
    ("a:hdd a:hdd b:ssd c:ssd d:nvme", ["s3", "s4", "s5"]),
    ("a:ssd a:ssd b:ssd c:hdd", ["s1", "s3", "s4"]),
  ])
  func `etcd gets SSDs unless that lowers the tolerance`(servers: String, chosen: [String]) throws {
    let rows = servers.split(separator: " ").enumerated().map { index, server in
      "s\(index + 1),\(server.replacing(":", with: ",")),\(server.hasSuffix("hdd") ? 4 : 8)\n"
    }
    let directory = try TemporaryDirectory()
    try directory.write("s.csv", "name,rack,disk,cpus\n" + rows.joined())
    let spec = try Haplan.run(["plan", "s.csv", "-o", "yaml"], cwd: directory.url).stdout
    #expect(spec.matches(of: /name: (s\d)/).map { String($0.1) }.sorted() == chosen, "\(spec)")

    let text = try Haplan.run(["plan", "s.csv", "-o", "text"], cwd: directory.url).stdout
    #expect(text.contains("hard disk") == servers.hasSuffix("b:ssd c:hdd"), "\(text)")
  }

  @Test func `a kubespray inventory has lowercase host names`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("s.csv", "name,ip\n" + (1...3).map { "DB-\($0),10.5.0.\($0)\n" }.joined())
    let words = "plan s.csv --vip 10.5.0.9 --emit kubespray,kube-vip --output-dir out"
    _ = try Haplan.run(words.split(separator: " ").map(String.init), cwd: directory.url)
    let inventory = try directory.read("out/inventory.yaml")
    #expect(inventory.contains(" db-1:") && !inventory.contains(" DB-1:"), "\(inventory)")
    #expect(try Haplan.run(["check", "out"], cwd: directory.url).status == 0)
  }

  @Test func `the files have the planned tolerance, with or without the spec`() throws {
    let plans = try EmittedPlan.complete.get()
    #expect(Sample.isPartial || plans.count == 100)
    for plan in plans {
      let planned = try Haplan.run(["table", "-", "-o", "json"], text: plan.spec).clusters().first
      let bare = try TemporaryDirectory()
      for path in try plan.files where path != "cluster.yaml" {
        try bare.write(path, plan.text(path))
      }
      // Only a node can have a label for its rack.
      let hasLabels =
        plan.spec.contains("etcd: stacked") && plan.spec.contains("kube-vip")
        && !plan.tools.contains("systemd")
      for (directory, hasRacks) in [(plan.directory.path, true), (bare.url.path, hasLabels)] {
        let read = try Haplan.run(["table", directory, "-o", "json"]).clusters()
        #expect(read.count == 1, "\(plan)")
        for type in ["machine"] + (hasRacks ? ["rack"] : []) {
          let expected = try #require(Self.tolerance(planned, type))
          #expect(
            expected.count == 2 && Self.tolerance(read.first, type) == expected,
            "\(plan): \(type) in \(directory)")
        }
        let check = try Haplan.run(["check", directory, "-o", "json"])
        #expect(try check.problems().isEmpty, "\(plan)")
        let warnings = try check.findings().filter { $0["severity"] as? String != "note" }.map {
          $0["message"]
        }
        #expect(warnings.isEmpty, "\(plan)")
      }
    }
  }

  static let servers =
    "vip: 10.4.0.9\nservers:\n"
    + (1...5).map { "  - {name: s\($0), ip: 10.4.0.\($0), zone: z\($0 % 3)}\n" }.joined()
  static let design =
    "masters: [10.4.0.1, 10.4.0.2, 10.4.0.3]\netcd: [10.4.0.4, 10.4.0.5, 10.4.0.6]\nsurvive: 1 machine\n"
  static let quick = servers + "requirements: {controllerTakeover: 10s}\n"

  /// The input, the options, and a text in the output or in a generated file.
  static let cases: [(String, String, String)] = [
    (servers, "--emit kubeadm,haproxy,keepalived", "bind :8443"),
    (
      servers, "--emit kubeadm,haproxy,keepalived --endpoint 10.4.0.9:6443",
      "cannot listen on port 6443"
    ),
    (servers, "--emit k3s,kube-vip --endpoint 10.4.0.9:8443", "nothing would listen on port 8443"),
    (servers, "--emit k3s,kube-vip --vip 10.4.0.5", "the VIP is the address of s5"),
    (servers, "--emit k3s --topology external", "supports only stacked etcd"),
    (servers, "--emit talos,kube-vip", "Talos nodes hold the VIP themselves"),
    (servers, "--emit kubeadm", "These files alone do not serve 10.4.0.9:6443"),
    (servers, "--emit rke2,haproxy,keepalived --load-balancers 2", "bind :9345"),
    (
      servers.replacing("10.4.0.2", with: "10.5.0.2"), "--emit talos",
      "zones z1, z2 and z0 share one layer 2 network"
    ),
    (servers, "--emit talos", "Untested: talos"),
    (
      servers, "--emit kubeadm --load-balancers 2 --assume node=0.004",
      "machine: {unavailability: 0.004}"
    ),
    (servers + "colour: red\n", "--emit k3s", "Not read: colour."),
    (servers + "  - {name: s6}\n", "--emit k3s", "Skipped: s6 (zone unknown)."),
    (servers + "  - {name: s6, role: etcd}\n", "--emit k3s", "server s6 has no zone"),
    (
      servers + "  - {name: s6, ip: 10.4.0.1, zone: z1}\n", "--emit k3s",
      "s1 and s6 have the same address"
    ),
    (quick, "--emit k3s,kube-vip", "- leader-elect-lease-duration=6s"),
    (quick, "--emit kubespray,kube-vip", "  leader-elect-retry-period: 800ms"),
    (design, "--emit kubeadm --as-written", "advertiseAddress: 10.4.0.3"),
    (design, "--emit kubeadm --as-written --members 5", "cannot be combined with --members"),
    (design, "--emit kubeadm --load-balancers 2", "The plan needs 2 new machines: lb-1 and lb-2."),
  ]

  @Test(arguments: cases)
  func `every option is used or refused`(input: String, options: String, expected: String) throws {
    let directory = try TemporaryDirectory()
    try directory.write("in.yaml", input)
    let result = try Haplan.shell(
      "\"$1\" plan in.yaml \(options) --output-dir out 2>&1; find out -type f -exec cat {} +",
      ["sh", Haplan.binary.path], cwd: directory.url)
    #expect(result.stdout.contains(expected), "\(result.stdout.prefix(400))")
  }

  @Test(arguments: [
    ("zone: {name: d#}", "zone"), ("power: d#, rack: r#", "rack or any 1 power feed"),
  ])
  func `the headline names the failure domain`(field: String, noun: String) throws {
    let list = (1...3).map {
      "- {name: s#, ip: 10.4.0.#, \(field)}\n".replacing("#", with: "\($0)")
    }
    let result = try Haplan.run(
      ["plan", "-", "--vip", "10.4.0.9", "-o", "text"], text: list.joined())
    #expect(result.stdout.contains("any 1 machine or any 1 \(noun)\n"), "\(result)")
  }

  @Test func `a host in a maintenance group is skipped`() throws {
    let hosts = "[servers]\n" + (1...4).map { "s\($0) ansible_host=10.4.0.\($0)\n" }.joined()
    let text = try ManagingToolLawTests.run(
      ["plan", "hosts.ini", "-o", "text"], ["hosts.ini": hosts + "[maintenance]\ns1\n"]
    ).words
    #expect(
      text.contains("Skipped s1 (maintenance)") && text.contains("s4 control plane"), "\(text)")
  }

  @Test func `check and plan read the same hosts from a spreadsheet`() throws {
    let files = ["vms.csv": "Name,ESXi Host,Role\na,h1,master\nb,h1,master\nc,h2,master\nd,h3,\n"]
    let check = try ManagingToolLawTests.run(["check", "vms.csv"], files).words
    let plan = try ManagingToolLawTests.run(["plan", "vms.csv", "-o", "text"], files).words
    for text in [check, plan] { #expect(text.contains("but not of host h1"), "\(text)") }
    #expect(plan.contains("No choice from the list, with its roles, survives that"))
  }

  @Test(arguments: [
    ("check --survive zone=1", "requirement \"1 site\" is not met"),
    ("what-if --fail zone=a", "without site a"),
    ("improve --survive zone=1", "to a third site"),
    ("improve --survive pdu=1", "to a third power feed"),
    ("what-if --fail rack=r1", "rack b-r1"),
  ])
  func `a command may name a failure domain as the list does`(command: String, expected: String)
    throws
  {
    let files = ["l.csv": "name,role,site,rack,pdu\nm1,cp,a,r1,x\nm2,cp,a,r2,y\nm3,cp,b,r1,y\n"]
    let arguments = command.split(separator: " ").map(String.init) + ["l.csv"]
    let text = try ManagingToolLawTests.run(arguments, files).words
    #expect(text.contains(expected), "\(text)")
  }

  @Test func `a single node keeps the rack in its inventory`() throws {
    let files = [
      "old.ini": "[kube_control_plane]\nm1 ansible_host=10.4.0.8 rack=r1\n[etcd]\nm1\n",
      "new.csv": "name,ip,rack\n" + (1...3).map { "s\($0),10.4.0.\($0),r\($0)\n" }.joined(),
    ]
    let text = try ManagingToolLawTests.run(
      ["plan", "new.csv", "--from", "old.ini", "--vip", "10.4.0.9", "-o", "text"], files
    ).words
    #expect(text.contains("m1 r1 control plane") && text.contains("s1 r1 free"), "\(text)")
  }

  @Test func `a table names load balancer machines without a failure rate`() throws {
    for (type, isNamed) in [("node", true), ("machine", false)] {
      let text =
        "masters: 3\netcd: stacked\nload_balancers: 1\nassumptions: {\(type): {unavailability: 0.004}}\n"
      let table = try Haplan.run(["table", "-", "-o", "markdown"], text: text).stdout
      #expect(table.contains("failures of load balancer machines") == isNamed)
    }
  }

  @Test func `an availability says if it leaves out the loss of all load balancers`() throws {
    let directory = try TemporaryDirectory()
    let spec = "name: elm\nmasters: [m1, m2, m3]\netcd: stacked\nendpoint: 10.4.0.9:6443\n"
    let backends = (1...3).map { "  server m\($0) m\($0):6443 check\n" }.joined()
    for number in 1...2 {
      try directory.write(
        "lb\(number)/haproxy.cfg", "listen api\n  bind :6443\n  mode tcp\n" + backends)
      try directory.write(
        "lb\(number)/keepalived.conf",
        "vrrp_instance api {\n  interface eth0\n  virtual_router_id 8\n  priority 10\(number)\n  virtual_ipaddress {\n    10.4.0.9\n  }\n}\n"
      )
    }

    for (list, isLeftOut) in [("", true), ("load_balancers: [lb1, lb2]\n", false)] {
      try directory.write("cluster.yaml", spec + list)
      let table = try Haplan.run(["table", "--assume", "machine=0.004", "."], cwd: directory.url)
      #expect(table.stdout.contains("the loss of all load balancers") == isLeftOut, "\(table)")
    }
  }
}
