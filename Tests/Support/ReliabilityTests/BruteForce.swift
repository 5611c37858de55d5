import Reliability

/// Analyzes an expression by enumerating all sets of its free events, represented as bit sets.
struct BruteForce {
  /// The free events, in the diagram's order.
  let order: [Int]
  /// The sets of free events that cause an outage.
  let cuts: [Int]
  /// The sets of free events that do not cause an outage.
  let survived: [Int]

  init(_ expression: Expression, order: [Int], failed: Set<Int>) {
    self.order = order
    let fixed = Self.mask(of: failed)
    let free = Self.mask(of: Set(order))
    let sets = (0..<1024).filter { $0 & ~free == 0 }
    cuts = sets.filter { expression.holds($0 | fixed) }
    survived = sets.filter { !expression.holds($0 | fixed) }
  }

  /// A cut of a coherent formula is minimal if no single event can be removed from it.
  var minimal: [Int] {
    let all = Set(cuts)
    return cuts.filter { cut in
      !order.contains { cut >> $0 & 1 == 1 && all.contains(cut & ~(1 << $0)) }
    }
  }

  func probability(of p: [Double]) -> Double {
    cuts.reduce(0) { sum, cut in
      sum + order.reduce(1) { $0 * (cut >> $1 & 1 == 1 ? p[$1] : 1 - p[$1]) }
    }
  }

  /// Returns the probability of the states in which this event decides the outcome.
  func birnbaum(of event: Int, _ p: [Double]) -> Double {
    let all = Set(cuts)
    return cuts.reduce(0) { sum, cut in
      guard cut >> event & 1 == 1, !all.contains(cut & ~(1 << event)) else { return sum }
      return sum
        + order.reduce(1) {
          $1 == event ? $0 : $0 * (cut >> $1 & 1 == 1 ? p[$1] : 1 - p[$1])
        }
    }
  }

  static func mask(of events: Set<Int>) -> Int {
    events.reduce(0) { $0 | 1 << $1 }
  }

  static func events(of mask: Int, by ranking: [Int]) -> [Int] {
    ranking.filter { mask >> $0 & 1 == 1 }
  }

  /// Sorts by size, then lexicographically by `ranking`.
  static func sorted(_ masks: [Int], by ranking: [Int]) -> [[Int]] {
    let places = masks.map { mask in ranking.indices.filter { mask >> ranking[$0] & 1 == 1 } }
    let inOrder = places.sorted { left, right in
      left.count == right.count
        ? left.lexicographicallyPrecedes(right) : left.count < right.count
    }
    return inOrder.map { $0.map { ranking[$0] } }
  }

  static func first(_ masks: [Int], by ranking: [Int]) -> [Int]? {
    let size = masks.map(\.nonzeroBitCount).min()
    return sorted(masks.filter { $0.nonzeroBitCount == size }, by: ranking).first
  }
}

extension ExactCount {
  /// The value if `Int` can hold it.
  var asInt: Int? { Int(description) }
}
