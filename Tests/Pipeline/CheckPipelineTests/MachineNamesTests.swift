import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import TestSupport
import Testing

/// Every command resolves a typed name in the same way.
@Suite struct MachineNamesTests {
  private static let spec = """
    apiVersion: haplan.dev/v1alpha1
    kind: Cluster
    metadata: {name: depot}
    spec:
      controlPlane:
        nodes:
          - {name: ada, address: "fd00:7::a"}
          - {name: bea.east.example, address: 10.7.0.2}
          - {name: bea.west.example, address: 10.7.0.3}
      etcd: stacked

    """

  private func failed(_ text: String) throws -> [Element] {
    var question = WhatIfQuestion()
    question.failures = [text]
    return try question.report(of: LawCase("names", spec: Self.spec).reading).clusters[0].failed
  }

  @Test func `a short name means the machine of each cluster that has one`() throws {
    let files = ["east", "west"].map { site in
      let nodes = (1...3).map { "cy\($0).\(site).example" }
      return (
        path: "\(site).yaml",
        text: "name: \(site)\ncontrolPlane: {nodes: \(nodes)}\netcd: stacked\n"
      )
    }
    var question = WhatIfQuestion()
    question.failures = ["cy2"]

    let failed = try question.report(of: LawCase("two sites", files).reading).clusters.map(\.failed)
    #expect(failed == [[Element(.node, "cy2.east.example")], [Element(.node, "cy2.west.example")]])
  }

  @Test(
    arguments: [
      ("ada", "ada"), ("ADA", "ada"), ("ada.depot.example", "ada"), ("fd00:7::a", "ada"),
      ("FD00:7:0::A", "ada"), ("10.7.0.3", "bea.west.example"),
      ("Bea.East.Example", "bea.east.example"),
    ].sampled(every: 5))
  func `what-if and can-drain accept the same names`(text: String, machine: String) throws {
    let reading = try LawCase("names", spec: Self.spec).reading
    #expect(MachineNames(reading.clusters).machine(text) == machine)
    #expect(try failed(text) == [Element(.node, machine)])
    #expect(try failed("node=\(text)") == [Element(.node, machine)])
    #expect(try failed("api-server=\(text)") == [Element(.apiServer, machine)])
    #expect(DrainQuestion(machines: [text]).report(of: reading).reason != .unknownMachine)
  }

  @Test(arguments: ["bea", "ada2", "fd00:7::b", "etcd-4", "etcd-0"])
  func `an ambiguous or unknown name is refused everywhere`(text: String) throws {
    let reading = try LawCase("names", spec: Self.spec).reading
    #expect(throws: (any Error).self) { try failed(text) }
    #expect(DrainQuestion(machines: [text]).report(of: reading).reason == .unknownMachine)
  }

  @Test(arguments: ["bea.east.example", "10.7.0.2", "etcd-2"])
  func `a stacked member is found by its machine`(text: String) throws {
    let cluster = try #require(try LawCase("names", spec: Self.spec).cluster)
    #expect(MachineNames([cluster]).member(text) == cluster.etcd.members[1].name)
  }
}
