/// Metadata only. `SuppressionReview` creates these findings after all other rules have run.
struct UnusedSuppression: Rule {
  static let about = RuleMetadata(
    name: "unused-suppression", category: .suppression,
    grades: [Grade(lab: .note, standard: .note, prod: .note)],
    summary: "A suppression does not match any finding.",
    rationale: """
      A leftover suppression hides the next finding of the same rule in the same place, and points \
      readers to a problem that is already fixed. A suppression with a misspelled rule name has no \
      effect.
      """,
    remedy: "Remove the comment, or correct the rule name.",
    sources: ["ruff, rule RUF100; ESLint, --report-unused-disable-directives"],
    fixRisk: "a run with other inputs or options may still need the comment",
    examples: [
      .bad(
        ExampleCluster.spec(
          "controlPlane:", "  ⟦# haplan: ignore[etcd-two-members] third node due in May⟧",
          "  count: 3", "etcd: stacked"),
        fixed: ExampleCluster.spec("controlPlane:", "  count: 3", "etcd: stacked")),
      .bad(
        ExampleCluster.spec(
          "controlPlane:", "  ⟦# haplan: ignore etcd-two-members third node due in May⟧",
          "  count: 2", "etcd: stacked"),
        becomes: "# haplan: ignore[etcd-two-members] third node due in May"),
      .good(
        ExampleCluster.spec(
          "controlPlane:", "  # haplan: ignore[etcd-two-members] third node due in May",
          "  count: 2", "etcd: stacked")),
    ])

  func violations(in view: ClusterView) -> [Violation] { [] }
}
