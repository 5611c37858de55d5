package import ClusterModel
internal import FaultTolerance
package import OutputSupport
internal import Rules
internal import Syntax

/// The best topology for a request, or the reason that there is none.
package struct Plan: Sendable {
  package let request: PlanRequest
  /// The best placement, or `nil` if none exists or none was found. With a `shortfall`, it is the
  /// best apart from that.
  package let best: PlanCandidate?
  /// Whether the search finished, which proves the result.
  package let isProven: Bool
  /// The number of complete placements evaluated.
  package let considered: Int
  /// If the plan is not feasible, the binding requirement and the smallest change that would help.
  package let reason: String?
  /// The step limit of the search.
  package let steps: Int
  /// A lower bound on the cost of any feasible placement, set only if `best` is not proven optimal.
  package let costLowerBound: PlanCost?

  /// A goal that `best` misses because of something that the existing cluster keeps, or of its timings.
  let shortfall: PlanEvaluation.Shortfall?
  /// The shortest limit on the takeover time, if that is the goal that `best` misses.
  private(set) var shortestTakeover: ShortestTakeover?
  /// The warnings and errors that `check` reports for the planned cluster, apart from `shortfall`.
  package private(set) var remainingFindings: [String] = []
  /// Whether one of `remainingFindings` is a requirement that is not met.
  package private(set) var missesOtherRequirement = false
  /// Whether one of them keeps the cluster from starting or from being reached.
  package private(set) var isUnusable = false
  /// The planned cluster in the form that `check` evaluates, or `nil` if there is no placement.
  package private(set) var cluster: Cluster?
  /// Whether `check` can neither confirm nor refute one of the planned cluster's requirements.
  private var hasUnknownRequirement = false

  /// Whether `best` is the existing cluster, and no search ran.
  private(set) var isAsWritten = false

  /// The default step limit, which takes up to about ten seconds. A step is one partial or complete
  /// placement, or a fixed amount of availability arithmetic. Limiting steps instead of time makes
  /// the result the same on every machine.
  package static let defaultStepLimit = 20_000_000

  /// Searches until the result is proven or the step limit is reached.
  package init(
    _ request: PlanRequest, steps: Int = defaultStepLimit,
    progress: ((PlanProgress) -> Void)? = nil
  ) {
    self.init(searchingFor: request, steps: steps, progress: progress)

    // The search only counts machines. If it may choose the topology, stacked etcd can still meet the limit.
    guard request.layout == .any, request.endpoints == .local,
      let stacked = planWithLocalEtcdMembers(for: request, progress: progress)
    else { return }
    self = stacked
  }

  /// Returns the plan with stacked etcd and local members, if only that meets the limit on the takeover time.
  func planWithLocalEtcdMembers(for request: PlanRequest, progress: ((PlanProgress) -> Void)?)
    -> Plan?
  {
    guard shortestTakeover?.obstacles.contains(.deadMember) == true,
      let local = request.withLocalEtcdMembers
    else { return nil }

    let plan = Plan(searchingFor: local, steps: steps, progress: progress)
    return plan.isFeasible ? plan : nil
  }

  private init(searchingFor request: PlanRequest, steps: Int, progress: ((PlanProgress) -> Void)?) {
    let budget = SearchBudget(steps, progress: progress)
    let rated = request.withBalancerFailureRate ?? request
    let search = ServerSearch(Self.reachable(rated, budget), budget: budget)
    var request = search.best?.placement.balancers == 0 ? request : rated
    request.zones = search.request.zones
    request.survive = search.request.survive
    request.assumed = search.request.assumed
    request.servers = search.request.servers
    let evaluation = search.best.map { PlanEvaluation.best($0.placement, request).retimed }
    self.request = evaluation?.request ?? request
    self.steps = steps
    var best = search.best
    if request.existing != nil || !request.kept.isEmpty, let exact = evaluation?.unavailability {
      best?.unavailability = exact
    }
    self.best = best
    isProven = search.isComplete
    considered = search.considered
    shortfall = evaluation?.shortfall ?? evaluation?.takeoverShortfall
    reason =
      search.best == nil
      ? Infeasibility(request, isProven: search.isComplete, steps, progress: progress).reason
      : shortfall?.reason
    costLowerBound = search.isComplete || search.best == nil ? nil : CostBound.least(request, steps)
    if evaluation?.shortfall == nil { shortestTakeover = evaluation?.shortestTakeover }
    if let evaluation { recordFindings(of: evaluation) }
  }

  /// Creates the plan that keeps every machine of an existing cluster, whether or not it meets the requirements.
  package init(asWritten request: PlanRequest) throws(Refusal) {
    guard let cluster = request.existing else {
      throw Refusal("--as-written takes a cluster, not a plan request")
    }
    let placement = Placement(zones: request.zones.map { request.present[$0.name] ?? ZoneLoad() })
    guard cluster.isControlPlaneComplete, cluster.etcd.isComplete, placement.controlPlane > 0,
      placement.members > 0, placement.members == cluster.etcd.voters.count
    else {
      throw Refusal(
        "--as-written needs every control-plane node and etcd member, with no learner and one member per machine"
      )
    }
    let rated = placement.balancers > 0 ? request.withBalancerFailureRate : nil
    let evaluation = PlanEvaluation(placement, rated ?? request).retimed
    self.request = evaluation.request
    best = PlanCandidate(
      placement: placement, cost: placement.cost(in: request),
      unavailability: evaluation.unavailability ?? 0)
    isProven = true
    considered = 1
    reason = nil
    steps = 0
    costLowerBound = nil
    shortfall = nil
    isAsWritten = true
    recordFindings(of: evaluation)
  }

  /// Returns the request to search for. It has no availability if the dependencies alone rule it out.
  private static func reachable(_ request: PlanRequest, _ budget: SearchBudget) -> PlanRequest {
    guard request.unavailability != nil, !request.keptDependencies.isEmpty else {
      return request
    }
    var relaxed = request
    relaxed.unavailability = nil
    guard let best = PlacementSearch(relaxed, budget: budget.part(of: budget.all / 10)).best else {
      return request
    }
    let isRuledOut = PlanEvaluation(best.placement, request).dependencyDowntimeShortfall != nil
    return isRuledOut ? relaxed : request
  }

  private mutating func recordFindings(of evaluation: PlanEvaluation) {
    cluster = evaluation.assessment.cluster
    let stated = evaluation.assessment.cluster.stated
    let requirements = stated.requirements
    var searched = (requirements?.survive ?? []).map(\.span) + [requirements?.unavailability?.span]
    // The reason names only the first goal that is not met.
    if evaluation.shortfall == nil { searched.append(requirements?.controllerTakeover?.span) }
    for finding in evaluation.findings(
      in: request.existing?.stated.selectedProfile ?? stated.profile?.value ?? .standard)
    where finding.severity >= .warning || finding.category == .requirements {
      let isUnmet = finding.rule == Catalog.unmetRequirement.name
      if PlanSuppressions.isExpected(finding)
        || isUnmet && shortfall != nil && searched.contains(finding.span)
      {
        continue
      }
      remainingFindings.append("\(finding.message) [\(finding.rule)]")
      isUnusable = isUnusable || finding.makesClusterUnusable
      // A component that cannot start leaves no failure to survive, which the search does not model.
      missesOtherRequirement =
        missesOtherRequirement || isUnmet
        || finding.stopsComponent && !(requirements?.survive ?? []).isEmpty
      hasUnknownRequirement = hasUnknownRequirement || finding.category == .requirements && !isUnmet
    }
  }

  /// Whether a placement satisfies the request.
  package var isFeasible: Bool { best != nil && shortfall == nil }

  /// Whether a stated requirement could not be checked.
  package var hasUncheckedRequirement: Bool { lacksFailureRates || hasUnknownRequirement }

  /// Whether the planned cluster is known to meet every stated requirement.
  package var meetsEveryRequirement: Bool {
    isFeasible && !isUnusable && !missesOtherRequirement && !hasUncheckedRequirement
  }

  /// The outcome in a few words, if the plan is not feasible.
  package var refusal: String {
    (shortfall?.isCertain ?? isProven) ? "not possible" : "no placement found"
  }

  /// Whether the existing cluster misses a goal that its machines could meet, so that its config is at fault.
  package var needsConfigChange: Bool {
    guard isFeasible, request.minimizesChanges, best?.changes == 0, let existing = request.existing
    else { return false }
    let assessment = Assessment(existing)
    return request.survive.contains {
      if case .fails = assessment.survives($0.failures, service: $0.service) { true } else { false }
    }
  }

  /// Whether an availability is required but no failure rates were given.
  package var lacksFailureRates: Bool {
    request.unavailability != nil && request.failureRates == nil
  }
}
