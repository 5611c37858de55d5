internal import ClusterModel
internal import Syntax

extension ClusterSchema {
  private static let replicaDomains = ObjectShape.Key(
    "domains",
    .map(
      of: .either([.text(example: "a"), .list(of: .text(example: "a"), atLeast: 1)]),
      keys: "failure-domain type"),
    "The failure domains that it runs in. A list names redundant ones.", example: "{zone: a}")

  private static let replica = Shape.either([
    .text(example: "worker-1"),
    .object(
      "A machine that runs a replica.",
      [.init("name", .text(example: "worker-1"), "Machine name."), replicaDomains]),
  ])

  /// An entry of `spec.webhooks`.
  static let webhook = Shape.object(
    "An admission webhook that intercepts requests of the control plane.",
    [
      .init("name", .text(example: "policy"), isRequired: true, "Webhook name."),
      .init(
        "blocks", .list(of: .choice(Webhook.Block.allCases.map(\.rawValue))), isRequired: true,
        "The requests that it intercepts. `leases` are in kube-system, and `heartbeats` in kube-node-lease. "
          + "`system-pods` includes new nodes, and `writes` means those of ordinary clients.",
        example: "[leases, own-pods]"),
      .init(
        "nodes", .list(of: replica),
        "The machines that run its ready pods. An empty list means that it is down.",
        example: "[worker-1, worker-2]"),
      replicaDomains,
      .init(
        "failurePolicy", .choice(["Fail", "Ignore"]),
        "The API server's response while the webhook is down (default: Fail)."),
      .init("timeoutSeconds", .integer(1...30), "Timeout of one call (default: 10).", example: "3"),
      .init("mutating", .boolean, "Whether it is a mutating webhook (default: false)."),
    ])

  /// An entry of `spec.dependencies`.
  static let dependency = Shape.object(
    "An external service that the control plane needs.",
    [
      .init("name", .text(example: "vault"), isRequired: true, "Dependency name."),
      .init(
        "kind", .choice(ExternalKind.allCases.map(\.rawValue)),
        "Service type, which sets the default for `neededBy` (default: other). `kms` and `dns` are needed "
          + "by API writes and node heartbeats, `storage` by etcd, and `other` by the API servers."),
      .init(
        "neededBy", .list(of: .choice(Dependency.Dependent.all.map(\.name))),
        "The services and components that are down while it is down.", example: "[api-write]"),
      .init(
        "nodes", .list(of: replica, atLeast: 1),
        "The machines that run it. It is up while any of them is up.", example: "[vault-1, vault-2]"
      ),
      replicaDomains,
      .init(
        "recovery", .text(example: "unseal Vault"),
        "The manual step that it needs after an outage, which marks the outage as stuck."),
    ])
}
