internal import ClusterModel
internal import FaultTolerance
internal import Rules

/// The short screen of a directory scan.
extension CheckReport {
  /// Whether a scan has found every cluster, and none is a spec or a description.
  var isScan: Bool { !clusters.isEmpty && clusters.allSatisfy(\.cluster.isFoundByScan) }

  /// The report without the notes about releases that the input does not use.
  var withoutUpgradeNotes: CheckReport {
    var report = self
    report.findings.removeAll {
      $0.severity == .note && $0.isAboutOtherRelease && !$0.failsRun && $0.plannedFix == nil
    }
    if !report.findings.contains(where: { $0.severity > .note || $0.failsRun }) {
      report.previewCommand = nil
    }
    return report
  }

  /// The step that confirms each scanned cluster's fault, if the run passes because that rests on a guess.
  var confirmations: [String: NextStep] {
    guard isScan, !fails, problems.isEmpty else { return [:] }

    return passReasons.reduce(into: [:]) { steps, entry in
      if case .guess(let step) = entry.reason { steps[entry.cluster] = step }
    }
  }

  /// Shortens the summaries of the clusters that a scan has found. A lab without a fault takes one line.
  func shortening(_ entries: [SummaryList.Entry]) -> [SummaryList.Entry] {
    let (faulty, confirmations) = (clustersWithFaults, confirmations)
    return zip(entries, clusters).map { entry, report in
      guard report.cluster.isFoundByScan else { return entry }

      var (name, summary) = entry
      // The lines below an unknown verdict say what is missing.
      let isKnown = summary.standing != .open && report.labReason != .noSecondNode
      let isPlainLab =
        summary.lab != nil && isKnown && summary.rivals.isEmpty && summary.accepted.isEmpty
        && summary.notChecked.isEmpty
      if isPlainLab, !faulty.contains(name) { return ("\(name) (lab)", summary.headingOnly) }

      summary.shorten(forScanned: report.cluster)
      summary.confirmation = confirmations[name]
      if summary.confirmation != nil { summary.next = [] }
      return (name, summary)
    }
  }
}

extension Cluster {
  fileprivate var isFoundByScan: Bool {
    guard let site = stated.site, site.isScanned else { return false }
    if case .spec = site.home { return false }
    return true
  }
}
