import ClusterModel
import Syntax

/// Distinguishes a failure domain type that a cluster does not use from a misspelled one.
enum LevelName {
  /// The types that Kubernetes has topology labels for.
  private static let kubernetesLevels = ["zone", "region"]
  private static let commonLevels = ["rack", "site", "datacenter", "room", "host", "datastore"]
  private static let synonyms: [String: [String]] = [
    "az": ["zone"], "availability-zone": ["zone"], "availabilityzone": ["zone"],
    "dc": ["datacenter", "site"], "datacentre": ["datacenter"], "data-center": ["datacenter"],
    "server": ["machine"], "vm": ["machine"], "host": ["machine"], "instance": ["machine"],
    "lb": ["load-balancer"], "etcd": ["etcd-member"],
  ]

  /// Returns whether a name that the cluster does not use is plausible, so that only the facts are
  /// missing. A spec that defines its own types is expected to require one of those.
  static func isPlausible(_ name: String, in cluster: Cluster, isOwn: Bool) -> Bool {
    FailureClass.names.contains(name) || kubernetesLevels.contains(name)
      || commonLevels.contains(name) && (cluster.levels.isEmpty || !isOwn)
  }

  /// Returns the name that was probably meant.
  static func suggestion(for name: String, in cluster: Cluster) -> String? {
    let lower = name.inLowercase
    if let meant = synonyms[lower] ?? synonyms[String(lower.dropLast(lower.hasSuffix("s") ? 1 : 0))]
    {
      return meant.first(where: cluster.levels.contains) ?? meant.first
    }
    let all = (cluster.levels + FailureClass.names + kubernetesLevels + commonLevels).filter {
      $0 != name
    }
    return Spelling.nearest(to: name, among: all)
  }
}
