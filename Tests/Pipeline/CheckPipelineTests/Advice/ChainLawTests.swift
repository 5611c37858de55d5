import ChangeGate
import CheckPipeline
import ClusterModel
import FaultTolerance
import Fixing
import InputLoading
import OutputSupport
import PipelineTestSupport
import Reports
import Rules
import Runbooks
import Syntax
import TestSupport
import Testing

/// `improve`, `check`, `diff` and `migrate` accept each other's results. Each is called as its command calls it.
@Suite struct ChainLawTests {
  private static let shards = 2

  @Test(arguments: (0..<shards).sampled)
  func `a proposed change passes diff, and its runbook arrives`(shard: Int) throws {
    let specs = (0..<200 as Range<UInt64>).sampled.sliced.map {
      ("rough spec \($0)", [(path: "cluster.yaml", text: RandomSpec(seed: $0, isRough: true).text)])
    }
    var counts: [String: Int] = [:]
    for (index, (name, files)) in (LawCorpus.examples.map { ($0.name, $0.files) } + specs)
      .enumerated()
    where index % Self.shards == shard {
      let fewest = ["change", "patch", "arrived"].map { counts[$0, default: 0] }.min() ?? 0
      if Sample.hasEnough(fewest) { break }
      for kind in try follow(name, files) { counts[kind, default: 0] += 1 }
    }
    Sample.expectCases(counts["change", default: 0], atLeast: 50)
    Sample.expectCases(counts["patch", default: 0], atLeast: 45)
    Sample.expectCases(counts["arrived", default: 0], atLeast: 45)
    let least = [
      "learner": 5, "racks": 10, "colocated": 10, "bad flags": 5, "loss": 1, "endpoint": 3,
      "revealed": 1,
    ]
    #expect(
      Sample.isPartial || least.allSatisfy { counts[$0.key, default: 0] >= $0.value }, "\(counts)")
  }

  /// Runs the chain, and returns the kinds of case that it exercised.
  private func follow(_ name: String, _ files: [(path: String, text: String)]) throws -> [String] {
    let repository = try TestRepository(files)
    defer { withExtendedLifetime(repository) {} }
    var options = Options()
    (options.paths, options.jobs) = ([repository.path], 1)
    let list = Reading.gather(options)
    let old = Reading.read(list, options: options)
    guard old.problems.isEmpty, old.clusters.count == 1, let cluster = old.clusters.first else {
      return []
    }
    let report = try Improving.report(of: old, surviving: [])
    guard case .change(let improvement, _, _) = report.clusters[0].answer,
      cluster.isControlPlaneComplete,
      cluster.etcd.isComplete, report.clusters[0].assessment.damage == nil
    else { return [] }
    let spec = ImprovedSpec(report, of: old, options: options)
    // `diff` fails on a marked placeholder, so the user confirms each one first.
    let confirmed = String(decoding: spec.bytes, as: UTF8.self).replacing(
      /\ +# replace:.*/, with: "")
    let new = try LawCase(name, spec: confirmed)
    let comment: Comment =
      "\(name)\n\(files.map(\.text).joined().prefix(1500))\nbecame \(new.comment)"
    let target = try #require(new.cluster, comment)
    #expect(Assessment(target).keeps(improvement.goals), "fault remains: \(comment)")
    #expect(
      (target.endpoint == nil) == (cluster.endpoint == nil) || cluster.endpoint == nil,
      "endpoint: \(comment)")
    var kinds = [
      ("change", true), ("learner", cluster.etcd.members.contains(where: \.isLearner)),
      ("racks", cluster.levels.count > 1),
      ("colocated", cluster.balancers.contains { $0.node != nil }),
      ("bad flags", !cluster.refused.isEmpty), ("loss", !report.clusters[0].losses.isEmpty),
      ("endpoint", cluster.endpointNode != nil),
    ].filter(\.1).map(\.0)
    let diff = RevisionDiff.report(
      from: .init(old, options: options, root: repository.path),
      to: .init(new.reading, options: Options(), root: new.directory))
    let text = String(
      decoding: DiffText.render(diff, on: Terminal(width: 200, theme: .plain, isASCII: false)),
      as: UTF8.self)
    #expect(!diff.isWorse || kinds.contains("loss"), "diff: \(text)\(comment)")
    if diff.entries.contains(where: { !$0.revealed.isEmpty }) { kinds.append("revealed") }
    guard cluster.formats == [.haplan] else { return kinds }
    let patch = Fixer.fix(list, options: options, way: .improve(surviving: [], unsafe: false)) {
      _ in nil
    }
    #expect(patch.unwritten.isEmpty || cluster.stated.isDescription, "patch: \(comment)")
    if patch.unwritten.isEmpty, let after = patch.changes.first?.after {
      let patched = try #require(
        try LawCase(name, spec: String(decoding: after, as: UTF8.self)).cluster, comment)
      #expect(Assessment(patched).keeps(improvement.goals), "patch: \(comment)")
      kinds.append("patch")
    }
    return try kinds + (arrives(from: old, at: new, comment) ? ["arrived"] : [])
  }

  /// Follows the runbook, and returns whether its steps could be replayed.
  private func arrives(from old: Reading, at new: LawCase, _ comment: Comment) throws -> Bool {
    let (cluster, target) = (old.clusters[0], new.reading.clusters[0])
    guard let start = RunbookState(cluster) else { return false }
    let isStacked = cluster.etcd.members.map(\.node) == cluster.apiServers.map(\.node)
    var isReplayed = false
    for tool in [ManagingTool.etcd] + (isStacked ? [.kubeadm] : []) {
      var migrator = Migrator()
      (migrator.tool, migrator.acceptsOutage) = (tool, true)
      let runbook = try migrator.report(
        from: ([cluster], old.parts), to: ([target], new.reading.parts))
      #expect(runbook.reason == nil, "refused: \(comment)")
      var state = start
      guard runbook.steps.allSatisfy({ state.apply($0) }),
        let end = try LawCase("end", spec: state.spec).cluster
      else { continue }
      let leavesBalancers = runbook.remainingWork.contains { $0.contains("load balancer") }
      #expect(
        end.outline(withBalancers: !leavesBalancers)
          == target.outline(withBalancers: !leavesBalancers),
        "\(tool): \(runbook.steps.map { "\($0.action) \($0.target)" }) \(comment)")
      isReplayed = true
    }
    return isReplayed
  }
}

extension Cluster {
  /// Everything that a runbook can change, without names, because a replacement gets a new one.
  fileprivate func outline(withBalancers: Bool) -> [String] {
    func line(_ role: String, _ domains: [FailureDomain], on node: Int?) -> String {
      "\(role) in \(places(domains, on: node).first { $0.level == mainLevel }?.names ?? [])"
    }
    let flags = invocations.filter(\.component.electsLeader).flatMap { invocation in
      invocation.flags.map { "\(invocation.component.program) --\($0.name)=\($0.text ?? "")" }
    }
    let lines =
      apiServers.map {
        line(
          "API server of \($0.servers.members.count { !etcd.members[$0].isLearner })", [],
          on: $0.node)
      }
      + etcd.members.map { line($0.isLearner ? "learner" : "member", $0.domains, on: $0.node) }
      + (withBalancers ? balancers : []).map {
        line("\($0.kind.rawValue) for \(apiServers(behind: $0).count)", $0.domains, on: $0.node)
      }
    return (lines + flags.uniqued + [endpoint?.value ?? ""]).sorted()
  }
}
