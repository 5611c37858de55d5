internal import ClusterModel
internal import FaultTolerance
package import Reporting
internal import Syntax

/// Renders a plan for the terminal: the placement, its fault tolerance and cost, and the
/// alternatives.
package enum PlanText {
  /// Returns the full report. This also runs the searches for alternatives.
  package static func render(
    _ plan: Plan, on terminal: Terminal, progress: ((PlanProgress) -> Void)? = nil
  ) -> [UInt8] {
    func text(_ lines: [String]) -> [UInt8] { Self.text(lines, terminal) }
    var lines = title(plan)
    guard let best = plan.best else { return text(lines) }
    lines += [""] + diagram(best, plan.request, terminal)
    lines += [""] + guarantees(plan, best)
    for (title, items) in [
      ("Not fixed by this plan:", plan.remainingFindings), ("Notes:", plan.notes),
    ]
    where !items.isEmpty {
      lines += ["", title] + items.map { "  \($0)" }
    }
    // Alternatives are compared by cost, which is not the objective of these requests.
    guard plan.isFeasible, !plan.request.minimizesChanges, plan.request.assumed.isEmpty,
      !plan.isAsWritten
    else {
      return text(lines)
    }
    let comparison = PlanComparison(plan, progress: progress)
    let prices = comparison.prices.map { line($0, best) }
    if !prices.isEmpty { lines += ["", "Cost of each requirement:"] + prices }
    let found = comparison.alternatives.compactMap { other in
      other.candidate.map { (kind: other.kind, candidate: $0) }
    }
    lines += ["", "Best design for each etcd topology:"]
    lines += comparison.alternatives.filter { $0.candidate == nil }.map {
      "  \($0.kind): \($0.shortfall)"
    }
    var table = ""
    if found.count > 1 {
      let designs = found.map {
        (name: $0.kind, assessment: PlanEvaluation($0.candidate.placement, plan.request).assessment)
      }
      table = DesignComparison(designs, costs: found.map(\.candidate.cost.description)).lines(
        on: terminal
      ).map { $0 + "\n" }.joined()
    } else {
      lines += found.map { "  \($0.kind): \(contents($0.candidate.placement))" }
    }
    return text(lines) + Array(table.utf8)
      + text(["", "Not searched:"] + unsearchedPlacements(plan.request))
  }

  /// Wraps long lines to the terminal width, with a hanging indent for list items.
  private static func text(_ lines: [String], _ terminal: Terminal) -> [UInt8] {
    let broken = lines.flatMap { line -> [String] in
      guard DisplayWidth.of(terminal.shown(line)) > terminal.width else {
        return [terminal.shown(line)]
      }
      let isItem = line.hasPrefix("  ")
      return terminal.paragraph(line, first: isItem ? "  " : "", rest: isItem ? "    " : "")
    }
    return Array((broken.joined(separator: "\n") + "\n").utf8)
  }

  /// Returns the kinds of placement that were not searched, with the reasons.
  private static func unsearchedPlacements(_ request: PlanRequest) -> [String] {
    var lines = [
      "  even numbers of etcd members, which tolerate no more failures than one member fewer"
    ]
    if request.layout != .external, request.layout != .any || request.endpoints != .all {
      lines.append(
        "  control-plane nodes without an etcd member next to stacked ones (allow them with "
          + "--topology any --etcd-endpoints all)")
    }
    return lines
  }

  // MARK: Verdict

  private static func title(_ plan: Plan) -> [String] {
    let name = plan.request.name
    guard let best = plan.best else {
      return ["\(name): \(plan.refusal)", plan.reason ?? ""]
        + [assumption(plan.request)].compactMap(\.self) + plan.notes
    }
    if let reason = plan.reason {
      return [
        "\(name): \(plan.refusal)", "\(reason).", "",
        "Best placement for the other requirements: \(contents(best.placement))",
      ]
    }
    return [
      "\(name): \(contents(best.placement)), cost \(best.cost.description) (\(unit(of: plan.request)))",
      proof(plan, best),
    ]
  }

  /// Returns the unit of cost.
  private static func unit(of request: PlanRequest) -> String {
    request.costs.isEmpty && request.zones.allSatisfy { $0.costs.isEmpty }
      ? "1 per machine" : "in your cost units"
  }

  /// Describes whether the placement is proven optimal, or how far from optimal it may be.
  package static func proof(_ plan: Plan, _ best: PlanCandidate) -> String {
    if plan.missesOtherRequirement { return "this plan does not meet every requirement" }
    if plan.hasUncheckedRequirement {
      return "not every requirement could be checked for this plan"
    }
    if plan.isAsWritten { return "as written, without a search" }
    guard !plan.isProven else {
      guard plan.request.minimizesChanges else { return "optimal within the search limits" }
      if plan.needsConfigChange {
        return "no machine needs to move, but the config must change; run `haplan improve`"
      }
      return best.changes == 0
        ? "no changes needed"
        : "fewest possible changes: \(Words.counted(best.changes, "machine")) moved, added or removed"
    }
    let found = "best placement found before the search stopped at \(plan.steps) steps"
    guard let least = plan.costLowerBound, least < best.cost else {
      return "\(found); none is cheaper, but one of equal cost may be better"
    }
    let gap = PlanCost(millionths: best.cost.millionths - least.millionths)
    return "\(found); another may be cheaper by up to \(gap.description)"
  }

  private static func contents(_ placement: Placement) -> String {
    let nodes = Words.counted(placement.controlPlane, "control-plane node")
    let members = Words.counted(placement.members, "etcd member")
    let balancers =
      placement.balancers > 0 ? ", \(Words.counted(placement.balancers, "load balancer"))" : ""
    return "\(nodes), \(members) (\(placement.layout))\(balancers)"
  }

  // MARK: Diagram

  /// Returns a column per zone and a line per machine, with as many zones side by side as fit.
  private static func diagram(
    _ best: PlanCandidate, _ request: PlanRequest, _ terminal: Terminal
  ) -> [String] {
    let cluster = PlannedCluster(best.placement, request)
    let columns = request.zones.map { zone in
      [
        "\(DomainType(request.level).noun) \(zone.name == PlanRequest.unknownZone ? "unknown" : zone.name)\(zone.isWitness ? " (witness)" : "")"
      ]
        + cluster.nodes.filter { $0.zone == zone.name }.map { node in
          node.member.map { "\(node.name) + \($0)" } ?? node.name
        }
        + (cluster.members + cluster.balancers).filter { $0.zone == zone.name }.map(\.name)
    }
    var rows: [[[String]]] = []
    var room = 0
    for column in columns {
      let width = (column.map(DisplayWidth.of).max() ?? 0) + 3
      if rows.isEmpty || width > room {
        rows.append([])
        room = terminal.width + 1
      }
      rows[rows.count - 1].append(column)
      room -= width
    }
    return Array(rows.map(grid).joined(separator: [""]))
  }

  private static func grid(_ columns: [[String]]) -> [String] {
    let widths = columns.map { column in column.map(DisplayWidth.of).max() ?? 0 }
    let height = columns.map(\.count).max() ?? 0
    var lines = (0..<height).map { row in
      zip(columns, widths).map { column, width in
        Terminal.padded(column.indices.contains(row) ? column[row] : "", width)
      }.joined(separator: " | ")
    }
    lines.insert(widths.map { String(repeating: "-", count: $0) }.joined(separator: "-+-"), at: 1)
    return lines.map { "  \($0.trimmedEnd)" }
  }

  // MARK: Guarantees

  private static func guarantees(_ plan: Plan, _ best: PlanCandidate) -> [String] {
    var lines: [String] = []
    if let verdict = plan.cluster.map({ Assessment($0).verdict }) {
      let condition = plan.remainingFindings.isEmpty ? "" : ", apart from the findings below"
      lines.append("Result\(condition): \(verdict).")
    }
    let quorum = EtcdCluster.quorum(of: best.placement.members)
    lines.append(
      "etcd: quorum is \(quorum) of \(best.placement.members); it can lose "
        + "\(Words.counted(best.placement.members - quorum, "member")).")
    lines += [assumption(plan.request)].compactMap(\.self)
    lines += availability(plan, best)
    let dependencies = plan.request.keptDependencies
    if !dependencies.isEmpty {
      lines.append("Kept: \(PlanEvaluation.names(dependencies)).")
    }
    let kept = plan.request.kept.all(in: PlannedCluster(best.placement, plan.request))
    if !kept.isEmpty {
      lines += kept.map(\.kind).uniqued.map { kind in
        let own = kept.filter { $0.kind == kind }
        let nodes = own.compactMap(\.node)
        return nodes.isEmpty
          ? "The load balancer \(Words.listed(own.map(\.name))) (\(kind.rawValue)) needs no machine."
          : "\(kind == .other ? "The load balancer" : kind.rawValue) runs on \(Words.listed(nodes))."
      }
    }
    lines += [uncoveredClientAccess(plan)].compactMap(\.self)
    return lines
  }

  /// Returns the sentence on the downtime, if there are failure rates or a requirement for it.
  static func availability(_ plan: Plan, _ best: PlanCandidate) -> [String] {
    if plan.lacksFailureRates { return [missingFailureRatesNotice] }
    guard plan.request.assumptions != nil else { return [] }
    let minutes = SignificantDigits.two(best.unavailability * Requirements.minutesPerYear)
    return [
      "API writes are down about \(minutes) minutes per year, given your assumptions and independent failures."
    ]
  }

  /// Returns a sentence that names the goals that haplan assumed; `nil` if it assumed none.
  package static func assumption(_ request: PlanRequest) -> String? {
    guard !request.assumed.isEmpty else { return nil }
    let loss = ImprovementWording.loss(
      of: request.assumed.map { ImprovementWording.spoken($0.failures) })
    let size =
      request.minimizesChanges || !request.required.isEmpty || request.servers != nil
        || request.existing == nil
      ? "" : ", and must not shrink"
    return
      "Assumed that the cluster must survive \(loss)\(size). Pass --survive to set other goals."
  }

  /// Returns the notice for a plan that has neither a load balancer nor a VIP.
  package static func uncoveredClientAccess(_ plan: Plan) -> String? {
    guard let placement = plan.best?.placement, placement.balancers == 0,
      plan.request.kept.all(in: PlannedCluster(placement, plan.request)).isEmpty
    else { return nil }
    return
      "Client access to the API is not covered. To include it, pass --vip IP or --load-balancers 2."
  }

  /// The notice for an availability requirement that has no failure rates to check against.
  package static let missingFailureRatesNotice =
    "The required availability was not checked because no failure rates were given. "
    + "Add one, such as --assume node=0.004."

  // MARK: Costs

  private static func line(_ price: PlanComparison.Price, _ best: PlanCandidate) -> String {
    let without = price.without
    guard without.cost < best.cost else {
      guard let alone = price.alone, alone.millionths > 0 else {
        return "  \(price.requirement): no extra cost"
      }
      return
        "  \(price.requirement): adds \(alone.description) on its own, but the other requirements need as much"
    }
    let more = PlanCost(millionths: best.cost.millionths - without.cost.millionths)
    let machines =
      best.placement.nodes + best.placement.balancers - without.placement.nodes
      - without.placement.balancers
    let extra =
      more.millionths == Int64(machines) * PlanCost.one.millionths
      ? "takes \(Words.counted(machines, "more machine"))" : "costs \(more.description) more"
    return
      "  \(price.requirement): \(extra); without it, \(contents(without.placement)) would be enough"
  }
}
