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
    let cluster = view.cluster
    return cluster.etcdClusters.flatMap { etcd in
      etcd.members.compactMap { member -> Violation? in
        guard let url = member.peerURLs.first else { return nil }

        let roles = view.addressRoles
        if member.peerURLs.allSatisfy({ roles[$0.value] == .loopback }) {
          return loopbackViolation(url, of: member, in: etcd, view)
        }
        // A dedicated load balancer machine may also run a member, so only shared addresses count.
        let role = roles[url.value]
        guard case .shared = role, let (noun, related) = role.balancerOwner(in: cluster) else {
          return nil
        }

        var violation = Violation(
          "\(member.name)'s peer URL uses the \(noun) \(HostName.addressKey(url.value)), so its peers "
            + "can reach the wrong machine", of: etcd.title, at: url.span)
        violation.related = [related]
        violation.help = help(member, cluster)
        violation.subject = HostName.urlKey(url.value)
        return violation
      }
    }
  }

  /// Reports a member whose peer URLs are all on loopback.
  private func loopbackViolation(
    _ url: Located<String>, of member: Member, in etcd: EtcdCluster, _ view: ClusterView
  ) -> Violation? {
    func isRoutable(_ url: Located<String>) -> Bool {
      view.addressRoles[url.value] != .loopback
        && IPAddress.parse(HostName.addressKey(url.value))?.isUnspecified != true
    }

    // An etcd that is entirely on loopback is a local test setup, so require a routable URL:
    // another member's peer URL, or the only member's client URL. The only member of a running
    // cluster, which has an ID, is reported regardless.
    let isOnlyMember = etcd.members.count == 1
    let otherURLs = isOnlyMember ? member.clientURLs : etcd.members.flatMap(\.peerURLs)
    let isRunningAlone = isOnlyMember && member.id != nil
    guard otherURLs.contains(where: isRoutable) || isRunningAlone else { return nil }

    // Avoid a second finding: etcd-peer-url-client-port also reports loopback peer URLs.
    guard view.violations(of: EtcdPeerURLClientPort.self).isEmpty else { return nil }

    var violation = Violation(
      "\(member.name)'s peer URL is a loopback address, so "
        + (isOnlyMember ? "no other member can join" : "its peers cannot connect to it"),
      of: etcd.title, at: url.span)
    violation.help = (isOnlyMember ? "before adding members, " : "") + help(member, view.cluster)
    violation.grade = isOnlyMember ? Self.singleMemberGrade : nil
    violation.subject = HostName.urlKey(url.value)
    return violation
  }

  private func help(_ member: Member, _ cluster: Cluster) -> String {
    if cluster.formats.contains(.talos) {
      return "set cluster.etcd.advertisedSubnets so that it matches only the node's own address"
    }
    return "set the peer URL to the machine's own address with "
      + "`etcdctl member update \(ShellWord.quoted(member.id ?? "ID")) --peer-urls=URL`"
  }
}
