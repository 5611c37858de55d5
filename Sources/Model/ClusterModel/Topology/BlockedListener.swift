public import Syntax

/// The reason why a connection to an API server fails: it listens on another port or address.
public struct BlockedListener: Hashable, Sendable {
  /// The port on which the API server listens.
  public let port: Int
  /// The only address on which it listens; `nil` if the port is the cause.
  public let address: String?
  /// The location of the flag, if it is set explicitly.
  public let span: Span?
}

extension Cluster {
  /// The endpoint's port, if the VIP leads straight to API servers that listen on another one.
  public var unservedEndpointPort: (port: Int, served: Int)? {
    guard balancers.contains(where: { $0.directPort != nil }) else { return nil }
    let holders = balancers.filter { $0.kind != .nodeLocal }
    var securePorts = flagSets.compactMap { $0.flag("secure-port")?.text.flatMap { Int($0) } }
    if let port = stated.unnamedNodePort { securePorts.append(port.value) }
    guard let served = securePorts.first ?? holders.first?.directPort, stated.presence.query == nil,
      let wanted = endpoint.flatMap({ HostPort.parse($0.value) }), let port = wanted.port,
      port != StandardPort.rke2Supervisor,
      holders.allSatisfy({
        // kube-vip's `port` names the port of the API servers, and does not forward to it.
        $0.directPort != nil && ($0.directPort != port || !securePorts.isEmpty)
          && $0.vip?.value == stated.endpointAddress?.value ?? wanted.host
      }),
      !securePorts.contains(port)
    else { return nil }
    return (port, served)
  }

  /// Whether every load balancer holds a VIP that is next to the endpoint's address, but not the same.
  public var isEndpointUnheld: Bool {
    // A node's own proxy does not serve the endpoint.
    let balancers = balancers.filter { $0.kind != .nodeLocal }
    guard let host = (stated.endpointAddress ?? endpoint).map({ HostName.addressKey($0.value) }),
      !balancers.isEmpty
    else { return false }

    let apiVIPs = balancers.filter { balancer in
      balancer.format == .haplan || balancer.kind == .kubeVIP || balancer.directPort != nil
        || !balancer.listedBackends.isEmpty
    }.compactMap(\.vip?.value)
    return balancers.allSatisfy { balancer in
      guard let vip = balancer.vip?.value, vip != host, balancer.kind.isSelfHosted,
        apiVIPs.contains(vip), let address = IPAddress.parse(vip)
      else { return false }
      return address.bytes.dropLast() == IPAddress.parse(host)?.bytes.dropLast()
    } && endpointNode == nil && AddressRoles(self)[host] == .unknown
  }

  /// Returns the reason why an API server does not listen on `host` and `port`. The result is `nil`
  /// if it does, if its flags are unknown, or if a local proxy may forward the connection.
  public func blockedListener(of apiServer: Int, at host: String, _ port: Int) -> BlockedListener? {
    let server = apiServers[apiServer]
    guard hasKnownListener(apiServer) else { return nil }
    // kube-apiserver's default (cmd/kube-apiserver/app/options).
    let secure = server.invocation.value("secure-port", default: StandardPort.apiServer) { Int($0) }
    guard let wanted = secure.value, !isForwarded(port, by: server, asked: host) else {
      return nil
    }
    if port != wanted {
      let isPlain = server.invocation.flag("insecure-port") != nil || port == 8080
      // Plain HTTP was removed in 1.20 (kubernetes#95856).
      let isOld = version.map { $0 < KubernetesVersion(major: 1, minor: 20, patch: nil) } ?? true
      return isPlain && isOld ? nil : BlockedListener(port: wanted, address: nil, span: secure.span)
    }
    guard let (flag, _) = server.invocation.flag("bind-address"), let text = flag.text,
      let own = IPAddress.parse(text), !own.isUnspecified
    else { return nil }
    let isLoopback = HostName.isLoopback(host)
    return isLoopback == own.isLoopback
      ? nil : BlockedListener(port: wanted, address: text, span: flag.valueSpan)
  }

  /// Returns whether the flags of an API server show where it listens.
  private func hasKnownListener(_ apiServer: Int) -> Bool {
    let invocation = apiServers[apiServer].invocation
    // k3s listens on behalf of its API server, and is recognizable by --advertise-port.
    return invocation.flag("advertise-port") == nil
      && (invocation.flag("secure-port") != nil
        || invocation.layers.contains {
          flagSets[$0].isCommandLine && flagSets[$0].format != .environmentFile
        })
  }

  /// Returns whether a load balancer on the server's machine forwards `port` to another port.
  private func isForwarded(_ port: Int, by server: APIServer, asked host: String) -> Bool {
    balancers.contains { balancer in
      if balancer.kind == .nodeLocal { return HostName.isLoopback(host) }
      // kube-vip holds the address, but does not proxy its ports.
      if balancer.kind == .kubeVIP { return false }
      let backends = balancer.listedBackends
      return balancer.node == server.node && balancer.node != nil
        && balancer.listenAddresses.contains { $0.value.hasSuffix(":\(port)") }
        && (backends.isEmpty
          || backends.contains { HostPort.parse($0.text.value)?.port != port })
    }
  }

  /// Returns the reason why a backend's address does not reach its API server, if there is one. If the
  /// backend `isInferred`, its host may instead be another proxy that does listen there.
  public func blockedListener(of backend: Backend) -> BlockedListener? {
    guard let server = backend.apiServer, hasKnownListener(server),
      let target = HostPort.parse(backend.text.value), let port = target.port
    else { return nil }
    return blockedListener(of: server, at: target.host, port)
  }
}
