import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A cluster that is described in the user's own words.
@Suite struct DescriptionTests {
  private func run(_ words: [String], _ files: [String: String]) throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    for (path, text) in files { try directory.write(path, text + "\n") }
    return try Haplan.run(words, env: ["COLUMNS": "400"], cwd: directory.url)
  }

  private func check(_ text: String) throws -> Haplan.Result {
    try run(["check", "cluster.yaml"], ["cluster.yaml": text])
  }

  @Test(arguments: [
    ("masters: 3\netcd: stacked", "3 control-plane nodes with stacked etcd"),
    (
      "CONTROLPLANE_COUNT: '3'\nETCD_NODES: 5", "3 control-plane nodes, 5 external etcd members"
    ),
    (
      "controlPlane: {count: 3}\netcd: {topology: external, count: 5}",
      "3 control-plane nodes, 5 external etcd members"
    ),
    (
      "sites: [{name: a, masters: 2}, {name: b, masters: 2}, {name: c, masters: 1}]\netcd: stacked",
      "5 control-plane nodes (sites a, b, c) with stacked etcd"
    ),
    (
      "nodes: [k8s-master-1, k8s-master-2, k8s-master-3, k8s-worker-1]\netcd: stacked",
      "3 control-plane nodes with stacked etcd"
    ),
    (
      "hosts: {a1: [master, etcd], a2: [master, etcd], a3: [master, etcd], b1: worker}",
      "3 control-plane nodes with stacked etcd"
    ),
    (
      "masters: 3\netcd: {external: {enabled: false, endpoints: [a, b]}}",
      "3 control-plane nodes with stacked etcd"
    ),
    (
      "masters: 3\netcd: stacked\nlb: {type: haproxy, count: 2, vip: 10.0.0.4}\nk8s_version: v1.33.2",
      "3 control-plane nodes with stacked etcd, 2 load balancers, Kubernetes v1.33.2"
    ),
    (
      "x-node: &n {role: master}\nnodes: [{<<: *n, name: a}, {<<: *n, name: b}, {<<: *n, name: c}]\netcd: stacked",
      "3 control-plane nodes with stacked etcd"
    ),
    (
      "MASTERS: m1 m2 m3\nETCD_INITIAL_CLUSTER: a=https://10.0.0.1:2380,b=https://10.0.0.2:2380,c=https://10.0.0.3:2380",
      "3 control-plane nodes, 3 external etcd members"
    ),
    (
      "apiVersion: example.com/v1\nkind: ControlPlane\nspec: {replicas: 3, etcd: {local: {}}}",
      "3 control-plane nodes with stacked etcd"
    ),
    (
      "placement: {a: {masters: 1}, b: {masters: 1}, c: {masters: 1}}\netcd: {runs_on: masters}",
      "3 control-plane nodes (zones a, b, c) with stacked etcd"
    ),
    (
      "master: {count: 3}\netcd: {hosts: [10.0.0.1, 10.0.0.2, 10.0.0.3]}",
      "3 control-plane nodes, 3 external etcd members"
    ),
  ])
  func `the summary says what was read`(text: String, outline: String) throws {
    let result = try check(text)
    #expect(
      result.status == 0 && result.stdout.contains("Read as  \(outline)\n"), "\(result.stdout)")
  }

  @Test(arguments: [
    ("masters: 3\nleaseDuration: 20s", "etcd runs on each control-plane node"),
    ("masters: 3\netcd: stacked\nleaseDuration: 20", "a duration without a unit is in seconds"),
    (
      "masters: 3\netcd: stacked\nleaseDuration: 20s",
      "the lease flags apply to the controller manager and the scheduler"
    ),
    (
      "masters: 5\netcd: stacked\nzones: [a, b, c]",
      "the machines are spread evenly over the listed zones"
    ),
    ("nodes: 3\netcd: stacked", "`nodes` refers to the control-plane nodes"),
  ])
  func `each guess is labeled`(text: String, guess: String) throws {
    // Shared lease flags are the obvious reading, so only -v mentions them.
    let flags = guess.contains("lease flags") ? ["-v"] : []
    let output = try run(["check", "cluster.yaml"] + flags, ["cluster.yaml": text]).stdout
    #expect(
      output.components(separatedBy: "Assumed").dropFirst().joined().contains(guess), "\(output)")
  }

  @Test(arguments: [
    ("mastres: 3\netcd: stacked", "did you mean `masters`?"),
    ("masters: 3\netcd: stacked\nleaseDuraton: 9s", "did you mean `leaseDuration`?"),
    (
      "masters: 3\netcd: stacked\nrequirements: [no downtime]",
      "use a form such as `requirements: {survive: [1 machine]}`, or prefix the key with `x-` to ignore it"
    ),
  ])
  func `a relevant key that was not read gets a finding`(text: String, meant: String) throws {
    let output = try check(text).stdout
    let severity = text.contains("requirements:") ? "error" : "warning"
    #expect(
      output.contains("\(severity)[description-key-unread]")
        && output.contains("help: \(meant)"), "\(output)")
  }

  @Test(arguments: [
    "check -v", "table", "table -o markdown", "report", "convert", "inputs", "check -o json",
    "table -o json",
  ])
  func `every command names the unread keys, and no value`(command: String) throws {
    let files = ["cluster.yaml": "masters: 3\netcd: stacked\nowner: sre\nuplink: swordfish"]
    let result = try run(command.components(separatedBy: " ") + ["cluster.yaml"], files)
    let output = result.stdout + result.stderr
    #expect(result.status == 0 && output.contains("uplink"), "\(output)")
    #expect(!["swordfish", "owner", "description-key-unread"].contains(where: output.contains))
  }

  @Test(arguments: [
    ("master_count: 3\nmasters: [a, b]\netcd: stacked", "cluster.yaml:1:15"),
    ("masters: 3\ntopology: stacked\nexternal_etcd: true", "cluster.yaml:3:1"),
    ("masters: 3\netcd: {mode: stacked, members: 5}", "cluster.yaml:2:32"),
    (
      "masters: 3\netcd: stacked\nleaseDuration: 20s\nflags: {leader-elect-lease-duration: 30s}",
      "cluster.yaml:4:38"
    ),
    ("masters: 99999999999\netcd: stacked", "cluster.yaml:1:10"),
  ])
  func `a contradiction is a located problem without a verdict`(text: String, place: String) throws
  {
    let result = try check(text)
    #expect(result.status == 2 && result.stdout.contains("--> \(place)"), "\(result.stdout)")
    #expect(!result.stdout.contains("survive"))
  }

  @Test(arguments: [
    "masters: 3\nreplicas: 1\nredis: {port: 6379}",
    "masters: 1\netcd: {hosts: [10.0.0.1, 10.0.0.2, 10.0.0.3]}\npostgresql: {version: 16}",
    "spark: {master: {count: 2}, workers: 10}",
    "masters: {count: 3, flags: {leader_lease_duration_ms: 2000}}\ntablets: 6",
    "replicaCount: 2\nleaderElection: {leaseDuration: 60s}",
  ])
  func `another system gets no verdict, but a description to start from`(text: String) throws {
    let result = try check(text)
    #expect(
      result.status == 2 && !result.stdout.contains("*") && !result.stderr.contains("kubectl"))
    let start = result.stderr.split(separator: "\n").dropFirst()
    let clean = try check(start.joined(separator: "\n"))
    #expect(start.count == 4 && clean.stdout.hasPrefix("  prod: survives"), "\(clean.stdout)")
  }

  @Test func `a scan reads any name, and names the files of other tools`() throws {
    let body = "controlPlane: {count: 3}\netcd: stacked"
    let result = try run(
      ["check", "."],
      [
        "a/east.yml": "name: first\n" + body,
        "b/design.yaml": "apiVersion: haplan/v1\nname: second\n" + body,
        "c/values.yaml": "name: third\n" + body,
        "c/Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0",
        "d/cluster.yaml": "apiVersion: example.com/v1\nkind: Tenant\nname: fourth\n" + body,
        "e/prod.yaml": "apiVersion: haplan/v1\nkind: Cluster\nspec: {size: large}",
      ])
    #expect(["first", "second"].allSatisfy(result.stdout.contains))
    #expect(!["third", "fourth"].contains(where: result.stdout.contains))
    let notChecked = try #require(result.stdout.firstRange(of: "\nNot checked")).upperBound
    #expect(
      ["c/values.yaml", "e/prod.yaml"].allSatisfy { result.stdout[notChecked...].contains($0) })
  }

  @Test(arguments: [
    ("masters: [3\netcd: stacked", 2), ("masters: 3\netcd: stakced", 2),
    ("masters: 3\nectd: stacked", 1),
  ])
  func `diff does not take a broken description for a removed cluster`(text: String, status: Int32)
    throws
  {
    let sound = "masters: 3\netcd: stacked"
    let result = try run(
      ["diff", "a", "b"],
      ["a/dev.yaml": sound, "b/dev.yaml": sound, "a/prod.yaml": sound, "b/prod.yaml": text])
    #expect(result.status == status && !result.stdout.contains("no regressions"), "\(result)")
  }

  @Test(arguments: [(4, 3, 0), (5, 3, 1)])
  func `fewer spare components alone are no regression`(from: Int, to: Int, status: Int32) throws {
    let result = try run(
      ["diff", "a.yaml", "b.yaml"],
      ["a.yaml": "masters: \(from)\netcd: stacked", "b.yaml": "masters: \(to)\netcd: stacked"])
    #expect(
      result.status == status && result.stdout.contains("control-plane nodes \(from) → \(to)"),
      "\(result)")
  }

  @Test(arguments: [("c", 0), ("b", 1)])
  func `a running cluster is held to the requirements of its design`(zone: String, status: Int32)
    throws
  {
    let nodes = ["a", "b", zone].enumerated().map { index, zone in
      "- {apiVersion: v1, kind: Node, metadata: {name: m\(index), labels: {topology.kubernetes.io/zone: \(zone), node-role.kubernetes.io/control-plane: 'true', node-role.kubernetes.io/etcd: 'true'}}}\n"
    }
    let result = try run(
      ["diff", "a.yaml", "b.yaml"],
      [
        "a.yaml": "masters: [m0, m1, m2]\netcd: stacked\nzones: 3\nlb: {type: nlb}\nsurvive: zone",
        "b.yaml": "apiVersion: v1\nkind: List\nitems:\n" + nodes.joined(),
      ])
    #expect(result.status == status && !result.stdout.contains("dropped"), "\(result)")
    #expect(result.stdout.contains("not met") == (status == 1), "\(result)")
  }

  @Test func `a broken cluster is no backup, and a saved report is no cluster`() throws {
    var files = ["prod/cluster.yaml": "name: prod\nmasters: 3\netcd: stacked"]
    files["saved.json"] = try run(["check", "-o", "json", "."], files).stdout
    #expect(try run(["check", "."], files).stdout.hasSuffix("no findings in 1 file\n"))
    files["legacy/cluster.yaml"] = "name: legacy\nmasters: [3\netcd: stacked"
    #expect(try run(["check", "."], files).status == 2)
  }

  @Test func `check counts the findings that its command fixes`() throws {
    let text = "masters: 3\netcd: stacked\nscheduler: {flags: [--leader-elect-lease-duration=30]}"
    #expect(try check(text).stdout.contains("To fix this finding, run:\n  haplan check --fix "))
    #expect(
      try run(["check", "--fix", "c.yaml"], ["c.yaml": text]).stdout.hasSuffix(
        "no findings in 1 file\n"))
  }

  @Test(arguments: [
    ("pod-eviction-timeout=1m", 1), ("node-monitor-period=soon", 1), ("controllers=brand-new", 0),
    ("node-monitor-periods=5s", 0),
  ])
  func `a newer release softens only unknown names`(flag: String, status: Int32) throws {
    let result = try check("version: v1.60.0\nmasters: 3\netcd: stacked\nkcm: {flags: [--\(flag)]}")
    #expect(result.status == status && !result.stdout.contains("no findings"), "\(result)")
  }

  @Test func `a patch has the machines, and a marked VIP for the endpoint`() throws {
    let text = "masters: 3\netcd: stacked\nlbs: [{name: p1, ip: 10.0.0.5}]\nendpoint: 10.0.0.5:6443"
    let result = try run(["improve", "--diff", "c.yaml"], ["c.yaml": text])
    #expect(result.status == 1 && result.stdout.contains("{name: p2, ip: 192.0.2.11}"), "\(result)")
    #expect(
      result.stdout.contains("+endpoint: 192.0.2.10:6443  # replace: 192.0.2.10 with your VIP"))
  }

  @Test(arguments: [
    "etcd: {members: [e1, e2, e3, e4]}\nflags: --etcd-servers=http://e1:2379,http://e2:2379,http://e3:2379,http://e4:2379",
    "etcd: {members: [e1, {name: e2, learner: true}]}\nflags: --etcd-servers=http://e1:2379",
  ])
  func `--etcd-servers follows the members into the improved spec`(etcd: String) throws {
    let spec = try run(["improve", "-o", "yaml", "c.yaml"], ["c.yaml": "masters: 2\n" + etcd])
      .stdout
    let result = try check(spec)
    let errors = result.stdout.matches(of: /error\[(.*?)\]/).map(\.1)
    #expect(result.status < 2 && errors.allSatisfy { $0 == "placeholder-left" }, "\(result)")
    #expect(!result.stdout.contains("[etcd-servers-"), "\(result)")
  }

  @Test func `a file that cannot be rewritten is refused with the reason`() throws {
    let directory = try TemporaryDirectory()
    func run(_ words: String...) throws -> Haplan.Result {
      try Haplan.run(words, cwd: directory.url)
    }
    try directory.write("c.yaml", "masters: 3\netcd: stacked\n")
    let table = try run("table", "-o", "markdown", "c.yaml").stdout
    try directory.write("latin.md", Data([0xE9, 0x0A]) + Data(table.utf8))
    try directory.write("locked.md", table)
    try FileManager.default.setAttributes(
      [.posixPermissions: 0o444], ofItemAtPath: directory.file("locked.md").path)
    try directory.write(
      "c.yaml", try #require("masters: 5\netcd: stacked\nleaseDuration: 5s\n".data(using: .utf16)))
    #expect(try run("table", "--update", "latin.md", "c.yaml").stderr.contains("not UTF-8"))
    #expect(try run("table", "--update", "locked.md", "c.yaml").stderr.contains("read-only"))
    #expect(try run("check", "--fix", "--unsafe-fixes", "c.yaml").stderr.contains("not UTF-8"))
  }

  @Test func `convert writes a spec with the same findings`() throws {
    let text = """
      masters: [m1, m2, m3]
      etcd: {external: true, hosts: [10.0.0.1, 10.0.0.2, 10.0.0.3, 10.0.0.4]}
      apiserver_flags: --etcd-servers=http://10.0.0.2:2379,http://10.0.0.3:2379
      lease_duration: 8
      requirements: {survive: [2 machines]}
      """
    let spec = try run(["convert", "cluster.yaml"], ["cluster.yaml": text]).stdout
    let messages = try [text, spec].map { file in
      try run(["check", "-o", "json", "cluster.yaml"], ["cluster.yaml": file]).findings()
        .compactMap { $0["message"] as? String }.sorted()
    }
    #expect(spec.contains("apiVersion: haplan.dev/v1alpha1\n") && messages[0].count >= 4)
    #expect(messages[0] == messages[1])
  }
}
