import ClusterModel
import Syntax

struct KeepalivedUnicastPeersIncomplete: Rule {
  private static let ownAddressGrade = Grade.warning.only("a machine lists itself")

  static let about = RuleMetadata(
    name: "keepalived-unicast-peers-incomplete", category: .loadBalancer,
    grades: [.weakness, ownAddressGrade],
    summary: "A keepalived unicast_peer list does not match the other machines in the group.",
    rationale: """
      With unicast_peer, advertisements reach only the listed machines, and only if those use unicast \
      too. A machine that receives no advertisements claims the virtual IP as well.
      """,
    remedy:
      "In unicast_peer, list every other machine that shares the virtual IP, but not this one.",
    sources: ["keepalived.conf(5), unicast_peer", "openshift/machine-config-operator#3342"],
    examples: [
      .bad(
        ExampleKeepalived.instance(
          "virtual_router_id 51", "priority 101", "unicast_src_ip 10.0.0.5",
          "⟦unicast_peer⟧ {\n    10.0.0.6\n  }"), file: "lb-1/keepalived.conf",
        beside: [
          "lb-2/keepalived.conf": ExampleKeepalived.instance(
            "virtual_router_id 51", "priority 100", "unicast_src_ip 10.0.0.6",
            "unicast_peer {\n    10.0.0.5\n    10.0.0.7\n  }"),
          "lb-3/keepalived.conf": ExampleKeepalived.instance(
            "virtual_router_id 51", "priority 99", "unicast_src_ip 10.0.0.7",
            "unicast_peer {\n    10.0.0.5\n    10.0.0.6\n  }"),
        ]),
      .bad(
        ExampleKeepalived.instance(
          "virtual_router_id 51", "priority 101", "unicast_src_ip 10.0.0.5",
          "unicast_peer {\n    ⟦10.0.0.5⟧\n    10.0.0.6\n  }"), file: "lb-1/keepalived.conf"),
      .good(
        ExampleKeepalived.instance(
          "virtual_router_id 51", "priority 101", "unicast_src_ip 10.0.0.5",
          "unicast_peer {\n    10.0.0.6\n  }"), file: "lb-1/keepalived.conf",
        beside: ExampleKeepalived.other(
          "priority 100", "unicast_src_ip 10.0.0.6", "unicast_peer {\n    10.0.0.5\n  }",
          name: "lb-2")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.vrrpGroups.flatMap { group in
      group.members.flatMap { member in violations(of: member, in: group) }
    }
  }

  private func violations(of member: VRRPGroup.Member, in group: VRRPGroup) -> [Violation] {
    guard let peers = member.instance.unicastPeers, member.instance.hasAllAddresses else {
      return []
    }
    // Unicast and multicast instances drop each other's advertisements (`vrrp_check_packet`).
    if let deaf = group.members.first(where: { $0.instance.unicastPeers == nil }),
      deaf.instance.hasAllAddresses
    {
      var violation = Violation(
        "\(deaf.name) has no unicast_peer and drops advertisements from \(member.name), so both "
          + "claim VIP \(group.address)", at: deaf.instance.name.span)
      violation.help = "add a unicast_peer block that lists the other machines"
      violation.cause = deaf.name
      return [violation]
    }
    let listed = Set(peers.value.map { HostName.key($0.value) })
    var found: [Violation] = []
    if let own = member.instance.unicastSource,
      let entry = peers.value.first(where: { HostName.key($0.value) == HostName.key(own.value) })
    {
      var violation = Violation(
        "\(member.name) lists itself in unicast_peer", on: member.name, at: entry.span)
      violation.related = [.init("\(member.name)'s own address", at: own.span)]
      violation.help = "list only the other machines in unicast_peer"
      violation.grade = Self.ownAddressGrade
      found.append(violation)
    }
    let usesOtherNetwork = usesOtherNetwork(group)
    let missing = group.peers(of: member).compactMap { other -> (String, Located<String>)? in
      guard let address = other.instance.unicastSource ?? (usesOtherNetwork ? nil : other.address),
        !listed.contains(HostName.key(address.value))
      else { return nil }
      return (other.name, address)
    }
    if !missing.isEmpty {
      let names = Words.listed(missing.map(\.0))
      let addresses = Words.listed(missing.map(\.1.value))
      var violation = Violation(
        "unicast_peer on \(member.name) omits \(names), so VIP \(group.address) is claimed twice "
          + "while \(member.name) is MASTER", at: peers.span)
      violation.label = "missing \(addresses)"
      violation.risk = Risk(names: missing.map(\.0))
      violation.related = missing.map { .init("\($0.0)'s address", at: $0.1.span) }
      violation.help = "add \(addresses) to unicast_peer"
      found.append(violation)
    } else if usesOtherNetwork, listed.count < group.members.count - 1 {
      var violation = Violation(
        "unicast_peer on \(member.name) lists only \(listed.count) of \(group.members.count - 1) peers, so VIP \(group.address) is claimed twice "
          + "while \(member.name) is MASTER", at: peers.span)
      violation.help = "list every other machine in unicast_peer"
      found.append(violation)
    }
    return found
  }

  /// Returns whether VRRP runs on a network of its own, to which none of the nodes' addresses belongs.
  private func usesOtherNetwork(_ group: VRRPGroup) -> Bool {
    let addresses = group.members.compactMap(\.address?.value)
    let listed = group.members.flatMap { $0.instance.unicastPeers?.value ?? [] }
    return !addresses.isEmpty
      && !listed.contains { peer in
        addresses.contains { $0 == peer.value || HostName.areInSameSubnet($0, peer.value) }
      }
  }
}
