/// A haproxy configuration: sections of lines of words, as haproxy splits them (`parse_line` in
/// haproxy src/tools.c).
public struct HAProxyConfig: Sendable {
  /// One line that is not empty.
  public struct Line: Sendable {
    /// Never empty.
    public let words: [ConfigWord]
    /// From its first word to its last.
    public let span: Span

    /// Its first word.
    public var keyword: String { words.first?.text ?? "" }
    /// The words behind the first.
    public var arguments: ArraySlice<ConfigWord> { words.dropFirst() }

    /// Whether it begins with these words.
    public func begins(_ wanted: String...) -> Bool {
      words.count >= wanted.count && zip(words, wanted).allSatisfy { $0.text == $1 }
    }
  }

  /// `backend NAME` and the lines below it.
  public struct Section: Sendable {
    public let header: Line
    /// `backend`, `frontend`, `listen`, `defaults`, `global` …; the one that is meant where its name is
    /// misspelt.
    public let keyword: String
    /// In order of writing, the header apart.
    public fileprivate(set) var lines: [Line] = []

    /// Whether it is about proxies, or the program itself.
    public var isOfProxies: Bool { HAProxyConfig.ownKeywords.contains(keyword) }
    /// Empty for `global` and unnamed `defaults`.
    public var name: String { header.arguments.first?.text ?? "" }
  }

  public private(set) var sections: [Section] = []
  public private(set) var problems: [InputProblem] = []
  /// Lines above the first section; notes may stand there.
  private var strayLines = 0
  /// Whether it is called as the whole configuration of a machine is.
  public let isNamedWhole: Bool

  /// Sections of proxies, and of the program itself.
  private static let ownKeywords = ["global", "defaults", "frontend", "backend", "listen"]

  /// Words that begin a section.
  public static let sectionKeywords: Set<String> = [
    "global", "defaults", "frontend", "backend", "listen", "peers", "resolvers", "userlist",
    "mailers", "program", "ring", "cache", "http-errors", "log-forward", "fcgi-app", "crt-store",
    "traces", "acme", "log-profile", "healthcheck",
  ]

  public init(_ file: SourceFile) {
    isNamedWhole =
      file.name == "haproxy.cfg" && PathName.folder(of: file.path)?.hasSuffix(".d") != true
    problems = [InputProblem(byteOrderMarkOf: file, "HAProxy")].compactMap(\.self)
    var wordCount = 0
    var start = file.byteOrderMarkLength
    while start < file.bytes.count {
      var splitter = HAProxyLineSplitter(file, from: start)
      splitter.read()
      start = splitter.next
      if let place = splitter.unclosedQuote {
        problems.report("this quote is never closed", place)
      }
      wordCount += splitter.words.count
      guard wordCount <= ConfigLimits.words else {
        let place = splitter.words.first?.span
        problems.append(
          InputProblem(
            "more than \(ConfigLimits.words) tokens; the rest of the file was skipped", place))
        return
      }
      if let first = splitter.words.first, let last = splitter.words.last {
        add(Line(words: splitter.words, span: first.span.union(last.span)))
      }
    }
  }

  /// Whether what stands behind a `.if` counts, and whether one of its branches did, for each that is open.
  private var branches: [(counts: Bool, isDecided: Bool)] = []

  /// Follows `.if`, `.elif`, `.else` and `.endif` (manual, 2.4); `false` for lines that haproxy reads.
  private mutating func follow(_ line: Line) -> Bool {
    switch line.keyword {
    case ".if":
      let counts = Self.holds(line.arguments)
      branches.append((counts, counts))
    case ".elif", ".else":
      guard let last = branches.popLast() else { return true }
      let counts = !last.isDecided && (line.keyword == ".else" || Self.holds(line.arguments))
      branches.append((counts, last.isDecided || counts))
    case ".endif": _ = branches.popLast()
    default: return branches.contains { !$0.counts }
    }
    return true
  }

  /// What holds for a usual haproxy, in an environment that sets nothing.
  private static func holds(_ condition: ArraySlice<ConfigWord>) -> Bool {
    let text = condition.first?.text ?? ""
    let isNegative = text.hasPrefix("!")
    let bare = text.drop { $0 == "!" }
    return isNegative
      != ["1", "true", "version_atleast(", "feature(", "strneq("].contains(where: bare.hasPrefix)
  }

  private mutating func add(_ line: Line) {
    if follow(line) { return }
    if Self.sectionKeywords.contains(line.keyword) {
      sections.append(Section(header: line, keyword: line.keyword))
    } else if let meant = misspeltSection(line) {
      sections.append(Section(header: line, keyword: meant))
      problems.report(
        "HAProxy does not recognize the section `\(line.keyword.prefix(60))`; did you "
          + "mean `\(meant)`?",
        line.words[0].span)
    } else if !sections.isEmpty {
      if line.keyword == "server", sections.last?.keyword == "frontend" { openBackend(above: line) }
      sections[sections.count - 1].lines.append(line)
    } else {
      strayLines += 1
    }
  }

  /// Servers in a frontend are those of its backend, whose heading was lost.
  private mutating func openBackend(above line: Line) {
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

  /// The section that a line is meant to begin: `Backend masters`.
  private func misspeltSection(_ line: Line) -> String? {
    guard line.words.count <= 2, !sections.isEmpty || strayLines < 100 else { return nil }
    let names = sections.isEmpty ? Self.sectionKeywords.sorted() : Self.ownKeywords
    return Spelling.nearest(to: line.keyword, among: names)
  }
}

/// Splits one line into words: blanks part them, `\` takes the next byte as it is, `"` and `'`
/// quote, `#` outside quotes begins a comment.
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
      } else if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") {
        quote = (byte, offset)
        hasQuote = true
      } else if byte == .backslash {
        readEscape(&text)
        continue
      } else if let end = file.bytes.templateEnd(at: offset) {
        // Blanks in it part no words.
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

  /// `\xHH`, or what other configurations escape too.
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
