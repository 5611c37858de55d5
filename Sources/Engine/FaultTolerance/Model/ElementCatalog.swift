package import ClusterModel
internal import Syntax

/// The numbered base events of a cluster, and their failure classes. A base event is something that
/// can fail on its own.
struct ElementCatalog {
  /// The element of each base event. An event is an index into this array.
  private(set) var events: [Element] = []
  private let levels: [String]
  private(set) var nodes: [Int] = []
  /// The events of the etcd members, grouped by etcd cluster with the main one first.
  private(set) var members: [[Int]] = []
  private(set) var apiServers: [Int] = []
  private(set) var controllerManagers: [Int] = []
  private(set) var schedulers: [Int] = []
  /// The event of each load balancer; `nil` if it fails only with its failure domains, or never.
  private(set) var balancers: [Int?] = []
  /// The event of each load balancer's dedicated machine; `nil` if it has none.
  private(set) var hosts: [Int?] = []
  /// The event of each failure domain, by type and then by name.
  private(set) var domains: [String: [String: Int]] = [:]
  private(set) var dependencies: [Int] = []
  /// The machines that only run dependencies, by name.
  private(set) var workers: [String: Int] = [:]

  /// Assigns an event to everything in the cluster that can fail.
  init(_ cluster: Cluster) {
    levels = cluster.levels

    // These are only estimates. A stacked node has five events, for itself and its four components,
    // and the sixth leaves room for others. A load balancer has a process and a machine.
    let eventsPerNode = 6
    let eventsPerBalancer = 2
    events.reserveCapacity(
      eventsPerNode * cluster.nodes.count + eventsPerBalancer * cluster.balancers.count)

    nodes = cluster.nodes.map { addEvent(.node, named: $0.name) }
    members = cluster.etcdClusters.map { etcd in
      etcd.members.map { addEvent(.etcdMember, named: $0.name) }
    }
    apiServers = cluster.apiServers.map { addEvent(.apiServer, named: $0.name) }
    controllerManagers = cluster.controllerManagers.map {
      addEvent(.controllerManager, named: $0.name)
    }
    schedulers = cluster.schedulers.map { addEvent(.scheduler, named: $0.name) }
    addBalancers(of: cluster)

    // A worker that is also a load balancer's machine must not get a second event.
    let balancerHostEvents = cluster.dependencies.isEmpty ? [:] : balancerHosts(of: cluster)
    for host in cluster.dependencyHosts {
      workers[host.name] = balancerHostEvents[host.name] ?? addEvent(.machine, named: host.name)
    }
    dependencies = cluster.dependencies.map { addEvent(.dependency($0.kind), named: $0.name) }

    addDomains(cluster.places)
    addDomains(cluster.dependencyDomains)
  }

  /// Adds an event for each of these failure domains that has none yet.
  private mutating func addDomains(_ places: [FailureDomain]) {
    for place in places {
      for name in place.names where domains[place.level]?[name] == nil {
        domains[place.level, default: [:]][name] = events.count
        events.append(Element(.domain(place.level), name))
      }
    }
  }

  /// Returns the event of each load balancer's machine that is also a worker, by the worker's name.
  func balancerHosts(of cluster: Cluster) -> [String: Int] {
    let workerNames = Set(cluster.dependencyHosts.map(\.name))

    var eventsByWorker: [String: Int] = [:]
    for case let event? in hosts {
      // The machine is a worker if the input pairs it with one, or if both have the same name.
      let machineName = events[event].name
      let pairedWorker = cluster.stated.presence.workersOfBalancers[machineName]
      guard pairedWorker != nil || workerNames.contains(machineName) else { continue }

      let workerName = pairedWorker ?? machineName
      if eventsByWorker[workerName] == nil { eventsByWorker[workerName] = event }
    }
    return eventsByWorker
  }

  /// Adds the events of the load balancers, and of their dedicated machines.
  private mutating func addBalancers(of cluster: Cluster) {
    var processEvents: [LoadBalancer.Program: Int] = [:]
    var machineEvents: [LoadBalancer.Program: Int] = [:]

    for balancer in cluster.balancers {
      // A managed service that spans its failure domains fails by itself only if it has a rate.
      let failsByItself =
        !balancer.spansItsDomains || Self.hasFailureRate(balancer, cluster.stated.failureRates)
      balancers.append(
        failsByItself ? sharedEvent(.loadBalancer, for: balancer, reusing: &processEvents) : nil)

      // kube-vip runs on control-plane nodes, even if it is unknown which ones.
      let hasDedicatedMachine =
        balancer.kind.isSelfHosted && balancer.node == nil && balancer.kubeVIP == nil
      hosts.append(
        hasDedicatedMachine ? sharedEvent(.machine, for: balancer, reusing: &machineEvents) : nil)
    }
  }

  /// Returns the event of a load balancer's process or machine, and adds it if it is new.
  ///
  /// Load balancers that are sections of one process, such as two HAProxy frontends, fail together.
  /// They share the event that `eventsByProgram` has for that process.
  private mutating func sharedEvent(
    _ failureClass: FailureClass, for balancer: LoadBalancer,
    reusing eventsByProgram: inout [LoadBalancer.Program: Int]
  ) -> Int {
    guard let program = balancer.program else {
      return addEvent(failureClass, named: balancer.name)
    }
    if let event = eventsByProgram[program] { return event }

    let event = addEvent(failureClass, named: program.name)
    eventsByProgram[program] = event
    return event
  }

  /// Returns whether a load balancer can fail. Cloud, DNS and node-local ones are assumed not to,
  /// unless they have a failure domain or a failure rate.
  static func canFail(_ balancer: LoadBalancer, _ failureRates: FailureRates?) -> Bool {
    balancer.kind.isSelfHosted || !balancer.domains.isEmpty
      || hasFailureRate(balancer, failureRates)
  }

  /// Returns whether the input gives a failure rate that applies to a load balancer.
  private static func hasFailureRate(_ balancer: LoadBalancer, _ failureRates: FailureRates?)
    -> Bool
  {
    failureRates?.failing(of: FailureClass.loadBalancer.name, balancer.name) != nil
  }

  /// Adds a base event, and returns its number.
  private mutating func addEvent(_ failureClass: FailureClass, named name: String) -> Int {
    events.append(Element(failureClass, name))
    return events.count - 1
  }

  /// The classes that may have elements, in report order.
  var failureClasses: [FailureClass] {
    [.node, .etcdMember, .apiServer, .controllerManager, .scheduler, .loadBalancer, .machine]
      + levels.map(FailureClass.domain) + Dependency.Kind.allCases.map(FailureClass.dependency)
  }

  /// Returns the elements of a class, which may be none.
  func elementClass(_ failureClass: FailureClass) -> ElementClass {
    let classEvents: [Int] =
      switch failureClass {
      case .node: nodes
      case .etcdMember: members.flatMap(\.self)
      case .apiServer: apiServers
      case .controllerManager: controllerManagers
      case .scheduler: schedulers
      // Sections of one process share an event.
      case .loadBalancer: balancers.compactMap(\.self).uniqued
      // A worker may also be the machine of a load balancer.
      case .machine: nodes + (hosts.compactMap(\.self) + workers.values).uniqued
      case .domain(let level): levels.contains(level) ? Array((domains[level] ?? [:]).values) : []
      case .dependency: dependencies.filter { events[$0].failureClass == failureClass }
      }
    return ElementClass(failureClass, classEvents.map { (name: events[$0].name, event: $0) })
  }
}

extension Cluster {
  /// Returns a component's own failure domains plus those of its node.
  package func places(_ own: [FailureDomain], on node: Int?) -> [FailureDomain] {
    let inherited = node.map { nodes[$0].domains } ?? []
    return own.isEmpty ? inherited : own + inherited
  }

  /// The failure domains of all nodes, etcd members and load balancers.
  package var places: [FailureDomain] {
    nodes.flatMap(\.domains) + etcdClusters.flatMap(\.members).flatMap(\.domains)
      + balancers.flatMap(\.domains)
  }
}
