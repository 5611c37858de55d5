import CheckPipeline
import FaultTolerance
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// Ansible only warns about a duplicate key, and uses the last value.
@Suite struct RepeatedVariableTests {
  private static let hosts =
    "[kube_control_plane]\nnode1\nnode2\nnode3\n[etcd:children]\nkube_control_plane\n"

  private static func inventory(vars: String = "{}", first: String = "{}", more: String = "")
    -> [String: String]
  {
    let text = """
      all:
        vars: \(vars)
        children:
          kube_control_plane: {hosts: {node1: \(first), node2: {}, node3: {}}}
          etcd: {hosts: {node1: {}, node2: {}, node3: {}}}
          \(more)

      """
    return ["hosts.yaml": text]
  }

  private func read(_ files: [String: String]) throws -> LawCase {
    let policy = (path: ".haplan.yaml", text: "requirements: {survive: [1 node]}\n")
    return try LawCase("repeated", files.map { (path: $0.key, text: $0.value) } + [policy])
  }

  @Test(arguments: [
    inventory(vars: "{timezone: UTC, timezone: CET}"),
    inventory(vars: "{clock: {timezone: UTC, timezone: CET}}"),
    inventory(first: "{timezone: UTC, timezone: CET}"),
    ["hosts.ini": hosts, "group_vars/all.yml": "timezone: UTC\ntimezone: CET\n"],
    [
      "hosts.ini": hosts,
      "host_vars/node2.yml": "clock:\n  timezone: UTC\n  timezone: CET\n",
    ],
  ])
  func `a repeated variable is a notice, and limits no verdict`(files: [String: String]) throws {
    let item = try read(files)
    #expect(item.reading.notices(isVerbose: false).count { $0.contains("`timezone` twice") } == 1)
    #expect(try Assessment(#require(item.cluster)).requirements.map(\.status) == [.met])
  }

  @Test func `a repeated group stays a problem, because it drops machines`() throws {
    let item = try read(Self.inventory(more: "etcd: {hosts: {node1: {}}}"))
    #expect(item.reading.problems.map(\.problem.duplicateKey) == ["etcd"])
    #expect(!item.reading.notices(isVerbose: false).contains { $0.contains("twice") })
  }

  @Test func `a repeated host is still reported`() throws {
    let item = try read(Self.inventory(first: "{}, node1: {}"))
    #expect(item.check.findings.contains { $0.severity >= .warning })
  }
}
