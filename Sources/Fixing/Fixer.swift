package import ClusterModel
package import Discovery
package import HaplanKit
internal import Reporting
internal import Rules
internal import Syntax

/// Computes the fixed files in memory: it corrects the settings, plans each cluster's machines once, writes
/// that plan, and then derives the settings that depend on the machines.
///
/// Each batch of edits is read back, and must change only what it says. Errors are checked in the end
/// state, because one fix may uncover a fault that the next one resolves.
package struct Fixer {
  /// The edits that a run makes.
  package enum Action: Sendable {
    /// Applies each finding's first safe fix, or its first safe or unsafe fix if `unsafe` is set.
    case fix(unsafe: Bool)
    /// Applies the same fixes, and changes the topology as `improve` recommends.
    case improve(surviving: [Requirements.Survive], unsafe: Bool)
    /// Adds a suppression comment above each finding's line. `selected` limits that to some rules or categories.
    case accept(reason: String, selected: Set<String> = [])
  }

  /// The most rounds of fixes in a row. Any others are reported instead.
  package static let maxRounds = 10
  /// The most batches to try in a row, including those from which nothing is kept.
  private static let maxBatches = 5 * maxRounds
  /// The maximum number of fixes to try one by one after a batch did harm.
  private static let maxTrials = 64

  private let way: Action
  /// Returns the reason why a file must not be changed, or `nil` if it may be.
  private let refusal: (String) -> String?
  private let original: FixState
  private var state: FixState
  private let fixes: RuleFixes
  /// The errors that an earlier attempt left in its end state. An edit that causes one is canceled.
  private let lastingErrors: Set<FixConflict.NewError>
  /// The errors that the edits so far have caused, whether or not a later edit resolved them.
  private var newErrors: Set<FixConflict.NewError> = []
  /// The answers of `improve` for the current state; `nil` until they are needed.
  private var plans: [TopologyPlan]?
  private var topologyEdits: [TopologyEdit] = []
  private var log = EditLog()
  private var rejected: [Proposal.Identity: String] = [:]

  /// Edits the inputs in memory, without writing any file. Pass their `reading` if there is one.
  package static func fix(
    _ list: InputList, reading: Reading? = nil, options: Options, way: Action,
    refusal: @escaping (String) -> String?
  ) -> FixResult {
    fix(FixState(list, options: options, reading: reading), way: way, refusal: refusal)
  }

  /// Returns the result of the command that haplan recommends: `improve` with these goals, or `check --fix`
  /// if they are `nil`. It applies unsafe fixes only if an error or a warning needs one.
  package static func recommendedFix(
    _ list: InputList, reading: Reading, options: Options, goals: [Requirements.Survive]?,
    refusal: @escaping (String) -> String?
  ) -> FixResult {
    let state = FixState(list, options: options, reading: reading)
    func way(unsafe: Bool) -> Action {
      goals.map { .improve(surviving: $0, unsafe: unsafe) } ?? .fix(unsafe: unsafe)
    }

    let safeFixes = RuleFixes(way(unsafe: false), original: state)
    if !safeFixes.leavesFaultForUnsafeFix(in: state.report) {
      let result = fix(state, way: way(unsafe: false), refusal: refusal)
      // A safe fix may uncover such a fault.
      if !safeFixes.leavesFaultForUnsafeFix(in: result.report) { return result }
    }
    return fix(state, way: way(unsafe: true), refusal: refusal)
  }

  private static func fix(_ original: FixState, way: Action, refusal: @escaping (String) -> String?)
    -> FixResult
  {
    let scope = WriteScope(original.list)
    var lastingErrors: Set<FixConflict.NewError> = []
    // Each attempt rules out at least one more error, so the loop ends.
    while true {
      var fixer = Fixer(original, way, avoiding: lastingErrors) {
        refusal($0) ?? scope.refusal(of: $0)
      }
      fixer.run()

      let left = fixer.newErrors.intersection(FixConflict.NewError.all(in: fixer.state.report))
      if left.isSubset(of: lastingErrors) { return fixer.result() }
      lastingErrors.formUnion(left)
    }
  }

  private init(
    _ state: FixState, _ way: Action, avoiding errors: Set<FixConflict.NewError>,
    refusal: @escaping (String) -> String?
  ) {
    self.way = way
    self.refusal = refusal
    self.state = state
    original = state
    lastingErrors = errors
    fixes = RuleFixes(way, original: state)
  }

  private mutating func run() {
    if case .improve = way {
      applyFixes { !$0.listsMembersInSpec }
      writeTopology()
      writeRemainingStages()
    }
    applyFixes { _ in true }
  }

  /// Applies the fixes of some findings, and of those that they uncover, until none is left.
  private mutating func applyFixes(of isIncluded: (Finding) -> Bool) {
    var rounds = 0
    for _ in 0..<Self.maxBatches where rounds < Self.maxRounds {
      let proposals = fixes.proposals(in: state).filter { $0.findings.allSatisfy(isIncluded) }
      let batch = chooseBatch(from: proposals)
      if batch.isEmpty { return }

      guard let trial = harmlessTrial(of: batch) else { continue }
      keep(trial)
      rounds += 1
    }
  }

  /// Writes the plans of all clusters in one batch. If a cluster's edits fail, its next way is tried.
  private mutating func writeTopology() {
    let plans = topologyPlans(in: state)
    self.plans = plans

    var best: Trial?
    for _ in 0..<Self.maxBatches {
      let proposals = plans.compactMap { $0.firstProposal { rejected[$0.identity] == nil } }
      let batch = chooseBatch(from: proposals)
      if batch.count <= best?.batch.count ?? 0 { break }

      best = harmlessTrial(of: batch) ?? best
      if best?.batch.count == batch.count { break }
    }
    if let best { keep(best) }
  }

  /// If only the first stage of a plan was written, a later one may have become possible. Writing it now
  /// leaves nothing for a second run.
  private mutating func writeRemainingStages() {
    var seenCount = 0
    for _ in 0..<Self.maxRounds {
      let latest = topologyEdits[seenCount...]
      guard latest.contains(where: { $0.test == .progress }) else { return }

      seenCount = topologyEdits.count
      writeTopology()
    }
  }

  private mutating func keep(_ trial: Trial) {
    topologyEdits += trial.batch.compactMap(\.topology)
    log.record(trial.batch, edits: trial.edits, in: state) { [fixes, state] finding, fix in
      fixes.entry(for: finding, fix, in: state)
    }
    newErrors.formUnion(trial.newErrors)

    // A proposal that conflicted with this batch may succeed on the changed file.
    let changed = Set(trial.batch.map(\.identity.path))
    rejected = rejected.filter { $0.key.isTopology || !changed.contains($0.key.path) }
    state = trial.state
    plans = nil
  }

  // MARK: Choosing

  private func topologyPlans(in state: FixState) -> [TopologyPlan] {
    guard case .improve(let goals, _) = way else { return [] }
    return TopologyPlan.all(in: state, surviving: goals)
  }

  /// Returns the proposals that may be applied and do not overlap. An earlier one wins an overlap or a
  /// conflict.
  private func chooseBatch(from proposals: [Proposal]) -> [Proposal] {
    var edits = EditSet()
    return proposals.filter {
      rejected[$0.identity] == nil && reasonToRefuse($0.edits) == nil
        && edits.add($0.edits, path: state.path)
    }
  }

  private func reasonToRefuse(_ edits: [TextEdit]) -> String? {
    edits.map(\.span.file).uniqued.firstResult {
      refusal(state.path($0)) ?? state.reasonsNotToEdit[$0]
    }
  }

  // MARK: Trying

  /// A batch, and the state that it leads to.
  private struct Trial {
    let batch: [Proposal]
    let edits: EditSet
    let state: FixState
    let conflicts: [FixConflict]
    let newErrors: [FixConflict.NewError]
  }

  /// Returns the trial of a batch without its harmful proposals, which are rejected. The result is `nil`
  /// if nothing is left, or if the batch has to be chosen again.
  private mutating func harmlessTrial(of batch: [Proposal]) -> Trial? {
    let trial = attempt(batch)
    if trial.conflicts.isEmpty { return trial }

    let blamed = trial.conflicts.filter { $0.culprit != nil }
    guard blamed.isEmpty else {
      for conflict in blamed.reversed() { conflict.culprit.map { rejected[$0] = conflict.reason } }
      return nil
    }

    let kept = harmlessProposals(batch, trial.conflicts)
    guard !kept.isEmpty else { return nil }

    let second = attempt(kept)
    if second.conflicts.isEmpty { return second }
    for proposal in kept { rejected[proposal.identity] = "conflicts with other fixes" }
    return nil
  }

  /// Applies a batch to the current contents, and compares the result with them.
  private func attempt(_ batch: [Proposal]) -> Trial {
    var edits = EditSet()
    for proposal in batch { _ = edits.add(proposal.edits, path: state.path) }
    let after = state.applying(edits)
    let sideEffects = SideEffects(before: state, after: after, edits: edits).conflicts(in: batch) {
      topologyPlans(in: $0).compactMap { $0.firstProposal { _ in true } }
    }
    var conflicts =
      sideEffects + FixConflict.all(before: state, after: after, edits: edits, batch: batch)
    if case .accept = way {
      conflicts += SideEffects.changedData(before: state, after: after, edits: edits)
      conflicts += FixConflict.changedClusters(before: state, after: after)
    }

    return Trial(
      batch: batch, edits: edits, state: after,
      conflicts: conflicts.filter { $0.newError.map(lastingErrors.contains) ?? true },
      newErrors: conflicts.compactMap(\.newError))
  }

  /// Returns the harmless proposals of a batch that did harm. Proposals for unaffected file groups
  /// are kept. The others are tried one at a time, with all groups advancing together.
  private mutating func harmlessProposals(
    _ batch: [Proposal], _ conflicts: [FixConflict]
  ) -> [Proposal] {
    let groups = FileGroups(state.reading)
    var suspects: [String: [Proposal]] = [:]
    var kept: [Proposal] = []
    let harmed = Set(conflicts.map { groups.group(of: $0.path) })
    for proposal in batch {
      let group = groups.group(of: proposal.identity.path)
      if harmed.contains(group) {
        suspects[group, default: []].append(proposal)
      } else {
        kept.append(proposal)
      }
    }
    for turn in 0..<Self.maxTrials {
      let next = suspects.compactMapValues { $0.indices.contains(turn) ? $0[turn] : nil }
      guard !next.isEmpty else { return kept }
      var reasons: [String: String] = [:]
      for conflict in attempt(kept + next.values).conflicts.reversed() {
        reasons[groups.group(of: conflict.path)] = conflict.reason
      }
      for (group, proposal) in next {
        if let reason = reasons[group] {
          rejected[proposal.identity] = reason
        } else {
          kept.append(proposal)
        }
      }
    }
    for proposal in suspects.values.flatMap({ $0.dropFirst(Self.maxTrials) }) {
      rejected[proposal.identity] = "conflicts with other fixes"
    }
    return kept
  }

  // MARK: Reporting

  private func result() -> FixResult {
    // A cluster has a plan at this point only if some of its changes could not be written.
    let plans = plans ?? topologyPlans(in: state)

    var result = FixResult(reading: state.reading, report: state.report)
    result.originalClusters = original.reading.describedClusters
    result.applied = log.applied
    result.skipped = fixes.skipped(in: state, refusal: refusal, obstacle: obstacle)
    result.topologyChanges = topologyEdits.map(\.change)
    result.topologyEdits = topologyEdits
    result.edits = log.edits(in: state)
    result.unwritten = plans.compactMap { $0.unwritten(obstacle: obstacle) }
    result.answers = plans.map(\.entry)
    result.changes = state.texts.sorted { ByteSearch.isOrdered($0.key, $1.key) }.compactMap {
      let before = original.files[$0.key]?.bytes ?? []
      return before == $0.value ? nil : .init(path: $0.key, before: before, after: $0.value)
    }
    return result
  }

  /// Returns the reason why a proposal that remains was not applied.
  private func obstacle(to proposal: Proposal) -> FixResult.Obstacle {
    if let reason = reasonToRefuse(proposal.edits) { return .refused(reason) }
    if let reason = rejected[proposal.identity] { return .canceled(reason) }
    return .canceled(
      proposal.topology == nil
        ? "stopped after \(Self.maxRounds) rounds of fixes" : TopologyPlan.unsupportedNotation)
  }
}
