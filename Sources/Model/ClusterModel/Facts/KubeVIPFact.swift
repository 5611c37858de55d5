public import Syntax

/// The leader election settings of kube-vip.
///
/// Durations are in seconds. The defaults (`cmd/kube-vip.go`) are 5, 3 and 1 up to version 1.0, and
/// 15, 10 and 2 after that.
public struct KubeVIPFact: Sendable {
  /// The API server from which kube-vip requests its lease.
  public enum LeaseServer: Hashable, Sendable {
    /// The server in kubeadm's admin.conf, which is the control-plane endpoint.
    case adminConf
    /// The `kubernetes` Service, which leads to every API server that is up.
    case service
    /// The API server on kube-vip's own node, whatever its address.
    case ownNode
    /// An address, with the name of the setting that has it.
    case address(String, setting: String)

    /// The address, if a setting has one.
    public var address: String? { if case .address(let text, _) = self { text } else { nil } }

    /// Whether the lease can be renewed only while the node's own API server works.
    public var isLocal: Bool {
      guard let host = address.map(HostName.addressKey) else { return self == .ownNode }
      return HostName.isLoopback(host)
    }
  }

  /// A reason other than its lease timings why kube-vip never holds the control-plane VIP.
  public struct Fault: Sendable {
    /// The setting that is missing or wrong.
    public enum Cause: Hashable, Sendable {
      /// `cp_enable` is not set. kube-vip then exits, unless it handles Services.
      case controlPlaneOff
      /// None of ARP, BGP, WireGuard and the routing table is on.
      case noMode
      /// `kube-vip manifest` has no flag that selects a mode.
      case noModeFlag
      /// The variables of several modes are true.
      case severalModes([String])
      /// `vip_address` has no `vip_subnet`.
      case noSubnet
    }

    public let cause: Cause
    public let span: Span
    /// Whether the instance counts as down. Otherwise, it may work as its author intended.
    public var isCertain: Bool

    public init(_ cause: Cause, at span: Span, isCertain: Bool) {
      self.cause = cause
      self.span = span
      self.isCertain = isCertain
    }
  }

  /// The text before the names of the timings in the user's config: kubespray has `kube_vip_leaseduration`.
  public var variablePrefix = ""
  /// `vip_leaseduration`.
  public var lease: Fact<Int64> = .unknown("the value was not found")
  /// `vip_renewdeadline`.
  public var renewDeadline: Fact<Int64> = .unknown("the value was not found")
  /// `vip_retryperiod`.
  public var retryPeriod: Fact<Int64> = .unknown("the value was not found")
  /// `vip_leaderelection`. It is off by default, as with BGP, in which every node announces the
  /// VIP.
  public var electsLeader: Fact<Bool> = .defaulted(false)
  /// Whether the leader passes connections on to the API servers of other nodes.
  public var forwardsToOtherNodes: Fact<Bool> = .defaulted(false)
  /// `bgp_enable`.
  public var usesBGP: Fact<Bool> = .defaulted(false)
  /// `vip_routingtable`, with which another daemon announces the VIP.
  public var usesRoutingTable: Fact<Bool> = .defaulted(false)
  /// The check at `control_plane_health_check_address`. A node announces its BGP route only while the
  /// check passes, with or without an election (`bgpHealthCheckLoop` in pkg/cluster/service.go).
  @Boxed public var routeCheck: HealthCheck?
  /// The setting with which it also announces the addresses of all LoadBalancer Services.
  public var servicesSetting: Span?
  public var interface: Located<String>?
  /// The kubeconfig that the pod mounts from the host.
  public var kubeconfig: Located<String>?
  /// The source of the lease; `nil` if it is unknown.
  public var leaseServer: Located<LeaseServer>?
  /// Whether this is a Pod that is applied through the API, so that it exists once in the cluster,
  /// however many nodes have its manifest.
  public var isSinglePod = false
  public var fault: Fault?
  public let span: Span

  public init(span: Span) { self.span = span }
}

extension KubeVIPFact {
  /// The values of `lb_fwdmethod` with which `lb_enable` forwards to other nodes. Any other is treated
  /// as the default, `local`, which delivers on the leader itself (pkg/loadbalancer/ipvs.go).
  public static let forwardingMethods: Set<String> = ["masquerade", "tunnel", "directroute"]
}
