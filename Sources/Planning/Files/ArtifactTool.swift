/// The tools that a plan can generate configuration for.
package enum ArtifactTool: String, Sendable, CaseIterable {
  case kubeadm, systemd, haproxy, nginx, keepalived, kubespray

  /// The part of the cluster that a tool manages. Two tools of the same kind would conflict.
  enum Kind: String {
    case controlPlane = "the control plane"
    case proxy = "the load balancer port"
    case address = "the VIP"
  }

  var kind: Kind {
    switch self {
    case .kubeadm, .systemd, .kubespray: .controlPlane
    case .haproxy, .nginx: .proxy
    case .keepalived: .address
    }
  }
}
