import ClusterModel

struct EtcdSnapshotsOff: Rule {
  static let about = RuleMetadata(
    name: "etcd-snapshots-off", category: .backup, grades: [.warningInProd],
    summary: "Every k3s or RKE2 server turns off etcd snapshots.",
    rationale: """
      Without a snapshot, the cluster's state cannot be restored after data corruption, an accidental \
      deletion or the loss of every disk.
      """,
    remedy: "Remove etcd-disable-snapshots, or declare another backup under etcd.backup in a spec.",
    sources: ["docs.k3s.io, k3s etcd-snapshot", "docs.rke2.io, Backup and Restore"],
    examples: [
      .bad(
        "cluster-init: true\n⟦etcd-disable-snapshots⟧: true\n", file: "m1/config.yaml",
        beside: otherServerConfigs("true")),
      .good(
        "cluster-init: true\netcd-disable-snapshots: true\n", file: "m1/config.yaml",
        beside: otherServerConfigs("false")),
    ])

  private static func otherServerConfigs(_ value: String) -> [String: String] {
    let text = "server: https://k3s.example:6443\netcd-disable-snapshots: \(value)\n"
    return ["m2/config.yaml": text, "m3/config.yaml": text]
  }

  func violations(in view: ClusterView) -> [Violation] {
    guard view.cluster.stated.maintenance.declaredBackup == nil, let backup = view.cluster.backup,
      backup.isOff
    else { return [] }
    var violation = Violation(
      "every server turns off etcd snapshots, and the input shows no other backup", at: backup.span)
    violation.help = "remove etcd-disable-snapshots, or set `etcd.backup` in a spec"
    return [violation]
  }
}
