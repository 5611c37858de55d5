import CommandTestSupport
import Foundation
import TestSupport
import Testing

extension WorkflowTests {
  @Test(.slow, arguments: (1...3 as ClosedRange<UInt64>).sliced)
  func `check and diff agree with the model as risks are accepted and expire`(seed: UInt64) throws {
    var random = SeededRandom(seed)
    var gate = try Gate()

    // Each run ends with the whole life of an acceptance, whatever the random steps have covered.
    let steps = (1...20).map { _ in (random.pick(Gate.Step.allCases), random.below(3)) }
    let ending: [Gate.Step] = [
      .fix, .commit, .shrink, .accept, .commit, .breakLease, .followAdvice, .expire, .repairSyntax,
    ]
    for (step, index) in steps + ending.map({ ($0, 0) }) {
      try gate.take(step, on: index, using: &random)
      try gate.verify(after: "\(step) \(index)")
    }
    try gate.followAdviceWithAcceptedZone()
  }
}

/// A repository whose clusters must survive one machine, and its last commit.
private struct Gate {
  enum Step: CaseIterable {
    case shrink, makeEven, breakLease, followAdvice, fix, accept, expire, commit, updatePage,
      repairSyntax
  }

  private var repository: TeamRepository
  private var committed: [TeamSpec] = []

  init() throws {
    repository = try TeamRepository()
    for index in repository.specs.indices { repository.specs[index].hasRequirement = true }
    try commit()
  }

  mutating func take(_ step: Step, on index: Int, using random: inout SeededRandom) throws {
    var spec = repository.specs[index]
    switch step {
    case .shrink: spec.nodeCount = 2
    case .makeEven: (spec.nodeCount, spec.acceptedUntil) = (4, nil)
    case .breakLease: spec.hasShortLease = true
    case .fix:
      spec = TeamSpec(
        path: spec.path, name: spec.name, nodeCount: random.pick([3, 5]), hasRequirement: true)
    case .followAdvice: if spec.isAccepted, spec.hasShortLease { spec = try followAdvice(on: spec) }
    case .accept: spec = try accept(spec)
    case .expire: if spec.isAccepted { spec.acceptedUntil = TeamSpec.past }
    case .updatePage: try verifyTable(of: spec)
    case .repairSyntax: try commitSyntaxErrorAndRepair(of: spec)
    case .commit: break
    }
    repository.specs[index] = spec
    try repository.saveSpecs()

    // Time passes for the last commit too.
    if step == .commit || step == .expire { try commit() }
  }

  private mutating func commit() throws {
    try repository.saveSpecs()
    try repository.directory.commit()
    committed = repository.specs
  }

  /// The commit that breaks a spec fails, and the one that repairs it passes.
  private mutating func commitSyntaxErrorAndRepair(of spec: TeamSpec) throws {
    let lastCommit = ["diff", "--rev", "HEAD^...HEAD"]
    try repository.directory.write(spec.path, spec.text + "x-notes: {unclosed\n")
    try repository.directory.commit()
    #expect(try repository.run(lastCommit).status == 2)

    try commit()
    let repair = try repository.run(lastCommit)
    #expect(repair.status == 0 && repair.stdout.contains("not compared"), "\(repair)")
  }

  /// Runs the README's command, or extends an acceptance by hand.
  private func accept(_ old: TeamSpec) throws -> TeamSpec {
    var spec = old
    if spec.nodeCount == 2, !spec.hasShortLease { spec.acceptedUntil = TeamSpec.future }
    if old.acceptedUntil == TeamSpec.past { return spec }

    var expected = try repository.directory.snapshot()
    expected[spec.path] = spec.text
    let reason = "on order until=\(TeamSpec.future)"
    let result = try repository.run([
      "check", "--add-ignore", "--select", "requirement-unmet", "--reason", reason, spec.path,
    ])
    try #require(try repository.directory.snapshot() == expected, "\(result.stderr)")
    #expect(result.status == (spec.failsCheck ? 1 : 0))
    try verifyTable(of: spec)
    return spec
  }

  /// Breaks the lease of a cluster whose accepted risk is a zone, which the startup error then hides.
  func followAdviceWithAcceptedZone() throws {
    let spec = TeamSpec(
      path: "clusters/zoned.yaml", name: "zoned", hasShortLease: true, hasRequirement: true,
      hasTwoZones: true, acceptedUntil: TeamSpec.future)
    try repository.directory.write(spec.path, spec.text)

    _ = try followAdvice(on: spec)
    #expect(try repository.run(["check", spec.path]).status == 0)
  }

  /// Runs the command that `check` prints. It fixes the lease, and keeps the acceptance and the nodes.
  private func followAdvice(on old: TeamSpec) throws -> TeamSpec {
    var spec = old
    spec.hasShortLease = false
    var expected = try repository.directory.snapshot()
    expected[spec.path] = spec.text

    let output = try repository.run(["check", spec.path]).stdout
    let command = try #require(output.firstMatch(of: /run:\n  haplan (.*)/), "\(output)").1
    _ = try repository.run(command.split(separator: " ").map(String.init))
    try #require(try repository.directory.snapshot() == expected, "\(command)")
    return spec
  }

  private func verifyTable(of spec: TeamSpec) throws {
    _ = try repository.run(["table", "--update", TeamRepository.page, spec.path])
    let table = try #require(DesignPage(repository.directory.read(TeamRepository.page))[spec.name])
    let mentions = table.text.ranges(of: "until \(TeamSpec.future): on order").count
    // A cluster that is down misses its requirement for a second reason.
    if !spec.hasShortLease { #expect(mentions == (spec.isAccepted ? 1 : 0), "\(table.text)") }
  }

  func verify(after step: String) throws {
    let check = try repository.run(["check", "-o", "concise", "."])
    #expect(check.status == (repository.specs.contains(where: \.failsCheck) ? 1 : 0), "\(step)")
    for spec in repository.specs {
      let hasError = check.stdout.split(separator: "\n").contains {
        $0.hasPrefix(spec.path) && $0.contains(" error")
      }
      #expect(hasError == spec.failsCheck, "\(step)\n\(check.stdout)")
    }

    let diff = try repository.run(["diff", "--rev", "HEAD"])
    let worse = zip(repository.specs, committed).filter { $0.isWorse(than: $1) }.map(\.0.name)
    let reported = diff.stdout.matches(of: /(\w+) \((?:worse|new finding)\)/).map { String($0.1) }
    try #require(reported == worse, "\(step)\n\(diff.stdout)")
    #expect(diff.status == (worse.isEmpty ? 0 : 1), "\(step)")
  }
}

extension TeamSpec {
  fileprivate static let future = "2999-01-31"
  fileprivate static let past = "2020-01-31"

  fileprivate var isAccepted: Bool { acceptedUntil == Self.future }

  private var hasOpenRisk: Bool { nodeCount == 2 && !isAccepted }

  fileprivate var failsCheck: Bool { hasShortLease || hasOpenRisk || nodeCount == 4 }

  fileprivate func isWorse(than old: TeamSpec) -> Bool {
    let toleratesLess = (nodeCount - 1) / 2 < (old.nodeCount - 1) / 2
    let hasNewFinding =
      (hasShortLease && !old.hasShortLease) || (hasOpenRisk && !old.hasOpenRisk)
      || (nodeCount == 4 && old.nodeCount != 4)
    return hasNewFinding || (toleratesLess && !isAccepted)
  }
}
