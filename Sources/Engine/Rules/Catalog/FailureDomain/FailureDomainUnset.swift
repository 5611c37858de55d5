import ClusterModel
import FaultTolerance
import Syntax

struct FailureDomainUnset: Rule {
  private static let level = "zone"

  static let about = RuleMetadata(
    name: "failure-domain-unset", category: .failureDomain, grades: [.warning],
    summary: "Only some control-plane nodes have a zone.",
    rationale: """
      The effect of a zone outage cannot be determined, and tools that spread machines across \
      zones ignore machines that have no zone.
      """,
    remedy: "Set the zone of every control-plane node.",
    sources: ["Cluster API util/failuredomains: machines without a domain are not counted"],
    examples: [
      .bad(
        ExampleCluster.spec(
          "controlPlane:", "  nodes:", "    - {name: m1, domains: {zone: a}}",
          "    - {name: m2, domains: {zone: b}}", "    - {name: ⟦m3⟧}", "etcd: stacked")),
      .good(ExampleCluster.nodes(in: "zone: a", "zone: b", "zone: c")),
      .good(ExampleCluster.spec("controlPlane: {count: 3}", "etcd: stacked")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    guard cluster.isControlPlaneComplete, !cluster.hasUnresolvedDomains else { return [] }
    let nodes = cluster.controlPlaneNodes
    let placed = nodes.filter { node in node.domains.contains { $0.level == Self.level } }
    guard let example = placed.first?.domains.first(where: { $0.level == Self.level }) else {
      return []
    }
    return nodes.filter { node in
      !node.domains.contains { $0.level == Self.level } && !isInMultiZoneGroup(node, cluster)
    }.map { node in
      var violation = Violation(
        "\(node.name) has no \(Self.level), but \(placed.count) of \(nodes.count) control-plane "
          + "nodes \(placed.count == 1 ? "has" : "have") one", at: node.span)
      violation.related = [.init("another node's \(Self.level)", at: example.span)]
      violation.help = "set the \(Self.level) of \(node.name)"
      violation.subject = node.name
      return violation
    }
  }

  /// Returns whether the node's group spans several zones, which another rule reports.
  private func isInMultiZoneGroup(_ node: Node, _ cluster: Cluster) -> Bool {
    cluster.machineGroups.contains {
      $0.name.value == node.name && $0.places.count { $0.level == Self.level } > 1
    }
  }
}
