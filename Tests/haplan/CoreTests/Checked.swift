import CheckPipeline
import ClusterModel
import CommandTestSupport
import FaultTolerance
import Foundation
import OutputSupport
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// The result of checking a few files in this process.
final class Checked {
  let files: [String: String]
  let cluster: Cluster
  private let reading: Reading
  private let options: Options

  // Most tests need only one of these two. None needs advice on topology, which takes a search.
  private(set) lazy var assessment = Assessment(cluster)
  private lazy var report = Checking.report(of: reading, options: options, detail: .findings)

  /// Checks the files as one cluster. `adjust` sets any other options of the command line.
  init(
    files: [String: String], profile: Profile = .standard,
    adjust: (inout Options) -> Void = { _ in }
  ) throws {
    let directory = try TemporaryDirectory(files: files)
    var options = Options()
    options.paths = files.keys.sorted().map { directory.file($0).path }
    options.merges = files.count > 1
    options.profile = profile
    options.jobs = 1
    adjust(&options)

    let reading = withExtendedLifetime(directory) { Reading.read(options) }
    try #require(reading.problems.map(\.problem.message) == [], "\(files)")

    self.files = files
    self.reading = reading
    self.options = options
    cluster = try #require(reading.models.first, "\(files)")
  }

  /// Checks a spec that consists of these lines.
  convenience init(_ lines: String..., profile: Profile = .standard) throws {
    let spec = (["name: shop"] + lines).joined(separator: "\n") + "\n"
    try self.init(files: ["shop.yaml": spec], profile: profile)
  }

  func findings(in categories: Rules.Category...) -> [Finding] {
    report.findings.filter { categories.contains($0.category) }
  }

  func findings(of rule: String) -> [Finding] { report.findings.filter { $0.rule == rule } }

  /// Returns the text of the input at which a finding points.
  func source(of finding: Finding) -> String? {
    report.files.file(finding.span.file)?.text(finding.span)
  }

  /// Returns the result after a finding's first fix, and how safe that is; `nil` if it has no fix.
  func applyingFix(of finding: Finding) throws -> (safety: Fix.Safety, result: Checked)? {
    guard let fix = finding.fixes.first else { return nil }

    var texts = files
    for edit in fix.edits.reversed() {
      let path = try #require(report.files.file(edit.span.file)).path
      let name = try #require(texts.keys.first { path.hasSuffix("/\($0)") })
      var bytes = Array(texts[name, default: ""].utf8)
      bytes.replaceSubrange(edit.span.range, with: edit.replacement.utf8)
      texts[name] = String(decoding: bytes, as: UTF8.self)
    }
    return (fix.safety, try Checked(files: texts) { $0.profile = options.profile })
  }
}

extension [Finding] {
  /// The findings as in `error[etcd-two-members] warning[etcd-learner-counted]`, in alphabetical order.
  var summary: String {
    map { "\($0.severity.rawValue)[\($0.rule)]" }.sorted().joined(separator: " ")
  }

  /// Expects this summary, and that the findings have the text.
  func expect(_ expected: String, text: String = "", at location: SourceLocation = #_sourceLocation)
  {
    #expect(summary == expected, sourceLocation: location)
    #expect(text.isEmpty || self.text.contains(text), "\(self.text)", sourceLocation: location)
  }

  /// The message, label, help, notes, related labels and fix titles of each finding, one on each line.
  var text: String {
    flatMap { finding in
      [finding.message, finding.label, finding.help].compactMap(\.self) + finding.notes
        + finding.related.map(\.message) + finding.fixes.map(\.title)
    }.joined(separator: "\n")
  }
}
