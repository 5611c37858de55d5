import ClusterModel
import Testing

@testable import FaultTolerance

@Suite struct SurvivalTests {
  @Test func `missing names turn the figures into bounds`() {
    let spec = """
      controlPlane:
        nodes:
          - {name: m1, domains: {zone: a}}
          - {name: m2}
          - {name: m3, domains: {zone: c}}
      etcd: stacked
      loadBalancers: [{name: cloud, kind: cloud}]
      """
    let assessment = Assessment(cluster(spec))
    let row = assessment.tolerance(of: .controlPlane, against: "zone")
    #expect(row?.isUpperBound == true)
    #expect(row?.figures?.guaranteed == 1)
    let gap = assessment.unknowns.first { $0.about == "node:m2" }
    #expect(gap?.message == "m2 has no zone, so zone tolerance is at most 1")
    let survival = assessment.survives([.init(className: "zone", count: 1)], service: .controlPlane)
    #expect(survival == .unknown("m2 has no zone"))
  }

  @Test func `five zones survive a zone plus a node, and three do not`() {
    let five = Assessment(
      cluster("controlPlane: {zones: {a: 1, b: 1, c: 1, d: 1, e: 1}}\netcd: stacked"))
    let zoneAndNode = [("zone", 1), ("node", 1)].map { name, count in
      Requirements.Failures(className: name, count: count)
    }
    #expect(five.survives(zoneAndNode, service: .controlPlane) == .survives)
    #expect(five.survives([zoneAndNode[0]].withDrainedNode, service: .controlPlane) == .survives)
    let three = Assessment(cluster("controlPlane: {zones: {a: 1, b: 1, c: 1}}\netcd: stacked"))
    let witness: [Element] = ["zone:a", "node:master-2"]
    #expect(three.survives(zoneAndNode, service: .controlPlane) == .fails(witness: witness))
    #expect(three.afterFailing(witness)[.apiWrite] == .down)
    #expect(three.afterFailing(["zone:a"])[.controlPlane] == .works)
  }

  /// A leader-elected component that uses the load balancer still goes down with its own node.
  @Test func `leader-elected components go down with their nodes`() {
    let spec = "controlPlane: {count: 3, scheduler: {connectsTo: endpoint}}\netcd: stacked"
    let failed: [Element] = ["node:master-1", "scheduler:master-2", "scheduler:master-3"]
    let after = Assessment(cluster(spec)).afterFailing(failed)
    #expect(after[.scheduling] == .down)
    #expect(after[.reconciliation] == .works)
  }
}
