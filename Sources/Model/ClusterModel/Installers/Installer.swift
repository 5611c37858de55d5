public import Syntax

/// Everything that haplan knows about a tool that installs a control plane. Help, edits, `convert` and `migrate` all
/// read it. The records are in Installer+Records.swift.
public struct Installer: Sendable, Equatable {
  /// The steps with which `migrate` adds and removes etcd members.
  public enum Runbook: Sendable {
    case kubeadm, kubespray, kops, clusterAPI, etcdctl

    /// The tool that the steps are for.
    public var managingTool: ManagingTool {
      ManagingTool.allCases.first { $0.installer.runbook == self } ?? .etcd
    }

    /// That tool's name.
    public var title: String { managingTool.rawValue }

    /// Returns whether a member joins as a learner first. With kubeadm it does by default since 1.29 (feature gate
    /// EtcdLearnerMode). kubespray's `join_etcd_member.yml` and kOps's etcd-manager add voting members.
    public func addsLearners(version: KubernetesVersion?) -> Bool {
      switch self {
      case .kubeadm, .clusterAPI: version.map { ($0.major, $0.minor) >= (1, 29) } ?? true
      case .kubespray, .kops: false
      case .etcdctl: true
      }
    }
  }

  /// The machines on which the installer sets up etcd.
  public enum EtcdHosts: Sendable {
    /// etcd is a part of the installer's own server, so an external one is someone else's.
    case embedded
    case controlPlaneNodes
    /// Any machines that the config lists for etcd.
    case any
  }

  /// The name that tells it from the others.
  public internal(set) var name: String
  /// The tool that manages etcd in a cluster with this installer's files; `nil` if the files do not prove that.
  public internal(set) var tool: ManagingTool?
  /// The timings and routes that apply unless the user sets others; `nil` if they are unknown.
  public internal(set) var defaults: InstallerDefaults?
  /// The configs that take the components' flags. Without a file to go by, the first one for the release is used.
  var configs: [InstallerConfig] = []
  /// The steps for changing members; `nil` if the installer would undo those of `migrate`.
  public internal(set) var runbook: Runbook?
  /// Whether `haplan explain` has a page with its recovery procedures.
  public internal(set) var hasRecoveryPage = false
  /// The way in which it restores a lost quorum, if the procedure has a well-known name.
  public internal(set) var recoveryMethod: String?
  /// The machines on which it sets up etcd.
  public internal(set) var etcdHosts = EtcdHosts.controlPlaneNodes
  /// Whether its etcd members always accept clients on 127.0.0.1.
  public internal(set) var etcdListensOnLoopback = true
  /// The whole instruction that puts a load balancer or VIP in front of the API servers; `nil` if the installer
  /// provides one by default. `InstallerAdviceTests` cites the source of each.
  var sharedAddressStep: String?
  /// That instruction for a cluster with node-local load balancing, if it differs.
  var sharedAddressStepBesideNodeProxies: String?
  /// Whether the nodes are containers on one host, which is how clusters for tests are run.
  public internal(set) var isThrowaway = false
  /// Whether it renews its certificates by itself.
  public internal(set) var renewsCertificates = false
  /// Whether the user can change the lease timings.
  var allowsRetiming = true
  /// The effect of a lost lease as a clause, if it goes beyond a restart of that component.
  public internal(set) var effectOfLostLease: String?
  /// The reason why a control-plane node changes zones only by replacement, with the command that plans that.
  var reasonToReplaceMovedNodes: String?

  public static func == (left: Installer, right: Installer) -> Bool { left.name == right.name }

  /// Returns the instruction that puts a load balancer or VIP in front of the API servers, if one is needed.
  public func sharedAddressStep(hasNodeLocalBalancing: Bool) -> String? {
    (hasNodeLocalBalancing ? sharedAddressStepBesideNodeProxies : nil) ?? sharedAddressStep
  }
}

extension Cluster {
  /// The tool that installs the cluster, if its files show one. Most tools run kubeadm themselves.
  public var installer: Installer? {
    let known = formats.compactMap(\.traits.installer)
    return stated.installer ?? known.first { $0 != .kubeadm } ?? known.first
  }

  /// The tool that manages the cluster; `nil` if no input shows it.
  public var managingTool: ManagingTool? { stated.management?.tool }

  /// The record of the tool that manages the cluster. Without one, etcd is assumed to be managed by hand.
  public var manager: Installer { (managingTool ?? .etcd).installer }

  /// Whether the user can change the lease timings.
  public var allowsRetiming: Bool { manager.allowsRetiming }

  /// The reason why a control-plane node changes zones only by replacement, with the command that plans that; `nil`
  /// if the config can simply name another zone.
  public var reasonToReplaceMovedNodes: String? { manager.reasonToReplaceMovedNodes }

  /// Whether the installer sets up this cluster's etcd, so that its defaults and its config apply to that.
  public var installerRunsEtcd: Bool {
    guard etcd.topology?.value == .external else { return true }
    if etcd.isListedByEndpoints { return false }
    return manager.etcdHosts == .any
  }

  /// The sections that take the components' flags: those of the input's configs, or else the installer's usual ones.
  /// A spec takes plain flags, whichever installer it names.
  public var flagSections: [FlagSection] {
    if formats == [.haplan] { return [] }

    let release = kubernetesVersion.flatMap { KubernetesVersion.parse($0.value) }?.minor ?? .max
    let usual = manager.configs.first { $0.firstRelease <= release }?.sections ?? []
    let own = stated.flagSections.map(\.value).uniqued
    if own.isEmpty { return usual }

    // The kubeadm config that kubespray or KubeKey generates has no place for their own etcd.
    let lacksEtcd = manager.etcdHosts == .any && !own.contains { $0.component == .etcd }
    return own + usual.filter { lacksEtcd && $0.component == .etcd }
  }
}
