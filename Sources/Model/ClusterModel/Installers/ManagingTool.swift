internal import Syntax

/// The name of the tool that manages a cluster's etcd members, as the raw value. Its `installer` has the facts.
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
  case rke = "RKE"
  case kubeKey = "KubeKey"
  case kubespray, kubeadm
  case kubeOne = "KubeOne"
  case sealos, kind
  case eksAnywhere = "EKS Anywhere"
  case omni = "Omni"
  /// An installer that haplan has no record of.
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
  public static let documented = allCases.reversed().filter(\.installer.hasRecoveryPage)

  /// The name of the `explain` page with its procedures.
  public var page: String {
    guard installer.hasRecoveryPage else { return "recovery" }
    return "recovery-" + (self == .etcd ? rawValue : option)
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
