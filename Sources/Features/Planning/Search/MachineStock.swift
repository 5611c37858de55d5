/// Fits placements to the machines that a request lists.
///
/// The search treats zones as interchangeable even if they have different numbers of machines without a
/// role. Giving the largest demand to the zone with the most such machines is optimal, so it stays exact.
struct MachineStock {
  /// For each zone, the machines that have a role.
  private let assigned: [ZoneLoad]
  /// For each zone, the number of machines without a role.
  private let free: [Int]
  /// The zones of each group, and their numbers of machines without a role in descending order.
  private let groups: [(zones: [Int], free: [Int])]
  private let mustUseAssigned: Bool

  /// Returns `nil` if the request's machines do not affect the placement.
  init?(_ request: PlanRequest, groups: [Int]) {
    guard request.prefersListedMachines else { return nil }
    assigned = request.zones.map(\.assigned)
    let free = request.zones.map { zone in zone.machines.count { $0.role == nil } }
    self.free = free
    self.groups = Dictionary(grouping: groups.indices) { groups[$0] }.values.map { zones in
      (zones, zones.map { free[$0] }.sorted(by: >))
    }
    mustUseAssigned = request.servers != nil
  }

  /// Returns the number of machines that a load needs besides those that have its roles.
  private func demand(_ load: ZoneLoad, in zone: Int) -> Int {
    let own = assigned[zone]
    return max(0, load.controlPlane - own.controlPlane)
      + max(0, load.dedicatedMembers - own.dedicatedMembers)
      + max(0, load.balancers - own.balancers)
  }

  /// Returns the number of unlisted machines that the best arrangement of the loads needs.
  func shortage(_ loads: [ZoneLoad]) -> Int {
    groups.reduce(0) { sum, group in
      let fewest = group.free.min() ?? 0
      if group.zones.allSatisfy({ demand(loads[$0], in: $0) <= fewest }) { return sum }
      let demands = group.zones.map { demand(loads[$0], in: $0) }.sorted(by: >)
      return zip(demands, group.free).reduce(sum) { $0 + max(0, $1.0 - $1.1) }
    }
  }

  /// Returns that arrangement. A load goes to the first zone in its group that has room for it.
  func arranged(_ loads: [ZoneLoad]) -> [ZoneLoad] {
    var result = loads
    for group in groups {
      var open = group.zones
      for source in group.zones.sorted(by: { demand(loads[$0], in: $0) > demand(loads[$1], in: $1) }
      ) {
        let room = min(demand(loads[source], in: source), open.map { free[$0] }.max() ?? 0)
        let target = open.remove(at: open.firstIndex { free[$0] >= room } ?? 0)
        result[target] = loads[source]
      }
    }
    return result
  }

  /// Returns whether the loads use every server of a kind whose role a server list states.
  func keepsRoles(_ loads: [ZoneLoad], of kind: KeyPath<ZoneLoad, Int>) -> Bool {
    !mustUseAssigned || zip(loads, assigned).allSatisfy { $0[keyPath: kind] >= $1[keyPath: kind] }
  }
}

extension PlanRequest.Zone {
  /// The machines that have a role. Control-plane nodes count as stacked.
  var assigned: ZoneLoad {
    ZoneLoad(
      stacked: machines.count { $0.role == .controlPlane },
      dedicatedMembers: machines.count { $0.role == .etcd },
      balancers: machines.count { $0.role == .loadBalancer })
  }
}
