internal import ClusterModel
package import Syntax

/// A list that `spec.partial` can declare as possibly incomplete.
enum PartialList: String, CaseIterable {
  case nodes, members, loadBalancers
}

/// A list that `spec.seen` can declare as inferred from other files and assumed to be complete.
enum SeenList: String, CaseIterable {
  case nodes, members
}

/// The schema of haplan's own `Cluster` documents.
package enum ClusterSchema {
  /// The only supported `apiVersion`.
  package static let apiVersion = "haplan.dev/v1alpha1"
  /// The `kind` of a cluster spec.
  package static let kind = "Cluster"
  /// The maximum number of nodes, members or load balancers in a list or count.
  package static let maxListCount = Shape.maxItems

  /// The shape of the whole document, used for validation and to generate the JSON Schema.
  package static let document = Shape.object(
    "A haplan spec, which describes one Kubernetes control plane.",
    [
      .init("apiVersion", .choice([apiVersion]), isRequired: true, "Version of the spec format."),
      .init("kind", .choice([kind]), isRequired: true, "Document type."),
      .init(
        "metadata",
        .object("Cluster metadata.", [.init("name", .text(example: "prod-eu"), "Cluster name.")]),
        "Cluster metadata."),
      .init(
        "spec", spec, isRequired: true, "The topology and requirements of the control plane.",
        example: "{controlPlane: {count: 3}, etcd: stacked}"),
    ])

  /// The shape of a spec without its header: the keys of `spec`, and the cluster's name.
  package static let body = Shape.object(
    "A haplan spec without its header.",
    [.init("name", .text(example: "prod-eu"), isRequired: true, "Cluster name.")] + specKeys)

  static let spec = Shape.object("The topology and requirements of the control plane.", specKeys)

  private static let specKeys: [ObjectShape.Key] = [
    .init("kubernetesVersion", .scalar, "Kubernetes version.", example: "v1.33.2"),
    .init(
      "profile", .choice(["auto"] + Profile.allCases.map(\.rawValue)),
      "Strictness profile (default: auto). See `haplan explain profiles`.", example: "prod"),
    .init(
      "partial", .list(of: .choice(PartialList.allCases.map(\.rawValue))),
      "Lists in this spec that may be incomplete."),
    .init(
      "seen", .list(of: .choice(SeenList.allCases.map(\.rawValue))),
      "Lists that were inferred from other files and are assumed to be complete."),
    .init("controlPlane", controlPlane, "The control-plane nodes.", example: "{count: 3}"),
    .init(
      "etcd", .either([.choice(topologies), etcd]),
      "The main etcd cluster: its topology alone, or a mapping with its members. If no file says, "
        + "it is assumed to be stacked."),
    .init(
      "managedBy", .choice(ManagingTool.allCases.reversed().map(\.option)),
      "The tool that manages the cluster, which determines the commands of `migrate`.",
      example: "kubeadm"),
    .init("datastore", .text(example: "postgres"), "The datastore, if it is not etcd."),
    .init(
      "loadBalancers", balancers,
      "The load balancers in front of the API servers: a list of names or mappings, or a count.",
      example: "{count: 2, kind: haproxy, vip: 10.240.0.4}"),
    .init("workers", workers, "Number of worker nodes.", example: "20"),
    .init(
      "failureDomains", .list(of: .text(example: "zone")),
      "Failure-domain types, widest first.", example: "[zone, rack]"),
    .init(
      "webhooks", .list(of: webhook), "Admission webhooks that can block the control plane.",
      example: "[{name: policy, blocks: [leases], nodes: [worker-1, worker-2]}]"),
    .init(
      "dependencies", .list(of: dependency), "External services that the control plane needs.",
      example: "[{name: vault, kind: kms, domains: {zone: a}}]"),
    .init(
      "sources", .list(of: .either([.text(example: "lb-1"), source])),
      "Config files and directories that belong to this cluster."),
    .init(
      "requirements", requirements, "Requirements that `haplan check` enforces.",
      example: "{survive: [1 zone]}"),
    .init(
      "assumptions", assumptions, "Failure rates, used only to compute availability.",
      example: "{node: {mtbf: 180d, mttr: 1h}}"),
  ]

  private static let topologies = EtcdCluster.Topology.allCases.map(\.rawValue) + ["unknown"]
  private static let count = Shape.integer(1...maxListCount)
  private static let names = Shape.either([
    .text(example: "a1"), .list(of: .text(example: "a1"), atLeast: 1),
  ])

  private static func zones(_ about: String, example: String = "{a: 1, b: 1, c: 1}")
    -> ObjectShape.Key
  {
    .init("zones", .map(of: count, keys: "zone"), about, example: example)
  }

  private static func domains(of owner: String) -> ObjectShape.Key {
    .init(
      "domains", .map(of: names, keys: "failure-domain type"),
      "The failure domains that the \(owner) is in. A list names redundant ones, such as power feeds.",
      example: "{zone: a, rack: a7}")
  }

  /// Returns a `flags` key whose examples set the flag `name` to `value`.
  private static func flags(
    _ about: String, _ name: String, _ value: String, values: Shape = .scalar
  ) -> ObjectShape.Key {
    .init(
      "flags",
      .either([
        .map(of: values, keys: "flag name"), .list(of: .text(example: "--\(name)=\(value)")),
      ]), about, example: "{\(name): \(value)}")
  }

  private static let flagForms =
    "Command-line flags: a mapping without the leading dashes, or a list of `--name=value` strings."
  private static let leaseFlags = flags(flagForms, "leader-elect-lease-duration", "30s")

  private static let apiServer = Shape.object(
    "kube-apiserver settings.",
    [
      flags(
        flagForms + " A comma-separated value, such as that of `etcd-servers`, may be a list.",
        "shutdown-delay-duration", "15s",
        values: .either([.scalar, .list(of: .scalar, atLeast: 1)]))
    ])

  private static let nodeLeaderElectedComponent = Shape.object(
    "kube-controller-manager or kube-scheduler settings for one node.", [leaseFlags])

  private static let leaderElectedComponent = Shape.object(
    "kube-controller-manager or kube-scheduler settings for all nodes.",
    [
      .init(
        "connectsTo", .choice(ControllerInstance.Path.allCases.map(\.rawValue)),
        "Whether the component uses its local API server or the endpoint (default: `local`, if there is one)."
      ),
      leaseFlags,
    ])

  private static let node = Shape.object(
    "A control-plane node.",
    [
      .init("name", .text(example: "cp-1"), isRequired: true, "Node name."),
      .init("address", .text(example: "10.240.0.10"), "IP address or host name."),
      .init(
        "otherAddresses", .list(of: .text(example: "203.0.113.10")),
        "Additional IP addresses and host names of the node."),
      domains(of: "node"),
      certificates,
      .init(
        "runs", .list(of: .choice(Component.allCases.map(\.program))),
        "Components that run on the node (default: all).", example: "[etcd]"),
      .init(
        "etcdEndpoints", .choice(EndpointPolicy.allCases.map(\.rawValue)),
        "Overrides `controlPlane.etcdEndpoints` for this node."),
      .init("apiServer", apiServer, "kube-apiserver overrides for this node."),
      .init(
        "controllerManager", nodeLeaderElectedComponent,
        "kube-controller-manager overrides for this node."),
      .init("scheduler", nodeLeaderElectedComponent, "kube-scheduler overrides for this node."),
    ])

  static let controlPlane = Shape.object(
    "The control-plane nodes.",
    [
      .init(
        "endpoint", .text(example: "k8s.example:6443"),
        "The address that kubelets and clients connect to."),
      .init(
        "runBy", .text(example: "EKS"),
        "The provider of a managed control plane, whose topology is not visible."),
      .init("count", count, "Number of nodes, if `nodes` does not list them."),
      zones("Number of nodes in each zone."),
      .init(
        "nodes", .list(of: .either([.text(example: "cp-1"), node])),
        "The nodes, each as a name, an address or a mapping.", example: "[cp-1, cp-2, cp-3]"),
      .init(
        "etcdEndpoints", .choice(EndpointPolicy.allCases.map(\.rawValue)),
        "The etcd members that each API server uses without --etcd-servers (default: `local` beside a stacked member, else `all`)."
      ),
      .init("apiServer", apiServer, "kube-apiserver settings for all nodes."),
      .init(
        "controllerManager", leaderElectedComponent,
        "kube-controller-manager settings for all nodes."),
      .init("scheduler", leaderElectedComponent, "kube-scheduler settings for all nodes."),
    ])

  private static func urls(_ port: Int) -> Shape {
    let url = Shape.text(example: "https://10.240.0.10:\(port)")
    return .either([url, .list(of: url)])
  }

  private static let member = Shape.object(
    "An etcd member.",
    [
      .init("name", .text(example: "etcd-1"), "Member name."),
      .init("address", .text(example: "10.240.0.10"), "IP address or host name."),
      .init("clientURL", urls(2379), "Advertised client URLs, or only the address."),
      .init("peerURL", urls(2380), "Advertised peer URLs."),
      .init("node", .text(example: "cp-1"), "The node that the member runs on."),
      .init("learner", .boolean, "Whether the member is a learner, which does not vote."),
      .init(
        "started", .boolean,
        "Whether the member has ever started. An unstarted member still counts toward quorum size.",
        example: "false"),
      flags("Overrides `etcd.flags` for this member.", "heartbeat-interval", "250"),
      domains(of: "member"),
    ])

  private static let membershipKeys: [ObjectShape.Key] = [
    .init(
      "topology", .choice(topologies), isRequired: true,
      "Whether etcd runs on the control-plane nodes (stacked) or on its own hosts (external)."),
    .init("count", count, "Number of members, if `members` does not list them."),
    zones("Number of members in each zone."),
    .init(
      "members", .list(of: .either([.text(example: "etcd-1"), member]), atLeast: 1),
      "The members, each as a name, an address, a URL or a mapping.",
      example: "[etcd-1, etcd-2, etcd-3]"),
  ]

  private static let override = Shape.object(
    "A separate etcd cluster for some resources, as in --etcd-servers-overrides.",
    [
      .init("name", .text(example: "events"), isRequired: true, "Name of the etcd cluster."),
      .init("resources", .list(of: .text(example: "/events")), "The resources that it stores."),
    ] + membershipKeys)

  static let etcd = Shape.object(
    "The main etcd cluster.",
    membershipKeys + [
      flags("Command-line flags for all members.", "election-timeout", "2500"),
      backup,
      .init("overrides", .list(of: override), "Separate etcd clusters for some resources."),
    ])

  private static let balancerKinds = Shape.choice(LoadBalancer.Kind.allCases.map(\.rawValue))

  private static let balancer = Shape.object(
    "A load balancer in front of the API servers.",
    [
      .init("name", .text(example: "lb-1"), isRequired: true, "Load balancer name."),
      .init("kind", balancerKinds, "Load balancer type."),
      .init(
        "node", .text(example: "cp-1"),
        "The node that hosts the load balancer. Losing the node also loses the load balancer. "
          + "A single kube-vip entry without a node runs on every control-plane node."),
      .init("address", .text(example: "10.240.0.5"), "The load balancer's own address."),
      .init(
        "vip", .text(example: "10.240.0.4"), "The virtual IP shared with other load balancers."),
      .init(
        "bgp", .boolean,
        "Whether the virtual IP is announced by BGP instead of ARP (default: false)."),
      domains(of: "load balancer"),
      .init(
        "backends", .list(of: .text(example: "10.240.0.10:6443")),
        "The API servers that it routes to."),
    ])

  /// The shape of `loadBalancers`.
  package static let balancers = Shape.either([
    .list(of: .either([.text(example: "lb-1"), balancer])),
    .object(
      "Identical load balancers, given as a count instead of a list.",
      [
        .init("count", count, "Number of load balancers.", example: "2"),
        zones("Number of load balancers in each zone.", example: "{a: 1, b: 1}"),
        .init("kind", balancerKinds, "Load balancer type."),
        .init("vip", .text(example: "10.240.0.4"), "The virtual IP that they share."),
      ]),
  ])

  private static let workers = Shape.either([
    .integer(0...1_000_000),
    .object(
      "The worker nodes.",
      [.init("count", .integer(0...1_000_000), "Number of worker nodes.", example: "20")]),
  ])

  private static let source = Shape.object(
    "A config file that belongs to this cluster.",
    [
      .init(
        "path", .text(example: "cp-1/kube-apiserver.service"), isRequired: true,
        "Path of a file or a directory, relative to the spec."),
      .init("node", .text(example: "cp-1"), "The machine that the file configures."),
    ])

  private static let failures = Shape.map(of: .integer(0...maxListCount), keys: "failure type")

  /// The shape of a list of failures to survive.
  package static let survive = Shape.list(
    of: .either([
      .text(example: "1 zone + 1 node"), .map(of: .scalar, keys: "failure type or `of`"),
    ]))

  /// The shape of an availability target.
  package static let availability = Shape.either([
    .text(example: "99.95%"),
    .object(
      "Allowed downtime.",
      [
        .init(
          "minutesPerYear", .scalar, isRequired: true,
          "Minutes of downtime in a year of 365.25 days.", example: "260")
      ]),
  ])

  static let requirements = Shape.object(
    "Requirements that `haplan check` enforces.",
    [
      .init(
        "survive", survive,
        "Failures that the control plane must survive. See `haplan explain survive`.",
        example: "[1 zone]"),
      .init(
        "duringMaintenance", failures, "Failures to survive while any one node is drained.",
        example: "{node: 1}"),
      .init("availability", availability, "Minimum availability of API writes."),
      .init(
        "controllerTakeover", .text(example: "30s"),
        "Maximum time until a standby controller manager or scheduler takes over."),
    ] + certificateAndBackupKeys)

  private static let failureRateKeys: [ObjectShape.Key] = [
    .init("unavailability", .fraction, "Fraction of the time spent down."),
    .init("mtbf", .text(example: "180d"), "Mean uptime between failures. Requires `mttr`."),
    .init("mttr", .text(example: "1h"), "Mean time to repair."),
  ]

  /// The shape of the failure rate assumptions.
  package static let assumptions = Shape.map(
    of: .object(
      "The failure rate of each machine, component or failure domain of one type.",
      failureRateKeys + [
        .init(
          "events",
          .map(
            of: .object(
              "The failure rate of one machine, component or failure domain.", failureRateKeys),
            keys: "name"),
          "Overrides for individual machines, components or failure domains.",
          example: "{cp-1: {unavailability: 0.01}}")
      ]), keys: "failure type")
}
