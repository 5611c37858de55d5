import CheckPipeline
import ClusterModel
import FaultTolerance
import Planning
import Reports
import Rules
import Runbooks
import Syntax
import TestSupport
import Testing

/// Following the steps of a runbook gives a cluster that meets the goals, and has no new error.
@Suite struct RunbookLawTests {
  private struct Counts {
    var runbooks = 0
    var withHostedBalancers = 0
  }

  @Test func `the steps of migrate --survive remove the fault`() throws {
    var counts = Counts()
    for input in PlanLawTests.inputs {
      if Sample.hasEnough(counts.runbooks, counts.withHostedBalancers) { break }
      guard let cluster = input.cluster,
        case .change(let improvement, let best, _) = Improving.answer(
          for: Assessment(cluster), surviving: []),
        best.changes.allSatisfy(\.requiresWork)
      else { continue }
      try follow(input, goals: improvement.goals.unmet, &counts) {
        try $0.report(from: ([cluster], input.reading.parts), applying: best, of: improvement)
      }
    }
    Sample.expectCases(counts.runbooks, atLeast: 60)
    Sample.expectCases(counts.withHostedBalancers, atLeast: 10)
  }

  @Test func `the steps of plan --from reach what the plan promises`() throws {
    var counts = Counts()
    for (input, cluster, plan) in PlanLawTests.plans where plan.isFeasible {
      if Sample.hasEnough(counts.runbooks, counts.withHostedBalancers) { break }
      guard let planned = plan.cluster, cluster.overrides.isEmpty else { continue }
      try follow(input, goals: plan.request.survive, &counts) { migrator in
        var migrator = migrator
        migrator.isPlanned = true
        return try migrator.report(from: ([cluster], input.reading.parts), to: ([planned], []))
      }
    }
    Sample.expectCases(counts.runbooks, atLeast: 60)
    Sample.expectCases(counts.withHostedBalancers, atLeast: 10)
  }

  /// Checks the runbook for manual etcd, and for kubeadm if every node has its own member with TLS.
  private func follow(
    _ input: LawCase, goals: [Requirements.Survive], _ counts: inout Counts,
    runbook: (Migrator) throws -> MigrationReport
  ) throws {
    guard let cluster = input.cluster, let start = RunbookState(cluster),
      cluster.refused.isEmpty, cluster.etcd.members.allSatisfy({ $0.node != nil })
    else { return }
    let isStacked =
      cluster.etcd.members.map(\.node) == cluster.apiServers.map(\.node)
      && !start.spec.hasSubstring("http://")
    let before = try LawCase("start", spec: start.spec).check.findings.filter {
      $0.severity == .error
    }
    for tool in [ManagingTool.etcd] + (isStacked ? [.kubeadm] : []) {
      var migrator = Migrator()
      (migrator.tool, migrator.acceptsOutage) = (tool, true)
      guard let report = try? runbook(migrator), !report.steps.isEmpty else { continue }
      var state = start
      // A change to settings is prose, which cannot be replayed.
      guard report.steps.allSatisfy({ state.apply($0) }) else { continue }
      let steps = report.steps.map { "\($0.action) \($0.target) \($0.machine ?? $0.place ?? "")" }
      let comment: Comment = "\(input.comment)--- \(tool): \(steps)\n\(state.spec)"
      let end = try LawCase("end", spec: state.spec)
      guard let assessment = end.cluster.map({ Assessment($0) }) else {
        Issue.record("\(end.reading.problems.map(\.problem.message)): \(comment)")
        continue
      }
      counts.runbooks += 1
      if report.steps.contains(where: { $0.machine != nil }) { counts.withHostedBalancers += 1 }
      #expect(state.mistakes == [], comment)
      for goal in goals {
        if case .fails(let witness) = assessment.survives(goal.failures, service: goal.service) {
          Issue.record("does not survive \(witness): \(comment)")
        }
      }
      for finding in end.check.findings where finding.severity == .error {
        #expect(!finding.isNew(after: before, in: cluster), "\(finding.message): \(comment)")
      }
    }
  }
}
