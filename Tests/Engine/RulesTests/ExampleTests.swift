import CheckPipeline
import ClusterModel
import Foundation
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// Runs every rule example through the whole pipeline with the strictest profile.
struct ExampleTests {
  /// One example of one rule.
  struct Case: Sendable, CustomTestStringConvertible {
    let about: RuleMetadata
    let number: Int

    var example: RuleMetadata.Example { about.examples[number] }
    var testDescription: String { "\(about.name) \(number + 1)" }
  }

  /// The categories whose examples are never sampled.
  private static let core: [Rules.Category] = [.quorum, .leaderElection, .etcdEndpoints]

  /// Every example, or in a sample the first bad example of each rule outside the core.
  static let cases = Catalog.rules.flatMap { rule -> [Case] in
    let all = rule.about.examples.indices.map { Case(about: rule.about, number: $0) }
    let isSampled = Sample.isQuick && !core.contains(rule.about.category)
    return isSampled ? Array(all.filter { $0.example.verdict == .bad }.prefix(1)) : all
  }

  @Test(arguments: cases)
  func `each rule reports the marked ranges of its examples, and its fix applies`(_ item: Case)
    throws
  {
    let marked = MarkedText(item.example.text)
    let report = try Self.check(marked.text, of: item.example)
    #expect(report.problems.problems.map(\.problem.message) == [], "the example is not valid input")
    let own = report.findings.filter { $0.rule == item.about.name }
    switch item.example.verdict {
    case .good:
      #expect(marked.ranges.isEmpty)
      #expect(own.map(\.message) == [])
    case .bad:
      #expect(own.map(\.span.range) == marked.ranges, "\(own.map(\.message))")
      #expect(Set(own.map(\.span.file)).count == 1)
      try expectFix(item, own, marked.text)
    }
  }

  /// The first good example of each rule, which `explain` shows as correct.
  static let fine = Catalog.rules.compactMap { rule in
    rule.about.examples.firstIndex { $0.verdict == .good }.map {
      Case(about: rule.about, number: $0)
    }
  }

  @Test(arguments: fine.sampled)
  func `the first good example passes every rule`(_ item: Case) throws {
    let report = try Self.check(item.example.text, of: item.example, profile: nil)
    // An example may show only the part of a cluster that its rule is about.
    let findings = report.findings.filter { $0.severity > .note && $0.rule != "no-cluster-checked" }
    #expect(findings.map(\.message) == [])
  }

  private func expectFix(_ item: Case, _ own: [Finding], _ text: String) throws {
    guard let fixed = item.example.fixed else { return }
    let fix = try #require(own.first?.fixes.first, "no fix")
    let result = Self.applying(fix.edits, to: text)
    #expect(result == fixed)
    let again = try Self.check(result, of: item.example)
    #expect(again.findings.filter { $0.rule == item.about.name }.map(\.message) == [])
  }

  private static func applying(_ edits: [TextEdit], to text: String) -> String {
    var bytes = Array(text.utf8)
    for edit in edits.reversed() {
      bytes.replaceSubrange(edit.span.range, with: edit.replacement.utf8)
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// Checks an example with `text` as its main file, together with any additional files.
  private static func check(
    _ text: String, of example: RuleMetadata.Example, profile: Profile? = .prod
  ) throws -> CheckReport {
    var texts = example.beside
    texts[example.fileName] = text
    let directory = try TemporaryDirectory(files: texts)
    var options = Options()
    let input = example.beside.isEmpty ? directory.file(example.fileName) : directory.url
    options.paths = [input.path]
    options.profile = profile
    return Checking.report(of: Reading.read(options), options: options)
  }
}
