import ClusterModel
import TestSupport
import Testing

@testable import FaultTolerance

/// Compares the model of dependencies with a direct simulation of every set of failures.
@Suite struct DependencyTests {
  private static let nodes = ["m1", "m2", "m3"]
  private static let workers = ["w1", "w2"]

  /// Three stacked nodes and two workers in random zones, with a webhook and an external service.
  private struct Layout {
    var zones: [String: String] = [:]
    let webhookHosts: [String]
    let blocks: [Webhook.Block]
    let serviceHosts: [String]
    let dependent: String

    init(seed: UInt64) {
      var random = SeededRandom(seed)
      func hosts() -> [String] {
        Array((nodes + workers).shuffled(using: &random).prefix(random.number(1...3)))
      }
      webhookHosts = hosts()
      serviceHosts = hosts()
      blocks = Array(Webhook.Block.allCases.shuffled(using: &random).prefix(random.number(1...3)))
      dependent = Dependency.Dependent.all[random.number(0...7)].name
      for name in nodes + workers { zones[name] = "z\(random.number(1...3))" }
    }

    var spec: String {
      func list(_ names: [String]) -> String {
        names.map { "{name: \($0), domains: {zone: \(zones[$0] ?? "")}}" }.joined(separator: ", ")
      }
      let blocked = blocks.map(\.rawValue).joined(separator: ", ")
      return """
        controlPlane: {nodes: [\(list(nodes))]}
        etcd: stacked
        webhooks: [{name: hook, blocks: [\(blocked)], nodes: [\(list(webhookHosts))]}]
        dependencies: [{name: extra, neededBy: [\(dependent)], nodes: [\(list(serviceHosts))]}]
        """
    }

    /// Returns the services that are down without these machines, zones and dependencies.
    func down(without failed: Set<String>) -> Set<Service> {
      func isLost(_ host: String) -> Bool {
        failed.contains(host) || failed.contains(zones[host] ?? "")
      }
      let serving: Set<Service> = [.apiWrite, .nodeHeartbeats, .scheduling, .reconciliation]
      var down = nodes.count(where: isLost) > 1 ? serving.union([.etcdQuorum]) : []
      if failed.contains("hook") || webhookHosts.allSatisfy(isLost) {
        if blocks.contains(.leases) { down.formUnion([.scheduling, .reconciliation]) }
        if blocks.contains(.heartbeats) { down.insert(.nodeHeartbeats) }
        if blocks.contains(.writes) { down.insert(.apiWrite) }
      }
      if failed.contains("extra") || serviceHosts.allSatisfy(isLost) {
        switch dependent {
        case "etcd": down.formUnion(serving.union([.etcdQuorum]))
        case "kube-apiserver": down.formUnion(serving)
        case "kube-scheduler": down.insert(.scheduling)
        case "kube-controller-manager": down.insert(.reconciliation)
        default: down.formUnion(serving.filter { $0.rawValue == dependent })
        }
      }
      return down.isEmpty ? down : down.union([.controlPlane])
    }
  }

  private func subsets(of elements: [Element]) -> [[Element]] {
    (0..<1 << elements.count).map { bits in
      elements.indices.filter { bits >> $0 & 1 == 1 }.map { elements[$0] }
    }
  }

  @Test(arguments: (0..<40 as Range<UInt64>).sampled)
  func `every set of failures has the simulated outcome`(seed: UInt64) {
    let layout = Layout(seed: seed)
    let assessment = Assessment(cluster(layout.spec))
    let classes: [FailureClass] = [
      .machine, .domain("zone"), .dependency(.webhook), .dependency(.external),
    ]
    let wrong = subsets(of: classes.flatMap(assessment.elements)).first { failed in
      let down = assessment.afterFailing(failed).filter { $0.value == .down }.keys
      return Set(down) != layout.down(without: Set(failed.map(\.name)))
    }
    #expect(wrong == nil, "\(layout.spec)")
    for failureClass in classes {
      let elements = assessment.elements(of: failureClass)
      for service in Service.allCases {
        let smallest = subsets(of: elements)
          .filter { layout.down(without: Set($0.map(\.name))).contains(service) }.map(\.count).min()
        let row = assessment.tolerance(of: service, against: failureClass)
        #expect(row?.figures?.guaranteed == smallest.map { $0 - 1 } ?? elements.count)
      }
    }
  }

  @Test func `an outage is stuck only if the webhook is its cause`() {
    let assessment = Assessment(
      cluster(
        """
        controlPlane: {nodes: [m1, m2, m3]}
        etcd: stacked
        webhooks: [{name: hook, blocks: [leases], nodes: [w1]}]
        """))
    let worker = assessment.outcomes(afterFailing: [Element(.node, "w1")])
    #expect(
      worker.filter { $0.recovery != nil }.map(\.service) == [
        .scheduling, .reconciliation, .controlPlane,
      ])
    let quorum = assessment.outcomes(afterFailing: [Element(.node, "m1"), Element(.node, "m2")])
    #expect(quorum.allSatisfy { $0.status == .down && $0.recovery == nil })
  }
}
