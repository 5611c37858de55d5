internal import ClusterModel
internal import Reporting
internal import Rules
internal import Syntax

/// Compares the findings of one cluster by rule, subject and extent, whether or not they are suppressed.
/// A finding with another message is the same finding, unless it has become worse.
struct FindingChanges {
  /// The findings that are new or worse, and that the change does not accept.
  private(set) var new: [DiffReport.LocatedFinding] = []
  private(set) var gone: [DiffReport.LocatedFinding] = []
  /// The findings for faults that a larger one used to hide.
  private(set) var revealed: [DiffReport.LocatedFinding] = []
  /// The findings that the change introduces or alters, and suppresses.
  private(set) var accepted: [SuppressedFinding] = []

  /// `hidden` is `nil` if the change can reveal no finding. The findings outside the clusters have no names.
  init(
    base: Comparison.Side, _ before: String?, head: Comparison.Side, _ after: String?,
    acceptance: Acceptance, hidden: HiddenFindings? = nil
  ) {
    let hasOld = before != nil || after == nil
    let hasNew = after != nil || before == nil
    var old = hasOld ? base.findings[before] ?? [] : []
    var oldSuppressed = (hasOld ? base.suppressed[before] ?? [] : []).map(\.finding)
    var reported = hasNew ? head.findings[after] ?? [] : []
    var suppressed = hasNew ? head.suppressed[after] ?? [] : []
    func pair(where isSame: (Finding, Finding) -> Bool) {
      reported.removeAll { Self.take(from: &old, matching: $0, by: isSame) }
      suppressed.removeAll {
        Self.take(from: &oldSuppressed, matching: $0.finding, by: isSame)
          || Self.take(from: &old, matching: $0.finding, by: isSame)
      }
    }
    pair { $0.message == $1.message && $1.isNoWorse(than: $0) }
    accepted = suppressed.filter(acceptance.isNew)
    pair { $1.isNoWorse(than: $0) }
    // Going from one zone to two replaces the general finding with a specific one for the same risk.
    pair { general, specific in
      general.rule == OutageCause.fallbackRule && general.severity >= specific.severity
        && [specific.risk.type, FailureClass.machine.name].contains(general.risk.type)
        && specific.category == .failureDomain
        && OutageCause.canExplain(specific.rule, lossOf: .domain(""))
    }
    for entry in suppressed {
      guard acceptance.isNew(entry) || acceptance.acceptsAllRegressions else { continue }
      if !acceptance.isNew(entry) { accepted.append(entry) }
      _ = Self.take(from: &old, matching: entry.finding) { $0.hasSubject(of: $1) }
    }
    let unaccepted = suppressed.filter {
      !acceptance.isNew($0) && !acceptance.acceptsAllRegressions
    }
    let open: [(Finding, SuppressedFinding?)] =
      reported.map { ($0, nil) } + unaccepted.map { ($0.finding, $0) }
    for (finding, suppression) in open {
      var located = head.located(finding)
      located.oldSuppression = suppression
      located.isWorsened =
        Self.take(from: &old, matching: finding) { $0.hasSubject(of: $1) }
        || Self.take(from: &oldSuppressed, matching: finding) {
          $0.hasSubject(of: $1) && !$1.isNoWorse(than: $0)
        }
      if !located.isWorsened, hidden?.contains(finding) == true {
        revealed.append(located)
      } else {
        new.append(located)
      }
    }
    gone = old.map(base.located)
  }

  /// Removes the matching finding with the smallest extent, and returns whether there was one.
  private static func take(
    from findings: inout [Finding], matching finding: Finding, by isSame: (Finding, Finding) -> Bool
  ) -> Bool {
    let index = findings.indices.filter { isSame(findings[$0], finding) }.min {
      findings[$0].risk.extent < findings[$1].risk.extent
    }
    guard let index else { return false }
    findings.remove(at: index)
    return true
  }
}

extension Finding {
  /// Returns whether both findings have one rule and one subject, apart from names.
  fileprivate func hasSubject(of other: Finding) -> Bool {
    rule == other.rule && risk.type == other.risk.type
  }

  fileprivate func isNoWorse(than old: Finding) -> Bool {
    hasSubject(of: old) && severity <= old.severity && risk.extent <= old.risk.extent
  }
}
