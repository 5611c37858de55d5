internal import Rules
internal import Syntax

/// Tries batches of proposals in memory, and rejects the proposals that do harm.
///
/// Most harm, such as a broken file, shows as soon as a batch is read back. A new error counts only
/// if it lasts until the end of the run, because one fix may uncover a fault that the next resolves.
struct HarmIsolator {
  /// A batch, and the state that it leads to.
  struct Trial {
    let batch: [Proposal]
    let edits: EditSet
    let state: FixState
    /// The harm that rules out the batch.
    fileprivate let conflicts: [FixConflict]
    /// The errors that the batch causes, including those that a later fix may resolve.
    let newErrors: [FixConflict.NewError]
  }

  /// The maximum number of fixes to try one by one after a batch did harm.
  private static let maxTrials = 64

  private let way: Fixer.Action
  /// The errors that an earlier run left in its end state. An edit that causes one is canceled.
  private let lastingErrors: Set<FixConflict.NewError>
  /// The errors that the edits so far have caused, whether or not a later edit resolved them.
  private var causedErrors: Set<FixConflict.NewError> = []
  private var rejectionReasons: [Proposal.Identity: String] = [:]
  /// The fixes to try instead of those that did harm in the current state.
  private(set) var replacements: [Proposal.Identity: Finding.FixEdits] = [:]

  /// Calls `run` again, with a stricter isolator, for as long as it ends with another error that its
  /// own edits caused. Returns the fixer of the last run.
  static func retryingUntilHarmless(_ way: Fixer.Action, run: (HarmIsolator) -> Fixer) -> Fixer {
    var lastingErrors: Set<FixConflict.NewError> = []
    // Each run rules out at least one more error, so the loop ends.
    while true {
      let fixer = run(HarmIsolator(way: way, lastingErrors: lastingErrors))

      let finalErrors = FixConflict.NewError.all(in: fixer.state.reportOfAllRules)
      let unresolvedErrors = fixer.isolator.causedErrors.intersection(finalErrors)
      if unresolvedErrors.isSubset(of: lastingErrors) { return fixer }
      lastingErrors.formUnion(unresolvedErrors)
    }
  }

  /// Returns the harm that a proposal did in a trial, or `nil` if it has not been rejected.
  func rejectionReason(for proposal: Proposal) -> String? { rejectionReasons[proposal.identity] }

  func hasRejected(_ proposal: Proposal) -> Bool { rejectionReason(for: proposal) != nil }

  /// Records that the run continues from a trial's state.
  mutating func didKeep(_ trial: Trial) {
    causedErrors.formUnion(trial.newErrors)
    replacements = [:]

    // A rule's fix that conflicted with this batch may succeed on the changed file. A topology
    // proposal stays rejected, so that its plan moves on to the next one.
    let changedPaths = Set(trial.batch.map(\.identity.path))
    rejectionReasons = rejectionReasons.filter { proposal, _ in
      proposal.isTopology || !changedPaths.contains(proposal.path)
    }
  }

  // MARK: Trials

  /// Returns the trial of a batch without its harmful proposals, which are rejected. The result is
  /// `nil` if nothing is left, or if the batch has to be chosen again.
  mutating func harmlessTrial(of batch: [Proposal], in state: FixState) -> Trial? {
    let wholeTrial = trial(of: batch, in: state)
    if wholeTrial.conflicts.isEmpty { return wholeTrial }

    // A conflict that names its cause needs no search.
    if wholeTrial.conflicts.contains(where: { $0.culprit != nil }) {
      rejectCulprits(of: wholeTrial.conflicts)
      return nil
    }

    let subset = harmlessSubset(of: wholeTrial, in: state)
    if subset.isEmpty { return nil }

    let subsetTrial = trial(of: subset, in: state)
    guard subsetTrial.conflicts.isEmpty else {
      rejectAsConflicting(subset)
      return nil
    }
    return subsetTrial
  }

  /// Applies a batch to a copy of the files, reads them back, and looks for harm.
  private func trial(of batch: [Proposal], in before: FixState) -> Trial {
    let edits = before.editSet(of: batch.map(\.edits))
    let after = before.applying(edits)

    let conflicts = conflicts(causedBy: batch, edits: edits, before: before, after: after)
    return Trial(
      batch: batch, edits: edits, state: after, conflicts: conflicts.filter(rulesOutBatch),
      newErrors: conflicts.compactMap(\.newError))
  }

  /// Returns the unintended differences between the states before and after a batch.
  private func conflicts(
    causedBy batch: [Proposal], edits: EditSet, before: FixState, after: FixState
  ) -> [FixConflict] {
    func topologyProposals(in state: FixState) -> [Proposal] {
      way.topologyPlans(in: state).compactMap(\.bestProposal)
    }

    var conflicts = BystanderGuard.conflicts(in: batch, before: before, after: after) {
      topologyProposals(in: before)
    }
    conflicts += DeclaredValues(before: before, after: after, edits: edits)
      .conflicts(in: batch, topologyProposals: topologyProposals)
    conflicts += FixConflict.all(before: before, after: after, edits: edits, batch: batch)

    // A suppression comment must not change the meaning of its file.
    if case .accept = way {
      conflicts += DeclaredValues.changedData(before: before, after: after, edits: edits)
      conflicts += FixConflict.changedClusters(before: before, after: after)
    } else {
      conflicts += before.unlistedClusters.conflicts(in: batch, before: before)
    }
    return conflicts
  }

  /// Every conflict rules out its batch, except a new error that a later fix may still resolve.
  private func rulesOutBatch(_ conflict: FixConflict) -> Bool {
    guard let error = conflict.newError else { return true }
    return lastingErrors.contains(error)
  }

  // MARK: Subsets

  /// Returns the harmless proposals of a trial that did harm, and rejects the others. Only a proposal
  /// for a file group that has a conflict is suspect.
  private mutating func harmlessSubset(of failed: Trial, in state: FixState) -> [Proposal] {
    let groups = FileGroups(state.reading)
    let harmedGroups = Set(failed.conflicts.map { groups.group(of: $0.path) })

    var suspectsByGroup: [String: [Proposal]] = [:]
    var harmless: [Proposal] = []
    for proposal in failed.batch {
      let group = groups.group(of: proposal.identity.path)
      if harmedGroups.contains(group) {
        suspectsByGroup[group, default: []].append(proposal)
      } else {
        harmless.append(proposal)
      }
    }

    // Groups cannot affect each other, so one trial tests the next suspect of every group.
    for turn in 0..<Self.maxTrials {
      let nextSuspects = suspectsByGroup.compactMapValues { $0.dropFirst(turn).first }
      if nextSuspects.isEmpty { return harmless }

      let conflicts = trial(of: harmless + nextSuspects.values, in: state).conflicts
      let conflictsByGroup = Dictionary(grouping: conflicts) { groups.group(of: $0.path) }
      for (group, suspect) in nextSuspects {
        if let conflict = conflictsByGroup[group]?.first {
          rejectionReasons[suspect.identity] = conflict.reason
        } else {
          harmless.append(suspect)
        }
      }
    }

    let untried = suspectsByGroup.values.flatMap { $0.dropFirst(Self.maxTrials) }
    rejectAsConflicting(untried)
    return harmless
  }

  private mutating func rejectCulprits(of conflicts: [FixConflict]) {
    for conflicts in conflicts.grouped(by: \.culprit) {
      guard let culprit = conflicts[0].culprit else { continue }

      // A proposal gets one replacement.
      if replacements[culprit] == nil, let replacement = conflicts.firstResult(\.replacement) {
        replacements[culprit] = replacement
      } else {
        rejectionReasons[culprit] = conflicts[0].reason
      }
    }
  }

  private mutating func rejectAsConflicting(_ proposals: [Proposal]) {
    for proposal in proposals { rejectionReasons[proposal.identity] = "conflicts with other fixes" }
  }
}
