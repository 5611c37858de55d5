public import Syntax

/// The facts that pass from fragments to the cluster with little or no resolution.
///
/// `ClusterFragment` and `Cluster` share this type, so each fact is declared once. The facts of all
/// fragments are merged when the cluster is built.
public struct StatedFacts: Sendable {
  /// The profile; `nil` if it is unset. The inner value is `nil` for `auto`.
  public var profile: Located<Profile?>?
  /// The profile that `--profile` or `.haplan.yaml` selects in place of `profile`.
  public var selectedProfile: Profile?
  /// Whether only a policy for many clusters says which failures to survive.
  public var hasOnlyPolicyFailures = false
  /// The environment that a spec or a description names, such as `dev`.
  @Boxed public var environment: Located<String>?
  /// The number of worker nodes.
  public var workers: Located<Int>?
  /// The number of control-plane machines that Terraform creates, if other files describe the cluster.
  public var provisionedNodes: Int?
  /// The provider of a managed control plane, such as `EKS`.
  @Boxed public var managedProvider: Located<String>?
  /// The datastore that replaces etcd, such as `postgres`.
  @Boxed public var otherDatastore: Located<String>?
  /// The distribution that a node, a process or an inventory shows: k3s, RKE2, k0s or Talos. All of
  /// them disable anonymous auth by default, and connect each API server to its local etcd member.
  public var distribution: Located<ManagingTool>?
  /// The location that configures fencing, which lets two nodes work without a third.
  public var fencing: Span?
  /// The location of the complete list of load balancers; `nil` if there is no such list.
  public var balancersStatedAt: Span?
  /// The load balancers in front of etcd. Only fragments set this.
  public var etcdProxies: [EtcdProxy] = []
  /// The setting that points clients at a load balancer about which the file says nothing else.
  public var externalBalancer: Span?
  /// Whether a file declares that it lists only some of the nodes.
  public var isPartialView = false
  /// Whether a node stands for a script or a role, which any number of machines may run.
  public var hasScriptAsNode = false
  /// Whether the input is the spec that `haplan init` writes, with nothing changed.
  public var isStarter = false
  /// Whether only notes or examples list the cluster's nodes, so that it may not exist.
  public var isIllustrative = false
  /// Whether the cluster is a typical topology that stands in for an incomplete input.
  public var isSupposed = false
  /// Whether the input is a description in the user's own words rather than a spec.
  public var isDescription = false
  /// Whether the input is a spec without its header.
  public var lacksHeader = false
  /// The specs, descriptions and inventories among the inputs. Only clusters set this.
  public var machineDocuments: [MachineDocument] = []
  /// The file of a hand-maintained table of machines, if the input has one.
  public var serverTable: FileID?

  /// Whether a spec or a description says that etcd is external.
  public var specStatesExternalEtcd = false
  /// The assumption to state if no other file says where etcd runs either. Only fragments set this.
  @Boxed public var omittedEtcd: Located<Assumption>?
  /// The failure domain levels whose order is specified, widest first.
  public var levels: [String] = []
  /// The failures that the cluster is required to survive.
  @Boxed public var requirements: Requirements?
  /// The assumed failure rates and repair times.
  @Boxed public var failureRates: FailureRates?
  /// The route from kubelets to the API, if they bypass the endpoint.
  @Boxed public var kubeletPath: Located<KubeletPath>?
  /// The API server to which the machine's kubelet connects. Only fragments set this.
  @Boxed public var kubeletServer: Located<String>?
  /// Whether the kubelet verifies that the serving certificate is valid for that address.
  public var kubeletVerifiesServer = false
  /// The hosts against which the kubelets verify the serving certificate, if `clients` omits the kubelets.
  public var kubeletVerifiedHosts: [String] = []
  /// The clients that have their own address for the API.
  public var clients: [APIClient] = []
  /// The addresses of machines and VIPs that are written with a prefix length.
  public var networks: [IPNetwork] = []
  /// The address to which an installer maps the endpoint's DNS name.
  public var endpointAddress: Located<String>?
  /// The tool that installs the cluster, if the file's format does not identify it.
  public var installer: Installer?
  /// Whether the input has a kubeadm ClusterConfiguration, which shows every flag that differs from its default.
  public var hasKubeadmSettings = false
  /// The kubeadm command that the fragment was read from. Only fragments set this.
  @Boxed public var kubeadmCommand: KubeadmCommandFact?
  /// The API server's port on a node that the input does not name, if it is not the default. Each node sets its own.
  @Boxed public var unnamedNodePort: Located<Int>?
  /// The sections that can take lease timings, each located at the mapping from which its keys start.
  public var flagSections: [Located<FlagSection>] = []
  /// The etcd endpoints in an installer's config, if an API server's own file overrides them. The installer restores
  /// them when it writes that file again.
  @Boxed public var installerEtcdList: EtcdServers?
  /// The directory of the patches that kubeadm applies to the static pods. haplan does not read them.
  public var kubeadmPatches: String?
  /// The deciding settings that are unknown, because a file sets them in a form that haplan does not read.
  public var unreadSettings: [UnreadSetting] = []
  /// The flags of every patch, including those that a later patch replaces. Only fragments set this.
  public var patchedFlags: [FlagSet] = []
  /// The Ansible variables whose values the reader has resolved for each host. Only fragments set this.
  public var resolvedVariables: [String] = []
  /// The labels of the nodes whose labels the input shows, by node name.
  public var nodeLabels: [String: [String: String]] = [:]
  /// The guesses that the verdict rests on.
  public var guesses: [Located<Assumption>] = []
  /// The doubts that the scan and the unsuppressed findings raise. `Assessment.doubts` has them all.
  public var raisedDoubts: [Doubt] = []
  /// The existing server that the machine joined. In a cluster, that of any machine.
  @Boxed public var joined: Located<String>?
  /// In a fragment, the way its machine enters the cluster. In a cluster, the reason why no server
  /// can join.
  @Boxed public var start: Located<ServerStart>?
  /// The settings that must match those of the bootstrap server. Only fragments set this.
  public var mustMatchSettings: [String: Located<String>] = [:]
  /// The servers that are not in the same cluster as the others.
  public var separate: [SeparateServer] = []
  /// The way in which each server enters the cluster. Only clusters set this.
  public var starts: [SeparateServer] = []
  /// The tool that manages the cluster. In a fragment, this is only one sign of it.
  @Boxed public var management: Management?
  /// The settings that a repair has to keep, by machine name or address.
  public var setups: [String: MachineSetup] = [:]
  /// Whether kubespray leaves etcd to kubeadm, which runs it as a static pod.
  public var delegatesEtcdToKubeadm = false
  /// The current outages; `nil` if the input has no live state.
  public var outages: [Outage]?
  /// The evidence that components are up, and the state derived from it.
  public var presence = Presence()
  /// The names of the nodes that run no control-plane component.
  public var workerNames: Set<String> = []
  /// The current endpoints of the `kubernetes` Service.
  public var serving: [Located<String>] = []
  /// Whether the input shows node labels, so that a missing label has to be supplied elsewhere.
  public var showsLabels = false
  /// The failure domains that are available for new machines, because the input lists them or has
  /// workers or subnets in them. Each entry has the domains of one place, such as a rack and its site.
  public var additionalDomains: [[FailureDomain]] = []
  /// The machines whose API servers have an identity lease.
  public var leaseHolders: [Located<String>] = []
  /// The running versions that do not come from a command line.
  public var versions: [RunningVersion] = []
  /// The etcd endpoints that responded to a cluster-wide query.
  public var respondingEndpoints: [Located<String>] = []
  /// The answers of etcd members, which show their commit indexes and whether they have a leader.
  public var memberStatuses: [EtcdEndpointStatus] = []
  /// The current etcd leader. Until it is matched to a member, this is the leader's endpoint.
  @Boxed public var leader: Located<String>?
  /// The keys that the API servers must have in common.
  public var keyRings: [KeyRing] = []
  /// The hosts in the certificate of each k3s or RKE2 server.
  public var servingNames: [ServingNames] = []
  /// The webhooks, certificates and other things that the control plane needs.
  public var dependencies: [Dependency] = []
  /// The certificates, etcd database sizes and backups.
  public var maintenance = MaintenanceFacts()
  /// The admission webhooks that intercept requests of the control plane.
  public var webhooks: [Webhook] = []
  /// The Kubernetes objects from which webhooks and key services are derived.
  public var objects = ClusterObjects()
  /// Whether a proposed change has moved the endpoint from one load balancer to a VIP.
  public var isEndpointShared = false
  /// Every entry of every host list, including duplicates.
  public var hosts: [HostFact] = []
  /// The pieces of source text that rules check.
  public var marks: [TextMark] = []
  /// The locations at which a kubeadm config sets both a local and an external etcd.
  @Boxed public var localAndExternal: (local: Span, external: Span)?
  /// The templates that contribute facts, and that the rules could not check in full.
  public var uncheckedTemplates: [UncheckedTemplate] = []
  /// The groups of the cluster's inventory that may be the control plane of another cluster.
  public var uncheckedGroups: [UncheckedGroup] = []
  /// The groups and files that could be the control plane instead, with another number of nodes.
  public var rivals: [Rival] = []
  /// The files that a scan skipped, although they could change the verdict. Only clusters set this.
  public var skippedFiles: [SkippedFile] = []
  /// The kubeadm template of an Ansible repository in which nothing sets `controlPlaneEndpoint`.
  public var kubeadmTemplateWithoutEndpoint: Span?
  /// The entry of `clusters` in `.haplan.yaml` that declares the cluster.
  @Boxed public var declaration: Declaration?
  /// The origin of the control-plane node count, if that is a guess.
  @Boxed public var countSource: CountSource?
  /// How the inputs were given; `nil` if the cluster was not read by a command.
  @Boxed public var site: ClusterSite?
  /// The parts of the cluster's name; `nil` if it was not assembled from files.
  @Boxed public var identity: ClusterName?
  /// The name that stored tables and baselines may have for the cluster, if it differs.
  @Boxed public var formerName: ClusterName?

  public init() {}

  /// The keys of a description that were not read, starting with those that could change the verdict.
  public var unreadKeys: [(name: Located<String>, concern: TextMark.Concern?)] {
    let all = marks.compactMap { mark -> (name: Located<String>, concern: TextMark.Concern?)? in
      guard case .unreadKey(let concern) = mark.kind else { return nil }
      return (Located(mark.text, mark.span), concern)
    }
    return all.filter { $0.concern != nil } + all.filter { $0.concern == nil }
  }

  /// The keys that state a requirement in a form that haplan cannot read.
  public var unreadRequirements: [Located<String>] {
    unreadKeys.filter { $0.concern?.isRequirement == true }.map(\.name)
  }

  /// Whether all kubelets connect to the same single machine.
  public var hasKubeletsOnOneMachine: Bool {
    if case .machine? = kubeletPath?.value { true } else { false }
  }
}

extension StatedFacts {
  /// Whether the datastore is SQLite, in any letter case. That is local to one machine.
  public var usesSQLite: Bool { otherDatastore?.value.inLowercase == "sqlite" }
}
