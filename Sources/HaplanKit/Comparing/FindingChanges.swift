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

  /// `before` and `after` are the cluster's names, or `nil` on the side that lacks it. With neither,
  /// the findings outside the clusters are compared. `hidden` is `nil` if the change can reveal no finding.
  init(
    base: Comparison.Side, _ before: String?, head: Comparison.Side, _ after: String?,
    acceptance: Acceptance, hidden: HiddenFindings? = nil
  ) {
    var unpaired = UnpairedFindings(base: base, before: before, head: head, after: after)

    // Pair the closest matches first, so that a looser one cannot take their counterpart.
    unpaired.removePairs { old, new in old.message == new.message && new.isNoWorse(than: old) }
    accepted = unpaired.newSuppressed.filter(acceptance.isNew)
    unpaired.removePairs { old, new in new.isNoWorse(than: old) }
    unpaired.removePairs { old, new in new.isSpecificForm(of: old) }

    if acceptance.acceptsAllRegressions {
      accepted += unpaired.newSuppressed.filter { !acceptance.isNew($0) }
    }
    unpaired.removeAccepted(by: acceptance)

    // Each remaining finding is a regression, even if an old suppression covers it.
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

  init(base: Comparison.Side, before: String?, head: Comparison.Side, after: String?) {
    let isOutsideClusters = before == nil && after == nil
    if before != nil || isOutsideClusters {
      oldReported = base.findings[before] ?? []
      oldSuppressed = (base.suppressed[before] ?? []).map(\.finding)
    }
    if after != nil || isOutsideClusters {
      newReported = head.findings[after] ?? []
      newSuppressed = head.suppressed[after] ?? []
    }
  }

  var allNew: [(finding: Finding, suppression: SuppressedFinding?)] {
    newReported.map { ($0, nil) } + newSuppressed.map { ($0.finding, $0) }
  }

  /// Removes each new finding that matches an old one, along with that one. A reported finding does
  /// not match one that used to be suppressed.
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
      _ = oldReported.takeSmallest { $0.hasSubject(of: entry.finding) }
    }
    newSuppressed.removeAll(where: isAccepted)
  }

  /// Removes and returns the old finding that has worsened into this one, if there is one.
  mutating func takeMilderForm(of finding: Finding) -> Finding? {
    oldReported.takeSmallest { $0.hasSubject(of: finding) }
      ?? oldSuppressed.takeSmallest { $0.hasSubject(of: finding) && !finding.isNoWorse(than: $0) }
  }
}

extension [Finding] {
  /// Removes and returns the matching finding with the smallest extent.
  fileprivate mutating func takeSmallest(where matches: (Finding) -> Bool) -> Finding? {
    let candidates = indices.filter { matches(self[$0]) }
    guard let index = candidates.min(by: { self[$0].risk.extent < self[$1].risk.extent }) else {
      return nil
    }
    return remove(at: index)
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

  /// Returns whether this finding replaces a general one for the same risk, as happens when a
  /// cluster goes from one zone to two.
  fileprivate func isSpecificForm(of general: Finding) -> Bool {
    guard general.rule == OutageCause.fallbackRule, general.severity >= severity else {
      return false
    }

    let isSameRisk = [risk.type, FailureClass.machine.name].contains(general.risk.type)
    return isSameRisk && category == .failureDomain
      && OutageCause.canExplain(rule, lossOf: .domain(""))
  }
}
