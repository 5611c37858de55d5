import ClusterModel
import FaultTolerance
internal import Syntax

struct EtcdDomainLosesQuorum: Rule {
  static let about = RuleMetadata(
    name: "etcd-domain-loses-quorum", category: .failureDomain,
    grades: [.errorExceptInLab, .unrequiredDomain],
    summary: "One failure domain has so many etcd members that losing it loses quorum.",
    rationale: """
      When a zone or rack fails, all the members in it fail together. etcd stays available only if \
      the remaining voting members are still a majority.
      """,
    remedy: """
      Move a member from the failure domain with the most members to the one with the fewest: add \
      a learner there, promote it, then remove the old member.
      """,
    sources: ["kOps documentation on high availability", "AWS EKS: 3 members over 3 zones"],
    outages: [.etcdDomain],
    tradeoff: .fewDomains,
    examples: [
      .bad(ExampleCluster.spec("controlPlane: {zones: {⟦a: 3⟧, b: 1, c: 1}}", "etcd: stacked")),
      .good(ExampleCluster.spec("controlPlane: {zones: {a: 2, b: 2, c: 1}}", "etcd: stacked")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    return view.checkEachEtcdCluster { etcd in
      cluster.levels.compactMap { level -> Violation? in
        let places = view.voterDistribution(of: etcd, at: level)
        guard places.voters.count >= 3, let largestDomain = places.largestDomain,
          largestDomain.count > etcd.tolerance
        else { return nil }
        let left = etcd.voters.count - largestDomain.count
        var violation = Violation(
          "\(Words.named(DomainType(level).noun, [largestDomain.domain])) has \(largestDomain.count) of \(etcd.voters.count) "
            + "\(etcd.memberNoun)s, so losing it loses quorum",
          of: etcd.title, at: largestDomain.place)
        violation.risk = Risk(
          level, names: places.voters.filter { $0.count > etcd.tolerance }.map(\.domain))
        violation.notes = [
          "\(Words.counted(left, "member")) would remain, but quorum is \(etcd.quorum) (\(places.counts))"
        ]
        violation.setTopologyHelp(
          "run at most \(Words.counted(etcd.tolerance, etcd.memberNoun)) in each \(DomainType(level).noun)"
        )
        violation.causes = view.causes(ofLosing: [Element(.domain(level), largestDomain.domain)])
        if view.assessment.domainRisk(at: level) == .notRequired {
          violation.grade = .unrequiredDomain
        }
        return violation
      }
    }
  }
}
