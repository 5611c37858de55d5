import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Random sequences of edits and writing commands lose nothing, as an independent model confirms.
@Suite struct WorkflowTests {
  @Test(.slow, arguments: (1...4 as ClosedRange<UInt64>).sliced)
  func `a command changes only what it says, and only once`(seed: UInt64) throws {
    var random = SeededRandom(seed)
    var repository = try TeamRepository()

    for number in 1...25 {
      if random.oneIn(2) { try repository.fixSyntaxErrors() }
      try repository.apply(random.pick(TeamRepository.Edit.allCases), using: &random)

      let step = try WritingStep(in: repository, label: "step \(number)", using: &random)
      try step.verify(updating: &repository)
      try step.verifySecondRun(in: repository)
      try repository.assignOwners()
    }
  }
}

/// One run of a writing command, on all clusters or on one.
private struct WritingStep {
  enum Command: String, CaseIterable {
    case update = "table --update design.md"
    case baseline = "check --write-baseline baseline.json"
    case fix = "check --fix --unsafe-fixes"
    case improve = "improve --write --unsafe-fixes"
  }

  let command: Command
  let arguments: [String]
  let inputs: [TeamSpec]
  let hasInputProblem: Bool
  let before: [String: String]
  let result: Haplan.Result
  let after: [String: String]
  let context: Comment

  init(in repository: TeamRepository, label: String, using random: inout SeededRandom) throws {
    command = random.pick(Command.allCases + [.update, .baseline])
    let isPartial = random.oneIn(2)
    inputs = isPartial ? [random.pick(repository.specs)] : repository.specs
    let typos = random.oneIn(8) ? ["clusters/misspelled.yaml"] : []
    let paths = isPartial ? inputs.map(\.path) : [random.pick(["clusters", "."])]
    arguments = command.rawValue.components(separatedBy: " ") + paths + typos
    hasInputProblem = !typos.isEmpty || inputs.contains(where: \.hasSyntaxError)

    before = try repository.directory.snapshot()
    result = try repository.run(arguments)
    after = try repository.directory.snapshot()
    context = "\(label): \(arguments.joined(separator: " "))\n\(result.stderr)"
  }

  private var changedPaths: Set<String> {
    Set(before.keys).union(after.keys).filter { before[$0] != after[$0] }
  }

  private func says(_ text: String) -> Bool { result.stderr.contains(text) }

  func verify(updating repository: inout TeamRepository) throws {
    try #require((result.status == 2) == hasInputProblem, context)
    // `check --fix` still fixes the files that it could read.
    if hasInputProblem, command != .fix { return try #require(changedPaths.isEmpty, context) }

    switch command {
    case .update: try verifyPage()
    case .baseline: try verifyBaseline()
    case .fix, .improve: try verifySpecs(updating: &repository)
    }
  }

  func verifySecondRun(in repository: TeamRepository) throws {
    let second = try repository.run(arguments)
    try #require(try repository.directory.snapshot() == after, context)
    #expect(!second.stderr.contains(/updated the|added a|removed \d|Changed/), context)
  }

  private func verifyPage() throws {
    try #require(changedPaths.isSubset(of: [TeamRepository.page]), context)
    let old = DesignPage(before[TeamRepository.page] ?? "")
    let new = DesignPage(after[TeamRepository.page] ?? "")

    // New tables follow the last one, and every other table stays between the same lines of prose.
    let added = new.tables.map(\.cluster).filter { old[$0] == nil }
    var outline = old.outline
    let lastTable = try #require(outline.lastIndex { $0.hasPrefix("<") })
    outline.insert(contentsOf: added.flatMap { ["", "<\($0)>"] }, at: lastTable + 1)
    try #require(new.outline == outline, context)
    #expect(Set(added) == Set(inputs.map(\.name).filter { old[$0] == nil }), context)

    for table in new.tables {
      let name = table.cluster
      let isUpdated = old[name] != nil && old[name]?.text != table.text
      #expect(says("updated the table of cluster \(name)\n") == isUpdated, context)
      #expect(says("added a table for cluster \(name) ") == added.contains(name), context)

      if let spec = inputs.first(where: { $0.name == name }) {
        #expect(table.text.contains(spec.etcdFact), context)
        #expect(new.overviewRow(of: name)?.contains("| \(spec.nodeCount) |") == true, context)
      } else {
        #expect(!isUpdated && new.overviewRow(of: name) == old.overviewRow(of: name), context)
        #expect(says("delete lines \(table.lines.lowerBound)-\(table.lines.upperBound) "), context)
      }
    }
  }

  private func verifyBaseline() throws {
    try #require(changedPaths.isSubset(of: [TeamRepository.baseline]), context)
    let old = try TeamRepository.entries(inBaseline: before[TeamRepository.baseline] ?? "")
    let new = try TeamRepository.entries(inBaseline: after[TeamRepository.baseline] ?? "")

    let checkedPaths = inputs.map(\.path)
    let kept = old.filter { !checkedPaths.contains($0.path) && after[$0.path] != nil }
    try #require(new.filter { !checkedPaths.contains($0.path) } == kept, context)
    for spec in inputs {
      #expect(new.filter { $0.path == spec.path }.map(\.rule).sorted() == spec.rules, context)
    }

    var removedCount = 0
    for entry in old {
      guard let same = new.first(where: { $0.path == entry.path && $0.rule == entry.rule }) else {
        removedCount += 1
        continue
      }
      #expect(same.owner == entry.owner && same.expires == entry.expires, context)
    }

    #expect(says("wrote \(new.count - kept.count) finding"), context)
    #expect(kept.isEmpty ? !says("kept") : says("kept \(kept.count) "), context)
    #expect(removedCount == 0 ? !says("removed") : says("removed \(removedCount) "), context)
  }

  private func verifySpecs(updating repository: inout TeamRepository) throws {
    var expected = before
    for (index, old) in repository.specs.enumerated() {
      var spec = old
      if inputs.contains(old), !old.hasSyntaxError {
        spec.hasShortLease = false
        if command == .improve, old.nodeCount.isMultiple(of: 2) { spec.nodeCount = 3 }
      }

      #expect(says("Changed \(spec.path):") == (spec != old), context)
      if spec.hasShortLease != old.hasShortLease { #expect(says("lease-duration to 15s"), context) }
      if spec.nodeCount != old.nodeCount { #expect(says("control-plane node"), context) }
      expected[spec.path] = spec.text
      repository.specs[index] = spec
    }
    try #require(after == expected, context)
  }
}
