internal import ClusterModel
package import Syntax

/// The node labels that state a failure domain.
package enum NodeLabels {
  /// The well-known topology labels, widest domain first, each followed by its deprecated name
  /// (k8s.io/api/core/v1 well_known_labels.go), and the physical host of the Sovereign Cloud Stack.
  package static let levels: [(level: String, labels: [String])] =
    ["region", "zone"].map { level in
      (
        level: level,
        labels: ["topology", "failure-domain.beta"].map { "\($0).kubernetes.io/\(level)" }
      )
    } + [("hypervisor", ["topology.scs.community/host-id"])]

  /// Returns the key and the value of a label in `key=value` form.
  package static func split(_ label: Located<String>) -> (key: String, value: Located<String>)? {
    let halves = label.value.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    return halves.count == 2 ? (String(halves[0]), label.map { _ in String(halves[1]) }) : nil
  }
}

extension [FailureDomain] {
  /// Adds the failure domain that a node label states, unless one of its type is known.
  package mutating func add(label key: String, _ value: Located<String>) {
    guard !value.value.isEmpty else { return }
    for (level, labels) in NodeLabels.levels where labels.contains(key) {
      if !contains(where: { $0.level == level }) { append(FailureDomain(level, value)) }
    }
    guard key.hasPrefix(FailureDomain.labelPrefix) else { return }
    let level = String(key.dropFirst(FailureDomain.labelPrefix.count))
    if !(map(\.level) + FailureClass.names + [""]).contains(level) {
      append(FailureDomain(level, value))
    }
  }
}
