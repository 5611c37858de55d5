import ClusterModel
import FaultTolerance
import Testing

/// Clusters with equal formulas share the engine's answers, but never each other's names.
@Suite struct SharedAnswerTests {
  private func assessment(nodes: [String], zones: [String]) -> Assessment {
    let items = zip(nodes, zones).map { "{name: \($0), domains: {zone: \($1)}}" }
    return Assessment(
      cluster("controlPlane: {nodes: [\(items.joined(separator: ", "))]}\netcd: stacked"))
  }

  @Test func `each cluster gets the weakest cut under its own names and name order`() {
    let zones = ["a", "b", "c"]
    for nodes in [["m1", "m2", "m3"], ["x1", "x2", "x3"], ["z", "y", "x"]] {
      let row = assessment(nodes: nodes, zones: zones).tolerance(of: .etcdQuorum, against: .node)
      #expect(row?.figures?.weakestCut?.map(\.name) == Array(nodes.sorted().prefix(2)))
    }
  }

  @Test func `a witness names the cluster's own zone`() {
    let oneZone = [Requirements.Failures(className: "zone", count: 1)]
    for zones in [["a", "a", "b"], ["west", "west", "east"], ["a", "b", "b"]] {
      let result = assessment(nodes: ["m1", "m2", "m3"], zones: zones)
        .survives(oneZone, service: .controlPlane)
      #expect(result == .fails(witness: [Element(.domain("zone"), zones[1])]))
    }
  }

  @Test func `requirements with different counts do not share an answer`() {
    let spread = assessment(nodes: ["m1", "m2", "m3"], zones: ["a", "b", "c"])
    func result(_ count: Int) -> Assessment.Survival {
      spread.survives([.init(className: "zone", count: count)], service: .controlPlane)
    }
    #expect(result(1) == .survives)
    #expect(result(2) == .fails(witness: ["a", "b"].map { Element(.domain("zone"), $0) }))
    #expect(result(1) == .survives)
  }
}
