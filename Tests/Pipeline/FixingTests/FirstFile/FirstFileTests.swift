import CheckPipeline
import ClusterModel
import Fixing
import InputLoading
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// The three checks on a hand-written file are exact, and their fixes lead to a clean result.
@Suite struct FirstFileTests {
  private static let evenCount: Set = ["etcd-even-member-count", "etcd-two-members"]
  private static let timings: Set = [
    "leader-elect-lease-not-greater-than-renew",
    "leader-elect-renew-not-greater-than-jittered-retry",
  ]
  private static let coverage: Set = ["etcd-servers-incomplete"]

  @Test(.slow, arguments: [false, true])
  func `each fault is found exactly when it is present, and then fixed`(isDescription: Bool) throws
  {
    var (named, counted, fixed) = (0, 0, 0)
    for seed in (0..<300 as Range<UInt64>).sliced {
      var truth = KnownCluster(seed: seed)
      let file = TypedFile(isDescription ? truth.description() : truth.spec())
      let comment: Comment = "seed \(seed)\n\(file.text)"
      #expect(file.reading.problems.map(\.problem.message) == [], comment)
      let cluster = try #require(file.reading.describedClusters.first, comment)
      #expect(cluster.controlPlaneNodes.count == truth.nodeCount, comment)
      #expect(cluster.etcd.voters.count == truth.memberCount, comment)
      #expect(cluster.etcd.topology?.value == (truth.isStacked ? .stacked : .external), comment)
      let findings = file.findings
      let rules = Set(findings.map(\.rule))
      #expect(!rules.isDisjoint(with: Self.evenCount) == truth.hasEvenCount, comment)
      #expect(!rules.isDisjoint(with: Self.timings) == truth.hasBadTimings, comment)
      #expect(!rules.isDisjoint(with: Self.coverage) == !truth.missing.isEmpty, comment)
      #expect(!rules.contains("description-key-unread"), comment)
      if let finding = findings.first(where: { Self.coverage.contains($0.rule) }) {
        let names = truth.missing.map(truth.label).joined(separator: ", ")
        let count = Words.counted(truth.missing.count, "member")
        #expect(finding.label == "missing \(truth.areEndpointsMatched ? names : count)", comment)
        if truth.areEndpointsMatched { named += 1 } else { counted += 1 }
      }
      guard truth.areEndpointsMatched || truth.missing.isEmpty else { continue }
      let after = file.fixed.improved
      // A new member is marked, because its address is unknown.
      let isMarked = ["# replace: ", "replace-this-"].contains(
        where: after.text.contains)
      let left = after.findings.filter { $0.severity > .note }.map(\.rule)
        .filter { $0 != "placeholder-left" || !isMarked }
      #expect(
        left + after.reading.problems.map(\.problem.message) == [],
        "\(comment)\nbecame\n\(after.text)")
      if !rules.isEmpty { fixed += 1 }
    }
    #expect(Sample.isPartial || named >= 30 && counted >= 15 && fixed >= 150)
  }
}

/// A `cluster.yaml` that exists only in memory.
struct TypedFile {
  let text: String
  let reading: Reading
  private var list = InputList()
  private var options = Options()

  init(_ text: String, path: String = "cluster.yaml", origin: InputList.Origin = .named) {
    self.text = text
    options.jobs = 1
    let file = SourceFile(id: FileID(0), path: path, text: text)
    list.inputs = [.init(file: file, origin: origin)]
    reading = Reading.read(list, options: options, isClosed: true)
  }

  var findings: [Finding] { Checking.report(of: reading, options: options).findings }

  /// The file after `check --fix --unsafe-fixes`.
  var fixed: TypedFile {
    applying(Fixer.fix(list, options: options, way: .fix(unsafe: true)) { _ in nil }.changes)
  }

  /// The file after each fix that an editor offers.
  var quickFixed: [String] {
    let verifier = FixVerifier(list, reading: reading, options: options)
    let fixes = findings.flatMap { finding in
      finding.fixes.compactMap { verifier.verified($0, for: finding) }
    }
    return fixes.map { fix in
      var bytes = Array(text.utf8)
      for edit in fix.edits.sorted(by: { $0.span.start > $1.span.start }) {
        bytes.replaceSubrange(edit.span.range, with: edit.replacement.utf8)
      }
      return String(decoding: bytes, as: UTF8.self)
    }
  }

  /// The file after `improve --write`.
  var improved: TypedFile { applying(improvement.changes) }

  var improvement: FixResult { improvement(surviving: []) }

  func improvement(surviving goals: [Requirements.Survive]) -> FixResult {
    Fixer.fix(list, options: options, way: .improve(surviving: goals, unsafe: false)) { _ in nil }
  }

  func applying(_ changes: [FixResult.Change]) -> TypedFile {
    changes.first.map { TypedFile(String(decoding: $0.after, as: UTF8.self), path: $0.path) }
      ?? self
  }
}
