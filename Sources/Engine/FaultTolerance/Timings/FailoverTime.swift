/// The duration of a failover in seconds. Unknown values are `nil`.
package struct FailoverTime: Sendable, Hashable {
  package var earliestSeconds: Double?
  package var meanSeconds: Double?
  package var latestSeconds: Double?
  /// The gap between two leaders that stop on time: ⌊lease⌋ − renew deadline − retry period.
  package var marginSeconds: Double?
  /// Whether nothing ends it but the repair of the failure.
  package var isUnbounded = false
  /// Whether reports show the worst case to a tenth of a second, instead of in whole seconds.
  var needsTenths = false

  /// A failover that never completes.
  package static let unbounded = FailoverTime(isUnbounded: true)

  /// A failover whose duration is unknown.
  package static let unknown = FailoverTime()

  /// Returns the range that covers all of these; unknown if one of them is, or if there are none.
  static func covering(_ times: [FailoverTime]) -> FailoverTime {
    guard times.allSatisfy({ $0.latestSeconds != nil }) else { return .unknown }
    return FailoverTime(
      earliestSeconds: times.compactMap(\.earliestSeconds).min(),
      latestSeconds: times.compactMap(\.latestSeconds).max())
  }

  /// Returns the time with an additional delay in seconds.
  func delayed(by delay: ClosedRange<Double>) -> FailoverTime {
    FailoverTime(
      earliestSeconds: earliestSeconds.map { $0 + delay.lowerBound },
      meanSeconds: meanSeconds.map { $0 + (delay.lowerBound + delay.upperBound) / 2 },
      latestSeconds: latestSeconds.map { $0 + delay.upperBound })
  }
}
