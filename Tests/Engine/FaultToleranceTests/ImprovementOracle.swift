/// A small cluster, modeled as machine counts per zone, whose failures and changes are searched
/// exhaustively. It shares no code with the implementation.
struct ImprovementOracle: Hashable {
  /// The zone names. Existing zones come first, and new ones are used in order.
  static let zones = ["a", "b", "c", "d", "e", "f", "g", "h"]

  enum Kind: Int, CaseIterable { case controlPlaneNode, member, balancer }

  /// The number of simultaneous failures of each type.
  struct Failures {
    var zones = 0
    var nodes = 0
    var machines = 0
    var balancers = 0
  }

  /// The machine counts, indexed by kind and then by zone.
  var counts: [[Int]]
  let isStacked: Bool
  let hasBalancers: Bool

  private struct Machine {
    let kind: Kind
    let zone: Int
    var isUp = true
  }

  private var machines: [Machine] {
    Kind.allCases.flatMap { kind in
      counts[kind.rawValue].indices.flatMap { zone in
        Array(repeating: Machine(kind: kind, zone: zone), count: counts[kind.rawValue][zone])
      }
    }
  }

  // MARK: Failures

  func survives(_ failures: Failures) -> Bool { Self.survives(failures, machines, self) }

  private static func survives(
    _ failures: Failures, _ machines: [Machine], _ cluster: ImprovementOracle
  ) -> Bool {
    guard cluster.works(machines) else { return false }
    if failures.zones > 0 {
      var fewer = failures
      fewer.zones -= 1
      return Set(machines.map(\.zone)).allSatisfy { zone in
        var left = machines
        for index in left.indices where left[index].zone == zone { left[index].isUp = false }
        return survives(fewer, left, cluster)
      }
    }
    return machines.indices.filter { machines[$0].isUp }.allSatisfy { index in
      var left = machines
      left[index].isUp = false
      let isBalancer = machines[index].kind == .balancer
      for (count, isHit) in [
        (\Failures.nodes, !isBalancer), (\Failures.balancers, isBalancer),
        (\Failures.machines, true),
      ] where isHit && failures[keyPath: count] > 0 {
        var fewer = failures
        fewer[keyPath: count] -= 1
        if !survives(fewer, left, cluster) { return false }
      }
      return true
    }
  }

  private func works(_ machines: [Machine]) -> Bool {
    let voters = machines.filter { $0.kind == (isStacked ? .controlPlaneNode : .member) }
    guard voters.filter(\.isUp).count * 2 > voters.count else { return false }
    guard machines.contains(where: { $0.kind == .controlPlaneNode && $0.isUp }) else {
      return false
    }
    return !hasBalancers || machines.contains { $0.kind == .balancer && $0.isUp }
  }

  /// The number of arbitrary machine failures that the cluster survives, capped at two.
  var machinesToSpare: Int {
    survives(.init(machines: 2)) ? 2 : survives(.init(machines: 1)) ? 1 : 0
  }

  // MARK: Changes

  /// Every cluster that results from moving, adding or removing one machine.
  var neighbours: Set<ImprovementOracle> {
    var found: Set<ImprovementOracle> = []
    let kinds = Kind.allCases.filter { kind in
      kind == .controlPlaneNode || (kind == .member ? !isStacked : hasBalancers)
    }
    let used = Self.zones.indices.last { zone in counts.contains { $0[zone] > 0 } } ?? 0
    let open = 0...min(used + 1, Self.zones.count - 1)
    for kind in kinds.map(\.rawValue) {
      for zone in open {
        var more = self
        more.counts[kind][zone] += 1
        found.insert(more)
        guard counts[kind][zone] > 0 else { continue }
        var fewer = self
        fewer.counts[kind][zone] -= 1
        found.insert(fewer)
        for target in open where target != zone {
          var moved = fewer
          moved.counts[kind][target] += 1
          found.insert(moved)
        }
      }
    }
    return found
  }

  /// Returns the fewest changes after which `isKept` holds, or `nil` if more than `most` are
  /// needed.
  func fewestChanges(_ most: Int, until isKept: (ImprovementOracle) -> Bool) -> Int? {
    var seen: Set<ImprovementOracle> = [self]
    var layer = [self]
    for count in 0...most {
      if layer.contains(where: isKept) { return count }
      guard count < most else { break }
      layer = layer.flatMap(\.neighbours).filter { seen.insert($0).inserted }
    }
    return nil
  }
}
