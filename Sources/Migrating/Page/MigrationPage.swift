extension MigrationReport {
  /// A part of the page; how each looks is the format's own.
  enum Block {
    case title(String)
    /// Whole sentences; what stands between `**` is loud in the verdict, all of a warning.
    case verdict(String), text(String), warning(String)
    /// What is said before commands.
    case intro(String)
    /// The step to go on with, and why.
    case resume(Int, String)
    case section(String)
    /// What a step does, by number, and what happens meanwhile.
    case step(Int, String, note: String)
    /// Of a step: without a capital and a full stop.
    case note(String), alarm(String), label(String)
    case checks([Check])
    /// `isOpen`: to be ticked off.
    case items([String], isOpen: Bool)
    case table
    /// Lines for a shell.
    case code([String])
  }

  /// The page in the order of reading.
  var blocks: [Block] {
    var blocks: [Block] = [.title("\(name): from \(from) to \(to)"), .verdict(verdict)]
    if let leastChange { blocks.append(.text("To proceed: \(leastChange).")) }
    if !steps.isEmpty { blocks += page }
    for (title, notes) in [("Notes", remarks), ("Unknown", unknowns)]
    where !notes.isEmpty {
      blocks += [.section(title), .items(notes, isOpen: false)]
    }
    return blocks
  }

  private var page: [Block] {
    var blocks: [Block] = [.text(runner)]
    if let proof { blocks.append(.text(proof)) }
    if let weakest { blocks.append(.warning(weakest)) }
    if let resumeAt { blocks.append(.resume(resumeAt, liveRemark ?? "")) }
    if !changes.isEmpty { blocks += [.section("Changes"), .items(changes, isOpen: false)] }
    blocks += [
      .section("Go or no-go: start only if every check passes"), .checks(goNoGo),
      .section("Freeze: disable these until the migration is done"), .items(freeze, isOpen: true),
      .section("Stop rule"), .text(stopRule), .section("Steps"), .table,
      .section("Commands"), .intro("Run this once, in the shell that you will use for every step:"),
      .code(environment),
    ]
    for (index, step) in steps.enumerated() where !isDone(index) {
      blocks += Self.detail(step, index + 1)
    }
    return blocks + [.section("Follow-up"), .items(afterwards, isOpen: true)]
  }

  private static func detail(_ step: Step, _ number: Int) -> [Block] {
    let typically = step.typically.isEmpty ? "" : "; typically \(step.typically)"
    var blocks: [Block] = [.step(number, step.headline, note: step.duringNote)]
    if let course = step.course { blocks.append(.note(course)) }
    if !step.precheck.isEmpty { blocks += [.label("check first"), .checks(step.precheck)] }
    if !step.run.isEmpty { blocks += [.label("run"), .code(step.run)] }
    blocks.append(.note("wait until \(step.waitUntil) (timeout \(step.timeout)\(typically))"))
    if !step.verify.isEmpty { blocks += [.label("verify"), .checks(step.verify)] }
    blocks.append(.note("if it fails: \(step.ifItFails)"))
    if !step.undo.isEmpty { blocks += [.label("undo"), .code(step.undo)] }
    if step.isPointOfNoReturn { blocks.append(.alarm("this step cannot be undone")) }
    return blocks
  }
}
