package import ClusterModel
package import Syntax

/// The statements about one load balancer, or about all of them. If there are several of a kind,
/// the choice among them does not depend on their order.
package struct StatedBalancer {
  package var kinds: [Located<LoadBalancer.Kind>] = []
  package var addresses: [Located<String>] = []
  package var vips: [Located<String>] = []
  /// The address that is called a host, and so may be the only machine.
  package var calledHost: Located<String>?
  /// The value of a `name` key, unless it is an address.
  package var name: Located<String>?
  /// The ports that are written as part of an address or a VIP, by host.
  package var ports: [String: Int] = [:]
  package var backends: Located<[Located<String>]>?
  package var port: Located<Int>?
  /// The value that says that the VIP is announced by BGP.
  package var bgp: Span?

  package init() {}

  /// Whether nothing states a kind, an address or the backends.
  package var isEmpty: Bool {
    kinds.isEmpty && addresses.isEmpty && vips.isEmpty && backends == nil
  }

  /// The kind that decides how it fails. keepalived usually moves the VIP of a proxy, and a proxy
  /// in a cloud is still a machine.
  package var kind: Located<LoadBalancer.Kind>? {
    ([.haproxy, .nginx, .envoy, .kubeVIP] + LoadBalancer.Kind.allCases).firstResult { kind in
      kinds.first { $0.value == kind }
    }
  }

  /// The first of the stated addresses in alphabetical order.
  package var address: Located<String>? { addresses.min { $0.value < $1.value } }

  /// The address, if it is a DNS name other than that of the only machine. Beside a VIP, it is the
  /// name of that VIP, whereas a second IP address would conflict with it.
  package var sharedDNSName: Located<String>? {
    guard host == nil, let address, IPAddress.parse(address.value) == nil else { return nil }
    let conflictsWithVIP = vip.map { IPAddress.parse($0.value) == nil } ?? false
    return conflictsWithVIP ? nil : address
  }

  /// The first of the stated VIPs. The address of kube-vip is a VIP too.
  package var vip: Located<String>? {
    vips.min { $0.value < $1.value } ?? (kind?.value == .kubeVIP ? address : nil)
  }

  /// Whether one of the stated kinds is keepalived.
  package var usesKeepalived: Bool { kinds.contains { $0.value == .keepalived } }

  /// The address of the one machine that the statements are about: a proxy's `host`, or an address
  /// with a name. It is `nil` if the address may be one that several machines share.
  package var host: Located<String>? {
    guard let own = calledHost ?? address, own.value != vip?.value else { return nil }
    let isProxy = [.haproxy, .nginx, .envoy].contains(kind?.value)
    if isProxy, calledHost != nil { return own }
    guard let name, isProxy || [.other, nil].contains(kind?.value), vip != nil || !usesKeepalived
    else { return nil }
    let isOwn = IPAddress.parse(own.value) != nil || HostTable([name.value]).contains(own.value)
    return isOwn ? own : nil
  }

  /// Records an address or a VIP, and returns its host.
  @discardableResult
  package mutating func add(_ text: Located<String>, parsed url: EndpointURL, isVIP: Bool)
    -> Located<
      String
    >
  {
    let host = Located(url.host, text.span)
    if isVIP { vips.append(host) } else { addresses.append(host) }
    if let port = text.value.writtenPort { ports[url.host] = port }
    return host
  }

  /// Returns these statements, with those of `outer` for each fact that they lack.
  package func completed(by outer: StatedBalancer) -> StatedBalancer {
    var all = self
    if kinds.isEmpty { all.kinds = outer.kinds }
    if addresses.isEmpty { all.addresses = outer.addresses }
    if vips.isEmpty { all.vips = outer.vips }
    all.calledHost = calledHost ?? outer.calledHost
    all.name = name ?? outer.name
    all.ports.merge(outer.ports) { own, _ in own }
    all.backends = backends ?? outer.backends
    all.port = port ?? outer.port
    all.bgp = bgp ?? outer.bgp
    return all
  }

  /// The places of the kinds, the addresses and the backends.
  package var spans: [Span] {
    kinds.map(\.span) + (addresses + vips + (backends?.value ?? [])).map(\.span)
  }
}
