public import Syntax

/// The facts that one document gives about one cluster, before they are merged with those of other
/// documents. Anything that a format reader leaves unset is unknown.
///
/// There are three kinds of fragments:
/// - A whole cluster (`isWhole`), such as a spec, an inventory, a kOps Cluster or a
///   KubeadmControlPlane. Each is a separate cluster, unless `identities` and `refersTo` link it to
///   another.
/// - One machine (`isPerMachine`), such as a unit, a manifest, an environment file, a load balancer
///   config, or an RKE2 or Talos machine config. The directory determines the machine, so the
///   reader uses an empty name to mean "this machine": `NodeFact(name: "")`.
/// - Partial cluster-wide data, such as a node dump, `etcdctl member list`, or an InstanceGroup
///   without its Cluster. It joins the cluster in its directory.
public struct ClusterFragment: Sendable {
  public let format: FormatName
  /// The location for findings about the document as a whole.
  public var anchor: Span
  /// Whether the document describes a whole cluster.
  public let isWhole: Bool
  /// Whether the document is output from a running cluster, whose membership takes precedence over
  /// the files that the members were started with.
  public var isLive = false
  /// The origin of the facts. A reader that guesses lowers their authority here.
  public var provenance = Provenance()
  /// Whether the document only patches an object in another file, as in kustomize.
  public var isPatch = false
  /// For a patch, whether another overlay uses the same base without a patch.
  public var keepsBase = false
  /// For an overlay that is not evaluated, the files of the objects that it may change.
  public var patchedFiles: [FileID] = []
  public var name: Located<String>?
  /// The IDs by which other documents of the same tool refer to this one, such as
  /// `kops/Cluster/prod`.
  ///
  /// Fragments in one file that share an identity are one cluster, and a partial fragment joins the
  /// whole cluster with its identity. Whole clusters with the same identity in different files are
  /// copies and stay separate.
  public var identities: [String] = []
  /// The identities of the documents that this one belongs with. The search order is the same file,
  /// the same directory, the nearest ancestor, and then the nearest anywhere. A tie leaves the
  /// reference unresolved.
  public var refersTo: [String] = []
  /// The machine that the document names explicitly, such as a live pod's `spec.nodeName`. It takes
  /// precedence over the directory.
  public var explicitMachine: Located<String>?
  /// An advertised address or node name from the document. It identifies the machine if the
  /// directory does not, and matches the machine to a declared node.
  public var machineHint: Located<String>?
  /// The facts that pass to the cluster as stated.
  @CopyOnWrite public var stated = StatedFacts()
  public var kubernetesVersion: Located<String>?
  public var endpoint: Located<String>?
  public var topology: Located<EtcdCluster.Topology>?
  /// The location for findings about etcd.
  public var etcdAnchor: Span?
  /// The control-plane nodes that the document names.
  public var nodes: [NodeFact] = []
  /// The location of the complete list or count of control-plane nodes.
  public var nodesStatedAt: Span?
  /// The dedicated etcd machines.
  public var etcdHosts: [NodeFact] = []
  /// The names of worker nodes, by name and address.
  public var workers = NamedHosts()
  /// The members of the main etcd cluster that the document names.
  public var members: [MemberFact] = []
  /// The completeness of `members`.
  public var memberList = MemberList.partial
  /// The etcd endpoints that the document lists in a field rather than in a flag.
  public var endpointList: Located<[Located<String>]>?
  /// The etcd endpoints that API servers use if no flag sets them.
  public var endpointPolicy: Located<EndpointPolicy>?
  public var overrides: [OverrideFact] = []
  public var flagSets: [FlagSet] = []
  public var connections: [Component: Located<ControllerInstance.Path>] = [:]
  /// The location of kubespray's `loadbalancer_apiserver`, which some of its releases use for those connections.
  public var kubesprayBalancer: Span?
  public var balancers: [LoadBalancerFact] = []
  /// The groups that provision machines. A node may name one as its group.
  public var machineGroups: [MachineGroup] = []
  /// The failure domains behind names that machine groups use, such as the zone of a kOps subnet.
  public var domainsByName: [String: FailureDomain] = [:]
  public var sources: [SourceFact] = []
  /// The environment and config files that were read into this fragment. They contribute no
  /// fragments of their own.
  public var includedFiles: [FileID] = []
  public var missingFacts: [MissingFact] = []
  public var conflicts: [Conflict] = []

  public init(format: FormatName, anchor: Span, isWhole: Bool) {
    self.format = format
    self.anchor = anchor
    self.isWhole = isWhole
  }

  /// Whether `topology` determines where the etcd members run. For kubeadm, external etcd means
  /// only that kubeadm does not manage it, so it may still run on the control-plane nodes.
  public var determinesMemberPlacement: Bool {
    topology.map { $0.value == .stacked || format != .kubeadm && format != .clusterAPI } ?? false
  }

  /// Whether the fragment describes a single machine.
  @inlinable public var isPerMachine: Bool {
    !isWhole
      && (machineHint != nil || explicitMachine != nil || !flagSets.isEmpty
        || stated.kubeletServer != nil || !stated.etcdProxies.isEmpty
        || balancers.contains { $0.name.isEmpty }
        || nodes.contains { $0.name.isEmpty })
  }

  /// Whether the fragment declares intended state, as a spec or an inventory does. Files that
  /// components load, and live output, take precedence over such a fragment.
  @inlinable public var declaresIntendedState: Bool {
    isWhole || format.traits.authority == .declared || !identities.isEmpty || !refersTo.isEmpty
  }

  /// The roles that a machine can have only once: each configured component and load balancer, and
  /// being a node. Two fragments with the same role belong to different machines. A running process
  /// has a separate role, so it does not collide with its own config.
  public var roles: Set<String> {
    // A component's config file does not start a process.
    let commands = flagSets.filter { $0.style != .configurationFields }
    var roles = Set(commands.map { ($0.isRunning ? "running " : "") + $0.component.program })
    for balancer in balancers where balancer.name.isEmpty { roles.insert(balancer.kind.rawValue) }
    let joinsNode = format == .kubeadm && !isWhole && machineHint != nil
    if joinsNode || nodes.contains(where: \.name.isEmpty) { roles.insert("node") }
    return roles
  }
}

extension ClusterFragment {
  /// Whether this is a unit, a manifest or a config file with one component's own flags.
  public var startsComponent: Bool {
    !isWhole && format != .commandLine
      && flagSets.contains {
        ($0.isCommandLine || $0.format == .etcdConfig || $0.style == .environment)
          && $0.style != .derived && !$0.flags.isEmpty
      }
  }
}
