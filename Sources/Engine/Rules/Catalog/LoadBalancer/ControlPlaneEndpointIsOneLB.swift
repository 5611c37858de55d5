import ClusterModel
import Syntax

struct ControlPlaneEndpointIsOneLB: Rule {
  static let about = RuleMetadata(
    name: "control-plane-endpoint-is-one-lb", category: .loadBalancer, grades: [.error],
    summary: "The control-plane endpoint is the address of one of several load balancers.",
    rationale: """
      Kubelets and clients connect only to the endpoint. If it is one load balancer's own address, the \
      others get no traffic, and the API is unreachable while that one is down.
      """,
    remedy: "Point the endpoint at a VIP that the load balancers share, or at a DNS name for it.",
    sources: ["kubeadm docs/ha-considerations.md"],
    outages: [.otherMachine],
    examples: [.bad(spec("⟦10.0.0.5:6443⟧")), .good(spec("10.0.0.9:6443"))])

  private static func spec(_ endpoint: String) -> String {
    ExampleCluster.spec(
      "controlPlane:", "  count: 3", "  endpoint: \(endpoint)", "etcd: stacked", "loadBalancers:",
      "  - {name: lb-1, kind: haproxy, address: 10.0.0.5, vip: 10.0.0.9}",
      "  - {name: lb-2, kind: haproxy, address: 10.0.0.6, vip: 10.0.0.9}")
  }

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    let bypassed = cluster.bypassedBalancers.map { cluster.balancers[$0] }
    guard !bypassed.isEmpty, let endpoint = cluster.endpoint,
      let named = cluster.endpointBalancers.first.map({ cluster.balancers[$0] })
    else { return [] }
    var violation = Violation(
      "the control-plane endpoint is \(named.machineName)'s own address, so \(named.machineName) "
        + "is a single point of failure", at: endpoint.span)
    violation.label = "bypasses \(Words.listed(bypassed.map(\.machineName).uniqued))"
    violation.related =
      named.address.map { [.init("\(named.machineName)'s address", at: $0.span)] } ?? []
    violation.help =
      named.vip.map { "point the endpoint at the VIP \($0.value)" }
      ?? "give the load balancers a shared VIP, and point the endpoint at it"
    return [violation]
  }
}
