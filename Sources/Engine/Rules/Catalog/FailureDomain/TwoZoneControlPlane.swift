import ClusterModel
import FaultTolerance
internal import Syntax

struct TwoZoneControlPlane: Rule {
  static let about = RuleMetadata(
    name: "two-zone-control-plane", category: .failureDomain,
    grades: [.errorExceptInLab, .unrequiredDomain],
    summary: "etcd spans only two failure domains, so losing one of them can lose quorum.",
    rationale: """
      With two zones, one always has at least half of the voting members, and losing that zone \
      loses quorum. Adding members to the same two zones does not help.
      """,
    remedy: """
      Run a voting member in a third zone. It must be a full member, because etcd has no witness \
      role. Otherwise, document which zone is a single point of failure.
      """,
    sources: ["kubernetes/kops#2064, kubernetes/kops#3088, kubernetes/kops#6641"],
    outages: [.etcdDomain],
    tradeoff: .fewDomains,
    examples: [
      .bad(ExampleCluster.spec("controlPlane: {zones: {⟦a: 2⟧, b: 1}}", "etcd: stacked")),
      .good(ExampleCluster.spec("controlPlane: {zones: {a: 1, b: 1, c: 1}}", "etcd: stacked")),
      .good(ExampleCluster.spec("controlPlane: {zones: {a: 3}}", "etcd: stacked")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    return view.checkEachEtcdCluster { etcd in
      cluster.levels.compactMap { level -> Violation? in
        let places = view.voterDistribution(of: etcd, at: level)
        guard places.voters.count == 2, places.unnamed == 0,
          let largestDomain = places.largestDomain,
          largestDomain.count > etcd.tolerance
        else { return nil }
        let fatal = places.voters.filter { $0.count > etcd.tolerance }.map(\.domain)
        let name =
          fatal.count == 2
          ? "either \(DomainType(level).noun)"
          : Words.named(DomainType(level).noun, [largestDomain.domain])
        var violation = Violation(
          "the members span only 2 \(places.title(2)) (\(places.counts)), so losing \(name) "
            + "blocks \(view.writes(of: etcd))",
          of: etcd.title, at: largestDomain.place)
        violation.risk = Risk(level, names: fatal)
        violation.notes = ["adding members to these \(places.title(2)) will not help"]
        violation.setTopologyHelp(
          "spread the etcd members over 3 \(places.title(3)), with fewer than half of them in each")
        violation.causes = view.causes(ofLosing: [Element(.domain(level), largestDomain.domain)])
        if view.assessment.domainRisk(at: level) == .notRequired {
          violation.grade = .unrequiredDomain
        }
        return violation
      }
    }
  }
}
