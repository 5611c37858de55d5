package import ClusterModel
package import Discovery
package import Rules
package import Settings

/// What a run is asked for, whatever the command.
package struct Options: Sendable {
  /// Files, folders, or `-`; none means the current folder.
  package var paths: [String] = []
  package var standardInputName: String?
  /// `nil`: as the documents say, else chosen by whether high availability is claimed.
  package var profile: Profile?
  /// Failures that every cluster must survive, in addition to its other requirements.
  package var survive: [Requirements.Survive] = []
  /// Templated and foreign files met in a folder are problems too.
  package var isStrict = false
  package var allowsEmpty = false
  /// Everything given is one cluster.
  package var merges = false
  /// Clusters are taken to be of this version of Kubernetes, whatever documents say.
  package var kubernetesVersion: String?
  /// The control-plane machines of clusters of which no document says how many there are.
  package var controlPlanes: AssumedMachines?
  /// How running clusters are asked.
  package var live = LiveOptions()
  /// The time at which certificates are checked, in seconds since 1970; `nil` means now.
  package var asOf: Int?
  /// How many threads read and judge; `nil`: as many as there are processors. What is said does not
  /// depend on it.
  package var jobs: Int?
  /// Rules or categories to run, by name; empty means all.
  package var selected: Set<String> = []
  package var ignored: Set<String> = []
  /// Severities asked for by name; they replace all grades of a rule.
  package var severities: [String: Severity] = [:]

  package var configuration = ConfigurationChoice.nearest
  /// Findings that are accepted for now.
  package var baseline: Baseline?

  package init() {}
}
