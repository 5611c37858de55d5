/// An arbitrary-precision count. A large cluster has more cut sets than a fixed-width integer
/// holds.
package struct ExactCount: Hashable, Comparable, Sendable, CustomStringConvertible {
  /// The base-2³² digits, least significant first, without leading zeros.
  private var limbs: [UInt32] = []

  /// The count 0.
  package static let zero = ExactCount(0)
  /// The count 1.
  package static let one = ExactCount(1)

  package init(_ value: UInt) {
    var rest = UInt64(value)
    while rest > 0 {
      limbs.append(UInt32(truncatingIfNeeded: rest))
      rest >>= 32
    }
  }

  /// Returns the sum, which never overflows.
  package static func + (left: ExactCount, right: ExactCount) -> ExactCount {
    var sum = left
    sum += right
    return sum
  }

  /// Adds a count without overflow.
  package static func += (left: inout ExactCount, right: ExactCount) {
    var carry: UInt64 = 0
    for place in 0..<max(left.limbs.count, right.limbs.count) {
      if place == left.limbs.count { left.limbs.append(0) }
      let added = place < right.limbs.count ? UInt64(right.limbs[place]) : 0
      carry += UInt64(left.limbs[place]) + added
      left.limbs[place] = UInt32(truncatingIfNeeded: carry)
      carry >>= 32
    }
    if carry > 0 { left.limbs.append(UInt32(carry)) }
  }

  package static func < (left: ExactCount, right: ExactCount) -> Bool {
    if left.limbs.count != right.limbs.count { return left.limbs.count < right.limbs.count }
    return left.limbs.reversed().lexicographicallyPrecedes(right.limbs.reversed())
  }

  /// The decimal representation, without separators.
  package var description: String {
    // Fast path for nearly every count. The general path costs as much as the rest of a short run.
    if limbs.count <= 2 { return String(limbs.reversed().reduce(0) { $0 << 32 | UInt64($1) }) }
    let digitsPerStep = 9
    let base: UInt64 = 1_000_000_000
    var rest = limbs
    var groups: [String] = []
    repeat {
      var remainder: UInt64 = 0
      for place in rest.indices.reversed() {
        remainder = remainder << 32 | UInt64(rest[place])
        rest[place] = UInt32(remainder / base)
        remainder %= base
      }
      while rest.last == 0 { rest.removeLast() }
      let digits = String(remainder)
      let padding = rest.isEmpty ? 0 : digitsPerStep - digits.count
      groups.append(String(repeating: "0", count: padding) + digits)
    } while !rest.isEmpty
    return groups.reversed().joined()
  }
}
