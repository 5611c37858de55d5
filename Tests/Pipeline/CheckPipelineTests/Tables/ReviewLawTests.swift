import CheckPipeline
import ClusterModel
import FaultTolerance
import Fixing
import Foundation
import InputLoading
import OutputSupport
import PipelineTestSupport
import Reports
import Rules
import TestSupport
import Testing

/// Each result in the review table agrees with the JSON and with brute force, now and after the fix.
@Suite struct ReviewLawTests {
  private struct Page {
    let markdown: String
    let assessment: Assessment
    let messages: [String]
    /// The JSON of the service `control-plane`.
    let service: [String: Any]

    init(_ repository: TestRepository) throws {
      var options = Options()
      options.paths = [repository.path]
      options.jobs = 1
      let list = Reading.gather(options)
      let reading = Reading.read(list, options: options)
      let review = DesignReview(list, reading: reading, options: options)
      let report = review.added(to: TableReporter.report(of: reading))
      markdown = String(decoding: TableMarkdown.render(report), as: UTF8.self)
      assessment = try #require(report.clusters.first)
      messages = review.check.findings.filter { $0.severity > .note }.map(\.message)
      let json = try JSONSerialization.jsonObject(
        with: Data(TableJSON.form(report.files).render(report)))
      let cluster = ((json as? [String: Any])?["clusters"] as? [[String: Any]])?.first
      let services = cluster?["services"] as? [[String: Any]]
      service = try #require(services?.first { $0["name"] as? String == "control-plane" })
    }

    /// Returns the rows of the table whose first heading is this one.
    func rows(under heading: String) -> [[String]] {
      markdown.filter { $0 != "*" }.split(separator: "\n", omittingEmptySubsequences: false)
        .drop { !$0.hasPrefix("| \(heading) |") }.dropFirst(2).prefix { $0.hasPrefix("|") }
        .map { $0.dropFirst(2).dropLast(2).components(separatedBy: " | ") }
    }

    /// Returns every set of failures that a row's title stands for. "Any other" stands for none.
    func scenarios(of title: String) -> [[Element]] {
      let title = title.lowercased()
      // The crash of a process is not the loss of the machine that the title names.
      if title.hasPrefix("a crash of") { return [] }
      let cluster = assessment.cluster
      let nodes = Dictionary(grouping: cluster.nodes.indices, by: cluster.isControlPlaneNode)
        .mapValues { $0.map { Element(.node, cluster.nodes[$0].name) } }
      let kinds = [
        "machine": assessment.elements(of: .machine),
        "zone": assessment.elements(of: .domain("zone")),
        "control-plane node": nodes[true] ?? [], "etcd host": nodes[false] ?? [],
        "load balancer": assessment.elements(of: .loadBalancer),
      ]
      let counted = title.matches(
        of:
          /(?:(?:any|all) (\d+)|(both)|either) (machine|zone|control-plane node|etcd host|load balancer)/
      ).flatMap { match -> [[Element]] in
        let elements = kinds[String(match.3)] ?? []
        let count = min(elements.count, match.1.flatMap { Int($0) } ?? (match.2 == nil ? 1 : 2))
        return (0..<1 << elements.count).filter { $0.nonzeroBitCount == count }.map { mask in
          elements.indices.filter { mask >> $0 & 1 == 1 }.map { elements[$0] }
        }
      }
      let words = title.replacing(/the link between \w+ and \w+/, with: "").split {
        " ,".contains($0)
      }
      let named = ((kinds["machine"] ?? []) + (kinds["zone"] ?? [])).filter {
        words.contains($0.name[...])
      }
      return counted + named.map { [$0] } + (title == "the current state" ? [[]] : [])
    }

    /// Checks a cell against every scenario of its row, and returns their number.
    func verify(_ cell: String, for title: String, _ comment: Comment) -> Int {
      let lost = scenarios(of: title).map { failed in
        let states = (assessment.onceStarted ?? assessment).afterFailing(failed)
        return FailureEffect.services.count { states[$0] == .down }
      }
      if cell.hasPrefix("up") || cell.hasPrefix("unknown: up") {
        #expect(lost.allSatisfy { $0 == 0 }, "\(title): \(comment)")
      } else if cell == "down" || cell.hasPrefix("down:") {
        #expect(lost.allSatisfy { $0 == FailureEffect.services.count }, "\(title): \(comment)")
      } else if !cell.hasPrefix("unknown"), !lost.isEmpty, !title.contains("other") {
        #expect(lost.contains { $0 > 0 }, "\(title): \(comment)")
      }
      return lost.count
    }
  }

  @Test func `each result holds, and the fixed file has the promised ones`() throws {
    var (scenarios, fixes) = (0, 0)
    for seed in Array(0..<80 as Range<UInt64>).sampled.sliced {
      if Sample.hasEnough(scenarios, fixes) { break }
      let file = CrowdedFile(seed: seed)
      let repository = try TestRepository([(file.path, file.text)])
      let page = try Page(repository)
      let comment: Comment = "seed \(seed)\n\(file.text)\(page.markdown)"
      // Findings with the same fix share a row.
      let named = page.rows(under: "Severity").flatMap {
        $0[1].filter { $0 != "\\" }.components(separatedBy: "; ")
      }
      // An unmet requirement has a row of its own, and is a finding only if no other one has its fix.
      let unmet = page.messages.filter { $0.hasPrefix("requirement ") && $0.contains("is not met") }
      let expected = page.messages.filter { !unmet.contains($0) || named.contains($0) }
      #expect(
        named.sorted() == expected.flatMap { $0.components(separatedBy: "; ") }.sorted(), comment)
      #expect(page.rows(under: "Requirement").count == page.assessment.requirements.count, comment)
      let rows = page.rows(under: "Failure")
      for row in rows { scenarios += page.verify(row[1], for: row[0], comment) }
      verifyJSON(of: page, rows, comment)

      let result = CommandRunner(repository: repository).run(
        SuggestedCommand(
          ["improve", "--write", "--unsafe-fixes", repository.path], input: CommandInput(paths: []))
      )
      guard result.obstacles.isEmpty, !result.changes.isEmpty, !named.isEmpty else { continue }
      let fixed = try Page(repository)
      for row in rows {
        // A table without a column for the fix promises that no result changes.
        let promised = row[row.count - 1]
        scenarios += fixed.verify(promised, for: row[0], comment)
        let own = fixed.rows(under: "Failure").first { $0[0] == row[0] }?[1]
        #expect((own ?? promised) == promised, comment)
      }
      fixes += 1
    }
    Sample.expectCases(scenarios, atLeast: 1000)
    Sample.expectCases(fixes, atLeast: 40)
  }

  /// The table marks exactly the machines and zones that the JSON calls single points of failure.
  private func verifyJSON(of page: Page, _ rows: [[String]], _ comment: Comment) {
    guard page.service["status"] as? String == "works" else { return }
    let points = (page.service["singlePointsOfFailure"] as? [String] ?? []).filter {
      $0.hasPrefix("machine:") || $0.hasPrefix("zone:")
    }
    let singles = rows.map { (row: $0, failed: page.scenarios(of: $0[0]).filter { $0.count == 1 }) }
    for (row, failed) in singles {
      let isFatal = !row[1].hasPrefix("up") && !row[1].hasPrefix("unknown")
      // A title such as "Any 1 load balancer" stands for the machines in that role.
      let labels = failed.map { $0[0].isDomain ? $0[0].label : Element(.machine, $0[0].name).label }
      #expect(labels.allSatisfy { points.contains($0) == isFatal }, "\(row): \(comment)")
    }
    #expect(
      points.isEmpty != page.markdown.contains(/\| \*\*(down|API(?! servers)|kubelets)/), comment)
  }
}
