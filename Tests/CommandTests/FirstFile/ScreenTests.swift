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
        "fix: add e2 and e3 to --etcd-servers", "fix: remove e4",
      ])
    #expect(lines.contains("    After the fix  survives the loss of any 1 machine"))
    #expect(
      lines.suffix(3) == [
        "To fix both findings, run:", "  haplan improve --write cluster.yaml",
        "failed: 1 error, 1 warning in 1 file",
      ])
  }

  @Test func `improve --write lists the changes by line, and then the verdict`() throws {
    #expect(
      try run(["improve", "--write"], on: Self.faulty) == """
        Changed cluster.yaml:
           5  added e2 and e3 to --etcd-servers
          12  removed the etcd member e4

        prod now survives the loss of any 1 machine.

        """)
  }

  @Test func `a placeholder is the last thing that improve --write prints`() throws {
    let text = "name: a\ncontrolPlane:\n  zones: {a: 2, b: 1}\netcd: stacked\n"
    let output = try run(["improve", "--write"], on: text)
    #expect(
      output.contains(
        /now survive.*\n(.*\n)?\nLeft for you:\n  cluster.yaml:3  replace c with a real zone\n$/),
      "\(output)")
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
        "any 1 machine, but must survive 2 "))
    #expect(!output.contains("master-"), "\(output)")
  }

  @Test func `an addition to a list shows only what is added`() throws {
    let text = """
      masters: 3
      etcd: {topology: external, members: [10.1.1.1, 10.1.1.2, 10.1.1.3]}
      apiServer: {etcd-servers: "https://10.1.1.1:2379,https://10.1.1.2:2379"}

      """
    let output = try run(["check"], on: text)
    #expect(
      output.contains("\nfix: add 10.1.1.3 to --etcd-servers\n  + https://10.1.1.3:2379\n\n"),
      "\(output)")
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
