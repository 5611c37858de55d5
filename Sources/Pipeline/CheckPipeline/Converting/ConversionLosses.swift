internal import ClusterModel
internal import FaultTolerance
internal import InputLoading
internal import Reports
internal import Rules
internal import Syntax

/// The sentences that name what a converted spec lacks.
struct ConversionLosses {
  /// The facts that a spec has no key for.
  var facts: [String] = []
  /// The parts of the summary that change as a result.
  var answers: [String] = []

  var all: [String] { facts + answers }

  /// Returns the losses of each cluster, by evaluating its spec like the original.
  static func all(of reading: Reading, specs: [Cluster], in converted: Reading)
    -> [ConversionLosses]
  {
    let (old, new) = (Side(reading), Side(converted))
    return zip(reading.clusters, specs).map { cluster, spec in
      let (before, after) = (old.assessment(of: cluster), new.assessment(of: spec))
      let kept = new.rules(of: spec)
      let known = old.rules(of: cluster)
      let raised = kept.filter { $1 == .error && known[$0] != .error }.keys.sorted()
      let rules = known.filter { rule, severity in
        kept[rule].map { $0 < severity } ?? true
      }.keys.sorted()
      var (summary, changed) = (before.designSummary, after.designSummary)
      (summary.fixSteps, changed.fixSteps) = (before.smallestFix, after.smallestFix)
      return ConversionLosses(
        facts: dropped(before, after, rules: rules).map { "the spec drops \($0)" },
        answers: raised.map { "the spec makes \($0) an error" } + differences(summary, changed))
    }
  }

  /// The original inputs or the converted specs, with their findings.
  private struct Side {
    private let check: RuleCheck
    private let findings: [String?: [Finding]]

    init(_ reading: Reading) {
      check = reading.ruleCheck(RuleSettings(reading.options, reading))
      let report = Checking.report(of: reading, options: reading.options, detail: .findings)
      findings = Dictionary(grouping: report.findings.filter { $0.severity > .note }, by: \.cluster)
    }

    func assessment(of cluster: Cluster) -> Assessment { Assessment(cluster, rules: check) }

    /// Returns the highest severity of each rule's findings for a cluster.
    func rules(of cluster: Cluster) -> [String: Severity] {
      let ofFiles = (findings[nil] ?? []).filter { cluster.files.contains($0.span.file) }
      let all = (findings[cluster.name] ?? []) + ofFiles
      return Dictionary(all.map { ($0.rule, $0.severity) }, uniquingKeysWith: max)
    }
  }

  private static func dropped(_ before: Assessment, _ after: Assessment, rules: [String])
    -> [String]
  {
    let kept = Set(after.cluster.dependencies.map(\.element))
    let dependencies = before.cluster.dependencies.filter { !kept.contains($0.element) }
    let unread = before.cluster.stated.unreadKeys.map(\.name.value)
    let secrets = after.cluster.flagSets.flatMap(\.flags).filter { $0.value == .withheld }
      .map { "--\($0.name)" }.uniqued.sorted()
    let candidates: [(isDropped: Bool, fact: String)] = [
      (!unread.isEmpty, "the keys that were not read: \(Words.truncated(unread, after: 6))"),
      (
        before.cluster.stated.outages?.isEmpty == false,
        "which machines and members are down right now"
      ),
      (
        !secrets.isEmpty,
        "the possibly secret \(secrets.count == 1 ? "value" : "values") of \(Words.listed(secrets))"
      ),
      (
        before.tolerance(of: .etcdQuorum, against: .machine) != nil
          && after.tolerance(of: .etcdQuorum, against: .machine) == nil,
        "which machines run etcd"
      ),
      (!dependencies.isEmpty, "\(Words.listed(dependencies.map(\.kind.noun).uniqued)) data"),
      (
        [Timing.clientReconnect, .balancerEjection, .vipFailover].contains {
          before.timing($0) != after.timing($0)
        },
        "the load balancers' health checks and timeouts"
      ),
      (!rules.isEmpty, "the settings that \(Words.listed(rules)) reported"),
    ]
    return candidates.filter(\.isDropped).map(\.fact)
  }

  /// Returns a sentence for each claim, caveat or fix of the summary that is not preserved.
  private static func differences(_ before: Summary, _ after: Summary) -> [String] {
    let caveats =
      [before.source].compactMap(\.self) + before.assumed.map(\.text) + before.unknown.map(\.text)
    let kept =
      [after.source].compactMap(\.self) + after.assumed.map(\.text) + after.unknown.map(\.text)
    func claim(_ summary: Summary) -> String {
      summary.headline + (summary.onceFixed.map { "; once fixed: \($0)" } ?? "")
    }
    return caveats.filter { !kept.contains($0) }.map { "the spec drops the caveat \"\($0)\"" }
      + (claim(before) == claim(after) ? [] : ["the spec's verdict is \"\(claim(after))\""])
      + (before.fix == after.fix
        ? [] : [after.fix.map { "the spec's fix is \"\($0)\"" } ?? "the spec has no fix"])
  }
}

extension Reading {
  /// Reads a spec that haplan wrote as `cluster.yaml`, without any config file.
  package static func read(spec bytes: [UInt8], like other: Options) -> Reading {
    let spec = SpecInput(bytes, like: other)
    return Reading.read(spec.list, options: spec.options, isClosed: true)
  }
}
