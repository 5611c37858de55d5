/// Metadata only. The pipeline creates this finding, because it concerns the whole run.
package struct NoClusterChecked: Rule {
  /// The grade for a spec that `haplan init` has just written.
  package static let starterGrade = Grade.alwaysWarning.only(
    "for the unedited starter spec, if no requirement was stated")

  package static let about = RuleMetadata(
    name: "no-cluster-checked", category: .input, grades: [.unverified, starterGrade],
    summary: "No cluster got a verdict, so fault tolerance was not checked.",
    rationale: """
      Templates, parts of a config and the unedited spec from `haplan init` describe no real \
      cluster. A CI job that finds nothing else would pass whatever happens to the control plane.
      """,
    remedy: """
      Declare the cluster under `clusters` in .haplan.yaml, render the templates, or write a spec. \
      If no cluster is expected, pass --allow-empty.
      """,
    sources: ["pytest, exit code 5 (no tests were collected)"],
    examples: [
      .bad(
        "⟦⟧apiVersion: kops.k8s.io/v1alpha2\nkind: Cluster\nmetadata:\n  name: {{ .name }}\n",
        file: "templates/cluster.yaml", beside: ["values.yaml": "name: prod\n"]),
      .good(ExampleCluster.spec("controlPlane: {count: 3}", "etcd: stacked")),
    ])

  package init() {}

  package func violations(in view: ClusterView) -> [Violation] { [] }
}
