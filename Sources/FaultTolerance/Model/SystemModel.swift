internal import ClusterModel
internal import Reliability
internal import Syntax

/// A cluster expressed as Boolean failure formulas over base events. The formulas build up from
/// failure domains, through machines and processes, to the condition that takes each service down.
final class SystemModel {
  /// The failure condition of a service.
  enum Failing {
    /// The service is down when this formula is true.
    case when(Formula)
    /// The condition is unknown, for the given reason. `bestCase` is the condition if every missing fact
    /// turns out well. The service is certainly down when it is true, but not known to be up otherwise.
    case unknown(String, bestCase: Formula)
  }

  let cluster: Cluster
  let inventory: ElementCatalog
  let clientPath: ClientPath
  private(set) lazy var entryPoint = EntryPoint(of: cluster, path: clientPath)
  /// The kubelets' path to the API servers.
  let kubeletClientPath: ClientPath
  /// The healthy API servers that each load balancer routes to.
  let backends: [[Int]]
  /// The indices of the override clusters that API servers need in order to be ready.
  let requiredOverrides: [Int]
  var formulas = FailureModel()
  var failing = ServiceMap<Failing>()
  /// The reason why machine failures cannot be counted, for each affected service.
  var unknownMachinesReasons = ServiceMap<String>()
  /// True when every known load balancer is lost, if the list may be incomplete.
  var knownBalancersLost = Formula.never
  /// True when an API server stops on a node that may hold the VIP, if it is unknown whether the VIP leaves.
  var vipMayStay = Formula.never
  /// True when the VIP is lost because no remaining kube-vip can reach its lease.
  var leaseUnreachable = Formula.never
  private(set) var nodesDown: [Formula] = []
  /// The condition under which each worker that runs a dependency is down, by name.
  private(set) var workersDown: [String: Formula] = [:]
  /// The condition under which each dependency is down.
  private(set) var dependenciesDown: [Formula] = []
  /// The condition under which each member is down, grouped by etcd cluster with the main one
  /// first.
  private(set) var membersDown: [[Formula]] = []
  private(set) var balancersDown: [Formula] = []
  /// The condition under which each load balancer's machine is down, which releases its VIP.
  private(set) var balancerHostsDown: [Formula] = []
  /// The condition under which each API server is certainly down, apart from a loss of quorum.
  private(set) var serversDown: [Formula] = []
  /// The elements that have no failure domain, keyed by level.
  private(set) var unplaced: [String: [(element: Element, span: Span)]] = [:]
  /// The elements that are already down.
  let gone: Set<Element>
  /// The services that do not count as part of `Service.controlPlane`.
  let excludedServices: [Service]
  /// The condition that any domain has failed, for each worst-case level.
  private var anyDomainDown: [String: Formula] = [:]
  private lazy var outsideHolders = cluster.holdersOutsideVIPNetwork
  /// The variable order for decision diagrams.
  private(set) lazy var order = inventory.order(of: cluster)
  /// The classes with elements that can still fail, in report order.
  private(set) lazy var classes = inventory.failureClasses.compactMap(elementClass)
  /// The classes that have been requested. Most commands need only one or two.
  private var knownClasses: [(failureClass: FailureClass, elements: ElementClass?)] = []
  private lazy var alreadyDownEvents = findAlreadyDownEvents()
  /// The value of every formula if nothing else fails.
  private(set) lazy var initialStates = formulas.states(failed: [])
  /// The answers of all clusters with the same formulas; `nil` if the model is too large to share.
  private(set) lazy var sharedAnswers = SharedAnswers.of(formulas)

  /// The base events, each under the class that reports use.
  var events: [Element] { inventory.events }

  /// The services that make up `Service.controlPlane`.
  var includedServices: [Service] {
    Service.allCases.filter { $0 != .controlPlane && !excludedServices.contains($0) }
  }

  /// Builds the model. At each of `suspectLevels`, an element without a failure domain fails with
  /// every domain, which is the worst case. The `gone` elements are already down.
  init(
    _ cluster: Cluster, suspectLevels: Set<String> = [], gone: Set<Element> = [],
    excluding excludedServices: [Service] = []
  ) {
    self.cluster = cluster
    self.gone = gone
    self.excludedServices = excludedServices
    inventory = ElementCatalog(cluster)
    clientPath = ClientPath(of: cluster)
    kubeletClientPath = ClientPath.ofKubelets(in: cluster) ?? clientPath
    let rejected = cluster.serversRejectedByClients
    let areDisproved = cluster.hasDisprovedBalancers
    backends = cluster.balancers.map { balancer in
      let servers =
        areDisproved
        ? Array(cluster.apiServers.indices) : cluster.apiServers(reachedThrough: balancer)
      return rejected.isEmpty || balancer.kind == .nodeLocal
        ? servers : servers.filter { !rejected.contains($0) }
    }
    requiredOverrides = cluster.needsOverrides ? Array(cluster.overrides.indices) : []
    for level in suspectLevels {
      let events = inventory.domains[level].map { $0.values.sorted() } ?? []
      anyDomainDown[level] = formulas.any(of: events.map { formulas.event($0) })
    }
    buildMachines()
    buildServers()
    buildServices()
  }

  // MARK: Building

  /// Returns the condition that a base event has occurred.
  func failed(_ event: Int) -> Formula {
    gone.contains(events[event]) ? .always : formulas.event(event)
  }

  /// Returns the condition that one of the failure domains is down. Several names at one level are
  /// redundant feeds, so all of them must fail.
  func down(_ places: [FailureDomain]) -> Formula {
    if places.isEmpty { return .never }
    if places.count == 1, places[0].names.count == 1,
      let event = inventory.domains[places[0].level]?[places[0].names[0]]
    {
      return formulas.event(event)
    }
    return formulas.any(
      of: places.compactMap { place in
        guard let events = inventory.domains[place.level] else { return nil }
        return formulas.all(of: place.names.compactMap { events[$0].map { formulas.event($0) } })
      })
  }

  /// Records the levels at which an element has no failure domain, and returns its worst-case
  /// condition. A component on a control-plane node is covered by that node.
  private func worstCaseCondition(
    _ event: Int, _ span: Span, own: [FailureDomain], node: Int? = nil
  ) -> Formula {
    if cluster.levels.isEmpty || node.map({ cluster.nodes[$0].isControlPlane }) == true {
      return .never
    }
    let places = cluster.places(own, on: node)
    let missing = cluster.levels.filter { level in !places.contains { $0.level == level } }
    for level in missing { unplaced[level, default: []].append((events[event], span)) }
    return formulas.any(of: missing.compactMap { anyDomainDown[$0] })
  }

  /// Returns the condition that a node is down, which is never true for an unknown node.
  func down(node: Int?) -> Formula { node.map { nodesDown[$0] } ?? .never }

  private func buildMachines() {
    nodesDown = zip(cluster.nodes, inventory.nodes).map { node, event in
      // An external member's machine is checked with the member, which may have its own domains.
      let suspect =
        node.isControlPlane ? worstCaseCondition(event, node.span, own: node.domains) : .never
      return formulas.any(of: [failed(event), down(node.domains), suspect])
    }
    for host in cluster.dependencyHosts {
      guard let event = inventory.workers[host.name] else { continue }
      let suspect = worstCaseCondition(
        event, cluster.dependencies[host.dependency].span, own: host.domains)
      workersDown[host.name] = formulas.any(of: [failed(event), down(host.domains), suspect])
    }
    dependenciesDown = cluster.dependencies.indices.map { down(dependency: $0) }
    membersDown = zip(cluster.etcdClusters, inventory.members).map { etcd, events in
      zip(etcd.members, events).map(memberDownCondition)
    }
    balancerHostsDown = cluster.balancers.indices.map { hostDownCondition(ofBalancer: $0) }
    balancersDown = cluster.balancers.indices.map { index in
      let event = inventory.balancers[index].map { failed($0) } ?? .never
      let isRefused = cluster.balancers[index].kubeVIP?.isRefused == true
      return isRefused ? .always : formulas.any(of: [event, balancerHostsDown[index]])
    }
  }

  private func memberDownCondition(_ member: Member, _ event: Int) -> Formula {
    // A missing member still counts toward quorum size.
    guard member.canVote, cluster.starts(member) else { return .always }
    let suspect = worstCaseCondition(event, member.span, own: member.domains, node: member.node)
    return formulas.any(of: [
      failed(event), down(node: member.node), down(member.domains), suspect,
      lacksDependency(.etcd, name: member.name, node: member.node),
    ])
  }

  /// Returns whether a load balancer is in another network than its VIP, or its keepalived is not running.
  func cannotHoldVIP(_ index: Int) -> Bool {
    outsideHolders.contains(index)
      || cluster.balancers[index].stoppedProgram == .keepalived && isGone(balancer: index)
  }

  /// Returns whether a load balancer is among the elements that are already down.
  func isGone(balancer index: Int) -> Bool {
    inventory.balancers[index].map { gone.contains(events[$0]) } ?? false
  }

  private func hostDownCondition(ofBalancer index: Int) -> Formula {
    let balancer = cluster.balancers[index]
    guard let event = inventory.balancers[index] else { return down(balancer.domains) }
    if cannotHoldVIP(index) { return .always }
    let suspect =
      balancer.kind.isSelfHosted
      ? worstCaseCondition(event, balancer.span, own: balancer.domains, node: balancer.node)
      : .never
    let host = inventory.hosts[index].map { failed($0) } ?? .never
    return formulas.any(of: [host, down(node: balancer.node), down(balancer.domains), suspect])
  }

  private func buildServers() {
    serversDown = zip(cluster.apiServers, inventory.apiServers).map { server, event in
      guard cluster.starts(server.invocation) else { return .always }
      return formulas.any(of: [
        failed(event), down(node: server.node),
        lacksDependency(.apiServer, name: server.name, node: server.node),
        noMemberCondition(server),
      ])
    }
  }

  /// Returns the condition that an API server reaches no voting member. At best, an unknown list has every
  /// member, and an etcd of unknown size has one that stays up.
  private func noMemberCondition(_ server: APIServer) -> Formula {
    guard cluster.datastoreName == nil, cluster.etcd.isComplete else { return .never }

    let members = cluster.etcd.members
    let listed =
      server.servers.unknownReason == nil ? server.servers.members : Array(members.indices)
    let voters = listed.filter { members.indices.contains($0) && !members[$0].isLearner }
    return formulas.all(of: voters.map { membersDown[0][$0] })
  }

  /// Returns the condition that no instance is both up and able to reach an API server.
  func allStoppedCondition(_ electors: [ControllerInstance], _ events: [Int], endpointDown: Formula)
    -> Formula
  {
    formulas.all(
      of: zip(electors, events).map { elector, event in
        let path =
          elector.remoteAPIServer == nil && elector.path == .endpoint
          ? endpointDown : cluster.server(of: elector).map { serversDown[$0] } ?? .always
        guard cluster.starts(elector.invocation) else { return .always }
        let component: Component =
          self.events[event].failureClass == .scheduler ? .scheduler : .controllerManager
        let lacking = lacksDependency(component, name: elector.name, node: elector.node)
        return formulas.any(of: [failed(event), down(node: elector.node), path, lacking])
      })
  }

  /// Returns the events that are already down because of `gone`, and so cannot fail again.
  private func findAlreadyDownEvents() -> Set<Int> {
    if gone.isEmpty { return [] }
    var lost = Set(events.indices.filter { gone.contains(events[$0]) })
    func add(_ events: [Int?], _ formulas: [Formula]) {
      lost.formUnion(zip(events, formulas).compactMap { $1 == .always ? $0 : nil })
    }
    add(inventory.nodes, nodesDown)
    add(inventory.apiServers, serversDown)
    for (events, formulas) in zip(inventory.members, membersDown) { add(events, formulas) }
    add(inventory.controllerManagers, cluster.controllerManagers.map { down(node: $0.node) })
    add(inventory.schedulers, cluster.schedulers.map { down(node: $0.node) })
    add(inventory.balancers, balancersDown)
    add(inventory.dependencies, dependenciesDown)
    return lost
  }

  // MARK: Queries

  /// Returns the events in the variable order for decision diagrams.
  func inOrder(_ wanted: some Sequence<Int>) -> [Int] {
    var isWanted = Array(repeating: false, count: events.count)
    for event in wanted { isWanted[event] = true }
    return order.filter { isWanted[$0] }
  }

  /// The events of processes that do not count while their machines are down, each with that condition.
  /// A VIP leaves a failed machine regardless of the state of its proxy, its API server or its etcd member.
  var maskedProcesses: [(event: Int, hostDown: Formula)] {
    var processes = Array(zip(inventory.balancers, balancerHostsDown))
    if isVIPReleaseUnknown || cluster.balancers.contains(where: cluster.isBareVIP) {
      processes += zip(inventory.apiServers, cluster.apiServers).map { ($0, down(node: $1.node)) }
      processes += zip(inventory.members[0], cluster.etcd.members).map { ($0, down(node: $1.node)) }
    }
    return processes.compactMap { event, hostDown in event.map { ($0, hostDown) } }
  }

  /// Removes the failures of processes whose machines are down too.
  func droppingMaskedProxyFailures(_ failed: Set<Int>) -> Set<Int> {
    guard failed.count > 1, !cluster.balancers.isEmpty else { return failed }
    let processes = maskedProcesses.filter { failed.contains($0.event) }
    guard !processes.isEmpty else { return failed }
    let states = formulas.states(failed: failed)
    return failed.subtracting(processes.filter { states.holds($0.hostDown) }.map(\.event))
  }

  /// Returns the elements of a class that can still fail, or `nil` if there are none.
  func elementClass(_ failureClass: FailureClass) -> ElementClass? {
    for known in knownClasses where known.failureClass == failureClass { return known.elements }
    let elements = inventory.elementClass(failureClass).without(alreadyDownEvents)
    knownClasses.append((failureClass, elements))
    return elements
  }

  /// Returns the status of a service, given the evaluated formulas.
  func status(of service: Service, in states: FormulaStates) -> ServiceStatus {
    if states.holds(downCondition(of: service)) { return .down }
    if case .when? = failing[service] { return .works }
    return .unknown(unknownReason(of: service))
  }

  /// Returns the condition under which a service is certainly down, whatever is unknown.
  func downCondition(of service: Service) -> Formula {
    switch failing[service] {
    case .when(let formula), .unknown(_, bestCase: let formula): formula
    case nil: .never
    }
  }

  /// Returns the reason why a service has no known failure condition.
  func unknownReason(of service: Service) -> String {
    if case .unknown(let reason, _)? = failing[service] { return reason }
    return "the failure conditions of this service are unknown"
  }

  /// The reason why a service is unknown while `knownBalancersLost` holds.
  static let balancersLostReason =
    "no known load balancer routes to an API server, but others may exist"

  /// Whether a node may keep the VIP after its API server has stopped.
  var isVIPReleaseUnknown: Bool { vipMayStay != .never }

  /// The reason why a service is unknown while `vipMayStay` holds.
  static let vipMayStayReason =
    "the input does not show whether the VIP leaves a node whose API server has stopped"

  /// The conditions under which it is unknown whether clients reach the API, each with its reason.
  var clientPathDoubts: [(when: Formula, reason: String)] {
    [(vipMayStay, Self.vipMayStayReason), (knownBalancersLost, Self.balancersLostReason)]
  }
}
