/// The identity of a cluster within a run.
public struct ClusterName: Sendable, Hashable {
  /// The name in the cluster's own files, or else that of its file or directory.
  public let own: String
  /// The file or directory that tells the cluster from others with the same name.
  public var path: String?
  /// The cluster's position among those with the same name and path, from 1.
  public var number = 1
  /// Whether `own` is only the name of the directory that holds the checkout.
  public var isOfCheckout = false

  public init(_ own: String) { self.own = own }

  /// Whether the name is an installer's default or a common file name, which other clusters may have too.
  public var isGeneric: Bool {
    path == nil
      && [
        "kubernetes", "cluster.local", "cluster", "default", "kubeadm", "kubeadm-config", "config",
        "inventory", "hosts", "stdin",
      ].contains(own)
  }

  /// The name to show, such as `prod`, `prod (eu/cluster.yaml)` or `prod (all.yaml) #2`.
  public var text: String {
    own + (path.map { " (\($0))" } ?? "") + (number == 1 ? "" : " #\(number)")
  }
}

extension Cluster {
  /// The parts of `name`.
  public var identity: ClusterName { stated.identity ?? ClusterName(name) }
}
