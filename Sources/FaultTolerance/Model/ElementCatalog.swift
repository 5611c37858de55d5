package import ClusterModel
internal import Syntax

/// The numbered base events of a cluster, and their failure classes. A base event is something that
/// can fail on its own.
struct ElementCatalog {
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
  private(set) var domains: [String: [String: Int]] = [:]
  private(set) var dependencies: [Int] = []
  /// The machines that only run dependencies, by name.
  private(set) var workers: [String: Int] = [:]

  init(_ cluster: Cluster) {
    levels = cluster.levels
    events.reserveCapacity(6 * cluster.nodes.count + 2 * cluster.balancers.count)
    nodes = cluster.nodes.map { add(.node, $0.name) }
    members = cluster.etcdClusters.map { etcd in
      etcd.members.map { add(.etcdMember, $0.name) }
    }
    apiServers = cluster.apiServers.map { add(.apiServer, $0.name) }
    controllerManagers = cluster.controllerManagers.map { add(.controllerManager, $0.name) }
    schedulers = cluster.schedulers.map { add(.scheduler, $0.name) }
    addBalancers(cluster)
    let shared = cluster.dependencies.isEmpty ? [:] : balancerHosts(of: cluster)
    for host in cluster.dependencyHosts {
      workers[host.name] = shared[host.name] ?? add(.machine, host.name)
    }
    dependencies = cluster.dependencies.map { add(.dependency($0.kind), $0.name) }
    add(cluster.places)
    add(cluster.dependencyDomains)
  }

  private mutating func add(_ places: [FailureDomain]) {
    for place in places {
      for name in place.names where domains[place.level]?[name] == nil {
        domains[place.level, default: [:]][name] = events.count
        events.append(Element(.domain(place.level), name))
      }
    }
  }

  /// Returns the event of each load balancer's machine that is also a worker, by the worker's name.
  func balancerHosts(of cluster: Cluster) -> [String: Int] {
    let named = Set(cluster.dependencyHosts.map(\.name))
    let pairs = hosts.compactMap(\.self).compactMap { event in
      let name = events[event].name
      let worker = cluster.stated.presence.workersOfBalancers[name]
      return (worker ?? (named.contains(name) ? name : nil)).map { ($0, event) }
    }
    return Dictionary(pairs) { first, _ in first }
  }

  /// Adds the load balancers. Sections of one process share a machine and fail together.
  private mutating func addBalancers(_ cluster: Cluster) {
    var programs: [LoadBalancer.Program: Int] = [:]
    var machines: [LoadBalancer.Program: Int] = [:]
    for balancer in cluster.balancers {
      let fails =
        !balancer.spansItsDomains || Self.hasFailureRate(balancer, cluster.stated.failureRates)
      balancers.append(fails ? add(.loadBalancer, balancer, &programs) : nil)
      // kube-vip runs on control-plane nodes, even if it is unknown which ones.
      let ownsHost =
        balancer.kind.isSelfHosted && balancer.node == nil && balancer.kubeVIP == nil
      hosts.append(ownsHost ? add(.machine, balancer, &machines) : nil)
    }
  }

  private mutating func add(
    _ failureClass: FailureClass, _ balancer: LoadBalancer,
    _ known: inout [LoadBalancer.Program: Int]
  ) -> Int {
    guard let program = balancer.program else { return add(failureClass, balancer.name) }
    if let event = known[program] { return event }
    let event = add(failureClass, program.name)
    known[program] = event
    return event
  }

  /// Returns whether a load balancer can fail. Cloud, DNS and node-local ones are assumed not to,
  /// unless they have a failure domain or a failure rate.
  static func canFail(_ balancer: LoadBalancer, _ failureRates: FailureRates?) -> Bool {
    balancer.kind.isSelfHosted || !balancer.domains.isEmpty
      || hasFailureRate(balancer, failureRates)
  }

  private static func hasFailureRate(_ balancer: LoadBalancer, _ failureRates: FailureRates?)
    -> Bool
  {
    failureRates?.failing(of: FailureClass.loadBalancer.name, balancer.name) != nil
  }

  private mutating func add(_ failureClass: FailureClass, _ name: String) -> Int {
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
    let numbers: [Int] =
      switch failureClass {
      case .node: nodes
      case .etcdMember: members.flatMap(\.self)
      case .apiServer: apiServers
      case .controllerManager: controllerManagers
      case .scheduler: schedulers
      // Sections of one process share an event.
      case .loadBalancer: balancers.compactMap(\.self).uniqued
      case .machine: nodes + (hosts.compactMap(\.self) + workers.values).uniqued
      case .domain(let level): levels.contains(level) ? Array((domains[level] ?? [:]).values) : []
      case .dependency: dependencies.filter { events[$0].failureClass == failureClass }
      }
    return ElementClass(failureClass, numbers.map { (events[$0].name, $0) })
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
