import ClusterModel
import Rules
import Syntax
import Testing

/// Tests how the rule engine turns violations into findings.
struct RuleEngineTests {
  @Test func `superseded findings are dropped`() {
    var maker = ClusterMaker(nodes: 3)
    maker.add(.scheduler, ["leader-elect-retry-period": "0s", "leader-elect-lease-duration": "5s"])
    #expect(Verdicts(maker.view()).names == ["leader-elect-nonpositive"])
  }

  @Test func `only findings on the same subject are superseded`() {
    var maker = ClusterMaker(nodes: 3)
    maker.add(.scheduler, machine: "m1", ["leader-elect-retry-period": "0s"])
    maker.add(.scheduler, machine: "m2", ["leader-elect-retry-period": "4s"])
    let names = Verdicts(maker.view()).names
    #expect(names == ["leader-elect-nonpositive", "leader-elect-too-few-renew-attempts"])
  }

  @Test func `shared flags are reported once and per-machine flags separately`() {
    var shared = ClusterMaker(nodes: 3)
    shared.add(.scheduler, ["leader-elect-lease-duration": "8s"])
    let told = Verdicts(shared.view()).findings.filter { $0.severity == .error }
    #expect(told.count == 1)
    #expect(told.first?.message.hasPrefix("kube-scheduler: lease 8s is not greater than ") == true)

    var own = ClusterMaker(nodes: 3)
    for machine in ["m1", "m2"] {
      own.add(.scheduler, machine: machine, ["leader-elect-lease-duration": "8s"])
    }
    let each = Verdicts(own.view()).findings.filter(\.stopsComponent).map(\.message)
    #expect(each.map { $0.prefix(20) } == ["kube-scheduler on m1", "kube-scheduler on m2"])
  }

  /// A rule that reports three violations out of order, one of them twice.
  private struct Chatter: Rule {
    static let about = RuleMetadata(
      name: "chatter", category: .quorum, grades: [.error, .advice], summary: "", rationale: "",
      remedy: "", sources: [], examples: [])

    func violations(in view: ClusterView) -> [Violation] {
      var late = Violation("late", at: Span(FileID(0), 9, 10))
      late.concernsDefaultValue = true
      var advice = Violation("advice", at: Span(FileID(0), 1, 2))
      advice.grade = .advice
      return [late, Violation("twice", at: Span(FileID(0), 3, 4)), advice]
        + [Violation("twice", at: Span(FileID(0), 3, 4))]
    }
  }

  private static func said(
    _ profile: Profile, _ severities: [String: Severity] = [:]
  ) -> [String] {
    let view = ClusterMaker(nodes: 1).view(profile)
    return RuleEngine.findings(
      in: view, rules: [Chatter.self], loudness: { severities[$0.name] ?? $2 }, edits: { _ in [] }
    ).map { "\($0.severity) \($0.message)" }
  }

  @Test func `findings are graded, sorted and deduplicated`() {
    #expect(Self.said(.lab) == ["note twice", "note late"])
    #expect(Self.said(.standard) == ["note advice", "error twice", "note late"])
    let asked = Self.said(.lab, ["chatter": .warning])
    #expect(asked == ["warning advice", "warning twice", "note late"])
  }

  /// A rule that reports one cause at three locations, and a second cause once.
  private struct Repeater: Rule {
    static let about = RuleMetadata(
      name: "repeater", category: .quorum, grades: [.error], summary: "", rationale: "",
      remedy: "", sources: [], examples: [])

    func violations(in view: ClusterView) -> [Violation] {
      [("a", 1), ("b", 3), ("a", 5), ("a", 7)].map { cause, place in
        var violation = Violation(cause, at: Span(FileID(0), place, place + 1))
        violation.cause = cause
        violation.fixes = [
          Fix("mend \(cause)", safety: .safe, [.replaceText(violation.span, "x")])
        ]
        return violation
      }
    }
  }

  @Test func `one cause gets one finding with every location and one fix`() {
    var changes: [Int] = []
    let findings = RuleEngine.findings(in: ClusterMaker(nodes: 3).view(), rules: [Repeater.self]) {
      changes.append($0.changes.count)
      return []
    }
    #expect(findings.map(\.message) == ["a", "b"])
    #expect(findings.map { $0.related.map(\.span.start) } == [[5, 7], []])
    #expect(changes == [3, 1])
  }

  @Test func `the node count of a spec does not select the profile`() {
    #expect(ClusterMaker(nodes: 1).view().cluster.profile == .standard)
    #expect(ClusterMaker(nodes: 3).view().cluster.profile == .standard)
  }
}

extension Cluster {
  fileprivate var profile: Profile { ProfileChoice.profile(of: self) }
}
