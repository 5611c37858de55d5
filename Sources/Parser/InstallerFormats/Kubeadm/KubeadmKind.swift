/// The kind of a document in kubeadm's API group.
package enum KubeadmKind: String, CaseIterable {
  case master = "MasterConfiguration"
  case cluster = "ClusterConfiguration"
  case initialize = "InitConfiguration"
  case join = "JoinConfiguration"
  /// The name of `JoinConfiguration` before v1alpha3.
  case node = "NodeConfiguration"
  case status = "ClusterStatus"
  case reset = "ResetConfiguration"
  case upgrade = "UpgradeConfiguration"

  /// The API group of kubeadm's config.
  package static let group = "kubeadm.k8s.io/"

  /// The API versions that define this kind (register.go in cmd/kubeadm/app/apis/kubeadm/*).
  var versions: [KubeadmVersion] {
    switch self {
    case .master, .node: [.v1alpha1, .v1alpha2]
    case .cluster, .initialize, .join: [.v1alpha3, .v1beta1, .v1beta2, .v1beta3, .v1beta4]
    case .status: [.v1alpha3, .v1beta1, .v1beta2]
    case .reset, .upgrade: [.v1beta4]
    }
  }
}

/// A version of kubeadm's API.
enum KubeadmVersion: String, CaseIterable, Comparable {
  case v1alpha1, v1alpha2, v1alpha3, v1beta1, v1beta2, v1beta3, v1beta4

  /// Parses an `apiVersion` such as `kubeadm.k8s.io/v1beta4`.
  init?(of apiVersion: String) {
    self.init(rawValue: String(apiVersion.dropFirst(KubeadmKind.group.count)))
  }

  /// Whether `extraArgs` is a list of `{name, value}` rather than a mapping.
  var listsArguments: Bool { self == .v1beta4 }

  static func < (left: KubeadmVersion, right: KubeadmVersion) -> Bool {
    left.rawValue < right.rawValue
  }
}
