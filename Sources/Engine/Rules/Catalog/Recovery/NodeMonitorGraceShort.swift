import ClusterModel
import Syntax

struct NodeMonitorGraceShort: Rule {
  private static let flag = "node-monitor-grace-period"
  /// The time in nanoseconds that client-go takes to detect a dead connection: `readIdleTimeout`
  /// plus `pingTimeout`.
  private static let deadConnectionTimeout = 45 * LeaseTimings.second
  private static let first = Release(major: 1, minor: 32)

  static let about = RuleMetadata(
    name: "node-monitor-grace-short", category: .recovery,
    grades: [.warningInProd],
    summary: "Nodes turn NotReady before the kubelet can detect a dead connection.",
    rationale: """
      A kubelet takes 45 seconds to detect that its API server is gone. With a shorter grace period, \
      its healthy node is marked NotReady first, so losing one API server affects every node that was \
      connected to it. This is why Kubernetes 1.32 raised the default to 50 seconds.
      """,
    remedy: "Remove --node-monitor-grace-period, or set it to at least 50s.",
    sources: [
      "kubernetes/kubernetes#126287, #121793",
      "apimachinery pkg/util/net/http.go: readIdleTimeout 30s, pingTimeout 15s",
    ],
    examples: [
      .bad(grace("v1.33.4", "⟦40s⟧")), .good(grace("v1.33.4", "50s")),
      .good(grace("v1.31.9", "40s")),
    ])

  private static func grace(_ version: String, _ value: String) -> String {
    ExampleCluster.spec(
      "kubernetesVersion: \(version)", "controlPlane:", "  count: 3",
      "  controllerManager: {flags: {node-monitor-grace-period: \(value)}}", "etcd: stacked")
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.invocations(of: .controllerManager).compactMap { invocation in
      guard let (flag, set) = invocation.flag(Self.flag),
        view.isWritten(Self.flag, in: invocation),
        let release = view.release(of: view.cluster.flagSets[set]), release >= Self.first,
        let grace = flag.text.flatMap(GoDuration.parse), grace > 0,
        grace <= Self.deadConnectionTimeout
      else { return nil }
      var violation = Violation(
        "nodes turn NotReady after \(GoDuration.format(grace)), but a kubelet takes 45s to detect "
          + "a failed API server",
        of: view.title(ofFlagSet: set), at: flag.valueSpan)
      violation.label = "must exceed 45s"
      violation.help = "remove --\(Self.flag) to use the default of 50s"
      return violation
    }
  }
}
