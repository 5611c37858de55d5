/// A step limit that several searches can share.
final class SearchBudget {
  private(set) var left: Int
  let all: Int
  /// The parent budget, which is also charged for each step.
  private let whole: SearchBudget?
  private let progress: ((PlanProgress) -> Void)?
  private var untilReport = reportEvery

  /// The number of steps between progress reports, which come many times per second.
  private static let reportEvery = 1 << 14

  init(_ steps: Int, of whole: SearchBudget? = nil, progress: ((PlanProgress) -> Void)? = nil) {
    left = steps
    all = steps
    self.whole = whole
    self.progress = progress
  }

  /// Returns a child budget of up to `steps` remaining steps, and at least one.
  func part(of steps: Int) -> SearchBudget { SearchBudget(max(1, min(steps, left)), of: self) }

  /// Consumes steps, and returns `false` if none remain.
  func take(_ steps: Int, considered: Int, best: Candidate?) -> Bool {
    left -= steps
    _ = whole?.take(steps, considered: considered, best: best)
    untilReport -= steps
    if untilReport <= 0, let progress {
      untilReport = Self.reportEvery
      progress(
        PlanProgress(
          considered: considered, best: best?.cost,
          spent: Double(all - max(0, left)) / Double(max(1, all))))
    }
    return left > 0
  }
}
