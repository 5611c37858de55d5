/// The maximum number of bytes that variable expansion may produce in one script or command.
let expansionLimit = 4_194_304

/// Splits shell text into words and operators, removing quotes and expanding known variables.
struct ShellLexer {
  enum Token {
    /// The result of one source word. An unquoted variable can expand to any number of words.
    case words([Word], span: Span)
    case newline
    /// `;`, `&`, `&&`, `||`, `|`, `|&`, `;;`
    case separator(String)
    /// An operator such as `>` or `<<`, without its file descriptor.
    case redirection(String)
    case open
    case close
    case end
  }

  let text: MappedText
  let isDocument: Bool
  var offset = 0
  var variables: [String: MappedText]
  /// The parts that were already unknown before shell expansion, keyed by start offset.
  let preexistingUnknowns: [Int: UnknownPart]
  /// The number of bytes that expansion may still add. Values that refer to each other can grow
  /// exponentially, so a value that exceeds the budget becomes unknown.
  var expansionBudget = expansionLimit
  private var isAtLineStart = true

  init(
    _ text: MappedText, isDocument: Bool = false, variables: [String: MappedText],
    preexistingUnknowns: [UnknownPart] = []
  ) {
    self.text = text
    self.isDocument = isDocument
    self.variables = variables
    self.preexistingUnknowns = Dictionary(
      preexistingUnknowns.map { ($0.range.lowerBound, $0) }, uniquingKeysWith: { first, _ in first }
    )
  }

  mutating func next() -> Token {
    if isAtLineStart, isDocument { skipPrompt() }
    isAtLineStart = false
    skipBlanks()
    guard let byte = text.byte(offset) else { return .end }
    switch byte {
    case 0x0A:
      offset += 1
      isAtLineStart = true
      return .newline
    case UInt8(ascii: "("):
      offset += 1
      return .open
    case UInt8(ascii: ")"):
      offset += 1
      return .close
    case UInt8(ascii: ";"), UInt8(ascii: "|"):
      return take([";;&", ";;", ";&", ";", "||", "|&", "|"]).map(Token.separator) ?? .end
    case UInt8(ascii: "&"):
      if let redirection = take(["&>>", "&>"]) { return .redirection(redirection) }
      return take(["&&", "&"]).map(Token.separator) ?? .end
    default:
      if let redirection = takeRedirection() { return .redirection(redirection) }
      let start = offset
      let words = readWords()
      return .words(words, span: text.span(of: start..<offset))
    }
  }

  /// Skips whitespace, line continuations and comments.
  private mutating func skipBlanks() {
    while let byte = text.byte(offset) {
      if byte.isBlank || (byte == 0x0D && text.byte(offset + 1) == 0x0A) {
        offset += 1
      } else if let length = continuationLength(offset) {
        offset += length
      } else if byte == UInt8(ascii: "#") {
        offset = text.physicalLine(at: offset).content.upperBound
      } else {
        return
      }
    }
  }

  /// Returns the length of a line continuation, including the next line's `> ` prompt in
  /// documentation.
  func continuationLength(_ place: Int) -> Int? {
    guard text.byte(place) == .backslash else { return nil }
    var length = 0
    if text.byte(place + 1) == 0x0A { length = 2 }
    if text.byte(place + 1) == 0x0D, text.byte(place + 2) == 0x0A { length = 3 }
    guard length > 0 else { return nil }
    if isDocument, text.has("> ", at: place + length) { length += 2 }
    return length
  }

  private mutating func take(_ operators: [String]) -> String? {
    for wanted in operators where text.bytes[offset...].starts(with: wanted.utf8) {
      offset += wanted.utf8.count
      return wanted
    }
    return nil
  }

  private mutating func takeRedirection() -> String? {
    if placeholderEnd != nil { return nil }
    let digits = text.bytes[offset...].prefix(while: \.isDigit).count
    guard let mark = text.byte(offset + digits),
      mark == UInt8(ascii: "<") || mark == UInt8(ascii: ">")
    else { return nil }
    // `<(` and `>(` are words.
    if digits == 0, text.byte(offset + 1) == UInt8(ascii: "(") { return nil }
    offset += digits
    return take(["<<<", "<<-", "<<", "<>", "<&", "<", ">>", ">&", ">|", ">"])
  }

  /// Skips a shell prompt at the start of a line in documentation.
  private mutating func skipPrompt() {
    let line = text.physicalLine(at: offset).content
    let start = text.trimmed(line).lowerBound
    if text.has("$ ", at: start) {
      offset = start + 2
    } else if text.has("# ", at: start), Self.isCommandName(text, start + 2) {
      offset = start + 2
    } else if let end = hostPromptEnd(start..<line.upperBound) {
      offset = end
    } else {
      // `history` numbers its lines: `  412  kubeadm init`.
      let number = text.bytes[start..<line.upperBound].prefix(while: \.isDigit)
      if !number.isEmpty, text.has("  ", at: number.endIndex) { offset = number.endIndex + 2 }
    }
  }

  /// Returns the end of a prompt such as `user@host:~$ ` or `[root@host ~]# `.
  private func hostPromptEnd(_ line: Range<Int>) -> Int? {
    let head = text.bytes[line].prefix(80)
    let first = head.prefix { !$0.isBlank }
    guard let at = first.firstIndex(of: UInt8(ascii: "@")), at > first.startIndex,
      !first.contains(UInt8(ascii: "=")), !first[..<at].contains(UInt8(ascii: "/"))
    else { return nil }
    for place in head.indices.dropLast() where text.bytes[place + 1].isBlank {
      let mark = text.bytes[place]
      if mark == UInt8(ascii: "$") || mark == UInt8(ascii: "#") { return place + 2 }
    }
    return nil
  }

  /// Returns whether the text after `# ` is a command at a root prompt rather than a comment.
  private static func isCommandName(_ text: MappedText, _ offset: Int) -> Bool {
    let word = text.bytes[offset...].prefix { !$0.isWhitespace }
    let name = word.split(separator: UInt8(ascii: "/")).last ?? word
    let known = [
      "cat", "sudo", "export", "systemctl", "kubeadm", "kubectl", "etcd", "etcdctl", "tee", "cd",
      "kube-apiserver", "kube-controller-manager", "kube-scheduler", "docker", "mkdir", "curl",
    ]
    guard known.contains(where: { name.elementsEqual($0.utf8) }) else { return false }
    // Unlike prose about a program, a command contains an option, path or operator. A `kube-*`
    // component must be followed directly by a flag, line continuation or variable.
    let line = text.physicalLine(at: offset).content
    let next = text.bytes[word.endIndex..<line.upperBound].first { !$0.isBlank }
    if name.starts(with: "kube-".utf8), next.map("-\\$".utf8.contains) != true { return false }
    return text.bytes[line].contains { "-/<>=".utf8.contains($0) }
  }

  // MARK: Heredocs

  struct PendingHeredoc {
    let delimiter: [UInt8]
    let isQuoted: Bool
    let stripsLeadingTabs: Bool
  }

  /// Reads the delimiter after `<<`, in which variables are not expanded.
  mutating func heredocDelimiter(stripsLeadingTabs: Bool) -> PendingHeredoc {
    while let byte = text.byte(offset), byte.isBlank { offset += 1 }
    var delimiter: [UInt8] = []
    var isQuoted = false
    var quote: UInt8?
    while let byte = text.byte(offset), !byte.isLineBreak {
      if let open = quote {
        if byte == open { quote = nil } else { delimiter.append(byte) }
      } else if byte.isQuote {
        quote = byte
        isQuoted = true
      } else if byte == .backslash {
        isQuoted = true
      } else if byte.isBlank || ";&|<>()".utf8.contains(byte) {
        break
      } else {
        delimiter.append(byte)
      }
      offset += 1
    }
    return PendingHeredoc(
      delimiter: delimiter, isQuoted: isQuoted, stripsLeadingTabs: stripsLeadingTabs)
  }

  /// Reads the body of a here-document from the current line on, and consumes its delimiter line.
  mutating func heredocBody(_ pending: PendingHeredoc) -> Heredoc {
    offset = min(offset, text.count)
    let bodyStart = offset
    var bodyEnd = bodyStart
    var unexpandedBody = MappedText(anchor: text.span(of: bodyStart..<bodyStart))
    var continuesPreviousLine = false

    while offset < text.count {
      let line = text.physicalLine(at: offset)
      offset = line.next

      // A continuation is the middle of a logical line, so it keeps its tabs and cannot end the body.
      var content = line.content
      if !continuesPreviousLine {
        if pending.stripsLeadingTabs { content = droppingLeadingTabs(content) }
        if isDelimiterLine(content, of: pending) { break }
      }

      // The body's span ends after this line, and so excludes the delimiter.
      unexpandedBody.append(text.slice(content.lowerBound..<line.next))
      bodyEnd = line.next

      // Backslashes escape each other in pairs, and an odd one escapes the newline.
      continuesPreviousLine = !pending.isQuoted && text.trailingBackslashes(content) % 2 == 1
    }

    // A quoted delimiter, as in `<<'EOF'`, turns off expansion.
    return Heredoc(
      bodySpan: text.span(of: bodyStart..<bodyEnd),
      body: pending.isQuoted ? unexpandedBody : expand(unexpandedBody),
      variables: pending.isQuoted ? nil : variables)
  }

  /// Returns the range of a line without the leading tabs that `<<-` strips.
  private func droppingLeadingTabs(_ line: Range<Int>) -> Range<Int> {
    let tabCount = text.bytes[line].prefix { $0 == UInt8(ascii: "\t") }.count
    return (line.lowerBound + tabCount)..<line.upperBound
  }

  /// Returns whether a line ends a here-document.
  private func isDelimiterLine(_ line: Range<Int>, of pending: PendingHeredoc) -> Bool {
    // The shell needs an exact match, but a script that is quoted in a document is often indented.
    let candidate = isDocument ? text.trimmed(line) : line
    return text.bytes[candidate].elementsEqual(pending.delimiter)
  }
}
