/// An HAProxy configuration, split into sections, lines and words as `parse_line` in HAProxy's
/// src/tools.c does.
public struct HAProxyConfig: Sendable {
  /// A non-empty line.
  public struct Line: Sendable {
    /// Never empty.
    public let words: [ConfigWord]
    /// The span from the first word through the last.
    public let span: Span

    /// The first word.
    public var keyword: String { words.first?.text ?? "" }
    /// The words after the keyword.
    public var arguments: ArraySlice<ConfigWord> { words.dropFirst() }

    /// Returns whether the line starts with the given words.
    public func begins(_ wanted: String...) -> Bool {
      words.count >= wanted.count && zip(words, wanted).allSatisfy { $0.text == $1 }
    }
  }

  /// A header such as `backend NAME` and the lines below it.
  public struct Section: Sendable {
    public let header: Line
    /// The section type, such as `backend` or `global`, with any typo corrected.
    public let keyword: String
    /// The lines after the header, in source order.
    public fileprivate(set) var lines: [Line] = []

    /// Whether this is a `global`, `defaults`, `frontend`, `backend` or `listen` section.
    public var isCoreSection: Bool { HAProxyConfig.coreKeywords.contains(keyword) }
    /// The section's name, which is empty for `global` and unnamed `defaults`.
    public var name: String { header.arguments.first?.text ?? "" }
  }

  public private(set) var sections: [Section] = []
  public private(set) var problems: [InputProblem] = []
  /// The number of lines before the first section, which may be prose.
  private var leadingLineCount = 0
  /// Whether the path suggests a complete configuration: `haproxy.cfg` outside a `.d` directory.
  public let hasMainConfigName: Bool
  /// Whether the file is the one that HAProxy loads first, so that no `defaults` can precede it.
  public let isLoadedFirst: Bool
  /// The path of that file.
  public static let mainPath = "/etc/haproxy/haproxy.cfg"

  /// The sections that configure proxies or the HAProxy process.
  private static let coreKeywords = ["global", "defaults", "frontend", "backend", "listen"]

  /// The keywords that start a section.
  public static let sectionKeywords: Set<String> = [
    "global", "defaults", "frontend", "backend", "listen", "peers", "resolvers", "userlist",
    "mailers", "program", "ring", "cache", "http-errors", "log-forward", "fcgi-app", "crt-store",
    "traces", "acme", "log-profile", "healthcheck",
  ]

  public init(_ file: SourceFile) {
    isLoadedFirst = file.path == Self.mainPath
    hasMainConfigName =
      file.name == "haproxy.cfg" && PathName.directory(of: file.path)?.hasSuffix(".d") != true
    problems = [InputProblem(byteOrderMarkOf: file, "HAProxy")].compactMap(\.self)
    var wordCount = 0
    var start = file.textStart
    while start < file.bytes.count {
      var splitter = HAProxyLineSplitter(file, from: start)
      splitter.read()
      start = splitter.next
      if let place = splitter.unclosedQuote {
        problems.report("this quote is never closed", place)
      }
      wordCount += splitter.words.count
      guard wordCount <= ConfigLimits.words else {
        problems.append(InputProblem(ConfigLimits.tooManyWords, splitter.words.first?.span))
        return
      }
      if let first = splitter.words.first, let last = splitter.words.last {
        add(Line(words: splitter.words, span: first.span.union(last.span)))
      }
    }
  }

  /// For each open `.if`, whether the current branch is active and whether any branch was taken.
  private var conditionalBranches: [(isActive: Bool, isDecided: Bool)] = []

  /// Tracks `.if`, `.elif`, `.else` and `.endif` (manual, section 2.4). Returns `true` for these
  /// directives and for lines in an inactive branch.
  private mutating func trackConditional(_ line: Line) -> Bool {
    switch line.keyword {
    case ".if":
      let isActive = Self.evaluateCondition(line.arguments)
      conditionalBranches.append((isActive, isActive))
    case ".elif", ".else":
      guard let last = conditionalBranches.popLast() else { return true }
      let isActive =
        !last.isDecided && (line.keyword == ".else" || Self.evaluateCondition(line.arguments))
      conditionalBranches.append((isActive, last.isDecided || isActive))
    case ".endif": _ = conditionalBranches.popLast()
    default: return conditionalBranches.contains { !$0.isActive }
    }
    return true
  }

  /// Evaluates a condition for a typical HAProxy build with no environment variables set.
  private static func evaluateCondition(_ condition: ArraySlice<ConfigWord>) -> Bool {
    let text = condition.first?.text ?? ""
    let isNegative = text.hasPrefix("!")
    let bare = text.drop { $0 == "!" }
    return isNegative
      != ["1", "true", "version_atleast(", "feature(", "strneq("].contains(where: bare.hasPrefix)
  }

  private mutating func add(_ line: Line) {
    if trackConditional(line) { return }
    if Self.sectionKeywords.contains(line.keyword) {
      sections.append(Section(header: line, keyword: line.keyword))
    } else if let meant = correctedSectionKeyword(line) {
      sections.append(Section(header: line, keyword: meant))
      problems.report(
        "HAProxy does not recognize the section `\(line.keyword.prefix(60))`; did you "
          + "mean `\(meant)`?",
        line.words[0].span)
    } else if !sections.isEmpty {
      if line.keyword == "server", sections.last?.keyword == "frontend" {
        assumeMissingBackendHeader(above: line)
      }
      sections[sections.count - 1].lines.append(line)
    } else {
      leadingLineCount += 1
    }
  }

  /// Recovers from a `server` line in a frontend by assuming that a `backend` header is missing.
  private mutating func assumeMissingBackendHeader(above line: Line) {
    let index = sections.count - 1
    let lines = sections[index].lines
    let place = lines.firstIndex { $0.keyword == "default_backend" }
    let header = place.map { lines[$0] } ?? sections[index].header
    let name = header.arguments.first?.text ?? "NAME"
    var backend = Section(header: header, keyword: "backend")
    if let place {
      backend.lines = Array(lines[(place + 1)...])
      sections[index].lines = Array(lines[...place])
    }
    sections.append(backend)
    problems.report(
      "HAProxy does not allow `server` in a frontend; add a `backend \(name)` line above it",
      line.words[0].span)
  }

  /// Returns the section keyword that a line such as `Backend masters` misspells.
  private func correctedSectionKeyword(_ line: Line) -> String? {
    guard line.words.count <= 2, !sections.isEmpty || leadingLineCount < 100 else { return nil }
    let names = sections.isEmpty ? Self.sectionKeywords.sorted() : Self.coreKeywords
    return Spelling.nearest(to: line.keyword, among: names)
  }
}

/// Splits a line at whitespace. `\` escapes the next byte, `"` and `'` quote, and an unquoted `#`
/// starts a comment.
private struct HAProxyLineSplitter {
  private let file: SourceFile
  private var offset: Int
  private let end: Int
  let next: Int
  private(set) var words: [ConfigWord] = []
  private(set) var unclosedQuote: Span?

  init(_ file: SourceFile, from start: Int) {
    self.file = file
    offset = start
    let lineEnd = file.bytes[start...].firstIndex(of: 0x0A) ?? file.bytes.count
    next = lineEnd + 1
    end = lineEnd > start && file.bytes[lineEnd - 1] == 0x0D ? lineEnd - 1 : lineEnd
  }

  mutating func read() {
    while true {
      while offset < end, file.bytes[offset].isBlank { offset += 1 }
      guard offset < end, file.bytes[offset] != UInt8(ascii: "#") else { return }
      readWord()
    }
  }

  private mutating func readWord() {
    let start = offset
    var text: [UInt8] = []
    var quote: (byte: UInt8, place: Int)?
    var hasQuote = false
    while offset < end {
      let byte = file.bytes[offset]
      if let open = quote {
        if byte == open.byte {
          quote = nil
        } else if byte == .backslash, open.byte == UInt8(ascii: "\"") {
          readEscape(&text)
          continue
        } else {
          text.append(byte)
        }
      } else if byte.isBlank || byte == UInt8(ascii: "#") {
        break
      } else if byte.isQuote {
        quote = (byte, offset)
        hasQuote = true
      } else if byte == .backslash {
        readEscape(&text)
        continue
      } else if let end = file.bytes.templateEnd(at: offset) {
        // Whitespace inside a template expression does not end the word.
        text += file.bytes[offset..<end]
        offset = end
        continue
      } else {
        text.append(byte)
      }
      offset += 1
    }
    if let quote { unclosedQuote = Span(file.id, quote.place, quote.place + 1) }
    words.append(ConfigWord(text, start..<offset, of: file, isQuoted: hasQuote))
  }

  /// Reads `\xHH` or one of the escapes shared with nginx.
  private mutating func readEscape(_ text: inout [UInt8]) {
    guard offset + 1 < end, file.bytes[offset + 1] == UInt8(ascii: "x") else {
      return text.appendEscape(of: file.bytes[..<end], at: &offset, bare: " \t#$")
    }
    offset += 2
    guard offset + 1 < end, let high = file.bytes[offset].hexValue,
      let low = file.bytes[offset + 1].hexValue
    else { return text.append(UInt8(ascii: "x")) }
    text.append(UInt8(high * 16 + low))
    offset += 2
  }
}
