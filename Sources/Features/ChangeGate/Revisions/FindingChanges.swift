internal import CheckPipeline
internal import ClusterModel
internal import Reports
internal import Rules
internal import Syntax

/// Compares the findings of one cluster by their identities and extents, whether or not they are suppressed.
struct FindingChanges {
  /// The findings that are new or worse, and that the change does not accept.
  private(set) var new: [DiffReport.LocatedFinding] = []
  private(set) var gone: [DiffReport.LocatedFinding] = []
  /// The findings for faults that a larger one used to hide.
  private(set) var revealed: [DiffReport.LocatedFinding] = []
  /// The findings that the change introduces or alters, and suppresses.
  private(set) var accepted: [SuppressedFinding] = []
  /// The findings that the head no longer has, whether or not they were suppressed.
  private(set) var resolved: [Finding] = []

  /// Pairs the findings before a change (`base`) with those after it (`head`), and classifies the rest.
  /// A change accepts a finding by adding a suppression for it.
  ///
  /// `baseName` and `headName` name the cluster, and are `nil` on a side that lacks it. If both are `nil`,
  /// the findings that belong to no cluster are compared.
  init(
    base: RevisionDiff.Side, baseName: String?, head: RevisionDiff.Side, headName: String?,
    acceptance: Acceptance
  ) {
    var unpaired = UnpairedFindings(base: base, baseName: baseName, head: head, headName: headName)

    // Pair the unchanged findings first, so that a looser match cannot take their counterparts.
    unpaired.removePairs { before, after in
      before.identity == after.identity && before.risk.extent == after.risk.extent
        && after.isNoWorse(than: before)
    }

    // Collect the added suppressions now, because the looser matches below may remove their findings.
    accepted = unpaired.suppressedInHead.filter(acceptance.addsSuppression)
    unpaired.removePairs { before, after in after.isNoWorse(than: before) }
    unpaired.removePairs { before, after in after.isSpecificForm(of: before) }

    // `# haplan: ignore[regression]` also accepts the findings that an old suppression covers.
    if acceptance.acceptsAllRegressions {
      accepted += unpaired.suppressedInHead.filter { !acceptance.addsSuppression(of: $0) }
    }
    unpaired.removeAccepted(by: acceptance)

    // The remaining findings were not accepted, so they are listed even if they are suppressed.
    for (finding, oldSuppression) in unpaired.allInHead {
      var located = head.located(finding)
      located.oldSuppression = oldSuppression
      located.isWorsened = unpaired.takeMilderForm(of: finding) != nil
      new.append(located)
    }
    gone = unpaired.reportedInBase.map(base.located)
    resolved = unpaired.reportedInBase + unpaired.suppressedInBase
  }

  /// Stops counting as new the findings for faults that the base had, but did not report because of a larger one.
  mutating func reveal(_ hidden: HiddenFindings) {
    let candidates = new
    new = []
    for located in candidates {
      let wasHidden = !located.isWorsened && hidden.contains(located.finding)
      if wasHidden || hidden.isRevealedByLongerLists(located.finding) {
        revealed.append(located)
      } else {
        new.append(located)
      }
    }
  }
}

/// The findings on each side of a change that have no counterpart on the other side yet.
private struct UnpairedFindings {
  private(set) var reportedInBase: [Finding] = []
  private(set) var suppressedInBase: [Finding] = []
  private var reportedInHead: [Finding] = []
  private(set) var suppressedInHead: [SuppressedFinding] = []

  init(base: RevisionDiff.Side, baseName: String?, head: RevisionDiff.Side, headName: String?) {
    // The findings that belong to no cluster are stored under the name `nil`.
    let isOutsideClusters = baseName == nil && headName == nil
    if baseName != nil || isOutsideClusters {
      reportedInBase = base.findings[baseName] ?? []
      suppressedInBase = (base.suppressed[baseName] ?? []).map(\.finding)
    }
    if headName != nil || isOutsideClusters {
      reportedInHead = head.findings[headName] ?? []
      suppressedInHead = head.suppressed[headName] ?? []
    }
  }

  var allInHead: [(finding: Finding, suppression: SuppressedFinding?)] {
    reportedInHead.map { ($0, nil) } + suppressedInHead.map { ($0.finding, $0) }
  }

  /// Removes each head finding that matches a base finding, along with its match. A finding that has lost
  /// its suppression stays unpaired, because it is newly reported.
  mutating func removePairs(where isSame: (_ before: Finding, _ after: Finding) -> Bool) {
    var unpairedReported: [Finding] = []
    for finding in reportedInHead {
      let match = reportedInBase.takeSmallest { isSame($0, finding) }
      if match == nil { unpairedReported.append(finding) }
    }
    reportedInHead = unpairedReported

    var unpairedSuppressed: [SuppressedFinding] = []
    for entry in suppressedInHead {
      let match =
        suppressedInBase.takeSmallest { isSame($0, entry.finding) }
        ?? reportedInBase.takeSmallest { isSame($0, entry.finding) }
      if match == nil { unpairedSuppressed.append(entry) }
    }
    suppressedInHead = unpairedSuppressed
  }

  /// Removes the findings that the change accepts, and their old forms, which must not count as fixed.
  mutating func removeAccepted(by acceptance: Acceptance) {
    func isAccepted(_ entry: SuppressedFinding) -> Bool {
      acceptance.addsSuppression(of: entry) || acceptance.acceptsAllRegressions
    }
    for entry in suppressedInHead where isAccepted(entry) {
      _ = reportedInBase.takeSmallest { $0.hasSameSubject(as: entry.finding) }
    }
    suppressedInHead.removeAll(where: isAccepted)
  }

  /// Removes and returns the old finding that has worsened into this one, if there is one.
  mutating func takeMilderForm(of finding: Finding) -> Finding? {
    reportedInBase.takeSmallest { $0.hasSameSubject(as: finding) }
      ?? suppressedInBase.takeSmallest {
        $0.hasSameSubject(as: finding) && !finding.isNoWorse(than: $0)
      }
  }
}

extension [Finding] {
  /// Removes and returns the matching finding with the smallest extent, such as the fewest machines.
  /// The larger base findings then remain to match the larger head findings.
  fileprivate mutating func takeSmallest(where matches: (Finding) -> Bool) -> Finding? {
    let candidates = indices.filter { matches(self[$0]) }
    guard let index = candidates.min(by: { self[$0].risk.extent < self[$1].risk.extent }) else {
      return nil
    }
    return remove(at: index)
  }
}

extension Finding {
  /// Returns whether a later finding is about the same fault, or about more of it.
  fileprivate func hasSameSubject(as later: Finding) -> Bool {
    identity.isCovered(by: later.identity) || later.identity.isCovered(by: identity)
  }

  fileprivate func isNoWorse(than old: Finding) -> Bool {
    identity.isCovered(by: old.identity) && severity <= old.severity
      && risk.extent <= old.risk.extent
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
