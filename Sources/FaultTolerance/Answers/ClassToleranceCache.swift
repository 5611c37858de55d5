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
    guard let number = number(of: formula) else {
      return diagram(of: formula).flatMap(cachedTolerance)
    }
    if let known = resultsByDiagram[Int(number)] { return known }
    let cachedTolerance = diagrams.map { $0.diagram(number) }.flatMap(cachedTolerance)
    resultsByDiagram[Int(number)] = .some(cachedTolerance)
    return cachedTolerance
  }

  /// Returns the decision diagram of a formula, or `nil` if it exceeds the budget.
  func diagram(of formula: Formula) -> DecisionDiagram? {
    if let number = number(of: formula) { return diagrams?.diagram(number) }
    return try? DecisionDiagram(model.formulas, root: formula, order: model.inOrder(events))
  }

  private func number(of formula: Formula) -> Int32? {
    let number = try? diagrams?.number(of: formula, in: model.formulas)
    if number == nil { diagrams = nil }
    return number
  }

  private func cachedTolerance(by diagram: DecisionDiagram) -> ClassTolerance? {
    guard let cuts = try? diagram.minimalCutSets().count else { return nil }
    return ClassTolerance(
      weakestCut: diagram.firstSmallestCut(inOrder: events), bestCase: diagram.largestSurvived(),
      cuts: cuts.description)
  }
}
