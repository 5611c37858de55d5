internal import Syntax

/// The settings behind the failover times in which an installer differs from Kubernetes and etcd.
public struct InstallerDefaults: Sendable, Equatable {
  /// The leader election timings of each component that has its own.
  public var leases: [Component: LeaseTimings] = [:]
  /// The timings of the etcd that the installer runs, if it sets any.
  public var etcd: EtcdTiming.Defaults?
  /// Whether the controller manager and the scheduler connect through the control-plane endpoint.
  public var connectsToEndpoint = false
  /// Whether each API server lists every member of a stacked etcd.
  public var listsAllMembers = false

  /// kubeadm, and the installers that keep its defaults: Cluster API, kind, KubeOne, sealos and EKS Anywhere. kOps,
  /// k0s and Talos set none of these either.
  public static let upstream = InstallerDefaults()

  /// k3s, RKE2 and RKE allow for slow disks (k3s pkg/etcd/etcd.go).
  public static let rancher = InstallerDefaults(etcd: .init(heartbeat: 500, election: 5_000))

  /// roles/etcd_defaults/defaults/main.yml. Its path to the API depends on the release; see `Path.ofKubespray`.
  public static let kubespray = InstallerDefaults(etcd: .init(heartbeat: 250, election: 5_000))

  /// The template in etcd_env.go, which `etcd.type: kubeadm` does not use.
  public static let kubeKey = InstallerDefaults(etcd: .init(heartbeat: 250, election: 5_000))

  /// microk8s-resources/default-args/kube-controller-manager and kube-scheduler.
  public static let microK8s = InstallerDefaults(
    leases: [.controllerManager: seconds(60, 30, 2), .scheduler: seconds(60, 30, 2)])

  /// bindata/assets/config/defaultconfig.yaml and kubeconfig-cm.yaml of each component's operator, and
  /// cluster-kube-apiserver-operator pkg/operator/configobservation/etcdendpoints.
  public static let openShift = InstallerDefaults(
    leases: [.controllerManager: seconds(15, 12, 3), .scheduler: seconds(137, 107, 26)],
    connectsToEndpoint: true, listsAllMembers: true)

  /// OpenShift's etcd on Azure and IBM Cloud (cluster-etcd-operator pkg/etcdenvvar/etcd_env.go).
  public static let openShiftOnSlowDisks = InstallerDefaults(
    etcd: .init(heartbeat: 500, election: 2_500))

  private static func seconds(_ lease: Int64, _ renewDeadline: Int64, _ retryPeriod: Int64)
    -> LeaseTimings
  {
    let second = LeaseTimings.second
    return LeaseTimings(
      lease: lease * second, renewDeadline: renewDeadline * second,
      retryPeriod: retryPeriod * second)
  }
}

extension ManagingTool {
  /// The tool's defaults; `nil` if the name does not show them. The switch has no default, so that a new tool
  /// does not get those of Kubernetes by accident.
  public var defaults: InstallerDefaults? {
    switch self {
    case .kubeadm, .clusterAPI, .kops, .k0s, .talos, .etcd: .upstream
    case .k3s, .rke2: .rancher
    case .kubespray: .kubespray
    case .microK8s: .microK8s
    case .openShift: .openShift
    case .other: nil
    }
  }
}

extension Cluster {
  /// The defaults of the cluster's installer, or `nil` if it has one whose defaults haplan does not know.
  public var installerDefaults: InstallerDefaults? {
    if formats.contains(.rke) { return .rancher }
    if let known = (managingTool ?? .etcd).defaults { return known }

    let hasKubeKeyEtcd = flagSets.contains {
      $0.format == .kubekey && $0.component == .etcd && $0.style == .derived
    }
    if hasKubeKeyEtcd { return .kubeKey }

    let keepsUpstream = [.kubeKey, .kubeOne, .kind, .eksAnywhere, .omni].contains(installer)
    return keepsUpstream || formats.contains(.sealos) || formats.contains(.k3s) ? .upstream : nil
  }

  /// Returns whether a component has its default flags, although the input shows none of its replicas. A kubeadm
  /// config has every flag that differs from its default, even if it lists no nodes.
  public func isKnownToHaveDefaultFlags(_ component: Component) -> Bool {
    stated.hasKubeadmSettings && !isControlPlaneComplete && invocations(of: component).isEmpty
  }

  /// Returns the leader election timings that a component has unless the user sets others.
  public func defaultLeaseTimings(of component: Component) -> LeaseTimings {
    installerDefaults?.leases[component] ?? .standard
  }
}

extension InstallerDefaults {
  /// The flags that set the installer's timings for etcd; none if it keeps etcd's own.
  public var etcdFlags: [(String, String)] { etcd?.flags ?? [] }
}
