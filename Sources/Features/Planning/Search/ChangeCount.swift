/// Counts the machines to move, add or remove to get from the existing cluster to a placement.
struct ChangeCount {
  /// The existing machines, in the order of the request's zones.
  private let present: [ZoneLoad]
  /// The existing machines in zones that the request does not list.
  private let inUnlistedZones: ZoneLoad

  /// Returns `nil` if the request does not minimize changes, or leaves that to `ServerSearch`.
  init?(_ request: PlanRequest) {
    guard request.minimizesChanges, request.servers == nil else { return nil }
    present = request.zones.map { request.present[$0.name] ?? ZoneLoad() }
    let names = Set(request.zones.map(\.name))
    inUnlistedZones = request.present.filter { !names.contains($0.key) }.values.reduce(
      into: ZoneLoad()
    ) {
      for kind in Self.kinds { $0[keyPath: kind] += $1[keyPath: kind] }
    }
  }

  /// The machine kinds, in the order in which the search places them.
  private static let kinds = [
    \ZoneLoad.stacked, \.dedicatedMembers, \.nodesWithoutEtcd, \.balancers,
  ]

  /// Returns the number of changes for a complete placement.
  func callAsFunction(_ loads: [ZoneLoad]) -> Int {
    Self.kinds.reduce(0) { $0 + changes(of: $1, loads, zones: loads.count) }
  }

  /// Returns a lower bound for a partial placement in which `kind` is placed in only the first
  /// `zones` zones, and later kinds are not placed yet.
  func least(_ loads: [ZoneLoad], settling kind: KeyPath<ZoneLoad, Int>, zones: Int) -> Int {
    // Stacked and external members are placed together.
    let partial = kind == \.stacked ? 2 : (Self.kinds.firstIndex { $0 == kind } ?? 0) + 1
    return Self.kinds[..<partial].enumerated().reduce(0) { sum, entry in
      let isOpen = kind == \.stacked || entry.offset == partial - 1
      return sum + changes(of: entry.element, loads, zones: isOpen ? zones : loads.count)
    }
  }

  /// Counts the changes of one kind. A removal in one zone plus an addition in another is one move.
  private func changes(of kind: KeyPath<ZoneLoad, Int>, _ loads: [ZoneLoad], zones: Int) -> Int {
    var (come, go) = (0, zones == loads.count ? inUnlistedZones[keyPath: kind] : 0)
    for zone in 0..<zones {
      let more = loads[zone][keyPath: kind] - present[zone][keyPath: kind]
      if more > 0 { come += more } else { go -= more }
    }
    return max(come, go)
  }
}
