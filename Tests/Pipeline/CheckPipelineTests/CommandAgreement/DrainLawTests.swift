import CheckPipeline
import ClusterModel
import FaultTolerance
import OutputSupport
import Reports
import TestSupport
import Testing

@Suite struct DrainLawTests {
  /// At most this many machines of each kind are tried in a cluster.
  private static let maxMachines = 3

  @Test
  func `if what-if says that a machine takes a service down, can-drain never says yes`() {
    var (outages, onWorkers, yeses) = (0, 0, 0)
    for item in LawCorpus.all {
      guard let cluster = item.cluster else { continue }
      let workers = cluster.stated.workerNames.sorted()
      let machines = [cluster.nodes.map(\.name), cluster.balancers.map(\.name), workers]
      for name in Set(machines.flatMap { $0.prefix(Self.maxMachines) }) {
        let isYes = DrainQuestion(machines: [name]).report(of: item.reading).status == .yes
        if isYes { yeses += 1 }
        // The corpus is large, so other answers are compared only for workers.
        guard isYes || workers.contains(name) else { continue }
        do {
          guard try isDown(without: name, item.reading) else {
            #expect((try? isDown(without: "machine=\(name)", item.reading)) != true, item.comment)
            continue
          }
        } catch {
          Issue.record("what-if refuses \(name) (\(error)) in \(item.comment)")
          continue
        }
        outages += 1
        if cluster.runsControlPlanePart(name) { onWorkers += 1 }
        #expect(!isYes, "\(name) in \(item.comment)")
      }
    }
    Sample.expectCases(outages, atLeast: 20)
    #expect(Sample.isPartial || onWorkers >= 3, "\(onWorkers)")
    Sample.expectCases(yeses, atLeast: 100)
  }

  /// Throws if `what-if` refuses the name.
  private func isDown(without failure: String, _ reading: Reading) throws -> Bool {
    var question = WhatIfQuestion()
    question.failures = [failure]
    guard case .services(let outcomes, _) = try question.report(of: reading).clusters[0].answer
    else { throw Refusal("the answer is not about services") }
    return outcomes.contains { $0.status == .down }
  }

  @Test(arguments: ["w1", "edge"])
  func `a worker that is the only load balancer is a single point of failure`(balancer: String)
    throws
  {
    let spec = """
      apiVersion: haplan.dev/v1alpha1
      kind: Cluster
      metadata: {name: shop}
      spec:
        controlPlane: {nodes: [a, b, c]}
        etcd: stacked
        loadBalancers: [{name: \(balancer), kind: nginx, address: 10.4.0.9}]

      """
    let rows = ["a", "b", "c"].enumerated().map {
      "\($1) Ready control-plane 9d v1.33.1 10.4.0.\($0 + 1)"
    }
    let nodes =
      (["NAME STATUS ROLES AGE VERSION INTERNAL-IP"] + rows + [
        "w1 Ready <none> 9d v1.33.1 10.4.0.9", "w2 Ready <none> 9d v1.33.1 10.4.0.8", "",
      ]).joined(separator: "\n").replacing(" ", with: "   ")
    let reading = try LawCase("shop", [("cluster.yaml", spec), ("nodes.txt", nodes)]).reading
    #expect(try isDown(without: "w1", reading) && !isDown(without: "w2", reading))
    #expect(DrainQuestion(machines: ["w1"]).report(of: reading).reason == .outage)
    #expect(DrainQuestion(machines: ["w2"]).report(of: reading).status == .yes)
  }
}
