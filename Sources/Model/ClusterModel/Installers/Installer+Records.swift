/// The record of each installer.
extension Installer {
  // MARK: kubeadm, and the installers that run it

  /// kubeadm by itself.
  public static let kubeadm = Installer(
    name: "kubeadm", tool: .kubeadm, defaults: .upstream,
    configs: [.kubeadmV1beta4, .kubeadmV1beta3],
    runbook: .kubeadm, hasRecoveryPage: true, recoveryMethod: "a snapshot restore",
    sharedAddressStep: "set `controlPlaneEndpoint` to a load balancer or VIP")

  /// Other playbooks copy kubespray's inventory, so that alone shows no tool. The defaults are in
  /// roles/etcd_defaults/defaults/main.yml. Its path to the API depends on the release; see `Path.ofKubespray`.
  public static let kubespray = Installer(
    name: "kubespray", tool: nil,
    defaults: InstallerDefaults(
      etcd: .init(heartbeat: 250, election: 5_000), listsAllMembers: true),
    configs: [.kubespray], runbook: .kubespray, hasRecoveryPage: true,
    recoveryMethod: "a snapshot restore",
    etcdHosts: .any,
    sharedAddressStep:
      "set `loadbalancer_apiserver.address` to a load balancer or VIP; to run kube-vip there, set "
      + "`kube_vip_address` to the same address, and `kube_vip_enabled`, "
      + "`kube_vip_controlplane_enabled`, `kube_vip_arp_enabled` and `kube_proxy_strict_arp` to true"
  )

  /// Cluster API. Each kind of control plane has its own config, which its reader selects.
  public static let clusterAPI = Installer(
    name: "Cluster API", tool: .clusterAPI, defaults: .upstream, runbook: .clusterAPI,
    hasRecoveryPage: true,
    sharedAddressStep: "set `spec.controlPlaneEndpoint` to an existing load balancer or VIP")

  /// The defaults are those of KubeKey's own etcd units (etcd_env.go). Its readers replace them if kubeadm runs etcd.
  public static let kubeKey = Installer(
    name: "KubeKey", tool: .kubeKey,
    defaults: InstallerDefaults(
      etcd: .init(heartbeat: 250, election: 5_000), listsAllMembers: true),
    configs: [.kubeKey4], etcdHosts: .any,
    sharedAddressStep:
      "set `controlPlaneEndpoint.address` to an unused address, and `internalLoadbalancer: kube-vip` "
      + "(in KubeKey 4, `kube_vip.address` and `type: kube-vip` under `control_plane_endpoint`)")

  /// KubeOne.
  public static let kubeOne = Installer(
    name: "KubeOne", tool: .kubeOne, defaults: .upstream,
    sharedAddressStep: "set `apiEndpoint.host` to a load balancer or VIP")

  /// EKS Anywhere.
  public static let eksAnywhere = Installer(
    name: "EKS Anywhere", tool: .eksAnywhere, defaults: .upstream,
    sharedAddressStep: "set `spec.controlPlaneConfiguration.endpoint.host` to an unused address")

  /// sealos.
  public static let sealos = Installer(name: "sealos", tool: .sealos, defaults: .upstream)

  /// kind.
  public static let kind = Installer(
    name: "kind", tool: .kind, defaults: .upstream, isThrowaway: true)

  // MARK: k3s, RKE2 and RKE

  /// These allow for slow disks (k3s pkg/etcd/etcd.go, RKE cluster/defaults.go).
  private static let rancherEtcd = EtcdTiming.Defaults(heartbeat: 500, election: 5_000)

  /// k3s, which runs every component in one process.
  public static let k3s = Installer(
    name: "k3s", tool: .k3s, defaults: InstallerDefaults(etcd: rancherEtcd), configs: [.k3s],
    hasRecoveryPage: true, recoveryMethod: "`k3s server --cluster-reset`", etcdHosts: .embedded,
    effectOfLostLease:
      "on k3s, a lost lease restarts the whole server, including its API server and etcd member")

  /// RKE2, which runs the components as separate pods.
  public static let rke2 = Installer(
    name: "RKE2", tool: .rke2, defaults: InstallerDefaults(etcd: rancherEtcd), configs: [.rke2],
    hasRecoveryPage: true, recoveryMethod: "`rke2 server --cluster-reset`", etcdHosts: .embedded)

  /// RKE. The etcd of a node with an `internal_address` listens only on that (cluster/plan.go).
  public static let rke = Installer(
    name: "RKE", tool: .rke, defaults: InstallerDefaults(etcd: rancherEtcd, listsAllMembers: true),
    configs: [.rke], etcdHosts: .any, etcdListensOnLoopback: false)

  /// The playbooks of k3s-ansible.
  public static let k3sAnsible = k3s.wrapped(
    by: "k3s-ansible", sharedAddressStep: "set `api_endpoint` to an existing load balancer or VIP")

  /// The Ansible role of lablabs.
  public static let rke2Ansible = rke2.wrapped(
    by: "ansible-role-rke2",
    sharedAddressStep: "set `rke2_ha_mode: true`, and `rke2_api_ip` to an unused address")

  /// hetzner-k3s.
  public static let hetznerK3s = k3s.wrapped(
    by: "hetzner-k3s",
    sharedAddressStep:
      "set `create_load_balancer_for_the_kubernetes_api: true`, and use the kubeconfig context that "
      + "is named after the cluster")

  /// k3d.
  public static let k3d = k3s.wrapped(by: "k3d", isThrowaway: true)

  // MARK: Other distributions

  /// k0s and k0sctl.
  public static let k0s = Installer(
    name: "k0s", tool: .k0s, defaults: .upstream, configs: [.k0s], hasRecoveryPage: true,
    recoveryMethod: "`k0s restore`", etcdHosts: .embedded,
    sharedAddressStep:
      "set `spec.api.externalAddress` to a load balancer for ports 6443, 8132 and 9443",
    sharedAddressStepBesideNodeProxies:
      "enable `spec.network.controlPlaneLoadBalancing`, with `virtualIPs` and `authPass` under "
      + "`keepalived.vrrpInstances`")

  /// Talos, and the tools that generate its machine configs.
  public static let talos = Installer(
    name: "Talos", tool: .talos, defaults: .upstream, configs: [.talos], hasRecoveryPage: true,
    recoveryMethod: "`talosctl bootstrap --recover-from`", etcdHosts: .embedded,
    sharedAddressStep:
      "give each control-plane node a `Layer2VIPConfig` (`vip.ip` before Talos 1.12), and use that "
      + "address as the endpoint", renewsCertificates: true)

  /// Omni, which changes the members of its Talos clusters itself.
  public static let omni = Installer(name: "Omni", tool: .omni, defaults: .upstream)

  /// kOps.
  public static let kOps = Installer(
    name: "kOps", tool: .kops, defaults: .upstream, configs: [.kOps], runbook: .kops,
    hasRecoveryPage: true,
    sharedAddressStep:
      "set `spec.api.loadBalancer.type` to Public or Internal, with `class: Network` on AWS",
    reasonToReplaceMovedNodes:
      "kOps cannot move an etcd member's volumes to another zone, so edit a copy of the "
      + "config and follow `haplan migrate OLD NEW`")

  /// The defaults are in bindata/assets/config/defaultconfig.yaml and kubeconfig-cm.yaml of each component's
  /// operator, and in cluster-kube-apiserver-operator pkg/operator/configobservation/etcdendpoints. The operators
  /// revert any change to the timings.
  public static let openShift = Installer(
    name: "OpenShift", tool: .openShift,
    defaults: InstallerDefaults(
      leases: [.controllerManager: .seconds(15, 12, 3), .scheduler: .seconds(137, 107, 26)],
      connectsToEndpoint: true, listsAllMembers: true), hasRecoveryPage: true,
    sharedAddressStep:
      "set `apiVIPs` and `ingressVIPs` under the platform to unused addresses; with `platform: none`, "
      + "point `api` and `api-int` in DNS at a load balancer", renewsCertificates: true,
    allowsRetiming: false)

  /// OpenShift's etcd on Azure and IBM Cloud (cluster-etcd-operator pkg/etcdenvvar/etcd_env.go).
  public static let openShiftOnSlowDisks = EtcdTiming.Defaults(heartbeat: 500, election: 2_500)

  /// OpenShift's assisted installer.
  public static let assistedInstaller = openShift.wrapped(
    by: "the assisted installer",
    sharedAddressStep:
      "set `spec.apiVIPs` and `spec.ingressVIPs` to unused addresses, without `userManagedNetworking`"
  )

  /// The defaults are in microk8s-resources/default-args. kubelite runs every component in one process.
  public static let microK8s = Installer(
    name: "MicroK8s", tool: .microK8s,
    defaults: InstallerDefaults(
      leases: [.controllerManager: .seconds(60, 30, 2), .scheduler: .seconds(60, 30, 2)]),
    hasRecoveryPage: true,
    effectOfLostLease:
      "on MicroK8s, a lost lease restarts kubelite, including its API server and kubelet")

  // MARK: No particular installer

  /// An installer that haplan knows nothing about.
  static let unknown = Installer(name: "another installer", tool: .other, defaults: nil)

  /// No installer: etcd is managed with etcdctl.
  static let manual = Installer(
    name: "etcd", tool: .etcd, defaults: .upstream, runbook: .etcdctl, hasRecoveryPage: true,
    recoveryMethod: "a snapshot restore", etcdHosts: .any)

  /// Returns the record of a tool that runs this installer, and has its own setting for the endpoint.
  private func wrapped(by name: String, sharedAddressStep: String? = nil, isThrowaway: Bool = false)
    -> Installer
  {
    var wrapper = self
    (wrapper.name, wrapper.sharedAddressStep, wrapper.isThrowaway) = (
      name, sharedAddressStep, isThrowaway
    )
    return wrapper
  }
}

extension ManagingTool {
  /// The tool's record. The switch has no default, so that a new tool does not get another's by accident.
  public var installer: Installer {
    switch self {
    case .microK8s: .microK8s
    case .rke2: .rke2
    case .k3s: .k3s
    case .k0s: .k0s
    case .talos: .talos
    case .openShift: .openShift
    case .kops: .kOps
    case .clusterAPI: .clusterAPI
    case .rke: .rke
    case .kubeKey: .kubeKey
    case .kubespray: .kubespray
    case .kubeadm: .kubeadm
    case .kubeOne: .kubeOne
    case .sealos: .sealos
    case .kind: .kind
    case .eksAnywhere: .eksAnywhere
    case .omni: .omni
    case .other: .unknown
    case .etcd: .manual
    }
  }
}

extension LeaseTimings {
  fileprivate static func seconds(_ lease: Int64, _ renewDeadline: Int64, _ retryPeriod: Int64)
    -> LeaseTimings
  {
    LeaseTimings(
      lease: lease * second, renewDeadline: renewDeadline * second,
      retryPeriod: retryPeriod * second)
  }
}
