package import ClusterModel
package import InputLoading
package import ProjectConfig
package import Rules

/// The options that all commands share.
package struct Options: Sendable, Equatable {
  /// The files, directories or `-` to read; empty means the current directory.
  package var paths: [String] = []
  package var standardInputName: String?
  /// The profile for all clusters. If `nil`, it comes from the spec or the config, or is chosen
  /// automatically.
  package var profile: Profile?
  /// Failures that every cluster must survive, in addition to its other requirements.
  package var survive: [Requirements.Survive] = []
  /// The limit on every cluster's takeover time in nanoseconds, unless the cluster has a lower one.
  package var takeoverLimit: Int64?
  /// The failure rate of each type of machine, component or failure domain, which overrides a spec's.
  package var failureRates: [String: FailureRate] = [:]
  /// Whether templates and unsupported files that a scan finds are problems too.
  package var isStrict = false
  package var allowsEmpty = false

  /// Whether all inputs belong to one cluster.
  package var merges = false
  /// The Kubernetes version to assume, which overrides any version in the inputs.
  package var kubernetesVersion: String?
  /// The control-plane nodes to assume if no input gives their number.
  package var controlPlanes: AssumedMachines?
  /// The options for querying running clusters.
  package var live = LiveOptions()
  /// The commands and SSH hosts that are read for further inputs.
  package var collectors = Collectors()
  /// The time at which certificates are checked, in seconds since 1970; `nil` means now.
  package var asOf: Int?
  /// The number of threads (default: the number of processors). It does not affect the output.
  package var jobs: Int?
  /// Whether signatures and other filters may skip files. Tests turn them off, which must change no answer.
  package var usesShortcuts = true
  /// The rules or categories to run; empty means all.
  package var selected: Set<String> = []
  package var ignored: Set<String> = []
  /// The severity overrides, by rule or category. They apply to every case of a rule.
  package var severities: [String: Severity] = [:]

  package var configuration = ConfigurationChoice.nearest
  /// The known findings that do not fail a check.
  package var baseline: Baseline?
  /// The path of the baseline, if the command line gives it.
  package var baselinePath: String?

  package init() {}
}
