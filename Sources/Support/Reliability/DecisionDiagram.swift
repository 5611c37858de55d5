/// A failure formula as a reduced ordered binary decision diagram. Each query takes one pass over
/// the nodes, or one pass per element of its result.
package struct DecisionDiagram: Sendable {
  /// The events that may happen, outermost variable first.
  package let order: [Int]
  let nodes: [NodeTable.Node]
  let root: Int
  let nodeBudget: Int

  /// Builds the diagram of `root` with the events in `order` as its variables. Any other event has
  /// occurred if and only if it is in `failed`. Events are non-negative array indices.
  ///
  /// The order determines the size. Keep events that fail together adjacent: each outermost failure
  /// domain, followed by its contents.
  package init(
    _ model: FailureModel, root: Formula, order: [Int], failed: Set<Int> = [],
    nodeBudget: Int = BudgetExceeded.standardNodeBudget
  ) throws(BudgetExceeded) {
    var diagrams = FormulaDiagrams(order: order, failed: failed, nodeBudget: nodeBudget)
    let number = try diagrams.number(of: root, in: model)
    self = diagrams.diagram(number)
  }

  init(_ builder: DiagramBuilder, top: Int32, order: [Int]) {
    self.order = order
    nodes = builder.table.nodes(under: top)
    root = top < 2 ? Int(top) : nodes.count - 1
    nodeBudget = builder.table.nodeBudget
  }

  /// The number of nodes without the two terminals.
  package var nodeCount: Int { nodes.count - 2 }

  /// Whether the formula holds even if none of the events in `order` occur.
  package var isAlwaysDown: Bool { root == 1 }

  /// Returns whether two diagrams are equivalent. A reduced diagram is unique for a given order.
  package func isSame(as other: DecisionDiagram) -> Bool {
    root == other.root && order == other.order && nodes == other.nodes
  }

  /// Returns the minimum number of events that cause an outage, or `nil` if none can.
  package func smallestCut() -> Int? {
    let cost = costsOfFailing(given: Array(repeating: false, count: order.count))[root]
    return cost < Self.impossible ? Int(cost) : nil
  }

  /// Returns the maximum number of events that can occur without an outage in the best case, or
  /// `nil` if the formula always holds.
  package func largestSurvived() -> Int? {
    var kept: [Int32] = [0, Self.impossible]
    kept.reserveCapacity(nodes.count)
    for node in nodes.dropFirst(2) {
      kept.append(min(kept[Int(node.high)], kept[Int(node.low)] + 1))
    }
    return kept[root] < Self.impossible ? Set(order).count - Int(kept[root]) : nil
  }

  /// Returns the smallest cut that is lexicographically first by `ranking`, or `nil` if there is no
  /// cut. Unranked events come last, in the diagram's order.
  package func firstSmallestCut(inOrder ranking: [Int] = []) -> [Int]? {
    guard let size = smallestCut() else { return nil }
    let ranks = order.ranks(by: ranking)
    var isChosen = Array(repeating: false, count: order.count)
    var chosen: [Int] = []
    while chosen.count < size, let level = firstLevel(beside: isChosen, ranks) {
      isChosen[level] = true
      chosen.append(order[level])
    }
    return chosen
  }

  /// Returns the highest-ranked level that extends the chosen levels toward a smallest cut. The
  /// chosen levels must be part of such a cut.
  private func firstLevel(beside isChosen: [Bool], _ ranks: [Int]) -> Int? {
    let costs = costsOfFailing(given: isChosen)
    let total = costs[root]
    // The cheapest path from the root to each node. A smallest cut passes through a node if this
    // cost plus the node's remaining cost equals the total.
    var spent = Array(repeating: Self.impossible, count: nodes.count)
    spent[root] = 0
    var first: Int?
    for index in nodes.indices.dropFirst(2).reversed() where spent[index] < Self.impossible {
      let (node, here) = (nodes[index], spent[index])
      let (level, low, high) = (Int(node.level), Int(node.low), Int(node.high))
      if isChosen[level] {
        spent[high] = min(spent[high], here)
        continue
      }
      if here + 1 + costs[high] == total, ranks[level] < first.map({ ranks[$0] }) ?? .max {
        first = level
      }
      spent[high] = min(spent[high], here + 1)
      spent[low] = min(spent[low], here)
    }
    return first
  }

  /// A cost greater than any number of events.
  private static let impossible = Int32.max / 4

  /// Returns, for each node, the minimum number of additional events that make it hold after the
  /// events in `isGiven`. The cost is at least `impossible` if no events do.
  private func costsOfFailing(given isGiven: [Bool]) -> [Int32] {
    var costs: [Int32] = [Self.impossible, 0]
    costs.reserveCapacity(nodes.count)
    for node in nodes.dropFirst(2) {
      let high = costs[Int(node.high)]
      costs.append(
        isGiven[Int(node.level)] ? high : min(costs[Int(node.low)], high + 1))
    }
    return costs
  }
}

extension [Int] {
  /// Returns each event's index in `ranking`. Unranked events come last, in their current order.
  func ranks(by ranking: [Int]) -> [Int] {
    let ranks = Dictionary(zip(ranking, ranking.indices), uniquingKeysWith: { first, _ in first })
    return enumerated().map { ranks[$1] ?? ranking.count + $0 }
  }
}
