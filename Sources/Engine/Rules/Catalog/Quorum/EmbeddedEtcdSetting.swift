import ClusterModel
import Syntax

struct EmbeddedEtcdSetting: Rule {
  private static let driftGrade = Grade.warning.only("servers disagree on servicelb")

  static let about = RuleMetadata(
    name: "embedded-etcd-setting", category: .quorum, grades: [noteGrade, driftGrade],
    summary:
      "A k3s or RKE2 setting lets a server start, but does not suit a cluster with embedded etcd.",
    rationale: """
      Embedded etcd peers over `node-ip`, or else over the address of the default route. Neither \
      `advertise-address` nor `vpn-auth` changes that, so a server can reach the API and still fail to \
      join etcd. Members are managed through their Node objects, which a server with `disable-agent` \
      lacks. Servers that disagree on servicelb do join, but the leader decides whether it runs.
      """,
    remedy: """
      Set `node-ip` to an address that the other servers can reach, run the agent on every server with \
      etcd, and disable servicelb on all servers or on none.
      """,
    sources: [
      "k3s pkg/cli/server/server.go", "k3s pkg/daemons/config/types.go",
      "docs.k3s.io, Advanced Options, agentless servers",
    ],
    examples: [
      .bad("cluster-init: true\n⟦advertise-address⟧: 10.0.0.1\n", file: "k3s/config.yaml"),
      .bad("cluster-init: true\n⟦vpn-auth-file⟧: /etc/vpn\n", file: "k3s/config.yaml"),
      .bad("cluster-init: true\n⟦disable-agent⟧: true\n", file: "k3s/config.yaml"),
      .bad(
        "cluster-init: true\ndisable: [⟦servicelb⟧]\n", file: "k3s/m1/config.yaml",
        beside: ["k3s/m2/config.yaml": "server: https://10.0.0.1:6443\ntls-san: [a.example]\n"]),
      .good(
        "cluster-init: true\nadvertise-address: 10.0.0.1\nnode-ip: 10.0.0.1\n",
        file: "k3s/config.yaml"),
    ])

  private static let noteGrade = Grade(lab: .note, standard: .note, prod: .note)
  /// The maximum number of other servers that a finding points to.
  private static let maxRelatedServers = 4

  /// Reports each risky server setting once, at the first server that has it. The config reader has
  /// already found these settings, and recorded the kind and location of each in `view.marks`.
  func violations(in view: ClusterView) -> [Violation] {
    var settings: [ServerSetting] = []
    var spansBySetting: [ServerSetting: [Span]] = [:]
    for mark in view.marks {
      guard case .serverSetting(let setting) = mark.kind else { continue }
      settings.append(setting)
      spansBySetting[setting, default: []].append(mark.span)
    }

    return settings.uniqued.compactMap { setting in
      violation(for: setting, spansBySetting: spansBySetting)
    }
  }

  /// Reports `setting` at its first occurrence, or returns `nil` if it is harmless.
  ///
  /// - Parameter spansBySetting: The occurrences of each setting on all servers, in source order.
  private func violation(for setting: ServerSetting, spansBySetting: [ServerSetting: [Span]])
    -> Violation?
  {
    guard let spans = spansBySetting[setting]?.uniqued, let span = spans.first else { return nil }

    var violation: Violation
    switch setting {
    case .vpnWithoutNodeIP:
      violation = Violation(
        "vpn-auth does not apply to etcd, so the members peer outside the VPN", at: span)
      violation.help = "set node-ip to an address on a private network that all servers share"
    case .advertiseAddressWithoutNodeIP:
      violation = Violation(
        "advertise-address does not apply to etcd, so the members peer over the default route's "
          + "address", at: span)
      violation.help = "set node-ip to the address on which the other servers reach this one"
    case .agentless:
      violation = Violation(
        "a server with disable-agent has no Node object, so its etcd member is not managed",
        at: span)
      violation.help = "remove disable-agent, and use node-taint to keep workloads off the server"
    case .serviceLB(isOn: true):
      // This matters only if another server disables it, which the next case reports.
      return nil
    case .serviceLB(isOn: false):
      let enabledSpans = spansBySetting[.serviceLB(isOn: true)] ?? []
      return serviceLBViolation(disabledAt: span, enabledAt: enabledSpans.uniqued)
    }

    let laterSpans = spans.dropFirst()
    violation.related = laterSpans.prefix(Self.maxRelatedServers).map {
      .init("also set here", at: $0)
    }
    return violation
  }

  /// Reports a server that disables servicelb, if other servers have it enabled.
  private func serviceLBViolation(disabledAt span: Span, enabledAt enabledSpans: [Span])
    -> Violation?
  {
    guard !enabledSpans.isEmpty else { return nil }

    var violation = Violation(
      "servicelb is disabled on only some servers, so a failover can turn it on or off",
      at: span)
    violation.grade = Self.driftGrade
    violation.help = "add servicelb to `disable` on all servers, or on none"
    violation.related = enabledSpans.prefix(Self.maxRelatedServers).map {
      .init("enabled on this server", at: $0)
    }
    return violation
  }
}
