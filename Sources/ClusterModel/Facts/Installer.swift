/// The tools that install a control plane, and the setting by which each gives the API an address
/// that survives the loss of a node.
public enum Installer: CaseIterable, Sendable {
  case kubeadm, kubespray, k3sAnsible, rke2Ansible, k0s, talos, omni, hetznerK3s, openShift
  case assistedInstaller, eksAnywhere, kubeKey, kubeOne, kOps, clusterAPI, k3d, kind

  /// The instruction that puts a load balancer or VIP in front of the API servers; `nil` if the
  /// installer always provides one.
  public var sharedAddressStep: String? {
    switch self {
    case .kubeadm: "set `controlPlaneEndpoint` to a load balancer or VIP"
    case .kubespray:
      "set `loadbalancer_apiserver`, or `kube_vip_address` with `kube_vip_enabled` and "
        + "`kube_vip_controlplane_enabled`"
    case .k3sAnsible: "set `api_endpoint` to a load balancer or VIP"
    case .rke2Ansible: "set `rke2_ha_mode: true`, and `rke2_api_ip` to an unused address"
    case .k0s:
      "set `spec.api.externalAddress` to a load balancer, or enable "
        + "`spec.network.controlPlaneLoadBalancing` and `nodeLocalLoadBalancing`"
    case .talos: "set `vip.ip` on each control-plane node's interface, and use it as the endpoint"
    case .hetznerK3s: "set `create_load_balancer_for_the_kubernetes_api: true`"
    case .openShift: "set `apiVIPs` under `platform`"
    case .assistedInstaller: "set `spec.apiVIPs`"
    case .eksAnywhere: "set `spec.controlPlaneConfiguration.endpoint.host` to an unused address"
    case .kubeKey: "set `controlPlaneEndpoint.address` to a load balancer or VIP"
    case .kubeOne: "set `apiEndpoint.host` to a load balancer or VIP"
    case .kOps: "set `spec.api.loadBalancer`"
    case .clusterAPI: "set `spec.controlPlaneEndpoint` to a load balancer or VIP"
    case .omni, .k3d, .kind: nil
    }
  }

  /// Whether the nodes are containers on one host, which is how clusters for tests are run.
  public var isThrowaway: Bool { self == .k3d || self == .kind }

}

extension Cluster {
  /// The tool that installs the cluster, if its files show one. Most tools run kubeadm themselves.
  public var installer: Installer? {
    let known = formats.compactMap(\.traits.installer)
    return stated.installer ?? known.first { $0 != .kubeadm } ?? known.first
  }
}
