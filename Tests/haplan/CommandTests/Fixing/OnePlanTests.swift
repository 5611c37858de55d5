import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A file with several faults gets one plan, which every command shows.
@Suite struct OnePlanTests {
  private static let countsAndFlags = """
    name: depot
    masters: 3
    etcd: {topology: external, count: 2}
    api_server: {etcd_servers: "https://10.6.0.1:2379"}
    scheduler: {lease: 12s, renew_deadline: 12s}

    """

  private static let threeMembers = """
    name: depot
    masters: 3
    loadBalancer: {type: nlb}
    etcd:
      topology: external
      members: [{name: db1, ip: 10.6.0.1}, {name: db2, ip: 10.6.0.2}, {name: db3, ip: 10.6.0.3}]

    """

  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  @discardableResult private func run(_ words: String...) throws -> Haplan.Result {
    try Haplan.run(words, env: ["COLUMNS": "400"], cwd: directory.url)
  }

  private func report(_ command: String) throws -> [String: Any] {
    let data = Data(try run(command, "-o", "json", "c.yaml").stdout.utf8)
    return try #require(JSONSerialization.jsonObject(with: data) as? [String: Any])
  }

  private func lines(_ label: String, in text: String) -> [String] {
    text.split(separator: "\n").filter { $0.hasPrefix("\(label): ") }.map {
      String($0.dropFirst(label.count + 2))
    }
  }

  @Test func `counts and flags get a whole fix, with each change under one finding`() throws {
    try directory.write("c.yaml", Self.countsAndFlags)
    let text = try run("check", "c.yaml").stdout
    #expect(
      lines("fix", in: text) == [
        "add a third etcd member", "list all 3 members in --etcd-servers",
        "raise --leader-elect-lease-duration to 20s",
      ])
    #expect(lines("help", in: text).isEmpty && text.contains("\n  haplan improve --write c.yaml\n"))

    let written = try run("improve", "--write", "c.yaml")
    #expect(written.status == 0)
    #expect(written.stderr.contains("replace 192.0.2.11 and 192.0.2.12 with real addresses"))
    #expect(
      try directory.read("c.yaml").contains(
        "https://10.6.0.1:2379,https://192.0.2.11:2379,https://192.0.2.12:2379"))
  }

  @Test(arguments: [countsAndFlags, "masters: 2\netcd: stacked\nscheduler: {lease: 11s}\n"])
  func `text and JSON have the same command and result`(text: String) throws {
    try directory.write("c.yaml", text)
    let printed = try run("check", "c.yaml").stdout
    let command = try #require(printed.firstMatch(of: /\n  (haplan .*)/)).1
    let result = try #require(printed.firstMatch(of: /After the fix +(.*)/)).1

    let preview = try run("improve", "c.yaml").stdout
    #expect(preview.hasSuffix("\n  \(command)\n") && preview.contains("After the fix  \(result)\n"))
    for json in [try report("check"), try report("improve")] {
      #expect(json["fixCommand"] as? String == String(command))
      #expect((json["clusters"] as? [[String: Any]])?[0]["afterFix"] as? String == String(result))
    }
  }

  @Test func `only improve makes up an address without --unsafe-fixes`() throws {
    let text = Self.countsAndFlags.replacing("count: 2", with: "count: 3")
    try directory.write("c.yaml", text)
    #expect(try run("check", "c.yaml").stdout.contains("\n  haplan improve --write c.yaml\n"))

    try run("check", "--fix", "c.yaml")
    #expect(try !directory.read("c.yaml").contains("192.0.2."))
    try run("check", "--fix", "--unsafe-fixes", "c.yaml")
    #expect(try directory.read("c.yaml").contains("# replace: 192.0.2.11 with a real address"))
  }

  @Test func `an API server reaches no endpoint that follows a space`() throws {
    let urls = (1...3).map { "https://10.6.0.\($0):2379" }.joined(separator: ", ")
    try directory.write("c.yaml", Self.threeMembers + "apiServer: {etcd-servers: \"\(urls)\"}\n")
    let check = try run("check", "c.yaml")
    #expect(check.stdout.contains("not highly available: db1 is a single point of failure"))
    #expect(check.stdout.contains("failed: 1 error in 1 file"))
    #expect(try run("what-if", "c.yaml", "--fail", "db1").stdout.contains(/API writes +down/))
  }

  @Test func `a wholly stale list gets the URLs of the members`() throws {
    let list = "apiServer: {etcd-servers: \"https://10.5.0.1:2379,https://10.5.0.2:2379\"}\n"
    try directory.write("c.yaml", Self.threeMembers + list)
    let text = try run("check", "c.yaml").stdout
    #expect(lines("fix", in: text) == ["set --etcd-servers to the URLs of db1, db2 and db3"])
    #expect(text.matches(of: /members defined here/).count == 1)
  }

  @Test func `a stale list is an error in a lab too, and its fix adds no machine`() throws {
    try directory.write(
      "c.yaml",
      "masters: [{name: m1, ip: 10.6.0.1}]\netcd: stacked\nprofile: lab\n"
        + "apiServer: {etcd-servers: \"https://10.5.0.1:2379\"}\n")
    let text = try run("check", "c.yaml").stdout
    #expect(text.contains("error[etcd-servers-unknown-endpoint]"), "\(text)")
    #expect(text.contains("\n  haplan check --fix --unsafe-fixes c.yaml\n"), "\(text)")
  }

  @Test func `a value that two fixes set is listed once, with its final value`() throws {
    try directory.write(
      "c.yaml",
      "masters: 3\netcd: {topology: stacked, heartbeat_interval: 500}\n"
        + "controller_manager: {lease: 10s, renew_deadline: 15s}\n")
    let changes = try run("check", "--fix", "--unsafe-fixes", "c.yaml").stderr
    let leases = changes.matches(of: /lease.duration to (\d+s).* for kube-controller-manager/)
    #expect(leases.map(\.1) == ["17s"], "\(changes)")
    #expect(try directory.read("c.yaml").contains("lease: 17s"))
  }

  @Test func `a value that is invalid and then too short is listed once`() throws {
    try directory.write(
      "c.yaml",
      "controlPlane:\n  count: 3\n  scheduler:\n"
        + "    flags: {leader-elect-lease-duration: '10', leader-elect-renew-deadline: 10s}\n")
    let changes = try run("check", "--fix", "c.yaml").stderr
    #expect(
      changes.matches(of: /\n +\d+  (.*)/).map(\.1) == ["set --leader-elect-lease-duration to 15s"])
  }

  @Test func `a heartbeat above the election timeout gets a fix that causes no warning`() throws {
    try directory.write(
      "c.yaml",
      "masters: 3\netcd: {topology: stacked, heartbeat_interval: 1000, election_timeout: 500}\n")
    #expect(try run("check", "--fix", "c.yaml").stdout.contains("passed: no findings"))
    #expect(
      try directory.read("c.yaml").contains("heartbeat_interval: 100, election_timeout: 1000"))
  }

  @Test func `the flags of a node that is removed are not listed as fixed`() throws {
    // A node without settings of its own would be removed first.
    let others = (1...3).map { "    - name: a\($0)\n      scheduler: {flags: {v: 2}}\n" }.joined()
    try directory.write(
      "c.yaml",
      "etcd: stacked\ncontrolPlane:\n  nodes:\n\(others)"
        + "    - name: a4\n      scheduler: {flags: {leader-elect: false}}\n")
    let text = try run("improve", "c.yaml").stdout
    #expect(text.contains("remove the control-plane node a4") && !text.contains("--leader-elect"))
  }

  @Test func `a guessed placement is one line after the real changes`() throws {
    let members = ["p", "p", "q", "r"].enumerated().map { "    - {name: db\($0), zone: \($1)}\n" }
    try directory.write(
      "c.yaml", "masters: 3\netcd:\n  topology: external\n  members:\n" + members.joined())
    #expect(
      lines("fix", in: try run("check", "c.yaml").stdout) == [
        "remove db1; or add one, so that 5 members tolerate 2 failures"
      ])

    let preview = try run("improve", "c.yaml")
    #expect(
      preview.stdout.matches(of: /(?m)^ +\d+  (.*)/).map(\.1) == [
        "remove the etcd member db1", "add a guessed zone for 3 control-plane nodes",
      ])
    #expect(preview.status == 0)
  }

  @Test func `a second API server goes on a host that already runs etcd`() throws {
    let groups = "[etcd]\nk1\nk2\nk3\n\n[kube_node]\nk2\nk3\n"
    try directory.write("hosts.ini", "[kube_control_plane]\nk1\n\n" + groups)
    #expect(try run("improve", "--write", "hosts.ini").status == 0)
    #expect(try directory.read("hosts.ini") == "[kube_control_plane]\nk1\nk2\n\n" + groups)
  }

  @Test func `the fix for a shared rack names the rack`() throws {
    let nodes = ["p, rack: r1", "p, rack: r1", "q, rack: r2"].enumerated().map {
      "  - {name: m\($0), zone: \($1)}\n"
    }
    try directory.write("c.yaml", "etcd: stacked\nmasters:\n" + nodes.joined())
    let fixes = lines("fix", in: try run("check", "c.yaml").stdout)
    #expect(fixes.contains("move m1 to a third zone"), "\(fixes)")
    #expect(fixes.contains { $0.hasPrefix("give each moved machine its own rack") }, "\(fixes)")
  }

  @Test(arguments: [
    (
      "zones: [p, q]\nmasters: 3\netcd: {mode: external, count: 3}\n",
      "zones: [p, q]\nmasters: 3\netcd: {mode: external, count: 3, zones: [p, q, r]}"
    ),
    (
      "masters: 3\netcd: stacked\nlb:\n  type: haproxy\n  count: 1\n  address: 10.6.0.9:8443\n",
      "masters: 3\netcd: stacked\nlb:\n  type: haproxy\n  count: 2\n  vip: 192.0.2.10:8443"
    ),
  ])
  func `a description gets an edit that changes nothing else`(before: String, after: String) throws
  {
    try directory.write("c.yaml", before)
    #expect(try run("improve", "--write", "c.yaml").status == 0)
    #expect(try directory.read("c.yaml").hasPrefix(after + "  # replace: "))
    #expect(try !run("check", "c.yaml").stdout.contains("Not read"))
  }

  @Test func `the result of the command is apart from that of the manual changes`() throws {
    try directory.write(
      "c.yaml", "zones: [a, b]\nmasters_per_zone: 2\netcd: stacked\nscheduler: {lease: 5s}\n")
    for command in ["check", "improve"] {
      let text = try run(command, "c.yaml").stdout
      #expect(text.contains(/After the fix .* but not of/), "\(text)")
      #expect(text.contains(/After all changes .* any 1 zone/), "\(text)")
    }
    #expect(try run("table", "c.yaml").stdout.contains("| After all changes |"))
  }

  @Test func `disabled leader election does not block a second node`() throws {
    try directory.write(
      "c.yaml", "masters: 1\netcd: {topology: external, count: 2}\nscheduler: {leader_elect: no}\n")
    #expect(try run("check", "c.yaml").stdout.contains("To fix all 3 findings"))
    #expect(try run("improve", "--write", "c.yaml").status == 0)
    #expect(
      try directory.read("c.yaml")
        == "masters: 2\netcd: {topology: external, count: 3}\nscheduler: {leader_elect: yes}\n")
  }

  @Test(arguments: [("10.6.2.1", true), ("10.6.1.3", false)])
  func `a machine that leaves its subnet needs another address`(third: String, isListed: Bool)
    throws
  {
    let nodes = ["10.6.1.1, zone: p", "10.6.1.2, zone: p", "\(third), zone: q"].enumerated().map {
      "  - {name: m\($0), ip: \($1)}\n"
    }
    try directory.write("c.yaml", "etcd: stacked\nmasters:\n" + nodes.joined())
    #expect(try run("improve", "c.yaml").stdout.contains("update the address of m1") == isListed)
  }

  @Test func `a read-only file gets a patch for its flags`() throws {
    try directory.write("c.yaml", "masters: 3\netcd: stacked\nscheduler: {lease: 5s}\n")
    try FileManager.default.setAttributes(
      [.posixPermissions: 0o444], ofItemAtPath: directory.file("c.yaml").path)
    #expect(try run("check", "c.yaml").stdout.contains("\n  haplan check --fix --diff c.yaml\n"))
    #expect(try run("check", "--fix", "--diff", "c.yaml").stdout.contains("{lease: 15s}"))
  }

  @Test func `a shared timing names the nodes that use it`() throws {
    try directory.write(
      "c.yaml",
      """
      etcd: stacked
      controlPlane:
        scheduler: {flags: {leader-elect-lease-duration: 5s}}
        nodes: [a1, a2, {name: a3, scheduler: {flags: {leader-elect-lease-duration: 15s}}}]

      """)
    #expect(try run("check", "c.yaml").stdout.contains("used on a1 and a2"))
  }

  @Test func `a health check that has check-ssl does not get it again`() throws {
    let servers = (1...3).map { "  server m\($0) 10.6.0.\($0):6443 check-ssl verify none\n" }
    try directory.write(
      "haproxy.cfg",
      "global\n  daemon\ndefaults\n  mode tcp\n  timeout client 1h\n  timeout server 1h\n"
        + "listen kube-apiserver\n  bind :6443\n  option httpchk GET /readyz\n"
        + servers.joined())
    try run("check", "--fix", "--unsafe-fixes", "haproxy.cfg")
    let fixed = try directory.read("haproxy.cfg")
    #expect(fixed.matches(of: /:6443 check check-ssl verify none\n/).count == 3, "\(fixed)")
  }
}
