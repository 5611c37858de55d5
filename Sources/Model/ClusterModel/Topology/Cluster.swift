public import Syntax

/// The merged and resolved model of one cluster.
///
/// This is the only input of the rules and the fault tolerance analysis. It is an immutable class
/// so that sharing it is cheap.
public final class Cluster: Sendable {
  public let name: String
  /// The facts that the input states directly.
  public let stated: StatedFacts
  /// The location for findings about the cluster as a whole.
  public let anchor: Span
  /// The files that describe the cluster, in order.
  public let files: [FileID]
  /// The formats of the files, in file order.
  public let formats: [FormatName]
  /// The Kubernetes version as written.
  public let kubernetesVersion: Located<String>?
  /// The effective Kubernetes version; `nil` if it is unknown. This is `kubernetesVersion`, unless
  /// all control-plane nodes run a newer one. It falls back to image tags, and then to the kubelets
  /// of the control-plane nodes.
  public let version: KubernetesVersion?

  /// The address that kubelets and clients connect to.
  public let endpoint: Located<String>?
  /// The index of the control-plane node whose own address or name is `endpoint`.
  public let endpointNode: Int?

  /// The control-plane nodes, followed by the machines of external etcd members.
  public let nodes: [Node]
  /// The evidence for the number of control-plane nodes.
  public let controlPlaneBasis: Basis
  /// The best source for the number of control-plane nodes; `nil` if the number is unknown.
  public let controlPlaneStatedAt: Span?
  /// Builds `supposed`. It is not stored, because it would double the memory that a cluster needs.
  private let makeSupposed: (@Sendable () -> Cluster)?
  /// Builds `otherPairings`.
  private let makePairings: (@Sendable () -> AnySequence<Cluster>)?
  /// The main etcd cluster.
  public let etcd: EtcdCluster
  /// The etcd clusters of `--etcd-servers-overrides`.
  public let overrides: [EtcdCluster]
  /// Every etcd cluster, the main one first.
  public let etcdClusters: [EtcdCluster]
  /// The individually known API servers, in node order.
  public let apiServers: [APIServer]
  /// The API server config that applies to every machine, if no API server is known individually.
  /// It has no node.
  public let commonAPIServer: APIServer?
  /// The individually known controller managers.
  public let controllerManagers: [ControllerInstance]
  /// The individually known schedulers.
  public let schedulers: [ControllerInstance]
  public let balancers: [LoadBalancer]

  /// The flags of every component, as the files state them.
  public let flagSets: [FlagSet]
  /// The command lines of all components, including those that apply to every machine.
  public let invocations: [Invocation]
  /// The command lines that most rules ask for.
  private let componentInvocations: (etcd: [Invocation], apiServer: [Invocation])
  /// The groups that provision the machines, with their failure domains resolved.
  public let machineGroups: [MachineGroup]
  /// The levels of failure domains that the input names: the declared ones, then the others by name.
  public let levels: [String]
  /// The facts that the input does not provide.
  public let missingFacts: [MissingFact]
  /// The facts on which the files disagree.
  public let conflicts: [Conflict]
  /// The command lines whose components exit at startup.
  public let refused: [Invocation]

  public init(
    name: String, stated: StatedFacts, anchor: Span, files: [FileID], formats: [FormatName],
    kubernetesVersion: Located<String>?, endpoint: Located<String>?, endpointNode: Int?,
    nodes: [Node], controlPlaneBasis: Basis, controlPlaneStatedAt: Span?, etcd: EtcdCluster,
    overrides: [EtcdCluster], apiServers: [APIServer], controllerManagers: [ControllerInstance],
    schedulers: [ControllerInstance], balancers: [LoadBalancer], commonAPIServer: APIServer?,
    flagSets: [FlagSet], invocations: [Invocation], machineGroups: [MachineGroup],
    levels: [String], missingFacts: [MissingFact], conflicts: [Conflict],
    supposed: (@Sendable () -> Cluster)?, otherPairings: (@Sendable () -> AnySequence<Cluster>)?,
    refused: [Invocation] = []
  ) {
    self.name = name
    self.stated = stated
    self.anchor = anchor
    self.files = files
    self.formats = formats
    self.kubernetesVersion = kubernetesVersion
    let running = Self.version(
      ofAll: stated.versions.filter {
        [.apiServer, .kubelet].contains($0.program) && !stated.workerNames.contains($0.machine)
      }.map(\.version))
    let described = kubernetesVersion.flatMap { KubernetesVersion.parse($0.value) }
    // A kubelet is never newer than its API server, so a newer one means that the config is
    // outdated.
    let isUpgraded =
      described.flatMap { own in running.map { (own.major, own.minor) < ($0.major, $0.minor) } }
      ?? false
    version =
      (isUpgraded ? running : described)
      ?? Self.version(ofAll: flagSets.filter { $0.component != .etcd }.compactMap(\.version))
      ?? running
    self.endpoint = endpoint
    self.endpointNode = endpointNode
    self.controlPlaneBasis = controlPlaneBasis
    self.controlPlaneStatedAt = controlPlaneStatedAt
    makeSupposed = supposed
    makePairings = otherPairings
    self.nodes = nodes
    self.etcd = etcd
    self.apiServers = apiServers
    self.controllerManagers = controllerManagers
    self.schedulers = schedulers
    self.balancers = balancers
    self.overrides = overrides
    etcdClusters = [etcd] + overrides
    self.commonAPIServer = commonAPIServer
    self.flagSets = flagSets
    self.invocations = invocations
    componentInvocations = (
      invocations.filter { $0.component == .etcd },
      invocations.filter { $0.component == .apiServer }
    )
    self.machineGroups = machineGroups
    self.levels = levels
    self.missingFacts = missingFacts
    self.conflicts = conflicts
    self.refused = refused
  }

  /// Returns the minor release that all versions share, or `nil` if they differ.
  private static func version(ofAll programs: [Located<String>]) -> KubernetesVersion? {
    let versions = programs.compactMap { KubernetesVersion.parse($0.value) }
    guard let first = versions.first else { return nil }
    return versions.allSatisfy { ($0.major, $0.minor) == (first.major, first.minor) } ? first : nil
  }

  /// Whether the number of control-plane nodes is known.
  public var isControlPlaneComplete: Bool { controlPlaneBasis != .unknown }

  /// Whether one control-plane node was found, and the input does not show that there are no others.
  public var mayHaveOneNode: Bool { !isControlPlaneComplete && controlPlaneNodes.count == 1 }

  /// The nodes that run control-plane components, in the order of `nodes`.
  public var controlPlaneNodes: [Node] {
    nodes.allSatisfy(\.isControlPlane) ? nodes : nodes.filter(\.isControlPlane)
  }

  /// Whether the input lacks the number of control-plane nodes or the location of etcd, so that a
  /// typical topology can be supposed.
  public var hasSupposed: Bool { makeSupposed != nil }

  /// Builds a hypothetical version with three control-plane nodes or stacked etcd, if `hasSupposed`.
  public func supposed() -> Cluster? { makeSupposed?() }

  /// The versions in which the guesses about which machine is which turn out differently, built one at a time.
  public var otherPairings: AnySequence<Cluster> { makePairings?() ?? AnySequence([]) }

  /// Returns the command lines of one component.
  public func invocations(of component: Component) -> [Invocation] {
    switch component {
    case .etcd: componentInvocations.etcd
    case .apiServer: componentInvocations.apiServer
    default: invocations.filter { $0.component == component }
    }
  }

  /// Whether API server readiness also depends on the etcd clusters of `--etcd-servers-overrides`.
  /// This is so since 1.34 (k8s.io/apiserver pkg/server/options/etcd.go, addEtcdHealthEndpoint),
  /// and is assumed if the version is unknown.
  public var needsOverrides: Bool {
    version.map { $0 >= KubernetesVersion(major: 1, minor: 34, patch: nil) } ?? true
  }

  /// The indices of the overrides that store leases but do not affect API server readiness.
  public var leaseOverrides: [Int] {
    if needsOverrides { return [] }
    return overrides.indices.filter { index in
      overrides[index].isComplete
        && overrides[index].resources.contains { $0.value.hasSuffix("/leases") }
    }
  }

  /// The name of the datastore that replaces etcd. It is not modeled, and is assumed never to fail.
  public var datastoreName: String? {
    guard etcd.members.isEmpty, !stated.usesSQLite || controlPlaneNodes.count < 2
    else { return nil }
    return stated.otherDatastore?.value ?? (isOnOneMachine ? "the datastore" : nil)
  }

  /// Whether the datastore is unknown and there is only one control-plane node. Losing that node
  /// stops writes wherever the data is stored.
  private var isOnOneMachine: Bool {
    hasSupposed && isControlPlaneComplete && controlPlaneNodes.count == 1
  }
}

extension Cluster {
  /// Returns a copy with some machines, components or load balancers replaced. The `endpointNode`
  /// closure maps the old index of the endpoint's node to the new one, and `supposed` changes the
  /// hypothetical version and the other pairings when those are built.
  public func with(
    nodes: [Node]? = nil, etcd: EtcdCluster? = nil, overrides: [EtcdCluster]? = nil,
    apiServers: [APIServer]? = nil, controllerManagers: [ControllerInstance]? = nil,
    schedulers: [ControllerInstance]? = nil, balancers: [LoadBalancer]? = nil,
    flagSets: [FlagSet]? = nil, invocations: [Invocation]? = nil, levels: [String]? = nil,
    refused: [Invocation]? = nil, supposed: (@Sendable (Cluster) -> Cluster)? = nil,
    stated: StatedFacts? = nil, files: [FileID]? = nil, conflicts: [Conflict]? = nil,
    endpointNode: (Int?) -> Int? = { $0 }
  ) -> Cluster {
    var makeSupposed = makeSupposed
    if let make = makeSupposed, let supposed { makeSupposed = { supposed(make()) } }

    // The other pairings come from the files, so they lack any change to the machines.
    let keepsMachines = nodes == nil && etcd == nil && apiServers == nil && balancers == nil
    var makePairings = keepsMachines ? makePairings : nil
    if let make = makePairings, let supposed {
      makePairings = { AnySequence(make().lazy.map(supposed)) }
    }

    return Cluster(
      name: name, stated: stated ?? self.stated, anchor: anchor, files: files ?? self.files,
      formats: formats,
      kubernetesVersion: kubernetesVersion, endpoint: endpoint,
      endpointNode: endpointNode(self.endpointNode),
      nodes: nodes ?? self.nodes, controlPlaneBasis: controlPlaneBasis,
      controlPlaneStatedAt: controlPlaneStatedAt, etcd: etcd ?? self.etcd,
      overrides: overrides ?? self.overrides,
      apiServers: apiServers ?? self.apiServers,
      controllerManagers: controllerManagers ?? self.controllerManagers,
      schedulers: schedulers ?? self.schedulers, balancers: balancers ?? self.balancers,
      commonAPIServer: commonAPIServer, flagSets: flagSets ?? self.flagSets,
      invocations: invocations ?? self.invocations,
      machineGroups: machineGroups, levels: levels ?? self.levels, missingFacts: missingFacts,
      conflicts: conflicts ?? self.conflicts, supposed: makeSupposed, otherPairings: makePairings,
      refused: refused ?? self.refused)
  }
}
