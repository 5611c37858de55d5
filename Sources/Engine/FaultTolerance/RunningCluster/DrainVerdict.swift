package import ClusterModel

/// The answer to whether machines can be taken down now.
package enum DrainVerdict: Hashable, Sendable {
  /// The answer in one word.
  package enum Answer: String, CaseIterable, Sendable { case yes, no, unknown }

  /// The control plane stays up. The outcome is `nil` if the machines run no part of it.
  case yes(Outcome?)
  /// A service would go down. The outcome is that of the first such service.
  case no(Outcome)
  /// The control plane stays up, but tolerates only this many more failures, fewer than requested.
  case leavesLess(Int)
  /// The control plane is already down.
  case isDown(Outcome)
  /// A check says no, for the reason in the clause.
  case refused(DrainCheck, String)
  /// The answer would be yes if these components were confirmed up.
  case unconfirmed([ComponentHealth])
  /// The input leaves the topology open, and this would be the answer for the typical one.
  indirect case supposing(DrainVerdict)
  /// A check lacks evidence, for the reason in the clause.
  case unknown(DrainCheck, String)

  /// The verdict if the time ran out before the leases were due.
  package static let unfinishedWatch = DrainVerdict.unknown(
    .leases, "the lease check did not finish; with --wait, allow at least 20s")

  /// Whether the verdict is a yes, a no or a doubt.
  package var answer: Answer {
    switch self {
    case .yes: .yes
    case .no, .leavesLess, .isDown, .refused: .no
    case .unconfirmed, .supposing, .unknown: .unknown
    }
  }

  /// The check that gave the verdict; `nil` for a yes.
  package var check: DrainCheck? {
    switch self {
    case .yes: nil
    case .no: .outage
    case .leavesLess: .margin
    case .isDown: .alreadyDown
    case .unconfirmed: .componentHealth
    case .supposing: .incompleteInput
    case .refused(let check, _), .unknown(let check, _): check
    }
  }
}
