internal import Algorithms

extension FailureModel {
  /// Returns the single points of failure of `root`, or an empty set if it is already down.
  package func singlePointsOfFailure(of root: Formula) -> Set<Int> {
    let indices = indices(under: root)
    var causes: Set<Int> = []
    // Each bit simulates one event. The top bit simulates no event.
    let perWord = UInt64.bitWidth - 1
    for cases in indices.filter({ nodes[$0].event != nil }).chunks(ofCount: perWord) {
      let isDown = holds(root, indices, eachAlone: cases)
      if isDown >> perWord != 0 { return [] }
      for (bit, index) in cases.enumerated() where isDown >> bit & 1 != 0 {
        if let event = nodes[index].event { causes.insert(event) }
      }
    }
    return causes
  }

  /// Returns a word in which each bit is set if `root` holds after only that bit's event. Events are given as nodes.
  private func holds(
    _ root: Formula, _ indices: [Int], eachAlone events: ArraySlice<Int>
  ) -> UInt64 {
    var words = Array(repeating: UInt64(0), count: root.index + 1)
    for (bit, index) in events.enumerated() { words[index] = 1 << bit }
    for index in indices {
      switch nodes[index] {
      case .never, .event: break
      case .always: words[index] = .max
      // Fast path for "or", the most common gate.
      case .atLeast(1, let parts): words[index] = parts.reduce(0) { $0 | words[$1.index] }
      case .atLeast(let k, let parts):
        words[index] = Self.bits(setAtLeast: k, in: parts.lazy.map { words[$0.index] })
      }
    }
    return words[root.index]
  }

  /// Returns the bits that are set in at least `need` words. The counters are bit-sliced: each word
  /// in `digits` holds one binary digit of all 64 counts.
  private static func bits(setAtLeast need: Int, in words: some Sequence<UInt64>) -> UInt64 {
    var digits: [UInt64] = []
    for word in words {
      var carry = word
      for place in digits.indices where carry != 0 {
        (digits[place], carry) = (digits[place] ^ carry, digits[place] & carry)
      }
      if carry != 0 { digits.append(carry) }
    }
    guard need >> digits.count == 0 else { return 0 }
    var (isMore, isEqual): (UInt64, UInt64) = (0, .max)
    for place in digits.indices.reversed() {
      if need >> place & 1 != 0 {
        isEqual &= digits[place]
      } else {
        isMore |= isEqual & digits[place]
        isEqual &= ~digits[place]
      }
    }
    return isMore | isEqual
  }
}
