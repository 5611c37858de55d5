import ClusterModel
import Syntax

struct KeepalivedRouterIDMismatch: Rule {
  static let about = RuleMetadata(
    name: "keepalived-router-id-mismatch", category: .loadBalancer, grades: [.weakness],
    summary: "keepalived peers use different virtual_router_id values, or two groups share one.",
    rationale: """
      keepalived ignores advertisements with a different virtual_router_id. Each machine then treats \
      its peer as down, both claim the virtual IP, and connections reach either one at random. Reusing \
      an ID for two virtual IPs on one network has the opposite effect: only one of them is assigned.
      """,
    remedy: """
      Use the same virtual_router_id on all machines that share a virtual IP, and a different one for \
      every other VRRP group on the network.
      """,
    sources: [
      "RFC 5798, 5.2.3: virtual router identifier", "keepalived.conf(5), virtual_router_id",
      "acassen/keepalived#2649",
    ],
    fixRisk: "another cluster on the same network may use that ID",
    examples: [
      .bad(
        ExampleKeepalived.instance("virtual_router_id ⟦52⟧", "priority 100"),
        file: "lb-2/keepalived.conf", beside: ExampleKeepalived.other("priority 101"), becomes: "51"
      ),
      .bad(
        ExampleKeepalived.instance("virtual_router_id ⟦51⟧", "priority 100", vip: "10.0.0.9"),
        file: "lb-2/keepalived.conf",
        beside: ExampleKeepalived.other("priority 101")),
      .good(
        ExampleKeepalived.instance("virtual_router_id 51", "priority 100"),
        file: "lb-2/keepalived.conf",
        beside: ExampleKeepalived.other("priority 101")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let groups = view.cluster.vrrpGroups
    return groups.flatMap(mismatches) + reusedIDViolations(groups)
  }

  private func mismatches(in group: VRRPGroup) -> [Violation] {
    guard let first = group.members.first,
      case .stated(let wanted, let place) = first.instance.routerID
    else { return [] }
    return group.members.dropFirst().compactMap { member in
      guard case .stated(let id, let span) = member.instance.routerID, id != wanted else {
        return nil
      }
      var violation = Violation(
        "virtual_router_id is \(id) on \(member.name) but \(wanted) on \(first.name), so both claim "
          + "VIP \(group.address)", at: span)
      violation.label = "expected \(wanted)"
      violation.related = [.init("\(wanted) on \(first.name)", at: place)]
      violation.help = "set the same virtual_router_id on both machines"
      violation.setFix(
        "set virtual_router_id to \(wanted)", safety: .unsafe, [.replaceText(span, String(wanted))])
      return violation
    }
  }

  /// Finds a virtual_router_id that two multicast VIPs in the same /24 network share.
  private func reusedIDViolations(_ groups: [VRRPGroup]) -> [Violation] {
    var first: [RouterIDInNetwork: (group: VRRPGroup, member: VRRPGroup.Member, span: Span)] = [:]
    return groups.compactMap { group in
      guard let member = group.members.first(where: { $0.instance.unicastPeers == nil }),
        case .stated(let id, let span) = member.instance.routerID,
        let address = IPAddress.parse(group.address), address.bytes.count == 4
      else { return nil }
      let key = RouterIDInNetwork(prefix: Array(address.bytes.prefix(3)), id: id)
      guard let other = first[key] else {
        first[key] = (group, member, span)
        return nil
      }
      // Instances on different interfaces may share an ID.
      guard member.instance.interface?.value == other.member.instance.interface?.value else {
        return nil
      }
      var violation = Violation(
        "VIPs \(group.address) and \(other.group.address) share virtual_router_id \(id), so only one "
          + "of them is assigned", at: span)
      violation.label = "already in use"
      // The addresses do not show whether the VIPs are in one layer 2 network.
      violation.isUnconfirmed = true
      violation.related = [.init("used here for \(other.group.address)", at: other.span)]
      violation.help = "use a unique virtual_router_id for each VIP, or correct the mistyped VIP"
      return violation
    }
  }

  private struct RouterIDInNetwork: Hashable {
    let prefix: [UInt8]
    let id: Int
  }
}
