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

  /// A property that only some formats have.
  public struct Features: OptionSet, Sendable {
    public let rawValue: UInt32

    public init(rawValue: UInt32) { self.rawValue = rawValue }

    private init(bit: Int) { rawValue = 1 << bit }

    /// An etcd member can run on a machine without a control plane.
    public static let allowsWitness = Features(bit: 0)
    /// The API servers reject anonymous requests by default.
    public static let deniesAnonymous = Features(bit: 1)
    /// It is the output of a query of a running cluster.
    public static let showsRunningCluster = Features(bit: 2)
    /// It configures a proxy that accepts the clients' connections.
    public static let configuresProxy = Features(bit: 3)
    /// A fix can change the timing of its health checks in place.
    public static let hasEditableChecks = Features(bit: 4)
    /// It has the literal command line of a process, so that an absent flag is really unset.
    public static let showsAllFlags = Features(bit: 5)
    /// A machine starts the process from this file, as opposed to a script or a paste.
    public static let startsProcess = Features(bit: 6)
    /// It has every setting of a stacked etcd that differs from etcd's defaults.
    public static let showsEtcdSettings = Features(bit: 7)
    /// Its components run as pods.
    public static let describesPods = Features(bit: 8)
    /// It is recognized by little more than a list of hosts with roles.
    public static let listsHosts = Features(bit: 9)
    /// It can show that a control plane exists without naming any of its machines.
    public static let mayOmitMachines = Features(bit: 10)
    /// It holds plain settings, which several machines may share.
    public static let holdsPlainSettings = Features(bit: 11)
    /// A helper script may write or run it in passing.
    public static let appearsInScripts = Features(bit: 12)
    /// Its tool creates the machines, so that those of Terraform are not its own.
    public static let createsMachines = Features(bit: 13)
    /// Its reader reports malformed addresses itself.
    public static let checksAddresses = Features(bit: 14)
    /// A playbook can initialize a cluster with it, which sets the endpoint.
    public static let initializesCluster = Features(bit: 15)
    /// A file gives the Kubernetes name of the one node that it configures.
    public static let namesOwnNode = Features(bit: 16)
    /// Several installers share it, each of which changes etcd's members itself.
    public static let managesEtcd = Features(bit: 17)
  }

  public let scope: Scope
  /// The authority of a fragment, unless it is whole (`declared`) or live (`observed`).
  public let authority: Authority
  /// The installer that the format belongs to; `nil` if there is none or several share the format.
  public var installer: Installer? { findInstaller() }
  /// The record is large, and most callers do not need it.
  private let findInstaller: @Sendable () -> Installer?
  fileprivate let features: Features

  fileprivate init(
    scope: Scope, authority: Authority,
    installer: @autoclosure @escaping @Sendable () -> Installer? = nil, features: Features = []
  ) {
    (self.scope, self.authority, findInstaller, self.features) = (
      scope, authority, installer, features
    )
  }

  /// The distribution that the format belongs to; `nil` if there is none or several share it.
  public var distribution: ManagingTool? {
    installer?.etcdHosts == .embedded ? installer?.tool : nil
  }
}

extension FormatName {
  /// Returns whether the format has a feature.
  public func has(_ feature: FormatTraits.Features) -> Bool { traits.features.contains(feature) }

  /// The format's traits. The switch has no default, so a new format must state them.
  public var traits: FormatTraits {
    switch self {
    case .haplan:
      .init(scope: .hosts, authority: .configured, features: .allowsWitness)
    case .ansibleInventory:
      .init(
        scope: .hosts, authority: .configured,
        features: [.allowsWitness, .listsHosts])
    case .k0sctl:
      .init(scope: .hosts, authority: .configured, installer: .k0s, features: .deniesAnonymous)
    case .rke:
      .init(
        scope: .hosts, authority: .declared, installer: .rke,
        features: [.allowsWitness, .deniesAnonymous])
    case .kubekey:
      .init(scope: .hosts, authority: .declared, installer: .kubeKey, features: .allowsWitness)
    case .kubeone:
      .init(scope: .hosts, authority: .declared, installer: .kubeOne)
    case .sealos:
      .init(scope: .hosts, authority: .declared, installer: .sealos)
    case .machinePools:
      .init(
        scope: .hosts, authority: .declared,
        features: [.allowsWitness, .listsHosts, .managesEtcd])
    case .managed:
      .init(scope: .cluster, authority: .declared, features: .managesEtcd)
    case .kubeadm:
      .init(
        scope: .cluster, authority: .declared, installer: .kubeadm,
        features: [.showsEtcdSettings, .checksAddresses, .initializesCluster, .namesOwnNode])
    case .kops:
      .init(scope: .cluster, authority: .declared, installer: .kOps, features: .deniesAnonymous)
    case .clusterAPI:
      .init(
        scope: .cluster, authority: .configured, installer: .clusterAPI, features: .createsMachines)
    case .kind:
      .init(scope: .cluster, authority: .declared, installer: .kind, features: .createsMachines)
    case .openShift:
      .init(scope: .cluster, authority: .declared, installer: .openShift)
    case .terraform:
      .init(scope: .cluster, authority: .configured, features: .mayOmitMachines)
    case .nodeDump:
      .init(
        scope: .cluster, authority: .configured,
        features: [.showsRunningCluster, .describesPods])
    case .etcdctl:
      .init(scope: .cluster, authority: .configured, features: .showsRunningCluster)
    case .k3s:
      .init(
        scope: .machine, authority: .configured,
        features: [
          .allowsWitness, .deniesAnonymous, .showsEtcdSettings, .holdsPlainSettings,
          .appearsInScripts, .namesOwnNode, .managesEtcd,
        ])
    case .talos:
      .init(
        scope: .machine, authority: .configured, installer: .talos,
        features: [.deniesAnonymous, .showsEtcdSettings, .namesOwnNode])
    case .etcdConfig:
      .init(
        scope: .machine, authority: .configured,
        features: [.allowsWitness, .holdsPlainSettings])
    case .haproxy, .nginx:
      .init(
        scope: .machine, authority: .configured,
        features: [.configuresProxy, .hasEditableChecks])
    case .keepalived:
      .init(scope: .machine, authority: .configured, features: .checksAddresses)
    case .envoy:
      .init(scope: .machine, authority: .configured, features: .configuresProxy)
    case .aws, .kubeVIP, .componentConfig, .certificateReport:
      .init(scope: .machine, authority: .configured)
    case .systemdUnit:
      .init(
        scope: .commandLine, authority: .configured,
        features: [.allowsWitness, .showsAllFlags, .startsProcess])
    case .environmentFile:
      .init(
        scope: .commandLine, authority: .configured,
        features: [.allowsWitness, .holdsPlainSettings, .appearsInScripts])
    case .commandLine:
      .init(
        scope: .commandLine, authority: .configured,
        features: [.showsAllFlags, .mayOmitMachines, .appearsInScripts, .initializesCluster])
    case .staticPod:
      .init(
        scope: .commandLine, authority: .configured,
        features: [.showsAllFlags, .startsProcess, .describesPods])
    }
  }
}
