package import ClusterModel
package import Reliability
internal import Syntax

/// The formulas behind `what-if`, as data. Each `Int` that is not a count or an event is a position
/// in `formulas`.
package struct ExportedModel {
  /// Something that can be failed, its event, and the condition under which it is down.
  package typealias Part = (element: Element, event: Int, down: Int)
  /// A reason for an outage, which applies if `when` holds and `unless` does not.
  package typealias Cause = (text: String, when: Int, unless: Int)

  /// A service is down if `down` holds, or else unknown if `unknown` holds, or else up.
  package struct Status {
    package let service: Service
    package let down: Int
    package let unknown: Int
    /// The reason why the status is unknown, whenever it is.
    package let reason: String
  }

  /// The state in which everything of unknown location has failed too.
  package struct WorstCase {
    package let formulas: [ExportedFormula]
    /// The position in these formulas at which each service is down.
    package let down: [Int]
    /// The events of each etcd cluster's members whose machine is unknown. A lost machine may take
    /// one member of each cluster with it.
    package let members: [[Int]]
    /// The reason why a service that is down here is unknown; `nil` if it still counts as up.
    package let reason: String?
  }

  package let formulas: [ExportedFormula]
  package let parts: [Part]
  /// The events that have happened already, in a running cluster.
  package let gone: [Part]
  package let services: [Status]
  package let causes: [Cause]
  /// The clients with their own address, each with the condition under which it is cut off.
  package let clients: [Cause]
  /// The condition under which each voting member of the main etcd cluster is down.
  package let voters: [Int]
  /// A proxy's event does not count while its machine is down, because the VIP then moves.
  package let masks: [(event: Int, when: Int)]
  package let worstCase: WorstCase?

  /// Exports the model that `assessment` evaluates.
  package init(_ assessment: Assessment) {
    // Exporting adds formulas, so it needs a model of its own.
    let (cluster, model) = (assessment.cluster, SystemModel(assessment.cluster))
    func part(_ element: Element) -> Part? {
      assessment.eventsByElement[element].map { (element, $0, model.isDown($0).position) }
    }
    parts = (assessment.allElements + assessment.workers).compactMap(part).uniqued(by: \.event)
    gone = (assessment.now?.gone ?? []).sorted { $0.label < $1.label }.compactMap(part)
    services = Service.allCases.map(model.status)
    causes = model.causes
    clients = model.clients
    voters =
      cluster.etcd.isComplete
      ? zip(cluster.etcd.members, model.membersDown[0]).filter { !$0.0.isLearner }.map(\.1.position)
      : []
    masks = model.maskedProcesses.map { ($0.event, $0.hostDown.position) }
    formulas = model.formulas.exported
    worstCase = Self.worstCase(of: model, reason: assessment.unknownMachinesReason)
  }

  private static func worstCase(of model: SystemModel, reason: String?) -> WorstCase? {
    let members = model.unplacedMembers.filter { !$0.isEmpty }
    guard !members.isEmpty || !model.unplaced.isEmpty else { return nil }
    let worst = SystemModel(model.cluster, suspectLevels: Set(model.unplaced.keys))
    let down = Service.allCases.map { worst.downCondition(of: $0).position }
    return WorstCase(
      formulas: worst.formulas.exported, down: down, members: members, reason: reason)
  }
}

extension Assessment {
  /// Returns every element that is down after these fail, by its own failure or by another.
  package func elementsDown(afterFailing elements: [Element]) -> [Element] {
    elementsDown(afterEach: [elements])[0]
  }

  /// Returns the elements that are down after each failure, from one model.
  package func elementsDown(afterEach failures: [[Element]]) -> [[Element]] {
    // The conditions add formulas, so they need a model of their own.
    let model = SystemModel(cluster)
    let conditions = (classes.flatMap(self.elements) + workers).uniqued.compactMap { element in
      event(of: element).map { (element: element, down: model.isDown($0)) }
    }
    return failures.map { elements in
      let states = model.formulas.states(failed: Set(elements.compactMap(event)))
      return conditions.filter { states.holds($0.down) }.map(\.element)
    }
  }
}

extension SystemModel {
  /// Returns the condition under which an element is down, by its own failure or by another.
  fileprivate func isDown(_ event: Int) -> Formula {
    let pairs =
      Array(zip(inventory.nodes, nodesDown)) + zip(inventory.dependencies, dependenciesDown)
      + zip(inventory.members.joined(), membersDown.joined())
      + zip(inventory.apiServers, serversDown)
      + inventory.workers.compactMap { name, event in workersDown[name].map { (event, $0) } }
    let optional =
      Array(zip(inventory.hosts, balancerHostsDown)) + zip(inventory.balancers, balancersDown)
    let electors = zip(
      inventory.controllerManagers + inventory.schedulers,
      cluster.controllerManagers + cluster.schedulers)
    // A dedicated etcd machine is in the failure domains that its member names.
    let dedicated = cluster.etcd.members.filter { member in
      member.node.map { inventory.nodes[$0] == event && !cluster.isControlPlaneNode($0) } == true
    }
    let causes =
      dedicated.map { down($0.domains) } + pairs.filter { $0.0 == event }.map(\.1)
      + optional.filter { $0.0 == event }.map(\.1)
      + electors.filter { $0.0 == event }.map { down(node: $1.node) }
    return formulas.any(of: [failed(event)] + causes)
  }

  fileprivate func status(_ service: Service) -> ExportedModel.Status {
    let down = downCondition(of: service).position
    if case .when? = failing[service] {
      let doubts = clientPathDoubts.filter { $0.when != .never }
      let unknown = formulas.all(of: [
        formulas.any(of: doubts.map(\.when)), needsClientPath(service),
      ])
      let reasons = doubts.isEmpty ? [Self.balancersLostReason] : doubts.map(\.reason)
      return .init(
        service: service, down: down, unknown: unknown.position,
        reason: reasons.joined(separator: ", or "))
    }
    return .init(
      service: service, down: down, unknown: Formula.always.position,
      reason: unknownReason(of: service))
  }

  /// Returns the condition under which a service has no way to the API besides that of the clients.
  private func needsClientPath(_ service: Service) -> Formula {
    switch service {
    case .etcdQuorum: .never
    case .apiWrite, .controlPlane: .always
    case .nodeHeartbeats: ClientPath.ofKubelets(in: cluster) == nil ? .always : .never
    case .scheduling:
      allStoppedCondition(cluster.schedulers, inventory.schedulers, endpointDown: .always)
    case .reconciliation:
      allStoppedCondition(
        cluster.controllerManagers, inventory.controllerManagers, endpointDown: .always)
    }
  }

  fileprivate var clients: [ExportedModel.Cause] {
    let roles = AddressRoles(cluster)
    let noQuorum = cluster.datastoreName == nil ? downCondition(of: .etcdQuorum) : .never
    let noAPI = formulas.any(of: [formulas.all(of: serversDown), noQuorum])
    return cluster.stated.clients.compactMap { client in
      let cutOff = formulas.all(of: cluster.routes(of: client, roles: roles).map(blocked))
      guard client.kind != .joiningServer, !cluster.usesEndpoint(client),
        cutOff != .never, !formulas.isDown(cutOff, failed: [])
      else { return nil }
      return (client.name, cutOff.position, noAPI.position)
    }
  }

  /// Returns the condition under which a route reaches no serving API server.
  private func blocked(_ route: ClientRoute) -> Formula {
    switch route {
    case .local, .unknown: .never
    case .apiServer(let server): serversDown[server]
    case .shared where cluster.stated.balancersStatedAt == nil: .never
    case .balancerMachine(let balancers), .shared(let balancers): noRouteCondition(balancers)
    }
  }

  /// Every reason for an outage that the formulas can show.
  fileprivate var causes: [ExportedModel.Cause] {
    var causes: [ExportedModel.Cause] = []
    func add(_ text: String, when: Formula, unless: Formula = .never) {
      if when != .never { causes.append((text, when.position, unless.position)) }
    }
    func addAllDown(_ text: String, _ events: [Int], unless: Formula = .never) {
      if !events.isEmpty { add(text, when: formulas.all(of: events.map(isDown)), unless: unless) }
    }
    for (dependency, down) in zip(cluster.dependencies, dependenciesDown)
    where !dependency.dependents.isEmpty {
      add([dependency].outageSentence, when: down)
    }
    for (etcd, members) in zip(cluster.etcdClusters, membersDown)
    where etcd.isComplete && !etcd.voters.isEmpty {
      let voters = zip(etcd.members, members).filter { !$0.0.isLearner }.map(\.1)
      add("\(etcd.title) has lost quorum", when: formulas.atLeast(etcd.tolerance + 1, of: voters))
    }
    let noServer = formulas.all(of: serversDown)
    addAllDown("no API server is serving", inventory.apiServers)
    for (path, subject) in [(clientPath, "clients"), (kubeletClientPath, "kubelets")] {
      switch path {
      case .server(let server):
        let name = cluster.apiServers[server].name
        add("\(subject) connect only to \(name)", when: serversDown[server], unless: noServer)
      case .balancers(let balancers):
        let down = formulas.all(of: balancers.map { balancersDown[$0] })
        add("no load balancer is up", when: down)
        let reached = balancers.flatMap { backends[$0] }.map { serversDown[$0] }
        add(
          "no backend of a load balancer is serving", when: formulas.all(of: reached),
          unless: noServer)
      case .open, .unknown: break
      }
    }
    add("no remaining kube-vip can reach its lease", when: leaseUnreachable, unless: noServer)
    let holders = formulas.any(of: holdersWithoutBackend.map(\.condition))
    add("the load balancer that holds the VIP has no live backend", when: holders, unless: noServer)
    addAllDown("no scheduler is up", inventory.schedulers, unless: noServer)
    addAllDown("no controller manager is up", inventory.controllerManagers, unless: noServer)
    return causes
  }
}
