internal import FaultTolerance
internal import Rules
internal import Syntax

/// Counts the requirements that a run can pass without having shown them to be met in full.
struct RequirementTally {
  private(set) var unprovenCount = 0
  /// The number of other requirements, if `select` has turned off the rule that checks them.
  private(set) var deselectedCount = 0
  /// The scope of each requirement that is met only within limits.
  private(set) var limitedScopes: [RequirementOutcome.Scope] = []
  /// One notice for each `--select` or `select` that turns requirements off.
  private(set) var notices: [String] = []

  init(_ clusters: [CheckedCluster], settings: RuleSettings) {
    for checked in clusters where !checked.requirements.isEmpty {
      let unprovenInCluster = checked.requirements.count { $0.status == .notProven }
      unprovenCount += unprovenInCluster

      let file = checked.cluster.mainFile
      if let setting = settings.selection(excluding: Catalog.unmetRequirement, in: file) {
        // With that rule turned off, even a requirement that is not met cannot fail the run.
        deselectedCount += checked.requirements.count - unprovenInCluster
        notices.append("the requirements are not checked, because \(setting) omits `requirements`")
      } else {
        limitedScopes += checked.requirements.compactMap(\.scope)
      }
    }

    // One setting usually applies to several clusters.
    notices = notices.uniqued
  }
}
