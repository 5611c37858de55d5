import HaplanKit
import Reporting
import Rules
import TestSupport
import Testing

/// `check` never passes a cluster that it calls down, and no typo switches it off.
@Suite struct VerdictLawTests {
  @Test func `a cluster that is down has an error`() {
    var down = 0
    for item in LawCorpus.all where item.reading.problems.isEmpty && item.reading.faults.isEmpty {
      if Sample.hasEnough(down) { break }
      let report = item.check
      guard report.clusters.contains(where: { $0.summary.headline.hasPrefix("down") }) else {
        continue
      }
      let findings = report.findings + report.suppressed.map(\.finding)
      #expect(findings.contains { $0.severity == .error }, item.comment)
      down += 1
    }
    Sample.expectCases(down, atLeast: 35)
  }

  private static let descriptions = [
    ["name: shop", "masters: 2", "etcd: stacked"],
    ["control_plane_nodes: 2", "workers: 4"],
    ["controlPlaneNodes: 3", "etcd_members: 3", "failures_to_tolerate: 2"],
    ["masters: 3", "etcd: stacked", "survive: [2 machines]"],
  ]

  /// Each key loses one inner letter, or has two neighboring ones swapped.
  @Test(arguments: descriptions.sampled.sliced)
  func `one typo never makes a failing description pass in silence`(lines: [String]) throws {
    let text = lines.joined(separator: "\n") + "\n"
    let intact = try LawCase("intact", [("prod.yaml", text)])
    try #require(intact.check.findings.contains { $0.severity == .error })
    for key in lines.map({ Array($0.prefix { $0 != ":" }) }) {
      for index in Array(1..<key.count - 1).sampled
      where key[index...index + 1].allSatisfy(\.isLetter) {
        var shorter = key
        shorter.remove(at: index)
        var swapped = key
        swapped.swapAt(index, index + 1)
        for typo in [shorter, swapped] {
          let item = try LawCase(
            "typo", [("prod.yaml", text.replacing(String(key) + ":", with: String(typo) + ":"))])
          let report = item.check
          #expect(
            report.findings.contains { $0.severity >= .warning } || !report.uncheckedPaths.isEmpty
              || !item.reading.problems.isEmpty, item.comment)
          if item.reading.describedClusters.isEmpty {
            #expect(item.isWorse(than: intact), item.comment)
          }
        }
      }
    }
  }
}
