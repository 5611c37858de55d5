import ClusterModel
import Syntax

struct EtcdSnapshotsFailing: Rule {
  static let about = RuleMetadata(
    name: "etcd-snapshots-failing", category: .backup, grades: [.alwaysWarning],
    summary: "The latest etcd snapshot of every k3s or RKE2 server has failed.",
    rationale: """
      A failed snapshot does not affect the running cluster, so it often goes unnoticed until a \
      restore is needed. Local and S3 snapshots are checked separately.
      """,
    remedy: "Fix the error in the ETCDSnapshotFile, then take a snapshot by hand to confirm.",
    sources: ["docs.k3s.io, k3s etcd-snapshot", "k3s pkg/etcd/snapshot"],
    examples: [
      .bad(exampleSnapshot("error: {message: ⟦Access Denied⟧}"), file: "snapshots.yaml"),
      .good(exampleSnapshot("readyToUse: true"), file: "snapshots.yaml"),
    ])

  private static func exampleSnapshot(_ status: String) -> String {
    """
    apiVersion: k3s.cattle.io/v1
    kind: ETCDSnapshotFile
    spec: {nodeName: m1, location: "s3://backups/etcd-snapshot-m1"}
    status:
      creationTime: "2026-03-04T12:00:00Z"
      \(status)

    """
  }

  func violations(in view: ClusterView) -> [Violation] {
    if view.cluster.stated.maintenance.snapshots.isEmpty { return [] }
    return [false, true].compactMap { isRemote in
      let all = view.cluster.stated.maintenance.snapshots.filter { $0.isRemote == isRemote }
      let latest = all.sorted { $0.time > $1.time }.uniqued(by: \.node)
      // Uploads that succeed are listed under the node name `s3`, and removed servers keep their entries.
      let oldestFailure = latest.filter { $0.error != nil }.map(\.time).min() ?? 0
      let servers = Set(view.cluster.nodes.map(\.name))
      let current = latest.filter { servers.contains($0.node) || $0.time >= oldestFailure }
      let errors = current.compactMap(\.error)
      guard let first = errors.first, errors.count == current.count else { return nil }
      var violation = Violation(
        "the latest \(isRemote ? "S3" : "local") snapshot of every server has failed", at: first)
      violation.related = errors.dropFirst().map { .init("also failed", at: $0) }
      violation.help = "fix this error, then confirm with `etcd-snapshot save`"
      return violation
    }
  }
}
