internal import Syntax

/// The tool that manages a cluster's etcd members. The raw value is its name in messages.
///
/// If a cluster shows signs of two tools, the earlier case wins: most installers run kubeadm, and
/// RKE2 embeds k3s.
public enum ManagingTool: String, CaseIterable, Sendable {
  case microK8s = "MicroK8s"
  case rke2 = "RKE2"
  case k3s, k0s
  case talos = "Talos"
  case openShift = "OpenShift"
  case kops = "kOps"
  case clusterAPI = "Cluster API"
  case kubespray, kubeadm
  /// An installer for which haplan has no procedure.
  case other = "another installer"
  /// No tool: etcd is managed manually with etcdctl.
  case etcd

  /// The value of `--tool` and of a spec's `managedBy`.
  public var option: String {
    switch self {
    case .etcd: "none"
    case .other: "other"
    default: rawValue.inLowercase.replacing(" ", with: "-")
    }
  }

  /// Parses an option, ignoring case and punctuation.
  public init?(option: String) {
    guard let tool = Self.byKey[Self.key(option)] else { return nil }
    self = tool
  }

  private static let byKey = Dictionary(uniqueKeysWithValues: allCases.map { (key($0.option), $0) })

  private static func key(_ text: String) -> String {
    text.inLowercase.filter { $0.isLetter || $0.isNumber }
  }

  /// Returns the tool that keeps its certificates at a path.
  public init?(certificatePath path: String) {
    let directories: [(prefix: String, tool: ManagingTool)] = [
      ("/var/lib/rancher/k3s/", .k3s), ("/var/lib/rancher/rke2/", .rke2), ("/var/lib/k0s/", .k0s),
      ("/system/secrets/", .talos), ("/etc/ssl/etcd/ssl/", .kubespray),
      ("/etc/kubernetes/pki/etcd/", .kubeadm),
    ]
    guard let match = directories.first(where: { path.hasPrefix($0.prefix) }) else { return nil }
    self = match.tool
  }

  /// The tools that have an `explain` page of their own.
  public static let documented = allCases.reversed().filter { $0 != .other }

  /// The name of the `explain` page with its procedures.
  public var page: String {
    switch self {
    case .other: "recovery"
    case .etcd: "recovery-" + rawValue
    default: "recovery-" + option
    }
  }

  /// Whether the tool renews its certificates by itself.
  public var renewsCertificates: Bool { self == .talos || self == .openShift }

  /// The effect of a lost lease as a clause, if it goes beyond a restart of that component.
  public var effectOfLostLease: String? {
    // k3s and MicroK8s run every component in one process. RKE2 runs separate pods.
    switch self {
    case .k3s:
      "on k3s, a lost lease restarts the whole server, including its API server and etcd member"
    case .microK8s:
      "on MicroK8s, a lost lease restarts kubelite, including its API server and kubelet"
    default: nil
    }
  }

  /// The way in which it restores a lost quorum, if the procedure has a well-known name.
  public var recoveryMethod: String? {
    switch self {
    case .etcd, .kubeadm, .kubespray: "a snapshot restore"
    case .k3s, .rke2: "`\(option) server --cluster-reset`"
    case .talos: "`talosctl bootstrap --recover-from`"
    case .k0s: "`k0s restore`"
    case .kops, .clusterAPI, .openShift, .microK8s, .other: nil
    }
  }
}

/// The tool that manages a cluster, with the evidence for it.
public struct Management: Sendable, Hashable {
  /// The part of an input that shows the tool. The raw value is its name in messages.
  public enum Evidence: String, Sendable {
    case declaration = "the tool named"
    case version = "the Kubernetes version"
    case output = "the command output"
    case config = "the config"
    case playbook = "the playbooks for the hosts"
    case certificatePaths = "the certificate paths"
  }

  public let tool: ManagingTool
  public let evidence: Evidence
  /// The name of the file with the evidence. Only clusters set this.
  public var fileName: String?

  public init(_ tool: ManagingTool, evidence: Evidence) {
    self.tool = tool
    self.evidence = evidence
  }
}

extension Cluster {
  /// The tool that manages the cluster; `nil` if no input shows it.
  public var managingTool: ManagingTool? { stated.management?.tool }

  /// Whether the user can change the lease timings. OpenShift's operators revert any change.
  public var allowsRetiming: Bool { managingTool != .openShift }

  /// The reason why a control-plane node changes zones only by replacement, with the command that plans that; `nil`
  /// if the config can simply name another zone.
  public var reasonToReplaceMovedNodes: String? {
    guard managingTool == .kops else { return nil }
    return "kOps cannot move an etcd member's volumes to another zone, so edit a copy of the "
      + "config and follow `haplan migrate OLD NEW`"
  }
}
