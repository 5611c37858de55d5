/// The best topology for a request, or the reason that there is none.
package struct Plan: Sendable {
  package let request: PlanRequest
  /// The best placement, or `nil` if none exists or none was found.
  package let best: Candidate?
  /// Whether the search finished, which proves the result.
  package let isProven: Bool
  /// The number of complete placements evaluated.
  package let considered: Int
  /// If there is no placement, the binding requirement and the smallest change that would help.
  package let reason: String?
  /// The step limit of the search.
  package let steps: Int
  /// A lower bound on the cost of any feasible placement, set only if `best` is not proven optimal.
  package let costLowerBound: PlanCost?

  /// The default step limit, which takes up to about ten seconds. A step is one partial or complete
  /// placement, or a fixed amount of availability arithmetic. Limiting steps instead of time makes
  /// the result the same on every machine.
  package static let defaultStepLimit = 20_000_000

  /// Searches until the result is proven or the step limit is reached.
  package init(
    _ request: PlanRequest, steps: Int = defaultStepLimit,
    progress: ((PlanProgress) -> Void)? = nil
  ) {
    let search = PlacementSearch(request, budget: SearchBudget(steps, progress: progress))
    self.request = request
    self.steps = steps
    best = search.best
    isProven = search.isComplete
    considered = search.considered
    reason =
      search.best == nil
      ? Infeasibility(request, isProven: search.isComplete, steps, progress: progress).reason : nil
    costLowerBound = search.isComplete || search.best == nil ? nil : CostBound.least(request, steps)
  }

  /// Whether a placement satisfies the request.
  package var isFeasible: Bool { best != nil }

  /// Whether an availability is required but no failure rates were given.
  package var lacksFailureRates: Bool {
    request.unavailability != nil && request.assumptions == nil
  }
}
