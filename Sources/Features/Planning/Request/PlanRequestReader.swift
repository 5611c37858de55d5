internal import ClusterModel
internal import FormatRegistry
internal import FormatSupport
internal import SpecFormats
package import Syntax

/// Reads a `PlanRequest` document.
package struct PlanRequestReader {
  private var request: PlanRequest
  private var requirementsReader = RequirementsReader()
  /// The location of each machine name, for reporting duplicates.
  private var machines: [String: Span] = [:]
  private var problems: [InputProblem]

  /// Returns the file's request and its problems, or `nil` if the file contains no request.
  package static func read(
    _ file: SourceFile, named name: String
  ) -> (request: PlanRequest, problems: [InputProblem])? {
    let documents = FormatInput(file).documents
    let document = documents.documents.map(\.root).first { document in
      document["apiVersion"]?.text.hasPrefix("haplan.dev/") == true
        && document["kind"]?.text == PlanRequestSchema.kind
    }
    guard let document else { return nil }
    var reader = PlanRequestReader(
      request: PlanRequest(name: name),
      problems: ShapeCheck.problems(of: document, shape: PlanRequestSchema.document, name: ""))
    if let name = document["metadata"]?["name"], name.isNonEmptyScalar {
      reader.request.name = name.text
    }
    if let spec = document["spec"], spec.kind == .mapping { reader.readSpec(spec) }
    return (
      reader.request, documents.problems + reader.problems + reader.requirementsReader.problems
    )
  }

  private mutating func readSpec(_ spec: DataNode) {
    if let zones = spec["zones"], zones.kind == .sequence { readZones(zones) }
    if let topology = spec["topology"].flatMap({ PlanRequest.EtcdLayout(rawValue: $0.text) }) {
      request.layout = topology
    }
    if let endpoints = spec["etcdEndpoints"].flatMap({ EndpointPolicy(rawValue: $0.text) }) {
      request.endpoints = endpoints
    }
    if let balancers = spec["loadBalancers"] { readBalancers(balancers) }
    if let limits = spec["limits"], limits.kind == .mapping {
      request.maxMembers = limits["members"]?.int() ?? request.maxMembers
      request.maxNodes = limits["nodes"]?.int() ?? request.maxNodes
    }
    if let survive = spec["survive"] { readSurvive(survive) }
    request.unavailability = requirementsReader.availability(spec["availability"])?.value
    request.takeoverLimit = requirementsReader.readFailoverTime(spec["controllerTakeover"])?.value
    if let costs = spec["costs"] { request.costs = readCosts(costs) }
    if let failureRates = requirementsReader.failureRates(spec["assumptions"]) {
      request.failureRates = failureRates
      checkFailureRates(spec["assumptions"])
    }
    request.kubernetesVersion = spec.located("kubernetesVersion")?.value
    request.endpoint = spec.located("endpoint")?.value
    request.virtualAddress = spec.located("virtualAddress")?.value
  }

  private mutating func readZones(_ list: DataNode) {
    var places: [String: Span] = [:]
    for item in list.items {
      let name = item.kind == .mapping ? item["name"] : item
      guard let name, name.isNonEmptyScalar else { continue }
      if let first = places[name.text] {
        problems.append(
          InputProblem(
            "duplicate zone name `\(name.text)`", name.span,
            related: [.init("first defined here", first)]))
        continue
      }
      places[name.text] = name.span
      var zone = PlanRequest.Zone(name: name.text)
      if item.kind == .mapping {
        zone.capacity = item["capacity"]?.int()
        zone.costs = item["costs"].map { readCosts($0) } ?? [:]
        zone.isWitness = item["role"]?.text == "witness"
        zone.machines = readMachines(item["machines"])
      }
      request.zones.append(zone)
    }
    guard request.zones.count > PlanRequest.maxZones else { return }
    problems.append(
      InputProblem("a plan can have at most \(PlanRequest.maxZones) zones", list.span))
    request.zones = Array(request.zones.prefix(PlanRequest.maxZones))
  }

  private mutating func readMachines(
    _ list: DataNode?
  ) -> [PlanRequest.Machine] {
    (list?.children ?? []).compactMap { item in
      guard let name = item.located("name") else { return nil }
      if let first = machines.updateValue(name.span, forKey: name.value) {
        problems.append(
          InputProblem(
            "duplicate machine name `\(name.value)`", name.span,
            related: [.init("first defined here", first)]))
      }
      let role = item["role"].flatMap { PlanRequest.Machine.Role(rawValue: $0.text) }
      return PlanRequest.Machine(
        name: name.value, address: item.located("address")?.value, role: role)
    }
  }

  private mutating func readBalancers(_ node: DataNode) {
    if let count = node.int() {
      request.balancers.atLeast = count
      request.balancers.atMost = count
    } else if node.kind == .mapping {
      request.balancers.atLeast = node["atLeast"]?.int() ?? request.balancers.atLeast
      request.balancers.atMost =
        node["atMost"]?.int() ?? max(request.balancers.atMost, request.balancers.atLeast)
      request.balancers.perZone = node["perZone"]?.int()
    }
    if request.balancers.atLeast > request.balancers.atMost {
      problems.append(
        InputProblem(
          "loadBalancers: atLeast (\(request.balancers.atLeast)) is greater than atMost "
            + "(\(request.balancers.atMost))", node.span))
    }
  }

  /// Reads `survive`, which may name component types and one failure-domain type.
  private mutating func readSurvive(_ node: DataNode) {
    request.survive = requirementsReader.survive(node).named(like: [])
    request.inferDomainType()
    for entry in request.survive {
      problems += entry.failures.compactMap { request.objection(to: $0.className) }
        .map { InputProblem($0, entry.span) }
    }
  }

  private mutating func checkFailureRates(_ node: DataNode?) {
    for entry in node?.entries.map(\.self) ?? [] {
      if let objection = request.objection(to: entry.key.text) {
        problems.append(InputProblem(objection, entry.key.span))
      } else if entry.key.text != request.level, let events = entry.value["events"] {
        problems.append(
          InputProblem(
            "`events` can only refer to \(Words.plural(request.level)), because nothing else has a name before planning",
            events.span))
      }
    }
  }

  private mutating func readCosts(_ node: DataNode) -> [String: PlanCost] {
    var costs: [String: PlanCost] = [:]
    for entry in node.kind == .mapping ? node.entries.map(\.self) : [] {
      if let cost = PlanCost(entry.value.text) {
        costs[entry.key.text] = cost
      } else if entry.value.isNonEmptyScalar {
        problems.append(
          InputProblem(
            "costs.\(entry.key.text) must be a number from 0 to \(PlanCost.maxUnits) with at most "
              + "six decimal places", entry.value.span))
      }
    }
    return costs
  }
}
