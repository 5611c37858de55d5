/// The properties of an input format that assembly, the rules and `migrate` depend on.
public struct FormatTraits: Sendable {
  /// The most that one document describes.
  public enum Scope: Sendable {
    /// Every host of a cluster.
    case hosts
    /// Settings, counts or observations of a cluster, not necessarily with its hosts.
    case cluster
    /// Some settings of one machine or load balancer.
    case machine
    /// The full command line of a component, so that an absent flag has its default.
    case commandLine
  }

  /// How etcd members are added and removed in a cluster with such a file.
  public enum Membership: Sendable {
    /// By hand, with etcdctl.
    case manual
    /// By a tool that `migrate` has steps for.
    case supportedTool
    /// By a tool that would undo the steps of `migrate`.
    case otherTool
    /// The format does not show how.
    case unknown
  }

  public let scope: Scope
  /// The authority of a fragment, unless it is whole (`declared`) or live (`observed`).
  public let authority: Authority
  public let membership: Membership
  /// The installer that the format belongs to; `nil` if there is none or several share the format.
  public fileprivate(set) var installer: Installer?
  /// The distribution whose clusters cannot have the files of another one.
  public fileprivate(set) var distribution: String?
  /// Whether an etcd member can run on a machine without a control plane.
  public fileprivate(set) var allowsWitness = false
  /// Whether the API servers reject anonymous requests by default.
  public fileprivate(set) var deniesAnonymous = false
}

extension FormatName {
  /// The format's traits. The switch has no default, so a new format must state them.
  public var traits: FormatTraits {
    switch self {
    case .haplan:
      .init(scope: .hosts, authority: .configured, membership: .manual, allowsWitness: true)
    case .ansibleInventory:
      .init(scope: .hosts, authority: .configured, membership: .supportedTool, allowsWitness: true)
    case .k0sctl:
      .init(
        scope: .hosts, authority: .configured, membership: .otherTool, installer: .k0s,
        distribution: "k0s", deniesAnonymous: true)
    case .rke:
      .init(
        scope: .hosts, authority: .declared, membership: .otherTool, allowsWitness: true,
        deniesAnonymous: true)
    case .kubekey:
      .init(
        scope: .hosts, authority: .declared, membership: .otherTool, installer: .kubeKey,
        allowsWitness: true)
    case .kubeone:
      .init(scope: .hosts, authority: .declared, membership: .otherTool, installer: .kubeOne)
    case .sealos: .init(scope: .hosts, authority: .declared, membership: .otherTool)
    case .machinePools:
      .init(scope: .hosts, authority: .declared, membership: .otherTool, allowsWitness: true)
    case .managed: .init(scope: .cluster, authority: .declared, membership: .otherTool)
    case .kubeadm:
      .init(
        scope: .cluster, authority: .declared, membership: .supportedTool, installer: .kubeadm,
        distribution: "kubeadm")
    case .kops:
      .init(
        scope: .cluster, authority: .declared, membership: .supportedTool, installer: .kOps,
        deniesAnonymous: true)
    case .clusterAPI:
      .init(
        scope: .cluster, authority: .configured, membership: .supportedTool, installer: .clusterAPI)
    case .kind:
      .init(scope: .cluster, authority: .declared, membership: .otherTool, installer: .kind)
    case .openShift:
      .init(scope: .cluster, authority: .declared, membership: .otherTool, installer: .openShift)
    case .terraform, .nodeDump: .init(scope: .cluster, authority: .configured, membership: .unknown)
    case .etcdctl: .init(scope: .cluster, authority: .configured, membership: .manual)
    case .k3s:
      .init(
        scope: .machine, authority: .configured, membership: .otherTool, distribution: "k3s",
        allowsWitness: true, deniesAnonymous: true)
    case .talos:
      .init(
        scope: .machine, authority: .configured, membership: .otherTool, installer: .talos,
        distribution: "Talos", deniesAnonymous: true)
    case .etcdConfig:
      .init(scope: .machine, authority: .configured, membership: .manual, allowsWitness: true)
    case .haproxy, .nginx, .keepalived:
      .init(scope: .machine, authority: .configured, membership: .manual)
    case .envoy, .aws, .kubeVIP, .componentConfig, .certificateReport:
      .init(scope: .machine, authority: .configured, membership: .unknown)
    case .systemdUnit, .environmentFile:
      .init(scope: .commandLine, authority: .configured, membership: .manual, allowsWitness: true)
    case .commandLine: .init(scope: .commandLine, authority: .configured, membership: .manual)
    case .staticPod: .init(scope: .commandLine, authority: .configured, membership: .unknown)
    }
  }
}
