internal import ClusterModel
internal import Reliability
internal import Syntax

/// A cluster as failure formulas over base events, from places over machines and processes to
/// services: what has to fail for each service to stop.
final class SystemModel {
  /// What is known of when a service stops.
  enum Failing {
    /// It stops when this formula is true.
    case when(Formula)
    /// Not enough is known; the text says what is missing.
    case unknown(String)
  }

  let cluster: Cluster
  let inventory: Inventory
  let frontDoor: FrontDoor
  /// The way of kubelets.
  let kubeletDoor: FrontDoor
  /// By balancer, the API servers that it sends to while they are well.
  let backends: [[Int]]
  /// The other etcd clusters that an API server needs to serve.
  let neededOverrides: [Int]
  var formulas = FailureModel()
  var failing: [Service: Failing] = [:]
  /// Why failures of machines cannot be counted, where that is so, by service.
  var machineGaps: [Service: String] = [:]
  /// When failures take away every balancer that is known, of which there may be others.
  var knownDoorClosed = Formula.never
  /// True when the VIP is lost because no remaining kube-vip can reach its lease.
  var leaseUnreachable = Formula.never
  private(set) var nodesDown: [Formula] = []
  /// The condition under which each worker that runs a dependency is down, by name.
  private(set) var workersDown: [String: Formula] = [:]
  /// The condition under which each dependency is down.
  private(set) var dependenciesDown: [Formula] = []
  /// By etcd cluster, the main one first, then member.
  private(set) var membersDown: [[Formula]] = []
  private(set) var balancersDown: [Formula] = []
  /// What takes a balancer's machine away, and its virtual address with it.
  private(set) var balancerHostsDown: [Formula] = []
  /// What stops an API server, lost quorum apart, which stops all of them.
  private(set) var serversDown: [Formula] = []
  /// What has no name at a level, though it stands somewhere, by level.
  private(set) var unplaced: [String: [(element: Element, span: Span)]] = [:]
  /// What is not there, whatever else happens.
  let gone: Set<Element>
  /// Any domain of a suspect level.
  private var suspectDown: [String: Formula] = [:]
  /// Base events in an order that keeps what stands together, together: small diagrams.
  private(set) lazy var order = inventory.order(of: cluster)
  /// The classes that have elements which can still fail, in the order of reports.
  private(set) lazy var classes = inventory.classes.compactMap { [lost = lostEvents] in
    $0.without(lost)
  }

  /// The base events, each under the class that it has in reports.
  var events: [Element] { inventory.events }

  /// Everything that has no name at one of `suspectLevels` falls with each of its domains: the
  /// worst that the missing names could mean. What is `gone` is down already, and can fail no more.
  init(_ cluster: Cluster, suspectLevels: Set<String> = [], gone: Set<Element> = []) {
    self.cluster = cluster
    self.gone = gone
    inventory = Inventory(cluster)
    frontDoor = FrontDoor(of: cluster)
    kubeletDoor = FrontDoor.ofKubelets(in: cluster) ?? frontDoor
    backends = cluster.balancers.map(cluster.apiServers(behind:))
    neededOverrides = cluster.needsOverrides ? Array(cluster.overrides.indices) : []
    for level in suspectLevels {
      let events = inventory.domains[level].map { $0.values.sorted() } ?? []
      suspectDown[level] = formulas.any(of: events.map { formulas.event($0) })
    }
    buildMachines()
    buildServers()
    buildServices()
  }

  // MARK: Building

  /// That something has failed by itself.
  func failed(_ event: Int) -> Formula {
    gone.contains(events[event]) ? .always : formulas.event(event)
  }

  /// Falls when one level of the places has fallen whole: names of one level are redundant feeds.
  func down(_ places: [DomainPlace]) -> Formula {
    formulas.any(
      of: places.filter { inventory.domains[$0.level] != nil }.map { place in
        let events = place.names.compactMap { inventory.domains[place.level]?[$0] }
        return formulas.all(of: events.map { formulas.event($0) })
      })
  }

  /// The levels at which something that stands there has no name, noted under its name. What is on a
  /// control-plane node is placed with that.
  private func suspects(
    _ event: Int, _ span: Span, own: [DomainPlace], node: Int? = nil
  ) -> Formula {
    let host = node.map { cluster.nodes[$0] }
    if host?.isControlPlane == true { return .never }
    let places = own + (host?.domains ?? [])
    let missing = cluster.levels.filter { level in !places.contains { $0.level == level } }
    for level in missing { unplaced[level, default: []].append((events[event], span)) }
    return formulas.any(of: missing.compactMap { suspectDown[$0] })
  }

  /// What falls with the node, or never where the machine is not known.
  func down(node: Int?) -> Formula { node.map { nodesDown[$0] } ?? .never }

  private func buildMachines() {
    nodesDown = zip(cluster.nodes, inventory.nodes).map { node, event in
      // The machine of an external member counts with its member, which may have names of its own.
      let suspect = node.isControlPlane ? suspects(event, node.span, own: node.domains) : .never
      return formulas.any(of: [failed(event), down(node.domains), suspect])
    }
    for host in cluster.dependencyHosts {
      guard let event = inventory.workers[host.name] else { continue }
      let suspect = suspects(event, cluster.dependencies[host.dependency].span, own: host.domains)
      workersDown[host.name] = formulas.any(of: [failed(event), down(host.domains), suspect])
    }
    dependenciesDown = cluster.dependencies.indices.map { down(dependency: $0) }
    membersDown = zip(cluster.etcdClusters, inventory.members).map { etcd, events in
      zip(etcd.members, events).map(downMember)
    }
    balancerHostsDown = cluster.balancers.indices.map { downHost(ofBalancer: $0) }
    balancersDown = cluster.balancers.indices.map { index in
      let event = inventory.balancers[index].map { failed($0) } ?? .never
      let isRefused = cluster.balancers[index].kubeVIP?.isRefused == true
      return isRefused ? .always : formulas.any(of: [event, balancerHostsDown[index]])
    }
  }

  private func downMember(_ member: Member, _ event: Int) -> Formula {
    // It counts, and is not there.
    guard member.isThere, cluster.starts(member) else { return .always }
    let suspect = suspects(event, member.span, own: member.domains, node: member.node)
    return formulas.any(of: [
      failed(event), down(node: member.node), down(member.domains), suspect,
      lacksDependency(.etcd, name: member.name, node: member.node),
    ])
  }

  private func downHost(ofBalancer index: Int) -> Formula {
    let balancer = cluster.balancers[index]
    guard let event = inventory.balancers[index] else { return .never }
    let suspect =
      balancer.kind.isSelfRun
      ? suspects(event, balancer.span, own: balancer.domains, node: balancer.node) : .never
    let host = inventory.hosts[index].map { failed($0) } ?? .never
    return formulas.any(of: [host, down(node: balancer.node), down(balancer.domains), suspect])
  }

  private func buildServers() {
    let members = cluster.etcd.members
    serversDown = zip(cluster.apiServers, inventory.apiServers).map { server, event in
      guard cluster.starts(server.invocation) else { return .always }
      let voters = server.servers.members.filter {
        members.indices.contains($0) && !members[$0].isLearner
      }
      return formulas.any(of: [
        failed(event), down(node: server.node),
        lacksDependency(.apiServer, name: server.name, node: server.node),
        cluster.otherStore == nil ? formulas.all(of: voters.map { membersDown[0][$0] }) : .never,
      ])
    }
  }

  /// Stopped when no elector is up that reaches an API server by its own path.
  func stopped(_ electors: [Elector], _ events: [Int], door: Formula) -> Formula {
    formulas.all(
      of: zip(electors, events).map { elector, event in
        let path =
          elector.foreignServer == nil && elector.path == .endpoint
          ? door : cluster.server(of: elector).map { serversDown[$0] } ?? .always
        guard cluster.starts(elector.invocation) else { return .always }
        let component: Component =
          self.events[event].failureClass == .scheduler ? .scheduler : .controllerManager
        let lacking = lacksDependency(component, name: elector.name, node: elector.node)
        return formulas.any(of: [failed(event), down(node: elector.node), path, lacking])
      })
  }

  /// The events of what is down already with something that is gone, which can fail no more.
  private var lostEvents: Set<Int> {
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

  // MARK: Asking

  /// These base events in the order of diagrams.
  func inOrder(_ wanted: some Sequence<Int>) -> [Int] {
    var isWanted = Array(repeating: false, count: events.count)
    for event in wanted { isWanted[event] = true }
    return order.filter { isWanted[$0] }
  }

  /// These base events without proxies whose machines are gone too: an address leaves with its machine,
  /// whatever became of the proxy before.
  func settled(_ failed: Set<Int>) -> Set<Int> {
    guard failed.count > 1 else { return failed }
    let proxies = inventory.balancers.indices.filter { index in
      inventory.balancers[index].map(failed.contains) ?? false
    }
    guard !proxies.isEmpty else { return failed }
    let states = formulas.states(failed: failed)
    let gone = proxies.filter { states.holds(balancerHostsDown[$0]) }
    return failed.subtracting(gone.compactMap { inventory.balancers[$0] })
  }

  func elementClass(_ failureClass: FailureClass) -> ElementClass? {
    classes.first { $0.failureClass == failureClass }
  }

  /// Whether a service works, with these formulas holding.
  func status(of service: Service, in states: FormulaStates) -> ServiceStatus {
    switch failing[service] {
    case .when(let formula): states.holds(formula) ? .down : .works
    case .unknown(let reason): downByPart(of: service, in: states) ?? .unknown(reason)
    case nil: .unknown("the failure conditions of this service are unknown")
    }
  }

  /// Without quorum nothing is written, and the control plane is down with any of its services.
  private func downByPart(of service: Service, in states: FormulaStates) -> ServiceStatus? {
    let parts = service == .controlPlane ? Service.allCases : [.etcdQuorum]
    for part in parts {
      if case .when(let formula)? = failing[part], states.holds(formula) { return .down }
    }
    return nil
  }
}
