/// The number of failures that a service survives in the worst case, and how certain that number is.
package enum FailureTolerance: Sendable, Hashable {
  case exact(Int)
  /// Missing facts, such as machines without a zone, could lower the number.
  case atMost(Int)
  /// A fact is missing, the service is down, or the analysis exceeds its budget.
  case unknown

  /// The number of failures that are proven to be survived; `nil` unless it is exact.
  package var proven: Int? {
    switch self {
    case .exact(let count): count
    // No missing fact can lower that.
    case .atMost(0): 0
    case .atMost, .unknown: nil
    }
  }

  /// The most failures that may be survived once every fact is known; `nil` if there is no such limit.
  /// It can rule out a survival, but never prove one.
  package var limit: Int? {
    switch self {
    case .exact(let count), .atMost(let count): count
    case .unknown: nil
    }
  }

  /// Whether one failure is certain to be enough for an outage.
  package var hasSinglePointOfFailure: Bool { proven == 0 }

  /// Whether a failure may be survived, and only the missing facts leave that in doubt.
  package var isInDoubt: Bool { proven == nil && limit != nil }

  /// Returns whether any `count` failures are survived, whatever the missing facts are.
  package func provesSurvival(of count: Int) -> Bool { proven.map { $0 >= count } ?? false }
}
