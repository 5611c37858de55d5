/// A parsed Terraform file with its blocks, attributes and literal values. Unsupported syntax
/// becomes an unknown value, and parsing resumes on the next line.
public struct HCLFile: Sendable {
  /// The top-level attributes and blocks.
  public private(set) var body = HCLBody()
  public private(set) var problems: [InputProblem] = []
  /// The spans of heredoc bodies, excluding the delimiter lines.
  public private(set) var heredocs: [Span] = []
  /// Whether the file has too many tokens, so that its end was skipped.
  public let isTruncated: Bool

  public init(_ file: SourceFile) {
    var parser = HCLParser(file)
    isTruncated = !parser.problems.isEmpty
    heredocs = parser.heredocs
    body = parser.readBody(depth: 0, closes: false)
    problems = parser.problems
  }
}

/// A function call anywhere in a Terraform file.
public struct HCLCall: Sendable {
  public let function: Located<String>
  public let arguments: [HCLValue]

  /// Returns the calls to some functions, in source order.
  public static func all(to functions: Set<String>, in file: SourceFile) -> [HCLCall] {
    var parser = HCLParser(file)
    return parser.readCalls(to: functions)
  }
}

/// A recursive descent parser whose depth is limited to `ConfigLimits.depth`.
private struct HCLParser {
  private let file: SourceFile
  private var tokens: [HCLTokenizer.Token] = []
  private var position = 0
  private(set) var problems: [InputProblem] = []

  init(_ file: SourceFile) {
    self.file = file
    var tokenizer = HCLTokenizer(file)
    // A token has about six bytes.
    tokens.reserveCapacity(min(file.bytes.count / 6, ConfigLimits.words))
    while let token = tokenizer.next() {
      guard tokens.count < ConfigLimits.words else {
        problems.append(InputProblem(ConfigLimits.tooManyWords, span(token.range)))
        return
      }
      tokens.append(token)
    }
  }

  var heredocs: [Span] {
    tokens.filter { $0.kind == .heredoc }.compactMap { token in
      let text = file.bytes[token.range]
      guard let first = text.firstIndex(of: 0x0A), let last = text.lastIndex(of: 0x0A),
        first < last
      else { return nil }
      return Span(file.id, first + 1, last)
    }
  }

  private var token: HCLTokenizer.Token? {
    tokens.indices.contains(position) ? tokens[position] : nil
  }

  private func span(_ range: Range<Int>) -> Span {
    Span(file.id, range.lowerBound, range.upperBound)
  }

  private func located(_ token: HCLTokenizer.Token) -> Located<String> {
    Located(file.text(token.range), span(token.range))
  }

  private func `is`(_ character: Character, _ offset: Int = 0) -> Bool {
    guard tokens.indices.contains(position + offset), let byte = character.asciiValue else {
      return false
    }
    return tokens[position + offset].kind == .punctuation(byte)
  }

  private mutating func skipNewlines() {
    while token?.kind == .newline { position += 1 }
  }

  // MARK: Bodies

  /// Reads through the closing brace, or to the end of the file.
  mutating func readBody(depth: Int, closes: Bool) -> HCLBody {
    var body = HCLBody()
    while let token {
      if token.kind == .newline || `is`(",") {
        position += 1
      } else if `is`("}") {
        position += 1
        if closes { return body }
        problems.report("unmatched closing brace", span(token.range))
      } else if isName(token) {
        readItem(into: &body, depth: depth)
      } else {
        skipLine()
      }
    }
    if closes, let last = tokens.last {
      problems.report(
        "missing `}` at the end of the file", span(last.range.upperBound..<last.range.upperBound))
    }
    return body
  }

  private func isName(_ token: HCLTokenizer.Token) -> Bool {
    if case .string = token.kind { return true }
    return token.kind == .identifier
  }

  private mutating func readItem(into body: inout HCLBody, depth: Int) {
    guard let first = token else { return }
    position += 1
    if `is`("=") || `is`(":") {
      position += 1
      body.attributes.append(
        HCLBody.Attribute(name(first), readValue(depth: depth)))
      return
    }
    var labels: [Located<String>] = []
    while let token, isName(token) {
      labels.append(name(token))
      position += 1
    }
    guard `is`("{"), let open = token else { return skipLine() }
    position += 1
    guard depth < ConfigLimits.depth else {
      problems.report(
        "blocks are nested more than \(ConfigLimits.depth) levels deep", span(open.range))
      return skipBalanced()
    }
    let inner = readBody(depth: depth + 1, closes: true)
    let end = tokens[position - 1].range.upperBound
    body.blocks.append(
      HCLBody.Block(
        name(first).value, labels, inner, typeSpan: name(first).span,
        at: span(first.range.lowerBound..<end)))
  }

  /// Returns an identifier, or a string without its quotes.
  private func name(_ token: HCLTokenizer.Token) -> Located<String> {
    guard case .string = token.kind else { return located(token) }
    let range =
      (token.range.lowerBound + 1)..<max(token.range.lowerBound + 1, token.range.upperBound - 1)
    return Located(file.text(range), span(range))
  }

  // MARK: Values

  /// Reads a value up to the next line break, comma or closing bracket.
  private mutating func readValue(depth: Int) -> HCLValue {
    let start = position
    let value = readPrimary(depth: depth)
    guard endsValue else {
      skipExpression()
      return .unknown(span(tokens[start].range.lowerBound..<tokens[position - 1].range.upperBound))
    }
    return value
  }

  private var endsValue: Bool {
    guard let token else { return true }
    return token.kind == .newline || `is`(",") || `is`("]") || `is`("}") || `is`(")")
  }

  private mutating func readPrimary(depth: Int) -> HCLValue {
    guard let token else { return .unknown(span(file.bytes.count..<file.bytes.count)) }
    switch token.kind {
    case .string(let isTemplate):
      position += 1
      return isTemplate ? template(token) : .string(name(token))
    case .number:
      position += 1
      return .number(located(token))
    case .identifier: return readReference(token)
    case .punctuation(let byte) where "[{".utf8.contains(byte):
      position += 1
      skipNewlines()
      // A `for` expression is computed, so its value is unknown.
      let isLoop = self.token.map { file.text($0.range) == "for" } ?? false
      guard depth < ConfigLimits.depth, !isLoop else {
        skipBalanced()
        return .unknown(span(token.range.lowerBound..<tokens[position - 1].range.upperBound))
      }
      return byte == UInt8(ascii: "[")
        ? readList(token, depth: depth) : readObject(token, depth: depth)
    case .heredoc, .newline, .punctuation:
      if token.kind != .newline { position += 1 }
      return .unknown(span(token.range))
    }
  }

  /// Treats a string that is only `"${aws_lb.api.id}"` as a reference, as in older Terraform.
  private func template(_ token: HCLTokenizer.Token) -> HCLValue {
    let text = name(token)
    guard text.value.hasPrefix("${"), text.value.hasSuffix("}") else {
      return .unknown(span(token.range))
    }
    let inner = text.value.dropFirst(2).dropLast()
    let isPlain = inner.utf8.allSatisfy { byte in
      byte.isNamePart || ".-[]*".utf8.contains(byte)
    }
    return isPlain && inner.hasSubstring(".")
      ? .reference(Located(String(inner), text.span)) : .unknown(span(token.range))
  }

  private mutating func readReference(_ first: HCLTokenizer.Token) -> HCLValue {
    position += 1
    let word = file.text(first.range)
    if endsValue {
      switch word {
      case "true", "false": return .bool(Located(word == "true", span(first.range)))
      case "null": return .unknown(span(first.range))
      default: break
      }
    }
    var text = word
    while token != nil {
      if `is`("."), tokens.indices.contains(position + 1), isReferencePart(tokens[position + 1]) {
        text += "." + file.text(tokens[position + 1].range)
        position += 2
      } else if `is`("["), `is`("]", 2), tokens[position + 1].kind == .number {
        text += "[" + file.text(tokens[position + 1].range) + "]"
        position += 3
      } else if `is`("["), `is`("*", 1), `is`("]", 2) {
        text += "[*]"
        position += 3
      } else {
        break
      }
    }
    let end = tokens[position - 1].range.upperBound
    return .reference(Located(text, span(first.range.lowerBound..<end)))
  }

  private func isReferencePart(_ token: HCLTokenizer.Token) -> Bool {
    token.kind == .identifier || token.kind == .number
      || token.kind == .punctuation(UInt8(ascii: "*"))
  }

  private mutating func readList(_ open: HCLTokenizer.Token, depth: Int) -> HCLValue {
    var items: [HCLValue] = []
    while true {
      skipNewlines()
      guard token != nil, !`is`("]") else { break }
      if `is`(",") {
        position += 1
        continue
      }
      let before = position
      items.append(readValue(depth: depth + 1))
      if position == before { position += 1 }
    }
    let end = token?.range.upperBound ?? file.bytes.count
    if token != nil { position += 1 }
    return .list(items, span(open.range.lowerBound..<end))
  }

  private mutating func readObject(_ open: HCLTokenizer.Token, depth: Int) -> HCLValue {
    let body = readBody(depth: depth + 1, closes: true)
    return .object(
      body.attributes.map { ($0.name, $0.value) },
      span(open.range.lowerBound..<tokens[position - 1].range.upperBound))
  }

  mutating func readCalls(to functions: Set<String>) -> [HCLCall] {
    var calls: [HCLCall] = []
    while let name = token {
      position += 1
      guard name.kind == .identifier, `is`("("), functions.contains(file.text(name.range)) else {
        continue
      }

      var arguments: [HCLValue] = []
      while `is`("(") && arguments.isEmpty || `is`(",") {
        position += 1
        skipNewlines()
        if token != nil, !endsValue { arguments.append(readValue(depth: 0)) }
      }
      calls.append(HCLCall(function: located(name), arguments: arguments))
    }
    return calls
  }

  // MARK: Error recovery

  /// Skips to the line break, comma or bracket that ends the current expression.
  private mutating func skipExpression() {
    var depth = 0
    while let token, depth > 0 || !endsValue {
      depth += Self.depthChange(token)
      position += 1
    }
  }

  private mutating func skipLine() {
    while let token, token.kind != .newline {
      if `is`("{") {
        position += 1
        skipBalanced()
      } else if `is`("}") {
        return
      } else {
        position += 1
      }
    }
  }

  /// Skips past the bracket that closes the one just consumed.
  private mutating func skipBalanced() {
    var depth = 1
    while let token, depth > 0 {
      depth += Self.depthChange(token)
      position += 1
    }
  }

  /// Returns the change in bracket depth that a token causes.
  private static func depthChange(_ token: HCLTokenizer.Token) -> Int {
    guard case .punctuation(let byte) = token.kind else { return 0 }
    if "{[(".utf8.contains(byte) { return 1 }
    if "}])".utf8.contains(byte) { return -1 }
    return 0
  }
}
