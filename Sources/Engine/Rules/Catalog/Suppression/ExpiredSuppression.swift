/// Metadata only. `SuppressionReview` creates these findings after all other rules have run.
struct ExpiredSuppression: Rule {
  static let about = RuleMetadata(
    name: "expired-suppression", category: .suppression,
    grades: [.unverified],
    summary: "A suppression is past its `until=` date.",
    rationale: """
      The date was a deadline for fixing the problem. After that date the finding is reported again, \
      and the comment no longer has any effect.
      """,
    remedy: "Fix the finding and remove the comment, or extend `until=`.",
    sources: ["haplan suppression syntax: `# haplan: ignore[rule] until=YYYY-MM-DD reason`"],
    examples: [
      .bad(
        ExampleCluster.spec(
          "controlPlane:", "  count: 2 ⟦# haplan: ignore[etcd-two-members] until=2020-01-31⟧",
          "etcd: stacked"),
        fixed: ExampleCluster.spec("controlPlane:", "  count: 2", "etcd: stacked")),
      .good(
        ExampleCluster.spec(
          "controlPlane:", "  count: 2 # haplan: ignore[etcd-two-members] until=2999-12-31",
          "etcd: stacked")),
    ])

  func violations(in view: ClusterView) -> [Violation] { [] }
}
