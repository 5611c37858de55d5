public import Syntax

/// The first hop from a client's address to the API servers.
public enum ClientRoute: Hashable, Sendable {
  /// The address belongs to the node of this API server.
  case apiServer(Int)
  /// The address belongs to the one machine that runs these load balancers.
  case balancerMachine([Int])
  /// The address is a VIP that these load balancers hold, or that of a managed load balancer.
  case shared([Int])
  /// The address leads to the client's own machine, so no other machine's loss affects it.
  case local
  case unknown
}

extension Cluster {
  /// Returns the route for each of a client's addresses.
  public func routes(of client: APIClient, roles: AddressRoles) -> [ClientRoute] {
    client.servers.map { server in
      let host = HostName.addressKey(server.value)
      switch roles[host] {
      case .loopback: return .local
      case .unknown: return .unknown
      case .node(let node):
        if client.machine.map({ roles[$0] }) == .node(node) { return .local }
        let port = HostPort.parse(server.value)?.port.map { ":\($0)" }
        let proxies = balancers.indices.filter { index in
          balancers[index].node == node && balancers[index].kubeVIP == nil
            && !balancers[index].isKernelBased
            && balancers[index].listenAddresses.contains { port.map($0.value.hasSuffix) == true }
        }
        if !proxies.isEmpty { return .balancerMachine(proxies) }
        return apiServers.firstIndex { $0.node == node }.map { .apiServer($0) } ?? .unknown
      case .balancerMachine:
        let own = balancers.indices.filter {
          balancers[$0].address.map { HostName.addressKey($0.value) } == host
        }
        // Several machines can have the same address only if it is a VIP.
        return Set(own.map { balancers[$0].machineName }).count == 1
          ? .balancerMachine(own) : .shared(own)
      case .shared:
        return .shared(
          balancers.indices.filter { index in
            let balancer = balancers[index]
            let held = [balancer.vip, balancer.address].compactMap(\.self)
            return (held + balancer.vrrp.flatMap(\.addresses)).contains {
              HostName.addressKey($0.value) == host
            }
          })
      }
    }
  }

  /// Returns the one machine that all of a client's addresses lead to, if there is one.
  public func soleMachine(of client: APIClient, roles: AddressRoles) -> String? {
    let machines = routes(of: client, roles: roles).map { route -> String? in
      switch route {
      case .apiServer(let server): apiServers[server].name
      case .balancerMachine(let own): machine(of: balancers[own[0]])
      case .shared, .local, .unknown: nil
      }
    }
    return Set(machines).count == 1 ? machines[0] : nil
  }

  /// Returns whether a client uses only the endpoint, and so is up whenever the API is.
  public func usesEndpoint(_ client: APIClient) -> Bool {
    namesEndpoint(client) && (client.kind == .kubeconfig || !isEndpointExternal)
  }

  private func namesEndpoint(_ client: APIClient) -> Bool {
    guard let host = endpoint.map({ HostName.addressKey($0.value) }) else { return false }
    return client.servers.allSatisfy { HostName.addressKey($0.value) == host }
  }

  /// Whether the endpoint is one node's address that only clients outside the cluster use, because
  /// every node has a proxy of its own. This is kubespray's default.
  public var isEndpointExternal: Bool {
    guard endpointNode != nil, canBypassEndpoint else { return false }
    return stated.kubeletPath?.value == .everyServer || balancers.contains { $0.kind == .nodeLocal }
      || hasLocalKubeProxy
  }

  /// Whether every node has a proxy of its own, and no other load balancer is known.
  public var hasOnlyLocalProxies: Bool {
    !balancers.isEmpty && balancers.allSatisfy { $0.kind == .nodeLocal } && canBypassEndpoint
  }

  /// Whether nothing ties the kubelets or the controllers to the endpoint or to one API server.
  private var canBypassEndpoint: Bool {
    apiServers.count > 1 && !stated.hasKubeletsOnOneMachine
      && !(schedulers + controllerManagers).contains { $0.path == .endpoint }
  }

  /// Whether the config of every load balancer routes to no API server, although a live query has just
  /// passed through their VIP. Those files cannot be the ones in effect.
  public var hasDisprovedBalancers: Bool {
    guard stated.presence.query != nil,
      let server = stated.clients.first(where: { $0.name == APIClient.currentKubeconfig })?.servers
        .first
    else { return false }
    let host = HostName.addressKey(server.value)
    let holders = balancers.filter { $0.vip.map { HostName.addressKey($0.value) } == host }
    return !holders.isEmpty && holders.allSatisfy { apiServers(behind: $0).isEmpty }
  }

  /// The kubeadm config that lacks `controlPlaneEndpoint`, if several nodes would have to join through it.
  public var configWithoutEndpoint: Span? {
    guard
      let place = formats.contains(.kubeadm)
        ? kubeadmAnchor : stated.kubeadmTemplateWithoutEndpoint,
      // kubeadm does not read the endpoint in .haplan.yaml.
      endpoint == nil || endpoint == stated.declaration?.endpoint,
      apiServers.count >= 2, !stated.isEndpointShared, !hasMissingFact(on: .endpoint),
      !conflicts.contains(where: { $0.fact == MissingFact.Topic.endpoint.rawValue })
    else { return nil }
    // Before 1.12, kubeadm could not join control-plane nodes; each was initialized separately.
    if let version, version < KubernetesVersion(major: 1, minor: 12, patch: nil) { return nil }
    let isExempt = stated.marks.contains { mark in
      switch mark.kind {
      case .configurationVersion:
        ["kubeadm.k8s.io/v1alpha1", "kubeadm.k8s.io/v1alpha2"].contains(mark.text)
      // Another template may set the endpoint.
      case .placeholder: controlPlaneBasis == .assumed
      default: false
      }
    }
    return isExempt ? nil : place
  }

  /// The location of the kubeadm config, which may not be the cluster's first file.
  private var kubeadmAnchor: Span {
    formats.first == .kubeadm ? anchor : flagSets.first { $0.format == .kubeadm }?.anchor ?? anchor
  }

  /// Whether kube-proxy uses a loopback address, which works on a worker only through a local proxy.
  public var hasLocalKubeProxy: Bool {
    stated.clients.contains { client in
      client.kind == .kubeProxy && client.machine == nil
        && client.servers.allSatisfy { EndpointURL.parse($0.value)?.isLoopback == true }
    }
  }

  /// The clients that have their own address, and those outside the cluster if only they use the endpoint.
  public var clients: [APIClient] {
    guard isEndpointExternal, let endpoint else { return stated.clients }
    return stated.clients
      + [APIClient(.external, name: "external clients", setting: "endpoint", servers: [endpoint])]
  }
}
