internal import ClusterModel
internal import Syntax

/// The tool that manages a cluster, which determines the runbook's commands.
package enum MigrationTool: String, CaseIterable, Sendable {
  case kubeadm, kubespray, kops
  case clusterAPI = "cluster-api"
  /// No tool: etcd is managed manually with etcdctl.
  case none

  /// The display name.
  var title: String {
    switch self {
    case .kubeadm: "kubeadm"
    case .kubespray: "kubespray"
    case .kops: "kOps"
    case .clusterAPI: "Cluster API"
    case .none: "nobody"
    }
  }

  /// The tool's entry in the table of repairs.
  var repairer: Repairer {
    switch self {
    case .kubeadm: .kubeadm
    case .kubespray: .kubespray
    case .kops: .kops
    case .clusterAPI: .clusterAPI
    case .none: .etcd
    }
  }

  /// Returns the tool whose config files describe one of the clusters, if any.
  static func detected(in clusters: [Cluster]) -> MigrationTool? {
    if clusters.contains(where: { $0.detectedDistribution != nil }) { return nil }
    let repairers = clusters.map(\.repairer)
    return [.kops, .clusterAPI, .kubespray, .kubeadm].first { repairers.contains($0.repairer) }
  }

  /// Returns the name of an unsupported tool that manages etcd itself, if one is detected.
  static func unsupportedTool(in clusters: [Cluster]) -> String? {
    clusters.compactMap(\.detectedDistribution).first?.rawValue
      ?? clusters.flatMap(\.formats).first { $0.traits.membership == .otherTool }?.rawValue
  }

  /// Returns whether the tool adds a member as a learner first. kubeadm does by default since 1.29
  /// (feature gate EtcdLearnerMode). kubespray's `join_etcd_member.yml` and kOps's etcd-manager add
  /// voting members.
  func addsLearners(version: KubernetesVersion?) -> Bool {
    switch self {
    case .kubeadm, .clusterAPI: version.map { ($0.major, $0.minor) >= (1, 29) } ?? true
    case .kubespray, .kops: false
    case .none: true
    }
  }
}
