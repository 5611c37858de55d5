import CheckPipeline
import ClusterModel
import FaultTolerance
import PipelineTestSupport
import Reports
import Runbooks
import Syntax
import TestSupport
import Testing

/// However a cluster is named, referred to and filed, haplan finds its true machines and its true verdict,
/// or says that it does not know.
@Suite struct IdentityLawTests {
  private typealias Machine = DrawnCluster.Machine

  @Test func `the machines and the verdict are the true ones, or unknown`() throws {
    var (known, unknown) = (0, 0)
    for seed in (0..<Sample.rounds(300)).sliced {
      if Sample.hasEnough(known) { break }

      var random = SeededRandom(UInt64(4711 + seed))
      let drawn = DrawnCluster(&random)
      let files = drawn.files.shuffled(using: &random)
      let repository = try TestRepository(files)
      let reading = repository.read(random.oneIn(3) ? files.map(\.path) : nil)
      let input: Comment = "\(drawn)\n\(files.map { "--- \($0.path)\n\($0.text)" }.joined())"
      guard reading.problems.isEmpty, reading.clusters.count == 1 else {
        Issue.record(
          "\(reading.clusters.count) clusters, \(reading.problems.count) problems: \(input)")
        continue
      }

      #expect(misidentifiedNodes(of: reading.clusters[0], drawn) == [], input)
      #expect(wrongRemovals(in: reading, drawn) == [], input)

      let pairs = (0..<6).map { _ in Set(drawn.machines.shuffled(using: &random).prefix(2)) }
      let answers = (drawn.machines.map { [$0] } + pairs).compactMap { lost in
        isUp(without: lost, in: reading, drawn).map { (lost: lost, isUp: $0) }
      }
      let wrong = answers.filter { $0.isUp != drawn.isUp(without: $0.lost) }
      #expect(wrong.map { $0.lost.map(\.short) } == [], input)
      if answers.isEmpty { unknown += 1 } else { known += 1 }
    }

    Sample.expectCases(known, atLeast: 180)
    #expect(Sample.isPartial || unknown > 0, "a stale host name proves nothing")
  }

  /// Returns the nodes that have the hosts of several machines, or the hosts of another node's machine.
  private func misidentifiedNodes(of cluster: Cluster, _ drawn: DrawnCluster) -> [String] {
    var seen: Set<Machine> = []
    return cluster.nodes.filter { node in
      let machines = Set(([node.name] + node.addresses.map(\.value)).compactMap(drawn.machine))
      defer { seen.formUnion(machines) }
      let isInvented = machines.isEmpty && node.isControlPlane && drawn.listsNodes
      return machines.count > 1 || !seen.isDisjoint(with: machines) || isInvented
    }.map(\.name)
  }

  /// Returns the repairs that remove another machine than the dead one.
  private func wrongRemovals(in reading: Reading, _ drawn: DrawnCluster) -> [String] {
    drawn.members.compactMap { dead in
      var migrator = Migrator()
      migrator.dead = [drawn.name(dead)]
      let report = try? migrator.repair((reading.clusters, reading.parts), recovers: false)
      let words = report?.purpose?.split { " ,".contains($0) }.map(String.init) ?? []
      return words.compactMap(drawn.machine).contains { $0 != dead } ? report?.purpose : nil
    }
  }

  /// Returns the answer of `what-if`; `nil` if it is unknown, or if a name is refused.
  private func isUp(without lost: Set<Machine>, in reading: Reading, _ drawn: DrawnCluster) -> Bool?
  {
    // Without a list of the nodes, a stale backend is assumed to be a node whose files are missing.
    guard drawn.listsNodes || drawn.fault != .staleBackends else { return nil }

    var question = WhatIfQuestion()
    question.failures = lost.map(drawn.name).sorted()
    guard case .services(let outcomes, _)? = try? question.report(of: reading).clusters[0].answer,
      let status = outcomes.first(where: { $0.service == .apiWrite })?.status, status.reason == nil
    else { return nil }
    return status != .down
  }
}
