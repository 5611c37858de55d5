import ClusterModel
import Syntax

struct EndpointNotInTLSSAN: Rule {
  static let about = RuleMetadata(
    name: "endpoint-not-in-tls-san", category: .loadBalancer, grades: [.alwaysWarning],
    summary: "The endpoint or VIP is missing from tls-san in k3s or RKE2.",
    rationale: """
      A k3s or RKE2 server's certificate covers only its own name and addresses, plus the entries in \
      tls-san. Clients that connect through any other address fail with "x509: certificate is valid \
      for ..., not ...".
      """,
    remedy: """
      Add the endpoint's name or address to tls-san on every server, and restart each one. With \
      kubeadm, add it to `apiServer.certSANs` in the kubeadm-config ConfigMap and in your config file. \
      Then, on one node at a time, move apiserver.crt and apiserver.key aside, run `kubeadm init phase \
      certs apiserver --config FILE` with that node's address in FILE, and restart the API server.
      """,
    sources: [
      "docs.k3s.io, Cluster load balancer", "docs.rke2.io, High availability",
      "k3s pkg/cli/server/server.go",
    ],
    examples: [
      .bad(server("⟦tls-san⟧: [10.0.0.8]"), file: "m1/config.yaml", beside: beside),
      .good(server("tls-san: [10.0.0.9]"), file: "m1/config.yaml", beside: beside),
    ])

  private static let beside = ["cluster.yaml": ExampleAddresses.behindVIP()]

  private static func server(_ line: String) -> String {
    "cluster-init: true\nnode-ip: 10.0.0.1\n\(line)\n"
  }

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    let servers = cluster.stated.servingNames
    // A load balancer that terminates TLS presents its own certificate.
    guard !servers.isEmpty, cluster.balancers.allSatisfy({ $0.endsTLS == nil }) else { return [] }
    let clientFacingAddresses = clientFacingAddresses(view)
    let lacking = servers.filter { server in
      !clientFacingAddresses.contains { server.mayCover(HostName.addressKey($0.value)) }
        && !(cluster.endpoint == nil && hasPossibleDNSAlias(server, view.addressRoles))
    }
    guard let front = clientFacingAddresses.first, let first = lacking.first,
      lacking.count == servers.count || !servers.allSatisfy(\.isShared)
    else { return [] }
    let host = HostName.addressKey(front.value)
    let noun = cluster.endpoint == nil ? "load balancer address" : "endpoint"
    var violation = Violation(
      "tls-san does not include the \(noun) \(host), so clients that use it reject the certificate",
      at: first.span)
    violation.related =
      [.init("clients connect here", at: front.span)]
      + lacking.dropFirst().map { .init("also missing here", at: $0.span) }
    violation.risk = Risk(extent: lacking.count)
    violation.help = "add \(host) to tls-san on every server"
    return [violation]
  }

  /// Returns the addresses that clients may use: the endpoint, or else the load balancer addresses.
  private func clientFacingAddresses(_ view: ClusterView) -> [Located<String>] {
    let cluster = view.cluster
    if let endpoint = cluster.endpoint {
      switch view.addressRoles[endpoint.value] {
      case .loopback, .node: return []
      case .shared, .balancerMachine, .unknown: return [endpoint]
      }
    }
    let held = cluster.balancers.filter { $0.kind != .nodeLocal }.flatMap { balancer in
      let own = balancer.node == nil && balancer.kind != .kubeVIP ? balancer.address : nil
      return [balancer.vip ?? own].compactMap(\.self) + balancer.vrrp.flatMap(\.addresses)
    }
    return held.isEmpty ? sharedClientAddresses(cluster, view.addressRoles) : held
  }

  /// Returns the addresses that clients use and that are known to be no server's own.
  private func sharedClientAddresses(_ cluster: Cluster, _ roles: AddressRoles) -> [Located<String>]
  {
    let listed = cluster.stated.servingNames.flatMap { $0.additionalNames ?? [] }.map(\.value)
    let areNodesKnown =
      cluster.controlPlaneBasis == .stated && cluster.nodes.allSatisfy { $0.address != nil }
    return cluster.stated.clients.flatMap(\.servers).filter { server in
      let host = HostName.addressKey(server.value)
      switch roles[host] {
      case .loopback, .node: return false
      case .shared, .balancerMachine: return true
      case .unknown:
        // Any other DNS name may be the first server's own.
        let isServiceName = ["api", "vip", "lb"].contains(
          host.prefix { $0 != "." }.split(separator: "-").last)
        return listed.contains(host)
          && (isServiceName || areNodesKnown && IPAddress.parse(host) != nil)
      }
    }
  }

  /// Returns whether tls-san has a DNS name that may resolve to the load balancer.
  private func hasPossibleDNSAlias(_ server: ServingNames, _ roles: AddressRoles) -> Bool {
    (server.additionalNames ?? []).contains {
      IPAddress.parse($0.value) == nil && roles[$0.value] == .unknown
    }
  }
}
