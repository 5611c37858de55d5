/// Which of so many things belong together.
struct DisjointSets {
  private var parents: [Int]

  init(count: Int) { parents = Array(0..<count) }

  /// The first of those that one belongs with.
  func leader(of index: Int) -> Int {
    var index = index
    while parents[index] != index { index = parents[index] }
    return index
  }

  /// Makes every leader quick to find, once all is joined.
  mutating func settle() {
    for index in parents.indices { parents[index] = parents[parents[index]] }
  }

  mutating func join(_ left: Int, _ right: Int) {
    let (one, other) = (leader(of: left), leader(of: right))
    // The first leads, and paths are cut short, so that long chains stay cheap.
    for index in [one, other, left, right] { parents[index] = min(one, other) }
  }
}
