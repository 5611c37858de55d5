package import ClusterModel
internal import Syntax

/// What a topology has to keep, and what it may be made of: what `plan` searches for.
package struct PlanRequest: Sendable {
  /// Where members may stand.
  package enum EtcdLayout: String, Sendable, CaseIterable {
    /// On the control-plane nodes; in a witness zone alone.
    case stacked
    /// On machines of their own.
    case external
    /// Either, or some on control-plane nodes and some alone.
    case any
  }

  /// A machine that is there already, or whose name and address are settled.
  package struct Machine: Sendable, Hashable {
    /// What runs on it.
    package enum Role: String, Sendable, CaseIterable {
      case controlPlane = "control-plane"
      /// A member and no control plane.
      case etcd
      case loadBalancer = "load-balancer"
    }

    package var name: String
    /// An address or a host name; `nil`: not settled.
    package var address: String?
    package var role: Role
  }

  /// A zone to build in.
  package struct Zone: Sendable, Hashable {
    package var name: String
    /// The most machines, balancers apart; `nil`: no limit.
    package var capacity: Int?
    /// What one of a class costs here, in place of the request's costs.
    package var costs: [String: PlanCost] = [:]
    /// Holds voters only: no API server, no balancer.
    package var isWitness = false
    /// Names and addresses, which the machines planned here take in this order, each role its own.
    package var machines: [Machine] = []

    package init(name: String) { self.name = name }
  }

  /// How many balancers there may be.
  package struct Balancers: Sendable, Hashable {
    package var atLeast = 0
    package var atMost = 3
    /// The most in one zone; `nil`: spread as evenly as their number allows.
    package var perZone: Int?
  }

  package var name: String
  package var kubernetesVersion: String?
  /// `host:port` where clients connect; `nil`: not settled.
  package var endpoint: String?
  /// The address that the balancers share; `nil`: not settled.
  package var virtualAddress: String?
  /// What the zones are called as failure domains: `zone`, or another level of a cluster's.
  package var level = "zone"
  package var zones: [Zone] = []
  package var layout = EtcdLayout.any
  /// What API servers with a member of their own list; those without list all members.
  package var endpoints = EndpointPolicy.local
  package var balancers = Balancers()
  /// The fewest voters.
  package var fewestMembers = 1
  /// The most voters: seven is what etcd's own pages call enough, nine the most that anybody runs.
  package var mostMembers = 9
  /// The most machines, balancers apart.
  package var mostNodes = 30
  /// By zone, what stands there now.
  package var present: [String: ZoneLoad] = [:]
  /// Whether the fewest changes of that count before the lowest cost.
  package private(set) var keepsPresent = false
  /// Each entry at the same time; of its service.
  package var survive: [Requirements.Survive] = []
  /// The greatest unavailability of `api-write`, a fraction of time from 0 to 1.
  package var unavailability: Double?
  /// By class: `node` and `load-balancer`.
  package var costs: [String: PlanCost] = [:]
  package var assumptions: Assumptions?
  /// The cluster that the request was derived from.
  package internal(set) var existing: Cluster?
  /// The entries of `survive` that haplan assumed.
  package internal(set) var assumed: [Requirements.Survive] = []
  /// The minimum number of control-plane nodes.
  var fewestControlPlaneNodes = 1
  /// An even number of members that is searched too, because the cluster already has it.
  var evenMembers: Int?
  var kept = KeptBalancers()
  /// The kind of the load balancers that the plan places.
  var balancerKind = LoadBalancer.Kind.haproxy

  /// Whether the zones are real failure domains, rather than the placeholder for a cluster without any.
  var hasDomains: Bool {
    existing?.levels.isEmpty != true || zones.map(\.name) != [Self.placeholderZone]
  }

  /// The name of the only zone of a cluster that has no failure domains.
  static let placeholderZone = "one"

  /// The entries of `survive` that the user stated.
  var required: [Requirements.Survive] { survive.filter { !assumed.contains($0) } }

  /// The most zones: what the search is built for.
  package static let mostZones = 16

  package init(name: String) { self.name = name }

  /// Asks for the fewest changes of what is there, and leaves room for all of it.
  package mutating func keepPresent() {
    keepsPresent = true
    let whole = Placement(zones: Array(present.values))
    mostMembers = max(mostMembers, whole.members)
    mostNodes = max(mostNodes, whole.nodes)
    balancers.atMost = max(balancers.atMost, whole.balancers)
    let densest = present.values.map(\.balancers).max() ?? 0
    balancers.perZone =
      balancers.perZone ?? max(densest, inZone(ofBalancers: balancers.atMost).upperBound)
  }

  /// Sets upper limits, which take precedence over the size of an existing cluster.
  package mutating func limit(members: Int?, nodes: Int?) {
    mostMembers = members ?? mostMembers
    mostNodes = nodes ?? mostNodes
    if members != nil || nodes != nil { (fewestMembers, fewestControlPlaneNodes) = (1, 1) }
  }

  /// Sets the number of load balancers to place. Any that are placed replace the kept ones.
  package mutating func placeBalancers(_ count: ClosedRange<Int>) {
    (balancers.atLeast, balancers.atMost) = (count.lowerBound, count.upperBound)
    if count.lowerBound > 0 { kept = KeptBalancers() }
  }

  /// Keeps the cloud, DNS or node-hosted load balancers of a cluster, unless others were requested.
  mutating func keepBalancers(of cluster: Cluster) {
    guard balancers.atLeast == 0 else { return }
    kept = KeptBalancers(of: cluster)
    if !kept.isEmpty { balancers.atMost = 0 }
  }

  /// Sets the existing cluster, for a request that was written separately.
  package mutating func start(from cluster: Cluster) {
    present = ClusterPlanRequest.request(for: cluster).present
    existing = cluster
    keepBalancers(of: cluster)
  }

  /// Treats the zones as the failure-domain type that `survive` names, unless that looks like a typo.
  package mutating func adoptLevel() {
    let known = FailureClass.names + [level]
    let names = survive.flatMap(\.failures).map(\.className)
    guard !names.contains(level), let other = names.first(where: { !known.contains($0) }),
      Spelling.nearest(to: other, among: known) == nil
    else { return }
    level = other
  }

  /// How many of so many balancers a zone may have.
  package func inZone(ofBalancers count: Int) -> ClosedRange<Int> {
    let zones = max(1, zones.count { !$0.isWitness })
    return balancers.perZone.map { 0...$0 } ?? count / zones...(count + zones - 1) / zones
  }

  /// Why a plan cannot count failures of a class or level; `nil` where it can.
  package func objection(to className: String) -> String? {
    let classes = FailureClass.names
    guard className != level, !classes.contains(className) else { return nil }
    return "unknown component type or failure domain `\(className)`; expected one of \(level), "
      + classes.joined(separator: ", ")
  }

  /// What one of a class costs in a zone; one where nothing is said.
  package func cost(of failureClass: FailureClass, in zone: Zone) -> PlanCost {
    zone.costs[failureClass.name] ?? costs[failureClass.name] ?? .one
  }
}
