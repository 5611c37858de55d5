import CheckPipeline
import ClusterModel
import FaultTolerance
import Foundation
import PipelineTestSupport
import Reports
import Rules
import Runbooks
import Syntax
import TestSupport
import Testing

/// The same cluster gets the same answer, however its hosts are spelled and its files are found.
@Suite struct RouteLawTests {
  private static let cases = (LawCorpus.examples + LawCorpus.recorded).filter {
    $0.reading.problems.isEmpty && !$0.reading.clusters.isEmpty
  }

  @Test(arguments: Respelling.allCases)
  func `another spelling of the hosts changes nothing`(_ respelling: Respelling) throws {
    var count = 0
    for input in Self.cases + [try LawCase("IPv6 and host names", Self.mixedHosts)] {
      // A directory or a pod may be named after a host, so only a spec can be respelled throughout.
      let isSpec = input.files.count == 1 && input.cluster?.formats == [.haplan]
      for onlyInReferences in isSpec ? [true, false] : [true] {
        guard let files = respelling.applied(to: input, onlyInReferences: onlyInReferences) else {
          continue
        }
        expectSameAnswers(input, try LawCase("\(respelling): \(input.name)", files))
        count += 1
      }
    }
    Sample.expectCases(count, atLeast: respelling == .ipv6Notation ? 1 : 50)
  }

  @Test func `files under sources are placed as in a scan`() throws {
    var count = 0
    for input in Self.cases where Self.isOneClusterOfAllFiles(input) {
      if Sample.hasEnough(count) { break }
      guard input.cluster?.formats.contains(.haplan) == false else { continue }

      let paths = input.files.map(\.path)
      let topLevel = paths.map { String($0.prefix { $0 != "/" }) }.uniqued
      for sources in [topLevel, paths].uniqued {
        let spec = (
          path: "zz.yaml",
          text:
            "apiVersion: haplan.dev/v1alpha1\nkind: Cluster\nmetadata: {name: all}\nspec: {sources: \(sources)}\n"
        )
        let repository = try TestRepository(input.files + [spec])
        for (route, reading) in [
          ("scan", repository.read()), ("spec", repository.read([spec.path])),
        ] {
          expectSameAnswers(input, reading, in: repository.path, "sources, \(route)")
        }
      }
      count += 1
    }
    Sample.expectCases(count, atLeast: 300)
  }

  @Test func `files that are passed by name are placed as in a scan`() throws {
    var count = 0
    for input in Self.cases where Self.isOneClusterOfAllFiles(input) && input.files.count > 1 {
      // Named command outputs need a shared address, so that another cluster's health proves nothing.
      guard input.reading.parts.count(where: \.isLive) < 2 else { continue }

      let repository = try TestRepository(input.files)
      expectSameAnswers(
        input, repository.read(input.files.map(\.path)), in: repository.path, "named")
      count += 1
    }
    Sample.expectCases(count, atLeast: 150)
  }

  /// Returns whether a scan takes every file at face value. Passing an example, a template or a page by
  /// name gives it more authority, which is meant to change the answer.
  private static func isOneClusterOfAllFiles(_ input: LawCase) -> Bool {
    input.reading.models.count == 1 && input.cluster?.files.count == input.files.count
      && input.reading.parts.allSatisfy { $0.authority > .sample }
      && input.reading.notices(isVerbose: false).isEmpty
  }

  private func expectSameAnswers(_ input: LawCase, _ other: LawCase) {
    expectSameAnswers(input, other.reading, in: other.directory, other.name.prefix { $0 != ":" })
  }

  private func expectSameAnswers(
    _ input: LawCase, _ reading: Reading, in directory: String, _ route: Substring
  ) {
    let expected = Self.answers(of: input.reading, in: input.directory)
    let found = Self.answers(of: reading, in: directory)
    let comment: Comment = "\(route): \(input.comment)"
    #expect(found == expected, comment)

    // A cluster that is down may need repairs, even if nothing changes.
    let steps = Self.stepCount(from: input.reading, to: reading)
    #expect(steps == 0 || steps == Self.stepCount(from: input.reading, to: input.reading), comment)
  }

  /// Returns the size of each cluster, its findings, and the result of losing each of its machines.
  /// A finding has no severity here, because some are errors only in a spec or in a named file.
  private static func answers(of reading: Reading, in directory: String) -> [String] {
    let findings = Checking.report(of: reading, options: Options()).findings.map { finding in
      let file = reading.file(finding.span.file)
      let line = file.map { LineMap($0.bytes).position(of: Int(finding.span.start)).line } ?? 0
      return "\(finding.rule) \(file?.path.dropFirst(directory.count) ?? ""):\(line)"
    }
    let clusters = reading.clusters.map { cluster in
      let assessment = Assessment(cluster)
      let losses = assessment.elements(of: .machine).map { machine in
        let statuses = assessment.afterFailing([machine])
        return Service.allCases.map {
          statuses[$0] == .down ? "d" : statuses[$0] == .works ? "u" : "?"
        }.joined()
      }
      return "\(cluster.nodes.count) nodes, \(cluster.etcd.members.count) members, "
        + "\(cluster.apiServers.count) API servers, \(cluster.balancers.count) load balancers: \(losses.sorted())"
    }
    return clusters + findings.uniqued.sorted()
  }

  private static func stepCount(from: Reading, to: Reading) -> Int {
    var migrator = Migrator()
    migrator.tool = .etcd
    let report = try? migrator.report(
      from: (from.clusters, from.parts), to: (to.clusters, to.parts))
    return report.map { $0.steps.count + $0.remainingWork.count } ?? 0
  }

  /// An input that has every kind of host, so that a sample of the cases has one too.
  private static let mixedHosts = [
    (
      path: "cluster.yaml",
      text: """
      controlPlane:
        nodes:
          - {name: m1, address: "fd00::a1"}
          - {name: m2, address: "fd00::a2"}
          - {name: m3}
      etcd: stacked
      loadBalancers: {count: 2, vip: "fd00::10"}

      """
    )
  ]
}
