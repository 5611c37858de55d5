internal import ClusterModel
internal import Syntax

/// The managing tools for which `migrate` plans a full runbook.
enum MigrationTool: CaseIterable, Sendable {
  case kubeadm, kubespray, kops, clusterAPI
  /// No tool: etcd is managed manually with etcdctl.
  case none

  init?(_ tool: ManagingTool) {
    guard let match = Self.allCases.first(where: { $0.managingTool == tool }) else { return nil }
    self = match
  }

  /// The display name.
  var title: String { managingTool.rawValue }

  var managingTool: ManagingTool {
    switch self {
    case .kubeadm: .kubeadm
    case .kubespray: .kubespray
    case .kops: .kops
    case .clusterAPI: .clusterAPI
    case .none: .etcd
    }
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
