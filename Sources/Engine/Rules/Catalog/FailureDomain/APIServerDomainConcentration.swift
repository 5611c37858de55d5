import ClusterModel
import FaultTolerance
import Syntax

struct APIServerDomainConcentration: Rule {
  static let about = RuleMetadata(
    name: "apiserver-domain-concentration", category: .failureDomain,
    grades: [.errorExceptInLab, .unrequiredDomain],
    summary: "All API servers are in one failure domain, although the cluster spans several.",
    rationale: """
      Losing that failure domain takes down every API server, even if etcd keeps quorum. API \
      servers need no quorum, so two failure domains are enough.
      """,
    remedy: "Move at least one API server to another failure domain.",
    sources: ["kubernetes.io, Running in multiple zones"],
    outages: [.otherDomain],
    tradeoff: .fewDomains,
    examples: [
      .bad(
        ExampleCluster.spec(
          "controlPlane: {zones: {⟦a: 2⟧}}", "etcd: {topology: external, zones: {a: 1, b: 1, c: 1}}"
        )
      ),
      .good(
        ExampleCluster.spec(
          "controlPlane: {zones: {a: 1, b: 1}}",
          "etcd: {topology: external, zones: {a: 1, b: 1, c: 1}}")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    guard cluster.isControlPlaneComplete, cluster.apiServers.count >= 2 else { return [] }
    func domains(of server: APIServer) -> [FailureDomain] {
      server.node.map { cluster.nodes[$0].domains } ?? []
    }
    return cluster.levels.compactMap { level in
      guard let first = domains(of: cluster.apiServers[0]).first(where: { $0.level == level }),
        first.names.count == 1,
        cluster.apiServers.allSatisfy({ server in
          domains(of: server).contains { $0.level == level && $0.names == first.names }
        }),
        let name = first.names.first,
        Set(cluster.places.filter { $0.level == level }.flatMap(\.names)).count >= 2
      else { return nil }
      var violation = Violation(
        "all \(cluster.apiServers.count) API servers are in \(Words.named(DomainType(level).noun, [name])), which is a single "
          + "point of failure", at: first.span)
      violation.setTopologyHelp(
        "run API servers in at least 2 \(Words.plural(DomainType(level).noun))")
      violation.risk = Risk(level, names: [name])
      violation.basis = cluster.controlPlaneBasis
      if view.assessment.domainRisk(at: level) == .notRequired {
        violation.grade = .unrequiredDomain
      }
      return violation
    }
  }
}
