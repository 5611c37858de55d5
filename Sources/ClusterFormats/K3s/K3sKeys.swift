internal import ClusterModel
internal import Syntax

/// The keys of RKE2's and k3s' configuration, which are the flags of their commands
/// (k3s pkg/cli/cmds/server.go, rke2 pkg/cli/cmds).
enum K3sKeys {
  /// Keys that only a server knows, and nobody else uses at the top of a file.
  static let server = common.union([
    "cluster-init", "datastore-endpoint", "datastore-cafile", "datastore-certfile",
    "datastore-keyfile", "tls-san", "kube-apiserver-arg", "kube-controller-manager-arg",
    "kube-scheduler-arg", "etcd-arg", "kube-cloud-controller-manager-arg",
    "write-kubeconfig-mode", "write-kubeconfig-group", "etcd-snapshot-schedule-cron",
    "etcd-snapshot-retention", "etcd-snapshot-dir", "etcd-snapshot-name", "etcd-expose-metrics",
    "etcd-disable-snapshots", "etcd-s3", "disable-etcd", "disable-apiserver",
    "disable-controller-manager", "disable-scheduler", "flannel-backend", "secrets-encryption",
    "agent-token", "disable-cloud-controller", "disable-kube-proxy", "disable-network-policy",
    "egress-selector-mode", "cluster-reset", "embedded-registry", "disable-helm-controller",
    "servicelb-namespace", "service-node-port-range", "audit-policy-file",
    "etcd-extra-mount", "kube-apiserver-extra-mount",
  ])

  /// Keys of a server that others use at the top of a file, too.
  private static let common: Set<String> = [
    "advertise-address", "cluster-cidr", "service-cidr", "cluster-dns", "cluster-domain", "disable",
    "cni", "ingress-controller",
  ]

  /// Keys that hand flags on to a component.
  static let arguments: [(key: String, component: Component)] = [
    ("kube-apiserver-arg", .apiServer), ("kube-controller-manager-arg", .controllerManager),
    ("kube-scheduler-arg", .scheduler), ("etcd-arg", .etcd),
  ]

  /// Keys that tell that a file is one of theirs.
  static let telling = server.subtracting(common)
    .union(["node-external-ip", "kubelet-arg", "protect-kernel-defaults"])

  /// Keys that decide how the control plane stands: no other is called so with two slips, and one that it
  /// does not know is skipped (k3s pkg/configfilearg).
  static let deciding = Keywords(
    "k3s/RKE2", " and ignores it",
    usual: """
      server cluster-init tls-san datastore-endpoint disable-etcd disable-apiserver \
      disable-controller-manager disable-scheduler kube-apiserver-arg kube-controller-manager-arg \
      kube-scheduler-arg etcd-arg advertise-address node-name node-ip token secrets-encryption \
      etcd-snapshot-schedule-cron
      """,
    instead: ["K3S_TOKEN": "token", "K3S_URL": "server", "RKE2_TOKEN": "token"], mostSlips: 2)

  /// Keys of a configuration that are nearly one that decides.
  static func problems(in document: DataNode) -> [InputProblem] {
    document.entries.compactMap { entry in
      deciding.problem(
        ConfigWord(text: bare(entry.key.text), span: entry.key.valueSpan, isQuoted: false))
    } + (KeyTable.of(.server)?.problems(in: document) ?? [])
  }

  /// Keys that only RKE2 has.
  static let rke2: Set<String> = [
    "cni", "profile", "ingress-controller", "audit-policy-file", "kube-apiserver-extra-mount",
    "etcd-extra-mount", "control-plane-resource-requests", "cloud-provider-name",
  ]

  /// Keys that only k3s has, and what it alone brings along.
  static let k3s: Set<String> = [
    "flannel-backend", "flannel-iface", "disable-network-policy", "secrets-encryption", "docker",
    "traefik", "servicelb", "local-storage",
  ]

  /// Whether a document may be a configuration of theirs: `server` is an address, and no section.
  static func areKnown(in document: DataNode) -> Bool {
    document["server"].map { $0.kind == .scalar } != false
      && document.entries.contains { entry in
        let key = bare(entry.key.text)
        return deciding.has(key) || server.contains(key) || telling.contains(key)
          || ["data-dir", "node-label", "node-taint", "selinux", "debug"].contains(key)
      }
  }

  /// A key ends with `+` in a drop-in that adds to a list instead of replacing it.
  static func bare(_ key: String) -> String { key.hasSuffix("+") ? String(key.dropLast()) : key }
}
