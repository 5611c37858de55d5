import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// A file that only counts or names its machines keeps its stated facts, and has the faults that it
/// would have with their addresses.
@Suite struct NotationLawTests {
  private struct Answer: Equatable {
    let placement: EtcdCluster.Placement
    let counts: [Int]
    let errors: Set<String>
    let warnings: Set<String>
    let standing: VerdictLevel
    let status: String
    let tolerance: Int?

    init(_ item: LawCase) throws {
      let cluster = try #require(item.cluster, item.comment)
      let assessment = item.reading.evaluate([cluster])[0]
      let findings = item.check.findings

      placement = cluster.placement(of: cluster.etcd)
      counts = [cluster.controlPlaneNodes.count, cluster.etcd.members.count]
      errors = Set(findings.filter { $0.severity == .error }.map(\.rule))
      warnings = Set(findings.filter { $0.severity == .warning }.map(\.rule))
      standing = assessment.designSummary.standing
      status = assessment.status(of: .controlPlane).name
      tolerance = assessment.tolerance(against: .machine).proven
    }

    var rules: Set<String> { errors.union(warnings) }
  }

  /// The rules that report the effect of a fault on a requirement, beside the rule for the fault itself.
  private static let requirementRules = ["requirement-unmet", "requirement-unproven"]

  @Test(arguments: SmallCluster.Form.allCases)
  func `a shorter notation excuses no fault, and invents none`(form: SmallCluster.Form) throws {
    for cluster in SmallCluster.all.sampled.sliced {
      let listed = try LawCase("\(cluster)", spec: cluster.text(.addresses, form))
      let expected = try Answer(listed)
      let faultRules = expected.rules.subtracting(Self.requirementRules)
      #expect(faultRules == Set([cluster.expectedRule].compactMap(\.self)), listed.comment)
      #expect(expected.rules.isEmpty == faultRules.isEmpty, listed.comment)
      #expect(expected.placement.rawValue == cluster.topology.rawValue, listed.comment)
      #expect(expected.counts == [cluster.size, cluster.size], listed.comment)

      for notation in SmallCluster.Notation.allCases where notation != .addresses {
        let item = try LawCase("\(cluster) \(notation)", spec: cluster.text(notation, form))
        let answer = try Answer(item)
        if answer == expected { continue }

        #expect(cluster.isAmbiguousWithoutAddresses, "\(answer) \(expected)\n\(item.comment)")
        guard cluster.isAmbiguousWithoutAddresses else { continue }
        #expect(answer.placement == expected.placement, item.comment)
        #expect(answer.counts == expected.counts, item.comment)
        // More hosts than members are a certain fault, although the input does not show which is the stranger.
        // An unmatched backend may be another machine, so that fault is only a guess.
        let isCertain = cluster.expectedRule == "etcd-servers-unknown-endpoint"
        let errors = answer.errors.subtracting(Self.requirementRules)
        #expect(errors == (isCertain ? faultRules : []), item.comment)
        #expect(isCertain || answer.warnings.isSuperset(of: faultRules), item.comment)
        #expect(answer.standing == .open, item.comment)
      }
    }
  }

  @Test(arguments: SmallCluster.Form.allCases)
  func `convert keeps the backends and the answer`(form: SmallCluster.Form) throws {
    for cluster in SmallCluster.all.filter({ $0.size == 3 && $0.hasRequirement }).sampled.sliced {
      for notation in SmallCluster.Notation.allCases {
        let item = try LawCase("\(cluster) \(notation)", spec: cluster.text(notation, form))
        let text = String(decoding: Converting(item.reading).yaml, as: UTF8.self)
        let converted = try LawCase(item.name, spec: text)

        let backends = converted.cluster?.balancers.first?.listedBackends.map(\.text.value)
        #expect(backends == cluster.backends(notation), converted.comment)
        #expect(try Answer(converted) == Answer(item), converted.comment)
      }
    }
  }
}
