import ClusterModel
import Syntax

/// Distinguishes a failure domain type that a cluster does not use from a misspelled one.
enum LevelName {
  private static let synonyms = [
    "server": "machine", "vm": "machine", "host": "machine", "instance": "machine",
    "lb": "load-balancer", "etcd": "etcd-member",
  ]

  /// Returns whether a name that the cluster does not use is plausible, so that only the facts are
  /// missing. A spec that defines its own types is expected to require one of those.
  static func isPlausible(_ name: String, in cluster: Cluster, isOwn: Bool) -> Bool {
    FailureClass.names.contains(name) || DomainType(name).has(.labeled)
      || DomainType.known.contains { $0.name == name } && (cluster.levels.isEmpty || !isOwn)
  }

  /// Returns the name that was probably meant.
  static func suggestion(for name: String, in cluster: Cluster) -> String? {
    let known = DomainType.known.map(\.name)
    let word = String(name.inLowercase.dropLast(name.hasSuffix("s") ? 1 : 0))
    return synonyms[word] ?? DomainType.stated(by: word).map(\.name).first { $0 != name }
      ?? Spelling.nearest(
        to: name, among: (cluster.levels + FailureClass.names + known).filter { $0 != name })
  }
}
