package import ClusterModel
internal import FormatSupport
internal import Syntax

/// The config keys of k3s and RKE2, which match their flag names (k3s pkg/cli/cmds/server.go, rke2
/// pkg/cli/cmds).
package enum K3sKeys {
  /// The keys that only a server accepts.
  static let server = commonKeys.union([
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

  /// The server keys that other tools' configs also use.
  private static let commonKeys: Set<String> = [
    "advertise-address", "cluster-cidr", "service-cidr", "cluster-dns", "cluster-domain", "disable",
    "cni", "ingress-controller",
  ]

  /// The keys that pass flags to a component.
  package static let arguments: [(key: String, component: Component)] = [
    ("kube-apiserver-arg", .apiServer), ("kube-controller-manager-arg", .controllerManager),
    ("kube-scheduler-arg", .scheduler), ("etcd-arg", .etcd),
  ]

  /// The keys that identify a k3s or RKE2 config.
  static let identifyingKeys = server.subtracting(commonKeys)
    .union(["node-external-ip", "kubelet-arg", "protect-kernel-defaults"])

  /// The keys that affect the control plane's topology. No other valid key is within two typos of
  /// these, and k3s silently skips unknown keys (k3s pkg/configfilearg).
  static let topologyKeys = Keywords(
    "k3s/RKE2", " and ignores it",
    usual: """
      server cluster-init tls-san datastore-endpoint disable-etcd disable-apiserver \
      disable-controller-manager disable-scheduler kube-apiserver-arg kube-controller-manager-arg \
      kube-scheduler-arg etcd-arg advertise-address node-name node-ip token secrets-encryption \
      etcd-snapshot-schedule-cron
      """,
    instead: ["K3S_TOKEN": "token", "K3S_URL": "server", "RKE2_TOKEN": "token"], maxTypos: 2)

  /// Returns the misspelled keys and other schema problems in a config.
  static func problems(in document: DataNode) -> [InputProblem] {
    document.entries.compactMap { entry in
      topologyKeys.problem(
        ConfigWord(text: bare(entry.key.text), span: entry.key.valueSpan, isQuoted: false))
    } + (KeyTable.of(.server)?.problems(in: document) ?? [])
  }

  /// Keys that only RKE2 has.
  static let rke2: Set<String> = [
    "cni", "profile", "ingress-controller", "audit-policy-file", "kube-apiserver-extra-mount",
    "etcd-extra-mount", "control-plane-resource-requests", "cloud-provider-name",
  ]

  /// The keys and packaged components that only k3s has.
  static let k3s: Set<String> = [
    "flannel-backend", "flannel-iface", "disable-network-policy", "docker",
    "traefik", "servicelb", "local-storage",
  ]

  /// Returns whether a document may be a k3s or RKE2 config, in which `server` is never a section.
  static func areKnown(in document: DataNode) -> Bool {
    document["server"].map { $0.kind == .scalar } != false
      && document.entries.contains { entry in
        let key = bare(entry.key.text)
        return topologyKeys.has(key) || server.contains(key) || identifyingKeys.contains(key)
          || ["data-dir", "node-label", "node-taint", "selinux", "debug"].contains(key)
      }
  }

  /// Returns the key without the `+` suffix with which a drop-in appends to a list.
  static func bare(_ key: String) -> String { key.hasSuffix("+") ? String(key.dropLast()) : key }
}
