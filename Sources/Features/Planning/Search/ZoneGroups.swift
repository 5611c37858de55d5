internal import ClusterModel

/// Groups interchangeable zones, so that the search can skip placements that only swap them.
enum ZoneGroups {
  private struct Signature: Hashable {
    let capacity: Int?
    let costs: [PlanCost]
    let isWitness: Bool
    let unavailability: Double
    let present: ZoneLoad?
    let assigned: ZoneLoad?
    /// The name, if the downtime depends on what the zone keeps.
    let name: String?
  }

  /// Returns each zone's group index.
  static func groups(of request: PlanRequest) -> [Int] {
    var numbers: [Signature: Int] = [:]
    let replicas = request.needsExactDowntime ? request.keptDependencies.flatMap(\.replicas) : []
    let named = replicas.flatMap(\.domains).flatMap(\.names)
    return request.zones.map { zone in
      let signature = Signature(
        capacity: zone.capacity,
        costs: [.node, .loadBalancer].map { request.cost(of: $0, in: zone) },
        isWitness: zone.isWitness,
        unavailability: request.failureRates?.failing(of: request.level, zone.name)?.unavailability
          ?? 0, present: request.minimizesChanges ? request.present[zone.name] ?? ZoneLoad() : nil,
        assigned: request.prefersListedMachines ? zone.assigned : nil,
        name: named.contains(zone.name) ? zone.name : nil)
      let number = numbers[signature] ?? numbers.count
      numbers[signature] = number
      return number
    }
  }
}
