public import Syntax

/// A load balancer as one file describes it.
public struct LoadBalancerFact: Sendable {
  /// The name, or an empty string for the name of the fragment's machine. Facts with the same name
  /// are merged, such as the backends from haproxy.cfg and the VIP from keepalived.conf.
  public var name: String
  /// Whether haplan made up the name, because the input has only a count or a type.
  public var isUnnamed = false
  /// The config section, such as `api-int`, if one file defines several load balancers.
  public var section: String?
  public var kind: LoadBalancer.Kind = .other
  public var node: Located<String>?
  public var address: Located<String>?
  public var vip: Located<String>?
  /// Whether the file says that keepalived moves a VIP, with or without its address.
  public var usesKeepalived = false
  /// The behavior of the VIP as an installer sets it up, if its config is not in the input.
  public var installedVIPRelease: VIPRelease?
  /// The listen addresses as `host:port`. An empty host means all addresses.
  public var listenAddresses: [Located<String>] = []
  /// All ports of the proxy, including those for statistics and other services; `nil` if any is unknown.
  public var listenPorts: Set<Int>?
  public var domains: [FailureDomain] = []
  /// The backends; `nil` if the file does not list them.
  public var backends: Located<[BackendFact]>?
  /// Whether a template or another file may add backends.
  public var mayHaveMoreBackends = false
  /// The health check for all backends. A per-backend check overrides it.
  @Boxed public var check: HealthCheck?
  /// The setting that terminates TLS or parses HTTP, such as `mode http` or `ssl`; `nil` for TCP
  /// passthrough, or if the mode is unknown.
  @Boxed public var endsTLS: Located<String>?
  /// The reason why no client can connect through the load balancer.
  public var mismatch: Located<ConnectionFault>?
  /// The fault in the condition that routes to the API servers, if there is one.
  public var routeFault: Located<RouteFault>?
  /// The shorter of the client and server idle timeouts in milliseconds; `nil` if it is unknown.
  @Boxed public var idleTimeout: Fact<Int64>?
  /// The ranges of settings that also apply to services other than the API.
  public var sharedSettingRanges: [Span] = []
  /// The keepalived instances on the machine.
  public var vrrp: [VRRPInstance] = []
  /// The leader election settings of kube-vip.
  @Boxed public var kubeVIP: KubeVIPFact?
  /// The nodes that each run an instance, if the fact describes all instances at once.
  @Boxed public var placement: NodeSelection?
  /// The setting that makes IPVS forward by NAT.
  public var natSetting: Span?
  /// Whether the VIP is announced by BGP, so that its holders may be in different networks.
  public var usesBGP = false
  /// For a VIP without a proxy, the API server's port as the config gives it.
  public var directPort: Int?
  /// The programs that it needs, if its own config does not show them all.
  public var programs: [FormatName]?
  /// The listener of a proxy that clients bypass, because the endpoint has the API server's port.
  public var bypassedListener: Span?
  /// Whether only a guess connects the load balancer with its cluster.
  public var isGuessed = false
  /// Whether each of its programs was seen running, by the format of its config.
  public var isRunning: [FormatName: Bool] = [:]
  /// The format and the anchor of the config, if an Ansible template renders it for this machine.
  public var template: Located<FormatName>?
  public var span: Span

  public init(name: String, span: Span) {
    self.name = name
    self.span = span
  }

  /// The specific addresses that a proxy binds, if its backends show that no API server has them.
  public var boundAddresses: [String] {
    guard kind.isSelfHosted, vip == nil, !mayHaveMoreBackends, !listenAddresses.isEmpty,
      let backends = backends?.value.map({ HostPort.parse($0.text.value) }), backends.count > 1
    else { return [] }

    return listenAddresses.compactMap { listen in
      guard let bound = HostPort.parse(listen.value), let address = IPAddress.parse(bound.host),
        !address.isLoopback, !address.isUnspecified
      else { return nil }

      // On another port, the proxy could run on a control-plane node.
      let areElsewhere = backends.allSatisfy { backend in
        backend.flatMap { IPAddress.parse($0.host) }?.isLoopback == false
          && backend?.host != bound.host
          && backend?.port == bound.port
      }
      return areElsewhere ? bound.host : nil
    }
  }
}

/// A load balancer in front of etcd.
public struct EtcdProxy: Sendable {
  /// The listen addresses as `host:port`. An empty host means all addresses.
  public let listenAddresses: [Located<String>]
  public let backends: [Located<String>]

  /// Returns `nil` unless every backend has etcd's client port.
  public init?(listenAddresses: [Located<String>], backends: [Located<String>]) {
    guard !backends.isEmpty, backends.allSatisfy({ $0.value.hasSuffix(":\(StandardPort.etcd)") })
    else {
      return nil
    }
    (self.listenAddresses, self.backends) = (listenAddresses, backends)
  }

  /// Returns whether an endpoint may be the proxy: it listens there, and the endpoint is not a backend.
  public func accepts(_ url: EndpointURL) -> Bool {
    let isBackend =
      url.port == StandardPort.etcd
      && HostTable(backends.map { HostName.addressKey($0.value) }).contains(url.host)
    return !isBackend
      && listenAddresses.contains { listen in
        guard listen.value.split(separator: ":").last.flatMap({ Int($0) }) == url.port else {
          return false
        }
        guard let own = HostPort.parse(listen.value).flatMap({ IPAddress.parse($0.host) }),
          !own.isUnspecified
        else { return true }
        return own.isLoopback
          ? url.isLoopback : IPAddress.parse(url.host).map { $0 == own } ?? !url.isLoopback
      }
  }
}

/// A backend in a load balancer's config.
public struct BackendFact: Sendable {
  /// The address as `host:port` or `host`. An IPv6 address with a port is in brackets.
  public var text: Located<String> { didSet { host = Self.host(in: text) } }
  /// The host of `text`, without the port.
  public private(set) var host: String
  /// The name of the backend, as in HAProxy's `server NAME`.
  @Boxed public var label: Located<String>?
  /// Whether the backend is used only when no other backend is up.
  public var isBackup = false
  /// Whether the backend is listed but gets no traffic: `disabled`, `down` or weight 0.
  public var isDisabled = false
  /// The backend's own health check; `nil` if it uses that of the load balancer.
  @Boxed public var check: HealthCheck?
  /// The state that a running load balancer reports, such as `healthy` or `draining`.
  @Boxed public var state: Located<String>?
  /// The zone that the load balancer reports for the backend.
  @Boxed public var zone: Located<String>?
  /// The anonymous access that the backend's name and other ports suggest.
  public var access: AnonymousAccess?
  /// The range of the whole line or directive.
  public var entry: Span

  public init(text: Located<String>, entry: Span) {
    self.text = text
    self.entry = entry
    host = Self.host(in: text)
  }

  private static func host(in text: Located<String>) -> String {
    HostPort.parse(text.value)?.host ?? text.value
  }

  /// Whether this is OpenShift's bootstrap machine, which is removed after installation.
  public var isBootstrap: Bool {
    [label?.value ?? "", host].contains { $0.inLowercase.hasSubstring("bootstrap") }
  }

  /// The usual plain HTTP ports of an API server (`--insecure-port`, removed in 1.24).
  static let insecurePorts: Set<Int> = [80, 8080]

  /// Whether the backend uses one of `insecurePorts`.
  var isInsecure: Bool {
    HostPort.parse(text.value)?.port.map(Self.insecurePorts.contains) ?? false
  }
}
