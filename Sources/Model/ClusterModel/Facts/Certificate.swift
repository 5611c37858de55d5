public import Syntax

/// A certificate that a control-plane component needs.
public struct Certificate: Sendable {
  /// The purpose of a certificate, under kubeadm's name for it.
  public enum Role: String, CaseIterable, Sendable {
    case apiServer = "apiserver"
    case etcdClient = "apiserver-etcd-client"
    case controllerManager = "controller-manager"
    case scheduler
    case etcdPeer = "etcd-peer"
    case etcdServer = "etcd-server"
    case kubeletClient = "apiserver-kubelet-client"
    case frontProxyClient = "front-proxy-client"
    case frontProxyCA = "front-proxy-ca"
    case ca
    case etcdCA = "etcd-ca"
    /// The certificate that kube-apiserver creates in memory at startup.
    case loopback

    /// Whether the certificate is a certificate authority.
    public var isAuthority: Bool { self == .ca || self == .etcdCA || self == .frontProxyCA }

    /// Whether the certificate is an etcd member's own.
    public var isOfMember: Bool { self == .etcdPeer || self == .etcdServer }

    /// The requests that fail once it has expired, if every control-plane service stays up.
    public var affectedRequests: String? {
      switch self {
      case .kubeletClient: "`kubectl logs` and `kubectl exec`"
      case .frontProxyClient, .frontProxyCA: "aggregated APIs such as metrics"
      default: nil
      }
    }

    /// The components on the same machine that fail once the certificate has expired.
    var components: [Component] {
      switch self {
      case .apiServer, .etcdClient, .loopback: [.apiServer]
      case .controllerManager: [.controllerManager]
      case .scheduler: [.scheduler]
      case .etcdPeer, .etcdServer: [.etcd]
      case .ca: [.apiServer, .controllerManager, .scheduler]
      case .etcdCA: [.etcd, .apiServer]
      case .kubeletClient, .frontProxyClient, .frontProxyCA: []
      }
    }
  }

  /// The tool that renews a certificate.
  public enum Issuer: Sendable { case kubeadm, k3s, unknown }

  public let role: Role
  /// The time of expiry, in seconds since 1970.
  public let expires: Int
  public let span: Span
  /// The machine that holds it; `nil` if the input does not name one.
  public var machine: String?
  public var issuer = Issuer.unknown
  /// The name that distinguishes a CA from the others with its role, which it does not renew.
  public var authority: String?
  /// Whether it is a CA that the cluster publishes for all of its control-plane nodes.
  public var isOnEveryNode = false
  /// The subject alternative names; `nil` unless this is the only certificate that clients are served.
  public var names: [String]?
  /// The time at which its validity is checked. A reader sets this if only the time of its dump makes sense.
  public var checkedAt: Int?

  public init(_ role: Role, expires: Int, at span: Span, machine: String? = nil) {
    self.role = role
    self.expires = expires
    self.span = span
    self.machine = machine
  }

  /// The name of its dependency, such as `m2/etcd-peer`.
  public var name: String { "\(machine ?? "unknown")/\(role.rawValue)" }

  /// The day of expiry in UTC, such as `2027-03-04`.
  public var date: String { Timestamp.date(expires) }

  /// Whether it is one of a machine's own certificate files, rather than a CA or a certificate in memory.
  public var isOnDisk: Bool { !role.isAuthority && role != .loopback }

  /// Whether restarting its machine replaces it once it has expired.
  public var isRenewedByRestart: Bool { role == .loopback || issuer == .k3s && !role.isAuthority }

  /// Whether it has expired at the time of the check.
  public var hasExpired: Bool { expires(withinSeconds: 0) }

  /// Whether it has expired, and a component needs it.
  public var stopsComponent: Bool { hasExpired && !role.components.isEmpty }

  /// Whether it expires within 28 days of the check, or within a year for a CA.
  public var expiresSoon: Bool { expires(withinSeconds: (role.isAuthority ? 365 : 28) * 86_400) }

  /// Returns whether it has expired this long after the time of the check.
  public func expires(withinSeconds seconds: Int) -> Bool {
    checkedAt.map { expires <= $0 + seconds } ?? false
  }

  /// The imperative that replaces it.
  public var renewal: String {
    if role == .loopback { return "restart kube-apiserver on each affected node" }
    if role.isAuthority { return "rotate the CA and reissue the certificates that it signed" }
    return switch issuer {
    case .kubeadm:
      "run `kubeadm certs renew all` on each affected node and restart its control-plane pods"
    case .k3s: "restart k3s or RKE2 on each affected server, one at a time"
    case .unknown: "renew the certificates and restart the components that use them"
    }
  }

  /// Returns whether the certificate is valid for a host, or may be. A wildcard matches one label.
  public func mayCover(_ host: String) -> Bool {
    guard let names else { return true }
    if let address = IPAddress.parse(host) { return names.contains(address.description) }
    let host = host.inLowercase.split(separator: ".")
    return names.contains { name in
      let labels = name.inLowercase.split(separator: ".")
      return labels == host || labels.first == "*" && labels.dropFirst() == host.dropFirst()
    }
  }

  var dependency: Dependency? {
    guard let machine, !role.components.isEmpty else { return nil }
    var dependency = Dependency(.certificate, name: name, at: span)
    dependency.dependents = role.components.map { .component($0, machine: machine) }
    dependency.expires = expires
    dependency.hasFailed = hasExpired
    dependency.failure =
      "certificate \(role.rawValue) on \(machine) "
      + (hasExpired ? "expired on \(date)" : "has expired")
    dependency.recovery = renewal
    dependency.remedy = renewal
    return dependency
  }
}

extension [Certificate] {
  /// Returns a clause such as "certificates on m2 and m3 expired on 2021-03-04"; `nil` if there are none.
  public var expiryClause: String? {
    guard let first = self.min(by: { $0.expires < $1.expires }) else { return nil }
    let machines = map { $0.machine ?? "an unidentified node" }.uniqued
    let subject = count == 1 ? "certificate \(first.role.rawValue)" : "certificates"
    let presentTense = count == 1 ? "expires" : "expire"
    let verb = first.hasExpired ? "expired" : presentTense
    let when = allSatisfy { $0.date == first.date } ? " on" : ", the first on"
    return "\(subject) on \(Words.few(machines)) \(verb)\(when) \(first.date)"
  }
}
