import CheckPipeline
import ClusterModel
import OutputSupport
import Planning
import Syntax

/// Builds the request of `plan` from its input file and its flags.
extension PlanCommand {
  /// Returns the request from the file, with the flags applied on top.
  func readRequest(from inputs: inout PlanInput) throws -> PlanRequest {
    let paths = file == nil ? [] : live.paths(input.paths)
    var request = try inputs.request(paths, goals: goals)

    try resolveZones(of: &request)
    applySurviveFlag(to: &request)
    applyOverrides(to: &request)

    if !asWritten { request.assumeGoalsIfNone() }
    request.changesRunningCluster = from != nil
    request.complete(for: try emission.tools())
    if fewestChanges { request.minimizeChanges() }

    // Reject an unknown type in --survive or --assume, such as `zoen`.
    let asked = survive.named(like: request.existing?.levels ?? [])
    let typeNames = asked.flatMap(\.failures).map(\.className) + assume.map(\.name)
    if let objection = typeNames.compactMap(request.objection).first { throw Refusal(objection) }
    return request
  }

  /// The flags that affect how a cluster or a server list becomes a request.
  private var goals: ClusterPlanRequest.Goals {
    var goals = ClusterPlanRequest.Goals()
    goals.survive = survive
    goals.hasAvailability = availability != nil
    goals.hasFailureRates = !assume.isEmpty
    goals.isFewestChanges = fewestChanges
    goals.isAsWritten = asWritten
    goals.virtualAddress = virtualAddress
    return goals
  }

  private func applySurviveFlag(to request: inout PlanRequest) {
    let existingDomainTypes = request.existing?.levels ?? []
    if !survive.isEmpty { request.survive = survive.named(like: existingDomainTypes) }

    // With `--zones r1,r2,r3 --survive rack=1`, the zones are racks.
    if zones != nil, file == nil, existingDomainTypes.isEmpty { request.inferDomainType() }
  }

  /// Replaces each setting whose flag was passed.
  private func applyOverrides(to request: inout PlanRequest) {
    // `--availability 99.95%` is parsed into the fraction of downtime, 0.0005.
    request.unavailability = availability ?? request.unavailability
    request.takeoverLimit = failover.limit ?? request.takeoverLimit
    request.layout = topology ?? request.layout
    request.endpoints = etcdEndpoints ?? request.endpoints
    if let loadBalancers { request.placeBalancers(loadBalancers) }
    request.limit(members: members, nodes: nodes)

    for entry in cost { request.costs[entry.name] = entry.cost }
    if !assume.isEmpty {
      request.failureRates = FailureRates(classes: assume.byType, elements: [:])
      assume.warnAboutAvailabilities()
    }

    request.kubernetesVersion = kubernetesVersion ?? request.kubernetesVersion
    if let virtualAddress { request.setVirtualAddress(virtualAddress) }
    request.endpoint = endpoint ?? request.endpoint
  }

  private func resolveZones(of request: inout PlanRequest) throws(Refusal) {
    let hasInput = file != nil || from != nil
    if !hasInput, zones == nil, witness == nil { assumeZones(in: &request) }
    if let zones { request.zones = selectedZones(zones, in: request) }
    if let witness { markWitnesses(Self.list(witness), in: &request) }
    try validateZones(of: request)
  }

  /// Uses enough zones that a quorum remains outside the failed ones, and prints a notice.
  private func assumeZones(in request: inout PlanRequest) {
    let zoneFailures = survive.flatMap(\.failures).filter { $0.className == request.level }
    let mostFailedZones = zoneFailures.map(\.count).max() ?? 0
    let count = min(2 * mostFailedZones + 1, PlanRequest.maxZones)
    request.zones = Self.defaultZoneNames(count).map { PlanRequest.Zone(name: $0) }

    let names = request.zones.map(\.name).joined(separator: ", ")
    Output.notice(
      count == 1
        ? "assumed a single zone; pass --zones to use your own"
        : "assumed zones \(names); pass --zones to use your own")
  }

  /// Returns the zones for a value of `--zones`: names such as `a,b,c`, or a count such as `3`.
  private func selectedZones(_ value: String, in request: PlanRequest) -> [PlanRequest.Zone] {
    var names = Self.list(value)
    if let count = Int(value), count > 1 { names = Self.defaultZoneNames(count) }

    if GeneratedDesigns.mayBeCounts(Self.list(value)) {
      Output.notice("\(Words.listed(names)) are zone names; for a number of zones, pass one number")
    }

    // A zone of the input keeps its machines, unless a cluster is redesigned from scratch.
    let isRedesign = request.existing != nil && request.servers == nil && from == nil
    let reusable = request.zones.filter { fewestChanges || (!isRedesign && !$0.machines.isEmpty) }
    return names.map { name in
      reusable.first { $0.name == name } ?? PlanRequest.Zone(name: name)
    }
  }

  /// Makes exactly these zones witnesses, and adds those that the request lacks.
  private func markWitnesses(_ names: [String], in request: inout PlanRequest) {
    let known = request.zones.map(\.name)
    request.zones += names.filter { !known.contains($0) }.map { PlanRequest.Zone(name: $0) }
    for index in request.zones.indices {
      request.zones[index].isWitness = names.contains(request.zones[index].name)
    }
  }

  private func validateZones(of request: PlanRequest) throws(Refusal) {
    let names = request.zones.map(\.name)
    if let twice = names.first(where: { name in names.count { $0 == name } > 1 }) {
      throw Refusal("zone \(twice) is listed twice")
    }
    let hasGivenMachines = request.servers != nil || asWritten
    guard hasGivenMachines || names.count <= PlanRequest.maxZones else {
      throw Refusal("plan supports at most \(PlanRequest.maxZones) zones")
    }
    guard request.zones.contains(where: { !$0.isWitness }) else {
      throw Refusal("no zone can hold control-plane nodes; add a non-witness zone with --zones")
    }
  }

  /// Returns the default zone names `a`, `b`, `c` and so on.
  static func defaultZoneNames(_ count: Int) -> [String] {
    "abcdefghijklmnopqrstuvwxyz".prefix(count).map(String.init)
  }

  private static func list(_ text: String) -> [String] {
    text.split(separator: ",").map(\.trimmingBlanks).filter { !$0.isEmpty }
  }
}
