import ClusterAssembly
import ClusterModel
import FaultTolerance
import FormatRegistry
import FormatSupport
import Reports
import SpecFormats
import Syntax
import TestSupport
import Testing

@testable import Planning

@Suite("A plan's spec reproduces the plan's results when it is read back")
struct PlannedSpecTests {
  @Test("the verdict, downtime and placement match")
  func stranger() throws {
    var generator = SeededRandom(7)
    var seen = 0
    for number in 0..<40 {
      if TestSupport.Sample.hasEnough(seen) { break }
      let plan = Plan(RandomRequestTests.request(&generator))
      guard let planned = plan.cluster.map({ Assessment($0) }) else { continue }
      let file = SourceFile(
        id: FileID(0), path: "plan.yaml", bytes: Array(PlannedSpec.text(plan).utf8))
      let result = HaplanFormat.read(FormatInput(file))
      #expect(result.problems.isEmpty)
      let read = Assessment(Cluster(merging: result.parts, name: "") { _ in file })
      #expect(read.verdict == planned.verdict, "request \(number)")
      for service in Service.allCases {
        #expect(read.status(of: service) == planned.status(of: service), "request \(number)")
        #expect(read.unavailability(of: service) == planned.unavailability(of: service))
      }
      #expect(read.cluster.name == planned.cluster.name)
      #expect(read.cluster.nodes.map(\.name) == planned.cluster.nodes.map(\.name))
      #expect(read.cluster.etcd.members.map(\.name) == planned.cluster.etcd.members.map(\.name))
      #expect(read.cluster.balancers.map(\.name) == planned.cluster.balancers.map(\.name))
      seen += 1
    }
    TestSupport.Sample.expectCases(seen, atLeast: 11)
  }
}
