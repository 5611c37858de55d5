internal import Reliability

/// A cache of `ClassTolerance` values for one set of base events. Different formulas often reduce to
/// the same decision diagram, which is then analyzed only once.
final class ClassToleranceCache {
  let model: SystemModel
  /// The base events, in name order.
  let events: [Int]
  /// The shared diagrams; `nil` once they exceed the budget together. Each formula is then built
  /// separately, so that results do not depend on the order of queries.
  private var diagrams: FormulaDiagrams?
  private var resultsByDiagram: [Int: ClassTolerance?] = [:]

  init(_ model: SystemModel, _ events: [Int]) {
    self.model = model
    self.events = events
    diagrams = FormulaDiagrams(order: model.inOrder(events))
  }

  /// Returns the result for a formula, or `nil` if the diagram or its cut sets exceed the budget.
  func cachedTolerance(to formula: Formula) -> ClassTolerance? {
    guard let number = sharedDiagramNumber(of: formula) else {
      return diagram(of: formula).flatMap(analyze)
    }
    if let known = resultsByDiagram[Int(number)] { return known }

    let diagram = diagrams?.diagram(number)
    let tolerance = diagram.flatMap(analyze)
    // `.some` caches a `nil` result too, instead of removing the key.
    resultsByDiagram[Int(number)] = .some(tolerance)
    return tolerance
  }

  /// Returns the decision diagram of a formula, or `nil` if it exceeds the budget.
  func diagram(of formula: Formula) -> DecisionDiagram? {
    if let number = sharedDiagramNumber(of: formula) { return diagrams?.diagram(number) }
    return try? DecisionDiagram(model.formulas, root: formula, order: model.inOrder(events))
  }

  /// Adds a formula to the shared diagrams, and returns its number there. If they exceed the budget, they
  /// are discarded, and the result is `nil` from then on.
  private func sharedDiagramNumber(of formula: Formula) -> Int32? {
    let number = try? diagrams?.number(of: formula, in: model.formulas)
    if number == nil { diagrams = nil }
    return number
  }

  private func analyze(_ diagram: DecisionDiagram) -> ClassTolerance? {
    guard let cuts = try? diagram.minimalCutSets().count else { return nil }
    return ClassTolerance(
      weakestCut: diagram.firstSmallestCut(inOrder: events), bestCase: diagram.largestSurvived(),
      cuts: cuts.description)
  }
}
