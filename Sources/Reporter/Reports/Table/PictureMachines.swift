package import ClusterModel
package import FaultTolerance
internal import Syntax

/// The machines of a cluster and the components that run on each.
package struct PictureMachines {
  /// The component types, in the order that a request passes through them.
  package enum Tier: Int, CaseIterable { case balancer, server, member }

  /// One machine, with its failure domains and components.
  package struct Machine {
    package let name: String
    package var address: String?
    package var places: [FailureDomain]
    /// The element that represents this machine in the failure model.
    package let element: Element
    /// Indices into the cluster's load balancers.
    package var balancers: [Int] = []
    package var server: Int?
    /// Indices into the members of the main etcd.
    package var members: [Int] = []
    /// The names of other etcd clusters with a member on this machine.
    package var others: [String] = []
    /// Whether this is a control-plane node, even if none of its components was found.
    var isControlPlane = false

    /// The component types that run on the machine.
    package var tiers: [Tier] {
      Tier.allCases.filter { tier in
        switch tier {
        case .balancer: !balancers.isEmpty
        case .server: server != nil || isControlPlane
        case .member: !members.isEmpty || !others.isEmpty
        }
      }
    }
  }

  package private(set) var all: [Machine] = []
  /// Maps an API server index to its machine.
  package private(set) var machineByServer: [Int: Int] = [:]
  /// Maps the index of a main etcd member to its machine.
  package private(set) var machineByMember: [Int: Int] = [:]
  /// The managed load balancers that have no failure domain, and so get no card.
  package private(set) var unplacedBalancers: [LoadBalancer] = []

  package init(_ cluster: Cluster) {
    all = cluster.nodes.enumerated().map { index, node in
      Machine(
        name: node.name, address: node.address?.value, places: node.domains,
        element: Element(.node, node.name), isControlPlane: cluster.isControlPlaneNode(index))
    }
    for (index, server) in cluster.apiServers.enumerated() {
      let machine = server.node ?? add(server.name, [], .apiServer)
      all[machine].server = index
      machineByServer[index] = machine
    }
    for etcd in cluster.etcdClusters {
      for (index, member) in etcd.members.enumerated() {
        let machine = member.node ?? add(member.name, [], .etcdMember)
        // An external member's machine inherits the member's failure domains.
        if !all[machine].isControlPlane { all[machine].places += member.domains }
        if let name = etcd.name {
          all[machine].others.append(name)
        } else {
          all[machine].members.append(index)
          machineByMember[index] = machine
        }
      }
    }
    var programs: [LoadBalancer.Program: Int] = [:]
    for (index, balancer) in cluster.balancers.enumerated() {
      guard !balancer.spansItsDomains else {
        unplacedBalancers.append(balancer)
        continue
      }
      let known = balancer.node ?? balancer.program.flatMap { programs[$0] }
      let name = balancer.machineName
      // Model a self-hosted load balancer as a machine: losing the machine releases its address,
      // but a process exit does not.
      let machine =
        known ?? add(name, balancer.domains, balancer.kind.isSelfHosted ? .machine : .loadBalancer)
      if let program = balancer.program { programs[program] = machine }
      all[machine].balancers.append(index)
    }
  }

  private mutating func add(
    _ name: String, _ places: [FailureDomain], _ failureClass: FailureClass
  ) -> Int {
    all.append(Machine(name: name, places: places, element: Element(failureClass, name)))
    return all.count - 1
  }
}

/// The connections between two tiers, and their description.
package struct TierConnections {
  /// The machines that each machine connects to.
  package let targets: [Int: Set<Int>]
  /// The machines that connections start from.
  package let sources: Set<Int>
  /// The machines that connections lead to.
  package let reached: Set<Int>
  /// The machines that should be reached but are not.
  package let missed: Set<Int>
  /// The machines that connect to themselves.
  package let inner: Set<Int>
  /// Whether every machine connects only to itself.
  package let isLocal: Bool
  /// Alternative descriptions of the connections, longest first.
  package let rule: [String]
  /// The missing connections, with sources grouped by the targets they miss.
  package let missingConnections: [(sources: [Int], targets: [Int])]
  /// Returns the display name of a target.
  package let named: (Int) -> String

  /// Creates a value from each source's actual targets (`ways`) and the expected ones (`wanted`).
  package init(
    _ ways: [Int: Set<Int>], wanted: Set<Int>, own: String, all: String,
    named: @escaping (Int) -> String
  ) {
    self.named = named
    targets = ways
    sources = Set(ways.keys)
    reached = ways.values.reduce([]) { $0.union($1) }
    missed = wanted.subtracting(reached)
    inner = Set(ways.filter { $1.contains($0) }.keys)
    isLocal = !ways.isEmpty && ways.allSatisfy { $1 == [$0] }
    let isUniform = Set(ways.values).count == 1
    let short =
      isLocal || reached.isEmpty ? [:] : ways.mapValues { wanted.subtracting($0).sorted() }
    missingConnections = Dictionary(grouping: short.filter { !$1.isEmpty }, by: \.value)
      .map { (sources: $1.map(\.key).sorted(), targets: $0) }
      .sorted { $0.sources.lexicographicallyPrecedes($1.sources) }
    rule =
      if reached.isEmpty {
        [""]
      } else if isLocal {
        ["connect only to the local \(own)", "local \(own) only", "local only"]
      } else if ways.values.allSatisfy(wanted.isSubset) {
        wanted.count == 1
          ? ["connect to the only \(own)", "use \(own)"]
          : ["connect to \(all)", "use \(all)", "use all \(all.split(separator: " ").last ?? "")"]
      } else if isUniform {
        ["no route to \(Words.listed(missed.sorted().map(named)))", "routes missing"]
      } else {
        ["some routes missing", "routes missing"]
      }
  }
}
