extension DecisionDiagram {
  /// Returns each event's Birnbaum importance (1969): how much more likely an outage is with the
  /// event than without it. `p` is as in `probability(of:)`. Events that the diagram does not
  /// depend on are omitted.
  ///
  /// For a coherent formula, this equals the probability of the states that are down with the event
  /// and up without it. Summing those directly avoids the loss of precision from subtracting two
  /// nearly equal probabilities.
  package func birnbaum(of p: [Double]) throws(BudgetExceeded) -> [Int: Double] {
    let failureProbabilities = order.map { p.indices.contains($0) ? p[$0] : 0 }
    var differences = DifferenceTable(nodes, failureProbabilities, nodeBudget: nodeBudget)
    var reached = Array(repeating: 0.0, count: nodes.count)
    reached[root] = 1
    var importance: [Int: Double] = [:]
    for index in nodes.indices.dropFirst(2).reversed() where reached[index] > 0 {
      let node = nodes[index]
      let own = failureProbabilities[Int(node.level)]
      reached[Int(node.high)] += reached[index] * own
      reached[Int(node.low)] += reached[index] * (1 - own)
      importance[order[Int(node.level)], default: 0] +=
        reached[index] * (try differences.difference(node.high, node.low))
    }
    return importance
  }
}

/// Computes the probability that one node holds while another node that implies it does not.
private struct DifferenceTable {
  private let nodes: [NodeTable.Node]
  /// The failure probability of each level's event.
  private let failureProbabilities: [Double]
  private let nodeBudget: Int
  /// For each node, the probabilities that it holds and that it does not. Both are stored because
  /// computing `1 - p` would lose precision.
  private var trueProbabilities: [Double] = [0, 1]
  private var falseProbabilities: [Double] = [1, 0]
  private var memo = TripleTable()
  private var values: [Double] = []

  init(_ nodes: [NodeTable.Node], _ failureProbabilities: [Double], nodeBudget: Int) {
    (self.nodes, self.failureProbabilities, self.nodeBudget) = (
      nodes, failureProbabilities, nodeBudget
    )
    for node in nodes.dropFirst(2) {
      let own = failureProbabilities[Int(node.level)]
      trueProbabilities.append(
        own * trueProbabilities[Int(node.high)] + (1 - own) * trueProbabilities[Int(node.low)])
      falseProbabilities.append(
        own * falseProbabilities[Int(node.high)] + (1 - own) * falseProbabilities[Int(node.low)])
    }
  }

  mutating func difference(_ more: Int32, _ less: Int32) throws(BudgetExceeded) -> Double {
    if more == less || more == 0 || less == 1 { return 0 }
    if less == 0 { return trueProbabilities[Int(more)] }
    if more == 1 { return falseProbabilities[Int(less)] }
    if let index = memo.value(more, less, 0) { return values[Int(index)] }
    let level = min(nodes[Int(more)].level, nodes[Int(less)].level)
    let low = try difference(branch(more, level, false), branch(less, level, false))
    let high = try difference(branch(more, level, true), branch(less, level, true))
    let own = failureProbabilities[Int(level)]
    let result = own * high + (1 - own) * low
    guard values.count < nodeBudget else { throw BudgetExceeded() }
    memo.insert(Int32(values.count), more, less, 0)
    values.append(result)
    return result
  }

  private func branch(_ index: Int32, _ level: Int32, _ isHigh: Bool) -> Int32 {
    let node = nodes[Int(index)]
    guard node.level == level else { return index }
    return isHigh ? node.high : node.low
  }
}
