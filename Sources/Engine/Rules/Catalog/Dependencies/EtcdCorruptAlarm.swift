import ClusterModel

struct EtcdCorruptAlarm: Rule {
  static let about = RuleMetadata(
    name: "etcd-corrupt-alarm", category: .recovery, grades: [.refused],
    summary: "etcd has raised the CORRUPT alarm.",
    rationale: """
      etcd raises this alarm when a member's data differs from that of the others. The whole cluster \
      then rejects requests until an operator disarms the alarm.
      """,
    remedy: "Replace the corrupt member or restore a snapshot, then disarm the alarm.",
    sources: ["etcd.io docs, Data corruption"],
    examples: [
      .bad("⟦memberID:13803658152347727308 alarm:CORRUPT⟧\n", file: "alarms.txt"),
      .good(
        "https://10.0.0.1:2379 is healthy: successfully committed proposal\n", file: "health.txt"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    guard var violation = view.alarmViolation(.corrupt, "a member's data is inconsistent") else {
      return []
    }
    violation.help = "replace the corrupt member, then run `etcdctl alarm disarm`"
    return [violation]
  }
}
