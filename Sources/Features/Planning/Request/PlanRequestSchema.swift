internal import ClusterModel
internal import SpecFormats
package import Syntax

/// The shape of haplan's `PlanRequest` documents.
package enum PlanRequestSchema {
  /// The `kind` of a plan request's document.
  package static let kind = HaplanFormat.planRequest

  /// The shape of the whole document, used for validation and for the JSON Schema.
  package static let document = Shape.object(
    "The requirements for a control plane, and the resources available to build it.",
    [
      .init(
        "apiVersion", .choice([ClusterSchema.apiVersion]), isRequired: true,
        "The schema version."),
      .init("kind", .choice([kind]), isRequired: true, "The kind of document."),
      .init(
        "metadata",
        .object(
          "Metadata of the planned cluster.",
          [.init("name", .text(example: "prod-eu"), "The cluster name.")]),
        "Metadata of the planned cluster."),
      .init("spec", spec, isRequired: true, "The requirements and limits."),
    ])

  static let spec = Shape.object(
    "The requirements and limits.",
    [
      .init(
        "zones", .list(of: .either([.text(example: "eu-1a"), zone]), atLeast: 1), isRequired: true,
        "The zones to build in.", example: "[eu-1a, eu-1b, eu-1c]"),
      .init(
        "topology", .choice(PlanRequest.EtcdLayout.allCases.map(\.rawValue)),
        "The etcd topology (default: any)."),
      .init(
        "etcdEndpoints", .choice(EndpointPolicy.allCases.map(\.rawValue)),
        "The etcd members that a stacked API server lists: its local member, or all."),
      .init("loadBalancers", balancers, "The number of load balancers, or a range."),
      .init("limits", limits, "Upper limits on the cluster size."),
      .init("survive", ClusterSchema.survive, "The failures that the cluster must survive."),
      .init("availability", ClusterSchema.availability, "The required availability of API writes."),
      .init(
        "controllerTakeover", .text(example: "10s"),
        "The maximum time until a standby controller manager or scheduler takes over."),
      .init("costs", costs, "The cost per machine and per load balancer."),
      .init(
        "assumptions", ClusterSchema.assumptions, "The assumed failure rates.",
        example: "{node: {mtbf: 180d, mttr: 1h}}"),
      .init("kubernetesVersion", .scalar, "The Kubernetes version.", example: "v1.33.2"),
      .init(
        "endpoint", .text(example: "k8s.example:6443"),
        "The control-plane endpoint that kubelets and clients will use."),
      .init(
        "virtualAddress", .text(example: "10.240.0.4"),
        "The virtual IP (VIP) that the load balancers share. Without any, the control-plane nodes hold it."
      ),
    ])

  private static let count = Shape.integer(0...ClusterSchema.maxListCount)

  private static let zone = Shape.object(
    "A zone.",
    [
      .init("name", .text(example: "eu-1a"), isRequired: true, "The zone name."),
      .init("capacity", count, "The maximum number of machines, excluding load balancers."),
      .init("costs", costs, "The costs in this zone."),
      .init(
        "role", .choice(["normal", "witness"]),
        "The zone's role. A witness zone runs only etcd members.", example: "witness"),
      .init(
        "machines", .list(of: machine),
        "The machines in this zone. The plan uses them before it adds any."),
    ])

  private static let machine = Shape.object(
    "An existing machine, or the name for a new one.",
    [
      .init("name", .text(example: "master-1"), isRequired: true, "The machine name."),
      .init("address", .text(example: "10.240.0.10"), "The machine's address."),
      .init(
        "role", .choice(PlanRequest.Machine.Role.allCases.map(\.rawValue)),
        "The machine's role (default: any)."),
    ])

  private static let balancers = Shape.either([
    count,
    .object(
      "The allowed number of load balancers.",
      [
        .init(
          "atLeast", count,
          "The minimum number (default: 0, which allows a plan without load balancers).",
          example: "2"),
        .init("atMost", count, "The maximum number."),
        .init(
          "perZone", count,
          "The maximum per zone (default: spread as evenly as possible).", example: "1"),
      ]),
  ])

  private static let limits = Shape.object(
    "Upper limits on the cluster size.",
    [
      .init(
        "members", .integer(1...ClusterSchema.maxListCount), "The maximum number of etcd members."
      ),
      .init("nodes", .integer(1...ClusterSchema.maxListCount), "The maximum number of machines."),
    ])

  private static let costs = Shape.object(
    "Unit costs, in any currency or unit.",
    [
      .init(FailureClass.node.name, .number, "The cost of one machine."),
      .init(
        FailureClass.loadBalancer.name, .number, "The cost of one load balancer.", example: "3"),
    ])
}
