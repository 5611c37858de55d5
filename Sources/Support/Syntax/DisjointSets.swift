/// A union-find structure over indices.
package struct DisjointSets {
  private var parents: [Int]

  package init(count: Int) { parents = Array(0..<count) }

  /// Returns the lowest index in the set that contains `index`.
  package func leader(of index: Int) -> Int {
    var index = index
    while parents[index] != index { index = parents[index] }
    return index
  }

  /// Compresses all paths. Call it after the last `join`.
  package mutating func compressPaths() {
    for index in parents.indices { parents[index] = parents[parents[index]] }
  }

  /// Merges the sets that contain two indices.
  package mutating func join(_ left: Int, _ right: Int) {
    let (one, other) = (leader(of: left), leader(of: right))
    // Path compression keeps long chains cheap.
    for index in [one, other, left, right] { parents[index] = min(one, other) }
  }
}
