import ClusterModel
import Syntax

struct EtcdStrictReconfigDisabled: Rule {
  private static let flag = "strict-reconfig-check"

  static let about = RuleMetadata(
    name: "etcd-strict-reconfig-disabled", category: .quorum, grades: [.warning],
    summary: "etcd allows membership changes that lose quorum.",
    rationale: """
      With --strict-reconfig-check disabled, etcd adds or removes a member even if too few healthy \
      members remain for quorum. The cluster then has to be restored. The check is enabled by \
      default, but etcd's sample config file disables it.
      """,
    remedy: "Remove strict-reconfig-check, or set it to true.",
    sources: [
      "etcd server/embed/config.go DefaultStrictReconfigCheck",
      "etcd server/etcdserver/server.go mayAddMember, mayRemoveMember",
    ],
    fixRisk: "a membership change that is in progress may need the flag",
    examples: [
      .bad(
        ExampleText.etcd("strict-reconfig-check: ⟦false⟧", "heartbeat-interval: 100"),
        fixed: ExampleText.etcd("heartbeat-interval: 100")),
      .bad(
        """
        name: e1
        listen-peer-urls: https://10.0.0.1:2380
        # Reject changes that would lose quorum.
        strict-reconfig-check: ⟦false⟧

        """,
        file: "etcd.conf.yml",
        fixed: """
          name: e1
          listen-peer-urls: https://10.0.0.1:2380
          # Reject changes that would lose quorum.

          """),
      .bad(
        "ETCD_NAME=e1\nETCD_LISTEN_PEER_URLS=http://10.0.0.1:2380\n"
          + "ETCD_STRICT_RECONFIG_CHECK=\"⟦false⟧\"\n",
        file: "etcd.env",
        fixed: "ETCD_NAME=e1\nETCD_LISTEN_PEER_URLS=http://10.0.0.1:2380\n"),
      .good(ExampleText.etcd("strict-reconfig-check: true")),
      .good(ExampleText.unit("/usr/bin/etcd", "--strict-reconfig-check"), file: "etcd.service"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.invocations(of: .etcd).compactMap { invocation in
      guard let (flag, set) = invocation.flag(Self.flag), let text = flag.text,
        GoBool.parse(text) == false
      else { return nil }

      var violation = Violation(
        "\(Self.flag) is disabled, so adding or removing a member can lose quorum",
        of: view.title(ofFlagSet: set), at: flag.valueSpan)
      violation.help = "remove \(Self.flag) (default: true)"
      violation.setFix(
        "remove \(Self.flag)", safety: .unsafe, [.removeFlag(flagSet: set, name: Self.flag)])
      return violation
    }
  }
}
