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
  /// True when a load balancer that may hold the VIP has no live backend, if it is unknown whether the VIP leaves.
  var holderMayStay = Formula.never
  /// True when the VIP is lost because no remaining kube-vip can reach its lease.
  var leaseUnreachable = Formula.never
  /// The proxies on the clients' path that share a VIP with a peer that routes to other API servers too.
  var holdersWithFewerBackends: [Int] = []
  var holdersWithoutBackend: [HolderWithoutBackend] = []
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

  /// Builds the model.
  ///
  /// - Parameters:
  ///   - cluster: The cluster to model.
  ///   - suspectLevels: The failure-domain types for which to assume the worst case: an element
  ///     that has no domain of that type fails whenever any such domain does.
  ///   - gone: The elements that are already down.
  ///   - excludedServices: The services that do not count as part of `Service.controlPlane`.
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
    backends = Self.usableBackends(in: cluster)
    requiredOverrides = cluster.needsOverrides ? Array(cluster.overrides.indices) : []

    for level in suspectLevels {
      let domainEvents = inventory.domains[level]?.values.sorted() ?? []
      anyDomainDown[level] = formulas.any(of: domainEvents.map { formulas.event($0) })
    }

    // Each step uses the conditions that the previous one has built.
    buildMachines()
    buildServers()
    buildServices()
  }

  // MARK: Building

  /// Returns, for each load balancer, the API servers that clients can use through it.
  private static func usableBackends(in cluster: Cluster) -> [[Int]] {
    let rejectedServers = cluster.serversRejectedByClients
    let areConfigsDisproved = cluster.hasDisprovedBalancers

    return cluster.balancers.map { balancer in
      // If a live query shows that these configs are not in effect, their backends mean nothing.
      let servers =
        areConfigsDisproved
        ? Array(cluster.apiServers.indices) : cluster.apiServers(reachedThrough: balancer)

      // Clients reject a certificate that lacks the endpoint's name. Those of a node-local load
      // balancer connect to their own node instead, and so do not verify that name.
      if rejectedServers.isEmpty || balancer.kind == .nodeLocal { return servers }
      return servers.filter { !rejectedServers.contains($0) }
    }
  }

  /// Returns the condition that a base event has occurred.
  func failed(_ event: Int) -> Formula {
    gone.contains(events[event]) ? .always : formulas.event(event)
  }

  /// Returns the condition that one of the failure domains is down. Several names at one level are
  /// redundant feeds, so all of them must fail.
  func down(_ places: [FailureDomain]) -> Formula {
    if places.isEmpty { return .never }

    // A single failure domain is the common case, and needs no arrays.
    if places.count == 1, places[0].names.count == 1,
      let event = inventory.domains[places[0].level]?[places[0].names[0]]
    {
      return formulas.event(event)
    }

    var placesDown: [Formula] = []
    for place in places {
      guard let eventsByName = inventory.domains[place.level] else { continue }
      var feedsDown: [Formula] = []
      for name in place.names {
        if let event = eventsByName[name] { feedsDown.append(formulas.event(event)) }
      }
      placesDown.append(formulas.all(of: feedsDown))
    }
    return formulas.any(of: placesDown)
  }

  /// Records in `unplaced` the failure-domain types for which an element has no domain, and returns
  /// the condition that it fails in the worst case: with any domain of such a type.
  ///
  /// The condition is `.never` unless one of those types is among the model's `suspectLevels`.
  ///
  /// - Parameters:
  ///   - event: The element's base event.
  ///   - span: The element's location in the input.
  ///   - ownDomains: The element's failure domains, without those of its node.
  ///   - node: The index of the node that the element runs on, if any.
  private func recordMissingDomains(
    of event: Int, at span: Span, ownDomains: [FailureDomain], node: Int? = nil
  ) -> Formula {
    if cluster.levels.isEmpty { return .never }
    // A control-plane node is recorded itself, which covers everything that runs on it.
    if let node, cluster.nodes[node].isControlPlane { return .never }

    let places = cluster.places(ownDomains, on: node)
    var possibleDomainsDown: [Formula] = []
    for level in cluster.levels {
      if places.contains(where: { $0.level == level }) { continue }
      unplaced[level, default: []].append((events[event], span))
      if let domainDown = anyDomainDown[level] { possibleDomainsDown.append(domainDown) }
    }
    return formulas.any(of: possibleDomainsDown)
  }

  /// Returns the condition that a node is down, which is never true for an unknown node.
  func down(node: Int?) -> Formula { node.map { nodesDown[$0] } ?? .never }

  /// Builds the conditions of the machines, and of the dependencies, etcd members and load
  /// balancers that run on them.
  private func buildMachines() {
    nodesDown = zip(cluster.nodes, inventory.nodes).map(nodeDownCondition)
    buildWorkers()

    // Dependencies run on nodes and workers, and an etcd member may need a dependency.
    dependenciesDown = cluster.dependencies.indices.map { down(dependency: $0) }
    membersDown = zip(cluster.etcdClusters, inventory.members).map { etcd, memberEvents in
      zip(etcd.members, memberEvents).map(memberDownCondition)
    }

    balancerHostsDown = cluster.balancers.indices.map { hostDownCondition(ofBalancer: $0) }
    balancersDown = cluster.balancers.indices.map { downCondition(ofBalancer: $0) }
  }

  /// Returns the condition that a node fails: by itself, with one of its failure domains, or in the
  /// worst case with any domain of a type for which it has none. Records those types in `unplaced`.
  private func nodeDownCondition(_ node: Node, event: Int) -> Formula {
    // A node outside the control plane is a dedicated etcd machine. Its missing domains are recorded
    // with its member instead, which may have domains of its own.
    let unknownDomainDown =
      node.isControlPlane
      ? recordMissingDomains(of: event, at: node.span, ownDomains: node.domains) : .never
    return formulas.any(of: [failed(event), down(node.domains), unknownDomainDown])
  }

  /// Builds the condition of each worker that runs a dependency, and records its missing domains.
  private func buildWorkers() {
    for host in cluster.dependencyHosts {
      guard let event = inventory.workers[host.name] else { continue }
      let span = cluster.dependencies[host.dependency].span
      let unknownDomainDown = recordMissingDomains(of: event, at: span, ownDomains: host.domains)
      workersDown[host.name] = formulas.any(of: [
        failed(event), down(host.domains), unknownDomainDown,
      ])
    }
  }

  /// Returns the condition that an etcd member is down, and records its missing domains.
  private func memberDownCondition(_ member: Member, event: Int) -> Formula {
    // A member that is gone or cannot start still counts toward quorum size, so it is always down.
    guard member.canVote, cluster.starts(member) else { return .always }

    let unknownDomainDown = recordMissingDomains(
      of: event, at: member.span, ownDomains: member.domains, node: member.node)
    return formulas.any(of: [
      failed(event), down(node: member.node), down(member.domains), unknownDomainDown,
      lacksDependency(.etcd, name: member.name, node: member.node),
    ])
  }

  /// Returns whether a load balancer is in another network than its VIP, or its keepalived is not running.
  func cannotHoldVIP(_ index: Int) -> Bool {
    if outsideHolders.contains(index) { return true }
    return cluster.balancers[index].stoppedProgram == .keepalived && isGone(balancer: index)
  }

  /// Returns whether a load balancer is among the elements that are already down.
  func isGone(balancer index: Int) -> Bool {
    guard let event = inventory.balancers[index] else { return false }
    return gone.contains(events[event])
  }

  /// Returns the condition that a load balancer's own process has failed, apart from its machine.
  func processFailed(ofBalancer index: Int) -> Formula {
    guard let event = inventory.balancers[index] else { return .never }
    return failed(event)
  }

  /// Returns the condition that a load balancer's machine is down, or cannot hold the VIP. Records
  /// the missing domains of a self-hosted one; a managed one has no machine that needs any.
  private func hostDownCondition(ofBalancer index: Int) -> Formula {
    let balancer = cluster.balancers[index]
    // A managed service without an event of its own fails only with its failure domains.
    guard let event = inventory.balancers[index] else { return down(balancer.domains) }
    if cannotHoldVIP(index) { return .always }

    var unknownDomainDown = Formula.never
    if balancer.kind.isSelfHosted {
      unknownDomainDown = recordMissingDomains(
        of: event, at: balancer.span, ownDomains: balancer.domains, node: balancer.node)
    }
    let dedicatedMachineFailed = inventory.hosts[index].map { failed($0) } ?? .never
    return formulas.any(of: [
      dedicatedMachineFailed, down(node: balancer.node), down(balancer.domains), unknownDomainDown,
    ])
  }

  /// Returns the condition that a load balancer's process or its machine is down.
  private func downCondition(ofBalancer index: Int) -> Formula {
    let processDown = processFailed(ofBalancer: index)
    // kube-vip never holds the VIP if it rejects its config.
    if cluster.balancers[index].kubeVIP?.isRefused == true { return .always }
    return formulas.any(of: [processDown, balancerHostsDown[index]])
  }

  /// Builds the condition of each API server, apart from a loss of quorum.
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

  /// Returns the condition that every voting member in an API server's `--etcd-servers` is down.
  ///
  /// Missing facts are assumed to turn out well, so that the condition means a certain outage.
  private func noMemberCondition(_ server: APIServer) -> Formula {
    // Another datastore is assumed never to fail. If the size of etcd is unknown, a member that is
    // not in the input may stay up.
    guard cluster.datastoreName == nil, cluster.etcd.isComplete else { return .never }

    // At best, an unknown list has every member.
    let members = cluster.etcd.members
    let isListKnown = server.servers.unknownReason == nil
    let listedMembers = isListKnown ? server.servers.members : Array(members.indices)

    // A learner rejects writes and linearizable reads, so it is of no use to an API server.
    let voters = listedMembers.filter { members.indices.contains($0) && !members[$0].isLearner }
    let mainMembersDown = membersDown[0]
    return formulas.all(of: voters.map { mainMembersDown[$0] })
  }

  /// Returns the condition that no instance is both up and able to reach an API server.
  ///
  /// - Parameters:
  ///   - instances: The controller managers or the schedulers, of which one leader is enough.
  ///   - instanceEvents: The base event of each instance.
  ///   - endpointDown: The condition that the control-plane endpoint reaches no API server.
  func allStoppedCondition(
    _ instances: [ControllerInstance], _ instanceEvents: [Int], endpointDown: Formula
  ) -> Formula {
    let instancesStopped = zip(instances, instanceEvents).map { instance, event in
      stoppedCondition(of: instance, event: event, endpointDown: endpointDown)
    }
    return formulas.all(of: instancesStopped)
  }

  /// Returns the condition that one controller manager or scheduler is down or cut off from the API.
  private func stoppedCondition(of instance: ControllerInstance, event: Int, endpointDown: Formula)
    -> Formula
  {
    // The instance's kubeconfig names either the endpoint or one API server, with no fallback.
    let apiUnreachable: Formula
    if instance.remoteAPIServer == nil, instance.path == .endpoint {
      apiUnreachable = endpointDown
    } else if let server = cluster.server(of: instance) {
      apiUnreachable = serversDown[server]
    } else {
      // The kubeconfig names the local API server, but the node has none.
      apiUnreachable = .always
    }
    guard cluster.starts(instance.invocation) else { return .always }

    let component: Component =
      events[event].failureClass == .scheduler ? .scheduler : .controllerManager
    let dependencyDown = lacksDependency(component, name: instance.name, node: instance.node)
    return formulas.any(of: [
      failed(event), down(node: instance.node), apiUnreachable, dependencyDown,
    ])
  }

  /// Returns the events that are already down because of `gone`, and so cannot fail again.
  private func findAlreadyDownEvents() -> Set<Int> {
    if gone.isEmpty { return [] }
    var downEvents = Set(events.indices.filter { gone.contains(events[$0]) })

    // An element is also down if it depends on one that is gone, such as a process on a lost node.
    // Its condition has then been reduced to `.always`.
    func addIfDown(_ candidates: [Int?], conditions: [Formula]) {
      for (event, condition) in zip(candidates, conditions) where condition == .always {
        if let event { downEvents.insert(event) }
      }
    }

    addIfDown(inventory.nodes, conditions: nodesDown)
    addIfDown(inventory.apiServers, conditions: serversDown)
    for (memberEvents, conditions) in zip(inventory.members, membersDown) {
      addIfDown(memberEvents, conditions: conditions)
    }
    addIfDown(
      inventory.controllerManagers,
      conditions: cluster.controllerManagers.map { down(node: $0.node) })
    addIfDown(inventory.schedulers, conditions: cluster.schedulers.map { down(node: $0.node) })
    addIfDown(inventory.balancers, conditions: balancersDown)
    addIfDown(inventory.dependencies, conditions: dependenciesDown)
    return downEvents
  }

  /// Returns the elements of a class that can still fail, or `nil` if there are none.
  func elementClass(_ failureClass: FailureClass) -> ElementClass? {
    if let cached = knownClasses.first(where: { $0.failureClass == failureClass }) {
      return cached.elements
    }

    let elements = inventory.elementClass(failureClass).without(alreadyDownEvents)
    knownClasses.append((failureClass, elements))
    return elements
  }
}
