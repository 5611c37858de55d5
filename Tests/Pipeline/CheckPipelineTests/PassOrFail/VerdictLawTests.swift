import CheckPipeline
import ClusterModel
import OutputSupport
import Reports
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

  @Test func `a cluster that is marked x fails the run, or the last line says why it does not`() {
    var marked = 0
    for item in LawCorpus.all where item.reading.problems.isEmpty {
      let report = item.check
      let names = report.clusters.filter { $0.summary.mark == "x " }.map(\.name)
      marked += names.count
      if names.isEmpty || report.fails { continue }

      let reasons = report.passReasons
      #expect(reasons.map(\.cluster) == names, item.comment)
      let text = CheckText.render(report, on: Terminal(width: .max), ending: .init())
      let lastLine = String(decoding: text, as: UTF8.self).split(separator: "\n").last ?? ""
      for (_, reason) in reasons {
        switch reason {
        case .lab: #expect(lastLine.contains(" a lab") || lastLine.contains(" labs"), item.comment)
        case .accepted:
          #expect(lastLine.contains(" is accepted"), item.comment)
          #expect(!report.suppressed.isEmpty || report.changesRules, item.comment)
        case .guess:
          #expect(lastLine.contains("rests on a guess"), item.comment)
          // A scan prints the step below the cluster's headline.
          #expect(String(decoding: text, as: UTF8.self).contains("to confirm"), item.comment)
        }
      }
    }
    Sample.expectCases(marked, atLeast: 100)
  }

  @Test func `a fault that rests on a guess fails the run once the guess is confirmed`() throws {
    // Few inputs rest on a guess, so a sample may have none besides this one.
    let guessed = try LawCase(
      "a guessed count",
      [
        ("main.tf", "variable \"control_plane_count\" {\n  default = 2\n}\n"),
        ("terraform.tfvars.example", "control_plane_count = 3\n"),
      ])
    var confirmed = 0
    for original in [guessed] + LawCorpus.all where original.cluster != nil {
      var item = original
      var options = Options()
      var rounds = 0
      while case let report = Checking.report(of: item.reading, options: options), !report.fails,
        case .guess(let step)? = report.passReasons.first?.reason
      {
        rounds += 1
        try #require(rounds <= 3, item.comment)
        var taker = StepTaker(item, try #require(item.cluster, item.comment), options: options)
        guard taker.take(step) else { break }

        options = taker.options
        item = try LawCase(item.name, taker.files, options: options)
        #expect(item.reading.problems.isEmpty, item.comment)
        if item.check.fails { confirmed += 1 }
      }
    }
    Sample.expectCases(confirmed, atLeast: 20)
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
