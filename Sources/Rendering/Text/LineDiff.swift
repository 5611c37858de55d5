/// Computes a shortest line diff with Myers' O(ND) algorithm. If D exceeds a limit, everything from
/// the first difference to the last becomes one change.
package enum LineDiff {
  /// A range of old lines and the range of new lines that replaces it.
  package struct Change: Hashable {
    package var old: Range<Int>
    package var new: Range<Int>
  }

  /// The limit on the edit distance D.
  static let maxEditDistance = 800

  /// Returns the changes that turn `old` into `new`, in order.
  package static func changes<Line: Equatable>(from old: [Line], to new: [Line]) -> [Change] {
    let commonPrefixCount = zip(old, new).prefix { $0 == $1 }.count
    let most = min(old.count, new.count) - commonPrefixCount
    let tail = zip(old.reversed(), new.reversed()).prefix(most).prefix { $0 == $1 }.count
    let (left, right) = (
      old[commonPrefixCount..<(old.count - tail)], new[commonPrefixCount..<(new.count - tail)]
    )
    if left.isEmpty && right.isEmpty { return [] }
    guard !left.isEmpty, !right.isEmpty,
      let matchingLines = matchingLines(Array(left), Array(right))
    else {
      return [Change(old: left.indices, new: right.indices)]
    }
    return joined(matchingLines, commonPrefixCount: commonPrefixCount)
  }

  /// Returns the index pairs of matching lines and of the end, or `nil` if D exceeds the limit.
  private static func matchingLines<Line: Equatable>(_ old: [Line], _ new: [Line]) -> [(Int, Int)]?
  {
    let bound = min(old.count + new.count, maxEditDistance)
    var furthest = [Int](repeating: 0, count: 2 * bound + 2)
    var trace: [[Int]] = []
    for depth in 0...bound {
      trace.append(furthest)
      for diagonal in stride(from: -depth, through: depth, by: 2) {
        let isDown =
          diagonal == -depth
          || (diagonal != depth && furthest[bound + diagonal - 1] < furthest[bound + diagonal + 1])
        var x = isDown ? furthest[bound + diagonal + 1] : furthest[bound + diagonal - 1] + 1
        var y = x - diagonal
        while x < old.count, y < new.count, old[x] == new[y] {
          x += 1
          y += 1
        }
        furthest[bound + diagonal] = x
        if x >= old.count, y >= new.count {
          return backtrack(trace, bound, end: (old.count, new.count))
        }
      }
    }
    return nil
  }

  /// Backtracks through the trace and returns the index pairs of matching lines.
  private static func backtrack(
    _ trace: [[Int]], _ bound: Int, end: (Int, Int)
  ) -> [(Int, Int)] {
    var (x, y) = end
    var pairs = [end]
    for depth in trace.indices.reversed() {
      let furthest = trace[depth]
      let diagonal = x - y
      let isDown =
        diagonal == -depth
        || (diagonal != depth && furthest[bound + diagonal - 1] < furthest[bound + diagonal + 1])
      let previous = isDown ? diagonal + 1 : diagonal - 1
      let startX = depth == 0 ? 0 : furthest[bound + previous]
      let startY = depth == 0 ? 0 : startX - previous
      while x > startX, y > startY {
        x -= 1
        y -= 1
        pairs.append((x, y))
      }
      (x, y) = (startX, startY)
    }
    return pairs.reversed()
  }

  /// Returns the changes between the matching lines.
  private static func joined(_ pairs: [(Int, Int)], commonPrefixCount: Int) -> [Change] {
    var changes: [Change] = []
    var (x, y) = (0, 0)
    for (nextX, nextY) in pairs {
      if nextX > x || nextY > y {
        changes.append(
          Change(
            old: (commonPrefixCount + x)..<(commonPrefixCount + nextX),
            new: (commonPrefixCount + y)..<(commonPrefixCount + nextY)))
      }
      (x, y) = (nextX + 1, nextY + 1)
    }
    return changes
  }
}
