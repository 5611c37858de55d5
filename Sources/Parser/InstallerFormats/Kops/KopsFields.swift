internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

/// Maps between the camelCase component fields of kOps and command-line flags
/// (pkg/apis/kops/componentconfig.go).
package enum KopsFields {
  /// The fields whose flag is not simply the field name in kebab case.
  private static let irregularFlagNames: [String: String] = [
    "logFormat": "logging-format", "logLevel": "v",
    "compactionInterval": "etcd-compaction-interval", "etcdCaFile": "etcd-cafile",
    "etcdCertFile": "etcd-certfile", "etcdKeyFile": "etcd-keyfile",
    "apiServerCount": "apiserver-count", "auditLogMaxAge": "audit-log-maxage",
    "auditLogMaxBackups": "audit-log-maxbackup", "auditLogMaxSize": "audit-log-maxsize",
    "authenticationConfigFile": "authentication-config",
    "requestheaderExtraHeaderPrefixes": "requestheader-extra-headers-prefix",
    "serviceAccountJWKSURI": "service-account-jwks-uri", "enableProfiling": "profiling",
    "enableContentionProfiling": "contention-profiling", "kubeAPIQPS": "kube-api-qps",
    "allocateNodeCIDRs": "allocate-node-cidrs",
    "concurrentHorizontalPodAustoscalerSyncs": "concurrent-horizontal-pod-autoscaler-syncs",
    "endpointSliceUpdatesBatchPeriod": "endpointslice-updates-batch-period",
    "leaderElectRenewDeadlineDuration": "leader-elect-renew-deadline",
  ]

  /// The fields that do not correspond to a flag.
  private static let nonFlagFields: Set<String> = [
    "image", "disableBasicAuth", "appendAdmissionPlugins", "additionalServiceAccountIssuers",
    "cpuRequest", "cpuLimit", "memoryRequest", "memoryLimit", "env", "usePolicyConfigMap",
    "maxPersistentVolumes", "qps", "burst", "leaderElection",
  ]

  private static let fields = Dictionary(
    irregularFlagNames.map { ($0.value, $0.key) }, uniquingKeysWith: { first, _ in first })

  /// Returns the flag that a field sets, if any.
  static func flag(of field: String) -> String? {
    if let name = irregularFlagNames[field] { return name }
    return nonFlagFields.contains(field) ? nil : kebabCased(field)
  }

  /// Returns the field that sets a flag.
  package static func field(of flag: String) -> String {
    if let field = fields[flag] { return field }
    let words = flag.split(separator: "-")
    return words.dropFirst().reduce(words.first.map(String.init) ?? "") { result, word in
      result
        + acronyms.reduce(word.prefix(1).uppercased() + word.dropFirst()) {
          $0.inLowercase == $1.inLowercase ? $1 : $0
        }
    }
  }

  private static let acronyms = ["CA", "IP", "TTL", "CIDR", "RBAC", "RC", "GC", "API"]

  /// Converts `nodeCIDRMaskSize` to `node-cidr-mask-size`, treating a run of capitals as one word.
  private static func kebabCased(_ field: String) -> String {
    var result = ""
    let letters = Array(field)
    for (index, letter) in letters.enumerated() {
      let isBoundary =
        letter.isUppercase && index > 0
        && (!letters[index - 1].isUppercase
          || (letters.indices.contains(index + 1) && letters[index + 1].isLowercase))
      if isBoundary { result += "-" }
      result += letter.lowercased()
    }
    return result
  }

  /// Returns a component's flags, including those nested under `leaderElection`.
  static func flagSets(
    _ settings: DataNode, key: DataNode, component: Component, facts: FactReader
  ) -> [FlagSet] {
    var sets = [set(settings, key: key, component: component, facts: facts)]
    if let election = settings.entry("leaderElection"),
      let node = facts.mapping(election.value, "\(key.text).leaderElection")
    {
      sets.append(set(node, key: election.key, component: component, facts: facts))
    }
    return sets.filter { !$0.flags.isEmpty }
  }

  private static func set(
    _ settings: DataNode, key: DataNode, component: Component, facts: FactReader
  ) -> FlagSet {
    var flags: [Flag] = []
    for entry in settings.entries {
      guard entry.key.kind == .scalar, let name = flag(of: entry.key.text), !entry.value.isNull,
        let value = text(of: entry.value)
      else { continue }
      flags.append(Flag(name, facts.flagValue(Located(value, entry.value.valueSpan)), in: entry))
    }
    return FlagSet(
      component: component, flags: flags, style: .mapping(stringsOnly: false), anchor: key.span,
      format: .kops)
  }

  /// Formats a flag value: a list as `a,b` and a mapping as `k=v,k=v`. Nested values are dropped.
  private static func text(of node: DataNode) -> String? {
    switch node.kind {
    case .scalar: node.text
    case .sequence: node.texts.map(\.value).joined(separator: ",")
    case .mapping:
      node.entries.filter { $0.key.kind == .scalar && $0.value.kind == .scalar }
        .map { "\($0.key.text)=\($0.value.text)" }.joined(separator: ",")
    }
  }
}
