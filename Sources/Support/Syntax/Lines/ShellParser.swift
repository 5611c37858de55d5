/// Assembles shell tokens into statements, by the grammar of POSIX sh and the usual extensions of bash.
struct ShellParser {
  /// The text is not a script that `ShellStatement` can represent.
  struct Unsupported: Error {}

  static let maxBytes = 16_384
  /// The limit on the nesting of statements, which bounds the stack of the code that walks them.
  private static let maxDepth = 24
  private static let closingKeywords: Set<String> = [
    "then", "elif", "else", "fi", "do", "done", "esac", "}",
  ]

  private var lexer: ShellLexer
  private var token = ShellLexer.Token.newline
  private var pendingHeredocs: [ShellLexer.PendingHeredoc] = []
  private var depth = 0

  init(_ text: MappedText) { lexer = ShellLexer(text, variables: [:]) }

  mutating func script() throws(Unsupported) -> ShellStatement {
    let statements = try sequence()
    guard case .end = token else { throw Unsupported() }
    return statements
  }

  // MARK: Tokens

  /// The text of the current token, unless it is quoted.
  private var text: String? {
    switch token {
    case .words(let words, _): words.first.flatMap { $0.isQuoted ? nil : $0.text.string }
    case .separator(let mark): mark
    case .newline: "\n"
    case .open: "("
    case .close: ")"
    case .redirection, .end: nil
    }
  }

  private mutating func advance() {
    if case .newline = token {
      for heredoc in pendingHeredocs { _ = lexer.heredocBody(heredoc) }
      pendingHeredocs = []
    }
    token = lexer.next()
  }

  private mutating func take(_ wanted: String) -> Bool {
    guard text == wanted else { return false }
    advance()
    return true
  }

  private mutating func expect(_ wanted: String) throws(Unsupported) {
    guard take(wanted) else { throw Unsupported() }
  }

  private mutating func skip(_ marks: String...) {
    while let text, marks.contains(text) { advance() }
  }

  private mutating func takeWord() -> Word? {
    guard case .words(let words, _) = token else { return nil }
    advance()
    return words.first
  }

  private mutating func word() throws(Unsupported) -> Word {
    guard let word = takeWord() else { throw Unsupported() }
    return word
  }

  private mutating func takeArithmetic() -> String? {
    let start = lexer.offset
    guard case .open = token, lexer.text.has("(", at: start),
      let end = ShellExpansion.closing(lexer.text, start), lexer.text.has(")", at: end)
    else { return nil }

    lexer.offset = end + 1
    advance()
    return lexer.text.string(start + 1..<end - 1)
  }

  // MARK: Lists

  private mutating func sequence() throws(Unsupported) -> ShellStatement {
    var statements: [ShellStatement] = []
    while true {
      skip("\n", ";")
      if case .end = token { break }
      if let text, Self.closingKeywords.contains(text) || text == ")" || text == ";;" { break }
      statements.append(try chain())
    }
    return .sequence(statements)
  }

  private mutating func chain() throws(Unsupported) -> ShellStatement {
    let outerDepth = depth
    defer { depth = outerDepth }

    var statement = try pipeline()
    while let mark = text, mark == "&&" || mark == "||" {
      depth += 1
      advance()
      skip("\n")
      statement = .chain(statement, onSuccess: mark == "&&", try pipeline())
    }
    return statement
  }

  private mutating func pipeline() throws(Unsupported) -> ShellStatement {
    let isNegated = take("!")
    var stages = [try statement()]
    while take("|") || take("|&") {
      skip("\n")
      stages.append(try statement())
    }
    let pipeline = stages.count == 1 ? stages[0] : .pipeline(stages)
    return isNegated ? .negation(pipeline) : pipeline
  }

  // MARK: Statements

  private mutating func statement() throws(Unsupported) -> ShellStatement {
    depth += 1
    defer { depth -= 1 }
    guard depth <= Self.maxDepth else { throw Unsupported() }
    guard let compound = try compoundStatement() else { return try command() }

    while try redirection() != nil {}
    return compound
  }

  private mutating func compoundStatement() throws(Unsupported) -> ShellStatement? {
    if let expression = takeArithmetic() { return .arithmetic(expression) }
    if take("if") { return try conditional() }
    if take("while") { return .loop(while: try sequence(), body: try loopBody()) }
    if take("until") { return .loop(while: .negation(try sequence()), body: try loopBody()) }
    if take("for") { return try iteration() }
    if take("case") { return try selection() }
    if take("function") { return try function(named: word()) }
    if take("{") { return try sequence(endingWith: "}") }
    return take("(") ? .subshell(try sequence(endingWith: ")")) : nil
  }

  private mutating func sequence(endingWith keyword: String) throws(Unsupported) -> ShellStatement {
    let statements = try sequence()
    try expect(keyword)
    return statements
  }

  private mutating func conditional() throws(Unsupported) -> ShellStatement {
    depth += 1
    defer { depth -= 1 }

    let condition = try sequence(endingWith: "then")
    let body = try sequence()
    if take("elif") { return .conditional(condition, then: body, else: try conditional()) }

    _ = take("else")
    return .conditional(condition, then: body, else: try sequence(endingWith: "fi"))
  }

  private mutating func loopBody() throws(Unsupported) -> ShellStatement {
    skip("\n", ";")
    try expect("do")
    return try sequence(endingWith: "done")
  }

  private mutating func iteration() throws(Unsupported) -> ShellStatement {
    if let clauses = takeArithmetic()?.words(separatedBy: ";").map(ShellStatement.arithmetic) {
      guard clauses.count == 3 else { throw Unsupported() }
      return .sequence([
        clauses[0], .loop(while: clauses[1], body: try loopBody(), step: clauses[2]),
      ])
    }

    let name = try word().text.string
    try expect("in")

    var values: [Word] = []
    while let value = takeWord() { values.append(value) }
    return .iteration(name: name, values: values, body: try loopBody())
  }

  private mutating func selection() throws(Unsupported) -> ShellStatement {
    let subject = try word()
    try expect("in")
    skip("\n")

    var branches: [(patterns: [Word], body: ShellStatement)] = []
    while !take("esac") {
      var patterns = [try word()]
      while take("|") { patterns.append(try word()) }
      try expect(")")
      branches.append((patterns, try sequence()))
      skip("\n", ";;")
    }
    return .selection(subject, branches: branches)
  }

  private mutating func function(named name: Word) throws(Unsupported) -> ShellStatement {
    if take("(") { try expect(")") }
    skip("\n")
    return .function(name: name.text.string, body: try statement())
  }

  private mutating func command() throws(Unsupported) -> ShellStatement {
    var command = ShellCommand(span: lexer.text.span)
    while true {
      let isInDoubleBrackets =
        command.words.first?.text.string == "[[" && command.words.last?.text.string != "]]"
      if isInDoubleBrackets, case .separator(let mark) = token {
        command.words.append(Word(MappedText(mark.utf8, from: command.span), span: command.span))
        advance()
      } else if let redirection = try redirection() {
        command.redirections.append(redirection)
      } else if let word = takeWord() {
        if command.words.isEmpty, let assignment = ShellCommand.Assignment(word) {
          command.assignments.append(assignment)
        } else {
          command.words.append(word)
        }
      } else {
        break
      }
    }

    if text == "(", command.words.count == 1 { return try function(named: command.words[0]) }
    if command.words.isEmpty, command.assignments.isEmpty, command.redirections.isEmpty {
      throw Unsupported()
    }
    return .command(command)
  }

  private mutating func redirection() throws(Unsupported) -> ShellCommand.Redirection? {
    guard case .redirection(let operation) = token else { return nil }
    guard operation == "<<" || operation == "<<-" else {
      advance()
      return ShellCommand.Redirection(operation: operation, target: try word())
    }

    let heredoc = lexer.heredocDelimiter(stripsLeadingTabs: operation == "<<-")
    pendingHeredocs.append(heredoc)
    advance()
    let delimiter = MappedText(heredoc.delimiter, from: lexer.text.span)
    return ShellCommand.Redirection(
      operation: operation, target: Word(delimiter, span: delimiter.span))
  }
}
