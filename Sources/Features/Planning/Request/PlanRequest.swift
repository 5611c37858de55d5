package import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The input to `plan`: the requirements for a topology, and the resources available to build it.
package struct PlanRequest: Sendable {
  /// The allowed etcd topologies.
  package enum EtcdLayout: String, Sendable, CaseIterable {
    /// Members run on control-plane nodes, except in a witness zone.
    case stacked
    /// Members run on dedicated machines.
    case external
    /// Stacked, external or a mix of both.
    case any
  }

  /// An existing machine, or the name and address for a new one.
  package struct Machine: Sendable, Hashable {
    /// The purpose of a machine.
    package enum Role: String, Sendable, CaseIterable {
      case controlPlane = "control-plane"
      /// A dedicated etcd machine.
      case etcd
      case loadBalancer = "load-balancer"
    }

    package var name: String
    /// The IP address or hostname, if specified.
    package var address: String?
    /// The stated role; `nil` if the machine can take any.
    package var role: Role?
    /// In a server list, all of its failure domains.
    var domains: [FailureDomain] = []
    /// The roles that its name suggests, which only break ties.
    var suggestedRoles: [Role]?
  }

  /// A zone to build in.
  package struct Zone: Sendable, Hashable {
    package var name: String
    /// The maximum number of machines, excluding load balancers, or `nil` for no limit.
    package var capacity: Int?
    /// Unit costs by component type, which override the request's costs in this zone.
    package var costs: [String: PlanCost] = [:]
    /// Whether the zone runs only etcd members, without API servers or load balancers.
    package var isWitness = false
    /// The machines to use before any new one, in order of preference.
    package var machines: [Machine] = []

    package init(name: String) { self.name = name }
  }

  /// The allowed number of load balancers.
  package struct Balancers: Sendable, Hashable {
    package var atLeast = 0
    package var atMost = 3
    /// The maximum per zone, or `nil` to spread them as evenly as possible.
    package var perZone: Int?
  }

  package var name: String
  package var kubernetesVersion: String?
  /// The `host:port` that clients connect to, if specified.
  package var endpoint: String?
  /// The VIP that the load balancers share, if specified.
  package var virtualAddress: String?
  /// The failure-domain type of `zones`, such as `zone` or `rack`.
  package var level = "zone"
  package var zones: [Zone] = []
  package var layout = EtcdLayout.any
  /// The etcd endpoints of API servers that have a local member. The others list all members.
  package var endpoints = EndpointPolicy.local
  package var balancers = Balancers()
  /// The minimum number of etcd members.
  package var minMembers = 1
  /// The maximum number of etcd members. etcd recommends at most seven, and nine is the most in
  /// practice.
  package var maxMembers = 9
  /// The maximum number of machines, excluding load balancers.
  package var maxNodes = 30
  /// The existing machine counts, keyed by zone.
  package var present: [String: ZoneLoad] = [:]
  /// Whether minimizing changes to `present` takes precedence over minimizing cost.
  package private(set) var minimizesChanges = false
  /// The failures to survive. Those within one entry happen simultaneously.
  package var survive: [Requirements.Survive] = []
  /// The maximum unavailability of `api-write`, as a fraction of time from 0 to 1.
  package var unavailability: Double?
  /// The maximum time until a standby controller manager or scheduler takes over, in nanoseconds.
  package var takeoverLimit: Int64?
  /// Unit costs, keyed by `node` or `load-balancer`.
  package var costs: [String: PlanCost] = [:]
  package var failureRates: FailureRates?
  /// The cluster that the request was derived from.
  package internal(set) var existing: Cluster?
  /// Whether the plan changes a cluster that is running.
  package var changesRunningCluster = false
  /// The entries of `survive` that haplan assumed.
  package internal(set) var assumed: [Requirements.Survive] = []
  /// The minimum number of control-plane nodes.
  var minControlPlaneNodes = 1
  /// An even number of members that is searched too, because the cluster already has it.
  var existingEvenMemberCount: Int?
  var kept = KeptBalancers()
  var settings = KeptSettings()
  /// The endpoint of the existing cluster, if the plan has to replace it with a shared address.
  var replacedEndpoint: String?
  /// The kind of the load balancers that the plan places, if the input names one.
  var balancerKind: LoadBalancer.Kind?
  /// The tools that files are generated for.
  var tools: [ArtifactTool] = []
  /// Set for a server list. Without `--from`, `existing` then has every server as a node.
  package internal(set) var servers: ServerPlanRequest.Servers?
  /// Whether the request comes from a cluster's config, and not from a server list or a plan request.
  package var isOfClusterConfig: Bool { existing != nil && servers == nil }
  /// Whether the VIP is announced by BGP.
  var usesBGP = false
  /// The maximum number of machines besides the listed ones, or `nil` for no limit.
  var maxNewMachines: Int?
  /// Whether load balancer machines were given the failure rate of the nodes.
  var assumesBalancerFailureRate = false
  /// The timings that were changed to meet `takeoverLimit`.
  var retiming = PlanTimings()

  /// The tool among `tools` that installs the control plane, if any.
  var installer: ArtifactTool? { tools.first { $0.kind == .controlPlane } }

  /// Whether the search favors the listed machines. For an existing cluster, `minimizesChanges` does that.
  var prefersListedMachines: Bool {
    servers != nil || existing == nil && zones.contains { !$0.machines.isEmpty }
  }

  /// Whether the zones are real failure domains, rather than the placeholder for a cluster without any.
  var hasDomains: Bool {
    servers == nil && existing?.levels.isEmpty != true
      || zones.map(\.name) != [Self.placeholderZone]
  }

  /// The external services and webhooks that the existing cluster needs.
  var keptDependencies: [Dependency] {
    existing?.dependencies.filter { $0.kind == .external || $0.kind == .webhook } ?? []
  }

  /// Whether counting machines would miss part of the downtime of an existing cluster.
  var needsExactDowntime: Bool {
    guard let failureRates else { return false }
    guard let existing else { return !kept.isEmpty }
    return !keptDependencies.isEmpty || !kept.isEmpty
      || (servers?.levels ?? existing.levels).count > 1
      || failureRates.elements.keys.contains { $0 != level }
  }

  /// The name of the only zone of a cluster that has no failure domains.
  static let placeholderZone = "one"

  /// The zone of the machines that have none in a design that is emitted as written.
  static let unknownZone = ""

  /// The entries of `survive` that the user stated.
  var required: [Requirements.Survive] { survive.filter { !assumed.contains($0) } }

  /// The maximum number of zones that the search supports.
  package static let maxZones = 16

  package init(name: String) { self.name = name }

  /// Makes the search minimize changes, and raises the limits to fit the existing machines.
  package mutating func minimizeChanges() {
    minimizesChanges = true
    let whole = Placement(zones: Array(present.values))
    maxMembers = max(maxMembers, whole.members)
    maxNodes = max(maxNodes, whole.nodes)
    balancers.atMost = max(balancers.atMost, whole.balancers)
    let densest = present.values.map(\.balancers).max() ?? 0
    balancers.perZone =
      balancers.perZone ?? max(densest, inZone(ofBalancers: balancers.atMost).upperBound)
  }

  /// Sets upper limits, which take precedence over the size of an existing cluster.
  package mutating func limit(members: Int?, nodes: Int?) {
    maxMembers = members ?? maxMembers
    maxNodes = nodes ?? maxNodes
    if members != nil || nodes != nil { (minMembers, minControlPlaneNodes) = (1, 1) }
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
  package mutating func start(from other: PlanRequest) {
    guard let cluster = other.existing else { return }
    present = other.present
    existing = cluster
    settings = other.settings
    usesBGP = other.usesBGP
    takeoverLimit = takeoverLimit ?? other.takeoverLimit
    kubernetesVersion = kubernetesVersion ?? other.kubernetesVersion
    // The existing machines keep their names, so that the plan and its steps agree.
    let listed = zones.flatMap(\.machines).map(\.name)
    for index in zones.indices {
      let own = other.zones.first { $0.name == zones[index].name }?.machines ?? []
      zones[index].machines.insert(contentsOf: own.filter { !listed.contains($0.name) }, at: 0)
    }
    keepBalancers(of: cluster)
  }

  /// Copies a cluster's requirements, flags, version and addresses.
  mutating func copyRequirements(of cluster: Cluster, goals: ClusterPlanRequest.Goals) {
    let stated = cluster.stated.requirements
    existing = cluster
    settings = KeptSettings(cluster)
    survive =
      goals.survive.isEmpty
      ? stated?.allFailuresToSurvive ?? [] : goals.survive.named(like: cluster.levels)
    unavailability = stated?.unavailability?.value
    takeoverLimit = stated?.controllerTakeover?.value
    failureRates = cluster.stated.failureRates
    kubernetesVersion = cluster.kubernetesVersion?.value
    endpoint = cluster.endpoint?.value
    usesBGP = cluster.balancers.contains(where: \.usesBGP)
    virtualAddress = cluster.balancers.compactMap(\.vip?.value).first
  }

  /// Treats the zones as the failure-domain type that `survive` names, unless that looks like a typo.
  package mutating func inferDomainType() {
    let known = FailureClass.names + [level]
    let names = survive.flatMap(\.failures).map(\.className)
    guard !names.contains(level), let other = names.first(where: { !known.contains($0) }),
      Spelling.nearest(to: other, among: known) == nil
    else { return }
    level = other
  }

  /// Returns how many of `count` load balancers one zone may have.
  package func inZone(ofBalancers count: Int) -> ClosedRange<Int> {
    // The listed machines may not allow an even spread, so it only breaks ties.
    if balancers.perZone == nil, prefersListedMachines { return 0...count }
    let zones = max(1, zones.count { !$0.isWitness })
    return balancers.perZone.map { 0...$0 } ?? count / zones...(count + zones - 1) / zones
  }

  /// Returns an error message if a plan cannot model failures of the given type, or else `nil`.
  package func objection(to className: String) -> String? {
    let classes = FailureClass.names + crossingLevels
    guard className != level, !classes.contains(className) else { return nil }
    return "unknown component type or failure domain `\(className)`; expected one of \(level), "
      + classes.joined(separator: ", ")
  }

  /// Returns the unit cost of a component type in a zone, which defaults to 1.
  package func cost(of failureClass: FailureClass, in zone: Zone) -> PlanCost {
    zone.costs[failureClass.name] ?? costs[failureClass.name] ?? .one
  }
}
