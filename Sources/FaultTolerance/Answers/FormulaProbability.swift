internal import Reliability

/// A failure formula with its event probabilities. The detailed analysis is cached on first use.
final class FormulaProbability {
  /// The formulas that reduce to this diagram.
  var formulas: Set<Formula>
  let diagram: DecisionDiagram
  /// The probability of each base event.
  let chances: [Double]
  /// The probability that the formula is true.
  let unavailability: Double
  /// The cached analysis; `nil` if it is not computed yet, and `.some(nil)` if it exceeds the
  /// budget.
  var details: Availability??

  init(_ formula: Formula, _ diagram: DecisionDiagram, _ chances: [Double]) {
    formulas = [formula]
    self.diagram = diagram
    self.chances = chances
    unavailability = diagram.probability(of: chances)
  }

  /// Returns the importance measures of each event, by descending criticality and then by name.
  /// `birnbaum` has the diagram's Birnbaum importances.
  func importance(_ birnbaum: [Int: Double], named labels: [String]) -> [Availability.Importance] {
    diagram.order.map { event in
      let own = chances[event]
      let difference = birnbaum[event] ?? 0
      // P(down | event) = P(down) + (1 − p) · Birnbaum importance.
      let failed = unavailability + (1 - own) * difference
      let sound = probability(without: event, own * difference)
      return Availability.Importance(
        event: labels[event], birnbaum: difference, critical: share(own * difference),
        diagnostic: share(own * failed), riskAchievement: share(failed),
        riskReduction: sound > 0 ? unavailability / sound : nil)
    }.sorted { left, right in
      let (first, second) = (left.critical ?? 0, right.critical ?? 0)
      return first == second ? Element.precedes(left.event, right.event) : first > second
    }
  }

  /// Returns the outages per hour, or `nil` if a repair time is missing. An event occurs once every
  /// `repairHours / unavailability` hours.
  func frequency(_ birnbaum: [Int: Double], repairHours: (Int) -> Double?) -> Double? {
    var total = 0.0
    for event in diagram.order {
      guard let hours = repairHours(event), hours > 0 else { return nil }
      total += (birnbaum[event] ?? 0) * chances[event] / hours
    }
    return total
  }

  private func probability(without event: Int, _ share: Double) -> Double {
    // Recompute if the subtraction would lose more than one digit to cancellation.
    let difference = unavailability - share
    if difference > 0.1 * unavailability { return difference }
    var changed = chances
    changed[event] = 0
    return diagram.probability(of: changed)
  }

  private func share(_ value: Double) -> Double? {
    unavailability > 0 ? value / unavailability : nil
  }
}
