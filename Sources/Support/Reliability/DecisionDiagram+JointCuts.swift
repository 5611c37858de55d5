extension DecisionDiagram {
  /// Returns the first smallest cut within all the limits, ordered as in `firstSmallestCut`, or
  /// `nil` if there is none. Events that no limit covers are unrestricted.
  ///
  /// For example, the limits "at most one zone" and "at most one machine" find a zone and a machine
  /// whose simultaneous loss causes an outage.
  package func smallestJointCut(
    limits: [FailureLimit], inOrder ranking: [Int] = []
  ) throws(BudgetExceeded) -> [Int]? {
    try limited(by: limits).firstSmallestCut(inOrder: ranking)
  }

  /// Returns the diagram of outages within the limits. It is no longer coherent, but a smallest cut
  /// is still a shortest path to terminal 1.
  private func limited(by limits: [FailureLimit]) throws(BudgetExceeded) -> DecisionDiagram {
    var builder = DiagramBuilder(nodeBudget: nodeBudget)
    try builder.importNodes(nodes)
    // A smallest cut contains only events that the diagram depends on.
    let levels = Set(nodes.dropFirst(2).map(\.level)).sorted()
    var top = Int32(root)
    for limit in limits {
      var members: [Int32] = []
      for level in levels where limit.events.contains(order[Int(level)]) {
        members.append(try builder.variable(Int(level)))
      }
      guard limit.most < members.count else { continue }
      let isTooMany = try builder.atLeast(limit.most + 1, of: members)
      top = try builder.ifThenElse(isTooMany, 0, top)
    }
    return DecisionDiagram(builder, top: top, order: order)
  }
}
