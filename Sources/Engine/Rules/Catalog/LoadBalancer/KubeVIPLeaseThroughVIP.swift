import ClusterModel
import Syntax

struct KubeVIPLeaseThroughVIP: Rule {
  static let about = RuleMetadata(
    name: "kube-vip-lease-through-vip", category: .loadBalancer, grades: [.mistake],
    summary: "kube-vip requests its lease through the VIP that the lease controls.",
    rationale: """
      kube-vip takes the VIP only after it has acquired a lease from the API server. If it reaches the \
      API through the VIP, then no node can acquire the lease once the holder is down, and the VIP never \
      moves. kube-vip connects to kubernetes_addr, or else to the host alias `kubernetes`. v1.2.2 \
      ignores the alias and uses the server in admin.conf, which is the VIP.
      """,
    remedy: """
      Point kube-vip at the local API server: map the host alias `kubernetes` to 127.0.0.1, and upgrade \
      from v1.2.2.
      """,
    sources: ["kube-vip pkg/manager/manager.go New", "kube-vip/kube-vip#1658"],
    outages: [.otherMachine],
    fixRisk: "it assumes that an API server listens on the loopback address of every node",
    examples: [
      .bad(
        ExampleAddresses.kubeVIP(alias: "⟦10.0.0.9⟧"), file: "kube-vip.yaml", becomes: "127.0.0.1"),
      .bad(
        ExampleAddresses.kubeVIP(image: "⟦ghcr.io/kube-vip/kube-vip:v1.2.2⟧"), file: "kube-vip.yaml"
      ),
      .good(ExampleAddresses.kubeVIP(), file: "kube-vip.yaml"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.balancers.compactMap { balancer in
      guard let server = view.cluster.leaseLoop(of: balancer) else { return nil }
      var violation = Violation(
        "kube-vip requests its lease through its own VIP, so the VIP cannot move when its holder fails",
        at: server.span)
      switch server.value {
      case .adminConf:
        violation.label = "v1.2.2 uses the server in admin.conf"
        violation.help =
          "upgrade kube-vip to v1.2.3, or set kubernetes_addr to the node's own API server"
      case .service, .ownNode:
        return nil
      case .address(_, "hostAliases"):
        violation.label = "the VIP"
        violation.setFix(
          "map the host alias `kubernetes` to 127.0.0.1", safety: .unsafe,
          [.replaceText(server.span, "127.0.0.1")])
      case .address(_, let setting):
        violation.label = "the VIP"
        violation.help = "set \(setting) to the node's own API server, or remove it"
      }
      violation.cause = "\(server.value)"
      return violation
    }
  }
}
