internal import ClusterModel
internal import Syntax

/// Runs simple commands: the shell's own, other scripts, and text filters.
extension CheckRun {
  /// The programs that always succeed, and do not look at the service.
  private static let harmlessPrograms: Set<String> = [
    "cd", "date", "hostname", "logger", "mail", "mkdir", "rm", "sendmail", "systemd-cat", "touch",
    "umask", "wall",
  ]
  /// The programs that test something other than the service.
  private static let unrelatedPrograms: Set<String> = [
    "arping", "chronyc", "df", "free", "id", "ip", "ls", "mountpoint", "ping", "uptime", "which",
  ]
  /// The filters that print nothing if they read nothing.
  private static let lineFilters: Set<String> = [
    "awk", "cut", "head", "jq", "sed", "sort", "tail", "tr", "uniq",
  ]
  private static let shells: Set<String> = ["sh", "bash", "dash", "ash"]

  mutating func run(_ command: ShellCommand) throws(Interruption) {
    for assignment in command.assignments {
      // The status of an assignment is that of its command substitution.
      let hasSubstitution = assignment.value.unknowns.contains { $0.kind == .commandOutput }
      shell.variables[assignment.name] = try expand(assignment.value)
      if !hasSubstitution { status = 0 }
    }
    let outerInput = input
    defer { input = outerInput }
    for redirection in command.redirections {
      let target = try expand(redirection.target)
      let path = target.text.words(separatedBy: "/")
      if path.count == 4, path[1] == "tcp" { return connect(to: path[2], port: Int(path[3])) }
      if redirection.operation == "<<<", target.isKnown { input = .text(target.text) }
    }

    let words = command.effectiveWords
    switch command.program {
    case "": if command.assignments.isEmpty { status = 0 }
    case "export", "local", "declare", "readonly":
      for assignment in words.compactMap(ShellCommand.Assignment.init) {
        shell.variables[assignment.name] = try expand(assignment.value)
      }
      status = 0
    case "[[":
      var arguments: [Argument] = []
      for word in words.dropFirst().dropLast() { arguments.append(try expand(word)) }
      status = test(arguments) ? 0 : 1
    default:
      let isRoot = scenario.isRoot || command.words.first?.program == "sudo"
      try run(fields(of: words), isRoot: isRoot)
    }
    if command.words.first?.program == "exec", !words.isEmpty { throw .exit(status) }
  }

  private mutating func run(_ words: [Argument], isRoot: Bool) throws(Interruption) {
    guard let path = words.first else { return finish(0) }
    let (program, arguments) = (PathName.base(path.text), Array(words.dropFirst()))

    if let function = shell.functions[path.text] { return try call(function, arguments) }
    if program == "timeout" {
      return try run(
        Array(arguments.drop { $0.isOption || $0.text.first?.isNumber == true }), isRoot: isRoot)
    }
    if Self.shells.contains(program) { return try runShell(program, arguments) }
    if try runBuiltin(program, arguments) || runFilter(program, arguments) { return }
    if try runProbe(path, arguments, isRoot: isRoot) { return }

    if Self.harmlessPrograms.contains(program) { return finish(0, .unknown) }
    if Self.unrelatedPrograms.contains(program) { return finishUnrelated() }
    try runScript(at: path.text, arguments, by: nil)
  }

  /// Ends a command whose result does not depend on the service.
  mutating func finishUnrelated() { finish(choose() ? 0 : 1, .unknown) }

  /// Ends a command that may do anything.
  mutating func finishUnknown() {
    ranUnknownProgram = true
    finishUnrelated()
  }

  /// Returns `false` if the program is not a builtin, or one of the programs that stand in for them.
  private mutating func runBuiltin(_ program: String, _ arguments: [Argument]) throws(Interruption)
    -> Bool
  {
    switch program {
    case "exit", "return":
      guard let code = arguments.isEmpty ? status : arguments[0].number else { throw .undecidable }
      throw program == "exit" ? .exit(code) : .functionReturn(code)
    case "break": throw .loopBreak
    case "continue": throw .loopContinue
    case "true", ":": finish(0)
    case "false": finish(1)
    case "set":
      shell.apply(arguments.map(\.text))
      finish(0)
    case "test": finish(test(arguments) ? 0 : 1)
    case "[": finish(test(arguments.dropLast()) ? 0 : 1)
    case "echo", "printf":
      let isKnown = program == "echo" && arguments.allSatisfy { $0.isKnown && !$0.isOption }
      finish(0, isKnown ? .text(arguments.map(\.text).joined(separator: " ") + "\n") : .unknown)
    case "sleep":
      secondsSlept += arguments.first.flatMap { Double($0.text.prefix { $0 != "s" }) } ?? 0
      if secondsSlept >= scenario.timeout ?? .infinity { throw .ended(.fails) }
      finish(0)
    case "seq":
      let ends = arguments.compactMap(\.number)
      guard (1...2).contains(ends.count), ends.count == arguments.count else { throw .undecidable }
      let numbers = Self.numbers(from: ends.count == 2 ? ends[0] : 1, through: ends[ends.count - 1])
      finish(0, .text(numbers.joined(separator: "\n")))
    case "expr":
      guard let value = evaluate(arguments.map(\.text).joined()) else { return false }
      finish(0, .text(String(value)))
    case "let": try runArithmetic(arguments.map(\.text).joined())
    default: return false
    }
    return true
  }

  // MARK: Other scripts

  private mutating func runShell(_ program: String, _ arguments: [Argument]) throws(Interruption) {
    let options = arguments.prefix(while: \.isOption).map(\.text)
    guard let operand = arguments.dropFirst(options.count).first else { return finishUnknown() }
    guard options.last?.hasSuffix("c") == true else {
      return try runScript(
        at: operand.text, Array(arguments.dropFirst(options.count + 1)), by: program)
    }

    let text = MappedText(operand.text.utf8, from: Span(FileID(0), 0, 0))
    guard let script = ShellStatement.parse(text) else { throw .undecidable }

    var inner = Shell()
    inner.apply(options)
    try runInSubshell(script, as: inner)
  }

  /// Runs a script from the input. `interpreter` is the shell that the command names, if any.
  private mutating func runScript(at path: String, _ arguments: [Argument], by interpreter: String?)
    throws(Interruption)
  {
    let name = PathName.base(path)
    guard let file = scenario.script(name) else {
      // keepalived's own command is assumed to fail with the service, unless it runs a script from the input.
      let isOwnCommand = process == nil
      let runsKnownScript = arguments.contains { scenario.script(PathName.base($0.text)) != nil }
      return isOwnCommand && !runsKnownScript ? finishProbe(of: .proxy) : finishUnknown()
    }

    let firstLine = file.lines.first { _ in true }.map { file.text($0) } ?? ""
    let shebang = firstLine.hasPrefix("#!") ? firstLine.words(separatedBy: "#! \t\r") : ["sh"]
    guard let shellName = shebang.map(PathName.base).first(where: Self.shells.contains) else {
      return finishUnknown()
    }
    guard let script = ShellStatement.parse(MappedText(file)) else { throw .undecidable }

    // The kernel names a process after the file that it executes, up to 15 characters.
    let isExecutedItself = interpreter == nil && shebang.first.map(PathName.base) != "env"
    let outer = process
    process = (isExecutedItself ? String(name.prefix(15)) : shellName, "\(shellName) \(path)")
    defer { process = outer }

    var inner = Shell()
    inner.apply(interpreter == nil ? shebang : [])
    inner.setPositional(arguments)
    try runInSubshell(script, as: inner)
  }

  // MARK: Filters

  /// Returns `false` if the program is not a filter.
  private mutating func runFilter(_ program: String, _ arguments: [Argument]) -> Bool {
    let operands = arguments.filter { !$0.isOption }
    switch (program, input) {
    case ("grep", _), ("egrep", _): grep(arguments, operands: operands)
    case ("tee", _): finish(0, input)
    case ("cat", _): finish(0, operands.isEmpty ? input : .unknown)
    case ("wc", .text(let text)) where text.isEmpty || arguments.map(\.text) == ["-l"]:
      finish(0, .text(String(text.words(separatedBy: "\n").count)))
    case (_, .text("")) where Self.lineFilters.contains(program):
      let printsSummary = arguments.contains { $0.text.hasSubstring("END") }
      if printsSummary || program == "jq" { finishUnknown() } else { finish(0) }
    case (_, .listing) where Self.lineFilters.contains(program) || program == "wc": finishUnknown()
    case _ where Self.lineFilters.contains(program) || program == "wc": finish(0, .unknown)
    default: return false
    }
    return true
  }

  private mutating func grep(_ arguments: [Argument], operands: [Argument]) {
    guard let pattern = operands.first, operands.count == 1 else { return finishUnknown() }

    let letters = arguments.filter { $0.isOption && !$0.text.hasPrefix("--") }.map(\.text).joined()
    let literal = pattern.text.filter { !"[]^$\\".contains($0) }
    func selected(_ lines: [String]) -> [String] {
      lines.filter { line in
        let isWholeWord = line.words(separatedBy: " /:").contains(literal)
        let needsWholeWord =
          letters.contains("w") || letters.contains("x") || pattern.text.hasPrefix("^")
        return (needsWholeWord ? isWholeWord : line.hasSubstring(literal)) != letters.contains("v")
      }
    }

    let lines: [String]
    switch input {
    case .unknown: return finishUnrelated()
    case .text(let text):
      let isLiteral = pattern.isKnown && !pattern.text.contains(where: "|*+?(".contains)
      guard isLiteral || text.isEmpty else { return finishUnknown() }
      lines = selected(text.words(separatedBy: "\n"))
    case .listing(let known):
      if letters.contains("v") || literal.inLowercase == "listen" {
        return finish(0, .listing(selected(known)))
      }
      guard let subject = listedSubject(pattern) else { return finishUnknown() }
      subjects.insert(subject)
      lines = selected(known)
    }
    let printed = letters.contains("c") ? String(lines.count) : lines.joined(separator: "\n")
    finish(lines.isEmpty ? 1 : 0, .text(printed))
  }

  /// Returns the subject that a pattern looks for in a list of processes or sockets.
  private func listedSubject(_ pattern: Argument) -> CheckScenario.Subject? {
    if let subject = CheckScenario.Subject(mentionedIn: pattern.text) { return subject }

    let port = pattern.text.split { !$0.isNumber }.last.flatMap { Int($0) }
    return !pattern.isKnown || port.map(Self.mayBeServicePort) == true ? .port : nil
  }
}
