package import CheckPipeline
package import ClusterModel
package import InputLoading
internal import Reports
internal import Rules
internal import Syntax
internal import SystemCalls

/// Computes the fixed files in memory, in the four steps of `run()`.
///
/// Edits are applied in batches. `HarmIsolator` tries each batch first, and rejects its harmful edits.
/// A batch is a set of `Proposal`s whose edits do not overlap, and a round is a batch that is kept.
package struct Fixer {
  /// The edits that a run makes.
  package enum Action: Sendable {
    /// Applies each finding's first safe fix, or its first safe or unsafe fix if `unsafe` is set.
    case fix(unsafe: Bool)
    /// Applies the same fixes, and changes the topology as `improve` recommends.
    case improve(surviving: [Requirements.Survive], unsafe: Bool)
    /// Applies the safe fixes of `improve` to a spec that already has the recommended topology.
    case finishImprovement
    /// Adds a suppression comment above each finding's line. `selected` limits that to some rules or categories.
    case accept(reason: String, selected: Set<String> = [])

    /// Searches for each cluster's best topology. Only `improve` has any plans.
    func topologyPlans(in state: FixState) -> [TopologyPlan] {
      guard case .improve(let goals, _) = self else { return [] }
      return TopologyPlan.all(in: state, surviving: goals)
    }
  }

  /// The most rounds of fixes in a row. Any others are reported instead.
  package static let maxRounds = 10
  /// The most batches to try in a row, including those from which nothing is kept.
  private static let maxBatches = 5 * maxRounds

  private let way: Action
  /// Returns the reason why a file must not be changed, or `nil` if it may be.
  private let refusal: (String) -> String?
  private let original: FixState
  private(set) var state: FixState
  private(set) var isolator: HarmIsolator
  private var fixes: RuleFixes
  /// The answers of `improve` for the current state; `nil` until they are needed.
  private var plans: [TopologyPlan]?
  private var topologyEdits: [TopologyEdit] = []
  private var readingBeforeTopology: Reading?
  private var log = EditLog()
  /// The objection to each proposal that `verify` has not accepted as it is.
  private var objections: [Proposal.Identity: Objection] = [:]

  /// Edits the inputs in memory, without writing any file. Pass their `reading` if there is one.
  package static func fix(
    _ list: InputList, reading: Reading? = nil, options: Options, way: Action,
    refusal: @escaping (String) -> String?
  ) -> FixResult {
    fix(FixState(list, options: options, reading: reading), way: way, refusal: refusal)
  }

  static func fix(_ original: FixState, way: Action, refusal: @escaping (String) -> String?)
    -> FixResult
  {
    let scope = WriteScope(original.list)
    let finished = HarmIsolator.retryingUntilHarmless(way) { isolator in
      var fixer = Fixer(original, way: way, isolator: isolator) { path in
        refusal(path) ?? scope.refusal(of: path)
      }
      fixer.run()
      return fixer
    }
    return finished.result()
  }

  private init(
    _ state: FixState, way: Action, isolator: HarmIsolator, refusal: @escaping (String) -> String?
  ) {
    self.way = way
    self.refusal = refusal
    self.state = state
    self.isolator = isolator
    original = state
    fixes = RuleFixes(way, original: state)
  }

  // MARK: Verifying

  /// The outcome for a fix that is not applied as it is.
  enum Objection {
    case rejected(reason: String)
    case replaced(by: Finding.FixEdits)
  }

  /// Returns the objection of `--fix --unsafe-fixes` to each of some proposals, if it began with them. The
  /// proposals must not overlap.
  static func objections(to batch: [Proposal], in state: FixState) -> [Proposal.Identity: Objection]
  {
    let way = Action.fix(unsafe: true)
    let finished = HarmIsolator.retryingUntilHarmless(way) { isolator in
      var fixer = Fixer(state, way: way, isolator: isolator) { _ in nil }
      fixer.verify(batch)
      return fixer
    }
    return finished.objections
  }

  private mutating func verify(_ proposals: [Proposal]) {
    var accepted: HarmIsolator.Trial?
    // A failed trial rejects at least one proposal.
    for _ in 0..<Self.maxBatches where accepted == nil {
      let batch = chooseBatch(from: proposals)
      if batch.isEmpty { break }
      accepted = isolator.harmlessTrial(of: batch, in: state)
    }

    let acceptedIdentities = Set(accepted?.batch.map(\.identity) ?? [])
    for proposal in proposals {
      objections[proposal.identity] =
        acceptedIdentities.contains(proposal.identity)
        ? isolator.replacements[proposal.identity].map(Objection.replaced)
        : .rejected(reason: obstacle(to: proposal).text)
    }

    // Only the rest of the run shows whether a new error lasts.
    guard let accepted, !accepted.newErrors.isEmpty else { return }
    keep(accepted)
    fixRemainingSettings()
  }

  // MARK: The four steps

  private mutating func run() {
    // Only `improve` changes the machines, so other actions can fix all settings in the last step.
    if case .improve = way {
      correctSettings()
      readingBeforeTopology = state.reading
      let plans = searchForPlans()
      write(plans)
    }
    fixRemainingSettings()
  }

  /// Step 1: applies the rules' fixes. A spec's `--etcd-servers` waits until the members are final.
  private mutating func correctSettings() {
    applyFixes { finding in !finding.listsMembersInSpec }
  }

  /// Step 2: plans each cluster's machines. The plans are stored so that `result()` need not repeat
  /// the search if no file changes.
  private mutating func searchForPlans() -> [TopologyPlan] {
    let plans = way.topologyPlans(in: state)
    self.plans = plans
    return plans
  }

  /// Step 3: writes as much of each plan as its file can express.
  private mutating func write(_ plans: [TopologyPlan]) {
    var plans = plans
    for _ in 0...Self.maxRounds {
      let written = writeBatch(of: plans)

      // Finishing the other plans now leaves nothing for a second run. A later stage of a plan may have
      // become possible, and clusters that edit the same inherited text cannot be in one batch.
      let isPartial = written.contains { $0.test == .progress }
      guard isPartial || hasWaitingPlan(among: plans, besides: written) else { return }
      plans = searchForPlans()
    }
  }

  /// Returns whether a plan that can be written was left out of a batch.
  private func hasWaitingPlan(among plans: [TopologyPlan], besides written: [TopologyEdit]) -> Bool
  {
    if written.isEmpty { return false }
    let done = Set(written.map(\.change.cluster))
    return plans.contains { plan in
      !done.contains(plan.entry.name)
        && plan.firstProposal { !isolator.hasRejected($0) && reasonToRefuse($0.edits) == nil }
          != nil
    }
  }

  /// Step 4: applies every fix that is left, including those that depend on the machines.
  private mutating func fixRemainingSettings() {
    applyFixes { _ in true }
  }

  // MARK: Batches

  /// Applies the fixes of some findings, and of those that they uncover, until none is left.
  private mutating func applyFixes(of isIncluded: (Finding) -> Bool) {
    var rounds = 0
    for _ in 0..<Self.maxBatches where rounds < Self.maxRounds {
      let proposals = fixes.proposals(in: state).filter { $0.findings.allSatisfy(isIncluded) }
      let batch = chooseBatch(from: proposals)
      if batch.isEmpty { return }

      // After a failed trial, the next batch omits the proposals that were rejected.
      guard let trial = isolator.harmlessTrial(of: batch, in: state) else { continue }
      keep(trial)
      rounds += 1
    }
  }

  /// Writes the plans of all clusters in one batch, and returns the edits. If a cluster's proposal is
  /// rejected, the batch is tried again with the next proposal of its plan.
  private mutating func writeBatch(of plans: [TopologyPlan]) -> [TopologyEdit] {
    var best: HarmIsolator.Trial?
    for _ in 0..<Self.maxBatches {
      let proposals = plans.compactMap { plan in plan.firstProposal { !isolator.hasRejected($0) } }
      let batch = chooseBatch(from: proposals)
      // A batch has one proposal per cluster, so only a larger one can beat the best trial.
      let coversMoreClusters = batch.count > (best?.batch.count ?? 0)
      guard coversMoreClusters else { break }

      guard let trial = isolator.harmlessTrial(of: batch, in: state) else { continue }
      best = trial
      let isWholeBatch = trial.batch.count == batch.count
      if isWholeBatch { break }
    }

    guard let best else { return [] }
    keep(best)
    return best.batch.compactMap(\.topology)
  }

  /// Returns the proposals that may be applied and do not overlap. An earlier one wins an overlap or a
  /// conflict.
  private func chooseBatch(from proposals: [Proposal]) -> [Proposal] {
    var batch: [Proposal] = []
    var edits = EditSet()
    for original in proposals {
      let proposal = isolator.replacements[original.identity].map(original.with) ?? original
      guard !isolator.hasRejected(proposal), reasonToRefuse(proposal.edits) == nil else { continue }

      let fitsBatch = state.add(proposal.edits, to: &edits)
      if fitsBatch { batch.append(proposal) }
    }
    return batch
  }

  /// Returns the reason why one of the edited files must not be changed, or `nil` if all may be.
  private func reasonToRefuse(_ edits: [TextEdit]) -> String? {
    edits.map(\.span.file).uniqued.firstResult { file in
      refusal(state.path(file)) ?? state.reasonsNotToEdit[file]
    }
  }

  /// Records a trial's edits, and continues from its state.
  private mutating func keep(_ trial: HarmIsolator.Trial) {
    topologyEdits += trial.batch.compactMap(\.topology)
    log.record(trial.batch, edits: trial.edits, in: state) { [fixes, state] finding, fix in
      fixes.entry(for: finding, fix, in: state)
    }
    isolator.didKeep(trial)

    state = trial.state
    fixes.noteUsedSuppressions(in: state)
    plans = nil
  }

  // MARK: Reporting

  private func result() -> FixResult {
    // A cluster has a plan at this point only if some of its changes could not be written.
    let plans = plans ?? way.topologyPlans(in: state)

    var result = FixResult(reading: state.reading, report: state.report)
    result.originalClusters = original.reading.describedClusters
    result.applied = log.applied
    result.skipped = fixes.skipped(in: state, refusal: refusal, obstacle: obstacle)
    result.topologyChanges = topologyEdits.map(\.change)
    result.topologyEdits = topologyEdits
    result.readingBeforeTopology = readingBeforeTopology
    result.edits = log.edits(in: state)
    result.unwritten = plans.compactMap { $0.unwritten(obstacle: obstacle) }
    result.answers = plans.map(\.entry)
    result.texts = state.texts
    result.changes = changedFiles()
    return result
  }

  /// Returns the files that differ from the originals, sorted by path. Of several paths to a file, it has the real one.
  private func changedFiles() -> [FixResult.Change] {
    let editedFiles = state.texts.sorted { ByteSearch.isOrdered($0.key, $1.key) }
    return editedFiles.compactMap { path, after in
      let before = original.files[path]?.bytes ?? []
      let paths =
        original.files[path].map { original.links.all(leadingTo: $0.id).map(original.path) } ?? []
      let real =
        paths.first { System.kind(of: $0, followingLinks: false) == .file } ?? paths.first ?? path
      return before == after || path != real
        ? nil : FixResult.Change(path: path, before: before, after: after)
    }
  }

  /// Returns the reason why a proposal that remains was not applied.
  private func obstacle(to proposal: Proposal) -> FixResult.Obstacle {
    if let reason = reasonToRefuse(proposal.edits) { return .refused(reason) }
    if let reason = isolator.rejectionReason(for: proposal) { return .canceled(reason) }
    if proposal.topology != nil { return .canceled(TopologyPlan.unsupportedNotation) }
    return .canceled("stopped after \(Self.maxRounds) rounds of fixes")
  }
}
