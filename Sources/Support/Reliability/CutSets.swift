/// The minimal cut sets of a diagram, stored compactly so that they can be counted even when there
/// are too many to list.
package struct CutSets: Sendable {
  /// The diagram's variable order.
  package let order: [Int]
  let nodes: [NodeTable.Node]
  let root: Int
  let nodeBudget: Int

  init(_ builder: CutSetBuilder, top: Int32, order: [Int]) {
    self.order = order
    nodes = builder.table.nodes(under: top)
    root = top < 2 ? Int(top) : nodes.count - 1
    nodeBudget = builder.table.nodeBudget
  }

  /// The number of minimal cut sets. A formula that always holds has one: the empty set.
  package var count: ExactCount {
    var counts: [ExactCount] = [.zero, .one]
    for node in nodes.dropFirst(2) {
      counts.append(counts[Int(node.low)] + counts[Int(node.high)])
    }
    return counts[root]
  }

  /// Returns the number of minimal cut sets of each size, omitting sizes that have none.
  package func countByOrder() -> [Int: ExactCount] {
    // Store each node's counts starting at its smallest size, since most nodes have few sizes.
    var least = [0, 0]
    var counts: [[ExactCount]] = [[], [.one]]
    for node in nodes.dropFirst(2) {
      let (low, high) = (counts[Int(node.low)], counts[Int(node.high)])
      let lowLeast = low.isEmpty ? Int.max : least[Int(node.low)]
      let highLeast = least[Int(node.high)] + 1
      let start = min(lowLeast, highLeast)
      let end = max(low.isEmpty ? 0 : lowLeast + low.count, highLeast + high.count)
      var own = Array(repeating: ExactCount.zero, count: end - start)
      for (place, count) in low.enumerated() { own[lowLeast - start + place] = count }
      for (place, count) in high.enumerated() { own[highLeast - start + place] += count }
      least.append(start)
      counts.append(own)
    }
    let known = counts[root].enumerated().map { (least[root] + $0, $1) }
    return Dictionary(uniqueKeysWithValues: known.filter { $0.1 > .zero })
  }
}

extension DecisionDiagram {
  /// Returns all minimal cut sets. The node budget defaults to the diagram's.
  package func minimalCutSets(
    nodeBudget: Int? = nil
  ) throws(BudgetExceeded) -> CutSets {
    var builder = CutSetBuilder(nodeBudget: nodeBudget ?? self.nodeBudget)
    let cuts = try builder.minimalCuts(of: nodes)
    return CutSets(builder, top: cuts[root], order: order)
  }
}
