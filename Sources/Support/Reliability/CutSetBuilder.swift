/// Builds families of sets as zero-suppressed decision diagrams (Minato 1993). Terminal 0 is the
/// empty family, and terminal 1 contains only the empty set. `high` holds the sets that contain the
/// level's event, with that event removed. Each recursive call descends at least one level.
struct CutSetBuilder {
  private(set) var table: NodeTable
  /// The range of set sizes under each node. The entry for terminal 0 is meaningless.
  private(set) var sizes: [ClosedRange<Int>] = [0...0, 0...0]
  private var differences = TripleTable()
  private var selections = TripleTable()

  init(nodeBudget: Int) {
    table = NodeTable(nodeBudget: nodeBudget)
  }

  /// Returns the union of `low` and the sets of `high` with the level's event added.
  mutating func family(_ level: Int32, low: Int32, high: Int32) throws(BudgetExceeded) -> Int32 {
    if high == 0 { return low }
    let index = try table.node(level, low: low, high: high)
    if index == sizes.count {
      var (least, most) = (sizes[Int(high)].lowerBound + 1, sizes[Int(high)].upperBound + 1)
      if low != 0 {
        least = min(least, sizes[Int(low)].lowerBound)
        most = max(most, sizes[Int(low)].upperBound)
      }
      sizes.append(least...most)
    }
    return index
  }

  /// Returns the minimal cut sets for each node of a coherent diagram (Rauzy 1993): those of `low`,
  /// plus the event combined with those of `high` that are not already cuts without it.
  mutating func minimalCuts(of nodes: [NodeTable.Node]) throws(BudgetExceeded) -> [Int32] {
    var cuts: [Int32] = [0, 1]
    for node in nodes.dropFirst(2) {
      let low = cuts[Int(node.low)]
      let high = try without(cuts[Int(node.high)], low)
      cuts.append(try family(node.level, low: low, high: high))
    }
    return cuts
  }

  /// Returns the members of `sets` that contain no member of `smaller`, which must be a minimal
  /// family.
  mutating func without(_ sets: Int32, _ smaller: Int32) throws(BudgetExceeded) -> Int32 {
    if smaller == 0 { return sets }
    if sets == 0 || smaller == 1 || sets == smaller { return 0 }
    // A set cannot contain a larger one. Without this shortcut, k-of-n gates take cubic time.
    if sizes[Int(sets)].upperBound < sizes[Int(smaller)].lowerBound { return sets }
    let (one, two) = (table[sets], table[smaller])
    if one.level > two.level { return try without(sets, two.low) }
    if let known = differences.value(sets, smaller, 0) { return known }

    let isShared = one.level == two.level
    let others = isShared ? two.low : smaller
    let low = try without(one.low, others)
    var high = try without(one.high, others)
    if isShared { high = try without(high, two.high) }
    let result = try family(one.level, low: low, high: high)
    differences.insert(result, sets, smaller, 0)
    try table.checkMemo(count: differences.count)
    return result
  }

  /// Returns the sets with exactly `size` events.
  mutating func sets(of sets: Int32, size: Int32) throws(BudgetExceeded) -> Int32 {
    if sets < 2 || size < 0 { return size == 0 ? sets : 0 }
    let range = sizes[Int(sets)]
    guard range.contains(Int(size)) else { return 0 }
    if range.count == 1 { return sets }
    if let known = selections.value(sets, Int32(clamping: size), 0) { return known }
    let node = table[sets]
    let low = try self.sets(of: node.low, size: size)
    let high = try self.sets(of: node.high, size: size - 1)
    let result = try family(node.level, low: low, high: high)
    selections.insert(result, sets, Int32(clamping: size), 0)
    try table.checkMemo(count: selections.count)
    return result
  }

  /// Imports the nodes of a finished family, preserving their indices.
  mutating func importNodes(_ nodes: [NodeTable.Node]) throws(BudgetExceeded) {
    for node in nodes.dropFirst(2) {
      _ = try family(node.level, low: node.low, high: node.high)
    }
  }
}
