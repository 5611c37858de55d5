extension CutSets {
  /// Returns the first `limit` minimal cut sets, ordered by size and then lexicographically by
  /// `ranking`. Each set is also sorted by `ranking`, with unranked events last in `order`.
  package func smallest(
    limit: Int, inOrder ranking: [Int] = []
  ) throws(BudgetExceeded) -> [[Int]] {
    guard root > 0, limit > 0 else { return [] }
    guard root > 1 else { return [[]] }
    var builder = CutSetBuilder(nodeBudget: nodeBudget)
    try builder.importNodes(nodes)
    var sets: [[Int]] = []
    for size in builder.sizes[root] where sets.count < limit {
      let family = try builder.sets(of: Int32(root), size: Int32(size))
      guard family != 0 else { continue }
      let list = CutSetList(
        builder.table.nodes(under: family), size: size, limit: limit - sets.count,
        levelRanks: order.ranks(by: ranking))
      sets += list.sets.map { $0.map { order[Int($0)] } }
    }
    return sets
  }
}
