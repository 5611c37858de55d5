/// A parsed nginx or keepalived configuration. A directive ends at `;` in nginx and at the end of
/// the line in keepalived.
public struct BlockConfig: Sendable {
  /// The program whose syntax is parsed.
  public enum Dialect: Sendable {
    /// `src/core/ngx_conf_file.c`.
    case nginx
    /// `lib/parser.c` and `lib/vector.c`; `!` and `#` begin comments.
    case keepalived
  }

  /// A simple directive, or a block with the words before its opening brace.
  public struct Directive: Sendable {
    /// Never empty.
    public let words: [ConfigWord]
    /// The directives between the braces, or `nil` for a simple directive.
    public let children: [Directive]?
    /// The span from the first word through the last word, semicolon or closing brace.
    public let span: Span

    public init(words: [ConfigWord], children: [Directive]?, span: Span) {
      self.words = words
      self.children = children
      self.span = span
    }

    /// Returns a copy with the first word replaced by `name`.
    public func withName(_ name: String) -> Directive {
      let word = ConfigWord(text: name, span: nameSpan)
      return Directive(words: [word] + arguments, children: children, span: span)
    }

    /// The first word.
    public var name: String { words.first?.text ?? "" }
    /// The span of the first word.
    public var nameSpan: Span { words.first?.span ?? span }
    /// The words after the name.
    public var arguments: ArraySlice<ConfigWord> { words.dropFirst() }
    /// The first of `arguments`.
    public var argument: ConfigWord? { words.count > 1 ? words[1] : nil }

    /// Returns the child directives with the given name.
    public func all(_ name: String) -> [Directive] { children?.filter { $0.name == name } ?? [] }
    /// Returns the last child with the given name, which overrides earlier ones.
    public func last(_ name: String) -> Directive? { children?.last { $0.name == name } }
  }

  public private(set) var directives: [Directive] = []
  public private(set) var problems: [InputProblem] = []

  public init(_ file: SourceFile, _ dialect: Dialect) {
    var reader = BlockReader(file, dialect)
    reader.read()
    directives = reader.directives
    let program = dialect == .nginx ? "nginx" : "keepalived"
    // keepalived skips an unknown line, so a BOM only matters directly before a directive.
    let isHarmless = dialect == .keepalived && directives.first?.span.start != 3
    let mark = isHarmless ? nil : InputProblem(byteOrderMarkOf: file, program)
    problems = [mark].compactMap(\.self) + reader.problems
  }
}

/// Builds nested blocks from tokens, without recursion.
private struct BlockReader {
  private struct Frame {
    var words: [ConfigWord]
    var children: [BlockConfig.Directive] = []
  }

  private var tokens: BlockTokenizer
  private let dialect: BlockConfig.Dialect
  private var frames = [Frame(words: [])]
  private var words: [ConfigWord] = []
  private var wordCount = 0
  private(set) var problems: [InputProblem] = []

  init(_ file: SourceFile, _ dialect: BlockConfig.Dialect) {
    tokens = BlockTokenizer(file, dialect)
    self.dialect = dialect
  }

  /// The top-level directives, including blocks that were still unclosed at the end of the file.
  var directives: [BlockConfig.Directive] { frames.first?.children ?? [] }

  mutating func read() {
    while let token = tokens.next() {
      switch token {
      case .word(let word):
        wordCount += 1
        guard wordCount <= ConfigLimits.words else {
          problems.report(ConfigLimits.tooManyWords, word.span)
          return closeAll(at: word.span)
        }
        words.append(word)
      case .end(let place):
        // keepalived allows the opening brace on the next line.
        if dialect == .keepalived, tokens.isOpeningNext { continue }
        if dialect == .nginx, words.isEmpty, !isInLuaBlock {
          problems.report("nginx rejects a semicolon with no directive before it", place)
        }
        finish(at: place)
      case .open(let place):
        guard frames.count < ConfigLimits.depth else {
          problems.report("blocks are nested more than \(ConfigLimits.depth) levels deep", place)
          return closeAll(at: place)
        }
        frames.append(Frame(words: words))
        words = []
      case .close(let place): close(at: place)
      }
    }
    if let place = tokens.unclosedQuote {
      problems.report("this quote is never closed", place)
    }
    if frames.count > 1, let word = frames.last?.words.first {
      problems.report("this block is never closed", word.span)
    }
    closeAll(at: tokens.end)
  }

  private mutating func finish(at place: Span) {
    guard let first = words.first, let last = words.last else { return }
    let end = dialect == .nginx ? place : last.span
    add(BlockConfig.Directive(words: words, children: nil, span: first.span.union(end)))
    words = []
  }

  /// Whether the reader is inside embedded Lua, such as `content_by_lua_block {`.
  private var isInLuaBlock: Bool {
    frames.contains { $0.words.first?.text.hasSuffix("_by_lua_block") == true }
  }

  private mutating func close(at place: Span) {
    // A template placeholder may expand to a whole line, including the semicolon.
    if dialect == .nginx, let last = words.last, !isInLuaBlock,
      words[0].text.utf8.allSatisfy(\.isNamePart), !Placeholder.isUnknown(words[0].text)
    {
      // The last word may be a secret, such as the value of a header.
      problems.report(
        "missing semicolon after the `\(words[0].text.prefix(60))` directive", last.span)
    }
    finish(at: words.last?.span ?? place)
    guard frames.count > 1, let frame = frames.popLast() else {
      problems.report("unmatched closing brace", place)
      return
    }
    // Drop a block that has no name.
    guard let first = frame.words.first else { return }
    add(
      BlockConfig.Directive(
        words: frame.words, children: frame.children, span: first.span.union(place)))
  }

  private mutating func closeAll(at place: Span) {
    finish(at: words.last?.span ?? place)
    while frames.count > 1 { close(at: place) }
  }

  private mutating func add(_ directive: BlockConfig.Directive) {
    frames[frames.count - 1].children.append(directive)
  }
}
