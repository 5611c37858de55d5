internal import ClusterModel
internal import Syntax

/// Explains why no placement satisfies a request: the binding requirement, and the smallest change
/// that would make the request feasible.
struct Infeasibility {
  let request: PlanRequest
  let isProven: Bool
  private let steps: Int
  private let budget: SearchBudget

  init(_ request: PlanRequest, isProven: Bool, _ steps: Int, progress: ((PlanProgress) -> Void)?) {
    self.request = request
    self.isProven = isProven
    self.steps = steps
    budget = SearchBudget(max(1, steps / 20), progress: progress)
  }

  /// The failure-domain type of the zones, as a noun.
  private var noun: String { DomainType(request.level).noun }

  var reason: String {
    guard isProven else {
      return "the search stopped at its limit of \(steps) steps without finding a placement"
    }
    if let missingServers { return missingServers }
    let bindingRequirement = self.bindingRequirement
    if let remedy { return "\(bindingRequirement); it is possible with \(remedy)" }
    return bindingRequirement
      + (budget.left > 0
        ? ", and no small change would help" : "; the search for a fix stopped at its limit")
  }

  /// A description of the smallest change that makes the request feasible.
  private var remedy: String? {
    for changes in [balancerChanges, zoneChanges, limitChanges, capacityChanges, multiZoneChanges] {
      if let found = changes().first(where: { best($0.request) != nil }) { return found.text }
    }
    return nil
  }

  /// The fewest servers to add to a server list, and where. New failure domains are the last resort.
  private var missingServers: String? {
    guard request.servers != nil else { return nil }
    var open = request
    open.maxNewMachines = nil
    for _ in 0..<(request.hasDomains ? Self.maxAdditionalZones : 0) where best(open) == nil {
      open.addZone()
    }
    guard var found = best(open) else { return nil }
    let crossing = request.crossingGoals
    if found.newMachines == 0,
      let goal = crossing.first(where: request.lacksDomains) ?? crossing.last
    {
      let types = request.survive.flatMap(\.failures).map(\.className).filter {
        !FailureClass.names.contains($0)
      }.uniqued
      return
        "no choice of the listed servers meets the requirement \"\(goal.failures.described)\"; add servers that share no \(Words.listed(types.map { DomainType($0).noun }, "or")) with the others"
    }
    while found.newMachines > 1 {
      open.maxNewMachines = found.newMachines - 1
      guard let smaller = best(open) else { break }
      found = smaller
    }
    let added = PlannedCluster(found.placement, open).machines.filter(\.isNew).map(\.zone)
    let newZones = added.uniqued.filter { !request.zones.map(\.name).contains($0) }
    let additions = added.uniqued.map { zone in
      let place =
        newZones.firstIndex(of: zone).map { "\($0 == 0 ? "a" : "another") new \(noun)" }
        ?? "\(noun) \(zone)"
      return Words.counted(added.count { $0 == zone }, "server")
        + (request.hasDomains ? " in \(place)" : "")
    }
    return "the listed servers are not enough; add \(Words.listed(additions))"
  }

  private func best(_ request: PlanRequest) -> PlanCandidate? {
    PlacementSearch(request, budget: budget.part(of: steps / Self.searchBudgetDivisor)).best
  }

  /// Each search gets at most 1/`searchBudgetDivisor` of the step limit, and all of them together 1/20, so
  /// that an infeasible request takes little longer than a feasible one.
  private static let searchBudgetDivisor = 400

  // MARK: Binding requirement

  private var bindingRequirement: String {
    for index in request.survive.indices {
      var relaxed = request
      relaxed.survive.remove(at: index)
      if best(relaxed) != nil { return sentence(forGoalAt: index) }
    }

    // Several goals may need more load balancers, and then it does not help to drop one.
    if let index = request.survive.indices.first(where: BalancerBound(request).needsMoreBalancers) {
      return sentence(forGoalAt: index)
    }

    if request.unavailability != nil {
      var relaxed = request
      relaxed.unavailability = nil
      if request.needsExactDowntime, best(relaxed) != nil {
        let dependencies = request.keptDependencies
        return "the required availability is out of reach"
          + (dependencies.isEmpty ? "" : " with \(PlanEvaluation.names(dependencies))")
      }
      if let best = lowestUnavailability(relaxed) {
        return
          "the required availability is out of reach: the limits allow at most \(percentage(best))"
      }
    }
    return "no placement within the limits meets all requirements"
  }

  private func sentence(forGoalAt index: Int) -> String {
    let entry = request.survive[index]
    let what = entry.failures.described
    let zones = request.zones.count
    let fallen = entry.failures.first { $0.className == request.level }?.count ?? 0
    if fallen > 0, zones == 1 {
      return "a cluster in 1 \(noun) cannot survive the loss of that \(noun)"
    }
    if fallen > 0, zones <= 2 * fallen {
      return
        "a cluster in \(Words.counted(zones, noun)) cannot survive the loss of "
        + "\(fallen == 1 ? "either one" : "any \(fallen)"), because \(fallen == 1 ? "one of them holds" : "some \(fallen) hold") "
        + "at least half of the etcd members"
    }
    if BalancerBound(request).needsMoreBalancers(forGoalAt: index) {
      let limit = Words.counted(request.balancers.atMost, "load balancer")
      return "the limit of \(limit) is too low for the requirement \"\(what)\""
    }
    return "no placement within the limits meets the requirement \"\(what)\""
  }

  /// Returns the lowest unavailability within the limits, by tightening the target until no
  /// placement meets it.
  private func lowestUnavailability(_ relaxed: PlanRequest) -> Double? {
    var request = relaxed
    guard var least = best(request)?.unavailability else { return nil }
    while true {
      request.unavailability = least * (1 - 1e-9)
      guard let better = best(request) else { return least }
      least = better.unavailability
    }
  }

  private func percentage(_ unavailability: Double) -> String {
    // Keep two significant digits of the unavailability.
    var digits = 2
    var scale = unavailability * 100
    while scale > 0, scale < 1, digits < 14 {
      scale *= 10
      digits += 1
    }
    var text = String(((1 - unavailability) * 100).rounded(digits: digits))
    if text.hasSuffix(".0") { text.removeLast(2) }
    return "\(text)%"
  }

  // MARK: Relaxations

  private typealias Change = (text: String, request: PlanRequest)

  private func change(_ text: String, _ body: (inout PlanRequest) -> Void) -> Change {
    var changed = request
    body(&changed)
    return (text, changed)
  }

  private func balancerChanges() -> [Change] {
    let (most, perZone) = (request.balancers.atMost, request.balancers.perZone)
    let denser = perZone.map { Array($0 + 1..<max($0, most) + 1) } ?? []
    return denser.map { count in
      change("\(count) load balancers per \(noun)") { $0.balancers.perZone = count }
    }
      + (most + 1...most + 2).flatMap { count in
        [change("\(count) load balancers") { $0.balancers.atMost = count }]
          + (perZone == nil
            ? []
            : [
              change("\(count) load balancers, and \(count) per \(noun)") {
                $0.balancers.atMost = count
                $0.balancers.perZone = count
              }
            ])
      }
  }

  private func zoneChanges() -> [Change] {
    let ordinal = request.zones.count == 2 ? "a third \(noun)" : "another \(noun)"
    return [
      change("\(ordinal) that runs one etcd member") { $0.addZone(isWitness: true) },
      change(ordinal) { $0.addZone() },
    ]
  }

  /// Returns changes that raise the limits on etcd members and machines by up to eight.
  private func limitChanges() -> [Change] {
    let members = (request.maxMembers + 1...request.maxMembers + 8).filter { $0 % 2 == 1 }
    let machines = request.maxNodes + 1...request.maxNodes + Self.maxAdditionalMachines
    return members.map { count in change("\(count) etcd members") { $0.maxMembers = count } }
      + machines.map { count in change("\(count) machines") { $0.maxNodes = count } }
      + members.map { count in
        change("\(count) etcd members and enough machines for them") {
          $0.maxMembers = count
          $0.maxNodes = max($0.maxNodes, 2 * count)
        }
      }
  }

  private static let maxAdditionalMachines = 8

  private func capacityChanges() -> [Change] {
    let full = request.zones.indices.filter { request.zones[$0].capacity != nil }
    var changes = full.map { index in
      change("more capacity in \(noun) \(request.zones[index].name)") {
        $0.zones[index].capacity = nil
      }
    }
    if full.count > 1 {
      changes.append(
        change("more capacity in the \(Words.plural(noun))") { request in
          for index in full { request.zones[index].capacity = nil }
        })
    }
    if request.layout != .any {
      changes.append(change("another topology") { $0.layout = .any })
    }
    return changes
  }

  /// Returns changes that add several zones. Surviving the loss of n zones takes 2n + 1.
  private func multiZoneChanges() -> [Change] {
    let lost = request.survive.map { entry in
      entry.failures.filter { $0.className == request.level }.reduce(0) { $0 + $1.count }
    }
    let needed = min(2 * (lost.max() ?? 0) + 1, PlanRequest.maxZones)
    let most = max(2, min(Self.maxAdditionalZones, needed - request.zones.count))
    return (2...most).map { count in
      change("\(count) more \(Words.plural(noun))") { request in
        for _ in 0..<count { request.addZone() }
        request.maxMembers = max(request.maxMembers, request.zones.count | 1)
        request.maxNodes = max(request.maxNodes, request.maxMembers)
      }
    }
  }

  private static let maxAdditionalZones = 8
}

extension PlanRequest {
  /// Adds a zone with an unused name. A witness zone has room for one machine.
  fileprivate mutating func addZone(isWitness: Bool = false) {
    var number = zones.count + 1
    while zones.contains(where: { $0.name == "zone-\(number)" }) { number += 1 }
    var zone = Zone(name: "zone-\(number)")
    zone.isWitness = isWitness
    zone.capacity = isWitness ? 1 : nil
    zones.append(zone)
  }
}

extension Double {
  /// Returns the value rounded to the given number of decimal places.
  fileprivate func rounded(digits: Int) -> Double {
    let scale = (0..<digits).reduce(1.0) { scale, _ in scale * 10 }
    return (self * scale).rounded() / scale
  }
}
