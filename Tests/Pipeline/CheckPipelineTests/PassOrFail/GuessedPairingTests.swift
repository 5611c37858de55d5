import ClusterModel
import FaultTolerance
import Reports
import Rules
import TestSupport
import Testing

/// A guess about which machine is which neither meets nor fails a requirement.
@Suite struct GuessedPairingTests {
  private func status(of spec: String) throws -> RequirementOutcome.Status? {
    try Assessment(#require(LawCase("guess", spec: spec).cluster)).requirements.first?.status
  }

  private func spec(zones: String, backends: Int, survive: String) -> String {
    let hosts = (1...backends).map { "10.7.\($0).1:6443" }.joined(separator: ", ")
    return """
      name: shop
      controlPlane: {zones: {\(zones)}}
      etcd: stacked
      loadBalancers: [{name: front, kind: cloud, backends: [\(hosts)]}]
      requirements: {survive: [\(survive)]}

      """
  }

  /// The backends match no node, so they can be any of them.
  @Test(arguments: [
    // The two backends may or may not share a zone, whichever zone is written first.
    ("a: 2, b: 2, c: 1", 2, "1 zone", RequirementOutcome.Status.notProven),
    ("c: 1, a: 2, b: 2", 2, "1 zone", .notProven),
    ("a: 3, b: 2, c: 2", 3, "1 zone", .notProven),
    // One backend is in some zone, and two are on two nodes.
    ("a: 2, b: 2, c: 1", 1, "1 zone", .notMet),
    ("a: 2, b: 2, c: 1", 2, "2 nodes", .notMet),
    // Zone a has etcd's quorum, wherever the backends are.
    ("a: 3, b: 1, c: 1", 2, "1 zone", .notMet),
    // With a backend for every node, the order does not matter.
    ("a: 2, b: 2, c: 1", 5, "1 zone", .met),
    ("a: 3, b: 2", 5, "1 zone", .notMet),
  ])
  func `only a loss under every pairing of backends fails`(
    zones: String, backends: Int, survive: String, expected: RequirementOutcome.Status
  ) throws {
    #expect(try status(of: spec(zones: zones, backends: backends, survive: survive)) == expected)
  }

  @Test(arguments: [("", false), ("loadBalancers: [{name: lb, node: m2}]", true)])
  func `only nodes that something refers to need a search`(more: String, isSearched: Bool) throws {
    let spec = "masters: [m1, m2, m3, m4, m5, m6, m7]\nzones: [a, b, c]\netcd: stacked\n\(more)\n"
    let cluster = try #require(LawCase("guess", spec: spec).cluster)
    #expect(cluster.otherPairings.contains { _ in true } == isSearched)
  }

  /// The description lists the zones, but does not say which node is in which.
  @Test(arguments: [("a, b, c", RequirementOutcome.Status.notProven), ("a, b", .notMet)])
  func `only a loss under every spread over listed zones fails`(
    zones: String, expected: RequirementOutcome.Status
  ) throws {
    let description = """
      masters: [m1, m2, m3, m4, m5]
      zones: [\(zones)]
      etcd: stacked
      loadBalancers: [{name: front, kind: cloud, backends: [m1:6443, m4:6443]}]
      requirements: {survive: [1 zone]}

      """
    #expect(try status(of: description) == expected)
  }

  /// Returns the spec with two backends, which the nodes' addresses place in zone a.
  private func statedSpec(survive: String) -> String {
    let nodes = zip(1...5, ["a", "a", "b", "b", "c"]).map {
      "{name: m\($0), address: 10.7.\($0).1, domains: {zone: \($1)}}"
    }
    return spec(zones: "", backends: 2, survive: survive)
      .replacing("zones: {}", with: "nodes: [\(nodes.joined(separator: ", "))]")
  }

  @Test func `a stated pairing still fails`() throws {
    #expect(try status(of: statedSpec(survive: "1 zone")) == .notMet)
  }

  @Test(arguments: [true, false])
  func `a single point of failure says if it rests on a guess`(isGuessed: Bool) throws {
    let guessed = spec(zones: "a: 2, b: 2, c: 1", backends: 2, survive: "")
    let text = isGuessed ? guessed : statedSpec(survive: "")
    let findings = try LawCase("guess", spec: text).check.findings
    let finding = try #require(findings.first { $0.rule == "single-point-of-failure" })
    #expect(finding.notes.contains { $0.contains("which machine is which") } == isGuessed)
  }
}
