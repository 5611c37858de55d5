/// A placement that satisfies a request, with the values that rank it.
package struct PlanCandidate: Sendable, Hashable {
  /// The machines in each zone.
  package internal(set) var placement: Placement
  package let cost: PlanCost
  /// The unavailability of `api-write` as a fraction of time, or 0 without assumptions.
  package var unavailability: Double
  /// The number of machines moved, added or removed, if the request minimizes changes.
  package var changes = 0
  /// The number of machines besides the listed ones, if the request prefers those.
  var newMachines = 0

  /// The relative tolerance for comparing unavailabilities, which may be summed in different
  /// orders.
  private static let unavailabilityTolerance = 1e-12

  /// Returns whether this candidate ranks higher, comparing changes, cost, machine count, new machines,
  /// unavailability, evenness and finally zone order.
  func isBetter(than other: PlanCandidate) -> Bool {
    if changes != other.changes { return changes < other.changes }
    if cost != other.cost { return cost < other.cost }
    if placement.nodes != other.placement.nodes { return placement.nodes < other.placement.nodes }
    if newMachines != other.newMachines { return newMachines < other.newMachines }
    let most = max(unavailability, other.unavailability)
    if abs(unavailability - other.unavailability) > most * Self.unavailabilityTolerance {
      return unavailability < other.unavailability
    }
    let (mine, theirs) = (placement.spreadSortKey, other.placement.spreadSortKey)
    return mine == theirs
      ? placement.precedes(other.placement) : mine.lexicographicallyPrecedes(theirs)
  }
}
