import ClusterModel
import Syntax

struct EtcdQuotaDiffers: Rule {
  private static let flag = "quota-backend-bytes"

  static let about = RuleMetadata(
    name: "etcd-quota-differs", category: .recovery, grades: [.warning],
    summary: "etcd members have different storage quotas.",
    rationale: """
      The first member to reach its quota raises an alarm that makes the whole cluster reject writes. \
      The smallest quota is therefore the effective limit, and extra space on other members is unused.
      """,
    remedy: "Set the same --quota-backend-bytes on every member.",
    sources: ["etcd server/storage/quota.go", "etcd.io docs, Maintenance: space quota"],
    examples: [
      .bad(
        ExampleText.etcdPods(
          ["--name=e1", "--quota-backend-bytes=8589934592"],
          ["--name=e2", "--quota-backend-bytes=⟦2147483648⟧"],
          ["--name=e3", "--quota-backend-bytes=8589934592"]), file: "etcd.yaml"),
      .good(
        ExampleText.etcdPods(
          ["--name=e1", "--quota-backend-bytes=8589934592"],
          ["--name=e2", "--quota-backend-bytes=0x200000000"],
          ["--name=e3", "--quota-backend-bytes=8589934592"]), file: "etcd.yaml"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let replicas = view.cluster.invocations(of: .etcd).map { member -> ReplicaFlag? in
      guard let name = member.machine, member.flag("config-file") == nil else { return nil }
      // A value of 0 selects the default of 2 GiB.
      let fact = member.value(Self.flag, default: "2147483648") { text in
        GoInt.parse(text).map { $0 == 0 ? "2147483648" : String($0) }
      }
      return ReplicaFlag(name: name, invocation: member, flag: Self.flag, fact: fact)
    }
    guard let drift = ReplicaDrift(replicas) else { return [] }
    var violation = Violation(
      "the quota is \(drift.other.text) bytes on \(drift.other.name) but \(drift.usual.text) on "
        + "\(drift.usual.name), so all writes stop at the smaller limit",
      of: "etcd", at: drift.span)
    violation.related = drift.related { "\($0) bytes" }
    violation.help = "set the same --\(Self.flag) on every member"
    return [violation]
  }
}
