package import ClusterModel
package import Discovery
package import HaplanKit
internal import Reporting
internal import Rules
internal import Syntax

/// Applies edits in memory until none is left. Each round applies edits that do not overlap, reads
/// the result again, compares it with the previous one, and cancels the edits that did harm.
package struct Fixer {
  /// The edits that a run makes.
  package enum Action: Sendable {
    /// Applies each finding's first safe fix, or its first safe or unsafe fix if `unsafe` is set.
    case fix(unsafe: Bool)
    /// Changes the topology as `improve` recommends, and then applies the same fixes.
    case improve(surviving: [Requirements.Survive], unsafe: Bool)
    /// Adds a suppression comment above each finding's line.
    case accept(reason: String)
  }

  /// The most rounds of fixes, or of topology changes, in a row. Any others are reported instead.
  package static let maxRounds = 10
  /// The most batches to try in a row, including those from which nothing is kept.
  private static let maxBatches = 5 * maxRounds
  /// How often the topology is evaluated again because fixes have changed the cluster.
  private static let maxPasses = 3
  /// The maximum number of fixes to try one by one after a batch did harm.
  private static let maxTrials = 64

  private let way: Action
  /// Returns the reason why a file must not be changed, or `nil` if it may be.
  private let refusal: (String) -> String?
  private let original: FixState
  private var state: FixState
  private let fixes: RuleFixes
  /// The topology changes that the current state needs.
  private var plans: [TopologyPlan] = []
  private var applied: [FixResult.Entry] = []
  private var topologyEdits: [TopologyEdit] = []
  private var log = EditLog()
  private var isLastRound = false
  private var rejected: [Proposal.Identity: String] = [:]

  /// Edits the inputs in memory, without writing any file. Pass their `reading` if there is one.
  package static func fix(
    _ list: InputList, reading: Reading? = nil, options: Options, way: Action,
    refusal: @escaping (String) -> String?
  ) -> FixResult {
    let scope = WriteScope(list)
    var fixer = Fixer(FixState(list, options: options, reading: reading), way) {
      refusal($0) ?? scope.refusal(of: $0)
    }
    fixer.run()
    return fixer.result
  }

  private init(_ state: FixState, _ way: Action, refusal: @escaping (String) -> String?) {
    self.way = way
    self.refusal = refusal
    self.state = state
    original = state
    fixes = RuleFixes(way, original: state)
  }

  private mutating func run() {
    for pass in 1...Self.maxPasses {
      plans = topologyPlans(in: state)
      runRounds(changingTopology: true)
      let count = applied.count
      runRounds(changingTopology: false)
      guard case .improve = way, applied.count > count else { return }
      if pass == Self.maxPasses { plans = topologyPlans(in: state) }
    }
  }

  private mutating func runRounds(changingTopology: Bool) {
    var rounds = 0
    for _ in 0..<Self.maxBatches where rounds < Self.maxRounds {
      let batch = chooseBatch(
        from: changingTopology ? proposals(of: plans) : fixes.proposals(in: state))
      if batch.isEmpty { return }
      isLastRound = rounds == Self.maxRounds - 1
      guard apply(batch) else { continue }
      rounds += 1
      if changingTopology { plans = topologyPlans(in: state) }
    }
  }

  /// Applies the harmless proposals of a batch. Returns whether there were any.
  private mutating func apply(_ batch: [Proposal]) -> Bool {
    var trial = attempt(batch)
    var kept = batch
    let blamed = trial.conflicts.filter { $0.culprit != nil }
    guard blamed.isEmpty else {
      for conflict in blamed.reversed() { conflict.culprit.map { rejected[$0] = conflict.reason } }
      return false
    }
    if !trial.conflicts.isEmpty {
      kept = harmlessProposals(batch, trial.conflicts)
      guard !kept.isEmpty else { return false }
      trial = attempt(kept)
      guard trial.conflicts.isEmpty else {
        for proposal in kept { rejected[proposal.identity] = "conflicts with other fixes" }
        return false
      }
    }
    applied += fixes.entries(applying: kept, in: state)
    topologyEdits += kept.compactMap(\.topology)
    log.record(kept, in: state)
    // A proposal that conflicted with this batch may succeed on the changed file.
    let changed = Set(kept.map(\.identity.path))
    rejected = rejected.filter { !changed.contains($0.key.path) }
    state = trial.state
    return true
  }

  // MARK: Choosing

  private func topologyPlans(in state: FixState) -> [TopologyPlan] {
    guard case .improve(let goals, _) = way else { return [] }
    return TopologyPlan.all(in: state, surviving: goals)
  }

  private func proposals(of plans: [TopologyPlan]) -> [Proposal] {
    plans.compactMap { $0.firstProposal { rejected[$0.identity] == nil } }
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

  /// Applies a batch to the current contents, and compares the result with them.
  private func attempt(_ batch: [Proposal]) -> (state: FixState, conflicts: [FixConflict]) {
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

    let uncovered = conflicts.compactMap(\.uncoveredError)
    if !uncovered.isEmpty, canFix(uncovered, in: after) {
      conflicts.removeAll { $0.uncoveredError != nil }
    }
    return (after, conflicts)
  }

  /// Returns whether the next round can fix these errors without harm.
  private func canFix(_ errors: [Finding], in state: FixState) -> Bool {
    let batch = fixes.proposals(for: errors, in: state)
    guard !isLastRound, batch.count == errors.count else { return false }

    var edits = EditSet()
    for proposal in batch {
      guard reasonToRefuse(proposal.edits) == nil, edits.add(proposal.edits, path: state.path)
      else { return false }
    }

    let after = state.applying(edits)
    let sideEffects = SideEffects(before: state, after: after, edits: edits).conflicts(in: batch) {
      _ in []
    }
    return sideEffects.isEmpty
      && FixConflict.all(before: state, after: after, edits: edits, batch: batch).isEmpty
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

  private var result: FixResult {
    var result = FixResult(reading: state.reading, report: state.report)
    result.applied = applied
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
    reasonToRefuse(proposal.edits).map { .refused($0) }
      ?? .canceled(rejected[proposal.identity] ?? "stopped after \(Self.maxRounds) rounds of fixes")
  }
}
