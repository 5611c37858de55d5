internal import Reliability
internal import Synchronization

/// The engine's answers for one shape of cluster, shared by all clusters of that shape: the tolerances,
/// the failures that break a requirement, the typical topology, and the distributions that advice tries.
///
/// Clusters that differ only in names, addresses and harmless flags have equal formulas. Answers
/// refer to base events by number, so each cluster translates them to its own names.
final class SharedAnswers: Sendable {
  /// The most events in a shared query. Such a query stays far below the budget in any variable
  /// order, so its answer does not depend on the cluster that asks first.
  static let maxEvents = 16
  /// The limits on the size and number of shapes, which bound the memory of a long-running process.
  private static let maxFormulas = 512
  private static let maxShapes = 1024
  private static let shapes = Mutex<[FailureModel: SharedAnswers]>([:])

  private struct Query<Subject: Hashable & Sendable>: Hashable, Sendable {
    let formula: Formula
    let subject: Subject
  }

  /// The formulas that all of these clusters have. A query about any other formula is not cached.
  private let shape: FailureModel
  private let tolerances = Mutex<[Query<[Int]>: ClassTolerance]>([:])
  private let witnesses = Mutex<[Query<FailureLimits>: [Int]]>([:])

  private init(_ shape: FailureModel) { self.shape = shape }

  /// Returns the answers for these formulas, or `nil` if the model is too large to share.
  static func of(_ shape: FailureModel) -> SharedAnswers? {
    guard shape.count <= maxFormulas else { return nil }
    return shapes.withLock { shapes in
      if let known = shapes[shape] { return known }
      if shapes.count >= maxShapes { shapes.removeAll() }
      let answers = SharedAnswers(shape)
      shapes[shape] = answers
      return answers
    }
  }

  /// Returns a formula's tolerance for the events, and calls `compute` if no cluster has done so.
  func tolerance(
    to formula: Formula, failing events: [Int], compute: () -> ClassTolerance?
  ) -> ClassTolerance? {
    guard events.count <= Self.maxEvents, shape.contains(formula) else { return compute() }
    let query = Query(formula: formula, subject: events)
    if let known = tolerances.withLock({ $0[query] }) { return known }
    let answer = compute()
    tolerances.withLock { $0[query] = answer }
    return answer
  }

  /// Returns a smallest cut set within the limits, and calls `compute` if no cluster has done so.
  func witness(of formula: Formula, within limits: FailureLimits, compute: () -> [Int]?) -> [Int]? {
    guard limits.ranking.count <= Self.maxEvents, shape.contains(formula) else { return compute() }
    let query = Query(formula: formula, subject: limits)
    if let known = witnesses.withLock({ $0[query] }) { return known }
    let answer = compute()
    witnesses.withLock { $0[query] = answer }
    return answer
  }
}

// A typical topology and the search for advice come before the formulas, so they have shapes of their own.
extension SharedAnswers {
  private static let suppositions = Mutex<[SuppositionShape: TypicalTolerance?]>([:])

  /// Returns the tolerance of a typical topology, and calls `compute` if no cluster has done so.
  static func typicalTolerance(of shape: SuppositionShape, compute: () -> TypicalTolerance?)
    -> TypicalTolerance?
  {
    if let known = suppositions.withLock({ $0[shape] }) { return known }
    let answer = compute()
    suppositions.withLock { suppositions in
      if suppositions.count >= maxShapes { suppositions.removeAll() }
      suppositions[shape] = .some(answer)
    }
    return answer
  }

  struct SpreadQuery: Hashable {
    let shape: SpreadSearch.Shape
    let changes: Int
    let gone: Int
  }

  typealias SpreadResult = (spreads: [Spread], steps: Int)

  /// The most search steps whose results are kept, which bounds their memory.
  private static let maxSharedSteps = 100_000
  private static let searches = Mutex<(results: [SpreadQuery: SpreadResult], steps: Int)>(([:], 0))

  /// Returns the result of a search that another cluster has finished, if there is one.
  static func spreads(for query: SpreadQuery) -> SpreadResult? {
    searches.withLock { $0.results[query] }
  }

  /// Keeps the result of a finished search. A spread is a distribution of machines over failure
  /// domains, and `steps` is the work that the search took. The cache is emptied when it is full.
  static func share(_ spreads: [Spread], steps: Int, for query: SpreadQuery) {
    guard steps <= maxSharedSteps else { return }
    searches.withLock { searches in
      if searches.steps + steps > maxSharedSteps { searches = ([:], 0) }
      searches.results[query] = (spreads, steps)
      searches.steps += steps
    }
  }
}
