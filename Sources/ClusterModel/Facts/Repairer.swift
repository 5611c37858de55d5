internal import Syntax

/// The tool whose procedure repairs a cluster. The raw value is its name in messages.
public enum Repairer: String, CaseIterable, Sendable {
  /// No tool: etcd is managed manually with etcdctl.
  case etcd
  case kubeadm, kubespray, k3s
  case rke2 = "RKE2"
  case talos = "Talos"
  case k0s
  case kops = "kOps"
  case clusterAPI = "Cluster API"
  case openShift = "OpenShift"
  case microK8s = "MicroK8s"

  /// The name of the `explain` page with its procedures.
  public var page: String { "recovery-" + rawValue.inLowercase.replacing(" ", with: "-") }

  /// The way in which it restores a lost quorum, if the procedure has a well-known name.
  public var recoveryMethod: String? {
    switch self {
    case .etcd, .kubeadm: "a snapshot restore"
    case .kubespray: nil
    case .k3s, .rke2: "`\(rawValue.inLowercase) server --cluster-reset`"
    case .talos: "`talosctl bootstrap --recover-from`"
    case .k0s: "`k0s restore`"
    case .kops, .clusterAPI, .openShift, .microK8s: nil
    }
  }
}

extension Cluster {
  /// The tool that repairs the cluster; `nil` if etcd is managed by a tool without a known procedure.
  public var repairer: Repairer? {
    if lacks(.dqlite) { return .microK8s }
    switch detectedDistribution {
    case .k3s: return .k3s
    case .rke2: return .rke2
    case .k0s: return .k0s
    case .talos: return .talos
    case .openShift: return .openShift
    case nil: break
    }
    if formats.contains(.kops) { return .kops }
    if formats.contains(.clusterAPI) { return .clusterAPI }
    if formats.contains(.ansibleInventory) { return .kubespray }
    if formats.contains(.kubeadm) || hasKubeadmManifests { return .kubeadm }
    if formats.contains(.k3s) { return .k3s }
    switch installer {
    case .k3sAnsible, .hetznerK3s, .k3d: return .k3s
    case .rke2Ansible: return .rke2
    case .k0s: return .k0s
    case .talos: return .talos
    case .openShift, .assistedInstaller: return .openShift
    default: return formats.contains { $0.traits.membership == .otherTool } ? nil : .etcd
    }
  }

  /// The distribution with embedded etcd that the inventory, version or paths indicate.
  public var detectedDistribution: Distribution? {
    let builds: [(String, Distribution)] = [
      ("+k3s", .k3s), ("-k3s", .k3s), ("rke2", .rke2), ("k0s", .k0s),
    ]
    let built = builds.first { kubernetesVersion?.value.hasSubstring($0.0) == true }?.1
    let isTalos = invocations(of: .apiServer).contains {
      $0.flag("client-ca-file")?.flag.text?.hasPrefix("/system/secrets/") == true
    }
    return stated.distribution?.value ?? built ?? (isTalos ? .talos : nil)
  }

  /// Whether the static pods use kubeadm's path for the etcd CA (EtcdCACertName in
  /// cmd/kubeadm/app/constants).
  private var hasKubeadmManifests: Bool {
    formats.contains(.staticPod)
      && [(Component.etcd, "trusted-ca-file"), (.apiServer, "etcd-cafile")].contains {
        component, flag in
        invocations(of: component).contains {
          $0.flag(flag)?.flag.text == "/etc/kubernetes/pki/etcd/ca.crt"
        }
      }
  }
}
