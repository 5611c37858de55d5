import ClusterModel
import Syntax

struct ControlPlaneEndpointIsANode: Rule {
  private static let nodeLocal = Grade.warning.only("if nodes use node-local load balancing")
  private static let kubesprayDefault = Grade.warningInProd.only("if kubespray chose the endpoint")

  static let about = RuleMetadata(
    name: "control-plane-endpoint-is-a-node", category: .loadBalancer,
    grades: [.error, nodeLocal, kubesprayDefault],
    summary: "The control-plane endpoint is the address of a single node.",
    rationale: """
      If the endpoint is one node's own address, every kubelet and client connects to that node. \
      When it goes down they lose the API, no matter how many API servers are still running.
      """,
    remedy: "Point the endpoint at a load balancer or a virtual IP, or at a DNS name for either.",
    sources: [
      "kubespray docs/operations/ha-mode.md", "rancher/rke#381", "kubernetes/kubernetes#75765",
    ],
    outages: [.otherMachine],
    examples: [
      .bad(nodes(endpoint: "⟦10.0.0.1:6443⟧")),
      .bad(
        nodes(
          endpoint: "⟦10.0.0.1:6443⟧", "loadBalancers: [{name: on-each-worker, kind: node-local}]")),
      .good(nodes(endpoint: "10.0.0.9:6443")),
    ])

  private static func nodes(endpoint: String, _ further: String...) -> String {
    ExampleCluster.spec(
      [
        "controlPlane:", "  endpoint: \(endpoint)", "  nodes:",
        "    - {name: m1, address: 10.0.0.1}", "    - {name: m2, address: 10.0.0.2}",
        "    - {name: m3, address: 10.0.0.3}", "etcd: stacked",
      ] + further)
  }

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    guard let endpoint = cluster.endpoint, let index = cluster.endpointNode,
      cluster.apiServers.count >= 2
    else { return [] }
    let node = cluster.nodes[index]
    // With Kubespray, RKE and similar tools, workers do not use the endpoint.
    let isBesides = cluster.isEndpointExternal
    var violation = Violation(
      "the control-plane endpoint is \(node.name)'s own address, so \(node.name) is a single point "
        + "of failure" + (isBesides ? " for external clients" : ""), at: endpoint.span)
    violation.label = "reaches only \(node.name)"
    if let address = node.address, address.span != endpoint.span {
      violation.related = [.init("\(node.name)'s address", at: address.span)]
    }
    let hasSharedBalancer = cluster.balancers.contains { $0.kind != .nodeLocal }
    let isLocal = cluster.balancers.contains { $0.kind == .nodeLocal }
    // kubespray has no setting for the endpoint apart from its recipe.
    let installer = hasSharedBalancer && cluster.installer != .kubespray ? nil : cluster.installer
    violation.help =
      installer?.sharedAddressStep(hasNodeLocalBalancing: isLocal)
      ?? "point the endpoint at a load balancer or VIP"
    violation.subject = HostName.addressKey(endpoint.value)
    // Without a load balancer, kubespray writes the first node's address into the kubeadm config.
    let isDefault =
      cluster.installer == .kubespray && cluster.formats.contains(.kubeadm) && index == 0
    if isBesides {
      violation.grade = isDefault ? Self.kubesprayDefault : Self.nodeLocal
    }
    return [violation]
  }
}
