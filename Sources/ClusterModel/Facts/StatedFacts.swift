public import Syntax

/// What documents say of a cluster that nothing has to be worked out of: a part states it, and the
/// cluster has it. Each fact is declared here alone, and put together where the cluster is sealed.
public struct StatedFacts: Sendable {
  /// `nil`: not said; `.value == nil`: `auto` is said.
  public var profile: Located<Profile?>?
  /// The number of worker nodes.
  public var workers: Located<Int>?
  /// Who runs the control plane, where its machines are none of the cluster's own: `EKS`.
  public var controlPlaneRunner: Located<String>?
  /// What keeps the state in place of etcd: `postgres`.
  public var otherDatastore: Located<String>?
  /// The distribution, with etcd inside, whose API servers answer nobody without a name unless told to: `k3s`.
  public var shutBy: Located<String>?
  /// Where the machines are said to fence each other, so that two can do without a third.
  public var fencing: Span?
  /// Where the complete list of balancers is stated; `nil` where nothing is said of balancers.
  public var balancersStatedAt: Span?
  /// Whether a document says itself that its nodes are only some of those that there are.
  public var isPartialView = false
  /// Levels of failure domains of which the order is said, widest first.
  public var levels: [String] = []
  /// What the cluster is asked to survive.
  public var requirements: Requirements?
  /// How often things fail, and how long repair takes.
  public var assumptions: Assumptions?
  /// How kubelets reach the API, where they do not go by the endpoint.
  public var kubeletPath: Located<KubeletPath>?
  /// Of a part alone: the API server that one machine's kubelet asks.
  public var kubeletServer: Located<String>?
  /// Of a part alone: the server that its machine joined, which was there before it.
  public var joined: Located<String>?
  /// How a part's machine comes to the cluster; of a cluster, that nobody can join a server.
  public var start: Located<ServerStart>?
  /// Of a part alone: what the server that starts the cluster has to say too.
  public var agreed: [String: Located<String>] = [:]
  /// Servers that are in no cluster with the others.
  public var separate: [SeparateServer] = []
  /// What is not there at the moment; `nil` where nothing is said of the present.
  public var outages: [Outage]?
  /// The evidence that components are up, and the state derived from it.
  public var presence = Presence()
  /// Nodes that run nothing of the control plane, by name.
  public var workerNames: Set<String> = []
  /// Where API servers are at the moment, as the Service `kubernetes` has them.
  public var serving: [Located<String>] = []
  /// Whether the labels of nodes were seen: what they do not say is to be said elsewhere.
  public var showsLabels = false
  /// Failure domains that are there for further machines: where workers or subnets are.
  public var furtherPlaces: [DomainPlace] = []
  /// Machines whose API servers have a lease.
  public var leasing: [Located<String>] = []
  /// The versions of programs that run, as far as they are no command lines' own.
  public var versions: [RunningVersion] = []
  /// Where members of etcd answered when all were asked.
  public var answering: [Located<String>] = []
  /// The member that leads etcd at the moment; as long as it is not matched with the cluster's, where it
  /// answered.
  public var leader: Located<String>?
  /// The keys of API servers that the others have to have.
  public var keyRings: [KeyRing] = []
  /// The hosts in the certificate of each k3s or RKE2 server.
  public var servingNames: [ServingNames] = []
  /// The webhooks, certificates and other things that the control plane needs.
  public var dependencies: [Dependency] = []
  /// The admission webhooks that intercept requests of the control plane.
  public var webhooks: [Webhook] = []
  /// The Kubernetes objects from which webhooks and key services are derived.
  public var objects = ClusterObjects()
  /// Whether a proposed change has moved the endpoint from one load balancer to a VIP.
  public var isEndpointShared = false
  /// Every entry of the documents' lists of hosts, repeats included.
  public var hosts: [HostFact] = []
  /// Texts that rules look at.
  public var marks: [TextMark] = []
  /// Where kubeadm is told both of a local and of an external etcd.
  public var localAndExternal: (local: Span, external: Span)?
  /// The entry of `clusters` in `.haplan.yaml` that declares the cluster.
  public var declaration: Declaration?
  /// The origin of the control-plane node count, if that is a guess.
  public var countSource: CountSource?
  /// The name that earlier releases gave the cluster, which stored tables and baselines may use.
  public var formerName: String?

  public init() {}

  /// Whether every kubelet goes by one and the same machine.
  public var hasKubeletsOnOneMachine: Bool {
    if case .machine? = kubeletPath?.value { true } else { false }
  }
}
