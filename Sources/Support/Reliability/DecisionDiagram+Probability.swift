extension DecisionDiagram {
  /// Returns the probability of an outage if each event `i` occurs independently with probability
  /// `p[i]`. Events beyond the end of `p` never occur.
  ///
  /// The result is a sum of non-negative products, so small values keep the relative precision that
  /// 1 − availability would lose.
  package func probability(of p: [Double]) -> Double {
    let failing = order.map { p.indices.contains($0) ? p[$0] : 0 }
    var isDown: [Double] = [0, 1]
    isDown.reserveCapacity(nodes.count)
    for node in nodes.dropFirst(2) {
      let own = failing[Int(node.level)]
      isDown.append(own * isDown[Int(node.high)] + (1 - own) * isDown[Int(node.low)])
    }
    return isDown[root]
  }
}
