import ClusterAssembly
import ClusterModel
import FaultTolerance
import FormatRegistry
import FormatSupport
import SpecFormats
import Syntax

@testable import Planning

/// A brute-force reference planner. It tries every placement and every failure set, and computes
/// unavailability from the decision diagram of the cluster's spec.
struct NaivePlanner {
  let request: PlanRequest

  struct Answer {
    var cost: PlanCost
    var nodes: Int
    var unavailability: Double
  }

  func best() -> Answer? {
    var best: Answer?
    forEachPlacement { zones in
      let members = zones.reduce(0) { $0 + $1.members }
      guard members % 2 == 1, isAllowed(zones) else { return }
      let placement = Placement(zones: zones)
      let cost = placement.cost(in: request)
      if let known = best, (cost.millionths, placement.nodes) > (known.cost.millionths, known.nodes)
      {
        return
      }
      guard request.survive.allSatisfy({ survives($0, zones) }) else { return }
      let unavailability = request.failureRates == nil ? 0 : self.unavailability(placement)
      if let limit = request.unavailability, unavailability > limit { return }
      let answer = Answer(cost: cost, nodes: placement.nodes, unavailability: unavailability)
      if let known = best,
        (known.cost.millionths, known.nodes, known.unavailability)
          <= (cost.millionths, placement.nodes, unavailability)
      {
        return
      }
      best = answer
    }
    return best
  }

  /// Returns the fewest machines to move, add or remove, or `nil` if the request is infeasible.
  func fewestChanges(from present: [ZoneLoad]) -> Int? {
    var fewest: Int?
    forEachPlacement { zones in
      guard zones.reduce(0, { $0 + $1.members }) % 2 == 1, isAllowed(zones),
        request.survive.allSatisfy({ survives($0, zones) })
      else { return }
      var changes = 0
      for kind in [\ZoneLoad.stacked, \.nodesWithoutEtcd, \.dedicatedMembers, \.balancers] {
        let more = zip(zones, present).map { $0[keyPath: kind] - $1[keyPath: kind] }
        changes += max(
          more.filter { $0 > 0 }.reduce(0, +), -more.filter { $0 < 0 }.reduce(0, +))
      }
      fewest = min(fewest ?? changes, changes)
    }
    return fewest
  }

  private func forEachPlacement(_ visit: ([ZoneLoad]) -> Void) {
    func step(_ zones: [ZoneLoad]) {
      guard zones.count < request.zones.count else { return visit(zones) }
      let zone = request.zones[zones.count]
      let room = min(zone.capacity ?? request.maxNodes, request.maxNodes)
      let isNormal = !zone.isWitness
      for stacked in 0...(isNormal ? room : 0) {
        for nodesWithoutEtcd in 0...(isNormal ? room - stacked : 0) {
          for dedicatedMembers in 0...(room - stacked - nodesWithoutEtcd) {
            for balancers
              in 0...(isNormal ? request.balancers.perZone ?? request.balancers.atMost : 0)
            {
              let next =
                zones + [
                  ZoneLoad(
                    stacked: stacked, nodesWithoutEtcd: nodesWithoutEtcd,
                    dedicatedMembers: dedicatedMembers, balancers: balancers)
                ]
              let whole = Placement(zones: next)
              if whole.members <= request.maxMembers, whole.nodes <= request.maxNodes {
                step(next)
              }
            }
          }
        }
      }
    }
    step([])
  }

  private func isAllowed(_ zones: [ZoneLoad]) -> Bool {
    let whole = Placement(zones: zones)
    guard whole.controlPlane > 0,
      (request.balancers.atLeast...request.balancers.atMost).contains(whole.balancers)
    else { return false }
    if request.balancers.perZone == nil {
      // Spread evenly: no zone has two more than another.
      let counts = zip(zones, request.zones).filter { !$1.isWitness }.map(\.0.balancers)
      if (counts.max() ?? 0) - (counts.min() ?? 0) > 1 { return false }
    }
    if whole.stacked > 0, whole.nodesWithoutEtcd > 0, request.endpoints == .local { return false }
    switch request.layout {
    case .any: return true
    case .external: return whole.stacked == 0
    case .stacked:
      return whole.nodesWithoutEtcd == 0 || whole.stacked == 0
        ? zip(zones, request.zones).allSatisfy { $0.dedicatedMembers == 0 || $1.isWitness } : false
    }
  }

  // MARK: Failures, one by one

  private struct Machine {
    let zone: Int
    let hasMember: Bool
    let hasServer: Bool
  }

  private func survives(_ entry: Requirements.Survive, _ zones: [ZoneLoad]) -> Bool {
    var machines: [Machine] = []
    var balancers: [Int] = []
    for (zone, load) in zones.enumerated() {
      machines += Array(
        repeating: Machine(zone: zone, hasMember: true, hasServer: true), count: load.stacked)
      machines += Array(
        repeating: Machine(zone: zone, hasMember: false, hasServer: true),
        count: load.nodesWithoutEtcd)
      machines += Array(
        repeating: Machine(zone: zone, hasMember: true, hasServer: false),
        count: load.dedicatedMembers)
      balancers += Array(repeating: zone, count: load.balancers)
    }
    func count(_ name: String) -> Int {
      entry.failures.filter { $0.className == name }.reduce(0) { $0 + $1.count }
    }
    if count("load-balancer") > 0, balancers.isEmpty { return false }
    for zones in subsets(Array(zones.indices), count("zone")) {
      for nodes in subsets(Array(machines.indices), count("node")) {
        for members in subsets(
          machines.indices.filter { machines[$0].hasMember }, count("etcd-member"))
        {
          for down in subsets(Array(balancers.indices), count("load-balancer")) {
            let isUp = machines.indices.map {
              !zones.contains(machines[$0].zone) && !nodes.contains($0)
            }
            let voters = machines.indices.filter {
              machines[$0].hasMember && isUp[$0] && !members.contains($0)
            }
            let servers = machines.indices.filter { index in
              guard machines[index].hasServer, isUp[index] else { return false }
              return !machines[index].hasMember || request.endpoints == .all
                || voters.contains(index)
            }
            let liveBalancers = balancers.indices.filter {
              !zones.contains(balancers[$0]) && !down.contains($0)
            }
            let total = machines.count { $0.hasMember }
            guard voters.count > total / 2, !servers.isEmpty,
              balancers.isEmpty || !liveBalancers.isEmpty
            else { return false }
          }
        }
      }
    }
    return true
  }

  /// Returns every subset of the given size, or the whole set if it is smaller.
  private func subsets(_ items: [Int], _ size: Int) -> [Set<Int>] {
    guard size > 0, let first = items.first else { return [[]] }
    if size >= items.count { return [Set(items)] }
    let rest = Array(items.dropFirst())
    return subsets(rest, size - 1).map { $0.union([first]) } + subsets(rest, size)
  }

  // MARK: Unavailability

  /// Writes a spec for the placement and evaluates it with the fault-tolerance engine.
  private func unavailability(_ placement: Placement) -> Double {
    var nodes: [String] = []
    var members: [String] = []
    var balancerEntries: [String] = []
    for (zone, load) in zip(request.zones, placement.zones) {
      let place = "domains: {zone: \(zone.name)}"
      for index in 0..<load.controlPlane {
        let name = "n\(nodes.count)"
        nodes.append("{name: \(name), \(place)}")
        if index < load.stacked { members.append("{name: e\(members.count), node: \(name)}") }
      }
      for _ in 0..<load.dedicatedMembers { members.append("{name: e\(members.count), \(place)}") }
      for _ in 0..<load.balancers {
        balancerEntries.append("{name: l\(balancerEntries.count), kind: haproxy, \(place)}")
      }
    }
    let policy = placement.stacked > 0 ? request.endpoints.rawValue : "all"
    var lines = [
      "controlPlane: {etcdEndpoints: \(policy), nodes: [\(nodes.joined(separator: ", "))]}",
      "etcd: {topology: external, members: [\(members.joined(separator: ", "))]}",
    ]
    if !balancerEntries.isEmpty {
      lines.append("loadBalancers: [\(balancerEntries.joined(separator: ", "))]")
    }
    for (name, failing) in (request.failureRates?.classes ?? [:]).sorted(by: { $0.key < $1.key }) {
      if lines.last?.hasPrefix("  ") != true { lines.append("assumptions:") }
      lines.append("  \(name): {unavailability: \(failing.unavailability)}")
    }
    let text =
      "apiVersion: haplan.dev/v1alpha1\nkind: Cluster\nspec:\n"
      + lines.map { "  \($0)\n" }.joined()
    let file = SourceFile(id: FileID(0), path: "test.yaml", bytes: Array(text.utf8))
    let result = HaplanFormat.read(FormatInput(file))
    precondition(result.problems.isEmpty, "\(result.problems) \(text)")
    let cluster = Cluster(merging: result.parts, name: "test") { _ in file }
    return Assessment(cluster).unavailability(of: .apiWrite) ?? .nan
  }
}
