internal import ClusterModel

/// The tools that a plan can generate configuration for.
package enum ArtifactTool: String, Sendable, CaseIterable {
  case kubeadm, systemd, haproxy, nginx, keepalived, kubespray, k3s, rke2, talos
  case kubeVIP = "kube-vip"

  /// The part of the cluster that a tool manages. Two tools of the same kind would conflict.
  enum Kind: String {
    case controlPlane = "the control plane"
    case proxy = "the load balancer port"
    case address = "the VIP"
  }

  var kind: Kind {
    switch self {
    case .kubeadm, .systemd, .kubespray, .k3s, .rke2, .talos: .controlPlane
    case .haproxy, .nginx: .proxy
    case .keepalived, .kubeVIP: .address
    }
  }

  /// Whether the tool runs an etcd member on every control-plane node. These tools also disable anonymous
  /// requests, so a load balancer cannot read `/readyz`.
  var embedsEtcd: Bool { ManagingTool(option: rawValue)?.installer.etcdHosts == .embedded }

  var balancerKind: LoadBalancer.Kind? { LoadBalancer.Kind(rawValue: rawValue) }
}
