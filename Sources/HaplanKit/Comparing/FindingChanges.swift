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

  /// Pairs the findings before a change (`base`) with those after it (`head`), and classifies the rest.
  ///
  /// `oldName` is `nil` for an added cluster, and `newName` for a removed one. Without either name, the
  /// findings that belong to no cluster are compared. `hidden` recognizes the `revealed` findings.
  init(
    base: Comparison.Side, oldName: String?, head: Comparison.Side, newName: String?,
    acceptance: Acceptance, hidden: HiddenFindings? = nil
  ) {
    var unpaired = UnpairedFindings(base: base, oldName: oldName, head: head, newName: newName)
    let hasNewSuppression = acceptance.isNew

    // Pair the unchanged findings first, so that a looser match cannot take their counterparts.
    unpaired.removePairs { old, new in old.message == new.message && new.isNoWorse(than: old) }

    // A new suppression of an altered finding is listed even if the finding is paired below.
    accepted = unpaired.newSuppressed.filter(hasNewSuppression)
    unpaired.removePairs { old, new in new.isNoWorse(than: old) }
    unpaired.removePairs { old, new in new.isSpecificForm(of: old) }

    // `# haplan: ignore[regression]` also accepts the findings that an old suppression covers.
    if acceptance.acceptsAllRegressions {
      accepted += unpaired.newSuppressed.filter { !hasNewSuppression($0) }
    }
    unpaired.removeAccepted(by: acceptance)

    // The remaining findings were not accepted, so they are listed even if they are suppressed.
    for (finding, suppression) in unpaired.allNew {
      var located = head.located(finding)
      located.oldSuppression = suppression
      located.isWorsened = unpaired.takeMilderForm(of: finding) != nil
      if !located.isWorsened, hidden?.contains(finding) == true {
        revealed.append(located)
      } else {
        new.append(located)
      }
    }
    gone = unpaired.oldReported.map(base.located)
  }
}

/// The findings on each side of a change that have no counterpart on the other side yet.
private struct UnpairedFindings {
  private(set) var oldReported: [Finding] = []
  private var oldSuppressed: [Finding] = []
  private var newReported: [Finding] = []
  private(set) var newSuppressed: [SuppressedFinding] = []

  init(base: Comparison.Side, oldName: String?, head: Comparison.Side, newName: String?) {
    // The findings that belong to no cluster are stored under the name `nil`.
    let isOutsideClusters = oldName == nil && newName == nil
    if oldName != nil || isOutsideClusters {
      oldReported = base.findings[oldName] ?? []
      oldSuppressed = (base.suppressed[oldName] ?? []).map(\.finding)
    }
    if newName != nil || isOutsideClusters {
      newReported = head.findings[newName] ?? []
      newSuppressed = head.suppressed[newName] ?? []
    }
  }

  var allNew: [(finding: Finding, suppression: SuppressedFinding?)] {
    newReported.map { ($0, nil) } + newSuppressed.map { ($0.finding, $0) }
  }

  /// Removes each new finding that matches an old one, along with its match. A finding that has lost
  /// its suppression stays unpaired, because it is newly reported.
  mutating func removePairs(where isSame: (_ old: Finding, _ new: Finding) -> Bool) {
    var unmatchedReported: [Finding] = []
    for finding in newReported {
      let match = oldReported.takeSmallest { isSame($0, finding) }
      if match == nil { unmatchedReported.append(finding) }
    }
    newReported = unmatchedReported

    var unmatchedSuppressed: [SuppressedFinding] = []
    for entry in newSuppressed {
      let match =
        oldSuppressed.takeSmallest { isSame($0, entry.finding) }
        ?? oldReported.takeSmallest { isSame($0, entry.finding) }
      if match == nil { unmatchedSuppressed.append(entry) }
    }
    newSuppressed = unmatchedSuppressed
  }

  /// Removes the findings that the change accepts, and their old forms, which must not count as fixed.
  mutating func removeAccepted(by acceptance: Acceptance) {
    func isAccepted(_ entry: SuppressedFinding) -> Bool {
      acceptance.isNew(entry) || acceptance.acceptsAllRegressions
    }
    for entry in newSuppressed where isAccepted(entry) {
      _ = oldReported.takeSmallest { $0.hasSameSubject(as: entry.finding) }
    }
    newSuppressed.removeAll(where: isAccepted)
  }

  /// Removes and returns the old finding that has worsened into this one, if there is one.
  mutating func takeMilderForm(of finding: Finding) -> Finding? {
    oldReported.takeSmallest { $0.hasSameSubject(as: finding) }
      ?? oldSuppressed.takeSmallest {
        $0.hasSameSubject(as: finding) && !finding.isNoWorse(than: $0)
      }
  }
}

extension [Finding] {
  /// Removes and returns the matching finding with the smallest extent, such as the fewest machines.
  /// That leaves the larger old findings to match the larger new ones.
  fileprivate mutating func takeSmallest(where matches: (Finding) -> Bool) -> Finding? {
    let candidates = indices.filter { matches(self[$0]) }
    guard let index = candidates.min(by: { self[$0].risk.extent < self[$1].risk.extent }) else {
      return nil
    }
    return remove(at: index)
  }
}

extension Finding {
  /// Returns whether both findings have the same rule and the same type of subject, such as `zone`.
  fileprivate func hasSameSubject(as other: Finding) -> Bool {
    rule == other.rule && risk.type == other.risk.type
  }

  fileprivate func isNoWorse(than old: Finding) -> Bool {
    hasSameSubject(as: old) && severity <= old.severity && risk.extent <= old.risk.extent
  }

  /// Returns whether this failure-domain finding replaces a general `single-point-of-failure` finding,
  /// as happens when a cluster goes from one zone to two.
  fileprivate func isSpecificForm(of old: Finding) -> Bool {
    let wasGeneral = old.rule == OutageCause.fallbackRule
    guard wasGeneral, severity <= old.severity, category == .failureDomain else { return false }

    // If a machine was a single point of failure, so was its failure domain.
    let isSameRisk = old.risk.type == risk.type || old.risk.type == FailureClass.machine.name
    return isSameRisk && OutageCause.canExplain(rule, lossOf: .domain(risk.type))
  }
}
