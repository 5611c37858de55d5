import ClusterModel
import Syntax

struct EtcdPeerURLNotOwn: Rule {
  private static let singleMemberGrade = Grade(
    "if the only member is on loopback", lab: .note, standard: .note, prod: .warning)

  static let about = RuleMetadata(
    name: "etcd-peer-url-not-own", category: .etcdEndpoints,
    grades: [.alwaysWarning, singleMemberGrade],
    summary: "An etcd member's peer URL is a loopback address, a VIP or a load balancer.",
    rationale: """
      Members connect to each other at the peer URLs in the member list. A loopback URL leads each peer \
      to itself, and a VIP leads to whichever machine holds it. A single member on loopback works, but \
      a second member cannot join it, and adding one as a voter loses quorum.
      """,
    remedy: """
      Run `etcdctl member update` with the machine's own address, and set the same URL in \
      --initial-advertise-peer-urls. In Talos, exclude the VIP with cluster.etcd.advertisedSubnets.
      """,
    sources: ["etcd.io docs op-guide/runtime-configuration, Update advertise peer URLs"],
    examples: [
      .bad(members("⟦https://10.0.0.9:2380⟧")), .bad(members("⟦https://127.0.0.1:2380⟧")),
      .good(members("https://10.0.0.1:2380")),
    ])

  /// Returns an example spec with a VIP and three members, in which m1 has the peer URL `first`.
  private static func members(_ first: String) -> String {
    ExampleAddresses.behindVIP(etcd: [
      "etcd:", "  topology: stacked", "  members:",
      "    - {name: m1, node: m1, peerURL: \"\(first)\"}",
      "    - {name: m2, node: m2, peerURL: \"https://10.0.0.2:2380\"}",
      "    - {name: m3, node: m3, peerURL: \"https://10.0.0.3:2380\"}",
    ])
  }

  /// Reports members whose peer URL does not identify their machine: a loopback address, or a
  /// shared one such as the VIP.
  func violations(in view: ClusterView) -> [Violation] {
    var violations: [Violation] = []
    for etcd in view.cluster.etcdClusters {
      for member in etcd.members {
        guard let firstURL = member.peerURLs.first else { continue }

        let isOnlyOnLoopback = member.peerURLs.allSatisfy { url in
          view.addressRoles[url.value] == .loopback
        }
        let violation =
          isOnlyOnLoopback
          ? loopbackViolation(firstURL, of: member, in: etcd, view)
          : sharedAddressViolation(firstURL, of: member, in: etcd, view)
        if let violation { violations.append(violation) }
      }
    }
    return violations
  }

  /// Reports a peer URL whose address is a VIP or that of a managed load balancer.
  private func sharedAddressViolation(
    _ url: Located<String>, of member: Member, in etcd: EtcdCluster, _ view: ClusterView
  ) -> Violation? {
    // `.shared` is a VIP or a managed load balancer. The address of a dedicated load balancer
    // machine is valid, because that machine may also run the member.
    let role = view.addressRoles[url.value]
    guard case .shared = role, let owner = role.balancerOwner(in: view.cluster) else { return nil }

    let address = HostName.addressKey(url.value)
    var violation = Violation(
      "\(member.name)'s peer URL uses the \(owner.noun) \(address), so its peers "
        + "can reach the wrong machine", of: etcd.title, at: url.span)
    violation.related = [owner.related]
    violation.help = peerURLHelp(for: member, in: view.cluster)
    violation.subject = HostName.urlKey(url.value)
    return violation
  }

  /// Reports a member whose peer URLs are all on loopback, unless etcd is a local test setup or
  /// etcd-peer-url-client-port has a finding.
  private func loopbackViolation(
    _ url: Located<String>, of member: Member, in etcd: EtcdCluster, _ view: ClusterView
  ) -> Violation? {
    guard !isLocalTestSetup(etcd, loopbackMember: member, view) else { return nil }

    // Avoid a second finding: etcd-peer-url-client-port also reports loopback peer URLs.
    guard view.violations(of: EtcdPeerURLClientPort.self).isEmpty else { return nil }

    let isOnlyMember = etcd.members.count == 1
    let effect = isOnlyMember ? "no other member can join" : "its peers cannot connect to it"
    var violation = Violation(
      "\(member.name)'s peer URL is a loopback address, so \(effect)", of: etcd.title, at: url.span)
    violation.subject = HostName.urlKey(url.value)

    let help = peerURLHelp(for: member, in: view.cluster)
    if isOnlyMember {
      // A single member works on loopback, so the fault matters only once the cluster grows.
      violation.grade = Self.singleMemberGrade
      violation.help = "before adding members, \(help)"
    } else {
      violation.help = help
    }
    return violation
  }

  /// Returns whether etcd appears to be meant for one machine only, where a loopback peer URL is
  /// harmless.
  private func isLocalTestSetup(_ etcd: EtcdCluster, loopbackMember: Member, _ view: ClusterView)
    -> Bool
  {
    func isRoutable(_ url: Located<String>) -> Bool {
      if view.addressRoles[url.value] == .loopback { return false }
      let isWildcard = IPAddress.parse(HostName.addressKey(url.value))?.isUnspecified == true
      return !isWildcard
    }

    // Several members without any routable peer URL can only be running on one machine.
    guard etcd.members.count == 1 else {
      let allPeerURLs = etcd.members.flatMap(\.peerURLs)
      return !allPeerURLs.contains(where: isRoutable)
    }

    // A single member is in real use if it serves remote clients, or if it has an ID, which comes
    // from a running cluster.
    let isInRunningCluster = loopbackMember.id != nil
    let servesRemoteClients = loopbackMember.clientURLs.contains(where: isRoutable)
    return !isInRunningCluster && !servesRemoteClients
  }

  /// Returns the help for giving a member a peer URL with its machine's own address.
  private func peerURLHelp(for member: Member, in cluster: Cluster) -> String {
    // Talos derives the peer URL from the node's addresses, which can include the VIP.
    if cluster.formats.contains(.talos) {
      return "set cluster.etcd.advertisedSubnets so that it matches only the node's own address"
    }
    return "set the peer URL to the machine's own address with "
      + "`etcdctl member update \(ShellWord.quoted(member.id ?? "ID")) --peer-urls=URL`"
  }
}
