package import ClusterModel
internal import ComponentFormats
internal import FormatSupport
package import Syntax

/// The defaults of every Talos control-plane node.
package enum TalosCluster {
  /// Configures stacked etcd, with each API server using its local member
  /// (internal/app/machined/pkg/controllers/k8s/control_plane_static_pod.go).
  package static func setStacked(
    at place: Span, access: TalosSettings.HealthAccess = .closed, _ part: inout ClusterFragment
  ) {
    part.topology = Located(.stacked, place)
    part.etcdAnchor = place
    part.memberList = .onEachNode
    let directory = "/system/secrets/kubernetes/kube-apiserver"
    let authentication: (String, String) =
      switch access {
      case .open: ("anonymous-auth", "true")
      case .closed: ("anonymous-auth", "false")
      case .unknown:
        (
          "authentication-config",
          "/system/config/kubernetes/kube-apiserver/authentication-config.yaml"
        )
      }
    part.flagSets = [
      FlagSet.derived(
        .apiServer, format: .talos, tool: "Talos", at: place,
        known: [
          ("etcd-servers", "https://localhost:2379"),
          ("etcd-cafile", "\(directory)/etcd-client-ca.crt"),
          ("etcd-certfile", "\(directory)/etcd-client.crt"),
          ("etcd-keyfile", "\(directory)/etcd-client.key"), authentication,
        ], perMachine: ["advertise-address"]),
      FlagSet.derived(.controllerManager, format: .talos, at: place, known: []),
      FlagSet.derived(.scheduler, format: .talos, at: place, known: []),
      FlagSet.derivedMember(format: .talos, tool: "Talos", at: place),
    ]
  }
}

/// Reads the Talos control-plane endpoint and the VIP that the control-plane nodes share.
enum TalosEndpoint {
  /// Returns the host and port of a URL such as `https://10.5.0.2:6443`.
  static func read(
    _ node: DataNode?, _ name: String, facts: FactReader
  ) -> Located<String>? {
    guard let text = facts.fact(node, name) else { return nil }
    guard let url = EndpointURL.parse(text.value) else {
      facts.report("\(name) must be a URL, not `\(text.value.prefix(60))`", text.span)
      return nil
    }
    if url.scheme == nil {
      facts.report("Talos rejects the file because \(name) does not start with https://", text.span)
    }
    let endpoint = Located(HostPort(host: url.host, port: url.port).text, text.span)
    return text.value.hasPrefix("https://") ? endpoint.withDefaultPort(443) : endpoint
  }

  /// Returns a VIP that every control-plane node can hold.
  static func sharedVirtualAddress(_ address: Located<String>) -> LoadBalancerFact {
    var holders = virtualAddress(address, node: nil)
    holders.placement = .controlPlane(at: address.span)
    return holders
  }

  static func virtualAddress(
    _ address: Located<String>, node: Located<String>?
  ) -> LoadBalancerFact {
    var balancer = LoadBalancerFact(
      name: node.map { "vip-\($0.value)" } ?? "vip", span: address.span)
    balancer.vip = address
    balancer.directPort = StandardPort.apiServer
    balancer.node = node
    return balancer
  }
}
