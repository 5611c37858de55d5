import ClusterModel
import Syntax

struct ControlPlaneNodePressure: Rule {
  static let about = RuleMetadata(
    name: "control-plane-node-pressure", category: .recovery, grades: [.alwaysWarning],
    summary: "A control-plane node reports disk or memory pressure.",
    rationale: """
      The kubelet does not evict static pods, so the node looks healthy until etcd cannot write its \
      log or the kernel kills a component. Control-plane nodes usually have the same size and load, \
      so the others tend to follow.
      """,
    remedy: "Free disk space or memory on the node, or give it more.",
    sources: ["kubernetes.io, Node-pressure Eviction"],
    examples: [
      .bad(exampleNode(condition: "{type: ⟦DiskPressure⟧, status: \"True\"}"), file: "node.yaml"),
      .good(exampleNode(condition: "{type: DiskPressure, status: \"False\"}"), file: "node.yaml"),
    ])

  private static func exampleNode(condition: String) -> String {
    """
    apiVersion: v1
    kind: Node
    metadata:
      name: m1
      labels: {node-role.kubernetes.io/control-plane: ""}
    status:
      conditions:
        - \(condition)

    """
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.stated.maintenance.pressures.grouped(by: \.resource).map { own in
      let first = own[0]
      var violation = Violation(
        "\(first.clause), and its control-plane components fail if it runs out", at: first.span)
      violation.related = own.dropFirst().prefix(8).map { .init($0.clause, at: $0.span) }
      violation.help = "free \(first.resource.rawValue) on each affected node, or add more"
      return violation
    }
  }
}
