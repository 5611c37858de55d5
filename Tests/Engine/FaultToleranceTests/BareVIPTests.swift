import ClusterModel
import FaultTolerance
import Testing

/// A VIP without a proxy needs one machine that can hold it and whose own API server works.
@Suite struct BareVIPTests {
  @Test(arguments: [("keepalived", false), ("kube-vip", false), ("haproxy", true)])
  func `only a proxy reaches the API server of another node`(kind: String, isUp: Bool) {
    let assessment = Assessment(
      cluster(
        """
        controlPlane: {endpoint: "10.2.0.9:6443", nodes: [{name: m1}, {name: m2}, {name: m3}]}
        etcd: stacked
        loadBalancers:
          - {name: v1, kind: \(kind), node: m1, vip: 10.2.0.9}
          - {name: v2, kind: \(kind), node: m2, vip: 10.2.0.9}
        """))
    let node = Element(.node, "m1")
    #expect(assessment.afterFailing([node])[.controlPlane] == .works)
    let both = assessment.afterFailing([node, Element(.apiServer, "m2")])
    #expect(both[.controlPlane] == (isUp ? .works : .down))
  }
}
