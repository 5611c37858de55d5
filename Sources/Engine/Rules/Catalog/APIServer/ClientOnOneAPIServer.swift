import ClusterModel
import Syntax

struct ClientOnOneAPIServer: Rule {
  private static let outsideGrade = Grade.advice.only("for a kubeconfig or a join address")

  static let about = RuleMetadata(
    name: "client-on-one-api-server", category: .apiServer, grades: [.warning, outsideGrade],
    summary: "A client reaches the API only through one machine.",
    rationale: """
      Network agents, kube-proxy, kubelets and kubeconfigs each have their own address for the API. If \
      it belongs to one machine, that client loses the API with that machine, although the control \
      plane stays up. A network agent that is cut off cannot set up new pods.
      """,
    remedy: "Point the client at the load balancer or VIP, or at a proxy on its own node.",
    sources: [
      "kubernetes-sigs/kubespray#12623", "k3s-io/k3s#2964",
    ],
    examples: [
      .bad("k8sServiceHost: ⟦10.0.0.1⟧\n", file: "cilium-values.yaml", beside: beside),
      .bad(kubeconfig("⟦https://10.0.0.2:6443⟧"), file: "admin.conf", beside: beside),
      .good("k8sServiceHost: 10.0.0.9\n", file: "cilium-values.yaml", beside: beside),
      .good(
        kubeconfig("https://10.0.0.1:6443", "https://10.0.0.2:6443"), file: "admin.conf",
        beside: beside),
    ])

  private static let beside = ["cluster.yaml": ExampleAddresses.behindVIP()]

  private static func kubeconfig(_ servers: String...) -> String {
    "apiVersion: v1\nkind: Config\nclusters:\n"
      + servers.enumerated().map { "  - name: m\($0)\n    cluster:\n      server: \($1)\n" }
      .joined()
  }

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    guard cluster.apiServers.count > 1 else { return [] }
    return cluster.stated.clients.compactMap { client in
      // The rules for the endpoint and for a single load balancer cover the clients that use them.
      guard client.kind != .joiningServer, !cluster.usesEndpoint(client),
        let machine = cluster.soleMachine(of: client, roles: view.addressRoles),
        let server = client.servers.first, !isOnlyBalancer(machine, of: cluster)
      else { return nil }
      var violation = Violation(
        "\(client.name) \(client.kind == .joiningAgent ? "reach" : "reaches") the API only through "
          + "\(machine), so \(consequence(for: client.kind)) while \(machine) is down",
        on: client.machine, at: server.span)
      violation.label = "the address of \(machine)"
      violation.help = "set `\(client.setting)` to \(sharedAddress(of: cluster, for: client))"
      violation.cause = "\(client.name) \(machine)"
      if client.kind == .kubeconfig || client.kind == .joiningAgent {
        violation.grade = Self.outsideGrade
      }
      return violation
    }
  }

  private func isOnlyBalancer(_ machine: String, of cluster: Cluster) -> Bool {
    let shared = cluster.balancers.filter { $0.kind != .nodeLocal }
    return !shared.isEmpty && shared.allSatisfy { $0.node == nil && $0.machineName == machine }
  }

  private func consequence(for kind: APIClient.Kind) -> String {
    switch kind {
    case .networkAgent: "its pods cannot start or follow changes"
    case .kubeProxy: "Service endpoints are not updated"
    case .kubelet: "its node is NotReady"
    case .joiningAgent, .joiningServer: "none can join"
    case .kubeconfig, .external: "kubectl fails"
    }
  }

  /// Returns the address to recommend: the cluster's VIP, if it has exactly one.
  private func sharedAddress(of cluster: Cluster, for client: APIClient) -> String {
    let vips = cluster.balancers.compactMap(\.vip?.value).uniqued
    if vips.count == 1 { return "the VIP \(vips[0])" }
    return client.kind == .kubeconfig
      ? "a load balancer or VIP, or add a context for each API server"
      : "a load balancer or VIP for all API servers"
  }
}
