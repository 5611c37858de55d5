/// Builds diagrams for several formulas over the same events, sharing common subformulas.
package struct FormulaDiagrams: Sendable {
  /// The events that may happen, outermost variable first.
  private let order: [Int]
  private let failed: Set<Int>
  /// Each event's index in `order`, or −1.
  private var levels: [Int32] = []
  private var builder: DiagramBuilder
  /// Each formula's diagram node, or −1 if it has not been built.
  private var nodesByFormula: [Int32] = []
  private var variableCount = 0

  /// Creates an empty collection. `order` and `failed` are as in `DecisionDiagram`, and all
  /// formulas share the node budget.
  package init(
    order: [Int], failed: Set<Int> = [], nodeBudget: Int = BudgetExceeded.standardNodeBudget
  ) {
    self.order = order
    self.failed = failed
    builder = DiagramBuilder(nodeBudget: nodeBudget)
    levels = Array(repeating: -1, count: (order.max() ?? -1) + 1)
    for (level, event) in order.enumerated() where levels[event] < 0 {
      levels[event] = Int32(level)
    }
  }

  /// Returns the ID of a formula's diagram. Equivalent formulas have the same ID. All formulas must
  /// belong to one model.
  package mutating func number(
    of formula: Formula, in model: FailureModel
  ) throws(BudgetExceeded) -> Int32 {
    if nodesByFormula.count <= formula.index {
      nodesByFormula += Array(repeating: -1, count: formula.index + 1 - nodesByFormula.count)
    }
    for index in model.indices(under: formula, besides: nodesByFormula) {
      nodesByFormula[index] =
        switch model.nodes[index] {
        case .never: 0
        case .always: 1
        case .event(let id): try node(of: id)
        case .atLeast(let k, let parts): try gate(k, parts)
        }
    }
    return nodesByFormula[formula.index]
  }

  /// Returns the diagram with the given ID.
  package func diagram(_ number: Int32) -> DecisionDiagram {
    DecisionDiagram(builder, top: number, order: order)
  }

  private mutating func node(of event: Int) throws(BudgetExceeded) -> Int32 {
    guard levels.indices.contains(event), levels[event] >= 0 else {
      return failed.contains(event) ? 1 : 0
    }
    variableCount += 1
    guard variableCount <= BudgetExceeded.maxVariables else { throw BudgetExceeded() }
    return try builder.variable(Int(levels[event]))
  }

  /// Returns the diagram of a k-of-n gate. Constant parts are counted directly, because nearly all
  /// parts are constant when few events can occur.
  private mutating func gate(_ need: Int, _ parts: [Formula]) throws(BudgetExceeded) -> Int32 {
    var need = need
    var open: [Int32] = []
    for part in parts {
      switch nodesByFormula[part.index] {
      case 0: break
      case 1: need -= 1
      case let node: open.append(node)
      }
    }
    if need <= 0 { return 1 }
    if need > open.count { return 0 }
    return open.count == 1 ? open[0] : try builder.atLeast(need, of: open)
  }
}
