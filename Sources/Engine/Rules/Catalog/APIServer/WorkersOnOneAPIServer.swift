import ClusterModel
import Syntax

struct WorkersOnOneAPIServer: Rule {
  private static let onlyPodsGrade = Grade(
    "k0s has no separate workers", lab: .note, standard: .note, prod: .note)

  static let about = RuleMetadata(
    name: "workers-on-one-api-server", category: .apiServer, grades: [.error, onlyPodsGrade],
    summary: "Worker nodes connect to only one of several API servers.",
    rationale: """
      Some installers point each worker at the control-plane node that it joined through. When that \
      node is down, all workers turn NotReady and their pods are evicted, even though the other API \
      servers are still up.
      """,
    remedy: """
      Enable node-local load balancing (nodeLocalLoadBalancing in k0s, internalLoadbalancer in \
      KubeKey), or point the workers at a load balancer for all API servers.
      """,
    sources: [
      "k0s docs/nllb.md; pkg/token/kubeconfig.go", "k0sproject/k0sctl#771",
      "kubekey builtin/core/roles/defaults: control_plane_endpoint.type local",
    ],
    supersedes: ["lb-backend-missing"],
    outages: [.otherMachine],
    examples: [
      .bad(
        k0sExample(
          "controlPlaneLoadBalancing",
          "keepalived: {vrrpInstances: [{virtualIPs: [⟦10.0.0.9/24⟧]}]}"),
        file: "k0sctl.yaml"),
      .bad(
        ExampleCluster.spec(
          "controlPlane:",
          "  nodes: [{name: m1, address: 10.0.0.1}, {name: m2, address: 10.0.0.2}]",
          "etcd: {topology: external, count: 3}",
          "loadBalancers: [{name: hosts-file, kind: node-local, backends: ⟦[\"10.0.0.1:6443\"]⟧}]")),
      .good(k0sExample("nodeLocalLoadBalancing", "type: EnvoyProxy"), file: "k0sctl.yaml"),
    ])

  private static func k0sExample(_ balancing: String, _ settings: String) -> String {
    """
    apiVersion: k0sctl.k0sproject.io/v1beta1
    kind: Cluster
    metadata: {name: edge}
    spec:
      hosts:
      - {role: controller, ssh: {address: 10.0.0.1}}
      - {role: controller, ssh: {address: 10.0.0.2}}
      - {role: controller, ssh: {address: 10.0.0.3}}
      - {role: worker, ssh: {address: 10.0.0.4}}
      k0s:
        config:
          spec:
            network:
              \(balancing):
                enabled: true
                \(settings)

    """
  }

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    guard cluster.apiServers.count > 1 else { return [] }
    // control-plane-endpoint-is-a-node reports an endpoint that is one node's own address.
    if case .machine(let name)? = cluster.stated.kubeletPath?.value, cluster.endpointNode == nil,
      let place = cluster.stated.kubeletPath?.span
    {
      return [violation(name, at: place, of: cluster)]
    }
    if let place = cluster.k0sConfigWithoutBalancing { return [k0sViolation(at: place)] }

    return cluster.balancers.compactMap { balancer in
      guard balancer.kind == .nodeLocal, balancer.hasAllBackends,
        case .stated(let backends, let list) = balancer.backends, backends.count == 1,
        let server = backends.first?.apiServer
      else { return nil }
      return violation(cluster.apiServers[server].name, at: list, of: cluster)
    }
  }

  private func violation(_ name: String, at place: Span, of cluster: Cluster) -> Violation {
    var violation = Violation(
      "workers reach the API only through \(name), so they all turn NotReady if \(name) goes down",
      at: place)
    violation.label = "workers use only 1 of \(cluster.apiServers.count) API servers"
    violation.help =
      cluster.formats.contains(.k0sctl)
      ? Self.k0sHelp
      : "use node-local load balancing across all API servers, or point the workers at a load balancer"
    return violation
  }

  private func k0sViolation(at place: Span) -> Violation {
    var violation = Violation(
      "k0s needs load balancing for several controllers, even if each is also a worker", at: place)
    violation.notes = [
      "each kubelet uses its own API server, but not every API server can reach pods such as metrics-server"
    ]
    violation.help = Self.k0sHelp
    violation.grade = Self.onlyPodsGrade
    return violation
  }

  private static let k0sHelp =
    "set spec.network.nodeLocalLoadBalancing.enabled to true, or set spec.api.externalAddress "
    + "to a load balancer for all controllers"
}

extension Cluster {
  /// The location of a k0sctl config whose kubelets all run on controllers, and that sets up no load balancing.
  fileprivate var k0sConfigWithoutBalancing: Span? {
    guard formats.contains(.k0sctl), let path = stated.kubeletPath, path.value == .everyServer,
      !balancers.contains(where: { $0.format == .k0sctl })
    else { return nil }
    return path.span
  }
}
