import ClusterModel
import Syntax

struct LBOutOfReach: Rule {
  private static let unknownHolderGrade = Grade.warning.only(
    "if no known machine serves the endpoint")
  private static let closed = Grade.weakness.only("if only some backends are wrong")
  private static let unknownBackendGrade = Grade.warning.only(
    "if the backends may be other proxies")
  private static let shut = Grade.refused.only("if no connection is accepted or forwarded")

  private static let offPath = Grade.weakness.only(
    "if clients bypass it, or its VIP is in another network")

  static let about = RuleMetadata(
    name: "lb-out-of-reach", category: .loadBalancer,
    grades: [
      .error, unknownHolderGrade, closed, unknownBackendGrade, offPath, shut,
    ],
    summary: "A load balancer listens on, or routes to, the wrong address or port.",
    rationale: """
      Clients connect to the address and port in controlPlaneEndpoint. A load balancer receives none of \
      that traffic if it listens on another port, binds only another address, or holds a different \
      virtual IP. Likewise, each backend must match its API server's --secure-port and --bind-address. \
      Unless it is announced by BGP, a virtual IP can move only within its own network.
      """,
    remedy: "Bind the load balancer to the endpoint's port on all addresses.",
    sources: ["haproxy configuration manual, bind", "nginx ngx_stream_core_module, listen"],
    fixRisk: "the backend may really listen on the other port",
    examples: [
      .bad(exampleConfig(to: "⟦*:8443⟧"), file: "lb-1/haproxy.cfg", beside: ["cluster.yaml": spec]),
      .bad(
        exampleConfig(to: "⟦127.0.0.1:6443⟧"), file: "lb-1/haproxy.cfg",
        beside: ["cluster.yaml": spec]),
      .bad(
        exampleConfig(to: "⟦10.0.0.8:6443⟧"), file: "lb-1/haproxy.cfg",
        beside: ["cluster.yaml": spec]),
      .bad(
        exampleConfig(to: "*:6443").replacing(
          "frontend kube-apiserver", with: "⟦frontend kube-apiserver⟧"
        )
        .replacing(
          "  default_backend masters\n", with: ""), file: "haproxy.cfg"),
      .good(exampleConfig(to: "*:6443"), file: "lb-1/haproxy.cfg", beside: ["cluster.yaml": spec]),
    ])

  private static func exampleConfig(to place: String) -> String {
    ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443 check", "server m2 10.0.0.2:6443 check")
      .replacing("bind *:6443", with: "bind \(place)")
  }

  private static let spec = ExampleCluster.spec(
    "controlPlane:", "  endpoint: 10.0.0.9:6443",
    "  nodes: [{name: m1, address: 10.0.0.1}, {name: m2, address: 10.0.0.2}]",
    "etcd: {topology: external, count: 3}",
    "loadBalancers:", "  - {name: lb-1, kind: haproxy, vip: 10.0.0.9}",
    "  - {name: lb-2, kind: haproxy, vip: 10.0.0.9}")

  func violations(in view: ClusterView) -> [Violation] {
    mismatchedVIPs(view.cluster) + closed(view) + portTypos(view)
      + incompleteFrontends(view.cluster) + bypassedProxies(view.cluster)
      + outsideHolders(view.cluster) + unservedPort(view.cluster) + unroutedPort(view.cluster)
      + view.cluster.balancers.compactMap { balancer in
        guard let mismatch = balancer.mismatch, mismatch.value == .listensElsewhere,
          let endpoint = view.cluster.endpoint
        else { return nil }
        var violation = Violation(
          "\(balancer.name) does not listen on the endpoint \(endpoint.value), so clients cannot "
            + "connect", on: balancer.name, at: mismatch.span)
        violation.item = endpoint.value
        violation.label = "listens here"
        violation.related = [.init("clients connect here", at: endpoint.span)]
        violation.help = "bind the endpoint's port on all addresses"
        // Servers may join through another frontend than that of the API.
        violation.isUnconfirmed = view.cluster.stated.clients.contains { client in
          client.kind == .joiningServer
            && client.servers.contains { $0.span.overlaps(endpoint.span) }
        }
        return violation
      }
  }

  /// Finds proxies on control-plane nodes whose VIP is used with the API server's own port.
  private func bypassedProxies(_ cluster: Cluster) -> [Violation] {
    let bypassed = cluster.balancers.filter { $0.bypassedListener != nil }
    guard let listener = bypassed.first?.bypassedListener, let endpoint = cluster.endpoint else {
      return []
    }
    var violation = Violation(
      "clients bypass the proxy on \(Words.few(bypassed.map(\.machineName).uniqued)), because endpoint \(endpoint.value) has the API server's own port",
      at: listener)
    violation.label = "listens here"
    violation.related = [.init("clients connect here", at: endpoint.span)]
    violation.notes = ["only the API server on the node that holds the VIP gets requests"]
    violation.help = "use the proxy's port in the endpoint"
    violation.grade = Self.offPath
    return [violation]
  }

  /// Finds an endpoint port that a VIP without a proxy does not serve.
  private func unservedPort(_ cluster: Cluster) -> [Violation] {
    guard let (port, served) = cluster.unservedEndpointPort, let endpoint = cluster.endpoint else {
      return []
    }
    var violation = Violation(
      "nothing is known to listen on port \(port) of the VIP, which leads to API servers on port \(served)",
      at: endpoint.span)
    violation.help =
      "use port \(served) in the endpoint, or add the config of the proxy on port \(port)"
    violation.grade = Self.unknownHolderGrade
    return [violation]
  }

  /// Finds the load balancers that have no backend on the port of an API server whose node has no name.
  private func unroutedPort(_ cluster: Cluster) -> [Violation] {
    guard let port = cluster.stated.unnamedNodePort else { return [] }

    return cluster.balancers.uniqued(by: \.span).compactMap { balancer in
      let backends = balancer.listedBackends
      let ports = backends.compactMap { HostPort.parse($0.text.value)?.port }
      // A backend whose API server shows its own port has a finding already.
      let isReported = backends.contains { cluster.blockedListener(of: $0) != nil }
      guard balancer.hasAllBackends, ports.count == backends.count, !ports.contains(port.value),
        !isReported, let first = backends.first
      else { return nil }

      var violation = Violation(
        "\(balancer.name) routes to port \(ports[0]), but kubeadm starts an API server on port \(port.value)",
        on: balancer.name, at: first.text.span)
      violation.related = [.init("kube-apiserver listens here", at: port.span)]
      violation.help =
        "change the backend port to \(port.value) for every node that was set up with that port"
      violation.grade = Self.closed
      violation.isUnconfirmed = true
      return violation
    }
  }

  /// Finds the machines that stated prefixes put outside the network of their VIP.
  private func outsideHolders(_ cluster: Cluster) -> [Violation] {
    let outside = cluster.holdersOutsideVIPNetwork.map { cluster.balancers[$0] }
    guard let first = outside.first, let vip = first.vip,
      let address = cluster.machineAddresses(of: first).first
    else { return [] }
    let names = outside.map(cluster.machine(of:)).uniqued
    let network = first.layer2VIP.flatMap(cluster.network).map { " \($0)" } ?? ""
    var violation = Violation(
      "VIP \(vip.value) cannot move to \(Words.few(names)), which \(names.count == 1 ? "is" : "are") outside its network\(network)",
      at: address.span)
    violation.related = [.init("the VIP is set here", at: vip.span)]
    violation.help =
      "put the machines and the VIP in one network, or announce the VIP by BGP (`bgp: true` in a spec)"
    violation.grade = Self.offPath
    return [violation]
  }

  /// Finds frontends that have no `bind` or no backend.
  private func incompleteFrontends(_ cluster: Cluster) -> [Violation] {
    cluster.balancers.compactMap { balancer in
      guard let mismatch = balancer.mismatch,
        [.hasNoRoute, .hasNoListener].contains(mismatch.value)
      else { return nil }
      let hasNoListener = mismatch.value == .hasNoListener
      var violation = Violation(
        "\(balancer.name) \(hasNoListener ? "does not listen on any port" : "has no backend for this frontend")"
          + ", so clients cannot connect", on: balancer.name, at: mismatch.span)
      violation.label = hasNoListener ? "no `bind`" : "no `default_backend`"
      violation.help =
        hasNoListener
        ? "add `bind *:6443`" : "add a `default_backend` that names the API server backend"
      violation.grade = Self.shut
      violation.cause = "\(mismatch.value)"
      return violation
    }
  }

  /// Finds the only backend whose port differs from the standard port that all others use.
  private func portTypos(_ view: ClusterView) -> [Violation] {
    let usual = ":\(StandardPort.apiServer)"
    let isUniform = view.cluster.balancers.allSatisfy { balancer in
      balancer.listedBackends.allSatisfy { $0.text.value.hasSuffix(usual) }
    }
    if isUniform { return [] }
    let all = view.cluster.balancers.flatMap { balancer in
      balancer.listedBackends.compactMap { backend in
        HostPort.parse(backend.text.value)?.port.map { (balancer.name, backend: backend, port: $0) }
      }
    }
    let wanted = StandardPort.apiServer
    let odd = all.filter { $0.port != wanted }
    guard Set(odd.map(\.backend.text.value)).count == 1,
      Set(all.map(\.backend.fact.host)).count > 2,
      let (balancer, backend, port) = odd.first,
      !backend.fact.isBackup, backend.isAddress, view.cluster.blockedListener(of: backend) == nil
    else { return [] }
    var violation = Violation(
      "\(balancer) routes to \(backend.text.value), but all other backends use port \(wanted)",
      at: backend.text.span)
    violation.grade = Self.closed
    violation.isUnconfirmed = true
    violation.help = "change the backend port to \(wanted)"
    violation.related = odd.dropFirst().map { .init("also here", at: $0.backend.text.span) }
    let places = odd.compactMap { view.place(ofPort: port, at: $0.backend.text.span) }
    if places.count == odd.count {
      violation.setFix(
        "change the backend port to \(wanted)", safety: .unsafe,
        places.uniqued.map { .replaceText($0, String(wanted)) })
    }
    return [violation]
  }

  /// Finds backends whose API server listens on another port or address, grouped by cause.
  private func closed(_ view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    let shut = cluster.balancers.flatMap { balancer in
      balancer.listedBackends.compactMap { backend in
        backend.fact.isDisabled
          ? nil : cluster.blockedListener(of: backend).map { (balancer, backend, $0) }
      }
    }
    if shut.isEmpty { return [] }
    let groups = shut.grouped { _, backend, listener in
      [backend.text.value.split(separator: ":").last.map(String.init), listener.address]
    }
    return groups.compactMap { same in
      let (balancer, backend, listener) = same[0]
      guard let server = backend.apiServer else { return nil }
      let isGuess = same.contains { _, backend, _ in backend.isInferred }
      let node = isGuess ? "" : " on \(cluster.apiServers[server].name)"
      var violation = Violation(
        "\(balancer.name) routes to \(backend.text.value), but kube-apiserver\(node) listens "
          + (listener.address.map { "only on \($0)" } ?? "on port \(listener.port)"),
        on: balancer.name, at: backend.text.span)
      violation.label = "connection refused"
      violation.related = same.dropFirst().map { .init("also here", at: $0.1.text.span) }
      violation.related +=
        listener.span.map { [.init("kube-apiserver listens here", at: $0)] } ?? []
      let all = cluster.balancers.flatMap(\.listedBackends)
        .filter { !$0.fact.isDisabled && $0.apiServer != nil }
      let isSome = shut.count < all.count
      if isSome { violation.grade = Self.closed }
      if isGuess {
        violation.grade = Self.unknownBackendGrade
        violation.label = "connection refused, unless this is another proxy"
      }
      // If all backends use the same port, the API server is the one to change.
      let isOdd = isSome && Set(all.map { HostPort.parse($0.text.value)?.port }).count == 1
      violation.help =
        if listener.address != nil {
          "set --bind-address=0.0.0.0 on kube-apiserver"
        } else if isOdd {
          "set --secure-port to the port that the other API servers use"
        } else {
          "change the backend port to \(listener.port)"
        }
      let places = same.compactMap { _, backend, _ in
        HostPort.parse(backend.text.value)?.port
          .flatMap { view.place(ofPort: $0, at: backend.text.span) }
      }
      if isSome, !isOdd, listener.address == nil, places.count == same.count {
        violation.setFix(
          "change the backend port to \(listener.port)", safety: isGuess ? .unsafe : .safe,
          places.uniqued.map { .replaceText($0, String(listener.port)) })
      }
      return violation
    }
  }

  /// Finds VIPs that differ from the endpoint but are in its network. Such a VIP is a typo if no
  /// machine holds the endpoint, or if the machine takes part in the election for the endpoint.
  private func mismatchedVIPs(_ cluster: Cluster) -> [Violation] {
    guard !cluster.balancers.isEmpty, let endpoint = cluster.endpoint, cluster.endpointNode == nil,
      let wanted = HostPort.parse((cluster.stated.endpointAddress ?? endpoint).value).flatMap({
        IPAddress.parse($0.host)
      }),
      cluster.balancers.allSatisfy({ $0.kind.isSelfHosted || $0.kind == .nodeLocal })
    else { return [] }
    func address(_ text: Located<String>?) -> IPAddress? {
      text.flatMap { IPAddress.parse($0.value) }
    }
    if cluster.balancers.allSatisfy({ address($0.vip) == wanted }) { return [] }
    let isHeld = !cluster.isEndpointUnheld
    let isElected = cluster.balancers.contains { $0.kind == .kubeVIP && address($0.vip) == wanted }
    // Machines with the same virtual_router_id should hold the same VIP.
    let groups = Set(
      cluster.balancers.filter { address($0.vip) == wanted }.flatMap(\.vrrp)
        .compactMap(\.routerID.value))
    let mismatchedVIPs = cluster.balancers.filter { balancer in
      guard let vip = address(balancer.vip), vip != wanted else { return false }
      guard vip.bytes.dropLast() == wanted.bytes.dropLast() else { return false }
      if balancer.kind == .kubeVIP { return isElected || !isHeld }
      // keepalived-router-id-mismatch reports multicast instances.
      let isInEndpointGroup = balancer.vrrp.contains { instance in
        instance.unicastPeers != nil && instance.routerID.value.map(groups.contains) == true
      }
      return isInEndpointGroup
        || !isHeld
    }
    guard let first = mismatchedVIPs.first, let vip = first.vip
    else { return [] }
    var violation = Violation(
      "\(first.name) holds VIP \(vip.value), but clients connect to \(endpoint.value)"
        + (isHeld ? "" : ", which no known machine holds"), at: vip.span)
    violation.label = "does not match the endpoint"
    violation.related = [.init("clients connect here", at: endpoint.span)]
    violation.help = "use the same address for the VIP and the endpoint"
    violation.grade = Self.unknownHolderGrade
    return [violation]
  }
}
