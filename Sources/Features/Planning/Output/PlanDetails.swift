internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Reports
internal import Syntax

/// The reasoning behind a plan: its alternative and, with `--verbose`, its costs and the limits of the search.
struct PlanDetails {
  private let plan: Plan
  private let best: PlanCandidate
  private let isVerbose: Bool
  /// `nil` if the request does not minimize cost, by which alternatives are compared.
  private let searches: PlanComparison?
  /// The design that meets the limit on the takeover time, if this plan's list of etcd members rules it out.
  private let quickerDesign: PlanCandidate?
  private var request: PlanRequest { plan.request }

  init(_ plan: Plan, best: PlanCandidate, isVerbose: Bool, progress: ((PlanProgress) -> Void)?) {
    self.plan = plan
    self.best = best
    self.isVerbose = isVerbose

    let keepsSize = plan.request.changedCluster != nil && !plan.request.assumed.isEmpty
    let minimizesCost = !plan.request.minimizesChanges && !plan.isAsWritten && !keepsSize
    searches =
      plan.isFeasible && minimizesCost
      ? PlanComparison(plan, isThorough: isVerbose, progress: progress) : nil
    quickerDesign = plan.planWithLocalEtcdMembers(for: plan.request, progress: progress)?.best
  }

  var lines: [LabeledLine] {
    var lines = [LabeledLine]("Downtime", [downtime]) + .init("Alternative", alternatives)
    if isVerbose || hasOwnCosts {
      lines += .init(
        "Cost",
        ["\(best.cost.description) (\(hasOwnCosts ? "in your cost units" : "1 per machine"))"])
      lines += .init("Cost", (searches?.prices ?? []).map(phrase(for:)))
    }

    let isInDoubt = !plan.isProven || !plan.meetsEveryRequirement
    if plan.isFeasible, isVerbose || isInDoubt || request.minimizesChanges {
      lines += .init("Search", [plan.proof])
    }
    return lines + .init("Not searched", isVerbose && searches != nil ? unsearchedPlacements : [])
  }

  /// Returns the best design for each etcd topology side by side, with `--verbose`.
  func comparison(on terminal: Terminal) -> [String] {
    let found = (searches?.alternatives ?? []).compactMap { other in
      other.candidate.map { (kind: other.kind, candidate: $0) }
    }
    guard isVerbose, found.count > 1 else { return [] }

    let designs = found.map {
      ComparedDesign(
        $0.kind, PlanEvaluation($0.candidate.placement, request).assessment,
        cost: $0.candidate.cost.description)
    }
    return DesignComparison(designs).lines(on: terminal)
  }

  private var hasOwnCosts: Bool {
    !request.costs.isEmpty || request.zones.contains { !$0.costs.isEmpty }
  }

  private var downtime: String? {
    guard request.failureRates != nil else { return nil }
    let downtime = YearlyDowntime(unavailability: best.unavailability).rounded
    return
      "API writes are down about \(downtime) a year, given your assumptions and independent failures"
  }

  private var alternatives: [String] {
    if let quickerDesign, let limit = request.takeoverLimit {
      return [phrase(for: quickerDesign, meeting: limit)]
    }
    if plan.shortestTakeover != nil, let cluster = plan.cluster, let limit = request.takeoverLimit {
      let wayOut = WayOut(toMeet: limit, in: Assessment(cluster).failover)
      if let wayOut { return ["to meet the limit, \(wayOut.text)"] }
    }

    guard let searches else {
      let isRedesign = request.servers == nil && !request.minimizesChanges && !plan.isAsWritten
      let hasChanges =
        PlanChanges(plan, PlannedCluster(best.placement, request))?.steps.isEmpty == false
      return plan.isFeasible && isRedesign && hasChanges
        ? ["`haplan improve` makes the fewest changes, and may remove a machine"] : []
    }

    return searches.alternatives.compactMap { kind, candidate, shortfall in
      guard let candidate else { return isVerbose ? "\(kind) etcd \(shortfall)" : nil }
      if candidate.placement.zones == best.placement.zones { return nil }
      if let shortest = shortestTakeover(of: candidate) {
        return "\(kind) etcd cannot fail over that quickly; its shortest limit is \(shortest.text)"
      }
      return "\(kind) etcd \(difference(from: best, to: candidate)) for the same requirements"
    }
  }

  /// Returns the shortest limit on the takeover time of another design, if it misses the requested one.
  private func shortestTakeover(of candidate: PlanCandidate) -> ShortestTakeover? {
    guard request.takeoverLimit != nil else { return nil }
    return PlanEvaluation(candidate.placement, request).shortestTakeover
  }

  /// Returns a clause such as `stacked etcd meets 10s, with 2 fewer machines`.
  private func phrase(for quicker: PlanCandidate, meeting limit: Int64) -> String {
    let options = [
      best.placement.isFullyStacked ? nil : "stacked etcd",
      request.endpoints == .local ? nil : "`--etcd-endpoints local`",
    ]
    let design = options.compactMap(\.self).joined(separator: " with ")

    func machineCount(_ candidate: PlanCandidate) -> Int {
      candidate.placement.nodes + candidate.placement.balancers
    }
    let extra = machineCount(quicker) - machineCount(best)
    let machines =
      extra == 0
      ? "as many machines" : Words.counted(abs(extra), extra > 0 ? "more machine" : "fewer machine")
    return "\(design) meets \(GoDuration.format(limit)), with \(machines)"
  }

  /// Returns a predicate such as `needs 2 more machines`.
  private func difference(from base: PlanCandidate, to other: PlanCandidate) -> String {
    let extra = other.cost.millionths - base.cost.millionths
    if extra == 0 { return hasOwnCosts ? "costs the same" : "needs as many machines" }
    if hasOwnCosts {
      return "costs \(PlanCost(millionths: abs(extra)).description) \(extra > 0 ? "more" : "less")"
    }

    let count = Int(abs(extra) / PlanCost.one.millionths)
    return "needs \(Words.counted(count, extra > 0 ? "more machine" : "fewer machine"))"
  }

  private func phrase(for price: PlanComparison.Price) -> String {
    let subject = "the requirement \"\(price.requirement)\""
    if price.without.cost < best.cost {
      return "\(subject) \(difference(from: price.without, to: best))"
    }

    guard let alone = price.alone, alone.millionths > 0 else {
      return "\(subject) costs nothing extra"
    }
    return "\(subject) adds \(alone.description) on its own, but the others need as much"
  }

  private var unsearchedPlacements: [String] {
    let even = "even numbers of etcd members, which tolerate no more failures than one member fewer"
    let isMixSearched = request.layout == .any && request.endpoints == .all
    if request.layout == .external || isMixSearched { return [even] }
    return [
      even,
      "control-plane nodes without an etcd member next to stacked ones (allow them with "
        + "--topology any --etcd-endpoints all)",
    ]
  }
}

extension Plan {
  /// Whether the placement is proven optimal, or how far from optimal it may be; `nil` if there is none.
  package var proof: String? {
    guard let best else { return nil }
    if missesOtherRequirement { return "this plan does not meet every requirement" }
    if hasUncheckedRequirement {
      return "not every requirement could be checked for this plan"
    }
    if isAsWritten { return "as written, without a search" }
    guard !isProven else {
      guard request.minimizesChanges else { return "optimal within the search limits" }
      if needsConfigChange {
        return "no machine needs to move, but the config must change; run `haplan improve`"
      }
      return best.changes == 0
        ? "no changes needed"
        : "fewest changes without a new \(DomainType(request.level).noun): \(Words.counted(best.changes, "machine")) moved, added or removed"
    }
    let found = "best placement found before the search stopped at \(steps) steps"
    guard let least = costLowerBound, least < best.cost else {
      return "\(found); none is cheaper, but one of equal cost may be better"
    }
    let gap = PlanCost(millionths: best.cost.millionths - least.millionths)
    return "\(found); another may be cheaper by up to \(gap.description)"
  }
}
