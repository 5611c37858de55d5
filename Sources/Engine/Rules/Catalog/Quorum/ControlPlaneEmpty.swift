import ClusterModel

struct ControlPlaneEmpty: Rule {
  static let about = RuleMetadata(
    name: "control-plane-empty", category: .quorum, grades: [.refused],
    summary: "The cluster has no control-plane nodes.",
    rationale: "Without a control-plane node, no API server runs and the cluster cannot work.",
    remedy: "Add at least one control-plane node.",
    sources: ["kubespray roles/validate_inventory/tasks/main.yml"],
    examples: [
      .bad(
        ExampleCluster.spec("controlPlane: {⟦nodes: []⟧}", "etcd: {topology: external, count: 3}")),
      .bad(
        "[⟦kube_control_plane⟧]\n[etcd]\ne1\ne2\ne3\n[kube_node]\nw1\n", file: "hosts.ini"),
      .good(ExampleCluster.spec("controlPlane: {nodes: [m1, m2, m3]}", "etcd: stacked")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    // `controlPlaneStatedAt` is `nil` if the node count is unknown, which is not the same as zero.
    guard let place = view.cluster.controlPlaneStatedAt, view.cluster.controlPlaneNodes.isEmpty
    else { return [] }
    var violation = Violation("the control plane has no nodes, so no API server runs", at: place)
    violation.help = "add at least one control-plane node"
    return [violation]
  }
}
