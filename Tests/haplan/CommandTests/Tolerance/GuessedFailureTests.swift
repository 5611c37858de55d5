import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// `what-if --fail` understands the words that users try first.
@Suite struct GuessedFailureTests {
  private let directory: TemporaryDirectory

  /// The API servers list only e3, so its loss is the worst.
  init() throws {
    directory = try TemporaryDirectory(files: [
      "c.yaml": """
      controlPlane:
        nodes: [{name: m1, domains: {zone: a}}, {name: m2, domains: {zone: b}}]
        apiServer: {flags: {etcd-servers: "https://10.0.0.23:2379"}}
      etcd:
        topology: external
        members:
          - {name: e1, address: 10.0.0.21, domains: {zone: a}}
          - {name: e2, address: 10.0.0.22, domains: {zone: b}}
          - {name: e3, address: 10.0.0.23, domains: {zone: c}}
      loadBalancers: [{name: lb1, kind: haproxy, domains: {zone: a}}]

      """
    ])
  }

  private func fail(_ names: String) throws -> Haplan.Result {
    try directory.haplan("what-if c.yaml --fail \(names)")
  }

  @Test(arguments: [
    ("etcd-leader", "etcd member e3"), ("controller-manager", "controller manager m1"),
    ("kube-scheduler", "scheduler m1"), ("load-balancer", "lb1"),
    ("m1,controller-manager", "controller manager m2"),
  ])
  func `a kind of component stands for the instance whose loss is worst`(
    word: String, instance: String
  ) throws {
    let result = try fail(word)
    #expect(result.stdout.prefix { $0 != "\n" }.hasSuffix(instance), "\(result)")
    // The only load balancer is no choice.
    #expect(
      result.stdout.contains("because losing another")
        == ["etcd-leader", "controller-manager", "kube-scheduler"].contains(word), "\(result)")
  }

  @Test func `a number leads to every pair, and an unknown name to the cluster's names`() throws {
    let number = try fail("2")
    #expect(number.status == 2 && number.stderr.contains("--all-pairs"), "\(number)")

    let unknown = try fail("db7")
    #expect(
      ["m1", "e3", "lb1", "zones: a, b, c"].allSatisfy(unknown.stderr.contains), "\(unknown)")
    #expect(!unknown.stderr.contains("diagram"), "\(unknown)")
  }

  @Test func `only an outage says that pods keep running`() throws {
    #expect(try fail("e1,e2").stdout.contains("pods keep running"))
    #expect(try !fail("e1").stdout.contains("pods keep running"))
  }
}
