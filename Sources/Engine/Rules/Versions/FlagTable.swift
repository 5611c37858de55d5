import ClusterModel
import Syntax

/// The flags that a control-plane component accepts, by release.
///
/// `bin/update-versions` generates the lines, which have the form `kind first-gone: names`.
struct FlagTable {
  /// The type of a flag's value.
  enum Kind: Substring {
    case bool, duration, int, float, string, list, map
  }

  struct Entry {
    let kind: Kind
    let lifetime: Lifetime
  }

  /// The flags, keyed by name.
  let entries: [Substring: Entry]

  init(_ texts: String...) {
    entries = Lifetime.table(texts.flatMap { $0.fields(at: "\n") }) { note, lifetime in
      Kind(rawValue: note).map { Entry(kind: $0, lifetime: lifetime) }
    }
  }

  /// Returns the table for a component. Each table is parsed on first use.
  static func of(_ component: Component) -> FlagTable {
    switch component {
    case .apiServer: apiServerTable
    case .controllerManager: controllerManagerTable
    case .scheduler: schedulerTable
    case .etcd: etcdTable
    }
  }

  private static let apiServerTable = FlagTable(kubernetes, apiServer)
  private static let controllerManagerTable = FlagTable(kubernetes, electors, controllerManager)
  private static let schedulerTable = FlagTable(kubernetes, electors, scheduler)
  private static let etcdTable = FlagTable(etcd)
  /// The kubelet's flags. A kubelet that fails to start runs no static pods.
  static let kubelet = FlagTable(kubeletFlags)

  /// The oldest Kubernetes release for which the tables are complete.
  static let oldestCompleteRelease = Release(major: 1, minor: 24)

  /// The newest Kubernetes release whose programs `bin/update-versions` has run. The entries for later
  /// ones are written by hand, and may lack a name.
  static let newestVerifiedRelease = Release(major: 1, minor: 34)

  /// Returns the newest release that the tables cover.
  static func newest(of component: Component) -> Release {
    component == .etcd ? Release(major: 3, minor: 7) : Release(major: 1, minor: 37)
  }

  /// Returns the new name of a renamed flag, including etcd flags that dropped `experimental-`.
  static func newName(of flag: String, _ component: Component) -> String? {
    if let name = renamedFlags[flag] { return name }
    let prefix = "experimental-"
    guard component == .etcd, flag.hasPrefix(prefix) else { return nil }
    let name = flag.dropFirst(prefix.count)
    return of(.etcd).entries[name] == nil ? nil : String(name)
  }

  private static let renamedFlags = [
    "experimental-encryption-provider-config": "encryption-provider-config",
    "service-account-api-audiences": "api-audiences",
    "experimental-cluster-signing-duration": "cluster-signing-duration",
    "lock-object-name": "leader-elect-resource-name",
    "lock-object-namespace": "leader-elect-resource-namespace",
    "log-output": "log-outputs",
  ]

  /// Flags that already had no effect when they were removed, and so are safe to delete.
  static let noOpFlags: Set<String> = [
    "etcd-quorum-read", "repair-malformed-updates",
    "deserialization-cache-size", "enable-swagger-ui", "kubelet-https", "master-service-namespace",
    "target-ram-mb", "identity-lease-duration-seconds", "identity-lease-renew-interval-seconds",
    "deleting-pods-burst", "deleting-pods-qps", "deployment-controller-sync-period",
    "enable-taint-manager", "concurrent-service-syncs", "register-retry-count",
    "horizontal-pod-autoscaler-upscale-delay", "horizontal-pod-autoscaler-downscale-delay",
    "horizontal-pod-autoscaler-use-rest-clients", "pod-eviction-timeout",
    "insecure-experimental-approve-all-kubelet-csrs-for-group", "logtostderr", "alsologtostderr",
    "add-dir-header", "skip-headers", "skip-log-headers",
    "stderrthreshold", "one-output", "log-backtrace-at", "v2-deprecation", "max-snapshots",
  ]

  /// Help for removed flags that have no direct replacement.
  static let advice: [String: String] = [
    "ca-file": "use --trusted-ca-file with --client-cert-auth",
    "peer-ca-file": "use --peer-trusted-ca-file with --peer-client-cert-auth",
    "cloud-provider": "run an external cloud-controller-manager, and remove the flag",
    "cloud-config": "pass the file to an external cloud-controller-manager, and remove the flag",
    "insecure-port": "remove the flag; only HTTPS on --secure-port is supported",
    "insecure-bind-address": "remove the flag; plain HTTP is no longer supported",
    "port": "remove the flag; only HTTPS on --secure-port is supported",
    "address": "use --bind-address",
    "pod-eviction-timeout":
      "remove the flag, and set --default-unreachable-toleration-seconds on kube-apiserver",
    "log-dir": "redirect the output, or use kube-log-runner",
    "log-file": "redirect the output, or use kube-log-runner",
    "basic-auth-file": "use OpenID Connect or client certificates",
    "algorithm-provider": "use --config with a KubeSchedulerConfiguration",
    "policy-config-file": "use --config with a KubeSchedulerConfiguration",
    "policy-configmap": "use --config with a KubeSchedulerConfiguration",
    "scheduler-name": "use --config with a KubeSchedulerConfiguration",
    "debug": "use --log-level=debug", "log-package-levels": "use --log-level",
    "enable-v2": "remove the flag; the etcd v2 API is no longer supported",
    "discovery": "use --discovery-endpoints with --discovery-token, or --initial-cluster",
  ].merging(etcdGates.mapValues { "use --feature-gates=\($0)=true" }) { own, _ in own }

  /// The feature gates that replace etcd's flags since 3.6 (server/features, ExperimentalFlagToFeatureMap).
  static let etcdGates = [
    "experimental-initial-corrupt-check": "InitialCorruptCheck",
    "experimental-compact-hash-check-enabled": "CompactHashCheck",
    "experimental-enable-lease-checkpoint": "LeaseCheckpoint",
    "experimental-enable-lease-checkpoint-persist": "LeaseCheckpointPersist",
    "experimental-stop-grpc-service-on-defrag": "StopGRPCServiceOnDefrag",
    "experimental-txn-mode-write-with-shared-buffer": "TxnModeWriteWithSharedBuffer",
  ]
}
