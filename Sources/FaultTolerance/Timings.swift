/// The duration of a failover in seconds. Unknown values are `nil`.
package struct Takeover: Sendable, Hashable {
  package var earliestSeconds: Double?
  package var meanSeconds: Double?
  package var latestSeconds: Double?
  /// The safety margin against two active leaders: ⌊lease⌋ − renew deadline − retry period.
  package var marginSeconds: Double?

  /// A failover whose duration is unknown.
  package static let unknown = Takeover()
}
