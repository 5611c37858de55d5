internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The machines of a cluster, each with what runs on it.
struct PictureMachines {
  /// What runs on machines, in the order of a request's way.
  enum Tier: Int, CaseIterable { case balancer, server, member }

  struct Machine {
    let name: String
    var address: String?
    var places: [DomainPlace]
    /// What it fails as.
    let element: Element
    /// Indices in the cluster.
    var balancers: [Int] = []
    var server: Int?
    /// In the main etcd.
    var members: [Int] = []
    /// The names of other etcd clusters that it has members of.
    var others: [String] = []
    /// Whether it is of the control plane, also where nothing of it is known.
    var isMaster = false

    var tiers: [Tier] {
      Tier.allCases.filter { tier in
        switch tier {
        case .balancer: !balancers.isEmpty
        case .server: server != nil || isMaster
        case .member: !members.isEmpty || !others.isEmpty
        }
      }
    }
  }

  private(set) var all: [Machine] = []
  /// By API server, its machine.
  private(set) var ofServer: [Int: Int] = [:]
  /// By member of the main etcd.
  private(set) var ofMember: [Int: Int] = [:]
  /// Balancers that are no machine of the cluster's owner.
  private(set) var front: [LoadBalancer] = []

  init(_ cluster: Cluster) {
    all = cluster.nodes.enumerated().map { index, node in
      Machine(
        name: node.name, address: node.address?.value, places: node.domains,
        element: Element(.node, node.name), isMaster: cluster.isControlPlaneNode(index))
    }
    for (index, server) in cluster.apiServers.enumerated() {
      let machine = server.node ?? add(server.name, [], .apiServer)
      all[machine].server = index
      ofServer[index] = machine
    }
    for etcd in cluster.etcdClusters {
      for (index, member) in etcd.members.enumerated() {
        let machine = member.node ?? add(member.name, [], .etcdMember)
        // An external member's machine stands where its member is said to.
        if !all[machine].isMaster { all[machine].places += member.domains }
        if let name = etcd.name {
          all[machine].others.append(name)
        } else {
          all[machine].members.append(index)
          ofMember[index] = machine
        }
      }
    }
    var programs: [LoadBalancer.Program: Int] = [:]
    for (index, balancer) in cluster.balancers.enumerated() {
      guard balancer.kind.isSelfRun || !balancer.domains.isEmpty else {
        front.append(balancer)
        continue
      }
      let known = balancer.node ?? balancer.program.flatMap { programs[$0] }
      let name = balancer.program?.name ?? balancer.name
      // A machine that is lost takes its address along, which a program that ends does not.
      let machine =
        known ?? add(name, balancer.domains, balancer.kind.isSelfRun ? .machine : .loadBalancer)
      if let program = balancer.program { programs[program] = machine }
      all[machine].balancers.append(index)
    }
  }

  private mutating func add(
    _ name: String, _ places: [DomainPlace], _ failureClass: FailureClass
  ) -> Int {
    all.append(Machine(name: name, places: places, element: Element(failureClass, name)))
    return all.count - 1
  }
}

/// Who reaches whom between two tiers, and how to say it.
struct PictureWay {
  /// Machines from which a way leads.
  let sources: Set<Int>
  /// Machines to which one does.
  let reached: Set<Int>
  /// Machines that nobody reaches, and should.
  let missed: Set<Int>
  /// Machines on which one reaches the other.
  let inner: Set<Int>
  /// Whether each reaches only what is on its own machine.
  let isLocal: Bool
  /// In words, the longest first.
  let rule: [String]
  /// Machines that do not reach some that they should, together where these are the same.
  let lacks: [(sources: [Int], targets: [Int])]
  /// What a target is called.
  let named: (Int) -> String

  /// `ways`: by machine, the machines that it leads to; `wanted`: those that it should.
  init(
    _ ways: [Int: Set<Int>], wanted: Set<Int>, own: String, all: String,
    named: @escaping (Int) -> String
  ) {
    self.named = named
    sources = Set(ways.keys)
    reached = ways.values.reduce([]) { $0.union($1) }
    missed = wanted.subtracting(reached)
    inner = Set(ways.filter { $1.contains($0) }.keys)
    isLocal = !ways.isEmpty && ways.allSatisfy { $1 == [$0] }
    let isUniform = Set(ways.values).count == 1
    let short =
      isLocal || reached.isEmpty ? [:] : ways.mapValues { wanted.subtracting($0).sorted() }
    lacks = Dictionary(grouping: short.filter { !$1.isEmpty }, by: \.value)
      .map { (sources: $1.map(\.key).sorted(), targets: $0) }
      .sorted { $0.sources.lexicographicallyPrecedes($1.sources) }
    let each = ways.count > 1 ? "each " : ""
    rule =
      if reached.isEmpty {
        [""]
      } else if isLocal {
        ["\(each)to its local \(own)", "local \(own) only", "local only"]
      } else if ways.values.allSatisfy(wanted.isSubset) {
        wanted.count == 1
          ? ["to the only \(own)", "to \(own)"] : ["\(each)to \(all)", "\(each)to all"]
      } else if isUniform {
        ["none to \(Wording.listed(missed.sorted().map(named)))", "not to all"]
      } else {
        ["some routes missing", "not to all"]
      }
  }
}
