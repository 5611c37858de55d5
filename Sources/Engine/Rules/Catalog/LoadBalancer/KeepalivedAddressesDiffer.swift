import ClusterModel
import Syntax

struct KeepalivedAddressesDiffer: Rule {
  static let about = RuleMetadata(
    name: "keepalived-addresses-differ", category: .loadBalancer, grades: [.weakness],
    summary: "keepalived peers list different virtual IPs.",
    rationale: """
      A virtual IP that only one peer lists disappears when another peer becomes MASTER. Depending on \
      the release, keepalived also drops advertisements with another address list, and then both peers \
      claim the addresses that they share.
      """,
    remedy: "List the same addresses in virtual_ipaddress on all peers.",
    sources: ["RFC 5798, 7.1: receiving VRRP packets", "keepalived.conf(5), skip_check_adv_addr"],
    examples: [
      .bad(
        ExampleKeepalived.instance(
          "virtual_router_id 51", "priority 100", vip: "10.0.0.4\n    ⟦10.0.0.3⟧"),
        file: "lb-2/keepalived.conf", beside: ExampleKeepalived.other("priority 101")),
      .good(
        ExampleKeepalived.instance("virtual_router_id 51", "priority 100"),
        file: "lb-2/keepalived.conf", beside: ExampleKeepalived.other("priority 101")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.vrrpGroups.compactMap { group in
      let members = group.members.filter { $0.instance.hasAllAddresses }
      let lists = members.map(\.virtualAddresses)
      guard Set(lists).count > 1 else { return nil }
      for member in members {
        for address in member.instance.addresses {
          guard let index = lists.firstIndex(where: { !$0.contains(HostName.key(address.value)) }),
            members[index].name != member.name
          else { continue }
          let peer = members[index]
          var violation = Violation(
            "\(member.name) lists VIP \(address.value) but its peer \(peer.name) does not, so that "
              + "VIP cannot fail over", at: address.span)
          violation.related = [.init("missing on \(peer.name)", at: peer.instance.name.span)]
          violation.help = "list the same addresses in virtual_ipaddress on all peers"
          // Another address may serve something other than the API.
          violation.isUnconfirmed = HostName.key(address.value) != group.address
          return violation
        }
      }
      return nil
    }
  }
}
