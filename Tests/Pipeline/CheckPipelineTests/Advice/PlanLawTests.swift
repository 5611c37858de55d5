import CheckPipeline
import ClusterModel
import FaultTolerance
import Foundation
import Reports
import Rules
import Syntax
import TestSupport
import Testing

@testable import Planning

/// `check` finds in the result of `plan` exactly what `plan` says.
@Suite struct PlanLawTests {
  /// Each input takes several searches, so only the exhaustive run has every recorded case.
  static let inputs: [LawCase] = {
    let step = ProcessInfo.processInfo.environment["HAPLAN_LONG_TESTS"] == nil ? 6 : 1
    let cases = AnswerTests.cases.sampled
    let recorded = stride(from: 0, to: cases.count, by: step).sliced.map {
      LawCase(recorded: cases[$0])
    }
    return LawCorpus.examples + recorded + LawCorpus.random
  }()

  /// Each input with one fully described cluster, and its plan.
  static let plans: [(input: LawCase, cluster: Cluster, plan: Plan)] = inputs.compactMap {
    input in
    guard let cluster = input.cluster, cluster.isControlPlaneComplete, cluster.nodes.count < 12
    else { return nil }
    let request = ClusterPlanRequest.request(for: cluster)
    return (input, cluster, Plan(request, steps: 100_000))
  }

  @Test func `the planned spec has no fault that plan does not report, and no new error`() throws {
    var (checked, fixed, blocked, reported) = (0, 0, 0, 0)
    for (input, cluster, plan) in Self.plans where plan.best != nil {
      if Sample.hasEnough(checked, fixed, reported) { break }
      let spec = String(decoding: PlannedSpec.render(plan), as: UTF8.self)
      let comment: Comment = "\(input.comment)--- plan\n\(spec)"
      let output = try LawCase("plan", spec: spec)
      guard let planned = output.cluster else {
        Issue.record(comment)
        continue
      }
      checked += 1
      expectKept(cluster, in: planned, comment)
      let assessment = Assessment(planned)
      if let downtime = assessment.unavailability(of: .apiWrite) {
        #expect(plan.best?.unavailability == downtime, comment)
      }
      let before = input.check.findings.filter { $0.severity == .error }
      let after = output.check.findings.filter { $0.severity == .error }
      let failsGoal = plan.request.survive.contains {
        if case .fails = assessment.survives($0.failures, service: $0.service) {
          true
        } else {
          false
        }
      }
      guard plan.isFeasible else {
        #expect(failsGoal || after.contains { $0.rule == "requirement-unmet" }, comment)
        if !failsGoal, plan.shortestTakeover != nil, let limit = plan.request.takeoverLimit {
          // Only the limit on the takeover time is impossible, so `improve` may still meet the other goals.
          let choice = Assessment(cluster).failover.leaseChoice(within: limit)
          if case .set = choice { Issue.record("check finds \(choice): \(comment)") }
        } else if plan.refusal == "not possible", plan.request.assumed.isEmpty {
          blocked += 1
          if case .change(_, let best, _) = Improving.answer(
            for: Assessment(cluster), surviving: [])
          {
            Issue.record("improve finds \(best.changes): \(comment)")
          }
        }
        continue
      }
      // Settings that keep a component down have a finding, which the plan must list.
      let hasBadSettings = !planned.refused.isEmpty || assessment.status(of: .controlPlane) == .down
      #expect(!failsGoal || hasBadSettings && !after.isEmpty, comment)
      for finding in after {
        reported += 1
        #expect(plan.remainingFindings.contains { $0.hasPrefix(finding.message) }, comment)
        #expect(!finding.isNew(after: before, in: cluster), "\(finding.message): \(comment)")
      }
      #expect(
        plan.missesOtherRequirement == after.contains { $0.rule == "requirement-unmet" }, comment)
      if before.count > after.count { fixed += 1 }
    }
    Sample.expectCases(checked, atLeast: 150)
    Sample.expectCases(fixed, atLeast: 25)
    #expect(Sample.isPartial || blocked >= 3, "\(blocked)")
    Sample.expectCases(reported, atLeast: 15)
  }

  private func expectKept(_ cluster: Cluster, in planned: Cluster, _ comment: Comment) {
    func kept(_ cluster: Cluster) -> [String] {
      let requirements = cluster.stated.requirements
      let hosted = cluster.balancers.filter {
        $0.kind == .kubeVIP || $0.node != nil && $0.kind.isSelfHosted
      }
      return cluster.dependencies.filter { [.external, .webhook].contains($0.kind) }
        .map { "\($0.name) \($0.replicas.count)" }.sorted()
        + cluster.stated.webhooks.map(\.name)
        + hosted.prefix(1).map(\.kind.rawValue)
        + [
          requirements?.controllerTakeover.map { Int($0.value) }, requirements?.dataLoss?.value,
          requirements?.certificatesValidFor?.value,
        ].map { "\($0 ?? 0)" }
    }
    #expect(kept(planned) == kept(cluster), comment)
  }
}

extension Finding {
  /// Returns whether a change to `cluster` caused this error. Takeover is not evaluated for a single
  /// node, so more nodes only reveal that the lease was too long all along.
  func isNew(after earlier: [Finding], in cluster: Cluster) -> Bool {
    let isRevealed = cluster.apiServers.count == 1 && message.hasSubstring("to fail over")
    return !isRevealed && rulesOutChange(to: Assessment(cluster))
      && !earlier.contains { $0.rule == rule }
  }
}
