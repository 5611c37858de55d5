internal import Syntax

/// One path through a check script. Nothing is executed: the programs that checks use are modeled, and
/// `choices` decide each result that the scenario leaves open.
struct CheckRun {
  enum Ending { case passes, fails, stopsKeepalived }

  /// The ways in which a statement can end early.
  enum Interruption: Error {
    case exit(Int)
    case functionReturn(Int)
    case loopBreak, loopContinue
    case ended(Ending)
    /// The script does something that cannot be followed.
    case undecidable
  }

  /// The standard output of a command.
  enum Output {
    case text(String)
    /// A list of processes or sockets that lacks the service. It has these lines, and unknown others.
    case listing([String])
    case unknown
  }

  /// The state that a subshell does not pass back.
  struct Shell {
    var variables: [String: Argument] = [:]
    var functions: [String: ShellStatement] = [:]
    var exitsOnError = false
    var hasPipefail = false
    /// Whether a condition encloses the statement, which suspends `set -e`.
    var isInCondition = false
  }

  let scenario: CheckScenario
  private(set) var choices: [Bool]
  private var choiceCount = 0
  var subjects: Set<CheckScenario.Subject> = []
  var ranUnknownProgram = false

  var shell = Shell()
  var status = 0
  var input = Output.unknown
  var output = Output.text("")
  var secondsSlept = 0.0
  /// The name and the command line of the script's own process; `nil` while no script file runs.
  var process: (name: String, commandLine: String)?
  /// The command lines of the current pipeline, which `ps` lists too.
  var pipelineCommands: [String] = []

  private var stepCount = 0
  private var depth = 0
  private static let maxSteps = 1000
  private static let maxDepth = 40

  init(_ scenario: CheckScenario, choices: [Bool]) {
    self.scenario = scenario
    self.choices = choices
  }

  /// Returns how a whole script ends, or `nil` if it cannot be followed.
  mutating func ending(of script: ShellStatement) -> Ending? {
    do {
      try runInSubshell(script)
      return status == 0 ? .passes : .fails
    } catch {
      guard case .ended(let ending) = error else { return nil }
      return ending
    }
  }

  /// Decides something that can go either way. Another run takes the other way.
  mutating func choose() -> Bool {
    if choiceCount == choices.count { choices.append(true) }
    choiceCount += 1
    return choices[choiceCount - 1]
  }

  /// Ends a command with a status and its output.
  mutating func finish(_ status: Int, _ printed: Output = .text("")) {
    self.status = status
    switch (output, printed) {
    case (.text(""), _): output = printed
    case (_, .text("")): break
    case (.text(let earlier), .text(let later)): output = .text(earlier + later)
    default: output = .unknown
    }
  }

  // MARK: Control flow

  mutating func run(_ statement: ShellStatement) throws(Interruption) {
    stepCount += 1
    depth += 1
    defer { depth -= 1 }
    guard stepCount <= Self.maxSteps, depth <= Self.maxDepth else { throw .undecidable }

    switch statement {
    case .command(let command): try run(command)
    case .pipeline(let stages): try runPipeline(stages)
    case .subshell(let body): try runInSubshell(body)
    case .arithmetic(let expression): try runArithmetic(expression)
    default: return try runCompound(statement)
    }
    if status != 0, shell.exitsOnError, !shell.isInCondition { throw .exit(status) }
  }

  private mutating func runCompound(_ statement: ShellStatement) throws(Interruption) {
    switch statement {
    case .sequence(let statements):
      if statements.isEmpty { status = 0 }
      for statement in statements { try run(statement) }
    case .negation(let inner): status = try succeeds(inner) ? 1 : 0
    case .chain(let first, let onSuccess, let second):
      if try succeeds(first) == onSuccess { try run(second) }
    case .conditional(let condition, let body, let alternative):
      try run(succeeds(condition) ? body : alternative)
    case .loop(let condition, let body, let step):
      while try succeeds(condition) {
        guard try runLoopBody(body) else { return }
        if let step { _ = try succeeds(step) }
      }
      status = 0
    case .iteration(let name, let words, let body):
      for value in try loopValues(of: words) {
        shell.variables[name] = value
        guard try runLoopBody(body) else { return }
      }
    case .selection(let word, let branches):
      let subject = try expand(word)
      for branch in branches {
        for pattern in branch.patterns where matches(subject, try expand(pattern)) ?? choose() {
          return try run(branch.body)
        }
      }
      status = 0
    case .function(let name, let body):
      shell.functions[name] = body
      status = 0
    case .command, .pipeline, .subshell, .arithmetic: break
    }
  }

  private mutating func succeeds(_ condition: ShellStatement) throws(Interruption) -> Bool {
    let wasInCondition = shell.isInCondition
    shell.isInCondition = true
    defer { shell.isInCondition = wasInCondition }

    try run(condition)
    return status == 0
  }

  /// Returns whether the loop goes on.
  private mutating func runLoopBody(_ body: ShellStatement) throws(Interruption) -> Bool {
    do {
      try run(body)
      return true
    } catch {
      status = 0
      if case .loopBreak = error { return false }
      guard case .loopContinue = error else { throw error }
      return true
    }
  }

  private mutating func runPipeline(_ stages: [ShellStatement]) throws(Interruption) {
    let outer = (input: input, commands: pipelineCommands)
    defer { (input, pipelineCommands) = outer }
    pipelineCommands = stages.compactMap { stage in
      guard case .command(let command) = stage else { return nil }
      return command.words.map(\.text.string).joined(separator: " ")
    }

    var lastFailure = 0
    for stage in stages {
      input = try capture(stage)
      if status != 0 { lastFailure = status }
    }
    finish(shell.hasPipefail ? lastFailure : status, input)
  }

  /// Runs a statement in a subshell, and returns its output.
  mutating func capture(_ statement: ShellStatement) throws(Interruption) -> Output {
    let outer = output
    output = .text("")
    defer { output = outer }

    try runInSubshell(statement)
    return output
  }

  mutating func runInSubshell(_ statement: ShellStatement, as inner: Shell? = nil)
    throws(Interruption)
  {
    let outer = shell
    shell = inner ?? outer
    defer { shell = outer }

    do {
      try run(statement)
    } catch {
      guard case .exit(let code) = error else { throw error }
      status = code
    }
  }

  mutating func call(_ function: ShellStatement, _ arguments: [Argument]) throws(Interruption) {
    let outer = shell.variables.filter { Int($0.key) != nil }
    shell.setPositional(arguments)
    defer { shell.variables = shell.variables.filter { Int($0.key) == nil }.merging(outer) { $1 } }

    do {
      try run(function)
    } catch {
      guard case .functionReturn(let code) = error else { throw error }
      status = code
    }
  }
}

extension CheckRun.Shell {
  /// Sets `$1`, `$2` and so on.
  mutating func setPositional(_ arguments: [CheckRun.Argument]) {
    for number in 1...9 {
      variables[String(number)] = arguments.dropFirst(number - 1).first ?? CheckRun.Argument("")
    }
  }

  /// Applies the options of `set` or of a shell's command line.
  mutating func apply(_ options: [String]) {
    for option in options {
      if option == "pipefail" { hasPipefail = true }
      if option == "errexit" { exitsOnError = true }
      if let sign = option.first, "-+".contains(sign), option.contains("e"), !option.hasPrefix("--")
      {
        exitsOnError = sign == "-"
      }
    }
  }
}
