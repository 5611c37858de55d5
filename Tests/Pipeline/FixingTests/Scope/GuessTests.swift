import CheckPipeline
import ClusterModel
import Fixing
import Reports
import Rules
import Syntax
import Testing

/// A fix marks what it guesses, and leaves every key readable.
@Suite struct GuessTests {
  private func faults(_ file: TypedFile) -> [String] {
    file.findings.filter { $0.severity > .note }.map(\.rule)
  }

  private static let unknownEtcd = """
    name: shop
    controlPlane: {count: 3}
    etcd: unknown
    loadBalancers: {count: 1, vip: 10.0.0.10}
    requirements: {survive: [1 node]}

    """

  @Test func `a supposed etcd topology is marked until it is confirmed`() {
    let result = TypedFile(Self.unknownEtcd.replacing("1 node", with: "1 machine")).improvement
    let file = TypedFile(Self.unknownEtcd).applying(result.changes)
    #expect(file.text.contains("etcd: {topology: stacked}  # confirm: where etcd runs\n"))
    #expect(result.edits.last?.imperative == "add a guessed etcd topology (stacked)")
    #expect(result.tasks.map(\.text).contains("confirm where etcd runs"))
    #expect(Set(faults(file)) == ["placeholder-left", "requirement-unproven"])
    #expect(faults(TypedFile(file.text.replacing(/#.*/, with: ""))) == [])
  }

  @Test func `a stated etcd topology is not marked`() {
    let text = Self.unknownEtcd.replacing("unknown", with: "stacked").replacing(
      "1 node", with: "1 machine")
    #expect(TypedFile(text).improved.text == text.replacing("count: 1", with: "count: 2"))
  }

  @Test(arguments: [("count: 3", true), ("members: [etcd-1, etcd-2, etcd-3]", false)])
  func `an etcd host is marked only if haplan named it`(members: String, isMarked: Bool) {
    let text = """
      masters: 3
      etcd: {topology: external, \(members)}
      flags:
        etcd-servers: https://etcd-1.corp.test:2379,https://etcd-2.corp.test:2379

      """
    let file = TypedFile(text).improved
    #expect(file.text.contains(",https://etcd-3.corp.test:2379"))
    #expect(file.text.contains("# replace: etcd-3.corp.test with a real host") == isMarked)
    #expect(faults(file) == (isMarked ? ["placeholder-left"] : []))
  }

  @Test(arguments: ["host: 10.0.0.5", "ip: 10.0.0.5", "name: lb1, host: 10.0.0.5"])
  func `a second load balancer leaves no key unread`(address: String) {
    let text = "masters: 3\netcd: stacked\nload_balancer: {type: haproxy, \(address), count: 1}\n"
    #expect(faults(TypedFile(text).improved) == ["placeholder-left"])
  }

  @Test(arguments: [
    ("api.corp.test:6443", true), ("10.0.0.10:6443", true), ("10.0.0.5:6443", false),
  ])
  func `an address beside a VIP is the endpoint unless they conflict`(address: String, isRead: Bool)
  {
    let file = TypedFile(
      "masters: 3\netcd: stacked\nload_balancer: \(address)\nloadBalancers: {count: 2, vip: 10.0.0.10}\n"
    )
    #expect(faults(file) == (isRead ? [] : ["description-key-unread"]))
    #expect((file.reading.clusters.first?.endpoint?.value == address) == isRead)
  }
}
