/// Assembles shell tokens into simple commands.
struct ShellReader {
  private(set) var script = ShellScript()
  private var lexer: ShellLexer
  private var current: ShellCommand
  private var isEmpty = true
  private var pendingHeredocs: [ShellLexer.PendingHeredoc] = []
  /// The number of enclosing `if`, `case` and loop statements.
  private var depth = 0
  private var parenthesisDepth = 0
  /// For each open brace, whether it starts a function body.
  private var openBraces: [Bool] = []
  private var isFunctionNext = false
  /// Whether the command follows `&&` or `||`.
  private var isConditional = false
  /// Whether a line break, rather than an operator, ended the last command.
  private var isAfterLineBreak = false
  /// The enclosing loops, with `nil` for a loop whose values are unknown.
  private var loops: [Loop?] = []
  /// The variables whose values are only partly known.
  private var partlyKnownVariables: [String: Word] = [:]
  /// The number of times that loop bodies have been reread.
  private var loopRepeatCount = 0

  /// A `for NAME in A B` loop, whose body is read once per value.
  private struct Loop {
    let name: String
    var values: ArraySlice<MappedText>
    var isRepeating = false
    /// The offset of the body. The properties below record the reader's state at that point.
    let start: Int
    let commands: Int
    let heredocs: Int
    let variables: [String: MappedText]
  }

  /// The limits on rereading loop bodies and on the values of one loop.
  private static let maxRepeats = 64
  private static let maxValues = 16
  /// Reading this many bytes of a loop body again counts as another repeat.
  private static let bytesPerRepeat = 8192
  /// Bounds the memory for a command inside another format. Script files have a lower, reported limit.
  private static let maxWords = 1_000_000

  init(_ lexer: ShellLexer) {
    self.lexer = lexer
    current = ShellCommand(span: lexer.text.span(of: 0..<0))
  }

  mutating func read() {
    var count = 0
    while true {
      switch count > Self.maxWords ? .end : lexer.next() {
      case .words(let words, let span):
        count += words.count
        take(words, span)
      case .newline:
        let endsCommand = !isEmpty
        finish()
        if endsCommand { isAfterLineBreak = true }
        isConditional = false
        readHeredocs()
      case .separator(let mark):
        finish(isPiped: mark == "|" || mark == "|&")
        isAfterLineBreak = false
        isConditional = mark == "&&" || mark == "||"
      case .redirection(let operation):
        count += 1
        redirect(operation)
      case .open: openParenthesis()
      case .close: closeParenthesis()
      case .end:
        finish()
        readHeredocs()
        script.variables = lexer.variables
        script.expansionBudget = lexer.expansionBudget
        return
      }
    }
  }

  // MARK: Words

  private mutating func take(_ words: [Word], _ span: Span) {
    extend(to: span)
    let words = partlyKnownVariables.isEmpty ? words : words.flatMap { splitPartlyKnown($0) }
    guard current.words.isEmpty else {
      current.words += words
      return
    }
    for word in words {
      if current.words.isEmpty, current.assignments.isEmpty, !word.isQuoted, isKeyword(word) {
        continue
      }
      if current.words.isEmpty, let assignment = ShellCommand.Assignment(word) {
        current.assignments.append(assignment)
      } else {
        current.words.append(word)
      }
    }
  }

  /// Splits an unquoted variable into words even though part of its value is unknown, as in
  /// `start="kubeadm init --apiserver-advertise-address $(hostname -i)"`.
  private mutating func splitPartlyKnown(_ word: Word) -> [Word] {
    guard !word.isQuoted, let unknown = word.unknowns.first, unknown.range == 0..<word.text.count,
      case .variable(let name) = unknown.kind, let value = partlyKnownVariables[name],
      value.text.count <= lexer.expansionBudget
    else { return [word] }
    lexer.expansionBudget -= value.text.count
    let pieces = value.text.bytes.indices.split { place in
      value.text.bytes[place].isWhitespace && !value.unknowns.contains { $0.range.contains(place) }
    }
    guard pieces.count > 1 else { return [word] }
    return pieces.map { piece in
      var part = value.slice(piece.startIndex..<piece.endIndex)
      part.span = word.span
      part.isQuoted = false
      return part
    }
  }

  private mutating func extend(to span: Span) {
    current.span = isEmpty || current.span.file != span.file ? span : current.span.union(span)
    isEmpty = false
  }

  private mutating func isKeyword(_ word: Word) -> Bool {
    switch word.text.string {
    case "if", "while", "until":
      depth += 1
      if word.text.string != "if" { loops.append(nil) }
      return true
    case "done" where repeatBody(): return true
    case "fi", "done", "esac":
      depth = max(0, depth - 1)
      return true
    case "{":
      openBraces.append(isFunctionNext)
      isFunctionNext = false
      return true
    case "}":
      _ = openBraces.popLast()
      return true
    case "then", "elif", "else", "do", "!": return true
    default: return false
    }
  }

  // MARK: Commands

  private mutating func finish(isPiped: Bool = false) {
    defer {
      current = ShellCommand(span: lexer.text.span(of: lexer.offset..<lexer.offset))
      isEmpty = true
    }
    guard !isEmpty else { return }
    current.isPiped = isPiped
    current.followsLineBreak = isAfterLineBreak && parenthesisDepth == 0
    current.isInBranch = depth > 0 || openBraces.contains(true)
    recordAssignments(current)
    let first = current.words.first?.text.string
    if first == "for" || first == "case" || first == "select" {
      if first != "case" { loops.append(loop) }
      return depth += 1
    }
    if current.words.isEmpty, current.assignments.isEmpty, current.redirections.isEmpty { return }
    script.commands.append(current)
  }

  /// The loop described by the `for NAME in …` that was just read, if its values are known.
  private var loop: Loop? {
    let words = current.words
    guard words.count > 3, words.count <= Self.maxValues + 3, words[2].text.string == "in",
      words.allSatisfy(\.isKnown)
    else { return nil }
    return Loop(
      name: words[1].text.string, values: words.dropFirst(3).flatMap(Self.expandingBraceRange)[...],
      start: lexer.offset, commands: script.commands.count, heredocs: script.heredocs.count,
      variables: lexer.variables)
  }

  /// Expands a brace range such as `{1..3}`.
  private static func expandingBraceRange(_ word: Word) -> [MappedText] {
    let text = word.text.string
    guard !word.isQuoted, text.hasPrefix("{"), text.hasSuffix("}"), text.utf8.count < 12 else {
      return [word.text]
    }
    let ends = text.dropFirst().dropLast().split(separator: ".").compactMap { Int($0) }
    guard ends.count == 2, (0..<maxValues).contains(ends[1] - ends[0]) else { return [word.text] }
    return (ends[0]...ends[1]).map { MappedText("\($0)".utf8, from: word.span) }
  }

  /// Rewinds to the start of the loop body for the next value, and returns whether it did. The
  /// first pass, in which the variable was unknown, is discarded. A body with a heredoc is read
  /// only once, since the heredoc applies to every value.
  private mutating func repeatBody() -> Bool {
    guard var loop = loops.popLast() ?? nil, let value = loop.values.popFirst(),
      script.heredocs.count == loop.heredocs, pendingHeredocs.isEmpty,
      script.commands.count > loop.commands, loopRepeatCount < Self.maxRepeats
    else { return false }
    let cost = (lexer.offset - loop.start) / Self.bytesPerRepeat
    guard loop.isRepeating || loopRepeatCount + cost * (loop.values.count + 1) < Self.maxRepeats
    else {
      return false
    }
    if !loop.isRepeating { script.commands.removeSubrange(loop.commands...) }
    loop.isRepeating = true
    loopRepeatCount += 1 + cost
    loops.append(loop)
    lexer.variables = loop.variables
    lexer.variables[loop.name] = value
    lexer.offset = loop.start
    discardCommand()
    return true
  }

  /// Records the variables that the command sets.
  private mutating func recordAssignments(_ command: ShellCommand) {
    guard let first = command.words.first?.text.string else {
      for assignment in command.assignments { set(assignment.name, assignment.value) }
      return
    }
    switch first {
    case "export", "declare", "local", "readonly", "typeset":
      for word in command.words.dropFirst() {
        if let assignment = ShellCommand.Assignment(word) { set(assignment.name, assignment.value) }
      }
    case "for", "select", "read", "unset", "mapfile", "readarray", "getopts":
      for word in command.words.dropFirst() { markUnknown(word.text.string) }
    default:
      // `NAME+=x` is not evaluated, so the variable becomes unknown.
      let name = command.words[0].text.bytes.prefix(while: \.isNamePart)
      if command.words[0].text.has("+=", at: name.count) {
        markUnknown(String(decoding: name, as: UTF8.self))
      }
    }
  }

  private mutating func markUnknown(_ name: String) {
    lexer.variables[name] = nil
    partlyKnownVariables[name] = nil
  }

  /// Sets a variable. A conditional assignment that changes its value makes it unknown.
  private mutating func set(_ name: String, _ value: Word) {
    let isCertain = depth == 0 && !isConditional
    let old = lexer.variables[name]
    partlyKnownVariables[name] = value.isKnown || !isCertain ? nil : value
    if !value.isKnown || (!isCertain && old != nil && old?.bytes != value.text.bytes) {
      lexer.variables[name] = nil
    } else {
      lexer.variables[name] = value.text
    }
  }

  private mutating func openParenthesis() {
    // `name ()` begins a function.
    if current.words.count == 1, current.assignments.isEmpty {
      discardCommand()
      isFunctionNext = true
    }
    finish()
    parenthesisDepth += 1
  }

  private mutating func closeParenthesis() {
    if parenthesisDepth == 0 {
      // An unmatched `)` ends a `case` pattern.
      return discardCommand()
    }
    parenthesisDepth -= 1
    finish()
  }

  private mutating func discardCommand() {
    if current.words.first?.text.string == "case" { depth += 1 }
    current = ShellCommand(span: lexer.text.span(of: lexer.offset..<lexer.offset))
    isEmpty = true
  }

  // MARK: Redirections

  private mutating func redirect(_ operation: String) {
    if operation == "<<" || operation == "<<-" {
      let start = lexer.offset - operation.utf8.count
      let heredoc = lexer.heredocDelimiter(stripsLeadingTabs: operation == "<<-")
      guard !heredoc.delimiter.isEmpty || heredoc.isQuoted else { return }
      current.heredocs.append(script.heredocs.count + pendingHeredocs.count)
      pendingHeredocs.append(heredoc)
      extend(to: lexer.text.span(of: start..<lexer.offset))
      return
    }
    let place = lexer.offset
    guard case .words(let words, let span) = lexer.next(), let target = words.first else {
      lexer.offset = place
      return
    }
    extend(to: span)
    current.redirections.append(
      ShellCommand.Redirection(operation: operation, target: target))
  }

  private mutating func readHeredocs() {
    for heredoc in pendingHeredocs { script.heredocs.append(lexer.heredocBody(heredoc)) }
    pendingHeredocs = []
  }
}
