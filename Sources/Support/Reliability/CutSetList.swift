/// Lists the highest-ranked sets in a family of equally sized sets. It repeatedly finds the first
/// event among the sets that include and exclude certain events. That takes about one pass over the
/// nodes per listed event, regardless of the number of sets.
struct CutSetList {
  private enum Mark: UInt8 {
    case free, chosen, excluded
  }

  private static let impossible = Int32.min / 2

  private let nodes: [NodeTable.Node]
  private let levelRanks: [Int]
  private let size: Int
  private let limit: Int
  private var marks: [Mark]
  private var chosen: [Int32] = []
  private(set) var sets: [[Int32]] = []

  /// Lists up to `limit` sets, each with `size` events. The root must be last in `nodes`.
  init(_ nodes: [NodeTable.Node], size: Int, limit: Int, levelRanks: [Int]) {
    self.nodes = nodes
    self.size = size
    self.limit = limit
    self.levelRanks = levelRanks
    marks = Array(repeating: .free, count: levelRanks.count)
    list()
  }

  /// Adds every set that has the chosen events and none of the excluded ones.
  private mutating func list() {
    if chosen.count == size {
      sets.append(chosen)
      return
    }
    var done: [Int] = []
    while sets.count < limit, let level = firstLevel() {
      marks[level] = .chosen
      chosen.append(Int32(level))
      list()
      chosen.removeLast()
      marks[level] = .excluded
      done.append(level)
    }
    for level in done { marks[level] = .free }
  }

  /// Returns the highest-ranked undecided level among the sets that match the current marks.
  private func firstLevel() -> Int? {
    // For each node, the maximum number of chosen events on a path to terminal 1. A set that
    // contains all of them reaches the maximum.
    var below = [Self.impossible, 0]
    below.reserveCapacity(nodes.count)
    for node in nodes.dropFirst(2) {
      below.append(max(below[Int(node.low)], maxChosenOnPath(node, below)))
    }
    let all = Int32(chosen.count)
    guard below[nodes.count - 1] == all else { return nil }
    var above = Array(repeating: Self.impossible, count: nodes.count)
    above[nodes.count - 1] = 0
    var first: Int?
    for index in nodes.indices.dropFirst(2).reversed() where above[index] >= 0 {
      let node = nodes[index]
      let level = Int(node.level)
      if above[index] + below[Int(node.low)] == all {
        above[Int(node.low)] = max(above[Int(node.low)], above[index])
      }
      guard above[index] + maxChosenOnPath(node, below) == all else { continue }
      let mark = marks[level]
      above[Int(node.high)] = max(above[Int(node.high)], above[index] + (mark == .chosen ? 1 : 0))
      if mark == .free, levelRanks[level] < first.map({ levelRanks[$0] }) ?? .max { first = level }
    }
    return first
  }

  /// Returns the maximum number of chosen events on a path through the node's high edge.
  private func maxChosenOnPath(_ node: NodeTable.Node, _ below: [Int32]) -> Int32 {
    switch marks[Int(node.level)] {
    case .free: below[Int(node.high)]
    case .chosen: below[Int(node.high)] + 1
    case .excluded: Self.impossible
    }
  }
}
