/// A configuration of words in blocks: nginx's, where `;` ends a directive, and keepalived's, where
/// the line's end does.
public struct BlockConfig: Sendable {
  /// Which program reads it.
  public enum Dialect: Sendable {
    /// `src/core/ngx_conf_file.c`.
    case nginx
    /// `lib/parser.c` and `lib/vector.c`; `!` and `#` begin comments.
    case keepalived
  }

  /// A line of words, or a block of them with the words before its brace.
  public struct Directive: Sendable {
    /// Never empty.
    public let words: [ConfigWord]
    /// What stands between its braces; `nil` for a plain directive.
    public let children: [Directive]?
    /// From the first word to the last, to `;` where one ends it, or to the closing brace.
    public let span: Span

    public init(words: [ConfigWord], children: [Directive]?, span: Span) {
      self.words = words
      self.children = children
      self.span = span
    }

    /// The same under another name, in the place of its own.
    public func called(_ name: String) -> Directive {
      let word = ConfigWord(text: name, span: nameSpan)
      return Directive(words: [word] + arguments, children: children, span: span)
    }

    /// Its first word.
    public var name: String { words.first?.text ?? "" }
    /// The place of its first word.
    public var nameSpan: Span { words.first?.span ?? span }
    /// The words behind the first.
    public var arguments: ArraySlice<ConfigWord> { words.dropFirst() }
    /// The first of `arguments`.
    public var argument: ConfigWord? { words.count > 1 ? words[1] : nil }

    /// The plain directives and blocks of a name inside it.
    public func all(_ name: String) -> [Directive] { children?.filter { $0.name == name } ?? [] }
    /// The last one of a name inside it: the one that counts where one overrides another.
    public func last(_ name: String) -> Directive? { children?.last { $0.name == name } }
  }

  public private(set) var directives: [Directive] = []
  public private(set) var problems: [InputProblem] = []

  public init(_ file: SourceFile, _ dialect: Dialect) {
    var reader = BlockReader(file, dialect)
    reader.read()
    directives = reader.directives
    let program = dialect == .nginx ? "nginx" : "keepalived"
    // keepalived goes on behind a line of notes that it does not know.
    let isHarmless = dialect == .keepalived && directives.first?.span.start != 3
    let mark = isHarmless ? nil : InputProblem(byteOrderMarkOf: file, program)
    problems = [mark].compactMap(\.self) + reader.problems
  }
}

/// Reads tokens into blocks, without recursion.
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

  /// Blocks that the end of the file left open count with what they hold.
  var directives: [BlockConfig.Directive] { frames.first?.children ?? [] }

  mutating func read() {
    while let token = tokens.next() {
      switch token {
      case .word(let word):
        wordCount += 1
        guard wordCount <= ConfigLimits.words else {
          problems.report(
            "more than \(ConfigLimits.words) tokens; the rest of the file was skipped", word.span)
          return closeAll(at: word.span)
        }
        words.append(word)
      case .end(let place):
        // keepalived takes a brace on the next line too.
        if dialect == .keepalived, tokens.isOpeningNext { continue }
        if dialect == .nginx, words.isEmpty, !isForeign {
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

  /// Whether what stands here is another language: `content_by_lua_block {`.
  private var isForeign: Bool {
    frames.contains { $0.words.first?.text.hasSuffix("_by_lua_block") == true }
  }

  private mutating func close(at place: Span) {
    // A template's mark may stand for a whole line.
    if dialect == .nginx, let last = words.last, !isForeign,
      words[0].text.utf8.allSatisfy(\.isNamePart), !Placeholder.isUnknown(words[0].text)
    {
      problems.report("missing semicolon after `\(last.text.prefix(60))`", last.span)
    }
    finish(at: words.last?.span ?? place)
    guard frames.count > 1, let frame = frames.popLast() else {
      problems.report("unmatched closing brace", place)
      return
    }
    // A brace without a word before it is no block of anything.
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
