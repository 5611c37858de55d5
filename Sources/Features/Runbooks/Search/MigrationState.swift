/// The etcd members and API servers at one point in a migration, as bit sets of indices.
package struct MigrationState: Sendable, Hashable {
  package var voters: UInt32 = 0
  package var learners: UInt32 = 0
  /// The members removed so far. One that has been added again is alive.
  package var removed: UInt32 = 0
  package var servers: UInt32 = 0
  /// The API servers that already use their final `--etcd-servers`.
  package var reconfiguredServers: UInt32 = 0

  /// The number of voting members, including dead ones.
  package var voterCount: Int { voters.nonzeroBitCount }

  /// The number of learners.
  package var learnerCount: Int { learners.nonzeroBitCount }
}

extension UInt32 {
  /// Returns the bit set that contains only `index`.
  static func bit(_ index: Int) -> UInt32 { 1 << UInt32(index) }

  /// Returns the bit set that contains the given indices.
  static func mask(_ indices: some Sequence<Int>) -> UInt32 { indices.reduce(0) { $0 | .bit($1) } }

  /// Whether a bit is set.
  func hasBit(_ index: Int) -> Bool { self & .bit(index) != 0 }

  /// The indices of the bits that are set.
  var bits: [Int] {
    var rest = self
    var indices: [Int] = []
    while rest != 0 {
      indices.append(rest.trailingZeroBitCount)
      rest &= rest - 1
    }
    return indices
  }
}
