internal import FormatSupport
internal import Syntax

/// A template with the values of one host substituted, and a record of everything that stayed unknown.
///
/// If the condition of an `if` is unknown, its first branch is kept as uncertain text with its numbers
/// hidden. No rule then misses a setting that the host may have, and none relies on it. A loop over
/// an unknown list has its body once.
struct TemplateRendering {
  /// The cost of evaluating one tag, where each byte of text costs 1.
  private static let tagCost = 64

  private(set) var origin: TemplateOrigin
  /// The work that rendering took, which exceeds the budget if it was abandoned.
  private(set) var cost = 0
  /// The first `if` or `for` that could not be evaluated.
  private(set) var unknownBlock: Span?
  /// The ranges of the unknown values that start a line, and of the tags that insert other text.
  private(set) var unknownLines: [Range<Int>] = []

  /// An open `if`, `for` or other block.
  private struct Block {
    var isUsed: Bool
    /// Whether a later branch may be used.
    var isOpen = false
    var isUncertain = false
    var loop: Loop?
  }

  private struct Loop {
    let name: String
    var items: [TemplateValue]
    var index = 0
    /// The index of the first piece of the body.
    let body: Int
    let outerLocals: [String: TemplateValue?]
  }

  private let template: JinjaTemplate
  private let host: String
  private var variables: PlainVariables
  private var blocks: [Block] = []
  private var next = 0

  private var current: Block { blocks.last ?? Block(isUsed: true) }

  init(_ template: JinjaTemplate, variables: PlainVariables, host: String, budget: Int) {
    (self.template, self.variables, self.host) = (template, variables, host)
    origin = TemplateOrigin(text: MappedText(anchor: template.source.anchor))
    while next < template.pieces.count, cost <= budget {
      next += 1
      switch template.pieces[next - 1] {
      case .text(let range): add(text: range)
      case .expression(let code, let range): add(expression: code, at: range)
      case .statement(let keyword, let code, let range): run(keyword, code, at: range)
      }
    }
  }

  private mutating func add(text range: Range<Int>) {
    guard current.isUsed else { return }

    let start = origin.text.count
    if current.isUncertain {
      addHidingNumbers(range)
      markUncertain(from: start)
    } else {
      origin.text.append(range, of: template.source)
    }
    cost += origin.text.count - start
  }

  private mutating func addHidingNumbers(_ range: Range<Int>) {
    let source = template.source
    var position = range.lowerBound
    while position < range.upperBound {
      var end = position
      let before = origin.text.bytes.last ?? 0x20
      if before.isWhitespace || "\"'=/".utf8.contains(before) {
        let word = source.bytes[position..<range.upperBound]
        let number = word.dropFirst(word.first == UInt8(ascii: "-") ? 1 : 0)
        if number.first?.isDigit == true {
          end = number.prefix { $0.isNamePart || $0 == UInt8(ascii: ".") }.endIndex
        }
      }
      if end > position {
        origin.text.append(PlaceholderWords.unknown.utf8, from: source.span(of: position..<end))
      } else {
        origin.text.append(source.bytes[position], source.places[position])
      }
      position = max(end, position + 1)
    }
  }

  private mutating func add(expression code: Substring, at range: Range<Int>) {
    cost += Self.tagCost
    guard current.isUsed else { return }
    let (start, place) = (origin.text.count, template.source.span(of: range))
    if code.hasPrefix("ansible_managed") || code.hasSuffix("| comment") {
      return origin.text.append(UInt8(ascii: "#"), place)
    }
    guard !current.isUncertain, let (text, definition) = variables.text(of: code, for: host) else {
      return addUnknown(at: range, isLine: origin.text.bytes.last { !$0.isBlank } ?? 0x0A == 0x0A)
    }
    origin.text.append(text.utf8, from: place)
    cost += text.utf8.count
    if let definition { origin.substitutions.append((start..<origin.text.count, definition)) }
  }

  private mutating func addUnknown(at range: Range<Int>, isLine: Bool) {
    let start = origin.text.count
    origin.text.append(PlaceholderWords.unknown.utf8, from: template.source.span(of: range))
    markUncertain(from: start)
    if isLine { unknownLines.append(start..<origin.text.count) }
  }

  private mutating func markUncertain(from start: Int) {
    let isAdjacent = origin.uncertain.last?.upperBound == start
    let lower = isAdjacent ? origin.uncertain.removeLast().lowerBound : start
    origin.uncertain.append(lower..<origin.text.count)
  }

  private mutating func run(_ keyword: Substring, _ code: Substring, at range: Range<Int>) {
    cost += Self.tagCost
    switch keyword {
    case "if": openBranch(if: code, isPossible: current.isUsed, at: range)
    case "elif", "else":
      let earlier = blocks.popLast()
      openBranch(if: keyword == "else" ? "true" : code, isPossible: earlier?.isOpen, at: range)
      // The `else` of a loop runs only if the list is empty.
      if earlier?.loop != nil {
        blocks[blocks.count - 1] = earlier ?? current
        if !closeLoop() { blocks.append(Block(isUsed: false)) }
      }
    case "for": openLoop(code, at: range)
    case "endfor": _ = closeLoop()
    case "macro": blocks.append(Block(isUsed: false))
    case "endif", "endmacro": _ = blocks.popLast()
    case "set" where code.contains("="):
      let sides = code.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      guard current.isUsed else { return }
      let value = current.isUncertain ? nil : variables.value(of: sides[1], for: host)
      variables.locals[String(sides[0].trimmed.prefix { $0 != "." })] = .some(value)
    case "import", "from": break
    default: if current.isUsed { addUnknown(at: range, isLine: true) }
    }
  }

  private mutating func openBranch(if condition: Substring, isPossible: Bool?, at range: Range<Int>)
  {
    guard isPossible == true else { return blocks.append(Block(isUsed: false)) }
    let result = variables.holds(condition, for: host)
    if result == nil { unknownBlock = unknownBlock ?? template.source.span(of: range) }
    blocks.append(
      Block(
        isUsed: result != false, isOpen: result == false,
        isUncertain: current.isUncertain || result == nil))
  }

  /// Opens `for NAME in LIST`, with an optional `if CONDITION`.
  private mutating func openLoop(_ code: Substring, at range: Range<Int>) {
    guard current.isUsed else {
      blocks.append(Block(isUsed: false))
      return
    }

    let namesAndList = code.split(separator: " in ", maxSplits: 1)
    let names = (namesAndList.first ?? "").split(separator: ",").map { String($0.trimmed) }
    // Unpacking, as in `for key, value in …`, is not evaluated.
    let isSupported = names.count == 1 && namesAndList.count == 2
    guard isSupported, let items = items(names[0], in: namesAndList[1]) else {
      openUnknownLoop(names: names, at: range)
      return
    }

    if items.isEmpty {
      // Skip the body, but allow an `else` branch.
      blocks.append(Block(isUsed: false, isOpen: true))
    } else {
      let loop = pushLoop(name: names[0], items: items)
      bind(loop)
    }
  }

  /// Opens a loop over an unknown list. Its body is rendered once, with the loop variables unknown.
  private mutating func openUnknownLoop(names: [String], at range: Range<Int>) {
    pushLoop(name: names.first ?? "", items: [])
    unknownBlock = unknownBlock ?? template.source.span(of: range)

    // `.some(nil)` stores an unknown value, which hides any outer variable of the same name.
    for name in names + ["loop"] { variables.locals[name] = .some(nil) }
  }

  /// Opens the block of a loop whose body starts at the next piece.
  @discardableResult
  private mutating func pushLoop(name: String, items: [TemplateValue]) -> Loop {
    let loop = Loop(name: name, items: items, body: next, outerLocals: variables.locals)
    blocks.append(Block(isUsed: true, isUncertain: current.isUncertain, loop: loop))
    return loop
  }

  private mutating func items(_ name: String, in code: Substring) -> [TemplateValue]? {
    let parts = code.split(separator: " if ", maxSplits: 1)
    guard let all = parts.first.flatMap({ variables.items(of: $0, for: host) }) else { return nil }
    cost += all.count * Self.tagCost
    guard parts.count == 2 else { return all }
    var own = variables
    let results = all.map { item in
      own.locals[name] = item
      return own.holds(parts[1], for: host)
    }
    return results.contains(nil) ? nil : zip(all, results).filter { $1 == true }.map(\.0)
  }

  private mutating func bind(_ loop: Loop) {
    variables.locals[loop.name] = loop.items[loop.index]
    variables.locals["loop"] = .loop(index: loop.index, count: loop.items.count)
  }

  /// Ends the body of a loop, and returns whether it runs again.
  private mutating func closeLoop() -> Bool {
    guard var block = blocks.popLast(), var loop = block.loop else { return false }
    variables.locals = loop.outerLocals
    loop.index += 1
    guard loop.index < loop.items.count else { return false }
    (block.loop, next) = (loop, loop.body)
    blocks.append(block)
    bind(loop)
    return true
  }
}
