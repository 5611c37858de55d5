internal import Syntax

extension MigrationReport {
  /// An element of the runbook, which each output format renders in its own style.
  enum Block {
    case title(String)
    /// Complete sentences. A verdict emphasizes the text between `**`, and a warning all of it.
    case verdict(String), text(String), warning(String)
    /// A paragraph of its own that the user must read before the steps.
    case caution(String)
    /// The introduction to a block of commands.
    case intro(String)
    /// The number of the step to resume at, and the reason.
    case resume(Int, String)
    case section(String)
    /// A step's number and title, and its effect while it runs.
    case step(Int, String, note: String)
    /// Phrases within a step, without an initial capital or final period.
    case note(String), alarm(String), label(String)
    case checks([Check])
    /// A list, which is a checklist if the Boolean is true.
    case items([String], isChecklist: Bool)
    case table
    /// Shell commands.
    case code([String])
  }

  /// The runbook's blocks in reading order.
  var blocks: [Block] {
    var blocks: [Block] = [.title(title), .verdict(verdict)]
    if let smallestChange { blocks.append(.text("To proceed: \(smallestChange).")) }
    if isFeasible { blocks += warnings.map(Block.caution) }
    if let script {
      blocks +=
        (script.owner == nil ? [.caution(toolNotice)] : []) + [.caution(script.provenance)]
        + script.blocks
    }
    blocks += steps.isEmpty ? remainingBlocks : runbookBlocks
    // The unknowns qualify the commands.
    for (title, notes) in [
      ("Notes", notices), ("Unknown", steps.isEmpty && reason == nil ? [] : unknowns),
    ]
    where !notes.isEmpty {
      blocks += [.section(title), .items(notes, isChecklist: false)]
    }
    return blocks
  }

  private var remainingBlocks: [Block] {
    remainingWork.isEmpty || !isFeasible
      ? []
      : [
        .section("Left to you: no step covers these differences"),
        .items(remainingWork, isChecklist: true),
      ]
  }

  private var runbookBlocks: [Block] {
    var blocks: [Block] = [warnings.isEmpty ? .text(toolNotice) : .caution(toolNotice)]
    if let endpointWarning { blocks.append(.warning(endpointWarning)) }
    if let proof { blocks.append(.text(proof)) }
    if let highestRiskWarning { blocks.append(.warning(highestRiskWarning)) }
    if let resumeAt { blocks.append(.resume(resumeAt, liveSummary ?? "")) }
    blocks += [.section("Steps"), .table] + remainingBlocks
    if !changes.isEmpty { blocks += [.section("Changes"), .items(changes, isChecklist: false)] }
    if hasPlaceholderNames {
      blocks.append(.text("The names of new machines and failure domains are placeholders."))
    }
    blocks += [
      .section("Shell setup"),
      .intro(
        "Run this once, in the shell that you will use for every check and step. A failed command "
          + "stops its step, and no other step runs until that one is finished."),
      .code(environment),
      .section("Go or no-go: start only if every check passes"), .checks(goNoGo),
      .section("Freeze: disable these until the migration is done"),
      .items(freeze, isChecklist: true),
      .section("Stop rule"), .text(abortConditions),
      .section("Commands"),
    ]
    for (index, step) in steps.enumerated() where !isDone(index) {
      blocks += Self.detail(step, index + 1)
    }
    return blocks + [.section("Follow-up"), .items(afterwards, isChecklist: true)]
  }

  private static func detail(_ step: Step, _ number: Int) -> [Block] {
    let typicalDuration = step.typicalDuration.isEmpty ? "" : "; typically \(step.typicalDuration)"
    var blocks: [Block] = [.step(number, step.headline, note: step.duringNote)]
    if let stateSummary = step.stateSummary { blocks.append(.note(stateSummary)) }
    if !step.precheck.isEmpty { blocks += [.label("check first"), .checks(step.precheck)] }
    if !step.run.isEmpty { blocks += [.label("run"), .code(step.script(number: number))] }
    blocks.append(.note("wait until \(step.waitUntil) (timeout \(step.timeout)\(typicalDuration))"))
    if !step.verify.isEmpty { blocks += [.label("verify"), .checks(step.verify)] }
    blocks.append(.note("if it fails: \(step.ifItFails)"))
    if !step.undo.isEmpty { blocks += [.label("undo"), .code(step.undo)] }
    if step.isPointOfNoReturn { blocks.append(.alarm("this step cannot be undone")) }
    return blocks
  }
}

extension RepairScript {
  /// The steps as blocks.
  var blocks: [MigrationReport.Block] {
    steps.enumerated().flatMap { index, step -> [MigrationReport.Block] in
      let place = step.machines.isEmpty ? "" : " (on \(Words.listed(step.machines)))"
      var blocks: [MigrationReport.Block] = [.step(index + 1, step.title + place, note: step.note)]
      if step.isIrreversible { blocks.append(.alarm("this step cannot be undone")) }
      return blocks + (step.commands.isEmpty ? [] : [.code(step.commands)])
    }
  }
}
