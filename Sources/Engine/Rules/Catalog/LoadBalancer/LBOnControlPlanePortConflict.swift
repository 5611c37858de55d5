import ClusterModel
import Syntax

struct LBOnControlPlanePortConflict: Rule {
  static let about = RuleMetadata(
    name: "lb-on-control-plane-port-conflict", category: .loadBalancer, grades: [.error],
    summary: "A load balancer on a control-plane node uses the same port as kube-apiserver.",
    rationale: """
      Two processes cannot listen on the same address and port, and a wildcard bind takes the port on \
      every address. Whichever starts second exits with "address already in use", so after a restart \
      the node is missing either its load balancer or its API server.
      """,
    remedy: """
      Move the load balancer to another port, such as 8443, or bind the two to different addresses.
      """,
    sources: [
      "kubespray docs/operations/ha-mode.md", "kubeadm docs/ha-considerations.md",
      "apiserver pkg/server/options/serving.go: --permit-address-sharing is off",
    ],
    examples: [
      .bad(
        ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443 check").replacing(
          "bind *:6443", with: "bind ⟦*:6443⟧"), file: "m1/haproxy.cfg",
        beside: ["m1/kube-apiserver.yaml": apiServer("--secure-port=6443")],
        fixed: ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443 check").replacing(
          "*:6443", with: "*:8443")),
      .good(
        ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443 check").replacing(
          "*:6443", with: "*:8443"),
        file: "m1/haproxy.cfg", beside: ["m1/kube-apiserver.yaml": apiServer("--secure-port=6443")]),
      .good(
        ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443 check").replacing(
          "*:6443", with: "10.0.0.4:6443"), file: "m1/haproxy.cfg",
        beside: ["m1/kube-apiserver.yaml": apiServer("--bind-address=10.0.0.1")]),
    ])

  private static func apiServer(_ flag: String) -> String {
    ExampleText.pod(
      "kube-apiserver", "--advertise-address=10.0.0.1", flag,
      "--etcd-servers=http://127.0.0.1:2379")
  }

  /// The port that kubeadm's example uses (docs/ha-considerations.md).
  private static let suggestedPort = 8443
  /// The default --bind-address (cmd/kube-apiserver/app/options `NewSecureServingOptions`).
  private static let wildcardAddress = "0.0.0.0"

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.balancers.compactMap { balancer in
      guard let node = balancer.node, balancer.runsProcess,
        let server = view.cluster.apiServers.first(where: { $0.node == node }),
        view.hasRealCommandLine(server.invocation)
      else { return nil }
      return violation(balancer, server, view)
    }
  }

  private func violation(
    _ balancer: LoadBalancer, _ server: APIServer, _ view: ClusterView
  ) -> Violation? {
    let port = server.invocation.value("secure-port", default: StandardPort.apiServer) { Int($0) }
    let host = server.invocation.text("bind-address", default: Self.wildcardAddress)
    guard let wanted = port.value, let own = host.value,
      let listen = balancer.listenAddresses.first(where: { Self.collides($0.value, wanted, own) })
    else { return nil }
    let name = balancer.name == server.name ? "the load balancer" : balancer.name
    var violation = Violation(
      "\(name) and kube-apiserver on \(server.name) both listen on port \(wanted), so "
        + "whichever starts second fails", at: listen.span)
    violation.label = "also used by kube-apiserver"
    violation.related = [
      .init(
        "the API server", at: port.span ?? host.span ?? server.invocation.anchor ?? listen.span)
    ]
    violation.help =
      "move the load balancer to another port, such as 8443, or bind the two to different addresses"
    violation.fix = portChangeFix(listen.span, wanted, view)
    return violation
  }

  /// Returns a fix that moves the load balancer to another port. It is only a suggestion, because
  /// every client must be updated too.
  private func portChangeFix(_ span: Span, _ port: Int, _ view: ClusterView) -> Fix? {
    view.place(ofPort: port, at: span).map { place in
      Fix(
        "listen on port \(Self.suggestedPort)", safety: .suggestion,
        [.replaceText(place, String(Self.suggestedPort))])
    }
  }

  private static func collides(_ listen: String, _ port: Int, _ own: String) -> Bool {
    let isEvery = listen.hasPrefix(":")
    guard let hostPort = HostPort.parse(isEvery ? "every\(listen)" : listen), hostPort.port == port
    else {
      return false
    }
    if isEvery || isWildcard(hostPort.host) || isWildcard(own) { return true }
    return IPAddress.parse(hostPort.host) != nil
      && IPAddress.parse(hostPort.host) == IPAddress.parse(own)
  }

  private static func isWildcard(_ host: String) -> Bool {
    host == "0.0.0.0" || host == "::" || host.isEmpty
  }
}

extension LoadBalancer {
  /// Whether the load balancer binds a port itself. keepalived and kube-vip only hold an address.
  fileprivate var runsProcess: Bool {
    switch kind {
    case .haproxy, .nginx, .envoy, .nodeLocal: true
    case .keepalived, .kubeVIP, .cloud, .dns, .other: false
    }
  }
}

extension ClusterView {
  /// Returns whether a real command line was read. A spec alone does not show the listen port.
  fileprivate func hasRealCommandLine(_ invocation: Invocation) -> Bool {
    invocation.layers.contains { layer in
      let set = cluster.flagSets[layer]
      return set.style.isCommand && set.format != .haplan
    }
  }
}
