import ClusterModel
import FaultTolerance
import Syntax

struct EtcdQuotaNear: Rule {
  private static let alarmRaisedGrade = Grade.refused.only("the NOSPACE alarm is raised")

  static let about = RuleMetadata(
    name: "etcd-quota-near", category: .recovery, grades: [.alwaysWarning, alarmRaisedGrade],
    summary: "An etcd member's database has reached 80% of its quota.",
    rationale: """
      When one member's database file reaches the quota, etcd raises an alarm and all members reject \
      writes. Reads and /readyz keep working, and the alarm stays until an operator disarms it. If \
      no input shows the quota, haplan assumes 2 GiB, or 8 GiB for a larger database. For a managed \
      control plane, it assumes 6 GiB on GKE and 8 GiB elsewhere.
      """,
    remedy: "Defragment etcd, delete unused objects, or raise --quota-backend-bytes.",
    sources: ["etcd server/storage/quota.go", "etcd.io docs, Maintenance: space quota"],
    examples: [
      .bad(exampleStatus(size: "⟦2088763392⟧"), file: "status.json"),
      .good(exampleStatus(size: "208876339"), file: "status.json"),
    ])

  private static func exampleStatus(size: String) -> String {
    """
    [{"Endpoint": "https://10.0.0.1:2379",
      "Status": {"header": {"member_id": 1}, "leader": 1, "raftTerm": 4, "version": "3.6.6",
        "dbSize": \(size), "dbSizeQuota": 2147483648}}]

    """
  }

  func violations(in view: ClusterView) -> [Violation] {
    if var violation = view.alarmViolation(.noSpace, "a member has reached its quota") {
      violation.grade = Self.alarmRaisedGrade
      let tool = view.cluster.managingTool ?? .etcd
      violation.help =
        "free space or raise the quota, then disarm the alarm; `haplan explain \(tool.page)` has the steps"
      return [violation]
    }
    let crowded = view.cluster.nearlyFullDatabases
    guard let fullest = crowded.first else { return [] }
    var violation = Violation(
      "\(fullest.clause), and one full member stops writes on all members", at: fullest.span)
    violation.related = crowded.dropFirst().map {
      .init("\($0.member) is at \($0.percent)%", at: $0.span)
    }
    let provider = view.cluster.stated.managedProvider?.value
    if fullest.isQuotaAssumed {
      violation.isUnconfirmed = true
      violation.notes = [
        provider.map { "this is the default limit of \($0)" }
          ?? "no input gives --quota-backend-bytes; add etcd's config, or set it under `etcd.flags` in a spec"
      ]
    }
    violation.help = provider == nil ? fullest.remedy : "delete unused objects"
    return [violation]
  }
}

extension ClusterView {
  /// Returns a violation if etcd reports an alarm, which it raises because of `reason`.
  func alarmViolation(_ alarm: EtcdFault, _ reason: String) -> Violation? {
    guard let found = cluster.etcdFault, found.fault == alarm else { return nil }
    let name = alarm == .noSpace ? "NOSPACE" : "CORRUPT"
    return Violation("etcd rejects writes because \(reason) (alarm \(name))", at: found.span)
  }
}
