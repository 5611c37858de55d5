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

  /// The defaults of an installer that sets none of these.
  static let upstream = InstallerDefaults()
}

extension Installer {
  /// The flags that set the installer's timings for etcd; none if it keeps etcd's own.
  public var etcdFlags: [(String, String)] { defaults?.etcd?.flags ?? [] }
}

extension Cluster {
  /// The defaults of the cluster's installer, or `nil` if it has one whose defaults haplan does not know.
  public var installerDefaults: InstallerDefaults? {
    // A config may fit both k3s and RKE2, which have the same defaults.
    manager.defaults ?? (formats.contains(.k3s) ? Installer.k3s.defaults : nil)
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
