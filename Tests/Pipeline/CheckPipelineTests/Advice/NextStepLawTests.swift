import CheckPipeline
import ClusterModel
import FaultTolerance
import Foundation
import OutputSupport
import PipelineTestSupport
import ProjectConfig
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// Doing what the `Next` lines say settles their questions, harms nothing, and comes to an end.
@Suite struct NextStepLawTests {
  private static let maxRounds = 3
  private static let shards = 4

  /// One cluster of a run.
  private struct State {
    let item: LawCase
    let cluster: Cluster
    let options: Options
    let summary: Summary

    init(_ item: LawCase, _ cluster: Cluster, options: Options = Options()) {
      (self.item, self.cluster, self.options) = (item, cluster, options)
      summary = Assessment(cluster).summaryWithoutFix
    }

    var paths: Set<String> {
      Set(
        cluster.files.compactMap { item.reading.file($0)?.path.dropFirst(item.directory.count) }
          .map(String.init))
    }

    /// Whether the cluster survives the loss of a machine or a zone, as far as the input shows.
    var isHealthy: Bool {
      summary.standing != .fatal && ClusterParts(cluster).domains["zone"] ?? 3 > 2
        && !(1...2).contains(cluster.etcd.members.count)
        && (!cluster.isControlPlaneComplete || cluster.controlPlaneNodes.count > 2)
        && cluster.stated.rivals.allSatisfy { $0.nodeCount > 2 }
    }

    /// The rules that report the input as it is, or once it has three nodes. A settled fact may raise
    /// their severity.
    func reportedRules() throws -> Set<String> {
      var counted = options
      counted.controlPlanes = AssumedMachines(count: 3)
      let typical =
        cluster.isControlPlaneComplete
        ? [] : try LawCase(item.name, item.files, options: counted).check.findings
      return Set((item.check.findings + typical).map(\.rule))
    }
  }

  /// Repositories with two clusters, each of which has a fact to declare.
  private static let pairs: [LawCase] = {
    func hasFactToDeclare(_ item: LawCase) -> Bool {
      guard let cluster = item.cluster, !item.files.contains(where: { $0.path.hasPrefix(".") })
      else { return false }
      return Assessment(cluster).summaryWithoutFix.next.contains {
        if case .declare = $0 { true } else { false }
      }
    }

    // The pairs must be the same in every slice, so they cannot come from `LawCorpus`.
    func firstClusters(of cases: [AnswerTests.Case]) -> [LawCase] {
      var found: [LawCase] = []
      for recorded in cases where found.count < Sample.rounds(40) {
        let item = LawCase(recorded: recorded)
        if hasFactToDeclare(item) { found.append(item) }
      }
      return found
    }

    let cases = AnswerTests.cases
    return zip(firstClusters(of: cases), firstClusters(of: cases.reversed())).sliced.map {
      east, west in
      let files =
        east.files.map { (path: "east/" + $0.path, text: $0.text) }
        + west.files.map { (path: "west/" + $0.path, text: $0.text) }
      return fixture { try LawCase("\(east.name) and \(west.name)", files) }
    }
  }()

  @Test(arguments: (0..<shards).sampled)
  func `following the steps settles every question within three rounds`(shard: Int) throws {
    var (taken, declined) = (0, 0)
    for (index, item) in (UnreadSettingLawTests.planted + LawCorpus.all + Self.pairs).enumerated()
    where index % Self.shards == shard && item.reading.problems.isEmpty
      && item.reading.faults.isEmpty
    {
      if Sample.hasEnough(taken) { break }
      for cluster in item.reading.describedClusters {
        var state = State(item, cluster)
        var round = 0
        while !state.summary.next.isEmpty, round < Self.maxRounds {
          #expect(state.summary.next.count <= 2, item.comment)
          var taker = StepTaker(state.item, state.cluster, options: state.options)
          let steps = state.summary.next.map { $0.withTypicalValues(for: state.cluster) }
          guard steps.allSatisfy({ taker.take($0) }) else {
            declined += 1
            break
          }
          (taken, round) = (taken + 1, round + 1)
          let after = try LawCase(item.name, taker.files, options: taker.options)
          let faults = try Self.faults(from: state, to: after, options: taker.options)
          guard faults.isEmpty,
            let next = Self.counterpart(of: state, in: after, options: taker.options)
          else {
            Issue.record("\(faults) after \(state.summary.next.map(\.text)) in \(after.comment)")
            break
          }
          state = next
          #expect(round < Self.maxRounds || state.summary.next.isEmpty, "no end: \(after.comment)")
        }
      }
    }
    Sample.expectCases(taken, atLeast: 120)
    #expect(Sample.isPartial || declined * 10 <= taken, "\(taken) taken, \(declined) declined")
  }

  /// The steps of `requirement-unproven`, `inputs` and `table`, which ask for one kind of fact.
  @Test(arguments: [MissingFact.Topic.nodeCount, .clientAccess, .members, .unreadSetting])
  func `the step for one missing fact provides it, and adds no cluster`(topic: MissingFact.Topic)
    throws
  {
    var taken = 0
    for item in UnreadSettingLawTests.planted + LawCorpus.examples + LawCorpus.recorded
    where item.reading.problems.isEmpty && item.reading.faults.isEmpty {
      if Sample.hasEnough(taken) { break }
      guard let cluster = item.cluster,
        Assessment(cluster).unknowns.contains(where: { $0.topic == topic }),
        let step = Assessment(cluster).step(providing: topic)?.withTypicalValues(for: cluster)
      else { continue }

      var taker = StepTaker(item, cluster, options: Options())
      guard taker.take(step) else { continue }
      taken += 1

      let before = State(item, cluster)
      let result = try LawCase(item.name, taker.files, options: taker.options)
      let after = try #require(
        Self.counterpart(of: before, in: result, options: taker.options), result.comment)
      #expect(result.reading.describedClusters.count == 1, result.comment)
      #expect(Self.isSettled(step, from: before, to: after), "\(step.text): \(result.comment)")
    }
    Sample.expectCases(taken, atLeast: 5)
  }

  /// The help of `requirement-unproven`. An edit to ambiguous config has no step that an owner could take blindly.
  @Test(arguments: [true, false])
  func `the steps for an unproven requirement settle it within three rounds`(isFailover: Bool)
    throws
  {
    func pending(in item: LawCase, options: Options) -> (question: String, step: NextStep)? {
      let findings = Checking.report(of: item.reading, options: options, detail: .findings).findings
      guard let cluster = item.cluster,
        let finding = findings.first(where: { $0.need != nil && $0.cluster == cluster.name }),
        let step = finding.need.flatMap(Assessment(cluster).step)
      else { return nil }
      return (
        finding.message.replacing(item.directory, with: ""), step.withTypicalValues(for: cluster)
      )
    }

    var settled = 0
    for original in UnreadSettingLawTests.planted.sampled.sliced + LawCorpus.examples
      + LawCorpus.recorded where original.cluster != nil && original.reading.faults.isEmpty
    {
      if Sample.hasEnough(settled) { break }
      var options = Options()
      if isFailover {
        options.takeoverLimit = 200 * LeaseTimings.second
      } else {
        let failures = [Requirements.Failures(className: "machine", count: 1)]
        let span = Span(FileID(.max), 0, 0)
        options.survive = [.init(failures: failures, service: .controlPlane, span: span)]
      }

      var item = try LawCase(original.name, original.files, options: options)
      var taken: [String] = []
      // A single file leaves several questions, and each has its own rounds.
      var rounds: [String: Int] = [:]
      while let (question, step) = pending(in: item, options: options), let cluster = item.cluster {
        rounds[question, default: 0] += 1
        guard rounds[question, default: 0] <= Self.maxRounds, taken.count < 3 * Self.maxRounds
        else {
          Issue.record("no end after \(taken), because [\(question)]: \(item.comment)")
          break
        }
        var taker = StepTaker(item, cluster, options: options)
        guard taker.take(step) else { break }

        taken.append(step.text)
        options = taker.options
        item = try LawCase(item.name, taker.files, options: options)
        #expect(item.cluster != nil, "not one cluster after \(taken): \(item.comment)")
      }
      if !taken.isEmpty { settled += 1 }
    }
    Sample.expectCases(settled, atLeast: 50)
  }

  @Test func `the step of diff guards the cluster, and adds no other`() throws {
    var taken = 0
    for item in LawCorpus.examples + LawCorpus.recorded where item.reading.faults.isEmpty {
      if Sample.hasEnough(taken) { break }
      guard let cluster = item.cluster,
        var step = item.diff(from: item).entries.first?.blindSpot?.step
      else { continue }
      if case .editSpec = step { step = step.withTypicalValues(for: cluster) }

      var taker = StepTaker(item, cluster, options: Options())
      guard taker.take(step) else { continue }
      taken += 1

      let after = try LawCase(item.name, taker.files)
      #expect(after.cluster != nil, "\(step.text): \(after.comment)")
      #expect(
        after.diff(from: after).entries.allSatisfy { $0.blindSpot == nil },
        "\(step.text): \(after.comment)")
    }
    Sample.expectCases(taken, atLeast: 10)
  }

  private static func counterpart(of state: State, in item: LawCase, options: Options) -> State? {
    let all = item.reading.describedClusters.map { State(item, $0, options: options) }
    let related = all.filter { !$0.paths.isDisjoint(with: state.paths) }
    return related.first { $0.cluster.name == state.cluster.name } ?? related.first
      ?? (all.count == 1 ? all.first : nil)
  }

  /// Returns what is wrong with the result of the steps.
  private static func faults(from before: State, to item: LawCase, options: Options) throws
    -> [String]
  {
    let problems = item.reading.faults.flatMap(\.problems) + item.reading.problems.map(\.problem)
    guard problems.isEmpty else { return problems.map(\.message) }
    guard let after = counterpart(of: before, in: item, options: options) else {
      return ["the cluster is gone"]
    }
    var faults = before.summary.next.filter {
      !isSettled($0.withTypicalValues(for: before.cluster), from: before, to: after)
    }.map { _ in "not settled" }
    if item.reading.describedClusters.count > before.item.reading.describedClusters.count {
      faults.append("another cluster appeared")
    }
    let others = before.item.reading.describedClusters.filter { $0 !== before.cluster }
    let verdicts = item.reading.describedClusters.map { Assessment($0).verdict }
    // Examples are checked only while no file describes a real cluster, which a declared one is.
    let hasOnlyExamples = before.item.reading.parts.allSatisfy { $0.authority <= .sample }
    // So is a script for a single node, which a notice then names.
    let setsScriptAside = item.reading.notices(isVerbose: true).contains {
      $0.hasSuffix("[script]")
    }
    if case .declare(_, let entry)? = before.summary.next.first, entry.others.isEmpty,
      before.summary.next.count == 1, !hasOnlyExamples, !setsScriptAside,
      !others.allSatisfy({ verdicts.contains(Assessment($0).verdict) })
    {
      faults.append("another cluster changed")
    }
    let lines = after.summary.lines.map(\.text)
    if Set(lines).count < lines.count
      || after.summary.assumed.contains(.stackedEtcd) && after.cluster.hasSupposed
    {
      faults.append("stated twice")
    }
    guard before.isHealthy else { return faults }
    // A requirement that could not be checked may turn out not to be met.
    let errors = Set(item.check.findings.filter { $0.severity == .error }.map(\.rule))
      .subtracting([Catalog.unmetRequirement.name])
    return faults + (errors.isEmpty ? [] : errors.subtracting(try before.reportedRules()).sorted())
  }

  private static func isSettled(_ step: NextStep, from before: State, to after: State) -> Bool {
    let (summary, cluster) = (after.summary, after.cluster)
    switch step {
    case .editStarterSpec: return !cluster.stated.isStarter
    case .declare(let settings, _), .editSpec(let settings, _, _), .mergeSpec(let settings):
      return settings.allSatisfy { isSettled($0, from: before, to: after) }
    case .selectGroup, .selectFile: return cluster.stated.rivals.isEmpty
    case .passNodeCount, .growSingleNode: return cluster.isControlPlaneComplete
    case .add(.nodes, _), .add(.terraform, _): return cluster.controlPlaneBasis == .stated
    case .add(let listing, _):
      return !summary.next.contains { if case .add(listing, _) = $0 { true } else { false } }
    case .addAPIServerConfig:
      return !summary.assumed.contains(.allEtcdEndpoints)
        && !cluster.apiServers.contains(where: \.servers.lacksConfigFile)
    case .placeMachines(let names, let level, _):
      return Assessment(cluster).unplaced(at: level).allSatisfy { !names.contains($0.name) }
        && !summary.unknown.contains(.zones)
    case .placeDependencies:
      return !summary.unknown.contains { if case .placement = $0 { true } else { false } }
    case .countMembers: return cluster.etcd.isComplete
    case .placeBalancers: return Assessment(cluster).unplaced(at: "zone").isEmpty
    case .countNodes: return cluster.controlPlaneBasis == .stated
    case .evaluate, .compareOutput, .addFile, .collect, .repair, .change, .raiseSeverity:
      return false
    }
  }

  private static func isSettled(_ setting: NextStep.Setting, from before: State, to after: State)
    -> Bool
  {
    let (summary, cluster) = (after.summary, after.cluster)
    switch setting {
    case .nodeCount(let count):
      return cluster.isControlPlaneComplete && cluster.controlPlaneNodes.count == count
        && summary.source == nil
    case .foundBalancers:
      return cluster.balancers.count == before.cluster.balancers.count
        && !summary.unknown.contains { if case .clientAccess = $0 { true } else { false } }
    case .inventoryGroups, .foundNodes:
      return summary.source == nil
        && cluster.controlPlaneNodes.count == before.cluster.controlPlaneNodes.count
    case .nodeZones:
      return cluster.controlPlaneNodes.allSatisfy { $0.domains.contains { $0.level == "zone" } }
    case .value(let setting, let component):
      return !cluster.stated.unreadSettings.contains {
        $0.setting == setting && $0.component == component
      }
    case .endpoint: return cluster.endpoint != nil
    case .roundRobin, .holder: return !cluster.balancers.isEmpty
    case .balancers(_, let count, _, _, _, _):
      let shared = [before.cluster, cluster].map { cluster in
        Set(cluster.balancers.filter { $0.kind != .nodeLocal }.map { $0.program?.name ?? $0.name })
          .count
      }
      let isOpen = summary.unknown.contains { if case .clientAccess = $0 { true } else { false } }
      return !isOpen && shared[1] <= max(shared[0], count, cluster.controlPlaneNodes.count)
    }
  }

  @Test func `init --clusters writes every key that a Next line tells the user to set`() throws {
    var count = 0
    for item in LawCorpus.examples + LawCorpus.recorded {
      if Sample.hasEnough(count) { break }
      guard let cluster = item.cluster,
        let step = Assessment(cluster).summaryWithoutFix.next.first(where: {
          $0.text.contains("haplan init --clusters")
        })
      else { continue }
      let repository = try TestRepository(item.files)
      let draft = withExtendedLifetime(repository) { ClusterDraft(directory: repository.path).text }
      for line in step.settings.compactMap(\.entryLine) {
        #expect(draft.contains("# " + line.prefix { $0 != " " }), "\(line) \(draft)")
      }
      count += 1
    }
    Sample.expectCases(count, atLeast: 100)
  }

  @Test func `init --clusters changes no verdict and no finding that fails a run`() throws {
    var declared = 0
    for item in LawCorpus.examples + LawCorpus.recorded
    where !item.files.contains(where: { $0.path.hasSuffix(".haplan.yaml") }) {
      if Sample.hasEnough(declared) { break }
      let repository = try TestRepository(item.files)
      func result() -> [String] {
        let reading = repository.read()
        let worst = Checking.report(of: reading, options: Options(), detail: .findings).findings
          .map(\.severity).max()
        declared += reading.describedClusters.count { $0.stated.declaration != nil }
        return reading.describedClusters.map { Assessment($0).verdict }.sorted()
          + ["\(max(worst ?? .note, .note)) \(reading.problems.isEmpty) \(reading.faults.count)"]
      }
      let before = result()
      try repository.write(ClusterDraft.path, ClusterDraft(directory: repository.path).text)
      #expect(result() == before, item.comment)
    }
    Sample.expectCases(declared, atLeast: 600)
  }
}
