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
    let measures = diagram.order.map { event in
      importance(of: event, label: labels[event], birnbaum: birnbaum[event] ?? 0)
    }
    return measures.sorted { left, right in
      let leftCriticality = left.critical ?? 0
      let rightCriticality = right.critical ?? 0
      if leftCriticality != rightCriticality { return leftCriticality > rightCriticality }
      return Element.precedes(left.event, right.event)
    }
  }

  /// Derives an event's measures from its Birnbaum importance, P(down | event) − P(down | no event).
  private func importance(of event: Int, label: String, birnbaum: Double) -> Availability.Importance
  {
    let chance = chances[event]
    let contribution = chance * birnbaum
    let downWithEvent = unavailability + (1 - chance) * birnbaum
    let downWithoutEvent = probability(without: event, contribution: contribution)

    return Availability.Importance(
      event: label, birnbaum: birnbaum, critical: share(contribution),
      diagnostic: share(chance * downWithEvent), riskAchievement: share(downWithEvent),
      riskReduction: downWithoutEvent > 0 ? unavailability / downWithoutEvent : nil)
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

  /// Returns the unavailability if an event never occurs. `contribution` is the part that the event causes.
  private func probability(without event: Int, contribution: Double) -> Double {
    // Recompute if the subtraction would lose more than one digit to cancellation.
    let difference = unavailability - contribution
    if difference > 0.1 * unavailability { return difference }

    var changed = chances
    changed[event] = 0
    return diagram.probability(of: changed)
  }

  /// Returns a probability relative to the unavailability, or `nil` if that is 0.
  private func share(_ value: Double) -> Double? {
    unavailability > 0 ? value / unavailability : nil
  }
}
