package import ClusterModel
internal import Syntax

/// The base events of a cluster: what can fail by itself, numbered, and in which classes it counts.
struct Inventory {
  private(set) var events: [Element] = []
  private(set) var classes: [ElementClass] = []
  private(set) var nodes: [Int] = []
  /// By etcd cluster, the main one first, then member.
  private(set) var members: [[Int]] = []
  private(set) var apiServers: [Int] = []
  private(set) var controllerManagers: [Int] = []
  private(set) var schedulers: [Int] = []
  /// `nil`: a balancer that never fails.
  private(set) var balancers: [Int?] = []
  /// The balancer's own machine; `nil` where it has none.
  private(set) var hosts: [Int?] = []
  private(set) var domains: [String: [String: Int]] = [:]
  private(set) var dependencies: [Int] = []
  /// The machines that only run dependencies, by name.
  private(set) var workers: [String: Int] = [:]

  init(_ cluster: Cluster) {
    nodes = cluster.nodes.map { add(.node, $0.name) }
    members = cluster.etcdClusters.map { etcd in
      etcd.members.map { add(.etcdMember, $0.name) }
    }
    apiServers = cluster.apiServers.map { add(.apiServer, $0.name) }
    controllerManagers = cluster.controllerManagers.map { add(.controllerManager, $0.name) }
    schedulers = cluster.schedulers.map { add(.scheduler, $0.name) }
    addBalancers(cluster)
    for host in cluster.dependencyHosts { workers[host.name] = add(.machine, host.name) }
    dependencies = cluster.dependencies.map { add(.dependency($0.kind), $0.name) }
    for place in cluster.places + cluster.dependencyPlaces {
      for name in place.names where domains[place.level]?[name] == nil {
        domains[place.level, default: [:]][name] = events.count
        events.append(Element(.domain(place.level), name))
      }
    }
    classes = makeClasses(cluster)
  }

  /// Sections of one program fail together, and stand on one machine.
  private mutating func addBalancers(_ cluster: Cluster) {
    var programs: [LoadBalancer.Program: Int] = [:]
    var machines: [LoadBalancer.Program: Int] = [:]
    for balancer in cluster.balancers {
      let fails = Self.canFail(balancer, cluster.stated.assumptions)
      balancers.append(fails ? add(.loadBalancer, balancer, &programs) : nil)
      // kube-vip is a pod on masters, whichever they are.
      let ownsHost =
        balancer.kind.isSelfRun && balancer.node == nil && balancer.kubeVIP == nil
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

  /// Clouds, DNS and workers' own balancers are taken to be always there, unless something is said
  /// about their failing.
  static func canFail(_ balancer: LoadBalancer, _ assumptions: Assumptions?) -> Bool {
    balancer.kind.isSelfRun || !balancer.domains.isEmpty
      || assumptions?.failing(of: FailureClass.loadBalancer.name, balancer.name) != nil
  }

  private mutating func add(_ failureClass: FailureClass, _ name: String) -> Int {
    events.append(Element(failureClass, name))
    return events.count - 1
  }

  private func makeClasses(_ cluster: Cluster) -> [ElementClass] {
    let numbers: [(FailureClass, [Int])] = [
      (.node, nodes), (.etcdMember, members.flatMap(\.self)), (.apiServer, apiServers),
      (.controllerManager, controllerManagers), (.scheduler, schedulers),
      // Sections of one program have one event.
      (.loadBalancer, balancers.compactMap(\.self).uniqued),
      (.machine, nodes + hosts.compactMap(\.self).uniqued + workers.values),
    ]
    var classes = numbers.map { failureClass, numbers in
      ElementClass(failureClass, numbers.map { (events[$0].name, $0) })
    }
    for level in cluster.levels {
      classes.append(
        ElementClass(.domain(level), (domains[level] ?? [:]).map { ($0.key, $0.value) }))
    }
    for kind in Dependency.Kind.allCases where !dependencies.isEmpty {
      let own = dependencies.filter { events[$0].failureClass == .dependency(kind) }
      classes.append(ElementClass(.dependency(kind), own.map { (events[$0].name, $0) }))
    }
    return classes.filter { !$0.elements.isEmpty }
  }
}

extension Cluster {
  /// The places of something that has some of its own and stands on a node.
  package func places(_ own: [DomainPlace], on node: Int?) -> [DomainPlace] {
    own + (node.map { nodes[$0].domains } ?? [])
  }

  /// Every place in which something is said to stand.
  package var places: [DomainPlace] {
    nodes.flatMap(\.domains) + etcdClusters.flatMap(\.members).flatMap(\.domains)
      + balancers.flatMap(\.domains)
  }
}
