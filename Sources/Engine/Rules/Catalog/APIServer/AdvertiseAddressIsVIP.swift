import ClusterModel
import Syntax

struct AdvertiseAddressIsVIP: Rule {
  static let about = RuleMetadata(
    name: "advertise-address-is-vip", category: .apiServer, grades: [.mistake],
    summary: "A node advertises the VIP or a load balancer's address as its own.",
    rationale: """
      A node's advertised address must lead to that node. It becomes the node's endpoint in the \
      kubernetes Service, and kubeadm also uses it for the local etcd member. A VIP or load balancer \
      leads to any node, so connections that are meant for this node reach another.
      """,
    remedy: """
      Advertise each node's own address. Use the VIP only as the control-plane endpoint and in the \
      certificate SANs.
      """,
    sources: [
      "kubernetes pkg/controlplane/reconcilers/lease.go",
      "kubeadm v1beta4 API reference, InitConfiguration.localAPIEndpoint",
    ],
    supersedes: ["control-plane-endpoint-is-a-node", "node-address-in-shared-config"],
    examples: [
      .bad(
        ExampleAddresses.behindVIP(
          first: "address: 10.0.0.1, apiServer: {flags: {advertise-address: ⟦10.0.0.9⟧}}")),
      .bad(ExampleAddresses.behindVIP(first: "address: ⟦10.0.0.9⟧")),
      .good(ExampleAddresses.behindVIP()),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    guard !cluster.balancers.isEmpty else { return [] }
    let flags = cluster.invocations(of: .apiServer).compactMap { invocation in
      invocation.flag("advertise-address").flatMap { flag, _ in
        flag.text.map { (owner: invocation.machine, address: Located($0, flag.valueSpan)) }
      }
    }
    let nodes = cluster.nodes.compactMap { node in
      node.address.map { (owner: Optional(node.name), address: $0) }
    }
    // Only an address that a load balancer has can be at fault, so most need no table of roles.
    let isPlain = cluster.balancers.allSatisfy { $0.vrrp.isEmpty && $0.listenAddresses.isEmpty }
    let known =
      cluster.balancers.compactMap { $0.vip.map { HostName.addressKey($0.value) } }
      + cluster.balancers.compactMap { $0.address.map { HostName.addressKey($0.value) } }
    return (flags + nodes).compactMap { owner, address in
      guard !isPlain || known.contains(HostName.addressKey(address.value)),
        let (noun, related) = view.addressRoles[address.value].balancerOwner(in: cluster),
        related.span != address.span
      else { return nil }
      var violation = Violation(
        "\(owner ?? "kube-apiserver") advertises the \(noun) \(address.value) as its own address, "
          + "so connections meant for it can reach another node", at: address.span)
      violation.related = [related]
      violation.help = "advertise the node's own address, and use the \(noun) only as the endpoint"
      violation.subject = HostName.addressKey(address.value)
      violation.cause = violation.subject
      return violation
    }
  }
}
