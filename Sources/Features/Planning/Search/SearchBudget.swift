/// A step limit that several searches can share.
final class SearchBudget {
  private(set) var left: Int
  let all: Int
  /// The parent budget, which is also charged for each step.
  private let parent: SearchBudget?
  private let progress: ((PlanProgress) -> Void)?
  private var stepsUntilReport = stepsPerReport

  /// The number of steps between progress reports, which come many times per second.
  private static let stepsPerReport = 1 << 14

  init(_ steps: Int, of parent: SearchBudget? = nil, progress: ((PlanProgress) -> Void)? = nil) {
    left = steps
    all = steps
    self.parent = parent
    self.progress = progress
  }

  /// Returns a child budget of up to `steps` remaining steps, and at least one.
  func part(of steps: Int) -> SearchBudget { SearchBudget(max(1, min(steps, left)), of: self) }

  /// Consumes steps, and returns `false` if none remain.
  func take(_ steps: Int, considered: Int, best: PlanCandidate?) -> Bool {
    left -= steps
    _ = parent?.take(steps, considered: considered, best: best)
    stepsUntilReport -= steps
    if stepsUntilReport <= 0, let progress {
      stepsUntilReport = Self.stepsPerReport
      progress(
        PlanProgress(
          considered: considered, best: best?.cost,
          spent: Double(all - max(0, left)) / Double(max(1, all))))
    }
    return left > 0
  }
}
